#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""In random scenarios, the defaults equal writing out the listed values and the drain."""
import itertools
import random

from lab import SLOW, check, end, query
from scenarios import CHURN, CRASH, DYNAMIC, NICE, PULL, UNSETTLED, SCRIBE, Result, listed, of_kept_try, scenario

COUNT = 200 if SLOW else 25
TREES = ("kary-tree; overlay.arity = 2", "multi-tree; overlay.arity = 3; overlay.trees = 2", "random-tree", "chain",
         "star", "upload-tree", "binomial-tree; overlay.order = 4", "minimum-spanning-tree", "shortest-path-tree",
         "degree-bounded-tree; overlay.degree = 3", "random-regular; overlay.degree = 4", "complete",
         "kary-tree; overlay.arity = 2; network.sites = 4; overlay.by-site = yes")


def draw(rng):
    def maybe(key, *values, chance=0.3):
        return f"{key} = {rng.choice(values)}" if rng.random() < chance else ""

    def timers(owner):
        return [maybe(f"{owner}.heartbeat", "500 ms", "4 s", "12 s", chance=0.2),
                maybe(f"{owner}.timeout", "2 s", "11 s", "1 min", chance=0.2)]

    def workload(name):
        return [f"{name}.kind = publish", maybe(f"{name}.publications", 0, 1, 3, 80, chance=0.6),
                maybe(f"{name}.size", "1 B", "100 kB", "3 MB", "exponential(1 MB)", "uniform(1 kB, 2 MB)", chance=0.6),
                maybe(f"{name}.interval", "0 s", "20 ms", "exponential(1 s)"), maybe(f"{name}.packets", 2, 15),
                maybe(f"{name}.source", 7, "0..3", "random", "random-up", "random(1)", "nodes(a)")]

    tree = [f"overlay.kind = {rng.choice(TREES)}",
            maybe("protocol.repair", "grandparent", "root", "backup", chance=0.9),
            maybe("protocol.join", "latency", chance=0.1), maybe("nodes.a.protocol.max-degree", 0, 2, "upload"),
            *timers("protocol"), *timers("nodes.a.protocol")]
    pull = [PULL, maybe("protocol.announce", "immediate", "periodic"), maybe("protocol.interest", 50, 120),
            maybe("nodes.a.protocol.announce", "both", "periodic"), maybe("nodes.a.protocol.availability", 130)]
    parts = rng.choice([["protocol.kind = tree", *tree], ["protocol.kind = tree; protocol.recover = yes", *tree],
                        ["protocol.kind = tree-mesh", *tree], pull, [NICE, *timers("overlay")],
                        [SCRIBE, *timers("protocol"), *timers("nodes.a.protocol")],
                        [DYNAMIC, maybe("protocol.kind", "plumtree", "gossipsub", "mesh-pull", chance=0.8)]])
    failure = rng.choice(["", CRASH, CHURN, CHURN + "; failure.f.begin = up",
                          "failure.f.kind = crash; failure.f.count = 16",
                          "failure.f.kind = crash; failure.f.probability = 20 %; failure.f.recover-after = 2 s",
                          "failure.f.kind = partition; failure.f.fraction = 50 %; failure.f.until = 3 s"])
    return ["overlay.nodes = 16; scenario.replications = 1", *parts, failure, *workload("workload.w"),
            *(workload("workload.x") if rng.random() < 0.4 else []),
            maybe("nodes.a.members", "3..3", "0..9", "50 %", chance=1), maybe("nodes.a.network.upload", "5 Mbit/s"),
            maybe("network.upload", "20 Mbit/s", "1 Gbit/s", "uniform(5 Mbit/s, 50 Mbit/s)", chance=0.7),
            maybe("network.loss", "1 %"), maybe("protocol.over", "connection", chance=0.15),
            maybe("overlay.join", "uniform(0 s, 2 s)", chance=0.1), maybe("scenario.duration", "100 s", chance=0.15),
            maybe("scenario.warmup", "1 s", "auto", chance=0.15)]


drawn = ((seed, draw(random.Random(seed))) for seed in range(3 * COUNT))
valid = (one for one in drawn if Result(scenario(*one[1], UNSETTLED)).runs)
tried = 0
for seed, parts in itertools.islice(valid, COUNT):
    supplied = Result(scenario(*parts))
    drains = [f"scenario.drain = {drain} s" for drain, in query("out")("SELECT drain_s FROM run_length")]
    written = Result(scenario(*parts, *listed("s.ini"), *drains))
    check(supplied.runs and of_kept_try(supplied.runs) == of_kept_try(written.runs), f"scenario {seed}",
          "\n".join([*filter(None, parts), supplied.notices, written.notices]))
    tried += 1
check(tried == COUNT, f"{COUNT} scenarios are valid", tried)
end()
