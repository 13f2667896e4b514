#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A deadline decides what is in time, and nothing else.  Each drawn study runs with and without one.

SEEDS=100..199 draws other studies."""
import csv
import json
import os
import random
import re

import lab

MESHES = ["kind = random-regular\ndegree = 4", "kind = complete", "kind = ring", "kind = hyparview", "kind = cyclon"]
TREES = ["kind = kary-tree\narity = 3", "kind = random-tree", "kind = chain"]
ON_MESHES = ["kind = flood", "kind = gossip\nfanout = 3", "kind = gossip\nmode = pull\nfanout = 1", "kind = mesh-pull",
             "kind = gossip\nmode = push-pull\nfanout = 1", "kind = plumtree", "kind = gossipsub"]
ON_TREES = ["kind = tree", "kind = tree\nrecover = yes", "kind = tree\nrepair = grandparent\nrecover = yes",
            "kind = tree\nover = connection", "kind = tree-mesh"]
LASTING = ["", "kind = crash\nfraction = 15 %\nat = 1 s", "kind = partition\nfraction = 30 %\nat = 1 s\nuntil = 9 s",
           "kind = pause\nnodes = 1\nat = 1 s\nuntil = 14 s", "kind = crash\nfraction = 20 %\nat = 6 s"]
RESTARTING = ["kind = crash\nfraction = 20 %\nat = 1.1 s\nrecover-after = 2 s",
              "kind = churn\nsession = exponential(20 s)\ndowntime = exponential(3 s)"]
PARTS = ["", "[nodes some]\nmembers = 3..9\n", "[workload other]\nkind = publish\npublications = 5\nsource = 2\n",
         "[record]\nnodes = yes\n"]

# What may differ: the shares in time, their number, the interruption, and the wall time.
IN_TIME = re.compile(r"delivery_ratio|atomic_ratio|late_ratio|arrival_ratio|pending_in_time|first_copies|deliveries\b"
                     r"|interruption|(missed|late)_share|\w+_by_(depth|age)|wall_s|events_per_s")
SHOWN = "latency_p99_ms,latency_worst_p99_ms,latency_max_ms,hops_mean,bytes_per_byte"


def draw(rng):
    """Returns a scenario, a deadline in ms, and whether nodes restart."""
    is_tree = rng.random() < 0.4
    failure = rng.choice(LASTING + RESTARTING)
    deadline = rng.choice([30, 150, 250, 500, 1500, 4000])
    text = ("[scenario]\nreplications = 2\nworst-window = 2 s\n"
            + rng.choice(["", "", "drain = 2 s\n", "drain = 20 s\n", "warmup = auto\n"])
            + f"[network]\nlatency = {rng.choice(['40 ms', 'uniform(10 ms, 100 ms)'])}\n"
            + rng.choice(["", "", "loss = 5 %\n", "upload = 200 kbit/s\n"])
            + f"[overlay]\nnodes = {rng.choice([15, 30])}\n{rng.choice(TREES if is_tree else MESHES)}\n"
            + f"[protocol]\n{rng.choice(ON_TREES if is_tree else ON_MESHES)}\n"
            + f"[workload news]\nkind = publish\npublications = {rng.choice([3, 20])}\ninterval = 250 ms\n"
            + (f"[failure trouble]\n{failure}\n" if failure else "") + rng.choice(PARTS)
            + f"[plot share]\ny = within({deadline} ms)\n")
    return text, deadline, failure in RESTARTING


class Results:
    def __init__(self, *words):
        self.screen = lab.text("run", "s.ini", "-o", "out", "--fresh", "-j", 1, "--metric", SHOWN, *words)
        rows = lab.query("out")
        self.stored = {table: sorted(rows(f"SELECT name, {columns} FROM {table}"), key=repr) for table, columns in
                       dict(metric="run, value, numerator, denominator", histogram="run, low, count",
                            series="run, time_s, value").items()}
        self.stored["node_result"] = rows("SELECT 'node', node, latency_mean_ms FROM node_result ORDER BY run, node")
        self.stored["run_length"] = rows("SELECT 'length', * FROM run_length ORDER BY run")
        with open("out/summary.csv", encoding="utf-8") as file:
            self.summary = {row["metric"]: row for row in csv.DictReader(file)}
        self.stored["summary"] = [(name, row["mean"], row["pooled"], row["ci_low"], row["ci_high"])
                                  for name, row in sorted(self.summary.items())]

    def beyond_deadline(self, table):
        return {row for row in self.stored[table] if not IN_TIME.match(row[0])}

    def cells(self):
        """The numbers of the table, with their intervals and marks."""
        return re.findall(r"─\n(.+)", self.screen)

    def mean(self, name):
        return float(self.summary[name]["mean"])


def check_study(seed):
    """Returns the share of the late deliveries."""
    text, deadline, has_restarts = draw(random.Random(seed))
    lab.write("s.ini", text)
    plain, timed = Results(), Results("--set", f"scenario.deadline={deadline}ms")
    about = f"{text}deadline = {deadline} ms\n"

    changed = {(table, row[0]) for table in plain.stored
               for row in plain.beyond_deadline(table) ^ timed.beyond_deadline(table)}
    lab.check(not changed, f"study {seed}: no latency, hop count, distribution, cost or interval changes",
              f"{about}{sorted(changed)}")
    lab.check(plain.cells() and plain.cells() == timed.cells(), f"study {seed}: nor does a cell or its mark",
              f"{about}{plain.cells()}\n{timed.cells()}")

    arrivals = [name for name in timed.summary if name.startswith(("arrival_ratio", "first_copies"))]
    without = [name.replace("arrival", "delivery").replace("first_copies", "deliveries") for name in arrivals]
    lab.check(arrivals and list(map(timed.mean, arrivals)) == list(map(plain.mean, without)),
              f"study {seed}: with the late copies, each ratio is that without a deadline", about)

    # The histogram knows a time to 1 %, so within() can err by the deliveries that lie so near the limit.
    if not has_restarts:
        rows = lab.query("out")
        near = rows("SELECT TOTAL(count) FROM histogram WHERE name = 'latency' AND low <= ?1 AND ?1 < high",
                    deadline * 1e6)
        fewest = rows("SELECT MIN(denominator) FROM metric WHERE name = 'delivery_ratio'")
        error = abs(timed.mean("delivery_ratio") - plain.mean(f"within({deadline} ms)"))
        lab.check(error <= near[0][0] / fewest[0][0] + 1e-12, f"study {seed}: the ratio is within() without a deadline",
                  f"{about}{error}")
    return timed.mean("late_ratio")


def pending_copies():
    """In a chain, the last of four receivers gets its copy after 4 s."""
    lab.write("s.ini", "[scenario]\nreplications = 1\ndrain = 2.5 s\n[network]\nlatency = 1 s\n[overlay]\n"
              "kind = chain\nnodes = 5\n[protocol]\nkind = tree\n[workload w]\nkind = publish\npublications = 1\n")
    for deadline, bounds in ("2.5 s", 3), ("2.6 s", 4):
        screen = lab.text("run", "s.ini", "-o", "out", "--fresh", "--set", f"scenario.deadline={deadline}", "--metric",
                          "delivery_ratio,arrival_ratio,within(3 s),latency_max_ms")
        lab.equal(len(re.findall(r">\d", screen)), bounds,
                  f"a deadline of {deadline}: the ratio is a lower bound only if a pending copy can be in time")


def proof_of_a_percentile():
    """Chance decides who misses the deadline, but all copies arrive long before the goal's limit."""
    lab.write("s.ini", "[scenario]\nreplications = 2\n[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\n"
              "kind = kary-tree\narity = 3\nnodes = 15\n[protocol]\nkind = tree\n[workload w]\nkind = publish\n"
              "publications = 50\n[expect fast]\nmetric = latency_p99_ms\nop = le\nvalue = 5 s\n")
    exports = [json.loads(lab.text("run", "s.ini", "-o", "out", "--fresh", "--format", "json", *words))
               for words in ([], ["--set", "scenario.deadline=100ms"])]
    lab.equal([export["expectations"][0]["proven"] for export in exports], [True, True],
              "a deadline takes no proof from a goal on a percentile")


pending_copies()
proof_of_a_percentile()
first, last = map(int, os.environ.get("SEEDS", "1..60" if lab.SLOW else "1..4").split(".."))
late = [check_study(seed) for seed in range(first, last + 1)]
lab.check(sum(share > 0 for share in late) >= len(late) / 3, "many studies have late copies", str(late))
lab.end()
