# SPDX-License-Identifier: GPL-3.0-or-later
"""Curves over time are drawn at their values.  Each is named at its end, and the failure is named as written.

If node k of a chain is down, the k - 1 nodes before it are reached.  A ring and a star reach all nodes that are up."""
import itertools
import shutil
import subprocess
import sys
from pathlib import Path

from drawn import caption, data, layout, on_paper, passes_through, points, shapes, table, texts
from lab import HERE, SLOW, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = """[scenario]
replications = {runs}
[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 12
[protocol]
kind = flood
[workload news]
kind = publish
publications = 41
interval = 500 ms
[failure f]
at = 9750 ms
"""
CRASH = "kind = crash\nnodes = 8\n"
THREE = "[variant chain]\n[variant ring]\noverlay.kind = ring\n[variant star]\noverlay.kind = star\n"


def draw(sections, runs=1):
    run(write("s.ini", BASE.format(runs=runs) + sections), "-j", 1)
    text("plot", "out")


def check_coordinates(figure, what):
    lines = shapes(figure, r"<path stroke='rgb(?!\(163, 171, 181)[^>]*? d='([^']*)'")  # without the grey ones
    curves = list(dict.fromkeys(row["curve"] for row in data(figure)))
    is_split = len(layout(figure, "panel")) > 1
    check(len(lines) == len(curves) and
          all(passes_through(lines[i], on_paper(figure, i if is_split else 0, points(figure, name)))
              for i, name in enumerate(curves)), f"the SVG has the values of the data file: {what}", str(lines))


draw(CRASH + THREE + "[plot both]\nx = time\ny = delivery_ratio, latency_p99_ms\n"
     "[plot fixed]\nx = time\ny-range = 50 % .. 100 %\nvariants = ring, star\n"
     "[plot apart]\nx = time\nvariants = chain, ring\n"
     "[plot together]\nx = time\ncurves = variant\n[plot rate]\nx = time\ny = deliveries\nvariants = chain, ring\n")
equal([points("time", name)[-1][1] for name in ("chain", "ring", "star")], [70, 100, 100], "the data, by hand")
equal(len(layout("time", "panel")), 3, "the star would hide the ring, so each curve has a panel")
check_coordinates("time", "in panels")
check_coordinates("together", "curves at 100 %")
check_coordinates("rate", "rates that coincide before the crash")

(left, _, width, *_), = layout("together", "panel")
(low, high, *_), = layout("together", "yaxis")
check(low <= 65 and high == 100, "the axis has room below the lowest curve, and ends at 100 %", f"{low} to {high}")


def name_places(figure):
    return {row[7]: float(row[1]) for row in table(f"{figure}.layout") if row[0] == "text"}


names = name_places("together")
samples = [row for row in layout("together", "line") if row[1] == row[3] and row[4] > 0]
check(len(samples) == 3 and all(names[name] < left + width for name in ("chain", "ring", "star")),
      "curves that end at one spot get a legend with their lines", str(names))

(left, _, width, *_), = layout("apart", "panel")
check(all(name_places("apart")[name] > left + width for name in ("chain", "ring")), "other names stand at the ends")

equal(layout("fixed", "yaxis")[0][:2], [50, 100], "a written range stays")
check_coordinates("fixed", "in a written range")

equal(texts("both").count("ring"), 1, "two metrics have one legend")
equal([axis[:2] for axis in layout("both", "xaxis")], [layout("time", "xaxis")[0][:2]] * 2,
      "their axis ends with the data")

draw(CRASH + "[variant one]\n[variant same]\n[plot reversed]\nx = time\nvariants = same, one\n")
check_coordinates("time", "equal curves")
equal([len(layout(figure, "panel")) for figure in ("time", "reversed")], [1, 2],
      "two equal curves share a panel, unless the solid one would lie on top")

draw("kind = crash\nnodes = 1\n" + THREE)
check(points("time", "chain")[-1][1] == 0 > layout("time", "yaxis")[0][0], "the x axis does not hide a curve at 0")
check_coordinates("time", "a curve at 0")

for failure, label in [("kind = crash\nfraction = 25 %\n", "25 % of the nodes crash"),
                       (CRASH, "node 8 crashes"),
                       ("kind = crash\ncount = 3\n", "3 nodes crash"),
                       ("kind = slow\nnodes = 1\ndelay = 200 ms\n", "node 1 is slow"),
                       ("kind = partition\nfraction = 50 %\n", "a partition cuts off 50 % of the nodes")]:
    draw(failure + "[plot t]\nx = time\n")
    check(label in texts("t"), f"the failure is named as written: {label}", str(texts("t")))

# The runs lose different nodes, so the bands of the three equal variants coincide.
for count, has_bands in (2, True), (3, False):
    draw("kind = crash\ncount = 1\n" + "".join(f"[variant v{i}]\n" for i in range(count)) +
         "[plot time]\nx = time\ncurves = variant\n", runs=4)
    bands = next(row[3] for row in table("time.labels") if row[0] == "bands")
    equal((bands == "1", "omitted" in caption("time")), (has_bands, not has_bands), f"{count} bands that overlap")

CALLS = """[scenario]
replications = 1
duration = 60 s
[network]
latency = 5 ms
[overlay]
nodes = 2
[process client]
node = 0
[process server]
node = 1
[rpc api]
server = server
semantics = maybe
[rpc-client calls]
processes = client
rpc = api
calls = 1200
arrivals = exponential(50 ms)
loop = open
attempt-timeout = 300 ms
[failure outage]
kind = crash
nodes = 1
at = 10 s
recover-after = 3 s
"""
run(write("s.ini", CALLS), "-j", 1)
text("plot", "out")
rates = points("completed-over-time")
during = [rate for (start, rate), (stop, _) in itertools.pairwise(rates) if start < 11.5 < stop]
check(during == [0] and len(rates) < 100, "a smoothed rate is 0 while the server is down", str(rates))

run(write("s.ini", CALLS + "[plot calls]\nx = time\ny = rpc_queued, rpc_line_mean\n"), "-j", 1)
text("plot", "out")
heights = [float(row[2]) for row in table("calls.layout") if row[0] == "text" and "waiting at servers" in row[7]]
check(heights and max(heights) < layout("calls", "panel")[0][1], "two metrics that both end at 0 get a legend")

# 400 calls, one every 50 ms, take 20 s.  A step lasts 0.6 s.
STEADY = CALLS.replace("1200", "400").replace("exponential(50 ms)", "50 ms")
LASTING = STEADY.replace("recover-after = 3 s", "")
for scenario, rate, what in (STEADY, 20, "after a recovery"), (LASTING, 0, "in an outage"):
    run(write("s.ini", scenario + "[plot all]\nx = time\ny = completed_per_s\nx-range = 0 s .. 60 s\n"), "-j", 1)
    text("plot", "out")
    last = points("completed-over-time")[-1]
    check(19.4 <= last[0] <= 20 and round(last[1]) == rate and "no more work" in caption("completed-over-time"),
          f"the rate ends with the load {what}", str(last))
equal(points("all")[-1], (60, 0), "but not within a written range")

# One call per second, so most steps of 0.6 s hold one call, and the others none.
run(write("s.ini", STEADY.replace("400", "30").replace("50 ms", "1 s").replace("= 3 s", "= 5 s")), "-j", 1)
text("plot", "out")
rates = points("completed-over-time")
check(all(rate == 0 or 0.8 < rate < 1.2 for _, rate in rates), "a low steady rate looks steady", str(rates))
silent = [time for time, rate in rates if rate == 0]
check(silent and 9 <= silent[0] <= 10.6 and 14.4 <= silent[-1] <= 16, "and its outage keeps its length", str(rates))

LABELS = ["tree", "a tree with repair and retransmission", "WWWWWWWW", "mesh", "gossip-with-hyphens-and-no-blanks",
          "f", "the seventh", "push-pull, every 500 ms"]
for count in range(1, 9) if SLOW else (4, 8):
    variants = "".join(f"[variant v{i}]\nlabel = {LABELS[i]}\noverlay.kind = {('chain', 'ring', 'star')[i % 3]}\n"
                       for i in range(count))
    run(write("s.ini", BASE.format(runs=1) + CRASH + variants + "[failure g]\nkind = partition\nfraction = 25 %\n"
              "at = 14 s\nuntil = 17 s\n" * (count % 3 == 2)), "-j", 1)
    for columns in 1, 2:
        text("plot", "out", "--columns", columns)
        figures = [f"out/plots/{name}.svg" for name in ("time", "latency-over-time", "summary")]
        found = subprocess.run([f"{HERE}/texts", *filter(lambda path: Path(path).exists(), figures)],
                               capture_output=True, encoding="utf-8", check=False)
        curves = {row["curve"] for row in data("time")}
        check(found.returncode == 0 and len(curves) == count, f"{count} variants in {columns} columns: no texts touch",
              found.stdout)
end()
