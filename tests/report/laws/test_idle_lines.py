# SPDX-License-Identifier: GPL-3.0-or-later
"""A line that changes no run changes no interval.

Each generated scenario gets one variant for each line that should be idle.  With SLOW, there are 200 scenarios."""
import random
from collections import defaultdict

from lab import SLOW, ask, check, end, query, write
from multicast import MESH, PROTOCOLS, TREE, failures

SETTINGS = [
    *PROTOCOLS[:9], (TREE, "flood"), ("ring", "flood"), ("complete", "flood"), ("complete", "gossip"),
    (TREE + "\noverlay.parents = 2", "flood"), ("chain", "tree\nprotocol.recover = yes"),
    (MESH, "flood\nprotocol.over = connection"),
]
FAILURES = [
    "", *(failures(1.03, 1)[kind] for kind in ("crash", "partition", "churn", "pause", "short-partition")),
    "[failure f]\nkind = crash\nnodes = 2\nat = 1.03 s\n", "[failure f]\nkind = crash\nprobability = 0.1 %\n",
    "[failure f]\nkind = slow\ncount = 1\nfactor = 3\n", "[failure f]\nkind = link-cut\nfraction = 5 %\n",
]
IDLE_LINES = [
    "scenario.deadline = 1000 s", "nodes.named.members = 1..5", "nodes.drawn.members = 25 %",
    "failure.none.kind = crash\nfailure.none.fraction = 0 %", "network.download = 100 Gbit/s",
    "network.upload = 100 Gbit/s\nnetwork.queue = 1 GB",
]
OF_PROTOCOL = {"flood": ["protocol.hop-limit = 500"], "gossip": ["protocol.hop-limit = 500", "protocol.keep = 500"]}
METRICS = "delivery_ratio", "delivery_ratio_failure", "atomic_ratio"


def generate(draw):
    """Returns a scenario, and the lines of its variants.  The first variant has none."""
    overlay, protocol = draw.choice(SETTINGS)
    lines = ["", *IDLE_LINES, *OF_PROTOCOL.get(protocol.split()[0], [])]
    scenario = (f"[scenario]\ndefaults = 3\nreplications = 4\nseed = {draw.randrange(1, 10**6)}\n"
                f"[network]\nlatency = {draw.choice(['20 ms', 'uniform(10 ms, 100 ms)'])}\n"
                f"loss = {draw.choice([0, 0, 1, 10])} %\n"
                f"[overlay]\nnodes = 16\nkind = {overlay.replace('overlay.', '')}\n"
                f"[protocol]\nkind = {protocol.replace('protocol.', '')}\n"
                f"[workload w]\nkind = publish\ninterval = 300 ms\npublications = {draw.choice([1, 10])}\n"
                f"{draw.choice(FAILURES)}")
    return scenario + "".join(f"[variant v{i}]\n{line}\n" for i, line in enumerate(lines)), lines


def has_moved(before, after):
    """A line can change the paths without changing a ratio, so an end may move by a tenth of the width."""
    if not before or None in before:
        return before != after
    return max(abs(old - new) for old, new in zip(before, after)) > (before[1] - before[0]) / 10 + 1e-12


def try_scenario(scenario, lines):
    """Returns the number of lines that have changed no run, and those of them that have changed an interval."""
    variants = ask("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1)["variants"]
    runs = defaultdict(list)
    for variant, *value in query("out")("SELECT variant, replication, metric, value FROM outcome "
                                        "WHERE metric IN (?, ?, ?) ORDER BY 2, 3", *METRICS):
        runs[variant].append(value)

    intervals = [[variant["metrics"].get(metric, {}).get("ci95") for metric in METRICS] for variant in variants]
    idle = [i for i in range(1, len(lines)) if runs[f"v{i}"] == runs["v0"]]
    return len(idle), [f"{lines[i]}: {intervals[0]} becomes {intervals[i]}" for i in idle
                       if any(map(has_moved, intervals[0], intervals[i]))]


generator = random.Random(1)
count = 200 if SLOW else 16
tried = 0
for number in range(count):
    text, added = generate(generator)
    idle_lines, broken = try_scenario(text, added)
    tried += idle_lines
    check(not broken, f"scenario {number}: {idle_lines} idle lines change no interval", "\n".join([*broken, text]))
check(tried >= 5 * count, f"{tried} lines were idle")
end()
