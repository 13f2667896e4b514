# SPDX-License-Identifier: GPL-3.0-or-later
"""Expectations, `compare`, `why`, `worst`, `plot` and `report` agree with the summary."""
import csv
import itertools
import math
import re
import shutil
import statistics

from document_reader import terminal_rows
from lab import end
from textbook import (ALL, HALF, HEADLINE, INNER, ROOT, call, case, data, expecting, folder, hops, links,
                      missed_of_half, need, same, says, scenario)


def compared():
    rows = [row for row in data(scenario("tree ring", fail=INNER), "compare")["comparisons"]
            if row["metric"] == HEADLINE]
    same("the headline's difference", rows[0]["difference"] if rows else None, 6 / 13)


def why_total(text, right):
    same("the missed share", sum(data(text, "why")["mechanisms"][0]["shares_failure"].values()), right)


def worst(shape, k):
    ratios = [len(hops(links(shape, 7), down)) / (6 - k) for down in itertools.combinations(range(1, 7), k)]
    found = data(scenario(shape, 7), "worst", "--crash", str(k))["variants"][0]
    same("the worst ratio", found["delivery_ratio"], min(ratios))
    same("the mean ratio", found["random"], sum(ratios) / len(ratios))


def no_intact_picture():
    text = scenario(fail=ALL)
    call(text, "plot")
    for path in folder(text).glob("results/case/plots/overlay.svg"):
        drawn = re.sub(r"\s+", " ", re.sub(r"<[^>]*>", "", path.read_text(encoding="utf-8")))
        need("100 % reached" not in drawn or "before" in drawn, "the picture says '100 % reached'")


def corrected_for_two_tests(text):
    """Holm's method doubles the smaller of two p-values.  With three pairs, Student's t has a closed form."""
    row = [row for row in data(text, "compare")["comparisons"] if row["metric"] == "delivery_ratio"][1]
    runs = csv.DictReader((folder(text) / "results/case/runs.csv").read_text().splitlines())
    of_tree = [run["delivery_ratio"] for run in runs if run["variant"] == "tree"]

    gains = [1 - float(ratio) for ratio in of_tree[3:6]]  # the complete graph misses nothing
    t = statistics.fmean(gains) / statistics.stdev(gains) * math.sqrt(3)
    same("the corrected p", row["p"], 2 * (1 - t / math.sqrt(t * t + 2)))


def first_point_is_exact(text):
    first, second, *_ = terminal_rows(call(text, "compare", "--details").stdout)
    need("exact" in first and "exact" not in second, f"the rows are {first} and {second}")


def equal_differences(runs, is_proven):
    text = expecting("of = ring; against = tree; op = gt", shapes="tree ring", fail=INNER, runs=runs,
                     net="latency = uniform(5 ms, 15 ms)")
    notes = call(text, "run").stderr
    need(bool(re.search(r"\[expect e\].* --replications", notes)) != is_proven, f"the notes are {notes!r}")


case("tools/why-root", why_total, scenario(fail=ROOT), 0.5)
case("tools/why-all", says, scenario(fail=ALL), "why", must="No delivery was missed")
case("tools/expect-root", call, expecting(fail=ROOT), "run", allowed=(3,))
case("tools/expect-all", call, expecting(fail=ALL), "run", allowed=(3,))
case("tools/expect-ring", call, expecting(shapes="ring", fail=INNER), "run")
case("tools/expect-one-run", call,
     expecting("of = ring; against = tree; op = gt", shapes="tree ring", fail=INNER, runs=1), "run")
case("tools/compare-json", compared)
case("tools/why-inner", why_total, scenario(fail=INNER), 60 / 270)
case("tools/why-some-runs", lambda: why_total(HALF, missed_of_half()))
for shape, k in itertools.product(("tree", "ring"), (1, 2)):
    case(f"tools/worst-{shape}-{k}", worst, shape, k)
if shutil.which("gnuplot"):
    case("tools/plot-all", no_intact_picture)
case("tools/report-without-value", call, scenario("tree ring", fail=ROOT), "report")
case("tools/compare-without-value", call, scenario("tree ring", fail="crash; nodes = 0"), "compare", allowed=(0, 2))

# The first point is exact.  The last has no receiver, so only two of the three points have a test.
EXTREMES = scenario("tree complete", 7, fail="crash", more="[sweep]; failure.f0.fraction = 0 %, 50 %, 100 %")
case("tools/compare-counts-tests", corrected_for_two_tests, EXTREMES)
case("tools/compare-names-exact-rows", first_point_is_exact, EXTREMES)

# The star loses one of ten receivers, and the ring none.  As doubles, 1 - 0.9 is less than 0.1.
for op, status in ("ge", 0), ("eq", 0), ("lt", 3):
    case(f"tools/expect-{op}-a-tenth", call,
         expecting(f"of = ring; against = star; op = {op}; value = 10 %", shapes="star ring", nodes=11,
                   fail="link-cut; links = 0-1"), "run", allowed=(status,))
case("tools/expect-two-equal-runs", equal_differences, 2, is_proven=False)
case("tools/expect-five-equal-runs", equal_differences, 5, is_proven=True)
end()
