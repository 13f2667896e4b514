# SPDX-License-Identifier: GPL-3.0-or-later
"""However a failure comes to hit random nodes, the intervals of ten runs contain the true delivery ratio.

The source of the tree has 8 relays, and each relay has 8 leaves.  A crashed node is no receiver."""
import contextlib
import json
import math
import shutil
import sqlite3
from pathlib import Path

from lab import SLOW, ask, check, end, equal, run, text, write

EXPERIMENTS = 200 if SLOW else 40
TREE = ("[overlay]; kind = kary-tree; arity = 8; nodes = 73; [protocol]; kind = tree; [record]; series = no; "
        "[workload w]; kind = publish; publications = 2; start = 1 s; interval = 1 ms; [network]; latency = ")
CONSTANT = TREE + "10 ms; [failure f]; "
CITIES = TREE + "cities(cities.csv); [failure f]; "
RACK = TREE + "10 ms; sites = nodes(rack); [failure f]; kind = crash; nodes = place(rack); [nodes rack]; members = "
write("cities.csv", "name,latitude,longitude,weight\nsmall,50,10,1\nlarge,48,2,99\n")

ONE_CRASH = 1 - 8 / 73 * 8 / 71  # the source is spared
IN_CITY = 1 - 0.01 * 64 / 72
LATE = 1 - math.exp(-1 / 100)  # the chance of a crash before the publications
CASES = {
    "a place": (IN_CITY, CITIES + "kind = crash; nodes = place(small)"),
    "a region": (IN_CITY, CITIES + "kind = region; place = small"),
    "a set of a place": (IN_CITY, CITIES + "kind = crash; nodes = nodes(city); [nodes city]; members = place(small)"),
    "the time of a domain": (1 - LATE * 64 / 72,
                             CONSTANT + "kind = crash; nodes = 1..8; domains = 18; at = exponential(100 s)"),
    "the time of a node": (1 - LATE * 64 / 72, CONSTANT + "kind = crash; nodes = 1..8; at = exponential(100 s)"),
    "the sessions of named nodes": (1 - 0.01 * 64 / 72, CONSTANT + "kind = churn; nodes = 1..8; "
                                    "session = exponential(9900 s); downtime = exponential(100 s)"),
    "the end of a link": (1 - (72 + 8 * 9 + 64) / 73 / 72,
                          CONSTANT + "kind = link-cut; links = nodes(victim)-all; [nodes victim]; members = 1"),
    "a node set": (ONE_CRASH, CONSTANT + "kind = crash; nodes = nodes(victim); [nodes victim]; members = 1"),
    "a group": (ONE_CRASH, CONSTANT + "kind = crash; nodes = members(g); [group g]; members = 1; overlay = all"),
    "a node that forwards nothing": (1 - 8 * 8 / 72 / 72, CONSTANT + "kind = mute; count = 1; spare = source"),
    "a node that freezes": (1 - (8 * 9 + 64) / 72 / 72, CONSTANT + "kind = pause; count = 1; spare = source"),
    "a site of a node set": (ONE_CRASH, RACK + "1"),
    "a link that flaps": (1 - (8 * 9 + 64) / 72 / 72,
                          CONSTANT + "kind = flap; fraction = 1.4 %; up = 1 ms; down = 1000 s"),
    "a share of the links": (1 - (8 * 9 + 64) / 72 / 72, CONSTANT + "kind = link-cut; fraction = 1.4 %"),
}


def use(scenario):
    return write("s.ini", f"[scenario]; replications = 10; {scenario}\n".replace("; ", "\n"))


def intervals(scenario):
    """Each ten runs of one long result become a variant, for which `merge` writes the interval."""
    run(use(scenario), "-j", 1, "--replications", 10 * EXPERIMENTS)
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("UPDATE run SET variant = 'v' || (replication / 10), replication = replication % 10")
        db.execute("UPDATE meta SET value = value || ? WHERE key = 'scenario'",
                   ["".join(f"[variant v{number}]\n" for number in range(EXPERIMENTS))])
    shutil.rmtree("merged", ignore_errors=True)
    text("merge", "out", "-o", "merged")
    rows = json.loads(Path("merged/summary.json").read_text())["variants"]
    return [row["metrics"]["delivery_ratio"]["ci95"] for row in rows]


for name, (truth, scenario) in CASES.items():
    covered = sum(low <= truth <= high for low, high in intervals(scenario))
    check(covered >= 0.9 * EXPERIMENTS, f"{name}: {covered} of {EXPERIMENTS} intervals contain {truth:.4f}")

GIVEN = {
    "a set of named nodes": CONSTANT + "kind = crash; nodes = nodes(n); [nodes n]; members = 9..10",
    "a group of all nodes": CONSTANT + "kind = slow; factor = 2; nodes = members(g); [group g]; members = 100 %",
    "a site of named nodes": RACK + "9..10",
    "a site with random latencies": RACK.replace("10 ms", "uniform(1 ms, 9 ms)") + "9..10",
    "a site beside the other nodes": RACK.replace("nodes(rack);", "nodes(rack), nodes(others);") + "9..10",
    "a fixed network": TREE + "cities(cities.csv); seed = 1; [failure f]; kind = crash; nodes = place(small)",
    "a time within the stream": CONSTANT + "kind = crash; nodes = 1; at = uniform(0 s, 1 s)",
}
for name, scenario in GIVEN.items():
    equal(run(use(scenario), "-j", 1)("SELECT count(*) FROM risk"), [(0,)], f"{name} draws no victims")

# The crash of a leaf costs nothing, but ten runs cannot rule out that of a relay.
use(CONSTANT + "kind = crash; nodes = nodes(victim); [nodes victim]; members = 1")
lower_ends = [ask("run", "s.ini", "--fresh", "-j", 1, "--seed", seed)["variants"][0]["metrics"]["delivery_ratio"]
              ["ci95"][0] for seed in (1, 2, 3)]
check(max(lower_ends) < ONE_CRASH, "`run` has these intervals too", lower_ends)

rows = ask("run", use(RACK + "1; [sweep]; nodes.rack.members = 9..10, 1"), "--fresh", "-j", 1)["variants"]
equal([row["metrics"]["delivery_ratio"]["ci95"][0] < ONE_CRASH for row in rows], [False, True],
      "each point of a sweep has its own record")

use(TREE + "10 ms; loss = 1 %; [failure f]; kind = crash; nodes = nodes(victim); [nodes victim]; members = 1")
rows = run("s.ini", "-j", 1, "--replications", 3)
equal(rows("SELECT min(cut_off) FROM risk"), [(0,)], "the record changes no probability of the table")
end()
