# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a messaging scenario, and returns its screen and its metrics."""
import re

from document_reader import markdown_notes, markdown_tables
from lab import banyan, query, text

Row = dict[str, float]
LEADING = ["completed_ratio", "completed_per_s", "completion_mean_ms"]
STATES = ("completed", "unattempted", "refused", "timed_out", "unavailable", "interrupted", "not_received",
          "consumer_crashed", "rejected", "unfinished")


def run(scenario: str, *words: object, replications: int = 1) -> tuple[str, list[Row]]:
    """Returns all output in one line, and the metrics of each run, by variant and then by sweep point."""
    done = banyan("run", scenario, "-o", "out", "--fresh", "-j", 1, "--replications", replications, *words)
    assert done.returncode == 0, done
    rows: dict[int, Row] = {}
    for number, name, value in query("out")("SELECT run, name, value FROM metric ORDER BY run"):
        rows.setdefault(number, {})[name] = value
    return " ".join((done.stdout + done.stderr).replace("─", "").split()), list(rows.values())


def cells_of(*command: object) -> list[list[list[str]]]:
    """Returns each table of a command as a list of rows, without the headings."""
    return [table.rows for table in markdown_tables(text(*command, "--format", "markdown"))]


def notes_on(name: str, file: str) -> list[str]:
    """Runs a scenario, and returns the notes that mention a key or a system."""
    document = text("run", file, "-o", "out", "--fresh", "-j", 1, "--replications", 1, "--format", "markdown")
    return [note for note in markdown_notes(document) if name in note]


def compared_metrics(results: str = "out") -> list[str]:
    """Returns the metrics that `compare` shows, from the labels of its tables."""
    labels = re.findall(r"\\label\{tab:[^}]*-compare-(\D[^}]*)\}", text("compare", results, "--format", "latex"))
    return [label.replace("-", "_") for label in labels]


def values(rows: list[Row], *metrics: str) -> list[object]:
    """Returns one value for each run, or a tuple if there are several metrics.  A missing value is None."""
    found = [tuple(round(row[name], 6) if name in row else None for name in metrics) for row in rows]
    return [row if len(metrics) > 1 else row[0] for row in found]


def scenario(*lines: str) -> str:
    """Returns a scenario from lines such as "queue q: node = 2; maxdepth = 5".  A later value of a key wins."""
    sections: dict[str, dict[str, str]] = {}
    for line in "\n".join(lines).splitlines():
        title, _, settings = line.partition(":")
        keys = sections.setdefault(title.strip(), {})
        for setting in filter(str.strip, settings.split(";")):
            key, _, value = setting.partition("=")
            keys[key.strip()] = value.strip()
    return "".join(f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                   for title, keys in sections.items() if title)
