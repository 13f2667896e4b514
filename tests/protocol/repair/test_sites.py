# SPDX-License-Identifier: GPL-3.0-or-later
"""Overlays that are built by site keep few, but enough, links between the sites."""
from collections import Counter

from cases import Runs, case, check_threads
from lab import SLOW, check, end, equal, query

REPAIRS = "repair=grandparent", "repair=root", "repair=backup", "max-degree=4"

for setting in *REPAIRS, "over=connection":
    runs = Runs(case("site-repair-collapse"), "protocol." + setting, f"scenario.replications={3 if SLOW else 1}")
    check(runs.mean() >= 0.99, f"{setting}: the tree delivers {runs.mean():.2%} despite the outage of a site")
    check(runs.mean("site_bytes") < 3 * 1875 * 12000, "with at most three copies between the sites",
          runs.mean("site_bytes"))

# One publication is so large that the control messages do not count.
TREE = """[scenario]; replications = 1; drain = 1 s
[network]; latency = uniform(10 ms, 30 ms); access = 250 us; sites = 4
[overlay]; kind = kary-tree; arity = 4; nodes = 64; by-site = yes; [protocol]; kind = tree; repair = grandparent
over = datagram; [workload w]; kind = publish; start = 530 s; publications = 1; size = 1000 MB
"""
CHURN = TREE + """[failure f]; kind = churn; session = exponential(60 s); downtime = exponential(10 s); begin = up
spare = source; until = 500 s"""
for sites in 4, 16:
    for setting in *REPAIRS, "max-degree=initial", "join=latency":
        runs = Runs(CHURN, "protocol." + setting, f"network.sites={sites}", f"overlay.nodes={16 * sites}",
                    f"scenario.replications={5 if SLOW else 1}")
        copies = runs.mean("site_bytes") / 1e9
        check(copies <= 2 * (sites - 1) and runs.mean() > 0.99,
              f"{setting}: {copies:.1f} copies reach {sites} sites after churn",
              runs.mean())
check_threads(CHURN, "protocol.max-degree=4")

runs = Runs(TREE + "[link 16-17]; loss = 100 %", "workload.w.start=30s", "workload.w.size=1kB")
equal(runs.mean(), 1, "a node that cannot reach its gateway attaches to another site")

# The gateway 2 sends its last heartbeats at 2 s.  Node 3, at the same place, gives up on it at 5.5 s, and the root
# 50 ms later.  In between, the root accepts node 3, which takes one round trip.
LOST_GATEWAY = """[scenario]; replications = 1; duration = 10 s; [network]; latency = 10 ms; sites = 2
[link 0-2]; latency = 50 ms; [overlay]; kind = kary-tree; arity = 2; nodes = 4; by-site = yes
[protocol]; kind = tree; repair = grandparent; clock = synchronous; max-degree = 0
[workload w]; kind = publish; publications = 1; [failure f]; kind = crash; nodes = 2..2; at = 2.5 s"""
equal(Runs(LOST_GATEWAY).mean("repair_ms"), 3020, "an orphan is not sent back to a gateway whose heartbeat is overdue")

MESH = case("site-mesh-one-link")
equal(Runs(MESH, "protocol.kind=flood", "failure.f.nodes=32..32").mean(), 1, "a mesh of two sites survives a crash")
check(Runs(MESH, "protocol.kind=gossip", "failure.f.count=0").mean() > 0.98, "gossip crosses between them")

for sites, size in (2, 32), (3, 16), (4, 16), (7, 10), (9, 10), (2, 5):
    Runs(MESH, "protocol.kind=flood", "failure.f.count=0", f"network.sites={sites}", f"overlay.nodes={sites * size}",
         "scenario.replications=1")
    ends = [node for a, b in query("out")("SELECT a, b FROM link") if a // size != b // size for node in (a, b)]
    equal((list(Counter(node // size for node in ends).values()), len(set(ends))), ([min(8, size)] * sites, len(ends)),
          f"{sites} sites of {size} nodes have their external links on different nodes")
end()
