# SPDX-License-Identifier: GPL-3.0-or-later
"""With every protocol, adding the only source to a crash for good never raises the delivery ratio of a run."""
import random
import re

from by_hand import scenario
from lab import SLOW, banyan, check, end, run, text

NODES, RUNS = 24, 3
OVERLAYS = ("random-regular; degree = 6", "complete", "kademlia", "pastry", "nice", "multi-tree")


def study(protocol, overlay, rng):
    victims = ", ".join(map(str, rng.sample(range(1, NODES), rng.choice([1, 4, 12, NODES - 2]))))
    return scenario(
        f"[scenario] replications = {RUNS}; seed = {rng.randrange(1000)}; settle = 20 s; drain = 10 s; "
        f"[network] latency = uniform(10 ms, 60 ms); [overlay] nodes = {NODES}; kind = {overlay}; "
        f"[protocol] kind = {protocol}; [workload w] publications = 12; "
        f"[failure c] kind = crash; at = {rng.randrange(10500)} ms; "
        f"[variant without] failure.c.nodes = {victims}; [variant with] failure.c.nodes = 0, {victims}")


def ratios(rows, variant):
    return [value for value, in rows("SELECT value FROM metric JOIN run ON run.id = run WHERE name = 'delivery_ratio' "
                                     "AND variant = ? ORDER BY replication", variant)]


protocols = re.findall(r"^  (\S+)  ", text("list", "protocols"), re.M)
check(len(protocols) > 15, "the protocols are listed", protocols)

for protocol in protocols:
    rng = random.Random(protocol)
    overlay = next(kind for kind in OVERLAYS if banyan("check", study(protocol, kind, rng)).returncode == 0)
    for _ in range(10 if SLOW else 1):
        rows = run(study(protocol, overlay, rng), "-j", 1)
        pairs = list(zip(ratios(rows, "with"), ratios(rows, "without")))
        check(len(pairs) == RUNS and all(dead <= alive for dead, alive in pairs), protocol, pairs)
end()
