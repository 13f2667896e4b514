# SPDX-License-Identifier: GPL-3.0-or-later
"""Each number on the screen of `compare` follows from the stored runs, and stands in the row of its variant."""
import itertools
import json
import re
import statistics

from by_hand import scenario
from lab import SLOW, ask, check, end, equal, run, text
from screen_reader import tables, words

BASE = ("[scenario] replications = 4; [network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; "
        "nodes = 16; [workload w] publications = 3; [failure f] kind = crash; fraction = 25 %; at = 0 s; ")
METRICS = {"Delivery ratio (%)": "delivery_ratio", "Latency p99 (ms)": "latency_p99_ms", "Bytes sent": "bytes_per_byte"}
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
    """Costs are pooled.  Other metrics are means over the complete pairs."""
    both = [stored_runs(rows, variant, point, metric) for variant in variants]
    if metric == "bytes_per_byte":
        return [sum(one[1] for one in runs.values()) / sum(one[2] for one in runs.values()) for runs in both]

    pairs = set.intersection(*({number for number in runs if runs[number][0] is not None} for runs in both))
    return [statistics.mean(runs[number][0] for number in pairs) for runs in both]


def is_rounded(cell, value, coarsest=0):
    """Shares and the ends of intervals are not always rounded to the nearest digit."""
    digits = cell.strip("*±").replace("−", "-").replace(",", "")
    return abs(float(digits) - value) < max(10 ** -len(digits.partition(".")[2]), coarsest)


def check_row(rows, cells, found):
    """`cells` begin with the variant's own value; `found` is the same comparison in JSON."""
    own, base, difference, interval, significant = cells
    metric, variants = found["metric"], (found["variant"], found["against"])
    factor = 100 if metric == "delivery_ratio" else 1
    pooled = "pooled_" if "pooled" in found else ""
    values = [factor * value for value in stored_values(rows, variants, found["point"], metric)]
    low, high = (factor * limit for limit in found[pooled + "ci95"])
    coarsest = 10 if high - low >= 200 else 0      # a half-width has at most two digits

    assert is_rounded(own, values[0]) and is_rounded(base, values[1]), values
    assert is_rounded(difference, values[0] - values[1], coarsest), values
    assert significant == found[pooled + "significant"].replace("equal", "no"), found
    if interval.startswith("±"):
        assert is_rounded(interval, (high - low) / 2, coarsest), found
    elif " to " in interval:
        assert all(map(is_rounded, interval.split(" to "), (low, high), [coarsest] * 2)), found
    else:
        assert interval == "all 4 runs" and high - low < 1e-6, found

    ratios = stored_values(rows, variants, found["point"], "delivery_ratio")
    marked = [ratio < 0.99 for ratio in ratios]
    assert metric != "latency_p99_ms" or ["*" in cell for cell in cells[:3]] == [*marked, any(marked)], ratios


def check_screen(rows, screen, names, sweep):
    """The first name is the baseline."""
    labels = len(sweep) + (len(names) > 2)
    shown = tables(screen, labels)
    records = ask("compare", "out", "--against", names[0])["comparisons"]
    wanted = list(itertools.product(*sweep.values(), names[1:]))
    assert max(map(len, screen.splitlines())) <= 80 and len(shown) == len(METRICS)

    for (title, table), (beginning, metric) in zip(shown.items(), METRICS.items()):
        assert title.startswith(beginning) and len(table) == len(wanted), title
        for row, (*percents, variant) in zip(table, wanted):
            cells = list(row.values())
            names_of_row = [cell.replace(" ", "") for cell in cells[:labels]]
            assert names_of_row == [*(f"{percent}%" for percent in percents), variant][:labels], row

            point = {key: percent / 100 for key, percent in zip(sweep, percents)}
            found, = (one for one in records
                      if (one["metric"], one["variant"], one["point"]) == (metric, variant, point))
            own, base = ("other variant", "baseline") if variant in LONG else (variant, names[0])
            heading = base if variant in LONG else f"baseline ({base})"
            values = [row["this variant"], row[heading]] if names[2:] else [row[own], row[base]]
            check_row(rows, values + cells[-3:], found)


def numbers(what, names, sweep, seed):
    rows = study(sorted(names), sweep, f"[scenario] seed = {seed}; ")
    screen = text("compare", "out", "--against", names[0])
    try:
        check_screen(rows, screen, names, sweep)
        check(True, what)
    except AssertionError as fault:
        check(False, what, f"{fault}\n{screen}")
    return screen


def exports():
    study("abc", TWO_KEYS)
    screen = text("compare", "out")
    shown = [re.findall(r"\d[\d,.]*", " ".join(row.values())) for table in tables(screen, 3).values() for row in table]
    for form in "markdown", "latex":
        document = text("compare", "out", "--format", form)
        lines = [line for line in document.splitlines() if re.search(r"[|&] [bc] [|&]", line)]
        equal([re.findall(r"\d[\d,.]*", line) for line in lines], shown, f"{form} has the numbers of the screen")
        check("does not show which variant is better" in document and "--metric" not in document,
              "it explains the mark, and gives no instructions", document)

    everything = text("compare", "out", "--all")
    names = {one["metric"] for one in ask("compare", "out")["comparisons"]}
    equal(names - set(re.findall(r"^[^\s:]+", everything, re.M)), set(), "--all names every metric")


def source_down():
    study("ab", {}, "[failure g] kind = crash; nodes = 0; at = 0 s; ")
    screen = text("compare", "out")
    equal(next(iter(tables(screen).values()), None), [{"a": "source down", "b": "source down"}],
          "without a source, there is no ratio to subtract")
    check("nan" not in words(screen).split(), "and no other number is undefined", screen)


for first_seed in range(1, 100 if SLOW else 2, 10):
    numbers("two variants", "ab", {}, first_seed)
    numbers("eight variants, against the third", "cabdefgh", {}, first_seed + 1)
    numbers("two swept keys", "ba", TWO_KEYS, first_seed + 2)
    numbers("two long names", LONG[:2], TWO_KEYS, first_seed + 3)
    wide = numbers("three long names", LONG, TWO_KEYS, first_seed + 4)
    check(len(re.findall("^─", wide, re.M)) > len(METRICS), "their tables continue below", wide)
exports()
source_down()
end()
