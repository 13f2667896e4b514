#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example network-coding.py against a second simulation of its rules, which does not use Banyan."""
import heapq
import itertools
import math
import random
import statistics
import sys

from fixture import EXAMPLES, HAS_PYTHON
from lab import SLOW, check, end, run, says, write

try:
    import networkx
except ImportError:
    networkx = None
if not HAS_PYTHON or not networkx:
    print("1..0 # SKIP libpython3-dev or NetworkX is not installed")
    sys.exit()

NODES, DEGREE, CHUNKS, SEEDING, FANOUT, TIMEOUT = 100, 12, 8, 3, 2, 0.3
BLOCK_BYTES, CHUNK_BYTES, CONTROL_BYTES, BYTES_PER_S = 128000, 16016, 20, 20e6 / 8
PRIME = 2**31 - 1
RUNS = 60 if SLOW else 12


class Simulation:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.graph = networkx.random_regular_graph(DEGREE, NODES, seed=seed)
        self.latency = {frozenset(link): self.random.uniform(0.01, 0.1) for link in self.graph.edges}
        self.basis = [[] for _ in range(NODES)]         # pairs of a pivot and a row
        self.complete_peers = [set() for _ in range(NODES)]
        self.uplink_free = [0] * NODES
        self.has_timer = {0}
        self.events, self.order, self.now = [], itertools.count(), 0
        self.latencies, self.bytes, self.chunks = [], 0, 0

    def plan(self, time, *event):
        heapq.heappush(self.events, (time, next(self.order), *event))

    def send(self, sender, to, kind, value=None):
        size = CHUNK_BYTES if kind == "chunk" else CONTROL_BYTES
        self.bytes += size
        self.uplink_free[sender] = max(self.uplink_free[sender], self.now) + size / BYTES_PER_S
        self.plan(self.uplink_free[sender] + self.latency[frozenset((sender, to))], sender, to, kind, value)

    def send_chunk(self, sender, to):
        weighted = [(self.random.randrange(1, PRIME), row) for _, row in self.basis[sender]]
        self.chunks += 1
        self.send(sender, to, "chunk", [sum(w * row[j] for w, row in weighted) % PRIME for j in range(CHUNKS)])

    def raises_rank(self, node, vector):
        for pivot, row in self.basis[node]:
            vector = [(a * row[pivot] - b * vector[pivot]) % PRIME for a, b in zip(vector, row)]
        if any(vector):
            self.basis[node].append((next(i for i, a in enumerate(vector) if a), vector))
        return any(vector)

    def tell_complete(self, node):
        for neighbor in self.graph[node]:
            self.send(node, neighbor, "complete")

    def handle(self, sender, node, kind, value):
        rank = len(self.basis[node])
        if kind == "complete":
            self.complete_peers[node].add(sender)
        elif kind == "request":
            for _ in range(value):
                self.send_chunk(node, sender)
        elif kind == "timer" and rank < CHUNKS:
            if rank == value and self.complete_peers[node]:
                self.send(node, self.random.choice(sorted(self.complete_peers[node])), "request", CHUNKS - rank)
            self.plan(self.now + TIMEOUT, node, node, "timer", rank)
        elif kind == "chunk" and rank < CHUNKS and self.raises_rank(node, value):
            if rank + 1 == CHUNKS:
                self.latencies.append(self.now)
                self.tell_complete(node)
            peers = [peer for peer in self.graph[node] if peer != sender and peer not in self.complete_peers[node]]
            for peer in self.random.sample(peers, min(FANOUT, len(peers))):
                self.send_chunk(node, peer)

    def results(self):
        self.basis[0] = [(i, [int(i == j) for j in range(CHUNKS)]) for i in range(CHUNKS)]
        self.tell_complete(0)
        for peer in self.random.sample(list(self.graph[0]), DEGREE) * (SEEDING * CHUNKS // DEGREE):
            self.send_chunk(0, peer)

        while self.events:
            self.now, _, sender, node, kind, value = heapq.heappop(self.events)
            if node not in self.has_timer:
                self.has_timer.add(node)
                self.plan(self.now + TIMEOUT, node, node, "timer", 0)
            self.handle(sender, node, kind, value)

        delivered = BLOCK_BYTES * len(self.latencies)
        return {"latency_mean_ms": 1000 * statistics.mean(self.latencies), "bytes_per_byte": self.bytes / delivered,
                "copies_per_delivery": self.chunks * CHUNK_BYTES / delivered}


SCENARIO = write("s.ini", f"[scenario]\nreplications = {RUNS}\n"
                 "[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 20 Mbit/s\n"
                 f"[overlay]\nkind = random-regular\nnodes = {NODES}\ndegree = {DEGREE}\n"
                 "[protocol]\nkind = network-coding\nover = datagram\n"
                 "[workload w]\nkind = publish\npublications = 1\nsize = 128 kB\n")
rows = run(SCENARIO, "-j1", "--plugin", EXAMPLES / "network-coding.py")
second = [Simulation(seed).results() for seed in range(RUNS)]

for name in second[0]:
    ours = [value for value, in rows("SELECT value FROM metric WHERE name = ?", name)]
    theirs = [one[name] for one in second]
    error = math.sqrt((statistics.variance(ours) + statistics.variance(theirs)) / RUNS)
    detail = f"{statistics.mean(ours):.4g} and {statistics.mean(theirs):.4g}, standard error {error:.2g}"
    check(abs(statistics.mean(ours) - statistics.mean(theirs)) < 3.5 * error, f"{name}: {detail}")

says(2, "set chunks to 1 or more", "no chunks are refused", "run", SCENARIO, "-j1", "--replications=1",
     "--plugin", EXAMPLES / "network-coding.py", "--set=protocol.chunks=0")
end()
