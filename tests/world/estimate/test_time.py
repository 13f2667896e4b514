# SPDX-License-Identifier: GPL-3.0-or-later
"""The time that `check` predicts, against recorded measurements.  tests/bench/waits/run measures on this machine."""
from __future__ import annotations

import os
import pathlib
import re

from lab import HERE, check, end, equal, text, write

os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
STREAM = ("[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 20 Mbit/s\nloss = 1 %\n"
          "[workload video]\nkind = publish\nrate = 1 Mbit/s\nsize = 10 kB\nduration = 60 s\n"
          "[failure churn]\nkind = churn\nsession = 5 min\ndowntime = 1 min\nspare = source\n[overlay]\nnodes = 2000\n")
MESH = "kind = random-regular\ndegree = 8\n[protocol]\n"
TREE = "kind = kary-tree\narity = 4\n[protocol]\nkind = tree\nrepair = grandparent\n"


def seconds(scenario: str, *words: str) -> float:
    found = re.search(r"time +about ([\d.]+) s on 1 core", text("check", write("s.ini", scenario), *words))
    assert found
    return float(found[1])


# CPU seconds of tests/bench/peers/ordinary/run, on the machine of sim/docs/speed.md.
for name, keys, measured in [("repaired tree", TREE, 0.33), ("flood", MESH + "kind = flood\n", 0.47),
                             ("mesh-pull", MESH + "kind = mesh-pull\n", 2.5),
                             ("Plumtree", "kind = hyparview\n[protocol]\nkind = plumtree\n", 2.8)]:
    estimate = seconds(STREAM + keys)
    check(measured / 2 <= estimate <= 2 * measured, f"{name}: within a factor of two", estimate)

# 1,000 nodes need 0.03 s for the heartbeats of 100 s.
settling = seconds(STREAM + TREE, "--set=scenario.settle=5000 s") - seconds(STREAM + TREE)
check(1.5 <= settling <= 6, "the heartbeats while the nodes settle count", settling)

# 1,400 publications need 200 s to leave in batches of 35 every 5 s.  So tries of 10, 20, 40, 80 and 160 s do 1.55 times
# the work of the last one.
BURST = ("[scenario]\ndefaults = 3\nreplications = 1\n[network]\nlatency = 1 ms\n"
         "[overlay]\nkind = complete\nnodes = 280\n[protocol]\nkind = managed-flood\nbatch = 5 s\nbatch-limit = 35\n"
         "[workload w]\nkind = publish\npublications = 1400\ninterval = 0 s\n")
tries = seconds(BURST) / seconds(BURST, "--set=scenario.drain=300 s")
check(abs(tries / 2.55 - 1) < 0.1, "the tries of drain = auto count", tries)
quick = BURST.replace("batch = 5 s", "batch = 50 ms")
equal(seconds(quick), seconds(quick, "--set=scenario.drain=10 s"), "unless the first is long enough")

# CPU seconds of tests/bench/commands/run on a busy machine, without link-time optimization.
for name, measured in ("file-mesh", 3.7), ("file-gossip", 0.6), ("many-pieces", 2.6):
    estimate = seconds(pathlib.Path(f"{HERE}/../../bench/commands/{name}.ini").read_text(encoding="utf-8"))
    check(measured / 4 <= estimate <= 2 * measured, f"{name}: the lists of pieces count", estimate)

FILE = pathlib.Path(f"{HERE}/../../bench/commands/file-tree.ini").read_text(encoding="utf-8")
check(seconds(FILE) < seconds(FILE, "--set=scenario.drain=8000 s") / 3, "a first try that is given up counts in part")
end()
