# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends generated studies through `check`, `run`, `compare`, `plot` and `why`, and checks laws on what they give.

SEEDS=100..199 tries these seeds.  A study needs about a second."""
import collections
import csv
import json
import math
import os
import re
import shutil
import statistics

import rows
from document_reader import NUMBER, VALUE, detailed_tables, markdown_tables, markdown_text, number
from lab import SLOW, banyan, check, end, is_near, query, write
from studies import NAMES, Study, with_and_without_source, with_goals_for_cases

UNITS = 1, 100, 1e-3, 1e-6, 1 / 60e3  # printed per exported unit
PERCENTILE = re.compile(r"latency_\w*p\d+_ms|percentile\(.*\)")
PLOTTED = {"delivery_ratio": (100,), "latency_p99_ms": (1, 1e-3)}
VERDICTS = "met", "not proven", "missed"
applied = collections.Counter()  # how often each law had something to check


class Refused(Exception):
    pass


def call(*words, statuses=(0,)):
    done = banyan(*words)
    if done.returncode not in statuses:
        raise Refused(f"{words} ends with {done.returncode}: {done.stderr}")
    return done.stdout


def read_csv(path, **options):
    with open(path, encoding="utf-8") as file:
        return list(csv.DictReader(filter(str.strip, file), **options))


class Results:
    def __init__(self, text, name):
        shutil.rmtree(name, ignore_errors=True)
        self.name = name
        self.export = json.loads(call("run", write(f"{name}.ini", text), "-o", name, "-j", 1, "--format", "json",
                                      statuses=(0, 3)))
        self.rows = self.export["variants"]
        self.runs = read_csv(f"{name}/runs.csv")
        self.verdicts = {goal["name"]: (goal["holds"], goal["proven"]) for goal in self.export["expectations"]}

    def compare(self):
        return call("compare", self.name, "--against", NAMES[0], "--format", "markdown")

    def of_variant(self, name):
        return [row for row in self.rows if row["name"] == name]


def lines_named(output, pattern):
    return {int(line) for line in re.findall(rf"\.ini:(\d+):{pattern}", output)}


def accepted(study):
    """Drops the keys that a variant cannot have.  Returns the warnings of `check`; None if it refuses the study."""
    while (done := banyan("check", write("checked.ini", study.text()))).returncode:
        if not study.drop_lines(lines_named(done.stderr, "")):
            return None
    return done.stderr


# ---- a number has one value ----

def bounds(results):
    for row in results.rows:
        longest = row["metrics"].get("latency_max_ms", {}).get("max")
        for name, own in row["metrics"].items():
            if own["mean"] is None:
                continue

            low, high = own["ci95"] or (None, None)
            slack = 1e-9 * abs(own["mean"]) + 1e-12
            if low is not None and not low - slack <= own["mean"] <= high + slack:
                yield f"{name} is outside its interval: {own}"
            bucket = own["mean"] / 100 if name.startswith("catch_up_p99_ms") else slack  # it comes from a histogram
            if not PERCENTILE.fullmatch(name) and not own["min"] - bucket <= own["mean"] <= own["max"] + bucket:
                yield f"{name} is outside the range of its runs: {own}"
            if name.startswith("delivery_ratio") and not all(0 <= end <= 1 for end in (low, high, own["max"]) if end):
                yield f"{name} is no share: {own}"
            if PERCENTILE.fullmatch(name) and max(own["mean"], own["max"]) > longest + slack:
                yield f"{name} exceeds the maximum of {longest}: {own}"
            applied["percentile"] += bool(PERCENTILE.fullmatch(name))


def exports(results):
    """A percentile and the catch-up cover the deliveries of all runs together."""
    summary = {(line["variant"], json.dumps(json.loads(line["point"])), line["metric"]): line
               for line in read_csv(f"{results.name}/summary.csv")}
    for name in NAMES:
        runs = [run for run in results.runs if run["variant"] == name]
        for place, row in enumerate(results.of_variant(name)):
            count = results.export["replications"]
            own_runs = runs[place * count:(place + 1) * count]
            for metric, own in row["metrics"].items():
                values = [float(run[metric]) for run in own_runs if run.get(metric)]
                line = summary.get((name, json.dumps(row["point"]), metric))
                if not values or not line or own["mean"] is None:
                    continue

                applied["export"] += 1
                is_pooled = re.search(r"p\d\d_|percentile|catch_up|caught_up_ratio", metric)
                wanted = {"mean": own["mean"] if is_pooled else statistics.fmean(values), "min": min(values),
                          "max": max(values)}
                for key, value in wanted.items():
                    if not is_near([own[key], float(line[key] or "NaN")], [value, value], 1e-9, 1e-12):
                        yield f"the {key} of {metric} of {name} is {own[key]} and {line[key]}, but {value} in its runs"


def figures(results):
    call("plot", results.name, "--metric", ",".join(PLOTTED), "-o", f"{results.name}/plots")
    for metric, units in PLOTTED.items():
        path = f"{results.name}/plots/data/metric-{metric}.tsv"
        for mark in read_csv(path, delimiter="\t") if os.path.exists(path) else []:
            names = [name for name in NAMES if name in mark.values()]
            drawn = float(mark.get("mean") or mark.get("value") or "NaN")
            if not names or math.isnan(drawn):
                continue

            applied["figure"] += 1
            means = [row["metrics"].get(metric, {}).get("mean") for row in results.of_variant(names[0])]
            if not any(is_near(mean, drawn / unit, 1e-6, 1e-12) for mean in means for unit in units):
                yield f"the figure of {metric} has {mark}, and the exports {means}"


def is_among(printed, values, units=UNITS):
    """A lower bound is rounded down, and a share is not rounded up to 100 %."""
    value, digit = number(printed)
    return any(abs(value - other * unit) <= digit * 1.001 for other in values if other is not None for unit in units)


def numbers_of_row(row, times):
    own = next(time for time in times if (time["variant"], time["point"]) == (row["name"], row["point"]))
    return [own.get("time_to_50_ms"), own.get("time_to_99_ms"),
            *(metric.get(key) for metric in row["metrics"].values() for key in ("mean", "pooled", "max"))]


def table_and_answer(results, screen, scenario):
    """The overview has the variants point by point.  The goals and the answer follow it."""
    times = json.loads(call("compare", results.name, "--metric", "delivery_ratio", "--format", "json")).get("times")
    if not times:
        return

    known, seen = collections.defaultdict(list), collections.Counter()
    for cells in markdown_tables(screen)[len(detailed_tables(screen))].rows:
        name, _ = rows.values_of(cells)
        row = results.of_variant(name)[seen[name]]
        seen[name] += 1
        known[name] += numbers_of_row(row, times["rows"])

        values = [VALUE.fullmatch(cell) for cell in cells[cells.index(name) + 1:]]
        if values[0] and not is_among(values[0]["number"], [row["metrics"][times["metric"]]["mean"]], [100]):
            yield f"the table does not begin with {times['metric']}: {cells}"
        for value in values[1:]:
            applied["table"] += bool(value)
            if value and value[0][0] not in "+−0" and not is_among(value["number"], numbers_of_row(row, times["rows"])):
                yield f"no export has {value[0]}: {cells}"

    given = [50, 99, *(number(text)[0] for text in re.findall(NUMBER, scenario))]
    for item in re.findall(r"^ *- (.*)", screen[screen.rindex("|"):], re.M):
        label, _, text = markdown_text(item).partition(": ")
        for clause in re.split(r"; |\. |, or [\d.,]+ times", text):
            names = {label, *re.findall(r"\w+", clause)} & set(NAMES)
            for printed in re.findall(rf"(?<![\w.])({NUMBER})(?![\d.]*\s%\s(?:that )?arrive)", clause) if names else []:
                applied["answer"] += 1
                if (not is_among(printed, given, [1, 1000])
                        and not any(is_among(printed, known[name]) for name in names)):
                    yield f"no export of {names} has {printed}: {item}"


def worst_verdict(verdicts):
    return max(verdicts, key=VERDICTS.index)


def table_of_goals(results):
    """The export also has a claim NAME-VARIANT for each cell.  Its column has only the cell of this variant."""
    goals = [goal for goal in results.export["expectations"] if "cells" in goal]
    if not goals:
        return

    done = banyan("run", f"{results.name}.ini", "-o", results.name, "--format", "markdown")
    table = markdown_tables(done.stdout)[-1]
    if table != markdown_tables(results.compare())[-1]:
        yield f"`compare` lacks the table {table}"

    overall = []
    for name, *printed in table.rows:
        cells = [next((cell for cell in goal["cells"] if cell["variant"] == name), None) for goal in goals]
        overall.append(worst_verdict(cell["verdict"] for cell in cells if cell))
        if len(printed) != 2 * len(goals) + 1 or printed[-1].rstrip("?") != overall[-1]:
            yield f"{name} has the verdicts {cells}, but {printed}"

        for goal, cell, value, verdict in zip(goals, cells, printed[::2], printed[1::2]):
            if not cell:
                if value or verdict or goal["variant"] == name:
                    yield f"{goal['name']} has no cell for {name}, and is printed as {value}, {verdict}"
                continue

            applied["cell"] += 1
            applied["cell: no value" if cell["value"] is None else f"cell: {cell['verdict']}"] += 1
            digits = re.search(NUMBER, value)
            key = {"time": "share_in_time", "arrive": "share_counted"}.get(value.rstrip("*#!").split()[-1], "value")
            has_value = is_among(digits[0], [cell[key]]) if digits else cell[key] is None
            if not has_value or not verdict.startswith(cell["verdict"]):
                yield f"the cell {cell} of {goal['name']} is printed as {value}, {verdict}"

            holds, is_proven = results.verdicts[f"{goal['name']}-{name}" if len(goal["cells"]) > 1 else goal["name"]]
            if cell["verdict"] != VERDICTS[2 - holds - is_proven]:
                yield f"the cell {cell} of {goal['name']} differs from its claim: {holds, is_proven}"

    if overall != sorted(overall, key=VERDICTS.index) or len(overall) != len({row["name"] for row in results.rows}):
        yield f"the variants are missing, or out of order: {table.rows}"
    if "missed" in overall and done.returncode != 3:
        yield f"a cell is missed, but the status is {done.returncode}"
    if done.returncode == 3 and "missed" not in overall:
        yield "nothing is missed, but the status is 3"


# ---- the other laws ----

def better_in_its_row(screen):
    tables = detailed_tables(screen)
    applied["verdict"] += sum(bool(rows.named(row[-1])) for table in tables for row in table.rows)
    return rows.breaches(tables)


def causes_add_up(results, seed):
    """The whole study costs many reruns, so most seeds take one run."""
    only = ["--only", f"{NAMES[seed % 2]}:0:{seed % 3}"] if seed % 5 else []
    found = json.loads(call("why", results.name, *only, "-j", 1, "--format", "json"))
    if sum(found["causes"].values()) != found["missed"]:
        yield f"{found['missed']} are missed, but the causes are {found['causes']}"

    stored = query(results.name)("SELECT variant, point, replication, denominator, denominator - numerator FROM run "
                                 "JOIN metric ON metric.run = run.id WHERE name = 'delivery_ratio'")
    counts = {(name, replication): both for name, point, replication, *both in stored
              if json.loads(point) == found["point"]}
    for variant in found["mechanisms"]:
        for run in variant["runs"]:
            got, wanted = [run["expected"], sum(run["missed"].values())], counts[variant["variant"], run["replication"]]
            applied["cause"] += got[1] > 0
            if got != wanted:
                yield f"{variant['variant']} has {wanted} due and missed in run {run['replication']}, but `why` {got}"


def same_runs(results, twin):
    def measured(runs):
        return sorted(sorted((key, value) for key, value in run.items() if value) for run in runs)

    for own, other in zip(measured(results.runs), measured(twin.runs)):
        if own != other:
            yield f"the runs differ in {sorted(set(own) ^ set(other))[:8]}"


def same_verdicts(results, screen, twin):
    def verdicts(document):
        return sorted(str(row) for table in detailed_tables(document) for row in table.rows)

    applied["goal"] += len(results.verdicts)
    if results.verdicts != twin.verdicts:
        yield f"the goals have {results.verdicts}, and in reverse order {twin.verdicts}"
    if differing := set(verdicts(screen)) ^ set(verdicts(twin.compare())):
        yield f"these rows depend on the order: {sorted(differing)}"


def dead_source_helps_nobody(text):
    results = Results(text, "source")
    spared, hit = (row["metrics"].get("delivery_ratio", {}).get("mean") for row in results.rows)
    if hit is None or hit > spared:
        yield f"the delivery ratio goes from {spared} to {hit}\n{text}"

    for name, (holds, _) in results.verdicts.items():
        if name.startswith("spared") and not holds:
            applied["missed goal"] += 1
            if results.verdicts[name.replace("spared", "hit")][0]:
                yield f"[expect {name}] is met only if the source crashes too\n{text}"


def try_study(study, seed):
    """Yields each law with its breaches.  The twin has the variants in reverse order, and no key without an effect."""
    warnings = accepted(study)
    if warnings is None:
        return

    applied["study"] += 1
    text = study.text()
    results = Results(text, "study")
    screen = results.compare()
    yield "a value lies within its interval and its bounds", bounds(results)
    yield "the exports agree", exports(results)
    yield "a figure has the values of the exports", figures(results)
    yield "so have the table and the answer", table_and_answer(results, screen, text)
    yield "so has the table of goals", table_of_goals(results)
    yield "the better variant is better in its row", better_in_its_row(screen)
    yield "the causes add up to the misses", causes_add_up(results, seed)

    yield "so has a table of goals for single cases", table_of_goals(Results(with_goals_for_cases(seed), "cases"))

    applied["idle key"] += study.drop_lines(lines_named(warnings, ".*no effect"))
    twin = Results(study.text(order=-1), "twin")
    yield "neither a key without an effect nor the order of the variants changes a run", same_runs(results, twin)
    yield "the order of the variants changes no verdict", same_verdicts(results, screen, twin)
    yield "a crash of the source improves nothing", dead_source_helps_nobody(with_and_without_source(seed))


first, last = map(int, os.environ.get("SEEDS", "0..199" if SLOW else "0..9").split(".."))
for seed in range(first, last + 1):
    study, broken = Study(seed), []
    scenario = study.text()
    try:
        for law, breaches in try_study(study, seed):
            broken += [f"{law}: {breach}" for breach in list(breaches)[:2]]
    except Refused as refusal:
        broken.append(f"no command refuses what `check` accepts: {refusal}")
    check(not broken, f"study {seed} keeps the laws", "\n".join([*broken, scenario]))

count = last - first + 1
check(applied["study"] >= 0.8 * count, f"`check` has accepted {applied['study']} of {count} studies")
check(count < 10 or (len(applied) == 16 and min(applied.values()) >= count / 8),
      f"each law had something to check: {dict(applied)}")
end()
