# SPDX-License-Identifier: GPL-3.0-or-later
"""Curves over time can be read: none hides another, each is named at its end, and the failure is named as written.

If node k of a chain is down, the k - 1 nodes before it are reached.  A ring and a star reach all nodes that are up."""
import itertools
import re
import shutil
import subprocess
import sys
from pathlib import Path

from drawn import caption, data, points, table, texts
from lab import HERE, SLOW, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = """[scenario]
defaults = 3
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
LINE_WIDTH = 1.5 * 25.4 / 72  # mm


def draw(sections, runs=1):
    run(write("s.ini", BASE.format(runs=runs) + sections), "-j", 1)
    text("plot", "out")


def layout(figure, kind):
    return [[float(cell) for cell in row[1:7]] for row in table(figure + ".layout") if row[0] == kind]


def final_heights(figure):
    """Where the longest lines of the SVG end, in mm from its top."""
    svg = Path(f"out/plots/{figure}.svg").read_text(encoding="utf-8")
    drawn = re.findall(r"<path stroke='rgb[^>]*? d='([^']*)'", "".join(re.findall(r'<g id="Figure_plot.*', svg, re.S)))
    ends = [re.findall(r"([\d.]+),([\d.]+)", path)[-1] for path in drawn]
    right = max(float(x) for x, _ in ends)
    return sorted({float(y) * 25.4 / 96 for x, y in ends if right - float(x) < 1})


draw(CRASH + THREE + "[plot both]\nx = time\ny = delivery_ratio, latency_p99_ms\n"
     "[plot fixed]\nx = time\ny-range = 50 % .. 100 %\nvariants = ring, star\n")
equal([points("time", name)[-1][1] for name in ("chain", "ring", "star")], [70, 100, 100], "the data are not shifted")
(left, top, width, height, *_), = layout("time", "panel")
(low, high, *_), = layout("time", "yaxis")
check(low <= 65 and high < 105, "the axis has room below the lowest curve", f"{low} to {high}")

ends = final_heights("time")
drawn = [high - (y - top) / height * (high - low) for y in ends]
check(len(ends) == 3 and all(b - a >= LINE_WIDTH for a, b in itertools.pairwise(ends)),
      "no curve hides another", str(ends))
check(100 <= drawn[1] < drawn[0] < 102 and abs(drawn[2] - 70) < 0.05 and "stacked" in caption("time"),
      "only the curves at 100 % are raised, as the caption says", str(drawn))
check(any("offset" in words for words in texts("time")), "so does the figure itself", str(texts("time")))

names = {row[7]: float(row[1]) for row in table("time.layout") if row[0] == "text"}
check(all(names[name] > left + width for name in ("chain", "ring", "star")), "the names stand at the ends", str(names))

equal(layout("fixed", "yaxis")[0][:2], [50, 100], "a written range stays")
equal(len(final_heights("fixed")), 2, "and both curves are inside it")

equal(texts("both").count("ring"), 1, "two metrics have one legend")
equal([axis[:2] for axis in layout("both", "xaxis")], [layout("time", "xaxis")[0][:2]] * 2,
      "their axis ends with the data")

draw(CRASH + "[variant one]\n[variant same]\n")
(_, top, _, height, *_), = layout("time", "panel")
(low, high, *_), = layout("time", "yaxis")
drawn = [high - (y - top) / height * (high - low) for y in final_heights("time")]
stated = float(re.search(r"shifted .*? ([\d.]+) percentage points", caption("time"))[1])
check(len(drawn) == 2 and all(0.8 * stated < abs(y - 70) < stated + 0.02 for y in drawn),
      "equal curves below 100 % are shifted by what the caption states", f"{drawn}, {stated}")

draw("kind = crash\nnodes = 1\n" + THREE)
check(points("time", "chain")[-1][1] == 0 > layout("time", "yaxis")[0][0], "the x axis does not hide a curve at 0")

draw("kind = crash\nnodes = 1\n[variant one]\n[variant same]\n")
(_, top, _, height, *_), = layout("time", "panel")
(low, high, *_), = layout("time", "yaxis")
drawn = [high - (y - top) / height * (high - low) for y in final_heights("time")]
check(len(drawn) == 2 and low < drawn[1] < drawn[0] < 0.05, "equal curves at 0 are not drawn above it", str(drawn))

for failure, label in [("kind = crash\nfraction = 25 %\n", "25 % of the nodes crash"),
                       (CRASH, "node 8 crashes"),
                       ("kind = crash\ncount = 3\n", "3 nodes crash"),
                       ("kind = slow\nnodes = 1\ndelay = 200 ms\n", "node 1 is slow"),
                       ("kind = partition\nfraction = 50 %\n", "a partition cuts off 50 % of the nodes")]:
    draw(failure + "[plot t]\nx = time\n")
    check(label in texts("t"), f"the failure is named as written: {label}", str(texts("t")))
check(not any("offset" in words for words in texts("t")), "a single curve needs no line on shifts", str(texts("t")))

# The runs lose different nodes, so the bands of the three equal variants coincide.
for count, has_bands in (2, True), (3, False):
    draw("kind = crash\ncount = 1\n" + "".join(f"[variant v{i}]\n" for i in range(count)), runs=4)
    bands = next(row[3] for row in table("time.labels") if row[0] == "bands")
    equal((bands == "1", "omitted" in caption("time")), (has_bands, not has_bands), f"{count} bands that overlap")

CALLS = """[scenario]
defaults = 3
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
