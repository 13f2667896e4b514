# SPDX-License-Identifier: GPL-3.0-or-later
"""In generated sweeps with any `zip` and with missing points, a difference is that of the two rows, run alone."""
import csv
import functools
import io
import itertools
import json
import random
import re
import shutil
import sqlite3

from document_reader import NUMBER, markdown_tables, number
from lab import SLOW, ask, banyan, check, end, equal, is_near, text, write

BASE = """[scenario]
replications = 3
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = random-regular
nodes = 16
degree = 4
[protocol]
kind = gossip
fanout = 2
[workload stream]
kind = publish
publications = 5
"""
# No two keys share a value, so a cell of a table tells its key.
VALUES = {"protocol.fanout": [1, 2, 3], "overlay.degree": [4, 6, 8], "network.loss": [0.1, 0.3, 0.5]}
METRIC = "delivery_ratio"


class Sweep:
    """A point is a tuple of values, in the order of `keys`."""

    def __init__(self, lists, zipped):
        self.keys, self.lists, self.zipped = list(lists), lists, zipped
        axes = [[key] for key in self.keys if key not in zipped] + ([zipped] if zipped else [])
        choices = [[dict(zip(axis, values)) for values in zip(*(lists[key] for key in axis))] for axis in axes]
        self.points = [self.point({k: v for part in parts for k, v in part.items()})
                       for parts in itertools.product(*choices)]

    def point(self, settings):
        return tuple(settings[key] for key in self.keys)

    def text(self):
        lines = [f"{key} = {', '.join(map(str, values))}" for key, values in self.lists.items()]
        if self.zipped:
            lines.append("zip = " + ("yes" if len(self.zipped) == len(self.keys) else ", ".join(self.zipped)))
        return "\n".join(["[sweep]", *lines, ""])

    def compared(self):
        return self.zipped if self.keys[0] in self.zipped else self.keys[:1]

    def baseline(self, point, place):
        return self.point({**dict(zip(self.keys, point)), **{key: self.lists[key][place] for key in self.compared()}})

    def shown_point(self, cells):
        values = [number(cell.split()[0])[0] / (100 if "%" in cell else 1) for cell in cells[:len(self.keys)]]
        return self.point({key: value for key in self.keys for value in values if value in VALUES[key]})


@functools.cache
def run_alone(other, base):
    """Both are sets of (key, value)."""
    variants = [f"[variant {name}]\n" + "".join(f"{key} = {value}\n" for key, value in sorted(settings))
                for name, settings in (("base", base), ("other", other))]
    shutil.rmtree("alone", ignore_errors=True)
    found = ask("compare", write("alone.ini", BASE + "".join(variants)), "-o", "alone", "-j", 1, "--metric", METRIC)
    return found["comparisons"][0]


def alone(sweep, point, base):
    return run_alone(frozenset(zip(sweep.keys, point)), frozenset(zip(sweep.keys, base)))


def simulate(sweep, missing):
    shutil.rmtree("out", ignore_errors=True)
    text("run", write("sweep.ini", BASE + sweep.text()), "-o", "out", "-j", 1, "--format", "none")
    db = sqlite3.connect("out/results.db")
    for stored, in db.execute("SELECT DISTINCT point FROM run").fetchall():
        if sweep.point(json.loads(stored)) in missing:
            db.execute("DELETE FROM run WHERE point = ?", (stored,))
    db.commit()
    db.close()


def check_data(sweep, pairs, command, what):
    document = ask(*command, "--metric", METRIC)
    lines = list(csv.DictReader(io.StringIO(text(*command, "--metric", METRIC, "--format", "csv"))))
    for line in lines:
        line.update({field: json.loads(line[field]) for field in ("point", "point_against", "difference")})

    for name, records in ("JSON", document["comparisons"]), ("CSV", lines):
        found = {sweep.point(record["point"]): sweep.point(record["point_against"]) for record in records}
        equal(found, pairs, f"{what}: the baselines in {name}")
        wrong = [record for record in records if not is_near(
            record["difference"],
            alone(sweep, sweep.point(record["point"]), sweep.point(record["point_against"]))["difference"],
            absolute=1e-9)]
        equal(wrong, [], f"{what}: the differences in {name} are those of the rows alone")

    in_time = {sweep.point(row["point"]): sweep.point(row["point_against"]) for row in document["in_time"]["rows"]}
    equal({point: base for point, base in in_time.items() if point != base}, pairs, f"{what}: the baselines in time")
    return {sweep.point(row["point"]) for row in document["in_time"]["rows"] if row["verdict"] == "baseline"}


def shows(cell, share):
    value, digit = number(re.search(NUMBER, cell).group())
    return abs(value - 100 * share) <= digit / 2 + 1e-9


def check_tables(sweep, pairs, baselines, command, what):
    document = text(*command, "--metric", METRIC, "--format", "markdown")
    count = len(sweep.keys)
    details = {sweep.shown_point(row): row[count:] for row in markdown_tables(document)[0].rows}
    equal(set(details), set(pairs), f"{what}: the details have each row with a baseline")

    document = text(*command, "--format", "markdown")
    overview = {sweep.shown_point(row): row[count:] for row in markdown_tables(document)[-1].rows}
    equal({point for point, cells in overview.items() if cells[1] == "baseline"}, baselines,
          f"{what}: the overview marks the baselines")
    equal({point for point, cells in overview.items() if re.match(NUMBER, cells[1])}, set(pairs),
          f"{what}: and has a difference for each row that has one")

    wrong = []
    for point, base in pairs.items():
        truth = alone(sweep, point, base)
        values = truth["mean"], truth["mean_against"], truth["difference"]
        for cells in details[point][:3], (overview[point][0], overview[base][0], overview[point][1]):
            if not all(map(shows, cells, values)):
                wrong.append((point, cells, values))
    equal(wrong, [], f"{what}: both tables print the values and the difference of the rows alone")

    check("the best first" not in document, f"{what}: the answer ranks no swept values against each other")


def check_sweep(sweep, missing=(), place=0):
    what = f"{sweep.lists}, zip {sweep.zipped}, without {list(missing)}, against value {place}"
    present = [point for point in sweep.points if point not in missing]
    baselines = {point for point in present if sweep.baseline(point, place) == point}
    pairs = {point: sweep.baseline(point, place) for point in present
             if point not in baselines and sweep.baseline(point, place) in present}

    simulate(sweep, missing)
    command = "compare", "out", "--against", sweep.lists[sweep.keys[0]][place]
    if not pairs:
        check(banyan(*command).returncode != 0, f"{what}: nothing is compared")
        return
    equal(check_data(sweep, pairs, command, what), baselines, f"{what}: JSON calls only these the baseline")
    check_tables(sweep, pairs, baselines, command, what)


def generated(rng, zipped_places, share_missing):
    keys = rng.sample(list(VALUES), len(VALUES))
    length = rng.choice([2, 3]) if SLOW else 2
    sweep = Sweep({key: rng.sample(VALUES[key], length) for key in keys}, [keys[i] for i in zipped_places])

    # Each value of the compared key keeps a point, or else another key would be compared.
    kept = {sweep.baseline(sweep.points[0], place) for place in range(length)}
    missing = [point for point in sweep.points if point not in kept and rng.random() < share_missing]
    check_sweep(sweep, missing, rng.randrange(length))


def figures_keep_zipped_points():
    sweep = Sweep({"protocol.fanout": [1, 2, 3], "overlay.degree": [4, 6, 8], "network.loss": [0.1, 0.5]},
                  ["protocol.fanout", "overlay.degree"])
    means = [f"{100 * alone(sweep, point, sweep.points[0])['mean']:.6f}" for point in sweep.points]

    for name, x in ("summary", None), *zip("abc", sweep.keys):
        plot = f"[plot {name}]\nx = {x}\ny = {METRIC}\n" if x else ""
        text("plot", write("sweep.ini", BASE + sweep.text() + plot), "-o", "figures", "-j", 1)
        with open(f"figures/data/{name}.tsv", encoding="utf-8") as file:
            drawn = {f"{float(cell):.6f}" for cell in file.read().split() if re.fullmatch(r"[\d.]+", cell)}
        equal([mean for mean in means if mean not in drawn], [], f"the figure {name} has all points of a partial zip")


FANOUT, DEGREE, LOSS = VALUES
check_sweep(Sweep({FANOUT: [2, 3], DEGREE: [4, 6], LOSS: [0.1, 0.5]}, [FANOUT, DEGREE]), [(2, 4, 0.5)])
check_sweep(Sweep({FANOUT: [2, 3, 2, 3], DEGREE: [4, 4, 6, 6], LOSS: [0.1, 0.5]}, [FANOUT, DEGREE]), place=1)
check_sweep(Sweep({FANOUT: [2, 3], LOSS: [0.1, 0.5]}, []), [(2, 0.5), (3, 0.1)])
for seed in range(10 if SLOW else 1):
    generator = random.Random(seed)
    for places, share in itertools.product([(), (0, 1), (0, 2), (1, 2), (0, 1, 2)], [0, 0.4]):
        generated(generator, places, share)
figures_keep_zipped_points()
end()
