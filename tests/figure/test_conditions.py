# SPDX-License-Identifier: GPL-3.0-or-later
"""Captions and legends give the conditions of the rows that a figure shows, and say what its numbers cover."""
import shutil
import sys

from by_hand import scenario
from drawn import caption, drawn_words, layout, texts
from lab import check, end, equal, run, text

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BARS = "y = bars(delivery_ratio); "


def draw(keys):
    run(scenario(keys), "-j", 1)
    text("plot", "out")


def has(figure, part, what):
    check(part in caption(figure), what, caption(figure))


def having(part, *figures):
    return [figure for figure in figures if part in caption(figure)]


# ---- limits ----

draw("[scenario] deadline = 2 s; [network] download = 8 Mbit/s; processing = 1 ms; "
     "[protocol] kind = tree; repair = root; heartbeat = 50 ms; "
     "[variant a] network.upload = 1 Mbit/s; [variant b] network.upload = 2 Mbit/s; protocol.repair = none; "
     f"[plot all] {BARS}[plot b] {BARS}variants = b")
equal(having("Mbit/s", "all", "b"), [], "a caption leaves the limits to the set-up")
has("all", "deadline 2 s", "but has the deadline, which defines the ratio")

# ---- cases ----

draw("[overlay] nodes = 8; [case a] failure.f.kind = crash; failure.f.nodes = 7; failure.f.at = 3 s; "
     "[case b] failure.g.kind = crash; failure.g.nodes = 6; failure.g.at = 4 s; network.upload = 1 Mbit/s; "
     "[plot a] x = time; y = delivery_ratio; at = case = a; [plot ratio] x = case; y = delivery_ratio; "
     "[plot sent] x = case; y = messages; [plot cost] x = messages; y = delivery_ratio")
equal(caption("a").count("Case "), 1, "a case that is not shown gets no sentence")
has("ratio", 'Case "b": node 6 crashes', "a sentence begins with the conditions of its case")
has("sent", "by case. The metric means", "the definition of a metric does not seem to define the cases")
equal(caption("ratio").count("1 Mbit/s"), 1, "the limit of a case is only in its sentence")
check("node 7 crashes; or node 6 crashes" in drawn_words("time"), "the failures of two cases are alternatives",
      drawn_words("time"))
equal(having("whole stream", "a", "ratio", "sent", "cost"), ["ratio", "cost"],
      "the delivery ratio includes the time before the crash, which the summary leaves out")

draw("[overlay] nodes = 8; [failure f] kind = crash; nodes = 6; at = 3 s; "
     "[sweep] network.latency = 10 ms, 20 ms; workload.w.size = 1 kB, 2 kB; "
     "[plot curves] x = network.latency; y = delivery_ratio; "
     "[plot heat] x = network.latency, workload.w.size; y = delivery_ratio")
equal(having("whole stream", "curves", "heat"), ["curves", "heat"], "so it does in the figures of a sweep")

OVERLOAD = ("[network] upload = 1 Mbit/s; [overlay] nodes = 2; [workload w] publications = 400; "
            "[plot p] x = workload.w.interval; y = latency_p99_ms; [variant p] [variant q] [variant r] ")
# A publication of 1 kB needs 8 ms, so each variant is overloaded at one point.
for more, named in ("", True), ("[variant s] ", False):
    draw(OVERLOAD + more + "[sweep] workload.w.interval = 100 ms, 4 ms")
    equal("r at" in caption("p"), named, f"a caption names three overloaded points, and counts four: {more}")

SWEEP = "[sweep] network.loss = 0 %, 5 %, 10 %; "
draw(SWEEP + "[variant p] [variant q] protocol.kind = tree; " + "".join(f"[case c{i}] " for i in range(6)) +
     "[plot ratio] x = network.loss; y = delivery_ratio")
equal((caption("ratio").count("Case "), having("all 6", "ratio")), (6, []), "six cases leave none to count")
equal(having("whole stream", "ratio"), [], "without a failure, a ratio has only one period")
check(len({top for _, top, *_ in layout("summary", "panel")}) <= 4, "a page has room for four lines of panels")

draw("[overlay] nodes = 12; [failure f] kind = crash; count = 1; at = 3 s; [sweep] failure.f.domains = off, 3; "
     "[plot ratio] x = failure.f.domains; y = delivery_ratio")
has("ratio", "or 1 of 3 equal blocks", "crashes of nodes and of blocks share no sentence")

# ---- definitions ----

draw("[network] loss = 5 %; [variant p] [variant q] protocol.kind = tree; [sweep] network.latency = 10 ms, 20 ms; "
     "[plot curve] x = network.latency; y = hops_mean; variants = p; "
     "[plot plain] x = variant; y = hops_mean; at = 10 ms; [plot box] x = box(latency); [plot tail] x = ccdf(latency)")
equal(having("The metric means", "curve", "plain"), ["curve"],
      "a definition gets a sentence if other words follow the name of the metric")
has("plain", "Loss 5 %", "a caption gives the loss")
has("box", "middle half", "it explains a box")
has("tail", "that are above", "and a complementary distribution")
check("delivery ratio" not in texts("tail"), "which is no delivery ratio", texts("tail"))

# ---- scatter plots ----

draw("[overlay] kind = ring; nodes = 6; [protocol] kind = gossip; [sweep] network.loss = 0 %, 10 %; "
     "protocol.fanout = 1, 2; zip = yes; [plot cost] x = messages; y = delivery_ratio; "
     "[plot curve] x = network.loss; y = delivery_ratio")
has("cost", "Each mark stands for one value", "a scatter plot says what a mark is")
equal(having("(0 %, 10 %)", "cost", "curve"), ["cost"], "the values of a zipped key are listed unless an axis has them")
end()
