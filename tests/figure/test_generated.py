# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the default figures and the report's charts of generated scenarios with SQL, and their marks with the table.

The scenarios have random intervals, failures that differ between the variants, and two swept keys; some have `zip` or
`precision`.  A cell is (variant, loss in %, nodes).  test_truth.py checks the texts in figures.
SCENARIOS="4 17" selects scenarios."""
import collections
import itertools
import math
import os
import random
import re
import shutil
import statistics
import sys
import traceback
from pathlib import Path

from document_reader import markdown_notes, markdown_tables
from drawn import caption, data, failures, page, table, texts
from lab import SLOW, check, end, run, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

VARIANTS = ["first", "second"]
RUNS = """SELECT id FROM run WHERE variant = ?1 AND round(100 * json_extract(point, '$."network.loss"')) = ?2
          AND json_extract(point, '$."overlay.nodes"') = ?3"""
CELLS = """SELECT variant, CAST(round(100 * json_extract(point, '$."network.loss"')) AS INTEGER),
           json_extract(point, '$."overlay.nodes"') FROM run GROUP BY variant, point ORDER BY variant, min(id)"""
LABELS = {  # the first match counts
    "latency p99, worst": "latency_worst_p99_ms", "busiest sender": "out_degree_max",
    "worst 10 s": "delivery_ratio_worst", "at the end": "delivery_ratio_end",
    "during failure": "delivery_ratio_during",
    "delivery ratio": "delivery_ratio",
    "latency p99": "latency_p99_ms", "latency p50": "latency_p50_ms",
    "interruption": "interruption_ms",
    "all messages per delivery": "all_messages_per_delivery", "per byte": "bytes_per_byte",
    "payload messages per": "messages_per_delivery", "control messages per node": "control_per_node_s",
    "all nodes": "reach_all_share", "maximum latency": "latency_max_ms", "every node": "atomic_ratio",
    "detection time": "detection_ms", "false positives": "false_suspicions",
    "hops": "hops_mean", "messages": "messages",
}
POOLED = {"all_messages_per_delivery", "messages_per_delivery", "bytes_per_byte"}
FACTORS = {"%": 100, "s": 1e-3, "thousand": 1e-3}
MARKS = "!>#*"
OWN_CAVEATS = ["> are lower bounds", "* successful deliveries only"]  # where a caption does not repeat the note
seen = collections.Counter()


def failure(rng):
    at = rng.randrange(3, 11)
    keys = rng.choice([["kind = crash", "count = 2", f"at = {at} s"],
                       ["kind = crash", "fraction = 20 %", f"at = uniform({at} s, {at + 3} s)"],
                       ["kind = crash", "nodes = 1", f"at = {at} s", "recover-after = 3 s"],
                       ["kind = link-cut", "fraction = 20 %", f"at = {at} s"]])
    return [f"failure.f.{key}" for key in keys]


def scenario(rng, number):
    lines = ["[scenario]", f"seed = {number}", "replications = 3"]
    lines += ["precision = 20 %", "replications-max = 6"] if number % 3 != 1 else []
    lines += ["drain = 50 ms"] if number % 5 == 2 else []
    lines += ["[network]", "latency = uniform(5 ms, 60 ms)", "[overlay]", "kind = kary-tree", "arity = 2",
              "[workload w]", "kind = publish", "publications = 30",
              "interval = " + rng.choice(["exponential(800 ms)", "uniform(100 ms, 1500 ms)"])]
    lines += ["[variant first]", "protocol.kind = tree", *failure(rng), "[variant second]", *failure(rng)]
    lines += rng.choice([["protocol.kind = tree", "protocol.repair = grandparent"],
                         ["protocol.kind = flood", "overlay.kind = random-regular", "overlay.degree = 4"]])
    lines += ["[sweep]", f"network.loss = 0 %, {rng.randrange(1, 9)} %", f"overlay.nodes = 15, {rng.choice([20, 24])}"]
    return "\n".join(lines + (["zip = yes"] if number % 2 else [])) + "\n"


def metric_of(label):
    return next(metric for words, metric in LABELS.items() if words in label.lower())


def same(drawn, true, kind, where):
    drawn = math.nan if drawn is None else float(drawn)
    assert math.isnan(drawn) if true is None else math.isclose(drawn, true, rel_tol=1e-5, abs_tol=1e-6), \
        f"{kind} of {where}: {drawn} is drawn for {true}"
    seen[kind] += 1


def leading_columns(headings):
    """Returns the metrics of the summary figure's ratio and latency, by their columns in the first table."""
    drawn = [row["metric"] for row in data("summary")]
    times = [i for i, heading in enumerate(headings) if re.search(r"\(m?s\)", heading)]
    latency = times[0] if drawn[0] == "delivery_ratio_worst" else times[-1]
    return {3: drawn[0], latency: next(metric for metric in drawn if metric.startswith("latency"))}


class Results:
    def __init__(self, rows):
        self.rows, self.cells = rows, rows(CELLS)

    def cell(self, *words):
        """The only cell that these words of a figure can mean."""
        said = " ".join(words)
        named = ([variant for variant in VARIANTS if variant in said],
                 [int(loss) for loss in re.findall(r"(\d+) %", said)],
                 [int(nodes) for nodes in re.findall(r"[Nn]odes: (\d+)", said)])
        found, = (cell for cell in self.cells if all(own in some or not some for own, some in zip(cell, named)))
        return found

    def of_runs(self, cell, metric):
        return dict(self.rows("SELECT replication, value FROM metric JOIN run ON id = run "
                              f"WHERE run IN ({RUNS}) AND name = ?4 AND value NOTNULL", *cell, metric))

    def value(self, cell, metric, label):
        """In the unit that the label of an axis names."""
        how = "1.0 * sum(numerator) / sum(denominator)" if metric in POOLED else "avg(value)"
        (value,), = self.rows(f"SELECT {how} FROM metric WHERE run IN ({RUNS}) AND name = ?4", *cell, metric)
        if value is not None and re.search(r"_p\d+_ms", metric):
            (value,), = self.rows(f"SELECT value FROM percentile WHERE metric = ?4 AND (variant, point) IN "
                                  f"(SELECT variant, point FROM run WHERE id IN ({RUNS}))", *cell, metric)
        if value is None:
            return None
        return self.factor(label) * (1 - value if re.search("missed|100 minus", label) else value)

    @staticmethod
    def factor(label):
        label = label.replace("messages lost in the network (%)", "")
        return next((factor for unit, factor in FACTORS.items() if f"({unit})" in label), 1)

    def check_summary(self):
        for row in data("summary"):
            cell = self.cell(row["variant"], row["sweep point"])
            same(row["mean"], self.value(cell, row["metric"], f"({row['unit']})"), "summary", cell)

    def check_means(self, figure):
        rows, label = data(figure), " ".join(texts(figure))
        metric = metric_of(caption(figure).partition(" versus")[0].replace("Deliveries missed", "delivery ratio"))
        cells = [cell for cell in self.cells if self.value(cell, metric, label) is not None]
        assert len(rows) == len(cells), f"{figure} has {len(rows)} values for {len(cells)} cells"
        for row, (variant, _, _) in zip(rows, cells):
            if "key of x" in row:
                cell = self.cell(variant, row["key of x"], "nodes:", row["key of y"])
            else:
                cell = self.cell(row["curve"], row["x"], "%", row["panel"])
            same(row.get("mean", row.get("value")), self.value(cell, metric, label), "mean", (figure, cell))

    def check_differences(self, figure):
        metric, factor = metric_of(re.split("[,:.]", caption(figure))[0]), self.factor(" ".join(texts(figure)))
        swept = sorted({cell[1:] for cell in self.cells}, key=lambda point: point[::-1])
        listing = markdown_tables(text("run", "s.ini", "-o", "out", "--format", "md", "--metric", metric))[0]
        marks = {self.cell(row[0], "nodes:", row[1], row[2]): row[3] for row in listing.rows}
        for row, point in zip(data(figure), swept, strict=True):
            base, other = (self.of_runs((variant, *point), metric) for variant in VARIANTS)
            if any(self.of_runs((variant, *point), "events").keys() != runs.keys()
                   for variant, runs in zip(VARIANTS, (base, other))):  # some runs have no value
                base, other = ({r: runs[r] for r in base.keys() & other.keys()} for runs in (base, other))
            mean = factor * (statistics.fmean(other.values()) - statistics.fmean(base.values()))
            if re.search(r"_p\d+_ms", metric):
                first, second = (self.value((variant, *point), metric, " ".join(texts(figure))) for variant in VARIANTS)
                mean = second - first
            both = "".join(marks[(variant, *point)] for variant in VARIANTS)
            same(row["value"], None if ">" in both else mean, "difference", point)
            assert "*" in row["in words"] or ">" in both or "*" not in both, f"{row} lacks the star of {both}"

    def curves(self, figure):
        where = re.search(r"Messages lost: [^.]*", caption(figure))[0]
        for names, rows in itertools.groupby(data(figure), lambda row: (row["curve"], row["panel"])):
            yield names[0], self.cell(*names, where), [(float(row["x"]), float(row["mean"])) for row in rows]

    def check_cdf(self):
        nanoseconds = 1e6 / self.factor(texts("spread")[-1])
        for _, cell, curve in self.curves("spread"):
            bins = self.rows(f"""SELECT high - 1, 100.0 * count / (SELECT sum(denominator) FROM metric
                                 WHERE run IN ({RUNS}) AND name = 'delivery_ratio')
                                 FROM histogram WHERE run IN ({RUNS}) AND name = 'latency'""", *cell)
            for x, y in curve[1:]:
                same(y, sum(share for upper, share in bins if upper <= x * nanoseconds + 0.5), "cdf", (cell, x))

    def failure_times(self, cell):
        return self.rows(f"SELECT min(time_s), max(time_s) FROM event WHERE run IN ({RUNS})", *cell)[0]

    def readings(self, cell, series):
        """Returns the run, step and value of each reading, and the length of a step."""
        rows = self.rows(f"""
            WITH own AS MATERIALIZED (SELECT id, coalesce((SELECT first_length_s FROM run_length WHERE run = id),
                                      (SELECT max(time_s) FROM series WHERE run = id AND name = 'available')) / 100
                                      AS step FROM ({RUNS}))
            SELECT id, max(time_s - step / 2, CASE WHEN ?5 BETWEEN time_s - step AND time_s THEN ?5
                                                   WHEN ?6 BETWEEN time_s - step AND time_s THEN ?6 ELSE 0 END),
                   value, (SELECT max(step) FROM own) FROM own CROSS JOIN series ON run = id WHERE name = ?4""",
                         *cell, series, *self.failure_times(cell))
        return [(number, int(time / length), value) for number, time, value, length in rows], rows[0][3]

    def check_strips(self):
        """A step is the mean of the readings of all runs, each weighted by its time within the step."""
        steps = data("interruption")
        for name in {row["curve"] for row in steps}:
            cell, own = self.cell(name), [row for row in steps if row["curve"] == name]
            readings = self.rows("SELECT lag(time_s, 1, 0) OVER (PARTITION BY run ORDER BY time_s), time_s, value "
                                 f"FROM series WHERE run IN ({RUNS}) AND name = 'missed_share'", *cell)
            for start, stop in zip(own[::2], own[1::2]):
                times = [max(min(last, float(stop["x"])) - max(first, float(start["x"])), 0)
                         for first, last, _ in readings]
                area = sum(time * value for time, (_, _, value) in zip(times, readings))
                same(start["missed"], 100 * area / sum(times), "strip", (cell, start["x"]))

    def check_time(self, figure):
        factor = self.factor(texts(figure)[0])
        curves = list(self.curves(figure))
        for name, cell, curve in curves:
            readings, length = self.readings(cell, "delivery_ratio" if figure == "time" else f"latency_{name}_ms")
            for (start, y), (stop, _) in zip(curve[::2], curve[1::2]):
                # The last stair may end within its last step, at a round time after the stream.
                is_last = stop == curve[-1][0]
                end_step = math.ceil(stop / length - 1e-6) if is_last else int(stop / length + 1e-6)

                runs = collections.defaultdict(list)
                for number, step, value in readings:
                    if int(start / length + 1e-6) <= step < end_step:
                        runs[number].append(value)
                same(y, factor * statistics.fmean(map(statistics.fmean, runs.values())), "stair", (cell, start))

        panels = [row for row in table(figure + ".layout") if row[0] == "panel"]
        for panel, bands in zip(panels, failures(figure)):
            own = [self.failure_times(cell) for _, cell, _ in curves[int(panel[5]) - 1:int(panel[6])]]
            for extreme in (min, max):
                same(extreme(map(extreme, bands)), extreme(map(extreme, own)), "band", figure)

    def check_overlay(self):
        """Each panel has the delivery ratio of a recorded publication of its own cell."""
        where = re.search(r"messages lost: [^.]*", caption("overlay"))[0]
        drawn = re.findall(r">([\d.]+)\s% reached", Path("out/plots/overlay.svg").read_text(encoding="utf-8"))
        for variant, share in zip(VARIANTS, drawn, strict=True):
            assert self.rows(f"""SELECT 1 FROM publication WHERE run IN ({RUNS})
                                 AND abs(100.0 * delivered / expected - ?4) < 0.1""", *self.cell(variant, where), share)
            seen["overlay"] += 1

    def read_marks(self):
        """The symbols in the tables of the summary, by cell and metric."""
        self.marks = collections.defaultdict(lambda: collections.defaultdict(str))
        document = text("run", "s.ini", "-o", "out", "--format", "md")
        self.notes = markdown_notes(document) + OWN_CAVEATS

        tables = markdown_tables(document)
        with_cost = next(printed for printed in tables if "(" not in printed.headings[-1])  # a cost has no unit
        for number, printed in enumerate(tables):
            for row in printed.rows:
                cell = self.cell(row[0], "nodes:", row[1], row[2])
                columns = leading_columns(printed.headings) if number == 0 else {}
                if printed is with_cost:
                    columns[-1] = "bytes_per_byte"
                for i, metric in columns.items():
                    self.marks[cell][metric] = "".join(mark for mark in MARKS if mark in row[i] + row[2])

    def check_marks(self, words, cell, metric):
        for mark in self.marks[cell][metric]:
            notes = [note[2:].rstrip(".").lower() for note in self.notes if note.startswith(mark)]
            assert any(note in words.lower() for note in notes), \
                f"the mark {mark} of {metric} in {cell} is not in: {words}"
            seen[mark] += 1

    def check_page(self):
        chart, metric = page()[1]["metric"], data("summary")[0]["metric"]
        for cell, drawn in zip(self.cells, chart["cells"], strict=True):
            same(drawn and drawn[0], self.value(cell, metric, f"({chart['unit']})"), "chart", (chart["label"], cell))
            assert set(self.marks[cell][metric]) <= set(drawn[3] if drawn else ""), f"{cell}: marks of {drawn}"

    def check_all(self):
        self.read_marks()
        self.check_summary()
        self.check_cdf()
        self.check_overlay()
        self.check_page()
        for row in data("summary"):
            self.check_marks(caption("summary"), self.cell(row["variant"], row["sweep point"]), row["metric"])

        for figure in {path.stem for path in Path("out/plots").glob("*.svg")} - {"summary", "spread", "overlay"}:
            if figure in ("time", "latency-over-time"):
                self.check_time(figure)
            elif figure == "interruption":
                self.check_strips()
            elif figure.endswith("-difference"):
                self.check_differences(figure)
            else:
                self.check_means(figure)
                for cell in self.cells:
                    self.check_marks(caption(figure) + " ".join(texts(figure)), cell,
                                     metric_of(caption(figure).partition(" versus")[0]))


for index in map(int, os.environ.get("SCENARIOS", "").split() or range(60 if SLOW else 3)):
    source = scenario(random.Random(index), index)
    shutil.rmtree("out", ignore_errors=True)
    results = Results(run(write("s.ini", source), "-j", 1))
    text("plot", "out")
    text("report", "out")
    try:
        results.check_all()
        check(True, f"scenario {index}")
    except (AssertionError, LookupError, StopIteration, TypeError, ValueError):
        check(False, f"scenario {index}", traceback.format_exc() + source)

KINDS = ("summary", "mean", "difference", "cdf", "stair", "band", "overlay", "chart", "*", ">")
check(all(seen[kind] for kind in KINDS), f"every kind of value was compared: {dict(seen)}")
end()
