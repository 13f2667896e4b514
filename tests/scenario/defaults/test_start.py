#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""First scenarios whose results depended on defaults that their authors never saw."""
from lab import HERE, check, end, near
from scenarios import Result

DELIVERY = "delivery_ratio"


def case(name, *words):
    return Result(f"{HERE}/start/{name}.ini", *words)


stream = case("first-stream", "--replications", 2)
near(stream.mean(DELIVERY, "tree"), 0.92, "a repaired tree carries the stream", absolute=0.03)
check(not any(key in stream.notices for key in ("max-degree", "spare", "drain", "settle")),
      "without notes about the keys that it supplies", stream.notices)

late = case("churn-starts-with-mass-crash", "--set", "workload.w.start=60s", "--replications", 30)
near(case("churn-starts-with-mass-crash", "--replications", 30).mean(DELIVERY, "repaired"),
     late.mean(DELIVERY, "repaired"), "churn does not begin with a mass crash", absolute=0.02)

near(case("crash-at-start-splits-hyparview", "--replications", 3).mean(DELIVERY), 1,
     "a crash at 0 s does not split HyParView", absolute=0.005)

notices = case("defaults-decide-winner").notices
check(any(line.startswith("note:") and "first publication are both at 0 s" in line for line in notices.splitlines()),
      "a crash at the first publication gets a note, even if all is recovered", notices)

file = case("heartbeat-behind-file", "--set", "protocol.over=datagram")
near(file.mean("false_suspicions"), 0, "heartbeats may wait behind a file", absolute=0)
near(file.mean("bytes_per_byte"), 1, "which is sent once", absolute=0.005)

# A flood sends on all 400 directed links, except the 99 on which a first copy arrived.
whole = case("ranking-of-a-cut-off-run", "--set", "protocol.over=datagram")
near(whole.mean("bytes_per_byte", "star"), 1, "a star sends one copy per node", absolute=1e-6)
near(whole.mean("bytes_per_byte", "mesh"), 301 / 99, "and the mesh three", absolute=1e-6)

bounded = case("repaired-tree-becomes-star", "--replications", 2)
near(bounded.mean(DELIVERY, "tree"), bounded.mean(DELIVERY, "bounded-tree"), "by default, it stays ternary",
     absolute=0)
end()
