# SPDX-License-Identifier: GPL-3.0-or-later
"""Small scenarios with cases.  A scenario is a dict of sections, each a dict of keys."""
import csv
import re

from lab import text, write

BASE = {"scenario": {"replications": 2},
        "network": {"latency": "uniform(5 ms, 20 ms)"},
        "overlay": {"kind": "random-regular", "degree": 4, "nodes": 20},
        "workload news": {"kind": "publish", "interval": "500 ms", "duration": "6 s"}}
VARIANTS = {"variant tree": {"protocol.kind": "tree"},
            "variant gossip": {"protocol.kind": "gossip"}}

# Neither the names nor the labels are in alphabetical order.
CASES = {"case split": {"failure.cut.kind": "partition", "failure.cut.fraction": "30 %", "failure.cut.at": "2 s",
                        "failure.cut.until": "3 s"},
         "case crash": {"label": "mass crash", "failure.storm.kind": "crash", "failure.storm.fraction": "25 %",
                        "failure.storm.at": "4 s"},
         "case lossy": {"network.loss": "5 %"}}
STUDY = BASE | VARIANTS | CASES


def save(scenario, name="s.ini"):
    return write(name, "".join(f"[{title}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items())
                               for title, keys in scenario.items()))


def table(path):
    with open(path, encoding="utf-8") as file:
        return list(csv.DictReader(file))


def runs(scenario, *options, directory="out"):
    """Runs a scenario, and returns the rows of runs.csv."""
    text("run", save(scenario), "-o", directory, "--fresh", "--format=none", "-j1", *options)
    return table(f"{directory}/runs.csv")


def one_line(output):
    return " ".join(output.split())


def in_order(output, *words):
    """True if the output has the words, one after the other."""
    return bool(re.search(".*".join(map(re.escape, words)), one_line(output)))
