# SPDX-License-Identifier: GPL-3.0-or-later
"""Values for cases 01, 02, 03, 05, 06, 11, 12 and 16, without Banyan.  Needs NetworkX.  Usage: python3 expected.py"""
import heapq
import itertools
import math
import random
import statistics as st

import networkx as nx

R = random.Random(1)


def show(name, *columns):
    print(name, *(f"{st.mean(c):.4g} +- {st.stdev(c) / len(c) ** .5:.2g}" for c in columns), sep="   ")


def regular(degree, nodes):
    graph = nx.random_regular_graph(degree, nodes, seed=R.randrange(10**9))
    return {v: list(graph[v]) for v in graph}


def tree_batches(wait):
    """Each direction of a link is one queue, so the tree is solved link by link, without events."""
    tree = nx.full_rary_tree(4, 25)
    born = list(itertools.accumulate(R.expovariate(50) for _ in range(1000)))
    source = [R.randrange(25) for _ in born]
    memo, messages = {}, 0

    def arrivals(a, b):
        nonlocal messages
        if (a, b) not in memo:
            due = [(born[p], p) for p in range(1000) if source[p] == a]
            due += [x for c in tree[a] if c != b for x in arrivals(c, a)]
            leaves, memo[a, b] = -1, []
            for time, p in sorted(due):
                if time > leaves or not wait:
                    leaves, messages = time + wait, messages + 1
                memo[a, b].append((leaves + 0.1, p))
        return memo[a, b]

    late = [time - born[p] for a in tree for b in tree[a] for time, p in arrivals(a, b)]
    return messages / 1000, 1000 * st.mean(late), 1000 * max(late)


def inventory(links, born, mean, limit):
    """Free-running Poisson timers per direction; announce, request, send; 50 ms a message.  Returns the latencies."""
    queue = {(a, b): [] for a in links for b in links[a]}
    known = {pair: set() for pair in queue}
    asked = {v: set() for v in links}
    late, missing = [], len(born) * len(links)
    events = [(time, 0, R.choice(list(links)), None, [p]) for p, time in enumerate(born)]
    events += [(R.expovariate(1 / mean), 1, a, b, []) for a, b in queue]
    heapq.heapify(events)
    while missing:
        now, kind, a, b, ids = heapq.heappop(events)
        if kind == 0:  # a gets publications
            asked[a].update(ids)
            missing -= len(ids)
            late += [now - born[p] for p in ids if b is not None]
            for c in links[a]:
                queue[a, c] += ids
        elif kind == 1:  # the timer of a for b
            news = [p for p in queue[a, b] if p not in known[a, b]]
            queue[a, b] = news[limit[a]:]
            if news:
                heapq.heappush(events, (now + 0.05, 2, b, a, news[:limit[a]]))
            heapq.heappush(events, (now + R.expovariate(1 / mean), 1, a, b, []))
        else:  # a gets announcements from b
            known[a, b].update(ids)
            new = [p for p in ids if p not in asked[a]]
            asked[a].update(new)
            heapq.heappush(events, (now + 0.1, 0, a, b, new))
    return late


def held_paths(links, hold):
    """Mean latency if each relay waits hold(): shortest paths with weights on the nodes."""
    source = R.choice(list(links))
    wait = {v: 0.05 + (hold() if v != source else 0) for v in links}
    far = nx.single_source_dijkstra_path_length(nx.Graph(links), source, weight=lambda a, b, _: wait[a])
    return sum(far.values()) / (len(links) - 1)


def counter(graph, most, latency=0.01):
    """Radio: a transmission reaches all neighbors one latency later."""
    heard, events, sent = {0: [0]}, [(0, 0)], 0
    while events:
        now, v = heapq.heappop(events)
        if sum(time <= now for time in heard[v]) > most:
            continue
        sent += 1
        for w in graph[v]:
            if w not in heard:
                heapq.heappush(events, (now + latency + R.random(), w))
            heard.setdefault(w, []).append(now + latency)
    return 100 * (len(heard) - 1) / (len(graph) - 1), sent


def push_some(links, pushes, wait=0):
    """In steps of 50 ms.  A node forwards at its first copy; the first announcer answers `wait` + 2 steps later."""
    have, told, copies = {}, {v: [] for v in links}, -1
    events = [(0, R.random(), True, 0, None)]
    while events:
        step, _, payload, v, sender = heapq.heappop(events)
        if payload is None and v not in have:
            heapq.heappush(events, (step + 2, R.random(), True, v, sender))
        if payload is False and v not in have and not told[v]:
            heapq.heappush(events, (step + wait, 0, None, v, sender))
        told[v].append(sender)
        copies += payload is True
        if payload and v not in have:
            have[v] = step
            rest = [w for w in links[v] if w not in told[v]]
            R.shuffle(rest)
            for i, w in enumerate(rest):
                heapq.heappush(events, (step + 1, R.random(), i < pushes(len(rest)), w, v))
    return 50 * sum(have.values()) / (len(links) - 1), copies / (len(links) - 1)


def corridor(graph, limit):
    hops, order = {0: 0}, [0]
    for v in order:
        for w in graph[v] if hops[v] < limit and v % 2 == 0 else ():
            if w not in hops and R.random() > 0.1:
                hops[w] = hops[v] + 1
                order.append(w)
    return 100 * (len(hops) - 1) / 37


def geometric(degree, nodes):
    """Points in the unit square, of which the nearest pairs are linked."""
    points = [(R.random(), R.random()) for _ in range(nodes)]
    pairs = sorted(itertools.combinations(range(nodes), 2), key=lambda pair: math.dist(*(points[v] for v in pair)))
    graph = nx.empty_graph(nodes)
    graph.add_edges_from(pairs[:degree * nodes // 2])
    return graph


if __name__ == "__main__":
    for wait in 0, 0.1, 0.25:
        show(f"01 {wait}: messages, mean, max", *zip(*(tree_batches(wait) for _ in range(10))))
    for upgraded in 0, 25, 50:
        limit = [1000 if v < upgraded else 35 for v in range(50)]
        show(f"02 {upgraded}: mean s",
             [st.mean(inventory(regular(4, 50), [p / 20 for p in range(1200)], 5, limit)) for _ in range(10)])
    for period in 30, 90:
        show(f"03 {period}: mean s", [held_paths(regular(4, 200), lambda: R.uniform(0, period)) for _ in range(300)])
    bridge = nx.read_edgelist("bridge.edges", nodetype=int)
    for most in math.inf, 3, 2, 1:
        show(f"05 {most}: reached, forwards", *zip(*(counter(bridge, most) for _ in range(20000))))
    for hold in 0, 0.5:
        show(f"06 {hold}: mean s", [held_paths(regular(6, 100), lambda: hold) for _ in range(100)])
    for name, pushes, wait in (("all", lambda n: n, 0), ("5", lambda n: 5, 0), ("sqrt", math.isqrt, 0),
                               ("0", lambda n: 0, 0), ("sqrt, requests wait 500 ms", math.isqrt, 10)):
        show(f"11 {name}: mean ms, copies", *zip(*(push_some(regular(25, 500), pushes, wait) for _ in range(10))))
    ring = nx.read_edgelist("corridor.edges", nodetype=int)
    for limit in 5, 7, 10, 20:
        show(f"12 {limit}: reached", [corridor(ring, limit) for _ in range(5000)])
    for make in geometric, regular:
        graphs = [make(16, 200) for _ in range(20)]
        for most in 2, 1:
            show(f"16 {make.__name__} {most}: reached, forwards",
                 *zip(*(counter(graph, most, 0.001) for graph in graphs * 10)))
