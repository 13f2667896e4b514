# SPDX-License-Identifier: GPL-3.0-or-later
"""With other features too, drawn racks equal their nodes listed, and a cut between sites equals its pairs."""
import os
from pathlib import Path

from by_hand import scenario
from lab import HERE, ask, check, end, equal
from racks import MESH, SITE, TABLE, TREE, listed, outcome, rows_of, where

SPAN = "at = 2 s; recover-after = 4 s; "
RACKS = f"[failure f] kind = crash; {SPAN}domains = column(rack); count = 4; spare = source"
SETS = f"[failure f] kind = link-cut; {SPAN}links = place(east)-place(west)"
PAIRS = f"[failure f] kind = link-cut; {SPAN}links = " + ", ".join(
    f"{a}-{b}" for a in where(SITE, "east") for b in where(SITE, "west"))
NOISE = "[network] latency = uniform(10 ms, 90 ms); loss = 2 %; "
DOWN = [node for node, in rows_of(TREE + RACKS)("SELECT node FROM event WHERE kind = 'down' ORDER BY node")]
LISTED = f"[failure f] kind = crash; {SPAN}nodes = {listed(DOWN)}"

SERVER = min(set(DOWN) & set(where(SITE, "west")))
HOSTS = f"{TABLE}kind = complete; [scenario] duration = 20 s; [process c] node = 0; [process s] node = {SERVER}; "
PYTHON = "--plugin", Path(HERE).parents[1] / "scenarios/write/solutions/flood.py"

for name, keys, *words in (
        ("a dynamic overlay", TABLE + "kind = hyparview; [protocol] kind = plumtree; "),
        ("connections", TREE + "[protocol] kind = tree; repair = grandparent; over = connection; "),
        ("calls", HOSTS + "[rpc r] server = s; [rpc-client k] processes = c; rpc = r; calls = 10; deadline = 1 s; "),
        ("a queue", HOSTS + f"[queue q] node = {SERVER}; [producer p] processes = c; to = q; count = 10; "
                            "[consumer u] processes = s; from = q; "),
        ("a protocol in Python", MESH + "[protocol] kind = mine; ", *PYTHON)):
    for what, failure, plain, drops in (("racks", RACKS, LISTED, "dropped_node_down"),
                                        ("a cut", SETS, PAIRS, "dropped_link_cut")):
        found = outcome(keys + NOISE + failure, *words)
        check(any(metric == drops and value for _, metric, value in found[0]), f"{name}: {what}: messages are dropped")
        check(found == outcome(keys + NOISE + plain, *words), f"{name}: {what}: the results are equal")

CHURN = "[failure f] kind = churn; session = exponential(3 s); downtime = exponential(1 s); domains = sites"
for name, failure in (("racks", RACKS), ("a cut", SETS), ("churn of sites", CHURN)):
    usual = outcome(MESH + NOISE + failure)
    check(outcome(MESH + NOISE + failure, "--threads", 2) == usual, f"{name}: two threads equal one")
    os.environ["BANYAN_PLAIN"] = "1"
    check(outcome(MESH + NOISE + failure) == usual, f"{name}: the plain path agrees")
    del os.environ["BANYAN_PLAIN"]


def causes(keys):
    return ask("why", scenario(keys), "-j", 1)["mechanisms"][0]["runs"]


for name, keys in (("a tree", TREE), ("a repaired tree", TREE + "[protocol] kind = tree; repair = grandparent; ")):
    check(any(causes(keys + SETS)[0]["missed"].values()), f"why finds misses in {name}")
    equal(causes(keys + SETS), causes(keys + PAIRS), f"why explains a cut in {name} like its pairs")
    equal(causes(keys + RACKS), causes(keys + LISTED), f"why explains racks in {name} like their nodes")
end()
