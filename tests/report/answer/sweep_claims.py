# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates studies with up to three swept keys, and reads what their answers claim.

A row is a dictionary with the variant and the swept values.  A part of one stands for all rows that agree with it."""
import collections
import csv
import json
import random
import re

from by_hand import scenario
from document_reader import NUMBER
from report.answer.answer_reader import PLACES, TIES, places

Key = collections.namedtuple("Key", "values unit is_design pattern")
KEYS = {"protocol.fanout": Key((1, 2, 3, 4, 5), "", True, r"fanout = (\d+)"),
        "overlay.degree": Key((3, 4, 5, 6, 8), "", True, r"neighbors = (\d+)"),
        "network.loss": Key((0, 5, 10, 20, 40), " %", False, r"(?:(\d+) % of the|no) messages lost"),
        "overlay.nodes": Key((12, 16, 20, 30), "", False, r"nodes = (\d+)")}
VARIANTS = {"alpha": "protocol.fanout = 3", "beta": "protocol.hop-limit = 3", "gamma": "protocol.kind = flood"}
CASES = "[case calm] [case rough] failure.f.kind = crash; failure.f.fraction = 25 %; failure.f.at = 0 s; "
BASE = ("[network] latency = uniform(10 ms, 60 ms); loss = 2 %; [overlay] kind = random-regular; degree = 6; "
        "nodes = 20; [protocol] kind = gossip; fanout = 2; [workload w] publications = 4; ")
# Too many copies fill the uplinks, so that a setting between the ends can be the best.
NARROW = ("[network] upload = 250 kbit/s; [scenario] deadline = 400 ms; [workload w] interval = 80 ms; "
          "publications = 12; ")
SIGNS = {"delivery_ratio": 1, "messages": -1}  # 1: more is better
SCALES = {"delivery_ratio": 100, "messages": 1}
LIMITS = {"delivery_ratio": ("ge", (0.6, 0.9, 0.97)), "messages": ("le", (130, 250))}

Stretch = collections.namedtuple("Stretch", "is_met places unproven value")


class Study:
    """`form` says how the scenario names its subject."""

    def __init__(self, seed, form):
        draw = random.Random(seed)
        self.metric = draw.choice(["delivery_ratio", *SIGNS])
        self.sign = SIGNS[self.metric]
        self.sweep = {key: sorted(draw.sample(KEYS[key].values, draw.randint(2, 3 if i else 4)))
                      for i, key in enumerate(draw.sample(sorted(KEYS), draw.choice([1, 2, 2, 3])))}
        self.axis = draw.choice(list(self.sweep)) if form == "plot" else next(iter(self.sweep))
        self.values = self.sweep[self.axis]

        operator, limits = LIMITS[self.metric]
        self.limit = draw.choice(limits)
        subject = {"plot": f"[plot p] x = {self.axis}; y = {self.metric}; ",
                   "answer": f"[scenario] answer = {self.metric}; ",
                   "goal": f"[expect e] metric = {self.metric}; op = {operator}; value = {self.limit}; "}[form]
        variants = list(VARIANTS)[:draw.randint(1, 3)]
        self.lines = (BASE + draw.choice(["", NARROW]) + subject
                      + "".join(f"[variant {name}] {VARIANTS[name]}; " for name in variants)
                      + (CASES if len(self.sweep) < 3 and draw.random() < 0.3 else "") + "[sweep] "
                      + "".join(f"{key} = {', '.join(f'{value}{KEYS[key].unit}' for value in values)}; "
                                for key, values in self.sweep.items()))

    def write(self):
        return scenario(self.lines)

    def row(self, series, place):
        return {**series, self.axis: place}


def row_of(record):
    """`record` is a line of runs.csv or summary.csv."""
    point = json.loads(record["point"]) if "point" in record else record
    row = {key: round(float(point[key]) * (100 if KEYS[key].unit else 1)) for key in KEYS if key in point}
    return {"variant": record["variant"], **row, **({"case": point["case"]} if "case" in point else {})}


def read_runs(directory, metric):
    """Returns a pair of each row and its values, in the order of the replications."""
    runs = collections.defaultdict(dict)
    with open(f"{directory}/runs.csv", encoding="utf-8") as file:
        for record in csv.DictReader(file):
            runs[json.dumps(row_of(record))][int(record["replication"])] = float(record[metric])
    return [(json.loads(row), [values[i] for i in sorted(values)]) for row, values in runs.items()]


def select(runs, part):
    return [(row, values) for row, values in runs if part.items() <= row.items()]


def values_of(runs, part):
    """The rows of a variant that ignores a key have the same runs."""
    (values,) = {tuple(values) for _, values in select(runs, part)}
    return values


def rivals_of(runs, leader, axis):
    """Returns the values of the other designs under the same conditions."""
    equal = {key: value for key, value in leader.items()
             if key in (axis, "case") or (key in KEYS and not KEYS[key].is_design)}
    return [values for row, values in select(runs, equal) if not leader.items() <= row.items()]


def named(words):
    """Returns the part of a row that the name of a series gives."""
    part = {key: int(found[1] or 0) for key in KEYS if (found := re.search(KEYS[key].pattern, words))}
    part.update(("variant", name) for name in VARIANTS if name in words)
    part.update(("case", name) for name in re.findall(r"case (\w+)", words))
    return part


def leaders(block, study):
    """Returns the rows that are proven to lead."""
    rows = []
    for condition, clauses in re.findall(r"(?:Proven to lead|With)(.*?): (.*?)\.(?: |$)", " ".join(block.lead)):
        for clause in clauses.split("; "):
            design, where = re.fullmatch(rf"(.*?) ({PLACES})", clause).groups()
            rows += [study.row({**named(design), **named(condition)}, place) for place in places(where, study.values)]
    return rows


def best_places(line, study):
    """Returns the places of the best value, and those that are not proven worse."""
    best = re.search(rf"best ({PLACES})", line.partition(" Not proven")[0])
    ties = re.search(rf"{TIES}(?: for .*?)? ({PLACES})\.$", line)
    return [places(found[1], study.values) if found else [] for found in (best, ties)]


def stretches(block, name, study):
    found = []
    doubted = places(block.unproven[name], study.values) if name in block.unproven else []
    for verdict, where, inside in re.findall(rf"(not met|met) (?:({PLACES}) )?\((.*?)\)", block.lines[name]):
        covered = places(where, study.values)
        unproven = [place for place in covered if place in doubted]
        found.append(Stretch(verdict == "met", covered, unproven, re.search(NUMBER, inside)[0]))
    return found
