# SPDX-License-Identifier: GPL-3.0-or-later
"""The readers of input files."""
import random
from functools import partial
from math import isqrt

from features import CRASH, MESH, Feature, multicast, no_scenario

# The head, a node, a link and the tail.
GRAPHS = {
    "edges": ("# links", "", "{} {} {}", ""),
    "csv": ("source,target,weight", "", "n{},n{},{}", ""),
    "gml": ("graph [", "node [ id {} ]", "edge [ source {} target {} weight {} ]", "]"),
    "graphml": ('<graphml><key id="d" for="edge" attr.name="weight" attr.type="double"/><graph>', '<node id="n{}"/>',
                '<edge source="n{}" target="n{}"><data key="d">{}</data></edge>', "</graph></graphml>"),
}

# The head, the line of each node of a binary tree, and the tail.
TREES = {
    "map.json": ('{"h0": {}', ', "h{node}": {{"h{parent}": 5}}', "}"),
    "clusters.dot": ("graph {", "subgraph cluster_{side} {{ h{node} }} h{node} -- h{parent}", "}"),
    "parents.csv": ("node;parent;delay\nh0;;", "h{node};h{parent};1,500", ""),
    "states.csv": ("node,start,end,state\nh0,0,1,up", "h{side},{parent},{node},down", ""),
}


def random_graph(head, node, link, tail, nodes):
    draw = random.Random(1)
    yield head
    if node:
        yield from map(node.format, range(nodes))
    for start in range(nodes):
        for turn in range(4):
            end = (start + 1 + turn * draw.randrange(nodes // 5)) % nodes
            yield link.format(start, end, draw.randint(1, 99))
    yield tail


def binary_tree(head, line, tail, nodes):
    yield head
    for node in range(1, nodes):
        yield line.format(node=node, parent=(node - 1) // 2, side=node % 2, place=node % 3, tenth=node // 10)
    yield tail


def graphs():
    for ending, parts in GRAPHS.items():
        scenario = multicast(0, f"file;path=g.{ending}", publications=1, latency="link(weight, ms)")
        yield Feature(f"read {ending}: nodes", 10000, lambda size, scenario=scenario: scenario,
                      files={f"g.{ending}": partial(random_graph, *parts)})

    yield Feature("read router graph: nodes", 600, partial(multicast, latency="graph(g.csv, csv, weight, ms)"),
                  files={"g.csv": partial(random_graph, *GRAPHS["csv"])})

    for name, parts in TREES.items():
        yield Feature(f"topology {name}: nodes", 8000, no_scenario, [f"banyan topology {name}"],
                      {name: partial(binary_tree, *parts)})


def matrices():
    def square(cells):
        places = range(isqrt(cells))
        return (" ".join(str((row != column) * (10 + row * column % 89)) for column in places) for row in places)

    def ring(places):
        return (f"h{place} h{(place + step) % places} {10 + step}" for place in range(places) for step in (1, 7, 31))

    def star(places):
        return (f"0,{place} 5" for place in range(1, places))

    yield Feature("read matrix: cells", 600000,
                  lambda size: multicast(1000, publications=1, latency="matrix(m.txt, ms, rtt)"),
                  files={"m.txt": square})
    for pairs, size in (ring, 150), (star, 2000):
        yield Feature(f"read pairs of a {pairs.__name__}: places", size,
                      lambda size: multicast(20, latency="matrix(m.pairs, ms, rtt)"), files={"m.pairs": pairs})


def traces():
    def events(lines):
        return (f"{time},m{time % 1000},{'down' if time // 1000 % 2 else 'up'}" for time in range(lines))

    yield Feature("read trace: lines", 100000,
                  lambda size: multicast(1000, more="[failure f];kind=churn;trace=t.csv;unit=ms"),
                  files={"t.csv": events})


def node_tables():
    def racks(rows):
        return ["name,rack", *(f"h{row},r{row // 20}" for row in range(rows))]

    def listed_hosts(size):
        hosts = "|".join(f"h{row}x{'*' if row % 10 else ''}" for row in range(0, size, 5))
        return multicast(0, "chain;node-table=t.csv", more=f"[nodes x];members=where(host = {hosts})")

    def listed_cuts(size):
        cuts = ",".join(f"{node}..{node + 1}-{node + 2}..{node + 3}" for node in range(1, size - 3, 50))
        return multicast(0, "chain;node-table=t.csv", more=f"[failure f];kind=link-cut;links={cuts}")

    def all_columns(size):
        return multicast(0, "file;path=links.csv;node-table=t.csv;weights=column(stake)", publications=1,
                         latency="matrix(m.csv, ms, one-way)",
                         network="upload=column(upload, Mbit/s);placement=column(region);sites=column(stake)",
                         more="[record];stretch=no;[nodes x];members=where(role = r1)")

    yield Feature("read node table: rows", 20000,
                  partial(multicast, overlay=MESH + ";node-table=n.csv", publications=1, more=CRASH),
                  files={"n.csv": racks})

    hosts = {"t.csv": partial(binary_tree, "host\nh0x", "h{node}x", "")}
    yield Feature("check: listed hosts", 20000, listed_hosts, ["banyan check s.ini"], hosts)
    yield Feature("check: listed cuts", 5000, listed_cuts, ["banyan check s.ini"], hosts)

    yield Feature("read columns of a node table: rows", 10000, all_columns, files={
        "t.csv": partial(binary_tree, "host,region,role,upload,stake\nh0,p0,r0,1,0",
                         "h{node},p{place},r{side},{node},{tenth}", ""),
        "links.csv": partial(binary_tree, "from,to", "h{node},h{parent}", ""),
        "m.csv": lambda size: [",p0,p1,p2", "p0,0,40,9", "p1,40,0,9", "p2,9,9,0"],
    })


FEATURES = [*graphs(), *matrices(), *traces(), *node_tables()]
