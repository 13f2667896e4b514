# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` has the same findings with uplinks that work in advance as on the plain path, with any number of workers."""
import os
from pathlib import Path

from lab import check, end, equal, text, write

STUDY = """[scenario]
replications = 3
{scenario}
[network]
latency = uniform(10 ms, 100 ms)
upload = {upload}
loss = {loss}
[overlay]
nodes = 40
[workload video]
kind = publish
size = 10 kB
publications = 30
interval = 100 ms
{failure}
[variant tree]
overlay.kind = kary-tree
overlay.arity = 3
protocol.kind = tree
protocol.repair = grandparent
[variant mesh]
overlay.kind = random-regular
overlay.degree = 3
protocol.kind = flood
"""
CHURN = "[failure churn]\nkind = churn\nsession = exponential(10 s)\ndowntime = exponential(3 s)\n"
CASES = {
    "churn": ("", "10 Mbit/s", "5 %", CHURN),
    "a deadline": ("deadline = 600 ms", "2 Mbit/s", "10 %", ""),
    "queues that outlast the run": ("drain = 1 s", "500 kbit/s", "10 %", CHURN),
    "queues that outlast the wait for them": ("drain = 1 s", "0.3 kbit/s", "30 %", ""),
}


def answer(source, workers, is_plain):
    os.environ.pop("BANYAN_PLAIN", None)
    if is_plain:
        os.environ["BANYAN_PLAIN"] = "1"
    return text("why", source, "-j", workers, "-o", "figure"), Path("figure/why.svg").read_text()


for name, (scenario, upload, loss, failure) in CASES.items():
    write("s.ini", STUDY.format(scenario=scenario, upload=upload, loss=loss, failure=failure))
    text("run", "s.ini", "-j", 1, "-o", "r", "--fresh")
    for source in "r", "s.ini":
        plain = answer(source, 1, True)
        check("missed in total" in plain[0], f"{name}, {source}: there are misses to explain", plain[0])
        equal(answer(source, 3, False), plain, f"{name}, {source}: the same text and figure")
end()
