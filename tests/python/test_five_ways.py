# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen, CSV, JSON, SQL and pandas give the same mean of each metric.  In slow mode, for the shipped scenarios."""
import contextlib
import csv
import json
import math
import re
import sqlite3
import sys
from pathlib import Path

try:
    import pandas
except ImportError:
    print("1..0 # SKIP pandas is not installed")
    sys.exit()

import lab
from document_reader import VALUE, markdown_tables, number

ROOT = Path(lab.HERE).parents[1]
sys.path.insert(0, str(ROOT / "sim/python"))
import banyan  # noqa: E402

# Messages expire in few runs of the first variant, and in none of the second.
RARE = """[scenario]\nreplications = 10\nduration = 10 s\n[network]\nlatency = 1 ms\n[overlay]\nnodes = 2
[process p]\nnode = 0\n[queue q]\nnode = 0
[producer in]\nprocesses = p\nto = q\narrivals = exponential(100 ms)\ncount = 30\nttl = 300 ms
[consumer out]\nprocesses = p\nfrom = q\nservice-time = exponential(60 ms)
[variant short]\n[variant long]\nproducer.in.ttl = 1 h\n"""
POOLED = re.compile("per_delivery|bytes_per_byte")       # the screen says that it pools costs
FACTORS = [100, *(1000.0**power / seconds for power in range(-4, 3) for seconds in (1, 60, 3600))]  # of shown units


def key(variant, point, metric):
    return variant, json.dumps(json.loads(point)), metric


def from_csv(column):
    with open("r/summary.csv", encoding="utf-8") as file:
        return {key(row["variant"], row["point"], row["metric"]): float(row[column])
                for row in csv.DictReader(file) if row[column]}


def from_json():
    rows = json.loads(Path("r/summary.json").read_text("utf-8"))["variants"]
    return {(row["name"], json.dumps(row["point"]), name): metric["mean"]
            for row in rows for name, metric in row["metrics"].items() if metric["mean"] is not None}


def from_sql():
    rows = lab.query("r")("SELECT variant, point, metric, mean FROM summary WHERE mean NOT NULL")
    return {key(*row[:3]): row[3] for row in rows}


def from_pandas():
    runs = banyan.load("r")
    points = pandas.Series([point for point, in lab.query("r")("SELECT point FROM run ORDER BY id")])
    means = runs.iloc[:, runs.columns.get_loc("replication") + 1:].astype(float).groupby([runs.variant, points]).mean()
    found = {key(*row): mean for row, mean in means.stack().dropna().items()}

    # A percentile or a catch-up of all runs is no mean of the runs.
    percentiles = {key(*row) for row in lab.query("r")("SELECT variant, point, metric FROM percentile")}
    summary = {key(row.variant, row.point, row.metric): row.mean for row in banyan.load("r", "summary").itertuples()}
    return {row: summary[row] if row in percentiles else mean for row, mean in found.items()}


def differing(one, other):
    return [row for row in {*one, *other}
            if not math.isclose(one.get(row, math.nan), other.get(row, math.nan), rel_tol=1e-9, abs_tol=1e-12)]


def from_screen(screen, labels):
    """Returns for each metric its cells, as (number, size of the last digit)."""
    for table in markdown_tables(screen):
        values = [VALUE.fullmatch(row[labels]) for row in table.rows]
        yield [number(value["number"]) for value in values if value]


def is_shown(means, cells):
    def is_rounded(mean):
        return any(abs(mean - shown) <= max(digit, 1e-3 * abs(mean)) for shown, digit in cells)

    has_all = len(set(means)) <= len(cells) <= len(means)       # rows that a swept key does not concern are merged
    return has_all and any(all(is_rounded(mean * factor) for mean in means) for factor in FACTORS)


def agree(scenario, *options):
    words = "run", scenario, "-o", "r", "-j", 1, *options
    done = lab.banyan(*words, "--fresh", "--format=none")
    assert done.returncode in (0, 3), done

    means, pooled = from_csv("mean"), from_csv("pooled")
    wrong = {way.__name__: differing(means, way()) for way in (from_json, from_sql, from_pandas)}
    by_name = {}
    for row, mean in means.items():
        by_name.setdefault(row[2], []).append(pooled.get(row, mean) if POOLED.search(row[2]) else mean)

    printed = lab.banyan(*words, "--format=markdown", *(f"--metric={name}" for name in by_name)).stdout

    # Keys that are swept over the same values share a column.
    points = [json.loads(point) for _, point, _ in means]
    swept = {tuple(point[name] for point in points) for name in points[0]}
    labels = len(swept) + (len({row[0] for row in means}) > 1)
    screen = dict(zip(by_name, from_screen(printed, labels)))
    wrong["screen"] = [(name, values, screen[name]) for name, values in by_name.items()
                       if not is_shown(values, screen[name])]
    lab.check(means and not any(wrong.values()), f"{len(means)} means of {Path(scenario).name}",
              {way: rows[:3] for way, rows in wrong.items()})


agree(lab.write("rare.ini", RARE))
expired = [value for value, in lab.query("r")("SELECT value FROM metric WHERE name = 'queue_expired'")]
lab.check(0 < len(expired) < 10, "only some runs store the count")
lab.equal([from_sql().get((variant, "{}", "queue_expired")) for variant in ("short", "long")], [sum(expired) / 10, 0],
          "the others count as 0")

with contextlib.closing(sqlite3.connect("r/results.db")) as db:
    db.executescript("PRAGMA user_version = 11; DROP VIEW outcome;"
                     "CREATE VIEW outcome AS SELECT run, name AS metric, value FROM metric")
lab.equal(differing(from_csv("mean"), from_pandas()), [], "also in pandas with the view of an earlier release")

SHIPPED = ["*.ini", "failures/*.ini", "ipc/*.ini", "memberlist/*.ini", "write/*.ini"]
LARGE = "million.ini", "block-race.ini", "block-race-stake.ini"
for pattern in SHIPPED if lab.SLOW else ["ipc/*-dead-letters.ini", "crash-and-recovery.ini"]:
    for path in sorted((ROOT / "scenarios").glob(pattern)):
        plugins = [f"--plugin={file}" for file in path.parent.glob(f"{path.stem}.py")]
        agree(path, "--replications=2", *plugins, *["--set=overlay.nodes=200"] * (path.name in LARGE))
lab.end()
