#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A law: adding a variant or a sweep point leaves the other rows as they were, or the study is refused.

Only a large message in a study without loss may give them connections, and the set-up says so.
Usage: test_added_row.py [SEED [STUDIES]]"""
import random
import sys

from lab import banyan, check, end, query, write

DESIGNS = [("kary-tree", "tree"), ("random-regular", "flood"), ("random-regular", "plumtree"),
           ("random-regular", "mesh-pull"), ("random-regular", "gossipsub"), ("complete", "gossip"),
           ("complete", "rotor"), ("hyparview", "flood"), ("hyparview", "plumtree"), ("cyclon", "gossip"),
           ("pastry", "scribe"), ("chord", "flood"), ("nice", "nice"), ("narada", "reverse-path"),
           ("random-regular", "managed-flood"), ("kary-tree", "tree-mesh")]
KEYS = {"kary-tree": "overlay.arity = 3\n", "random-regular": "overlay.degree = 4\n"}
SMALL, LARGE = ["1 kB", "14480 B"], ["14481 B", "60 kB"]
CONDITIONS = ["", "[failure f]\nkind = loss\nloss = 5 %\n", "[link 0-1]\nloss = 30 %\n",
              "[failure f]\nkind = partition\nfraction = 30 %\nat = 1 s\nuntil = 6 s\n"]
COMMON = """[scenario]
replications = 1
[network]
latency = uniform(10 ms, 50 ms)
[overlay]
nodes = 12
[workload w]
kind = publish
publications = 4
size = {size}
"""
METRICS = "'messages', 'payload_messages', 'bytes', 'delivery_ratio', 'latency_mean_ms'"


def variant(draw, name, size=None):
    overlay, protocol = draw.choice(DESIGNS)
    lines = f"[variant {name}]\noverlay.kind = {overlay}\n{KEYS.get(overlay, '')}protocol.kind = {protocol}\n"
    if draw.random() < 0.2:
        lines += "workload.w.packets = 3\nworkload.w.needed = 2\n"
    return lines + (f"workload.w.size = {size}\n" if size else "")


def first_rows(study, variants):
    """Returns the numbers of these variants at the first sweep point, and the screen; None if the study is refused."""
    done = banyan("run", write("study.ini", study), "-o", "out", "--fresh", "-j", 1)
    if done.returncode:
        assert done.returncode == 2 and ": missing" in done.stderr, study + done.stderr
        return None, ""

    sql = f"""SELECT name, value FROM metric WHERE name IN ({METRICS})
              AND run = (SELECT min(id) FROM run WHERE variant = ?) ORDER BY name"""
    return [query("out")(sql, name) for name in variants], " ".join(done.stdout.split())


def main(seed=1, studies=30):
    draw = random.Random(seed)
    outcomes = {"same": 0, "refused": 0, "switched": 0}
    for _ in range(studies):
        condition, size, added_size = draw.choice(CONDITIONS), draw.choice(SMALL + LARGE), draw.choice(SMALL + LARGE)
        study = COMMON.format(size=size) + condition + variant(draw, "a") + variant(draw, "b")
        before, _ = first_rows(study, "ab")
        if not before:
            continue

        sweeps = added_size != size and draw.random() < 0.4
        study += f"[sweep]\nworkload.w.size = {size}, {added_size}\n" if sweeps else variant(draw, "c", added_size)
        after, screen = first_rows(study, "ab")
        outcome = "refused" if not after else "same" if after == before else "switched"
        outcomes[outcome] += 1
        may_switch = not condition and added_size in LARGE and "over connections" in screen
        may_refuse = bool(condition)
        check({"same": True, "refused": may_refuse, "switched": may_switch}[outcome],
              f"the other rows: {outcome}", study)

    check(outcomes["same"] and outcomes["refused"], "some studies were accepted, and some refused", outcomes)
    end()


main(*(int(word) for word in sys.argv[1:] if word.isdigit()))
