# SPDX-License-Identifier: GPL-3.0-or-later
"""Each kind of figure marks a latency that leaves out deliveries, and explains the mark without its caption."""
import re

from drawn import data, page, page_rows, table, texts
from lab import check, end, equal, run, text, write

# Without node 2, a chain reaches only node 1, in 10 ms.  A ring still reaches all, and node 3 last, in 30 ms.
BASE = """[scenario]
replications = 2
[record]
nodes = yes
[network]
latency = 10 ms
[overlay]
nodes = 6
[protocol]
kind = flood
[workload w]
kind = publish
publications = 10
interval = 1 s
[variant chain]
overlay.kind = chain
[variant ring]
overlay.kind = ring
[failure f]
kind = crash
nodes = 2
"""
SWEEP = "[sweep]\nfailure.f.at = 0 s, 4.5 s, 9.5 s\nworkload.w.size = 100 B, 200 B\n"
LATENCY = "y = latency_max_ms\n"
AT_ONCE = "at = 0 s, 100 B\n"
PLOTS = {
    "curves": LATENCY + "at = 100 B",
    "trade": "x = latency_max_ms\ny = messages\nat = 100 B",
    "front": "x = latency_max_ms\ny = delivery_ratio\n" + AT_ONCE,
    "rows": LATENCY + AT_ONCE + "x = variant",
    "bars": "y = bars(latency_max_ms)\nx = variant\n" + AT_ONCE,
    "heat": LATENCY + "x = failure.f.at, workload.w.size",
    "gap": LATENCY + "x = difference\nat = 100 B",
    "course": "x = time\ny = latency_p99_ms\nat = 4.5 s, 100 B",
    **{form: AT_ONCE + f"x = {form}(latency)" for form in ("box", "ccdf", "histogram", "rank")},
    "of-nodes": AT_ONCE + "x = cdf(latency_mean_ms)",
}
COMPLETE = {
    "whole-gap": LATENCY + "x = difference\nat = 9.5 s, 100 B",
    "whole-ring": LATENCY + "variants = ring",
    "count": "y = messages",
}


def words(figure):
    return " ".join(texts(figure))


def hollow(figure):
    return [(row["curve"], float(row["x"])) for row in data(figure) if row["hollow"] == "1"]


def starred(figure):
    return [float(word.partition("*")[0].replace("−", "-")) for word in texts(figure)
            if "*" in word and word[0] in "+−-0123456789"]


def every_kind():
    sections = "".join(f"[plot {name}]\n{keys}\n" for name, keys in (PLOTS | COMPLETE).items())
    run(write("a.ini", BASE + SWEEP + sections), "-j", 1)
    text("plot", "out")

    for figure in sorted(set(PLOTS) - {"gap"}):
        limit = 100 if "latency_max_ms" in PLOTS[figure] else 99     # one miss can hide a maximum
        check(f"delivery ratio below {limit} %" in words(figure).lower(), f"{figure} explains its marks", words(figure))
    for figure in COMPLETE:
        check(not re.search("below (99|100)", words(figure)) and not starred(figure), f"{figure} has none",
              words(figure))
    for figure in "ccdf", "histogram", "rank", "of-nodes":
        check("below 99 %: chain." in words(figure), f"{figure} names the curve", words(figure))

    equal(hollow("curves"), [("chain", 0), ("chain", 4.5)], "a curve is hollow where the crash meets a publication")
    equal(hollow("trade"), [("chain", 10), ("chain", 50)], "also if the latency is on the x axis")
    equal([(row["hollow"], row["on the front"]) for row in data("front") if row["name"] != "-"],
          [("1", "1"), ("0", "1")], "a hollow point stays on a front that shows the delivery ratio")
    equal([float(row[2]) for row in table("rows.layout") if row[0] == "block"], [1, 0], "a row is hollow")
    equal(starred("bars"), [10], "a bar has a star")
    equal(starred("box"), [10, 10], "so have both numbers of a box")
    equal(sorted(starred("heat")), [10, 10, 50, 50], "and the cells of a heat map")
    check(hollow("course") and all(name == "chain" and time >= 4.5 for name, time in hollow("course")),
          "over time, only the steps after the crash are hollow", hollow("course"))

    equal(["*" in row["in words"] for row in data("gap")], [True, True, False], "a difference from it has a star")
    check("leaves out" in words("gap"), "and the figure says why", words("gap"))
    check("better ring ring" in words("whole-gap"), "complete values get a verdict", words("whole-gap"))


def report():
    run(write("b.ini", BASE + "at = 0 s\n"), "-j", 1, "--set", "scenario.answer=latency_max_ms")
    text("report", "out")
    starred = [any(cell.endswith("*") for cell in row) for row in page_rows("results")]
    equal((starred, page()[1]["metric"]["hollow"]), ([True, False], [1, 0]), "the report has the same marks")


def recovery():
    # Node 2 is down for three publications.  The chain then reaches one of its four other receivers.
    ending = BASE + "at = 2.5 s\nrecover-after = 3 s\n"
    run(write("c.ini", ending + "[plot summary]\ny-label = Reached, Delay (s), auto\n"), "-j", 1)
    text("plot", "out")
    chain = [(row["metric"], float(row["mean"])) for row in data("summary") if row["variant"] == "chain"]
    equal(chain[:2], [("delivery_ratio_worst", 100 * (3 / 4 + 7) / 10), ("latency_worst_p99_ms", 0.05)],
          "the summary shows the worst window, and the labels belong to ratio and latency")


def departures():
    # Node 2 is down before the first publication can reach it.  In a ring, only this node misses it: 1 of 41.
    kinds = {"rows": "x = variant\n" + LATENCY, "box": "x = box(latency)\n",
             "alone": "x = variant\nvariants = ring\n" + LATENCY}
    sections = "".join(f"[plot {name}]\n{keys}" for name, keys in kinds.items())
    answer = "scenario.answer=delivery_ratio, latency_p99_ms"
    run(write("e.ini", BASE + "at = 5 ms\n" + sections), "-j", 1, "--set", answer)
    text("plot", "out")

    ring = {row["metric"]: row for row in data("summary") if row["variant"] == "ring"}
    equal((round(float(ring["delivery_ratio"]["mean"]), 1), ring["latency_p99_ms"]["hollow"]), (97.6, "0"),
          "a receiver's own crash leaves the mark filled")
    equal(["go down" in words(figure) for figure in ("summary", *kinds)], [True, True, True, False],
          "a figure says so if its legend suggests otherwise")


def wide_interval():
    lossy = "[sweep]\nnetwork.loss = 20 %, 40 %\nworkload.w.size = 100 B, 200 B\n"
    run(write("d.ini", BASE + lossy + "[plot wide]\ny = delivery_ratio\nx = network.loss, workload.w.size\n"), "-j", 1)
    text("plot", "out")
    check("*" not in words("wide") and any(word.endswith("?") for word in texts("wide")),
          "a wide interval in a heat map has a symbol of its own", words("wide"))


every_kind()
departures()
wide_interval()
report()
recovery()
end()
