# SPDX-License-Identifier: GPL-3.0-or-later
"""A caption leaves the variants to the set-up, uses the user's labels, gives the size of the failure, and repeats
nothing."""
import shutil
import sys

from drawn import caption, data, layout, texts
from lab import check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = """[scenario]
replications = 2
[network]
latency = 10 ms
[overlay]
kind = kary-tree
arity = 2
nodes = 15
[protocol]
kind = tree
[workload news]
kind = publish
"""
CRASH = "[failure f]\nkind = crash\nfraction = 20 %\n"
MESH = "overlay.kind = random-regular\noverlay.degree = 4\nprotocol.kind = flood\n"
VARIANTS = f"[variant tree]\n[variant mesh]\nlabel = 4 * mesh\n{MESH}"
BURSTS = "gilbert-elliott(1 %, 25 %, 0, 100 %)"
BARS = "[plot p]\ny = bars(delivery_ratio)\n"


def draw(scenario):
    rows = run(write("s.ini", scenario), "-j", 1)
    text("plot", "out")
    return rows


def has(figure, parts, what):
    check(all(part in caption(figure) for part in parts), what, caption(figure))


def lacks(figure, parts, what):
    check(not any(part in caption(figure) for part in parts), what, caption(figure))


draw(BASE + CRASH + "at = 4500 ms\n" + VARIANTS + BARS + "[plot one]\nvariants = mesh\n"
     "[plot time]\nx = time\ny = latency_p99_ms\n[plot load]\nx = histogram(load)\n[plot hops]\nx = histogram(hops)\n"
     "[plot own]\nx = hops_mean\ny = delivery_ratio\nx-label = distance\ny-label = reach (%)\n")
lacks("p", ["children", "neighbors", "The network"], "the variants and the network are left to the set-up")
lacks("time", [" red", "Each step covers", "99th percentile", "ollow"], "what the figure shows by itself is left out")
check(caption("own").startswith("Reach versus distance"), "the axes have the user's labels", caption("own"))
has("load", ["down", "idle", "Bars"], "the load counts nodes that are down, and says so")
check("idle" in " ".join(texts("load")) and "idle" not in " ".join(texts("hops")), "as does its figure, and no other")

draw(BASE + BARS + "[plot load]\nx = histogram(load)\n")
lacks("load", ["idle"], "without a failure, no node is called idle")

draw(BASE + "[failure f]\nfraction = 20 %\n[sweep]\nfailure.f.kind = crash, attack\n" + BARS)
has("p", ["20 % of the nodes, chosen at random", "most neighbors"], "a swept kind of failure keeps its size")

draw(BASE + CRASH +
     "".join(f"[variant v{share}]\nfailure.f.fraction = {share} %\n" for share in (10, 30, 40, 50)) + BARS)
has("p", ["10-50 % of the nodes crash"], "so does a failure that differs in many variants")

OWN_FAILURES = "".join(f"[variant v{count}]\nfailure.f{count}.kind = crash\nfailure.f{count}.count = {count}\n"
                       for count in (2, 3, 4))
draw(BASE + CRASH + OWN_FAILURES + BARS)
equal(caption("p").count("20 % of the nodes"), 1, "a shared failure is not repeated among those that differ")
draw(BASE + OWN_FAILURES + BARS)
has("p", [f"{count} nodes, chosen at random, crash" for count in (2, 3, 4)], "and each of their own failures")

draw(BASE + "[variant sound]\n[variant lossy]\nnetwork.loss = 12.5 %\n" + BARS)
has("p", ["Loss up to 12.5 %"], "and the loss of one variant")

draw(BASE.replace("10 ms", "10 ms\nloss = 0 %") + "[variant sound]\n[variant lossy]\nnetwork.loss = 12.5 %\n" + BARS)
has("p", ["Loss up to 12.5 %"], "also if the others have a written one")

draw(BASE + f"[sweep]\nnetwork.loss = 0 %, {BURSTS}\n" + BARS)
has("p", ["Loss varies"], "a model of loss is not hidden by a loss of 0 %")

# The sentence of an attack mentions neither `adaptive` nor `spare`.
draw(BASE + "[failure f]\nkind = attack\ncount = 3\n[variant a]\n[variant b]\nfailure.f.adaptive = yes\n"
     "[variant c]\nfailure.f.adaptive = no\n[variant d]\nfailure.f.count = 4\n"
     "[plot ab]\nvariants = a, b\n[plot ac]\nvariants = a, c\n[plot abd]\nvariants = a, b, d\n")
has("ab", ['(the variants differ in "adaptive")'], "failures with one sentence are not called equal")
has("abd", ['(in a and b, which differ in "adaptive")', "(in d)"], "nor if only some variants have them")
lacks("ac", ["differ"], "a written default is no difference")

draw(BASE + "".join(f"[variant {name}]\nfailure.{name}.kind = crash\nfailure.{name}.count = 3\n" for name in "abc") +
     "failure.c.spare = none\n" + BARS + "[plot ab]\nvariants = a, b\n")
has("p", ['(the variants differ in "spare")'], "sections with different names are compared too")
lacks("ab", ["differ"], "and their names are no difference")

draw(BASE + "[failure f]\nkind = partition\n[variant a]\nfailure.f.nodes = 1..3\n"
     "[variant b]\nfailure.f.groups = 4\n[variant c]\nfailure.f.groups = 3\n" + BARS)
has("p", ["cuts off nodes 1 to 3", "; or a partition splits the network into 3 or 4 parts"],
    "failures that set different keys share no sentence")

draw(BASE + "[failure f]\nkind = loss\n" +
     "".join(f"[variant v{share}]\nfailure.f.loss = {share} %\n" for share in (9, 1, 5)) + BARS)
has("p", ["loss of 1 %, 5 % or 9 %"], "any number that the variants set is given")

draw(BASE + "[variant a]\n[variant b]\noverlay.arity = 3\nfailure.f.kind = crash\nfailure.f.count = 2\n" + BARS)
has("p", ["(in b)"], "a failure of one variant names it")

# A crash of node 1 cuts off its children 3 and 4, and their children 7 to 10.
draw(BASE + "[failure f]\nkind = crash\nnodes = 1\n[nodes level]\nmembers = 1..2\n"
     "[sweep]\nnodes.level.members = 2..2, 3..5, 7..14\n")
means = [float(row["mean"]) for row in data("summary")][:3]
equal([round(mean) for mean in means], [100, 33, 50], "the summary of a swept set shows that set")

QUEUE = """[scenario]
duration = 2 s
replications = {runs}
[network]
latency = 1 ms
[overlay]
nodes = 2
[process shop]
node = 0
[queue jobs]
node = 1
[producer orders]
processes = shop
to = jobs
arrivals = {arrivals}
count = 1e9
[process worker]
node = 1
[consumer work]
processes = worker
from = jobs
service-time = 1 s
[plot backlog]
x = time
y = queue_queued
[plot lost]
y = bars(work_not_received)
"""
draw(QUEUE.format(runs=2, arrivals="100 /s"))
has("backlog", ["range of the runs"], "two runs show their range")
check("messages not received" in texts("lost"), "an axis says what it counts", str(texts("lost")))
lacks("lost", ["items"], "and so does its caption")
draw(QUEUE.format(runs=2, arrivals="10 ms"))
lacks("backlog", ["lowest"], "equal runs have no band to cut")

GRID = BASE + "[sweep]\noverlay.arity = 2, 3\nnetwork.loss = 0 %, 5 %, 9 %\n"
draw(GRID + "[plot a]\nx = overlay.arity, network.loss\n[plot b]\nx = overlay.arity, network.loss\nx-label = arity\n")
equal([layout(name, "xaxis")[0][1] for name in "ab"], [3.5, 2.5],
      "a heat map has the longer key across, or the labelled one")
end()
