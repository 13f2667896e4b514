# SPDX-License-Identifier: GPL-3.0-or-later
"""Each number on the screen of `compare` follows from the stored runs, and stands in the row of its variant."""
import itertools
import json
import re
import statistics

from by_hand import scenario
from document_reader import (detailed_tables, is_in_time, is_numeric, latex_rows, markdown_tables, terminal_rows,
                             without_overview)
from lab import SLOW, ask, check, end, equal, run, text
from screen_reader import tables, words

BASE = ("[scenario] replications = 4; [network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; "
        "nodes = 16; [workload w] publications = 3; [failure f] kind = crash; fraction = 25 %; at = 0 s; ")
METRICS = "delivery_ratio", "latency_p99_ms", "bytes_per_byte"
LONG = [f"a-variant-with-a-rather-long-name-{letter}" for letter in "abc"]
TWO_KEYS = {"failure.f.fraction": [0, 40], "network.loss": [0, 10]}


def study(names, sweep, more=""):
    variants = "".join(f"[variant {name}] overlay.degree = {3 + i}; " for i, name in enumerate(names))
    swept = "".join(f"{key} = {', '.join(f'{value} %' for value in values)}; " for key, values in sweep.items())
    return run(scenario(BASE + more + variants + ("[sweep] " + swept if sweep else "")), "-j", 1)


def stored_runs(rows, variant, point, metric):
    """Returns value, numerator and denominator by replication."""
    found = rows("SELECT point, replication, value, numerator, denominator FROM run JOIN metric ON run = id "
                 "WHERE variant = ? AND name = ?", variant, metric)
    return {replication: values for at, replication, *values in found if json.loads(at) == point}


def stored_values(rows, variants, point, metric):
    """Costs and percentiles are pooled.  Other metrics are means over the runs that have a value."""
    if metric == "latency_p99_ms":
        found = rows("SELECT variant, point, pooled FROM summary WHERE metric = ?", metric)
        values = {name: value for name, at, value in found if json.loads(at) == point}
        return [values[variant] for variant in variants]

    both = [stored_runs(rows, variant, point, metric).values() for variant in variants]
    if metric == "bytes_per_byte":
        return [sum(one[1] for one in runs) / sum(one[2] for one in runs) for runs in both]
    return [statistics.mean(one[0] for one in runs if one[0] is not None) for runs in both]


def is_rounded(cell, value):
    """Shares and the ends of intervals are not always rounded to the nearest digit."""
    digits = cell.strip("*").replace("−", "-").replace(",", "")
    return abs(float(digits) - value) < 10 ** -len(digits.partition(".")[2])


def check_row(rows, cells, found):
    """`cells` begin with the variant's own value; `found` is the same comparison in JSON."""
    own, base, *change, verdict = cells
    metric, variants = found["metric"], (found["variant"], found["against"])
    factor = 100 if metric == "delivery_ratio" else 1
    values = [factor * value for value in stored_values(rows, variants, found["point"], metric)]
    assert is_rounded(own, values[0]) and is_rounded(base, values[1]), values
    assert "*" not in own + base, cells

    difference, interval = change
    pooled = "pooled_" if "pooled" in found else ""
    low, high = (factor * limit for limit in found[pooled + "ci95"])
    assert is_rounded(difference, values[0] - values[1]), values
    assert all(map(is_rounded, interval.split(" to "), (low, high))) if " to " in interval else high - low < 1e-6, found

    best = max(values) if metric == "delivery_ratio" else min(values)
    winners = [variants[values.index(best)]] if found[pooled + "significant"] == "yes" else []
    assert [name for name in variants if name == verdict] == winners, found


def markdown_rows(document):
    return [row for table in markdown_tables(document) for row in table.rows]


def numeric_cells(rows):
    """Each format divides a wide table in its own way."""
    return sorted(cell for row in rows for cell in row if is_numeric(cell))


def check_in_time(table, names, sweep):
    records = ask("compare", "out", "--against", names[0])["in_time"]["rows"]
    wanted = list(itertools.product(*sweep.values(), names))
    assert len(table.rows) == len(wanted)

    for row, (*percents, variant) in zip(table.rows, wanted):
        labels = [f"{percent} %" for percent in percents] + [variant]
        point = {key: percent / 100 for key, percent in zip(sweep, percents)}
        found, = (one for one in records if (one["variant"], one["point"]) == (variant, point))
        assert row[:len(labels)] == labels, row
        assert all(is_rounded(cell, 100 * share) for cell, share in zip(row[len(labels):], found["shares"])), row
        assert (row[-1] == variant, row[-1] == names[0]) == (found["verdict"] == "better", found["verdict"] == "worse")


def check_screen(rows, screen, names, sweep):
    """The first name is the baseline."""
    all_tables = detailed_tables(text("compare", "out", "--against", names[0], "--format", "markdown"))
    assert numeric_cells(terminal_rows(screen)) == numeric_cells(row for table in all_tables for row in table.rows)

    records = ask("compare", "out", "--against", names[0])["comparisons"]
    wanted = list(itertools.product(METRICS, *sweep.values(), names[1:]))
    if not sweep and set(stored_values(rows, names, {}, METRICS[0])) == {1}:
        wanted = [row for row in wanted if row[0] != METRICS[0]]    # a sentence has it

    in_time, = (table for table in all_tables if is_in_time(table))
    check_in_time(in_time, names, sweep)
    all_tables.remove(in_time)
    if rows("SELECT 1 FROM summary WHERE metric = 'delivery_ratio' AND mean < 0.99"):
        wanted = [row for row in wanted if row[0] != METRICS[1]]

    shown = [row for table in all_tables for row in table.rows]
    names_rows = len(names) > 2 or names[0] in LONG
    assert max(map(len, screen.splitlines())) <= 80 and len(shown) == len(wanted)

    for row, (metric, *percents, variant) in zip(shown, wanted):
        labels = [f"{percent} %" for percent in percents] + [variant] * names_rows
        assert row[:len(labels)] == labels, row

        point = {key: percent / 100 for key, percent in zip(sweep, percents)}
        found, = (one for one in records if (one["metric"], one["variant"], one["point"]) == (metric, variant, point))
        first, second, *rest = row[len(labels) or 1:]
        check_row(rows, [first, second, *rest] if names_rows else [second, first, *rest], found)


def numbers(what, names, sweep, seed):
    rows = study(sorted(names), sweep, f"[scenario] seed = {seed}; ")
    screen = without_overview(text("compare", "out", "--details", "--against", names[0]))
    try:
        check_screen(rows, screen, names, sweep)
        check(True, what)
    except AssertionError as fault:
        check(False, what, f"{fault}\n{screen}")
    return screen


def exports():
    study("abc", TWO_KEYS)
    shown = numeric_cells(terminal_rows(text("compare", "out", "--details")))
    for form, read in ("markdown", markdown_rows), ("latex", latex_rows):
        document = text("compare", "out", "--format", form)
        equal(numeric_cells(read(document)), shown, f"{form} has the numbers of the screen")
        check("--all" not in document, "it gives no instructions", document)

    everything = text("compare", "out", "--all")
    names = {one["metric"] for one in ask("compare", "out")["comparisons"]}
    equal(names - set(re.findall(r"^[^\s:]+", everything, re.M)), set(), "--all names every metric")


def no_receiver():
    study("ab", {}, "[failure g] kind = crash; fraction = 100 %; at = 0 s; ")
    screen = text("compare", "out", "--details")
    equal(next(iter(tables(screen).values()), None), [{"a": "no receiver", "b": "no receiver"}],
          "without a receiver, there is no ratio to subtract")
    check("nan" not in words(screen).split(), "and no other number is undefined", screen)


for first_seed in range(1, 100 if SLOW else 2, 10):
    numbers("two variants", "ab", {}, first_seed)
    numbers("eight variants, against the third", "cabdefgh", {}, first_seed + 1)
    numbers("two swept keys", "ba", TWO_KEYS, first_seed + 2)
    numbers("two long names", LONG[:2], TWO_KEYS, first_seed + 3)
    wide = numbers("three long names", LONG, TWO_KEYS, first_seed + 4)
    check(len(re.findall("^─", wide, re.M)) > len(METRICS), "their tables continue below", wide)
exports()
no_receiver()
end()
