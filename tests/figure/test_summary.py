# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the default figures of seeded random scenarios.  The figure `summary` must have the numbers of summary.csv, no
texts may touch, and no figure may be higher than a page.  Only the panels that `answer` or a second swept key adds can
exceed one column.  A note must then advise two columns, and these must fit.

SCENARIOS=N sets the number of scenarios.  With EARLIER=PROGRAM, each file that this program writes must be written."""
import csv
import json
import math
import os
import pathlib
import random
import re
import sqlite3
import statistics
import subprocess
import sys
import tempfile

import tap

BANYAN = os.path.abspath(os.environ.get("BANYAN", "./banyan"))
TEXTS = pathlib.Path(__file__).resolve().parent / "texts"
METRICS = ["delivery_ratio", "latency_p99_ms", "bytes_per_byte"]
END = "delivery_ratio_end"
TARGETS = [50, 90, 95, 99, 100]         # a percentage is never rounded up to these
PAGE_MM = 210
FACTORS = {"%": 100, "ms": 1, "s": 1e-3, "": 1}
PROTOCOLS = ["flood", "tree", "gossip", "plumtree", "gossipsub", "mesh-pull", "rumour"]
FAILURES = [
    [], ["kind = crash", "fraction = 20 %", "spare = source"],
    ["kind = crash", "fraction = 30 %", "at = 4.2 s", "spare = source"],
    ["kind = partition", "at = 3.2 s", "until = 4.7 s"], ["kind = loss", "loss = 30 %", "at = 3.2 s", "until = 4.7 s"],
    ["kind = churn", "session = exponential(8 s)", "downtime = exponential(2 s)", "at = 3 s", "spare = source"],
]
SWEEPS = [[], [], [], ["network.loss = 0 %, 5 %, 25 %"], ["overlay.nodes = 16, 24, 48"],
          ["network.loss = 2 %, 20 %", "overlay.degree = 4, 6, 8"],
          ["overlay.degree = 4, 6", "network.loss = 2 %, 9 %, 20 %"],
          ["protocol.over = datagram, connection"]]


def queue(rng):
    return ["duration = 6 s", "[network]", "latency = 2 ms", "[overlay]", "kind = star", "nodes = 2",
            "[process shop]", "node = 0", "[process clerk]", "node = 1", "[queue orders]", "node = 0",
            "[producer selling]", "processes = shop", "to = orders", "count = 60", "arrivals = exponential(50 ms)",
            "[consumer office]", "processes = clerk", "from = orders", "mode = get",
            f"service-time = exponential({rng.choice([20, 150])} ms)",
            *rng.choice([[], ["[sweep]", "producer.selling.arrivals = exponential(30 ms), exponential(80 ms)"]])]


def multicast(rng):
    sweep, failure = rng.choice(SWEEPS), rng.choice(FAILURES)
    lines = ["drain = 2 s", *rng.choice([[], [], ["deadline = 150 ms"]]),
             *rng.choice([[], [], [], ["answer = latency_p99_ms, hops_mean"], ["answer = bytes"]]),
             "[network]", "latency = uniform(5 ms, 60 ms)", f"loss = {rng.choice([0, 0, 3])} %",
             *rng.choice([[], [], ["upload = 200 kbit/s"]]),
             "[overlay]", "kind = random-regular", "nodes = 24", "degree = 6",
             "[workload w]", "kind = publish", "start = 2 s", "publications = 8", "interval = 500 ms",
             *rng.choice([[], [], [], ["[nodes slow]", "members = 30 %", "network.access = 40 ms"]]),
             *(["[failure f]", *failure] if failure else []), *(["[sweep]", *sweep] if sweep else [])]
    for kind in rng.sample(PROTOCOLS, rng.choice([1, 2, 3] if sweep else [1, 2, 3, 7])):
        lines += [f"[variant {kind}]", f"protocol.kind = {kind}"]
        lines += ["protocol.fanout = 2"] if kind == "gossip" else []
    return lines


def scenario(number, make_body):
    rng = random.Random(number)
    body = make_body(rng)
    return "\n".join(["[scenario]", f"seed = {number}", f"replications = {rng.choice([1, 3, 3])}", *body]) + "\n"


def headline_of(text):
    return "delivery_ratio_worst" if "\nat = " in text else METRICS[0]    # all these begin in mid-stream


def latency_of(text):
    return METRICS[1] if headline_of(text) == METRICS[0] else "latency_worst_p99_ms"


def expected_rows(text, results):
    """The rows of summary.csv that the figure shows: all values of both swept keys, sorted by the second."""
    swept = re.search(r"\[sweep\]\n.*\n([\w.]+) =", text)
    with open(results / "summary.csv", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["mean"]]
    shown = [headline_of(text), latency_of(text), METRICS[2]]
    if headline_of(text) != METRICS[0] and any(row["metric"] == METRICS[0] and float(row["mean"]) < 1 for row in rows):
        shown += [METRICS[0], END]
    rows = [row for row in rows if row["metric"] in shown]
    if swept:
        rows.sort(key=lambda row: json.loads(row["point"])[swept[1]])
    return rows


def has_cut_cost(row, results):
    """True if a run of the row counts only the messages before a late restart."""
    db = sqlite3.connect(results / "results.db")
    found = db.execute("SELECT 1 FROM run JOIN remark ON run = id WHERE variant = ? AND point = ? AND topic = ?",
                       (row["variant"], row["point"], "note: restart cuts cost")).fetchone()
    db.close()
    return found is not None


def is_partial(text, row, results):
    """True for such a cost, and for a latency that leaves out over 1 % of the deliveries, apart from those of receivers
    that departed.  It does not leave out late copies."""
    if row["metric"] == METRICS[2]:
        return has_cut_cost(row, results)
    if row["metric"] != latency_of(text):
        return False

    phase, whole = (name.replace("delivery", "arrival") if "deadline" in text else name
                    for name in (headline_of(text), METRICS[0]))
    db = sqlite3.connect(results / "results.db")
    runs = db.execute("""
        SELECT phase.value, phase.numerator, whole.denominator - whole.numerator - departed.value FROM run
        JOIN metric AS phase ON phase.run = id AND phase.name = ?
        JOIN metric AS whole ON whole.run = id AND whole.name = ?
        LEFT JOIN metric AS departed ON departed.run = id AND departed.name = 'missed_by_departure' AND departed.value
        WHERE variant = ? AND point = ? AND phase.value NOTNULL""", (phase, whole, row["variant"], row["point"]))
    shares = [ratio if other_misses is None or not delivered else max(ratio, delivered / (delivered + other_misses))
              for ratio, delivered, other_misses in runs]
    db.close()
    return statistics.fmean(shares) < 0.99


def has_curves(text):
    return "[sweep]" in text and "protocol.over" not in text


def without_flat(text, rows, results):
    """In a sweep over numbers, a metric without marks that is the same in all runs has no panel, unless all are."""
    def is_flat(metric):
        own = [row for row in rows if row["metric"] == metric]
        if any(is_partial(text, row, results) for row in own):
            return False

        values = [float(row[end]) for row in own for end in ("min", "max")]
        return len(own) == cells and math.isclose(min(values), max(values)) and f"answer = {metric}" not in text

    cells = len({(row["variant"], row["point"]) for row in rows})
    return [row for row in rows if not (has_curves(text) and is_flat(row["metric"]))] or rows


def check_summary(text, results):
    with open(results / "plots/data/summary.tsv", newline="") as file:
        drawn = list(csv.DictReader(file, delimiter="\t"))
    expected = without_flat(text, expected_rows(text, results), results)
    if has_curves(text) and not any(row["metric"] == END for row in drawn):     # curves have it only if it tells more
        expected = [row for row in expected if row["metric"] != END]
    if answer := re.search(r"answer = (\w+)", text):
        expected = [row for row in expected if row["metric"].startswith(METRICS[0]) or f"= {row['metric']}," in text]
        assert drawn[0]["metric"] == answer[1], f"the first panel shows {drawn[0]['metric']}"
        asked = re.search(r"answer = (.*)", text)[1].split(", ")
        assert list(dict.fromkeys(row["metric"] for row in drawn))[:len(asked)] == asked, "answer does not come first"
        others = {*asked, "late_ratio"} - {latency_of(text)}
        drawn = [row for row in drawn if row["metric"] not in others]

    assert len(drawn) == len(expected) >= (not answer), f"{len(drawn)} values are drawn, not {len(expected)}"

    def curve(row):
        return row["metric"], row["variant"]

    for mark, row in zip(sorted(drawn, key=curve), sorted(expected, key=curve)):
        factor, fault = FACTORS[mark["unit"]], f"{mark} differs from {row}"
        is_cost = row["metric"] == METRICS[2]
        mean = factor * float(row["pooled" if is_cost else "mean"])
        assert curve(mark) == curve(row) and math.isclose(float(mark["mean"]), mean, rel_tol=1e-6), fault

        rounded = mark["rounded"].replace(",", "")
        step = 10 ** -len(rounded.partition(".")[2])
        if mark["unit"] == "%":
            below_target = round(float(rounded) + step, 2) in TARGETS
            assert step <= 0.1 and not any(mean + 1e-6 < target <= float(rounded) for target in TARGETS), fault
        else:
            below_target = False
            assert len(rounded.replace(".", "").lstrip("0")) >= 3, fault
        may_round_down = below_target or "lower bound" in (results / "plots/summary.caption.md").read_text("utf-8")
        assert -0.5001 * step <= mean - float(rounded) <= step * (1 if may_round_down else 0.5001), fault
        if mark["low"] != mark["high"]:
            low, high = min(float(row["min"]), mean / factor), max(float(row["max"]), mean / factor)  # of three runs
            assert math.isclose(float(mark["low"]), max(factor * low, 0), rel_tol=1e-6), fault
            assert math.isclose(float(mark["high"]), factor * high, rel_tol=1e-6), fault

        assert int(mark["hollow"]) == is_partial(text, row, results), fault


def check_completed(results):
    shown = "completed_ratio", "completed_per_s", "completion_mean_ms"
    with open(results / "plots/data/summary.tsv", newline="") as file:
        drawn = [(row["metric"], float(row["mean"]) / FACTORS[row["unit"]])
                 for row in csv.DictReader(file, delimiter="\t")]
    with open(results / "summary.csv", newline="") as file:
        expected = [(row["metric"], float(row["mean"])) for row in csv.DictReader(file)
                    if row["metric"] in shown]

    if expected.count(("completed_ratio", 1)) == 2:
        expected = [row for row in expected if row[0] != "completed_ratio"]  # a flat curve has no panel

    assert len(drawn) == len(expected) > 0, drawn
    for mark, row in zip(drawn, sorted(expected, key=lambda row: shown.index(row[0]))):
        assert mark[0] == row[0] and math.isclose(mark[1], row[1], rel_tol=1e-6), f"{mark} differs from {row}"


def height_of(figure):
    labels = (figure.parent / "data" / f"{figure.stem}.labels.tsv").read_text()
    return float(re.search(r"^height\t\t\t(\S+)", labels, re.M)[1])


def is_crowded(text):
    return ("answer" in text and text.count("[variant") == 7) or "overlay.degree" in text


def check(text, columns, work):
    def call(*command):
        done = subprocess.run(command, cwd=work, capture_output=True, text=True, check=False)
        assert not done.returncode and "gnuplot" not in done.stderr, done.stdout + done.stderr
        return done

    (work / "s.ini").write_text(text)
    call(BANYAN, "run", "s.ini", "-j", "1")
    plotted = call(BANYAN, "plot", "s.ini", "--columns", str(columns))
    figures = [work / path for path in plotted.stdout.split()]
    call(TEXTS, *figures)
    for figure in figures:
        if height_of(figure) > PAGE_MM and columns == 1 and figure.stem == "summary" and is_crowded(text):
            assert "summary: the figure is taller than a page; use --columns 2" in plotted.stderr, plotted.stderr
            call(BANYAN, "plot", "results/s", "--columns", "2", "-o", "wide")
            figure = work / "wide" / figure.name
        assert height_of(figure) <= PAGE_MM, f"{figure.name} is {height_of(figure)} mm high"

    names = [figure.stem for figure in figures]
    if "[workload" in text:
        delivers = re.search(r",latency_p99_ms,\d", (work / "results/s/summary.csv").read_text())
        assert names[0] == "summary" and (names[1:2] == ["spread"]) == bool(delivers), names
        check_summary(text, work / "results/s")
    else:
        assert names[0] == "summary", names
        check_completed(work / "results/s")

    if earlier := os.environ.get("EARLIER"):
        call(earlier, "run", "s.ini", "-j", "1", "-o", "then")
        call(earlier, "plot", "then")
        call(BANYAN, "plot", "then", "-o", "now")
        lost = set(os.listdir(work / "then/plots")) - set(os.listdir(work / "now"))
        assert not lost, f"{lost} are no longer written"


def main():
    count = int(os.environ.get("SCENARIOS", "200" if "slow" in sys.argv else "5"))
    bodies = [multicast] * count + [queue] * (1 + count // 40)
    for number, make_body in enumerate(bodies):
        with tempfile.TemporaryDirectory() as work:
            try:
                check(scenario(number, make_body), 1 + number % 2, pathlib.Path(work))
                tap.check(True, f"scenario {number}")
            except AssertionError as fault:
                tap.check(False, f"scenario {number}", fault)
    tap.end()


if __name__ == "__main__":
    main()
