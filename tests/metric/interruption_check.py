# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the results of a scenario in mid-stream/ with the second computation of interruption.py."""
import json
import re
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Optional

from document_reader import markdown_tables
from interruption import Run, measure, meets_goal, row_mark, time_range, verdict
from lab import HERE, banyan, check, equal, text, write

NAMES = ["interruption_" + name for name in ("ms", "open", "limit_ms", "final_loss", "final_error")]
GOALS_MS = 333, 1000000


def agrees(stored: list, computed: Optional[Run]) -> bool:
    if computed is None:
        return stored == [None] * len(NAMES)

    wanted = computed.time / 1e6, computed.open, computed.limit / 1e6, computed.final, computed.error
    return None not in stored and all(abs(a - b) < 1e-6 for a, b in zip(stored, wanted))


def check_runs(name: str, deadline: Optional[float]) -> dict:
    """Returns the computed runs of each variant."""
    rows: dict = {}
    wrong = []
    with closing(sqlite3.connect("out/results.db")) as db:
        for number, variant in db.execute("SELECT id, variant FROM run ORDER BY replication, id").fetchall():
            metrics = dict(db.execute("SELECT name, value FROM metric WHERE run = ?", (number,)))
            stored = [metrics.get(metric) for metric in NAMES]
            computed = measure(db, number, deadline)
            rows.setdefault(variant, []).append(computed)
            if not agrees(stored, computed):
                wrong.append(f"{variant}, run {number}: stored {stored}, computed {computed and computed[:-1]}")

    check(rows and not wrong, f"{name}: all runs agree", "\n".join(wrong))
    return rows


def goal_sections(scenario: str) -> str:
    variants = re.findall(r"^\[variant (.*)\]", scenario, re.M)
    return "".join(f"[expect {variant}-{most}]\nmetric = interruption_ms\nof = {variant}\nop = le\nvalue = {most}\n"
                   for variant in variants for most in GOALS_MS)


def check_goals(name: str, rows: dict, goals: list) -> None:
    wanted = {f"{variant}-{most}": meets_goal(runs, most * 1e6) for variant, runs in rows.items() for most in GOALS_MS}
    equal({goal["name"]: goal["holds"] for goal in goals}, wanted, f"{name}: the goals agree")


def check_marks(name: str, rows: dict, shown: str) -> None:
    marks = [any(cell.startswith(">") for cell in row) for row in markdown_tables(shown)[0].rows]
    equal(marks, [row_mark(runs) for runs in rows.values()], f"{name}: the marks agree")


def check_verdict(name: str, rows: dict) -> None:
    """For the last scenario.  It must have two variants, no deadline, and a clear difference."""
    table = markdown_tables(text("compare", "out", "--metric", "interruption_ms", "--format", "md"))[0]
    equal(table.rows[0][-1], verdict(rows, *rows), f"{name}: the verdict agrees")


def check_scenario(name: str, replications: Optional[int] = None) -> dict:
    """Returns the computed runs of each variant."""
    scenario = Path(HERE, "mid-stream", name + ".ini").read_text(encoding="utf-8")
    command = ["run", write("s.ini", scenario + goal_sections(scenario)), "-o", "out", "-j", 1,
               "--set", "record.deliveries=yes", "--metric", "interruption_ms"]
    if replications:
        command += ["--set", f"scenario.replications={replications}"]
    results = json.loads(banyan(*command, "--fresh", "--format", "json").stdout)

    written = re.search(r"^deadline = (.*)", scenario, re.M)
    rows = check_runs(name, time_range(written[1])[0] / 1e9 if written else None)
    check_goals(name, rows, results["expectations"])
    if any(any(runs) for runs in rows.values()):
        check_marks(name, rows, banyan(*command, "--format", "md").stdout)
    return rows
