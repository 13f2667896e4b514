#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""recover-last: a tree notices the loss of the last publication, and pays little for it."""
from lab import check, end, equal
from scenarios import TREE, Result, scenario

DELIVERY = "delivery_ratio"
RECOVER = f"{TREE}; scenario.replications = 1; protocol.recover = yes; network.latency = 10 ms"
WITHOUT = "--set=protocol.recover-last=no"

# The link from the root to node 1, which has 12 descendants, is cut while the last of 3 publications crosses it.
CUT = ("overlay.nodes = 40; workload.w.publications = 3; failure.f.kind = loss; failure.f.loss = 100 %; "
       "failure.f.nodes = 1; failure.f.at = 1.9 s; failure.f.until = 2.1 s")
for keys, lost in ("", 13), ("workload.w.source = 39", 13), ("workload.w.source = 13", 36):
    path = scenario(RECOVER, CUT, keys)
    equal(Result(path, WITHOUT).mean("deliveries"), 3 * 39 - lost, f"without the key, {lost} nodes miss it ({keys})")
    equal(Result(path).mean(DELIVERY), 1, "with it, none does")

lossy = scenario(RECOVER, "overlay.nodes = 130; workload.w.publications = 1; network.loss = 10 %",
                 "scenario.replications = 4")
result = Result(lossy)
check(result.mean(DELIVERY) > 0.995, "lost heartbeats and confirmations are repeated", result.runs)
equal(Result(lossy, "--threads", 2).runs, result.runs, "two threads agree")

# Each link carries one number of 12 B with its version, and a confirmation of 4 B; the first may be sent twice.
path = scenario(RECOVER, "overlay.nodes = 40; workload.w.publications = 1; protocol.clock = synchronous",
                "workload.w.start = 0.5 s; scenario.drain = 60 s")
equal(Result(path).mean("bytes") - Result(path, WITHOUT).mean("bytes"), 39 * 2 * (12 + 4 + 4),
      "a number is sent until it is confirmed: with equal clocks, twice")

path = scenario(RECOVER, "overlay.nodes = 300; workload.w.source = all; workload.w.publications = 300",
                "workload.w.interval = 10 ms; workload.w.size = 200 B",
                "network.latency = uniform(10 ms, 100 ms)")
with_key, without = Result(path), Result(path, WITHOUT)
check(1 < with_key.mean("bytes") / without.mean("bytes") <= 1.1, "the key adds at most 10 % to their bytes",
      (with_key.mean("bytes"), without.mean("bytes")))
equal(with_key.mean("requests"), 0, "and no request")
end()
