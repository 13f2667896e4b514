# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds scenarios from keys such as "overlay.nodes = 60", and reads what Banyan says about them."""
import csv
import re
import statistics

from lab import banyan, text, write

BASE = ("scenario.replications = 10; network.latency = uniform(10 ms, 100 ms); overlay.nodes = 60; "
        "workload.w.kind = publish")
PLAIN = "overlay.kind = kary-tree; overlay.arity = 3; protocol.kind = tree"
TREE = PLAIN + "; protocol.repair = grandparent"
PULL = "overlay.kind = random-regular; overlay.degree = 6; protocol.kind = mesh-pull"
DYNAMIC = "overlay.kind = hyparview; protocol.kind = flood"
SCRIBE = "overlay.kind = pastry; protocol.kind = scribe"
NICE = "overlay.kind = nice; protocol.kind = nice"
FILE = "workload.w.publications = 1; workload.w.size = 100 MB; network.upload = 100 Mbit/s"
STREAM = ("workload.w.rate = 500 kbit/s; workload.w.size = 10 kB; workload.w.duration = 30 s; "
          "network.upload = 2.5 Mbit/s")
CRASH = "failure.f.kind = crash; failure.f.fraction = 30 %; failure.f.at = 5 s"
CHURN = "failure.f.kind = churn; failure.f.session = exponential(30 s); failure.f.downtime = exponential(8 s)"
UNSETTLED = "scenario.settle = 0 s; scenario.drain = 10 s"


def scenario(*parts, tail=""):
    """Writes BASE and the parts to a file.  Later keys win, and the value - removes a key."""
    sections = {}
    for line in "; ".join(filter(None, (BASE, *parts))).split("; "):
        path, value = line.split(" = ", 1)
        *title, key = path.split(".", 2)
        sections.setdefault(" ".join(title), {})[key] = value
    lines = []
    for title, keys in sections.items():
        lines += [f"[{title}]"] + [f"{key} = {value}" for key, value in keys.items() if value != "-"]
    return write("s.ini", "\n".join(lines) + "\n" + tail)


def listed(path, *words):
    """Returns the lines in which `check` lists supplied values."""
    field = text("check", path, *words).partition("\nDefaults ")[2].partition("\n\n")[0]
    return re.findall(r"^ +(\w\S+ = .*)", re.sub(r"\n {13,}", " ", field), re.M)


class Result:
    def __init__(self, path, *words):
        done = banyan("run", path, "-o", "out", "--fresh", "-j", 1, *words)
        self.status, self.notices, self.runs = done.returncode, done.stderr, []
        self.summary = done.stdout
        if not self.status:
            with open("out/runs.csv", encoding="utf-8") as file:
                self.runs = [{key: value for key, value in run.items() if key != "wall_s"}
                             for run in csv.DictReader(file)]

    def mean(self, metric, variant="default"):
        assert not self.status, self.notices
        return statistics.mean(float(run[metric]) for run in self.runs if run["variant"] == variant and run[metric])


def of_kept_try(runs: list) -> list:
    """Returns the runs without the metric that also counts discarded tries."""
    return [{key: value for key, value in run.items() if key != "events_total"} for run in runs]
