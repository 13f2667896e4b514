#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks on random scenarios that the headline numbers do not depend on the length of the run.

usage: invariance.py PROGRAM SEED SETTINGS

A setting is a network, a workload and a failure.  A row is one of five protocols in one setting.  Prints each breach,
and ends with one line per law: its name, its breaches and its cases.  Names in brackets are for information.

L1  With a much longer drain, delivery changes by less than 0.5 points and both costs by less than 5 %, or the screen
    says that the run was cut.
L2  Without failures, a short stream costs as much as one that is 20 times as long, within 15 %.  A protocol whose
    payload per delivery differs that much has a real start-up cost; those rows are counted apart.
L3  No two protocols of a setting change places in cost, with 5 % on both sides, in the longer run or stream.
L4  A failure with a planned end is seen to end, or a note says that it ends after the run."""
import collections
import contextlib
import copy
import csv
import itertools
import math
import os
import pathlib
import random
import re
import sqlite3
import subprocess
import sys
import tempfile

MESH, TREE = {"kind": "random-regular", "degree": 6}, {"kind": "kary-tree", "arity": 3}
SPARSE, ALL, HYPAR = {"kind": "random-regular", "degree": 4}, {"kind": "complete"}, {"kind": "hyparview"}
# The protocol, its overlay, and the timer that a user may slow down.
FAMILIES = [
    ({"kind": "tree"}, TREE, None),
    ({"kind": "tree", "repair": "grandparent"}, TREE, "heartbeat"),
    ({"kind": "tree", "repair": "grandparent", "recover": "yes"}, TREE, "heartbeat"),
    ({"kind": "flood"}, SPARSE, None),
    ({"kind": "mesh-pull"}, SPARSE, "period"),
    ({"kind": "gossip", "mode": "pull", "fanout": 1}, ALL, "interval"),
    ({"kind": "tree", "repair": "neighbor", "recover": "yes"}, MESH, "heartbeat"),
    ({"kind": "plumtree"}, MESH, None),
    ({"kind": "gossipsub"}, MESH, "heartbeat"),
    ({"kind": "gossip", "mode": "push-pull", "fanout": 2}, MESH, "interval"),
    ({"kind": "tree-mesh", "repair": "grandparent"}, TREE, "heartbeat"),
    ({"kind": "flood"}, HYPAR, None),
    ({"kind": "plumtree"}, HYPAR, None),
    ({"kind": "mesh-pull", "announce": "periodic"}, SPARSE, "period"),
    ({"kind": "rumour"}, ALL, "interval"),
    ({"kind": "scribe"}, {"kind": "pastry"}, None),
    ({"kind": "gossip", "fanout": 4}, {"kind": "cyclon"}, None),
    ({"kind": "tree", "recover": "yes"}, TREE, None),
    ({"kind": "mesh-pull"}, HYPAR, "period"),
    ({"kind": "nice"}, {"kind": "nice"}, None),
    ({"kind": "gossip", "infect": "forever", "rounds": 6, "fanout": 1}, ALL, "interval"),
    ({"kind": "tree", "repair": "backup", "recover": "yes", "over": "connection"}, TREE, "heartbeat"),
]
COSTS = "all_messages_per_delivery", "bytes_per_byte"
judged, broken = collections.Counter(), collections.Counter()


def draw_setting(rng):
    """Returns the common sections, the slow timer (s) or None, and the planned end of the failure (s) or None."""
    network = {"latency": rng.choice(["uniform(10 ms, 100 ms)"] * 2 + ["20 ms", "uniform(50 ms, 200 ms)"])}
    loss = rng.choice([0, 0, 0, 3, 10, 20])
    if loss:
        network["loss"] = f"{loss} %"

    shape = rng.choice(["short"] * 5 + ["one", "file", "file", "long"])
    step, start = rng.choice([.1, .2, .5, 1]), rng.choice([0, 0, 0, 20])
    count = {"short": rng.choice([10, 20, 30]), "long": 100}.get(shape, 1)
    work = {"kind": "publish", "publications": count, "start": f"{start} s",
            "size": rng.choice(["200 B", "1 kB", "10 kB"])}
    if count > 1:
        work["interval"] = f"{step:g} s"
    if shape == "file":
        work["size"], network["upload"] = rng.choice([("5 MB", "20 Mbit/s"), ("100 MB", "100 Mbit/s")])
    elif rng.random() < .3:
        network["upload"] = "50 Mbit/s"
    if count > 1 and rng.random() < .2:
        work["source"] = "0, 7"
    sections = {"scenario": {"replications": 2, "seed": rng.randrange(1, 10**6)}, "network": network,
                "workload w": work}

    span = (count - 1) * step
    at = start + (span * rng.choice([.3, .7]) if count > 1 else .05)
    lasts = round(span + rng.choice([3, 15, 40, 90]))
    share = {"fraction": rng.choice(["10 %", "30 %"]), "at": f"{at:.3f} s"}
    what = rng.choice(["none"] * 4 + ["partition", "partition", "restart", "restart", "crash", "churn"])
    if what != "none":
        sections["failure f"] = {
            "partition": {"kind": "partition", **share, "until": f"{at + lasts:.3f} s"},
            "restart": {"kind": "crash", **share, "recover-after": f"{lasts} s"},
            "crash": {"kind": "crash", **share},
            "churn": {"kind": "churn", "session": "exponential(2 min)", "downtime": "exponential(15 s)"}}[what]
    return sections, rng.choice([None, None, None, 5, 20]), at + lasts if what in ("partition", "restart") else None


class Run:
    def __init__(self, sections):
        self.sections = sections
        lines = "".join(f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                        for title, keys in sections.items())
        with tempfile.TemporaryDirectory() as directory:
            pathlib.Path(directory, "s.ini").write_text(lines, encoding="utf-8")
            done = subprocess.run([os.path.abspath(sys.argv[1]), "run", "s.ini", "-j", "1", "-o", "out"], cwd=directory,
                                  text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=True)
            self.screen = " ".join(done.stdout.split())
            with open(f"{directory}/out/summary.csv", encoding="utf-8") as file:
                self.means = {row["metric"]: float(row["mean"]) for row in csv.DictReader(file) if row["mean"]}
            with contextlib.closing(sqlite3.connect(f"{directory}/out/results.db")) as db:
                self.lengths = db.execute("SELECT length_s, drain_s, tries FROM run_length").fetchall()

    def __getitem__(self, metric):
        return self.means.get(metric, math.nan)


def edited(sections, title, **keys):
    sections = copy.deepcopy(sections)
    sections[title].update(keys)
    return sections


def differ(a, b, share):
    return max(a, b) > (1 + share) * min(a, b)


def judge(law, is_broken, run):
    judged[law] += 1
    broken[law] += bool(is_broken)
    if is_broken:
        print(law, run.sections, flush=True)


def judge_row(sections, slow, heals):
    """Returns the pairs of runs that should agree in cost, by what differs between them."""
    run, pairs = Run(sections), {}
    judged["(tries)"] += len(run.lengths)
    broken["(tries)"] += sum(tries for _, _, tries in run.lengths)

    drain = max(400, 3 * max(drain for _, drain, _ in run.lengths), 60 * (slow or 0))
    is_cut = re.search(r"ended too early|overloaded", run.screen)
    judge("(cut)", is_cut, run)
    if not is_cut:
        longer = Run(edited(sections, "scenario", drain=f"{drain:.0f} s"))
        judge("L1-delivery", abs(run["delivery_ratio"] - longer["delivery_ratio"]) >= .005, run)
        judge("L1-cost", any(differ(run[cost], longer[cost], .05) for cost in COSTS), run)
        pairs["drain"] = run, longer

    count = sections["workload w"]["publications"]
    if 10 <= count <= 30 and "failure f" not in sections:
        steady = Run(edited(edited(sections, "workload w", publications=20 * count), "scenario", replications=1))
        short = Run(edited(sections, "scenario", replications=8))
        starts_up = differ(short["messages_per_delivery"], steady["messages_per_delivery"], .15)
        judge("(start-up)" if starts_up else "L2", any(differ(short[cost], steady[cost], .15) for cost in COSTS), run)
        if not starts_up:
            pairs["stream"] = short, steady

    if heals:
        is_seen = min(length for length, _, _ in run.lengths) >= heals
        judge("L4", not is_seen and not re.search(r"ends at [^.]*(\.\d+[^.]*)*after the run", run.screen), run)
    return pairs


def change_places(one, other, cost):
    (a, x), (b, y) = one, other
    are_apart = differ(a[cost], b[cost], .05) and differ(x[cost], y[cost], .05)
    return are_apart and (a[cost] < b[cost]) != (x[cost] < y[cost])


def main():
    rng = random.Random(int(sys.argv[2]))
    families = itertools.cycle(rng.sample(FAMILIES, len(FAMILIES)))
    for _ in range(int(sys.argv[3])):
        common, slow, heals = draw_setting(rng)
        rows = []
        for protocol, overlay, timer in itertools.islice(families, 5):
            timers = {timer: f"{slow} s"} if slow and timer else {}
            rows.append(judge_row({**common, "overlay": {**overlay, "nodes": 30}, "protocol": {**protocol, **timers}},
                                  slow, heals))

        for one, other in itertools.combinations(rows, 2):
            shared = sorted(one.keys() & other.keys())
            if shared:
                judge("L3", any(change_places(one[key], other[key], cost) for key in shared for cost in COSTS),
                      one[shared[0]][0])

    for law in sorted(judged):
        print(law, broken[law], judged[law])


main()
