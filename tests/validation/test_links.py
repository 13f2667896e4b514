# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares `repair = neighbor` and `directed = yes` with NetworkX, on random graphs with random failures.

The trace must show no message outside the links of the file, and no publication against an arrow."""
from __future__ import annotations

import os
import random
import subprocess
import sys
from typing import Callable, NamedTuple

try:
    import networkx as nx
except ImportError:
    SYSTEM = subprocess.getoutput("pkg-config --variable=exec_prefix python3-embed") + "/bin/python3"
    if sys.executable != SYSTEM and os.path.exists(SYSTEM):
        os.execv(SYSTEM, [SYSTEM, "-B", *sys.argv])
    print("1..0 # SKIP networkx is not installed")
    sys.exit()

from lab import SLOW, check, end, equal, query, text, write

PAYLOADS = ("publication", "after-gap", "recovered")
REPAIRED_BY_NS = 55e9       # the last failure ends at 20 s, and the last publications are at 60 s


class Trace(NamedTuple):
    arrivals: list[dict[int, int]]      # for each publication: when each node first had it, the source first
    faults: set[str]
    last_accept: int


def random_graph(draw: random.Random, directed: bool) -> nx.Graph:
    n, seed = draw.randint(6, 40), draw.randrange(10**6)
    shapes: list[Callable[[], nx.Graph]] = [
        lambda: nx.gnm_random_graph(n, int(n * draw.uniform(1, 2.5)), seed),
        lambda: nx.cycle_graph(n),
        lambda: nx.random_regular_graph(3, n - n % 2, seed),
        lambda: nx.barabasi_albert_graph(n, 2, seed),
        lambda: nx.grid_2d_graph(3, n // 3),
        lambda: nx.connected_watts_strogatz_graph(n, 4, 0.2, seed=seed),
    ]
    shape = nx.convert_node_labels_to_integers(draw.choice(shapes)())

    graph = nx.DiGraph() if directed else nx.Graph()
    graph.add_nodes_from(shape)
    for a, b in shape.edges:
        ways = draw.choice([[(a, b)], [(b, a)], [(a, b), (b, a)], [(a, b), (b, a)]]) if directed else [(a, b)]
        for way in ways:
            graph.add_edge(*way, delay=draw.randint(1, 90))
    nx.write_graphml(graph, "g.graphml")
    return graph


def head(graph: nx.Graph, draw: random.Random, settings: str = "") -> str:
    return (f"[scenario]\nreplications = 1\nseed = {draw.randrange(10**6)}\n{settings}"
            "[network]\nlatency = link(delay, ms)\n"
            "[overlay]\nkind = file\npath = g.graphml\ndisconnected = keep\n" +
            "directed = yes\n" * graph.is_directed())


def trace_of(graph: nx.Graph, scenario: str) -> Trace:
    text("run", write("s.ini", scenario), "-j1", "--only=default:0:0", "--trace=t.tsv", "--trace-drops",
         "--format=none", "--fresh", "-o", "out")
    with open("t.tsv", encoding="utf-8") as file:
        rows = [line.rstrip("\n").split("\t") for line in file]

    arrivals: list[dict[int, int]] = []
    faults = set()
    last_accept = 0
    for row in rows:
        if row[1] == "publish":
            arrivals.append({int(row[2]): int(row[0])})
        if row[1] not in ("message", "drop"):
            continue

        time, receiver, sender, kind = int(row[0]), int(row[2]), int(row[3]), row[-1]
        if not graph.has_edge(sender, receiver) and (kind in PAYLOADS or not graph.has_edge(receiver, sender)):
            faults.add(f"{kind} outside the links")
        if kind == "accept":
            last_accept = time
        if kind in PAYLOADS and row[1] == "message":
            arrivals[int(row[5])].setdefault(receiver, time)
    return Trace(arrivals, faults, last_accept)


def failures(graph: nx.Graph, draw: random.Random, sources: list[int], lossy: bool) -> tuple[str, nx.Graph]:
    """Returns sections with crashes, restarts, cuts and loss, and the graph that they leave."""
    sections = ""
    left = graph.copy()
    at = draw.choice([lambda: 5.0, lambda: round(draw.uniform(0, 12), 3)])

    for node in draw.sample(list(graph), draw.randint(1, len(graph) // 3)):
        sections += f"[failure c{node}]\nkind = crash\nnodes = {node}\nat = {at()} s\n"
        if node in sources or draw.random() < 0.3:
            sections += f"recover-after = {draw.choice([0.01, 0.5, 2, 8])} s\n"
        else:
            left.remove_node(node)

    for i, (a, b) in enumerate(draw.sample(list(graph.edges), draw.choice([0, 0, 2]))):
        sections += f"[failure l{i}]\nkind = link-cut\nlinks = {a}-{b}\nat = {at()} s\n"
        left.remove_edges_from([(a, b), (b, a)])

    if lossy and draw.random() < 0.25:
        sections += "[failure loss]\nkind = loss\nloss = 30 %\nat = 3 s\nuntil = 20 s\n"
    return sections, left


def repair_case(case: int, directed: bool, repair: str = "neighbor") -> tuple[nx.Graph, str, list[int], nx.Graph]:
    draw = random.Random(case)
    graph = random_graph(draw, directed)
    sources = draw.sample([node for node in graph if graph.degree(node)], draw.choice([1, 1, 2, 3]))

    scenario = head(graph, draw, draw.choice(["", "", "ties = by-number\ncost-window = run\nsettle = 0 s\n"]))
    scenario += f"[protocol]\nkind = tree\nrepair = {repair}\n"
    scenario += draw.choice(["", "spanning = latency\n", "spanning = random\n"]) + draw.choice(["", "recover = yes\n"])
    scenario += draw.choice(["", "", "over = connection\n", "clock = synchronous\n"])
    for i, source in enumerate(sources):
        scenario += (f"[workload w{i}]\nkind = publish\nsource = {source}\nstart = {100 * i + 50} ms\n"
                     "interval = 2 s\npublications = 31\n")

    sections, left = failures(graph, draw, sources, "connection" not in scenario)
    return graph, scenario + sections, sources, left


def repair_faults(case: int, directed: bool, repair: str = "neighbor") -> set[str]:
    """The last publication of each source must reach exactly the nodes to which a path is left."""
    graph, scenario, sources, left = repair_case(case, directed, repair)
    arrivals, faults, last_accept = trace_of(graph, scenario)

    for reached in arrivals[-len(sources):]:
        source = next(iter(reached))
        if set(reached) != nx.descendants(left, source) | {source}:
            faults.add("reached other nodes")
    if last_accept > REPAIRED_BY_NS:
        faults.add("the repair did not end")
    return faults


def directed_faults(case: int) -> set[str]:
    """Without failures, the arrival times are those of Dijkstra's algorithm."""
    draw = random.Random(case)
    graph = random_graph(draw, True)
    source = draw.choice([node for node in graph if graph.degree(node)])
    distances = nx.single_source_dijkstra_path_length(graph, source, weight="delay")
    workload = f"[workload w]\nkind = publish\nsource = {source}\npublications = 1\n"

    faults = set()
    fastest = ("flood", "tree\nspanning = latency", "gossip\nfanout = 40")
    for protocol in (*fastest, "tree", "gossip\nfanout = 1.5\ndistinct = no"):
        trace = trace_of(graph, head(graph, draw) + f"[protocol]\nkind = {protocol}\n" + workload)
        faults |= trace.faults
        if protocol == "tree" and set(trace.arrivals[0]) != set(distances):
            faults.add("tree reached other nodes")
        if protocol in fastest and trace.arrivals[0] != {node: ms * 10**6 for node, ms in distances.items()}:
            faults.add(f"{protocol.split()[0]} differs from Dijkstra")
    return faults


def agree(what: str, cases: int, faults_of: Callable[[int], set[str]]) -> None:
    found = {case: faults_of(case) for case in range(cases)}
    equal({case: faults for case, faults in found.items() if faults}, {}, f"{what}: {cases} cases agree")


def results(scenario: str, threads: int) -> list[object]:
    text("run", write("s.ini", scenario), "-j1", "--threads", threads, "--format=none", "--fresh", "-o", "out")
    rows = query("out")
    return [rows("SELECT name, value FROM metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1"),
            rows("SELECT topic, text FROM remark ORDER BY 1")]


def thread_faults(case: int) -> set[str]:
    repair = "grandparent" if case % 3 == 2 else "neighbor"
    scenario = repair_case(case, case % 3 == 1, repair)[1]
    return set() if results(scenario, 1) == results(scenario, 2) else {"the results differ"}


agree("repair", 200 if SLOW else 10, lambda case: repair_faults(case, False))
agree("repair along arrows", 100 if SLOW else 6, lambda case: repair_faults(case, True))
agree("flood, gossip and tree along arrows", 100 if SLOW else 3, directed_faults)
agree("two threads", 30 if SLOW else 3, thread_faults)
check(any("publication outside the links" in repair_faults(case, False, "grandparent") for case in range(10)),
      "the trace shows that repair = grandparent leaves the links")
end()
