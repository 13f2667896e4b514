# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares printed tables with summary.csv.  A difference raises an AssertionError.

Of a heading, only the unit is read.  The columns must have the values of the expected metrics, in their order."""
import csv
import json
import math
import re

from document_reader import INTERVAL, VALUE, Table, number
from screen_reader import tables

TARGETS = [50, 90, 95, 99, 99.9, 100]       # a percentage is never rounded up to these
FACTORS = {"%": 100, "µs": 1e3, "s": 1e-3, "min": 1 / 60e3, "kB": 1e-3, "MB": 1e-6}
COSTS = ["all_messages_per_delivery", "bytes_per_byte"]
RUNS = "runs"

# The columns of the leading tables.  "?" marks those that depend on the scenario.
COST_COLUMNS = f"{COSTS[0]} {COSTS[1]}?"
WHOLE_STREAM = [f"delivery_ratio {RUNS}? late_ratio? latency_p50_ms latency_p99_ms interruption_ms? "
                f"{COST_COLUMNS}"]
IN_MID_STREAM = [f"delivery_ratio_worst {RUNS}? delivery_ratio late_ratio? delivery_ratio_end? "
                 f"latency_worst_p99_ms interruption_ms? {COST_COLUMNS}"]


def stored_rows(directory="r"):
    """The metrics of each variant and sweep point, in the order of the tables."""
    points = {}
    with open(f"{directory}/summary.csv", newline="") as file:
        rows = [row for row in csv.DictReader(file) if row["mean"]]

    # With few runs, tables show their range.
    has_few_runs = max((int(row["n"]) for row in rows), default=0) < 5
    for row in rows:
        if has_few_runs and int(row["n"]) > 1:
            ends = [float(row[key]) for key in ("min", "max", "mean")]
            row["ci_low"], row["ci_high"] = repr(min(ends)), repr(max(ends))
        points.setdefault(row["point"], {}).setdefault(row["variant"], {})[row["metric"]] = row
    return [row for variants in points.values() for row in variants.values()]


def label_count(stored):
    events = [row["events"] for row in stored]
    return len(json.loads(events[0]["point"])) + (len({row["variant"] for row in events}) > 1)


def factor_of(heading, name):
    unit = re.search(r"\((\S+)\)(?::|$)", heading)
    return FACTORS.get(unit[1], 1) * (1e3 if name.partition("[")[0].endswith("_s") else 1) if unit else 1


def is_rounded(cell, value, is_share):
    """True if the cell has this value, with enough digits."""
    parts = VALUE.fullmatch(cell)
    shown, step = number(parts["number"])
    is_precise = step <= 0.1 if is_share else abs(shown) >= 99.5 * step or math.isclose(shown, value)
    if is_share and any(value + 1e-6 < target <= shown for target in TARGETS):
        return False

    error = (value - shown) / step
    stays_below = parts["bound"] or (is_share and round(shown + step, 6) in TARGETS)
    return is_precise and (-1e-5 if parts["bound"] else -0.5001) <= error <= (1 if stays_below else 0.5001)


def has_right_star(cell, name, row):
    if not name.startswith(("delivery_ratio", "latency_", *COSTS)) or "[" in name:
        return True

    ratio = "delivery_ratio_worst" if "worst" in name else "delivery_ratio"
    is_low = name.startswith("latency") and float(row[ratio]["mean"]) < (1 if name == "latency_max_ms" else 0.99)
    has_departures = float(row.get("missed_by_departure", {"mean": 0})["mean"]) > 0     # they can explain the misses
    omits = row[name]["n"] != row["events"]["n"] or (is_low and not has_departures)
    may_omit = is_low
    if name in COSTS:       # a pooled cost also has the messages of the runs without a delivery
        omits, may_omit = False, omits
    return omits <= ("*" in cell) <= (omits or may_omit)


def has_right_bound(cell, row):
    """The root mean square of the errors lies between their mean and their maximum."""
    if "interruption_final_loss" not in row:
        return cell.startswith(">") == (float(row["interruption_open"]["mean"]) > 0)

    loss, error = row["interruption_final_loss"], row["interruption_final_error"]
    factor = max(1, 3 / math.sqrt(float(loss["n"])))
    must, may = (float(loss["max"]) > 0.01 + 1e-9 and float(loss["mean"]) > factor * float(error[field]) + 1e-9
                 for field in ("max", "mean"))
    return must <= cell.startswith(">") <= may


def has_value(cell, name, row, factor):
    if name == RUNS:
        return cell in [row.get(ratio, {"n": "0"})["n"] for ratio in ("delivery_ratio", "delivery_ratio_worst")]
    if not VALUE.fullmatch(cell):
        return name not in row
    if name not in row:
        return False

    if name == "interruption_ms" and not has_right_bound(cell, row):
        return False

    value = factor * float(row[name]["pooled" if name in COSTS else "mean"])
    return is_rounded(cell, value, factor == 100) and has_right_star(cell, name, row)


def has_interval(cell, mean, stored, factor):
    ends = INTERVAL.fullmatch(cell)
    if not stored or not stored["ci_low"] or mean.startswith(">"):
        return cell == ""

    is_zero_share = factor == 100 and float(stored["max"]) == 0 < float(stored["ci_high"])
    width = float(stored["ci_high"]) - float(stored["ci_low"])
    is_wide = stored["metric"].startswith("delivery_ratio") and width > 0.01
    may_widen = is_zero_share or is_wide or stored["metric"] == "interruption_ms"
    if not ends or (stored["min"] == stored["max"] and not may_widen):
        return bool(cell) and not re.search(r"\d", cell) and math.isclose(float(stored["min"]), float(stored["max"]))

    step = 0.1 if factor == 100 else number(VALUE.fullmatch(mean)["number"])[1]
    low, high = (max(0, factor * float(stored[end])) for end in ("ci_low", "ci_high"))
    return -1e-6 <= low - number(ends[1])[0] < step and -1e-6 <= number(ends[2])[0] - high < step


def match_columns(columns, names, stored):
    """Returns the cells of each metric, or None if the columns are not those of `names`."""
    if not columns or not names:
        return {} if not columns and all(name.endswith("?") for name in names) else None

    (heading, *cells), *rest = columns
    name = names[0].rstrip("?")
    factor = factor_of(heading, name)
    if all(has_value(cell, name, row, factor) for cell, row in zip(cells, stored)):
        choices = [rest]
        if rest and all(has_interval(*pair, row.get(name), factor) for *pair, row in zip(rest[0][1:], cells, stored)):
            choices.insert(0, rest[1:])
        for remaining in choices:
            if (found := match_columns(remaining, names[1:], stored)) is not None:
                return {name: cells, **found}
    return match_columns(columns, names[1:], stored) if names[0].endswith("?") else None


def match_table(table, names, stored):
    assert len(table.rows) == len(stored), table
    labels = label_count(stored)
    if len({row["events"]["variant"] for row in stored}) > 1:
        assert all(cells[labels - 1].startswith(row["events"]["variant"]) for cells, row in zip(table.rows, stored))
    return match_columns(list(zip(table.headings, *table.rows))[labels:], names.split(), stored)


def check_tables(printed, directory="r"):
    """Checks the tables on delivery ratio, latency and cost.  Returns the cells of each metric."""
    stored = stored_rows(directory)
    for layout in WHOLE_STREAM, IN_MID_STREAM:
        matches = [match_table(table, names, stored) for table, names in zip(printed, layout)]
        if len(matches) == len(layout) and all(matches):
            break
    else:
        raise AssertionError(printed)

    cells = {name: column for match in matches for name, column in match.items()}
    cells.setdefault(COSTS[1], cells[COSTS[0]])
    assert all(has_value(cell, COSTS[1], row, 1) for cell, row in zip(cells[COSTS[1]], stored)), printed
    return cells


def screen_tables(screen, directory="r"):
    found = tables(screen, label_count(stored_rows(directory))).values()
    return [Table(list(rows[0]), [list(row.values()) for row in rows]) for rows in found]


def check_screen(screen, directory="r"):
    return check_tables(screen_tables(screen, directory), directory)
