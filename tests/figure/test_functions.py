# SPDX-License-Identifier: GPL-3.0-or-later
"""misses() and runs() in [plot]."""
import csv
import math
import re
from collections import Counter
from pathlib import Path

from drawn import caption, plain, points, table, texts
from lab import check, end, equal, query, says, text, write
from own_plots import CHAIN, column, draw

MISSES = "y = misses(delivery_ratio)"


def misses_by_hand() -> None:
    # A hop limit of H leaves 10 - H of ten receivers without a copy, or 20 - H of twenty.
    draw(CHAIN + "[variant a]\n[variant b]\noverlay.nodes = 21\n[sweep]\nprotocol.hop-limit = 9, 10\n"
         "workload.w.size = 1 kB\n[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 40 %\n",
         curve=MISSES + "; marks = auto, budget 5 %",
         bars="y = bars(misses(delivery_ratio)); variants = a",
         mixed="y = hops_max, misses(delivery_ratio), delivery_ratio; variants = a",
         log="y = hops_max, misses(delivery_ratio), delivery_ratio; variants = a; y-scale = log",
         stacked="y = bars(delivery_ratio, misses(delivery_ratio)); variants = a",
         heat=MISSES + "; x = protocol.hop-limit, workload.w.size",
         gain=MISSES + "; x = difference")
    equal(column("curve", "mean"), [10, 0, 55, 50], "a curve of misses")
    check("deliveries missed (%)" in texts("curve"), "has a linear axis")
    words = " ".join(texts("curve"))
    check("40 % (60 % missed)" in words and "budget: 5 %" in words and "95" not in words,
          "a goal is converted, and a mark is not", words)

    equal(column("bars", "value"), [10, 0], "bars")
    check("100" not in texts("bars"), "whose axis suits small shares")
    equal(column("mixed", "mean"), [9, 10, 10, 0, 90, 100], "in a list, only that metric is converted")
    marks = [Path(f"out/plots/{name}.svg").read_text(encoding="utf-8").count("<use") for name in ("mixed", "log")]
    check(marks[0] == marks[1] >= 6, "0 keeps its mark on a logarithmic axis", str(marks))
    equal(column("stacked", "value"), [90, 100, 10, 0], "also with bars")
    equal(column("heat", "value"), [10, 0, 55, 50], "a heat map")
    equal(column("gain", "value"), [45, 50], "differences")


def misses_in_words() -> None:
    draw(CHAIN + "[variant a]\nprotocol.hop-limit = 7\n[variant b]\n", summary=MISSES + ", latency_p99_ms",
         tail="x = ccdf(runs(misses(delivery_ratio)))")
    check("left end of the axis: b." in " ".join(texts("tail")), "a CCDF without length is named", str(texts("tail")))

    text("report", "out", "-o", "report.md")
    report = plain(Path("report.md").read_text(encoding="utf-8"))
    check(re.search(r"^\| *a *\| *70\.0 ", report, re.M), "the report has the ratio behind the figure", report)


def misses_over_time() -> None:
    draw(CHAIN + "[failure f]\nkind = link-cut\nlinks = 7-8\nat = 4.5 s\n",
         course="x = time; y = misses(delivery_ratio_stayed)")
    missed = column("course", "mean")
    equal((missed[0], missed[-1]), (0, 30), "a series in misses() is recorded and drawn")

    draw(CHAIN + "[failure f]\nkind = link-cut\nlinks = 0-1\n", course=f"x = time; {MISSES}; y-scale = log")
    equal(set(column("course", "mean")), {100}, "a logarithmic axis has room if everything is missed")


def upper_bound() -> None:
    draw("duration = 45 ms\n" + CHAIN + "publications = 1\nstart = 0 s\n", early=MISSES)
    arrow = next(row for row in table("early.layout") if row[0] == "arrow")
    check("<60.0" in texts("early") and float(arrow[3]) < float(arrow[1]),
          "the misses of a run that ends early are an upper bound", str(texts("early")))


def lossy_runs() -> None:
    label = '`a` $x_1$ <b> & "q"'
    draw(CHAIN + f"publications = 1\n[variant v]\nlabel = {label}\nnetwork.loss = 10 %\n", runs=25, row=MISSES,
         cdf="x = cdf(runs(reach_all_max_ms))", bins="x = histogram(runs(delivery_ratio))",
         tail="x = ccdf(runs(deliveries))", box="x = box(runs(misses(delivery_ratio)))")
    with open("out/summary.csv", encoding="utf-8") as file:
        mean, low, high = next(map(float, row[3:6]) for row in csv.reader(file) if row[2] == "delivery_ratio")
    equal([column("row", name)[0] for name in ("value", "low", "high")],
          [round(100 - 100 * share, 6) for share in (mean, high, low)], "the interval of the misses is mirrored")

    reached = sorted(row[0] for row in query("out")("SELECT value FROM metric WHERE name = 'deliveries'"))
    complete = reached.count(10)
    check(0 < complete < 25 and column("cdf", "mean")[-1] == 4 * complete, "a CDF ends at the runs with a value")
    check(f"{25 - complete} of 25 ({label})" in " ".join(texts("cdf")), "the figure counts the others, by their label")
    check("25 runs" in caption("cdf"), "and the caption all")

    equal({round(x, 6): share for x, share in points("bins") if share},
          {min(10 * count, 97.5): 4 * runs for count, runs in Counter(reached).items()}, "a histogram has every run")
    equal(points("tail")[1:-1], [(x, 4 * sum(count > x for count in reached)) for x in sorted(set(reached))[:-1]],
          "a CCDF has the runs above each value")
    equal([column("box", name)[0] for name in ("high", "inner high", "value", "inner low", "low")],
          [100 - 10 * count for count in reached[::6]], "a box has the quartiles and both extremes")


def rounds_of_gossip() -> None:
    # From the second round on, two nodes each miss the third with probability 1/2.
    runs = 200
    draw("[network]\nlatency = 1 ms\n[overlay]\nnodes = 3\n[protocol]\nkind = gossip\nfanout = 1\ninfect = forever\n"
         "rounds = 10\nclock = synchronous\n[workload w]\nkind = publish\npublications = 1\n", runs=runs,
         rounds="x = cdf(runs(reach_all_max_ms)); x-label = time (s)")
    for rounds in 1, 2, 3:
        share = max(y for x, y in points("rounds") if x < rounds - 0.5) / 100
        expected = 1 - 0.25 ** (rounds - 1)
        check(abs(share - expected) <= 3 * math.sqrt(expected * (1 - expected) / runs),
              f"{share:.3f} of the runs reach all nodes in {rounds} rounds; expected {expected}")


def mistakes() -> None:
    for line, remedy in (("y = misses(latency_p99_ms)", "remove misses()"),
                         ("y = bars(misses(upload_use_max))", "remove misses()"),
                         ("y = misses(delivery_rati)", "did you mean 'delivery_ratio'"),
                         ("x = time\ny = misses(missed_share)", "remove misses()"),
                         ("y = misses()", "use 1 to 8"),
                         ("y = misses(bars(delivery_ratio))", "bars(misses(METRIC))"),
                         ("y = runs(delivery_ratio)", "x = cdf(runs(METRIC))"),
                         ("x = misses(delivery_ratio)", "write y = misses(delivery_ratio)"),
                         ("x = runs(bytes)", "write cdf(runs(bytes))"),
                         ("x = cdf(runs())", "needs one metric"),
                         ("x = pdf(runs(bytes))", "use cdf"),
                         ("x = cdf(runs(latency))", "latency_mean_ms"),
                         ("x = box(runs(misses(bytes)))", "remove misses()"),
                         ("x = box(reach_all_max_ms)", "write box(runs(reach_all_max_ms))"),
                         ("x = histogram(delivery_ratio)", "write histogram(runs(delivery_ratio))")):
        says(2, remedy, f"{line!r} gets a remedy", "check", write("wrong.ini", f"{CHAIN}[plot p]\n{line}\n"))


misses_by_hand()
misses_in_words()
misses_over_time()
upper_bound()
lossy_runs()
rounds_of_gossip()
mistakes()
end()
