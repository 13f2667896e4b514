# SPDX-License-Identifier: GPL-3.0-or-later
"""x = depth.  In a tree, a node at depth d needs d links and d - 1 relays."""
import math
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

from drawn import caption, data, points, texts
from lab import HERE, SLOW, check, end, equal, run, says, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

RUNS = 4000 if SLOW else 400
run(Path(HERE).parents[1] / "scenarios/depth.ini", "-j", 1, "--replications", RUNS)
text("plot", "out")
for name, formula, hazards in (("10 % loss", "0.9 ^ x", 0), ("10 % crashed", "0.9 ^ (x - 1)", -1)):
    exact = {depth: 0.9 ** (depth + hazards) for depth in range(1, 7)}
    drawn = dict(points("depth", name))
    # A run averages two independent subtrees, so its variance is at most half that of one node.
    check(list(drawn) == list(exact) and
          all(abs(drawn[depth] / 100 - p) <= 3.5 * math.sqrt(p * (1 - p) / 2 / RUNS) for depth, p in exact.items()),
          f"the example agrees with the closed form: {name}", str(drawn))
    theory = dict(points("depth", formula))
    check(all(math.isclose(theory[depth], 100 * p) for depth, p in exact.items()), f"and draws {formula}")
check(all(float(row["low"]) < float(row["mean"]) < float(row["high"])
          for row in data("depth") if row["curve"] == "10 % loss"),
      "each point has an interval")
check("hops from the source in the overlay" in caption("depth"), "the caption says which depth is meant")

BASE = """[scenario]
replications = 1
answer = latency_p99_ms
[network]
latency = 1 ms
[overlay]
kind = chain
nodes = 128
[protocol]
kind = flood
[workload news]
kind = publish
publications = 1
[failure f]
kind = crash
nodes = 80
"""
run(write("s.ini", BASE + "[variant chain]\n[variant all]\noverlay.kind = complete\n"
          "[plot d]\nx = depth\n[plot m]\nx = depth\ny = misses(delivery_ratio)\n"), "-j", 1)
text("plot", "out")
by_hand = [(depth, 100) for depth in range(1, 64)] + [(95.5, round(100 * 16 / 63, 6))]
equal([(x, round(y, 6)) for x, y in points("d", "chain")], by_hand, "a chain: depths from 64 to 127 share a point")
equal(round(points("m", "chain")[-1][1], 6), round(100 * 47 / 63, 6), "misses() is the rest")
check("No depths: all." in texts("d"), "a variant without depths is named")

write("s.ini", BASE.replace("chain", "complete") + "[plot d]\nx = depth\n")
says(2, "static overlay", "an overlay without depths is an error", "plot", "s.ini", "-j", 1)

for keys, words in (("x = depth\ny = latency_p99_ms", "use delivery_ratio"), ("x = sets", "curves = sets"),
                    ("x = nonsense", "a metric")):
    says(2, words, f"{keys!r} gets a way out", "check", write("bad.ini", f"{BASE}[plot d]\n{keys}\n"))

GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([*shlex.split(os.environ.get("CC", "cc")), "-shared", "-fPIC", f"-I{HERE}/../../sim", *GLIB,
                f"{HERE}/own_depth.c", "-o", "own.so"], check=True)
run(write("s.ini", BASE.replace("flood", "own") + "[plot d]\nx = depth\ny = latency_mean_ms\n"), "--plugin", "./own.so")
text("plot", "out")
equal(points("d"), [(7, 1)], "a plug-in's metric `depth` stays the x axis, also if the plug-in is not loaded")
end()
