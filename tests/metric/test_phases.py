# SPDX-License-Identifier: GPL-3.0-or-later
"""The metrics of the failure table equal values derived by hand, and those of phases.py, with one and two threads.

There are 12 random scenarios, or 100 with "-m slow"."""
import collections
import contextlib
import math
import random
import sqlite3

import phases
from lab import SLOW, check, end, equal, run, write

METRICS = {"before": "delivery_ratio_before", "during": "delivery_ratio_during", "after": "delivery_ratio_after",
           "gap_ms": "delivery_gap_max_ms", "gap_ended": "delivery_gap_open", "pause_ms": "publication_interval_max_ms"}

# A ternary tree of 40 nodes with 10 ms per hop.  Node 1 has 12 descendants; node 39 is a leaf elsewhere.
# In the cases, ";" separates lines.  Publications are 1 s apart unless stated.
TREE = ("replications = 2;[record];deliveries = yes;[network];latency = 10 ms;"
        "[overlay];kind = kary-tree;arity = 3;nodes = 40;[protocol];kind = tree;{};[workload w];kind = publish;{}")
CUT, DOWN, REPAIR = 26 / 39, 26 / 38, "repair = grandparent"


def partition(start, end):
    return f";[failure p{round(start)}];kind = partition;nodes = 1;at = {start} s;until = {end} s"


def crash(node, start, more=""):
    return f";[failure c{node}];kind = crash;nodes = {node};at = {start} s;{more}"


# name: (scenario, before, during, after, gap in ms, share of ended gaps); `...` is not checked.
CASES = {
    "two failures": (TREE.format("", "duration = 60 s") + partition(10, 15) + partition(45, 50), 1, CUT, 1, 5030, 1),
    "overlap": (TREE.format("", "duration = 30 s") + partition(10, 15) + partition(12, 20), 1, CUT, 1, 10030, 1),
    "short in long": (TREE.format("", "duration = 10 min") + partition(60, 62), 1, CUT, 1, 2030, 1),
    "between publications": (TREE.format("", "duration = 10 s") + partition(3.2, 3.8), 1, None, 1, 30, 1),
    "from the start": (TREE.format("", "duration = 10 s") + partition(0, 4), None, None, None, None, None),
    "long deadline": ("deadline = 30 s;" + TREE.format("", "duration = 10 s") + partition(3, 7), 1, CUT, 1, 4030, 1),
    "short deadline": ("deadline = 25 ms;" + TREE.format("", "duration = 10 s") + partition(3, 7),
                       12 / 39, 8 / 39, 12 / 39, 4030, 1),
    "restart": (TREE.format("", "duration = 20 s") + crash(1, 4.5, "recover-after = 3 s"), 1, DOWN, 1, 3030, 1),
    "drawn times": (TREE.format("", "duration = 20 s") + ";[failure c];kind = crash;nodes = 1;"
                    "at = uniform(4.1 s, 4.9 s);recover-after = uniform(2 s, 9 s)", 1, DOWN, 1, ..., 1),
    "dead tree": (TREE.format("", "duration = 10 s") + crash(1, 4.5), 1, DOWN, None, 4000, 0),
    "in flight": (TREE.format("", "duration = 10 s") + crash(1, 4.005), (4 + CUT) / 5, DOWN, None, 5000, 0),
    "harmless": (TREE.format("", "duration = 10 s") + crash(39, 4.5), 1, 1, None, 30, 1),
    "background crash": (TREE.format("", "duration = 10 s") + crash(39, 0) + partition(3, 7), 1, 25 / 38, 1, 4030, 1),
    "only background": (TREE.format("", "duration = 10 s") + crash(1, 0), None, None, None, None, None),
    "warm-up": ("warmup = 5 s;" + TREE.format("", "duration = 20 s") + partition(1, 3) + partition(8, 9),
                1, CUT, 1, 1030, 1),
    "bursts": (TREE.format(REPAIR + ";max-degree = 0",
                           "start = 5 s;interval = 100 ms;burst = 5;burst-every = 30 s;publications = 20")
               + crash(1, 35.05), 1, 1 - 4 * 12 / (14 * 38), None, 29920, 1),
    "churn": (TREE.format("", "duration = 20 s") + ";[failure h];kind = churn;nodes = 1;begin = up;session = 2.5 s;"
              "downtime = 2 s;at = 5 s;until = 11 s", 1, (4 * 39 + 2 * 26) / (4 * 39 + 2 * 38), 1, 2030, 1),
    "mute": (TREE.format("", "duration = 10 s") + ";[failure m];kind = mute;nodes = 1;at = 3 s;until = 7 s",
             1, 27 / 39, 1, 4030, 1),
}


def scenario(lines):
    return write("s.ini", "[scenario]\n" + lines.replace(";", "\n") + "\n")


def is_close(found, wanted):
    if found is None or wanted is None:
        return found is wanted
    return math.isclose(found, wanted, abs_tol=1e-9)


def planned_publications(lines):
    """{run: publications} of the scenario without its failures, which must be its last sections."""
    run(scenario(lines.partition(";[failure")[0]), "-j", 1)
    with contextlib.closing(sqlite3.connect("out/results.db")) as db:
        return {number: phases.read_run(db, number)[0] for number, in db.execute("SELECT id FROM run").fetchall()}


def measure(lines, planned=None):
    """Yields the stored and the recomputed values of each run, in the order of METRICS."""
    for threads in 1, 2:
        run(scenario(lines), "-j", 1, "--threads", threads)
        with contextlib.closing(sqlite3.connect("out/results.db")) as db:
            for number, variant, point in db.execute("SELECT id, variant, point FROM run").fetchall():
                stored = dict(db.execute("SELECT name, value FROM metric WHERE run = ?", (number,)))
                if "delivery_gap_open" in stored:
                    stored["delivery_gap_open"] = 1 - stored["delivery_gap_open"]
                settings = phases.settings_of(db, variant, point)
                second = phases.measure_run(db, number, settings, planned[number] if planned else ())
                yield [stored.get(name) for name in METRICS.values()], [second.get(key) for key in METRICS]


def random_failure(rng):
    start = rng.choice([0, 1, 3, 4.25, 6, 9.5])
    at = f"at = {start} s"
    span = at + rng.choice(["", f";until = {start + 0.3} s", f";until = {start + 3} s"])
    downtime = rng.choice(["", ";recover-after = 2 s", ";recover-after = uniform(1 s, 30 s)"])
    return rng.choice([
        f"crash;count = {rng.choice([0, 1, 4])};{at}{downtime}",
        f"crash;count = 3;at = uniform({start} s, {start + 2} s){downtime}",
        f"crash;count = 2;at = exponential(4 s){downtime}",
        f"crash;nodes = 0;{at};recover-after = 1 s",
        f"attack;count = 2;every = 1 s;{at}",
        f"churn;nodes = 3..9;session = exponential(4 s);downtime = 1 s;{span}",
        f"partition;{span}",
        f"loss;loss = 30 %;{span}",
        f"link-cut;fraction = 20 %;{span}",
        f"flap;up = exponential(3 s);down = 1 s;{span}",
        f"mute;fraction = {rng.choice([0, 20])} %;{span}",
        f"pause;fraction = 20 %;{at};until = {start + 2} s",
    ])


def random_scenario(seed):
    rng = random.Random(seed)
    tree, mesh = "kary-tree;arity = 3", "random-regular;degree = 4"
    overlay, protocol = rng.choice([(tree, "tree"), (tree, f"tree;{REPAIR}"), (tree, f"tree;{REPAIR};recover = yes"),
                                    (mesh, "flood"), (mesh, "mesh-pull"), (mesh, "plumtree")])
    lines = (f"seed = {seed};replications = 2;{rng.choice(['', 'settle = 3 s', 'warmup = 2 s', 'deadline = 90 ms'])};"
             f"[record];deliveries = yes;[network];latency = uniform(10 ms, 50 ms);loss = {rng.choice([0, 2])} %;"
             f"[overlay];nodes = 20;kind = {overlay};[protocol];kind = {protocol}")

    for source in range(rng.choice([1, 1, 2])):
        lines += (f";[workload w{source}];kind = publish;source = {source};start = {rng.choice([0, 1])} s;"
                  f"publications = 24;interval = {rng.choice(['250 ms', '500 ms', 'exponential(500 ms)'])}")
    for number in range(rng.randint(1, 3)):
        lines += f";[failure f{number}];kind = {random_failure(rng)}"
    return lines


def by_hand():
    for name, (lines, *wanted) in CASES.items():
        runs = list(measure(lines))
        check(all(all(map(is_close, stored, second)) and all(b is ... or is_close(a, b) for a, b in zip(stored, wanted))
                  for stored, second in runs), name, f"{runs}\nwanted {wanted}")


def separate_restarts():
    """A section that restarts node 1 at 7.5 s gives the phases of the case "restart"."""
    restart = ";[failure r];kind = host-restart;target = n{};at = 7.5 s"
    cases = {"a separate restart ends a crash": (crash(1, 4.5) + restart.format(1), 1),
             "also before its own end": (crash(1, 4.5, "recover-after = 9 s") + restart.format(1), 1),
             "but not the crash of another node": (crash(1, 4.5) + restart.format(2), None)}
    for name, (failures, after) in cases.items():
        stored, _ = next(measure(TREE.format("", "duration = 20 s") + failures))
        check(all(map(is_close, stored, (1, DOWN, after))), name, stored)


def generated():
    seen = collections.Counter()
    for seed in range(100) if SLOW else [*range(12), 54]:       # in the last one, the source crashes
        lines = random_scenario(seed)
        runs = list(measure(lines, planned_publications(lines)))
        check(all(all(map(is_close, *pair)) for pair in runs), f"random scenario {seed}", f"{lines}\n{runs}")
        seen.update(key for key, value in zip(METRICS, runs[0][0]) if value is not None and value != 1)
    equal(set(seen), set(METRICS), f"each metric has other values than 1: {dict(seen)}")


by_hand()
separate_restarts()
generated()
end()
