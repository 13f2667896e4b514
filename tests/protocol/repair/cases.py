# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the scenarios of this directory."""
import csv
import re
import statistics
from pathlib import Path

from lab import HERE, banyan, check, query, write


def case(name, until=None, more=""):
    """The text of a scenario, up to the text `until`, and with further lines."""
    text = re.sub(r"(?m)^#.*", "", Path(HERE, name + ".ini").read_text())
    return (text[:text.index(until)] if until else text) + more


class Runs:
    """The runs of a scenario, in whose text a semicolon also ends a line."""

    def __init__(self, text, *settings, threads=1):
        done = banyan("run", write("case.ini", text.replace("; ", "\n")), "-o", "out", "--fresh", "-j", 1,
                      "--threads", threads, "--format", "none", *(f"--set={setting}" for setting in settings))
        self.notes = " ".join(done.stderr.split())
        assert done.returncode in (0, 3), done.stderr
        self.rows = list(csv.DictReader(Path("out/runs.csv").read_text().splitlines()))

    def values(self, metric="delivery_ratio"):
        return [float(row[metric]) for row in self.rows]

    def mean(self, metric="delivery_ratio"):
        return statistics.mean(self.values(metric))

    def margin(self, metric="delivery_ratio"):
        """Two standard errors: a little less than half the 95 % confidence interval."""
        return 2 * statistics.stdev(self.values(metric)) / len(self.rows) ** 0.5


def check_threads(text, *settings):
    def metrics(threads):
        runs = Runs(text, *settings, "overlay.nodes=136", "scenario.replications=1", threads=threads)
        assert "one thread" not in runs.notes, runs.notes
        return set(query("out")("SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s')"))

    differences = metrics(1) ^ metrics(2)
    check(not differences, f"two threads give equal results with {settings}", differences)
