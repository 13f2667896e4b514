# SPDX-License-Identifier: GPL-3.0-or-later
"""Probabilistic flooding is site percolation."""
import math
import random
import statistics

import networkx as nx
from by_hand import expect, metrics, scenario
from lab import ask, check, end, equal, run

COUNT = 4000
MANY = f"[workload w] publications = {COUNT}; "


def is_share(found, p):
    return abs(found - p) <= 4 * math.sqrt(p * (1 - p) / COUNT)


for keys in "", "forget-after = 500 ms":
    for relays in 0, 1, 4:
        found = metrics(MANY + f"[overlay] nodes = {relays + 2}; [protocol] forward-probability = 70 %; {keys}")
        check(is_share(found["atomic_ratio"], 0.7 ** relays), f"the end of a chain is reached with p^{relays} {keys}",
              found["atomic_ratio"])

STAR = MANY + "source = 1; [overlay] kind = star; nodes = 6; "
check(is_share(metrics(STAR + "[protocol] forward-probability = 50 %")["atomic_ratio"], 0.5),
      "a node decides once for all its neighbors")
check(is_share(metrics(STAR + "[failure f] kind = free-rider; nodes = 0; forwards = 50 %")["atomic_ratio"], 0.5 ** 4),
      "whereas a free rider decides for each copy")

expect("with 0 %, only the source sends", "[protocol] forward-probability = 0 %", delivery_ratio=0.5, messages=10)
expect("a set of nodes has its own probability",
       "[overlay] nodes = 5; [nodes lazy] members = 3..3; protocol.forward-probability = 0", delivery_ratio=0.75)
expect("the hop limit still applies", "[overlay] nodes = 5; [protocol] forward-probability = 0.999999; hop-limit = 2",
       delivery_ratio=0.5)

graph = nx.random_regular_graph(4, 60, seed=1)
nx.write_edgelist(graph, "g.edgelist", data=False)
MESH = "[overlay] kind = file; path = g.edgelist; [network] latency = uniform(10 ms, 50 ms); "
chance = random.Random(1)


def percolate(p):
    """The source's cluster of open nodes is reached, and so is its boundary."""
    cluster = nx.node_connected_component(graph.subgraph(v for v in graph if v == 0 or chance.random() < p), 0)
    return (len(cluster | nx.node_boundary(graph, cluster)) - 1) / (len(graph) - 1)


for p in 0.3, 0.5, 0.7:
    sample = [percolate(p) for _ in range(1000)]
    found = metrics(MANY + MESH + f"[protocol] forward-probability = {p}")["delivery_ratio"]
    error = statistics.stdev(sample) * math.sqrt(1 / len(sample) + 1 / COUNT)
    check(abs(found - statistics.mean(sample)) < 4 * error, f"the delivery ratio at {p} is that of NetworkX",
          (found, statistics.mean(sample)))

run(scenario(MESH + "[protocol] forward-probability = 50 %"))
answer = ask("why", "out")
equal([(cause["name"], cause["without"]) for cause in answer["disturbances"]], [("protocol.forward-probability", 0)],
      "why names the key, without which nothing is missed")
end()
