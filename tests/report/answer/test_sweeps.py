# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated sweeps, each value, best setting, border of a goal and lead follows from the runs in the CSV files."""
import collections
import csv
import math
import re
import statistics
import traceback

from answer_reader import PLACES, places, read
from document_reader import NUMBER, number
from lab import SLOW, banyan, check, end, text
from sweep_claims import (KEYS, SCALES, Study, best_places, leaders, named, read_runs, rivals_of, row_of, select,
                          stretches, values_of)

RUNS = 6
T_SIGNIFICANT = 2.571  # Student's t for 5 % and five degrees of freedom
T_CERTAIN = 12  # p < 0.0001, which no correction for the tests of these studies undoes
INNER_BEST = rf"^best [^;(]*\(({NUMBER})"      # a best value between the ends
seen = collections.Counter()


def shows(printed, value):
    shown, digit = number(printed)
    return abs(shown - value) <= digit


class Results:
    def __init__(self, study):
        self.study = study
        self.runs = read_runs("out", study.metric)
        with open("out/summary.csv", encoding="utf-8") as file:
            self.summary = [(row_of(record), record) for record in csv.DictReader(file)]

    def record(self, part, metric):
        return next(record for _, record in select(self.summary, part) if record["metric"] == metric)

    def along(self, series):
        return {place: values_of(self.runs, self.study.row(series, place)) for place in self.study.values}

    def mean(self, values):
        return statistics.fmean(values) * SCALES[self.study.metric]

    def t(self, ahead, behind):
        gaps = [self.study.sign * (a - b) for a, b in zip(ahead, behind, strict=True)]
        gap, error = statistics.fmean(gaps), statistics.stdev(gaps) / math.sqrt(RUNS)
        return gap / error if error > 1e-12 else 0 if abs(gap) < 1e-12 else math.copysign(math.inf, gap)

    def beats(self, ahead, behind):
        """Of the 64 signs that six differences can have, only all equal ones are significant."""
        wins_each_run = all(self.study.sign * (a - b) > 0 for a, b in zip(ahead, behind))
        return wins_each_run or self.t(ahead, behind) > T_SIGNIFICANT


def check_ends(line, results, along):
    first, *_, last = along.values()
    if level := re.match(f"stays at ({NUMBER})", line):
        seen["stays"] += 1
        assert all(shows(level[1], results.mean(values)) for values in along.values())
        return

    verb, low, high = re.search(rf"(rises|falls|goes) from ({NUMBER})(?: %)? to ({NUMBER})", line).groups()
    assert shows(low, results.mean(first)) and shows(high, results.mean(last))
    if re.search(INNER_BEST, line):
        assert verb == "goes"
    elif low != high:
        best, ties = best_places(line, results.study)
        ends = {min(along), max(along)}
        are_tied = bool(ends & {*best} and ends & {*ties})
        is_sure = (results.beats(first, last) or results.beats(last, first)) and not are_tied
        seen[verb] += 1
        assert verb == ("goes" if not is_sure else "rises" if sum(last) > sum(first) else "falls")
        assert ("Not proven: the change" in line) == (verb == "goes" and not are_tied)


def check_best(line, results, along):
    study = results.study
    best, ties = best_places(line, study)
    if not best:
        assert line.startswith("stays") or not KEYS[study.axis].is_design
        return

    seen.update(["best"] + ["tie"] * bool(ties) + ["turn"] * bool(re.search(INNER_BEST, line)))
    top = max(along, key=lambda place: study.sign * results.mean(along[place]))
    assert top in best
    for printed in re.findall(INNER_BEST, line):
        assert all(shows(printed, results.mean(along[place])) for place in best)

    for place in set(along) - set(best):
        pair = along[best[0]], along[place]
        assert results.t(*pair) < T_CERTAIN if place in ties else results.beats(*pair), place


def check_first_enough(line, results, along):
    study = results.study
    enough = [place for place, values in along.items() if results.mean(values) >= 99 - 1e-9][:1]
    is_due = study.metric == "delivery_ratio" and KEYS[study.axis].is_design and enough != study.values[:1]
    said = re.search(f"first reaches 99 % ({PLACES})", line.partition(" Not proven")[0])
    seen["99 %"] += bool(said)
    assert (places(said[1], study.values) if said else []) == (enough if is_due else [])


def check_goal(block, name, results):
    series = named(name)
    study, along = results.study, results.along(series)
    found = stretches(block, name, study)
    assert [place for stretch in found for place in stretch.places] == study.values

    def meets(value):
        return study.sign * (float(value) - study.limit) >= -1e-10

    for i, stretch in enumerate(found):
        seen.update([("met" if stretch.is_met else "not met") + (", unproven" if stretch.unproven else "")])
        for place in stretch.places:
            record = results.record(study.row(series, place), study.metric)
            assert meets(statistics.fmean(along[place])) == stretch.is_met
            assert (place in stretch.unproven) == (meets(record["ci_low"]) != meets(record["ci_high"]))

        closest = min(stretch.places, key=lambda place: abs(statistics.fmean(along[place]) - study.limit))
        has_one_neighbor = (i == 0) != (i == len(found) - 1)
        quoted = stretch.places[-1 if i == 0 else 0] if has_one_neighbor else closest
        assert shows(stretch.value, results.mean(along[quoted]))


def check_leads(block, results):
    study = results.study
    said = leaders(block, study)
    seen["lead"] += len(said)
    for leader in said:
        values = values_of(results.runs, leader)
        assert all(results.beats(values, rival) for rival in rivals_of(results.runs, leader, study.axis))

    for row, values in results.runs:
        rivals = rivals_of(results.runs, row, study.axis)
        if rivals and all(results.t(values, rival) > T_CERTAIN for rival in rivals):
            assert any(leader.items() <= row.items() for leader in said), row


def check_costs(answer, results):
    """The other columns are quoted in four forms."""
    quoted = [(named(point), value) for point, value in
              re.findall(rf"With ([^:.]*?), (?:[a-z]+ [^:=]*? )?bytes per byte is ({NUMBER})", answer.text)]
    for first, last in re.findall(rf"Bytes per byte: [^:]*?s from ({NUMBER}) to ({NUMBER})", answer.text):
        quoted += [(results.study.row({}, results.study.values[0]), first),
                   (results.study.row({}, results.study.values[-1]), last)]
    for point in answer.points:
        for clause in re.split(" Not proven| But with", dict(point.lines).get("Cost", ""))[0].split("; "):
            quoted += [({**named(point.title), "variant": name}, re.search(NUMBER, clause)[0])
                       for name in re.findall("alpha|beta|gamma", clause)]
    for block in answer.blocks[1:]:
        for name, line in block.lines.items():
            for place, value in re.findall(rf"at (\d+).* bytes per byte is ({NUMBER})", line):
                quoted.append((results.study.row({**named(block.title), **named(name)}, int(place)), value))

    seen["cost"] += len(quoted)
    for part, value in quoted:
        assert shows(value, float(results.record(part, "bytes_per_byte")["pooled"])), (part, value)


def check_answer(answer, results, form):
    block = answer.blocks[0]
    covered = [row for name in block.lines for row, _ in select(results.runs, named(name))]
    assert len(covered) == len(results.runs) or (block.lead and not block.lines), "each row is in one series"

    for name, line in block.lines.items():
        if form == "goal":
            check_goal(block, name, results)
            continue
        for check_line in check_ends, check_best, check_first_enough:
            check_line(line, results, results.along(named(name)))

    if form != "goal":
        check_leads(block, results)
    check_costs(answer, results)


for seed in range(300 if SLOW else 36):
    form = ("plot", "answer", "goal")[seed % 3]
    generated = Study(seed, form)
    banyan("run", generated.write(), "-o", "out", "--fresh", "-j", 1, "--replications", RUNS)
    printed = text("compare", "out", "--format", "md")
    seen[f"{len(generated.sweep)} keys"] += 1
    try:
        check_answer(read(printed), Results(generated), form)
        check(True, f"study {seed}")
    except AssertionError:
        check(False, f"study {seed}", f"{printed.rpartition('|')[2]}{generated.lines}\n{traceback.format_exc()}")

check(len(+seen) == 17, f"the studies have all kinds of claims: {dict(seen)}")
end()
