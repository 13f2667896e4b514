# SPDX-License-Identifier: GPL-3.0-or-later
"""Stored results show the measures of recovery that runs no longer report.  A scenario cannot name them."""
import csv
import gzip
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_tables
from lab import HERE, banyan, check, end, text

SUCCESSORS = {"recovery_ms": "interruption_ms", "outage_ms": "interruption_ms", "recovered_share": "delivery_ratio_end",
              "delivery_drop_ms": "delivery_gap_max_ms", "delivery_recovered": "delivery_ratio_end"}


def unpack(study):
    shutil.rmtree("old", ignore_errors=True)
    Path("old").mkdir()
    Path("old/results.db").write_bytes(gzip.decompress((study / "results.db.gz").read_bytes()))


def shows_stored_means(study):
    release = study.parent.name
    with open(study / "summary.csv", newline="", encoding="utf-8") as file:
        stored = [row for row in csv.DictReader(file) if row["metric"] in SUCCESSORS and row["mean"]]
    names = sorted({row["metric"] for row in stored})
    check(names, f"{release} has such metrics")

    unpack(study)
    options = [f"--metric={name}" for name in names]
    shown = [*csv.DictReader(text("compare", "old", "--format=csv", *options).splitlines())]
    for name in names:
        means = {float(row["mean"]) for row in stored if row["metric"] == name}
        values = [float(row[key]) for row in shown if row["metric"] == name
                  for key in ("mean", "mean_against") if row[key]]
        check(values and all(any(abs(value - mean) <= 1e-6 * mean for mean in means) for value in values),
              f"{release}: {name} has its stored means", (values, means))

    page = text("compare", "old", "--format=md", "--metric=outage_ms")
    check(markdown_tables(page) and "period with delivery below 99" in page.lower(), f"{release}: and its label", page)


def stored_scenario_may_name_them():
    unpack(Path(HERE, "1.9.0/repair-3"))
    with closing(sqlite3.connect("old/results.db")) as db, db:
        db.execute("UPDATE meta SET value = value || ? WHERE key = 'scenario'",
                   ("\n[expect e]\nmetric = outage_ms\nop = ge\nvalue = 1 h\n[plot p]\ny = recovered_share\n",))
    said = banyan("why", "old", "-j", 1).stderr
    check("unknown metric" not in said, "a stored scenario may name them", said)


def new_scenario_gets_a_hint():
    for name, successor in SUCCESSORS.items():
        done = banyan("check", scenario(f"[expect e] metric = {name}; op = le; value = 1"))
        check(done.returncode == 2 and f"unknown metric '{name}'" in done.stderr and successor in done.stderr,
              f"{name} is unknown, and the hint is {successor}", done.stderr)


for directory in sorted(Path(HERE).glob("[01].*/sweep")):  # the runs of 2.0.0 no longer report them
    shows_stored_means(directory)
stored_scenario_may_name_them()
new_scenario_gets_a_hint()
end()
