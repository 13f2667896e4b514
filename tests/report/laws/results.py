# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a scenario, and reads what a user gets: screen, figure, report and results.db.  Also has the law `agree`."""
import csv
import json
import math
import re
import sqlite3
import statistics
import subprocess
import sys
from collections import defaultdict

NUMBER = re.compile(r"(?<![\w.,])[+−]?\d[\d,]*(?:\.\d+)?")
ROUNDING = 0.005  # of a number with three significant digits


class Results:
    def __init__(self, program, text, directory, *options):
        self.program, self.text, self.directory = program, text, directory
        (directory / "s.ini").write_text(text, encoding="utf-8")
        self.screen = self.call("run", "s.ini", "-j", "1", "-o", "out", *options)
        self.db = sqlite3.connect(directory / "out/results.db")

        self.runs = defaultdict(list)  # by variant and sweep point
        for run, variant, point in self.rows("SELECT id, variant, point FROM run ORDER BY point, replication"):
            self.runs[variant, point].append(run)
        self.metrics = {(run, name): parts for run, name, *parts in
                        self.rows("SELECT run, name, value, numerator, denominator FROM metric")}

    def call(self, *arguments):
        done = subprocess.run([self.program, *arguments], cwd=self.directory, capture_output=True, encoding="utf-8",
                              check=False)
        if done.returncode:
            sys.exit(f"{arguments[0]} failed: {done.stderr}\n{self.text}")
        return done.stdout

    def rows(self, sql, *values):
        return self.db.execute(sql, values).fetchall()

    def draw(self):
        """Writes the report, and returns the metrics of its summary figure."""
        self.call("report", "out", "-o", "report.md")
        self.report = (self.directory / "report.md").read_text(encoding="utf-8")

        table = self.directory / "plots/data/summary.tsv"
        lines = table.read_text(encoding="utf-8").splitlines() if table.exists() else []
        self.figure = list(csv.DictReader(filter(None, lines), delimiter="\t"))
        return list(dict.fromkeys(row["metric"] for row in self.figure))

    def value(self, run, name):
        return self.metrics.get((run, name), [None] * 3)[0]

    def numerator(self, run, name):
        return self.metrics.get((run, name), [None] * 3)[1]

    def denominator(self, run, name):
        return self.metrics.get((run, name), [None] * 3)[2]


def p99(values):
    return sorted(values)[math.ceil(0.99 * len(values) - 1e-9) - 1]


def improvement(mild, harsh, floor):
    """Returns the mean of harsh - mild if it exceeds `floor` by three standard errors, and otherwise None."""
    gains = [b - a for a, b in zip(mild, harsh) if a is not None and b is not None]
    if len(gains) > 1 and statistics.mean(gains) > floor + 3 * statistics.stdev(gains) / math.sqrt(len(gains)):
        return statistics.mean(gains)
    return None


def numbers(line):
    """Returns each printed number, with its rounding error."""
    texts = [text.replace(",", "").replace("−", "-") for text in NUMBER.findall(line)]
    return [(float(text), 10.0 ** -len(text.partition(".")[2])) for text in texts]


def shows(text, variant, value):
    """True if a line of the variant, or below its name, has this number.  A large one may be in seconds."""
    lines = " ".join(line for line in text.splitlines() if re.search(rf"(^|\| |  ){variant} ", line))
    lines += " " + " ".join(re.findall(rf"^variant: {variant}\n((?:(?!variant: ).+\n)+)", text, re.M))
    scales = (1, 1e-3) if value > 1000 else (1,)
    return any(abs(value * scale - printed) <= max(unit, ROUNDING * abs(printed))
               for printed, unit in numbers(lines) for scale in scales)


def drawn_value(row):
    """Returns a value of the figure in percent or milliseconds, as the tables have it; NaN if there is none."""
    return float(row["mean"] or "nan") * (1e3 if row["unit"] == "s" else 1)


def tables_agree(results):
    summary = results.report.partition("## Comparison")[0]
    for row in results.figure:
        for where, text in ("screen", results.screen), ("report", summary):
            if not math.isnan(drawn_value(row)) and not shows(text, row["variant"], drawn_value(row)):
                yield f"the figure has {row['metric']} = {row['rounded']} for {row['variant']}, the {where} has not"


def differences_agree(results):
    drawn = defaultdict(list)
    for row in results.figure:
        drawn[row["metric"], row["variant"]].append(drawn_value(row) / (100 if row["unit"] == "%" else 1))

    options = [f"--metric={name}" for name in dict.fromkeys(metric for metric, _ in drawn)]
    replications = len(next(iter(results.runs.values())))
    for one in json.loads(results.call("compare", "out", "--format", "json", *options))["comparisons"]:
        owns, bases = drawn[one["metric"], one["variant"]], drawn[one["metric"], one["against"]]
        difference = one["difference"] if one.get("pooled_difference") is None else one["pooled_difference"]
        if difference is None or one["n"] < replications or not owns or not bases:
            continue
        if not any(abs(own - base - difference) <= ROUNDING * max(own, base) for own, base in zip(owns, bases)):
            yield f"compare has {difference:+.3f} for {one['metric']}, the figure {owns} and {bases}"


def leading_cells(results, baseline):
    """Returns the baseline's column of the first table of `compare` that has numbers there, not only "source down".
    A metric that is equal in all rows has a sentence instead."""
    document = results.call("compare", "out", "--format", "markdown")
    sentence = re.search(r'^There is no difference in .*": it is (\S+)', document.partition("\n|")[0], re.M)
    if sentence:
        return [sentence[1]]

    for table in re.findall(r"(?:^\|.*\n)+", document, re.M):
        if "| (baseline) |" in table:       # the deliveries in time have no such column
            continue

        columns = zip(*(line.strip("| ").split(" | ") for line in table.replace("|  ", "| - ").splitlines()))
        cells, = (cells for heading, _, *cells in columns if heading in (baseline, f"baseline ({baseline})"))
        if any(map(numbers, cells)):
            return cells
    return []


def agree(results):
    """Returns the faults of the law `agree`.  Call Results.draw() first."""
    faults = [*tables_agree(results), *differences_agree(results)]

    base = next(row for row in results.figure if row["metric"] != "delivery_ratio_during")
    value = drawn_value(base)
    cells = leading_cells(results, base["variant"])
    if not math.isnan(value) and not shows("  ".join([base["variant"], *cells]), base["variant"], value):
        faults.append(f"compare does not lead with {base['metric']} = {base['rounded']}")
    return faults
