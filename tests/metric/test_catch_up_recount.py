# SPDX-License-Identifier: GPL-3.0-or-later
"""The catch-up of five protocols, against a second computation from the recorded events and deliveries."""
import math
import re

import catch_up_oracle as oracle
from lab import SLOW, ask, check, end, is_near, text, write

BASE = f"""
[scenario]
replications = {10 if SLOW else 3}
[record]
deliveries = yes
[network]
latency = uniform(10 ms, 80 ms)
[overlay]
nodes = 40
[nodes last]
members = 36..39
[workload news]
kind = publish
rate = 2 /s
duration = 40 s
[variant tree]
overlay.kind = kary-tree
overlay.arity = 3
protocol.kind = tree
protocol.repair = grandparent
protocol.recover = yes
[variant flood]
overlay.kind = random-regular
overlay.degree = 6
protocol.kind = flood
[variant gossipsub]
overlay.kind = random-regular
overlay.degree = 12
protocol.kind = gossipsub
[variant anti-entropy]
overlay.kind = random-regular
overlay.degree = 6
protocol.kind = gossip
protocol.mode = anti-entropy
protocol.fanout = 1
[variant plumtree]
overlay.kind = hyparview
protocol.kind = plumtree
"""
AWAY = BASE + "[failure away]\nkind = crash\nnodes = 30..39\nat = 10.25 s\nrecover-after = 20 s\n"
AGAIN = AWAY + "[failure again]\nkind = crash\nnodes = 38, 39\nat = 30.26 s\n"
GROUPS = AWAY.replace("40 s\n", "40 s\ngroup = readers\n") + (
    "[group readers]\nmembers = 20..34\n[workload all]\nkind = publish\nsource = 1\nrate = 1 /s\nduration = 40 s\n")

# Each study with the gaps of one run, where these follow from its keys.
STUDIES = {
    "one restart": (AWAY + "keep-state = yes\n", 400),
    "churn": (BASE + "[failure churn]\nkind = churn\nsession = exponential(60 s)\ndowntime = exponential(10 s)\n",
              None),
    "a second crash": (AGAIN + "recover-after = 5 s\n", 420),
    "a second crash for good": (AGAIN, 400),
    "restarts after the stream": (AWAY.replace("40 s", "15 s").replace("20 s", "uniform(20 s, 200 s)"), 90),
    "groups": (GROUPS, 400),
    "subscriptions": (GROUPS.replace("20..34\n", "20..34\nsession = exponential(30 s)\ndowntime = 5 s\n"), None),
    "a deadline": (AWAY.replace("[scenario]\n", "[scenario]\ndeadline = 2 s\n"), 400),
    "the source restarts too": (AWAY + "[failure origin]\nkind = crash\nnodes = 0\nat = 15.25 s\nrecover-after = 5 s\n",
                                300),
    "loss": (AWAY.replace("80 ms)\n", "80 ms)\nloss = 2 %\n") + "[protocol]\nover = datagram\n", 400),
}


def wanted_of(gaps, part=""):
    filled = [1e3 * wait for wait in gaps if wait < math.inf]
    p99 = 1e3 * oracle.percentile(gaps, 0.99)
    return {"caught_up_ratio" + part: len(filled) / len(gaps) if gaps else None,
            "catch_up_mean_ms" + part: sum(filled) / len(filled) if filled else None,
            "catch_up_p99_ms" + part: p99 if math.isfinite(p99) else None}


def agrees(name, wanted, got):
    if wanted is None or got is None:
        return wanted == got
    return is_near(got, wanted, relative=0.02 if "p99" in name else 1e-9)


def check_metrics(study, rows):
    variants = ask("run", "s.ini", "-o", "out")["variants"]
    stored = {(row["name"], name): metric["mean"] for row in variants for name, metric in row["metrics"].items()}
    for (variant, _), times in rows.items():
        of_set = [wait for node in range(36, 40) for wait in times[f"gaps of {node}"]]
        wanted = wanted_of(times["gaps"]) | wanted_of(of_set, "[nodes.last]")
        wanted["latency_p99_ms"] = 1e3 * oracle.percentile(times["latency"], 0.99)

        wrong = {name: (value, stored.get((variant, name))) for name, value in wanted.items()
                 if not agrees(name, value, stored.get((variant, name)))}
        check(not wrong, f"{study}: {variant}", f"wanted and got: {wrong}")


def check_answer(study, rows):
    answer = " ".join(text("compare", "out").split())
    line = answer.partition("Catch-up ")[2]
    order = list(dict.fromkeys(re.findall("|".join(rf"\b{variant}\b" for variant, _ in rows), line)))
    shares = [wanted_of(rows[variant, None]["gaps"])["caught_up_ratio"] for variant in order]
    check(len(order) == len(rows) and all(ahead > behind - 0.001 for ahead, behind in zip(shares, shares[1:])),
          f"{study}: the answer ranks by the share", answer)


for study, (scenario, gaps) in STUDIES.items():
    text("run", write("s.ini", scenario), "-o", "out", "--fresh", "--format", "none")
    rows = oracle.rows_of("out")
    counts = {len(times["gaps"]) for times in rows.values()}
    check(len(counts) == 1 and (not gaps or counts == {gaps * (10 if SLOW else 3)}),
          f"{study}: all rows have the same gaps", counts)
    check_metrics(study, rows)
    check_answer(study, rows)
end()
