# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the tables of a screen or document with summary.csv.  A difference raises an AssertionError."""
import csv
import json
import re

from screen_reader import tables

TARGETS = [50, 90, 95, 99, 100]         # a percentage is never rounded up to these
COSTS = ["all_messages_per_delivery", "bytes_per_byte"]
REASONS = ["", "source down", "no receiver", "no delivery", "no phase", "no failure"]
MAIN_TITLES = ("Delivery ratio", "All publications", "Publications sent during")
OF_FAILURE = {"delivery_ratio": "delivery_ratio_failure", "latency_p99_ms": "latency_failure_p99_ms"}
METRICS = {"delivery ratio": "delivery_ratio", "latency p50": "latency_p50_ms", "latency p99": "latency_p99_ms",
           "latency max": "latency_max_ms", "maximum latency": "latency_max_ms",
           "cost of a delivery messages": COSTS[0], "all messages per delivery": COSTS[0],
           "cost of a delivery bytes/byte": COSTS[1], "bytes per byte delivered": COSTS[1],
           "delivery ratio before failure": "delivery_ratio_before",
           "delivery ratio during failure": "delivery_ratio_failure",
           "delivery ratio after failure": "delivery_ratio_after", "delivery ratio at the end": "delivery_ratio_end",
           "latency p99 during failure": "latency_failure_p99_ms", "runs": None, "longest drop": None}


def stored_rows(directory="r"):
    """The metrics of each variant and sweep point, in the order of the tables."""
    points = {}
    with open(f"{directory}/summary.csv", newline="") as file:
        for row in csv.DictReader(file):
            if row["mean"]:
                points.setdefault(row["point"], {}).setdefault(row["variant"], {})[row["metric"]] = row
    return [row for variants in points.values() for row in variants.values()]


def label_count(stored):
    events = [row["events"] for row in stored]
    return len(json.loads(events[0]["point"])) + (len({row["variant"] for row in events}) > 1)


def check_mean(cell, name, row, factor):
    digits = cell.strip(">*#!").replace(",", "")
    if digits in REASONS:
        assert name not in row or (digits == "source down" and "delivery_ratio_failure" not in row), (cell, name)
        return

    step = 10 ** -len(digits.partition(".")[2])
    mean = factor * float(row[name]["pooled" if name in COSTS else "mean"])
    tolerance, fault = 0.5001 * step, f"{cell} differs from {row[name]}"
    if name.startswith("delivery_ratio"):
        tolerance = step if round(float(digits) + step, 2) in TARGETS else tolerance
        assert step <= 0.1 and not any(mean + 1e-6 < target <= float(digits) for target in TARGETS), fault
    else:
        assert len(digits.replace(".", "").lstrip("0")) >= 3, fault
    assert abs(float(digits) - mean) <= tolerance, fault

    ratio = "delivery_ratio_failure" if "failure" in name else "delivery_ratio"
    omits = row[name]["n"] != row["events"]["n"] or (name.startswith("latency") and float(row[ratio]["mean"]) < 0.99)
    may_omit = name.startswith("delivery_ratio") and float(row["publications_skipped"]["mean"]) > 0
    if name in COSTS:       # a pooled cost also has the messages of the runs without a delivery
        omits, may_omit = False, omits
    assert omits <= ("*" in cell) <= (omits or may_omit), fault


def check_interval(cell, stored, factor):
    if not stored or not stored["ci_low"]:
        assert cell == "", cell
        return

    low, high = (factor * float(stored[end]) for end in ("ci_low", "ci_high"))
    if stored["min"] == stored["max"]:
        assert cell == f"all {stored['n']} runs" or (cell == "exact" and low == high), (cell, stored)
    elif cell.startswith("±"):      # it has at least two digits
        assert abs(2 * float(cell[1:].replace(",", "")) / (high - low) - 1) <= 0.05, (cell, stored)
    else:
        ends = [float(end) for end in cell.split("-")]
        assert -1e-6 <= low - ends[0] < 0.1 and -1e-6 <= ends[1] - high < 0.1, (cell, stored)


def check_row(cells, row, of_failure=False):
    """`cells` are pairs of heading and text.  Returns the metrics that they show."""
    shown, name, factor = set(), None, 1
    for heading, cell in cells:
        if heading.endswith("95 % CI"):
            check_interval(cell, row.get(name), factor)
            continue

        name = METRICS[re.sub(r" \(.*?\)|, if published|: mean|:", "", heading)]
        name = OF_FAILURE.get(name, name) if of_failure else name
        factor = 100 if "(%)" in heading else 1e-3 if "(s)" in heading else 1
        if name:
            check_mean(cell, name, row, factor)
            shown.add(name)
    return shown


def check_screen(screen, directory="r"):
    """Checks the tables on delivery ratio, latency and cost."""
    stored, shown = stored_rows(directory), set()
    labels = label_count(stored)
    for title, rows in tables(screen, labels).items():
        if title and not title.startswith(MAIN_TITLES):
            continue

        assert len(rows) == len(stored), screen
        for printed, row in zip(rows, stored):
            assert printed.get("variant", row["events"]["variant"]).startswith(row["events"]["variant"]), screen
            shown |= check_row(list(printed.items())[labels:], row, title.startswith("Publications"))
    assert shown >= {"delivery_ratio", "latency_p50_ms", "latency_p99_ms", *COSTS}, screen
