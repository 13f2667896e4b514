# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the results of a scenario in mid-stream/ with the second computation of interruption.py."""
import re
import sqlite3
from contextlib import closing
from pathlib import Path
from typing import Optional

from interruption import Run, measure, time_range
from lab import HERE, check, run

NAMES = ["interruption_" + name for name in ("ms", "open", "limit_ms", "final_loss", "final_error")]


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


def check_scenario(name: str, replications: Optional[int] = None) -> None:
    path = Path(HERE, "mid-stream", name + ".ini")
    fewer = ["--set", f"scenario.replications={replications}"] if replications else []
    run(path, "--set", "record.deliveries=yes", *fewer)

    written = re.search(r"^deadline = (.*)", path.read_text(encoding="utf-8"), re.M)
    check_runs(name, time_range(written[1])[0] / 1e9 if written else None)
