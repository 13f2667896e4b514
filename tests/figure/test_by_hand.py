# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures, captions and pages of scenarios whose results are known."""
import json
import re
import shutil
import statistics
import sys
from pathlib import Path

from document_reader import terminal_rows
from drawn import caption, data, drawn_words, failures, page, page_rows, points, setup, table, texts
from lab import banyan, check, end, equal, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

TREE = ("scenario.replications=1; network.latency=10 ms; overlay.kind=kary-tree; "
        "overlay.arity=2; overlay.nodes=31; protocol.kind=flood; workload w.kind=publish")
OUTAGE = "failure f.kind=crash; failure f.nodes=1, 2; failure f.recover-after=5 s"  # both children of the source
RANDOM = "workload w.publications=60; workload w.interval=exponential(1 s)"
LOSSY = "variant clean.label=clean; variant lossy.network.loss=10 %"


def draw(*changes, report=False):
    """Runs a flood in a binary tree.  A change is `SECTION.KEY=VALUE`; without a value, it removes the key."""
    sections = {}
    for change in "; ".join([TREE, *changes]).split("; "):
        section, key, value = re.fullmatch(r"(.*?)\.(.*?)=(.*)", change).groups()
        sections.setdefault(section, {})[key] = f"{key} = {value}\n" if value else ""

    scenario = "".join(f"[{title}]\n" + "".join(keys.values()) for title, keys in sections.items())
    rows = run(write("s.ini", scenario), "-j", 1)
    text("plot", "out")
    if report:
        text("report", "out")
    return rows


def time_axis():
    rows = draw(OUTAGE, RANDOM, "failure f.at=30 s; scenario.replications=10; plot hops.y=hops_mean", report=True)
    (first, last), = rows("SELECT min(length_s - drain_s), max(length_s - drain_s) FROM run_length")
    check(f"to {first:.2f}-{last:.2f} s" in setup(), "the set-up has the ends of all streams", setup())
    curve = points("time")
    equal({y for x, y in curve if x < 30 or x > 36.5}, {100}, "runs of different lengths lose nothing around an outage")
    equal({y for x, y in curve if 31 < x < 35}, {0}, "and everything during it")
    check('data-name="time"' in page()[0] and "series" not in page()[1], "the report has this figure, and no other")

    draw(OUTAGE, "failure f.at=10 s; workload w.publications=591; plot t.x=time")
    equal([(x, round(y)) for x, y in points("t") if y < 100], [(10, 68), (12, 68), (12, 52), (18, 52)],
          "steps of 6 s are stairs: 120 of 176 and 90 of 174 deliveries")

    draw(OUTAGE, "failure f.nodes=0; failure f.at=4.5 s; workload w.publications=20; plot t.x=time")
    equal({y for x, y in points("t") if 5.1 < x < 9.4}, {0}, "a curve is at 0 while the source is down")

    silent = f"{OUTAGE}; workload w.publications=20; plot t.x=time; failure f.at=4.5 s; failure f.nodes=0"
    draw(silent, "failure f.nodes=1..30")
    times = [x for x, _ in points("t")]
    stairs = list(zip(times[::2], times[1::2]))
    check([any(a <= x <= b for a, b in stairs) for x in (1.5, 7, 15.5)] == [True, False, True] and
          "curve is missing" in caption("t"), "it has a gap while no receiver is up", stairs)

    draw(silent, "failure f.recover-after=")
    equal(failures("t"), [[(4.5, 4.5)]], "the axis shows a crash of the source after which nothing is published")


def failure_bands():
    rows = draw("scenario.replications=10; workload w.publications=60; failure f.kind=crash; failure f.count=10",
                "failure f.at=uniform(10 s, 50 s)")
    equal(failures("time"), [rows("SELECT min(time_s), max(time_s) FROM event")], "a band covers all runs")

    draw("workload w.publications=60; failure f.kind=churn; failure f.session=exponential(300 s)",
         "failure f.downtime=2 s; plot t.x=time")
    check("whole time: nodes leave and rejoin (churn)" in caption("t"), "light churn has no band", caption("t"))

    for length, bands in (2, [(10, 12), (15, 17), (20, 22)]), (6, [(10, 26)]):
        draw("workload w.publications=60; failure f.kind=crash; failure f.nodes=1..3; failure f.at=10 s",
             f"failure f.stagger=5 s; failure f.recover-after={length} s; plot t.x=time")
        equal(failures("t"), [bands], f"a rolling restart with outages of {length} s has a band for each outage")

    variants = [f"{OUTAGE}; failure f.at={at} s".replace("failure f", f"variant at{at}.failure.f") for at in (10, 40)]
    draw("workload w.publications=60; variant healthy.label=healthy", *variants,
         "plot t.x=time; plot t.panels=variant; plot one.x=time; plot one.curves=variant")
    for figure in ("t", "time"):
        equal(failures(figure), [[], [(10, 15)], [(40, 45)]], f"each panel of '{figure}' has its own failures")
    check("nodes 1, 2 crash (at40)" in " ".join(texts("one")), "in one panel, a failure names its curve", texts("one"))

    draw("failure f.kind=crash; failure f.fraction=100 %; failure f.at=5.5 s", report=True)
    check("no member is up" in drawn_words("overlay"), "the overlay shows the failure")
    check("no receiver" in texts("summary") and page()[1]["metric"]["missing"] == ["no receiver"],
          "a missing value has its reason", texts("summary"))


def judged_values():
    draw("scenario.replications=5; overlay.kind=random-regular; overlay.arity=; overlay.degree=4; overlay.nodes=30",
         "failure f.kind=crash; failure f.count=1; protocol.kind=tree; protocol.repair=neighbor; protocol.recover=yes",
         "sweep.failure.f.count=1, 2, 3, 4; plot p.x=failure.f.count; plot p.y=delivery_ratio")
    rows = json.loads(Path("out/summary.json").read_text())["variants"]
    lows = [round(100 * row["metrics"]["delivery_ratio"]["ci95"][0], 6) for row in rows]
    check(max(lows) < 99 and [round(float(row["low"]), 6) for row in data("p")] == lows,
          "equal runs with random damage have the band of the table", (lows, data("p")))

    draw("scenario.replications=10; workload w.publications=30; protocol.kind=tree; failure f.kind=crash",
         "failure f.count=1; failure f.at=10 s; variant static.label=static",
         "variant repaired.protocol.repair=grandparent", report=True)
    check("rare large outage" not in caption("summary"), "a caption has no advice on runs", caption("summary"))
    check("rare large outage" in page()[0], "the report says if they are too few")

    draw("scenario.replications=5; scenario.duration=1 s; workload w.publications=1",
         "variant fast.network.latency=uniform(200 ms, 210 ms); variant slow.network.latency=uniform(600 ms, 610 ms)",
         "plot d.x=difference; plot d.y=latency_p99_ms", report=True)
    check(data("d")[0]["value"] == "NaN" and "lower bound" in caption("d"), "a lower bound has no difference",
          caption("d"))
    bounded = [row for row in page_rows("comparison") if row[2].startswith(">")]
    check(bounded and not any(re.search(r"\d", row[3]) for row in bounded), "nor on the page", bounded)
    shown = terminal_rows(text("compare", "out", "--metric", "latency_p99_ms"))
    check(shown and not re.search(r"[+−]\d", str(shown)), "nor in compare", shown)
    compared = json.loads(text("run", "s.ini", "-o", "out", "--format", "json"))["comparisons"]
    equal([row["difference"] for row in compared if row["metric"] == "latency_p99_ms"], [None], "nor in JSON")

    scenario = Path("s.ini").read_text()
    goal = "[expect e]\nmetric = latency_p99_ms\nof = slow\nagainst = fast\n"
    done = banyan("run", write("e.ini", f"{scenario}{goal}op = lt\n"), "-o", "e")
    check(done.returncode == 3 and "one time a lower bound" in done.stderr, "nor in an expectation", done)
    done = banyan("run", write("e.ini", f"{scenario}{goal}op = gt\nvalue = -300\n"), "-o", "e", "--fresh")
    equal(done.returncode, 0, "unless any higher value meets it too")

    rows = draw(LOSSY, "scenario.replications=3; scenario.precision=1 %; scenario.replications-max=9",
                "plot b.x=box(latency); plot b.variants=lossy",
                "expect e.metric=delivery_ratio; expect e.of=clean; expect e.against=lossy; expect e.op=gt",
                "expect e.value=5 %; plot c.x=cdf(latency); plot c.variants=clean", report=True)
    runs = dict(rows("SELECT variant, count(*) FROM run GROUP BY 1"))
    check(runs["clean"] != runs["lossy"] and f" {runs['lossy']} runs" in caption("b")
          and f"all {runs['clean']} runs" in caption("c"), "a caption counts the runs that are drawn", runs)
    goal = page_rows("results")[-1]
    check(re.search("points.*clean minus lossy", goal[1]) and goal[3] == "> 5", "an expected difference says so", goal)
    check("same network" not in page()[0], "variants need not have the same network")

    draw("scenario.deadline=25 ms", report=True)
    charts = page()[1]
    equal(charts["spreads"][0]["late"], list(range(7, 31)), "the replay knows the nodes that are late")
    check("within 25" in charts["metric"]["label"], "and the chart names the deadline")


def identities():
    rows = draw("sweep.network.loss=0 %, 10 %, 20 %; sweep.network.latency=20 ms, exponential(20 ms)")
    ends = {row["curve"]: round(float(row["mean"])) for row in data("spread")}
    ratios = rows("SELECT round(100 * value) FROM metric WHERE name = 'delivery_ratio' ORDER BY run")
    equal([(value,) for value in ends.values()], ratios, "values with the same mean keep their own curves")

    draw("failure a.kind=crash; failure b.kind=crash; sweep.failure.a.fraction=0 %, 10 %",
         "sweep.failure.b.fraction=0 %, 30 %")
    check("versus nodes crashed in a, by nodes crashed in b" in caption("summary"), "equal keys name their sections")

    draw("scenario.replications=2; variant a.label=a; variant b.overlay.arity=3; sweep.zip=yes",
         "sweep.overlay.nodes=20, 20, 40, 60; sweep.network.loss=0 %, 10 %, 0 %, 20 %")
    check("Only 1 of the 4 " in caption("summary"), "the caption counts the points that are drawn")
    check(any(row[0] == "line" and row[1] == row[3] for row in table("summary.layout")), "a lone point has a bar")


def distributions():
    rows = draw("scenario.replications=10; overlay.arity=1; overlay.nodes=3; nodes near.members=1..1",
                "nodes far.members=2..2; failure f.kind=link-cut; failure f.fraction=50 %")
    shares = [100 * value for value, in rows("SELECT value FROM metric WHERE name = 'delivery_ratio[nodes.near]'")]
    last = [row for row in data("sets") if row["curve"] == "near"][-1]
    student = 2.262157  # nine degrees of freedom
    equal(round(float(last["high"]) - float(last["mean"]), 2), round(student * statistics.stdev(shares) / 10**0.5, 2),
          "the band of a CDF includes the runs without deliveries")

    star = "overlay.kind=star; overlay.arity=; workload w.publications=1"
    draw(star, "overlay.nodes=1001; nodes slow.members=1..2; nodes slow.network.access=20 ms",
         "plot t.x=cdf(latency); plot t.x-range=0 ms .. 200 ms; plot t.y=hops_mean")
    equal(round(min(x for x, y in points("t") if y > 99.9)), 30, "a CDF keeps its last step")
    checked = banyan("check", "s.ini", "--strict")
    check("y: has no effect" in checked.stdout + checked.stderr and not checked.returncode, "an unused y gets a note")

    draw(star, "overlay.nodes=100000; network.latency=uniform(0 ms, 300 ms); plot h.x=histogram(latency)",
         "plot zoom.x=histogram(latency); plot zoom.x-range=100 ms .. 110 ms")
    errors = [abs(y - 100 * 9 / 300) for x, y in points("h") if x + 9 < 300]  # 40 whole widths cover 350 ms
    check(max(errors) < 3.5 * 0.054, "a uniform latency has bars within 3.5 standard errors", errors)
    equal([x for x, y in points("zoom") if y], [100 + bar / 4 for bar in range(40)], "bins divide the range shown")


def small_values_beside_zero():
    draw("sweep.network.loss=0 %, 0.1 %, 1 %, 10 %; plot s.x=network.loss; plot s.y=delivery_ratio")
    equal([x for x, _ in points("s")], [0, 0.1, 1, 10], "the data of a logarithmic axis keeps its 0")
    for figure in "s", "summary":
        check({"0", "0.1", "1", "10"} <= set(texts(figure)) and "0 at its left end" in caption(figure),
              f"0 and 0.1 % have their own ticks in '{figure}'", texts(figure))


time_axis()
failure_bands()
judged_values()
identities()
distributions()
small_values_beside_zero()
end()
