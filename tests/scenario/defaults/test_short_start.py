#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A given tree settles briefly, and the first try of a run suits a burst of pieces."""
import json
import math
import random
import statistics

from lab import SLOW, check, end, equal, run, write

TREE = """[scenario]
replications = 1
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
kind = kary-tree
arity = 3
nodes = 40
[protocol]
kind = tree
repair = grandparent
recover = yes
[workload news]
kind = publish
[failure crashes]
kind = crash
fraction = 20 %
at = 3 s
"""
FILE = """[scenario]
replications = 1
[network]
latency = 10 ms
upload = 8 Mbit/s
[overlay]
kind = chain
nodes = 3
[protocol]
kind = flood
over = datagram
[workload file]
kind = publish
size = 50 kB
publications = 400
interval = 0 s
"""
CHURN = "[failure churn]\nkind = churn\nsession = exponential(10 min)\ndowntime = exponential(1 min)\n"


def run_with(scenario, *assignments):
    return run(write("s.ini", scenario), "-j", 1, *(word for one in assignments for word in ("--set", one)))


def settle_of(scenario, *assignments):
    (supplied,), = run_with(scenario, *assignments)("SELECT value FROM meta WHERE key = 'defaults'")
    (points,) = json.loads(supplied).values()
    return points["{}"]["scenario"]["settle"]


def values(rows, name):
    return [value for value, in rows("SELECT value FROM metric WHERE name = ? ORDER BY run", name)]


# ---- the rule ----
equal(settle_of(TREE), "7 s", "two timeouts of 3.5 s")
equal(settle_of(TREE, "protocol.timeout=10 s"), "20 s", "two written timeouts")
equal(settle_of(TREE + "[nodes slow]\nmembers = 5..9\nprotocol.timeout = 12 s\n"), "24 s", "those of the slowest nodes")
equal(settle_of(TREE + CHURN + "at = 2 s\n"), "7 s", "churn that begins after time 0")

USUAL = "60 s"
equal(settle_of(TREE + CHURN), USUAL, "churn before time 0 needs the usual time")
equal(settle_of(TREE, "protocol.join=latency"), USUAL, "and a tree that forms itself")
equal(settle_of(TREE, "protocol.timeout=40 s"), USUAL, "and a long timeout")

# ---- the short settling against 60 s ----
COMPARED = ("deliveries", "delivery_ratio", "latency_mean_ms", "latency_p99_ms", "latency_max_ms")


def random_setting(draw):
    """Both lengths of the settling are multiples of these heartbeats."""
    return [f"scenario.seed={draw.randrange(10**6)}",
            f"overlay.arity={draw.randint(1, 6)}",
            f"overlay.nodes={draw.randint(10, 120)}",
            f"protocol.repair={draw.choice(['grandparent', 'root', 'backup'])}",
            f"protocol.heartbeat={draw.choice(['250 ms', '500 ms', '1 s', '2 s'])}",
            f"protocol.clock={draw.choice(['periodic', 'synchronous'])}",
            f"protocol.recover={draw.choice(['yes', 'no'])}",
            f"failure.crashes.fraction={draw.randint(0, 50)} %",
            f"failure.crashes.at={draw.randint(0, 9000)} ms"]


different = []
for number in range(100 if SLOW else 8):
    setting = random_setting(random.Random(number))
    rows = run_with(TREE, *setting)
    short = [values(rows, name) for name in COMPARED]
    rows = run_with(TREE, *setting, "scenario.settle=60 s")
    if short != [values(rows, name) for name in COMPARED] or not short[0]:
        different.append(setting)
equal(different, [], "without loss, deliveries and latencies are equal")


def interval(sample):
    """The mean and the half-width of its 95 % confidence interval."""
    return statistics.mean(sample), 1.98 * statistics.stdev(sample) / math.sqrt(len(sample))


OTHERS = [["network.loss=5 %"], ["protocol.heartbeat=700 ms"], ["network.loss=15 %", "protocol.repair=root"],
          ["network.loss=2 %", "protocol.over=connection"]]
for setting in OTHERS if SLOW else OTHERS[:1]:
    rows = run_with(TREE, "scenario.replications=100", *setting)
    short = {name: interval(values(rows, name)) for name in ("delivery_ratio", "latency_mean_ms")}
    rows = run_with(TREE, "scenario.replications=100", *setting, "scenario.settle=60 s")
    for name, (mean, half) in short.items():
        other_mean, other_half = interval(values(rows, name))
        check(abs(mean - other_mean) <= half + other_half, f"{', '.join(setting)}: {name} agrees",
              (mean, half, other_mean, other_half))

# ---- the first try ----
LENGTH = "SELECT drain_s, tries FROM run_length"
equal(run_with(FILE)(LENGTH), [(40, 1)], "twice the 20 s in which the source uploads 20 MB")
equal(run_with(FILE, "workload.file.interval=100 ms")(LENGTH), [(10, 1)], "a stream is no burst")


# ---- what the two rules save ----
def outcome(scenario, *assignments):
    """The deliveries and latencies; the events, with one for each message of the settling; and the tries."""
    rows = run_with(scenario, *assignments)
    (settling,), = rows("SELECT total(low) FROM histogram WHERE name = 'settle_messages'")
    (tries,), = rows("SELECT tries FROM run_length")
    return [values(rows, name) for name in COMPARED], values(rows, "events")[0] + settling, tries


IDLE = "overlay.arity=4", "overlay.nodes=200", "workload.news.publications=10", "failure.crashes.at=5 s"
old, new = outcome(TREE, *IDLE, "scenario.settle=60 s"), outcome(TREE, *IDLE)
check(new[0] == old[0] and new[1] <= 0.65 * old[1], "an idle tree needs under 65 % of the events", (old, new))

# The source needs 40 s to upload 100 MB once, so drains of 10, 20 and 40 s are too short.
PIECES = ("network.upload=20 Mbit/s", "overlay.kind=random-regular", "overlay.degree=4", "overlay.nodes=12",
          "protocol.kind=mesh-pull", "workload.file.size=250 kB")
rows = run_with(FILE, *PIECES, "scenario.drain=300 s")
complete = [values(rows, name) for name in COMPARED]
equal(outcome(FILE, *PIECES)[::2], (complete, 1), "a file in pieces needs one try")
end()
