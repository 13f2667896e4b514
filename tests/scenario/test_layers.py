# SPDX-License-Identifier: GPL-3.0-or-later
"""Swept values keep their type, and the layers of a setting are judged after the last one."""
import os

from lab import ask, banyan, check, end, equal, write

STAR = """[scenario]\nreplications = 2\n[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 11
[workload news]\nkind = publish\npublications = 1\n[protocol]\nkind = flood\n"""
RUN = "run", "-j", 1, "--fresh", "--strict"


def column(scenario, metric, *words, field="mean", file="s.ini"):
    return [row["metrics"][metric][field] for row in ask(*RUN, write(file, scenario), *words)["variants"]]


def notes(scenario, part, what, *words):
    done = banyan(*RUN, write("s.ini", scenario), *words)
    check(done.returncode == 0 and part in done.stderr, what, done)
    return done.stdout


SLOW_NODES = STAR + "[nodes slow]\nmembers = 10 %\nnetwork.access = 100 ms\n[sweep]\nnodes.slow.members = "
equal(column(SLOW_NODES + "0.0 .. 1.0 step 0.5\n", "latency_mean_ms")[::2], [10, 100 + 10 + 100],
      "a range of shares ends at all nodes")
screen = notes(SLOW_NODES + "0.25, 0.5, 1\n", "1 is read as one node", "a count among shares gets a note")
check("100 %" not in [" ".join(line.split()[:2]) for line in screen.splitlines()], "its row is not 100 %", screen)

os.mkdir("below")
for name, content in ("office.edges", "0 1\n"), ("factory.edges", "0 1\n1 2\n"), ("steps.txt", "7 ms\n"):
    write(name, content)
equal(column(STAR.replace("star\nnodes = 11", "file") + "[sweep]\noverlay.path = ../office.edges, ../factory.edges\n"
             "network.latency = empirical(../steps.txt)\n", "latency_max_ms", file="below/s.ini"), [7, 14],
      "a path is not a range")

ZIPPED = STAR + "[sweep]\nzip = yes\nnetwork.loss = 10 %, 10 %, 20 %, 20 %\n"
equal(column(ZIPPED, "messages", field="n"), [2, 2], "equal points are run once")
equal(column(ZIPPED + "overlay.nodes = 3, 3, 3, 5\n", "messages"), [2, 2, 4], "also those of several keys")
notes(ZIPPED, "leaves 2 of 4", "a note says so")

LOSSY = STAR + "[variant lossy]\nnetwork.loss = 30 %\n[variant clean]\n"
notes(LOSSY + "[sweep]\nnetwork.loss = 0 %, 1 %\n", "[sweep] replaces it in the variant 'lossy'", "a replaced line")
notes(LOSSY, "--set replaces it", "also by --set", "--set", "network.loss=0 %")

equal(column(STAR.replace("flood", "gossip\nfanout = 1") + "[variant a]\n[variant b]\nprotocol.kind = flood\n",
             "delivery_ratio", "--set", "protocol.kind=gossip"), [1 / 10] * 2, "a restored kind keeps its keys")
end()
