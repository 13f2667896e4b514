# SPDX-License-Identifier: GPL-3.0-or-later
"""Two small scenario files, and ways to look at their runs."""
import os

from lab import query, text, write

COMMON = """[network]
latency = uniform(10 ms, 100 ms)
[workload news]
kind = publish
publications = 3
"""
CRASHES = "[failure crashes]\nkind = crash\nat = 0 s\nfraction = 20 %\n"
TREE = "[overlay]\nkind = kary-tree\narity = 3\nnodes = 30\n[protocol]\nkind = tree\n"
MESH = "[overlay]\nkind = random-regular\ndegree = 4\nnodes = 30\n[protocol]\nkind = flood\n"


def save(path, *parts, scenario="replications = 2\n"):
    os.makedirs(os.path.dirname(path) or ".", exist_ok=True)
    return write(path, "[scenario]\n" + scenario + "".join(parts))


def line_of(path, start):
    """Returns FILE:LINE for the first line that begins with these words."""
    with open(path, encoding="utf-8") as file:
        return next(f"{path}:{number}" for number, line in enumerate(file, 1) if line.startswith(start))


def runs(directory):
    """Returns the events and metrics of all runs, by variant, in the order of the variants."""
    found = {}
    for variant, *row in query(directory)(
            "SELECT variant, point, replication, events, name, value FROM run JOIN metric ON run = id "
            "WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY id, name"):
        found.setdefault(variant, []).append(tuple(row))
    return found


def runs_of(*arguments):
    text("run", *arguments, "-o", "scratch", "--fresh", "--format", "none", "-j", 1)
    return runs("scratch")


def times(directory):
    """A repeated run would not take exactly the same time."""
    found = {}
    for variant, seconds in query(directory)("SELECT variant, wall_s FROM run ORDER BY id"):
        found.setdefault(variant, []).append(seconds)
    return found
