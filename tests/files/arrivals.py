#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""arrivals.py PROGRAM: with `numbers = file`, a flood reaches each id of 200 random graphs at the time of Dijkstra's
shortest path.  Writes its files into the current directory, and prints the graphs with another result."""
import heapq
import json
import random
import sqlite3
import subprocess
import sys

GRAPHS = 200


def edge_list(ids, links):
    return "".join(f"{a} {b} {weight}\n" for a, b, weight in links)


def table(ids, links):
    return "source,target,weight\n" + "".join(f"{a},{b},{weight}\n" for a, b, weight in links)


def node_link(ids, links):
    return json.dumps({"nodes": [{"id": i} for i in ids],
                       "links": [{"source": a, "target": b, "weight": weight} for a, b, weight in links]})


def labelled_gml(ids, links):
    nodes = "".join(f'node [ id {i} label "city of {i}" ]\n' for i in ids)
    edges = "".join(f"edge [ source {a} target {b} weight {weight} ]\n" for a, b, weight in links)
    return f"graph [\n{nodes}{edges}]\n"


WRITERS = [("txt", edge_list), ("csv", table), ("json", node_link), ("gml", labelled_gml)]


def random_graph(number):
    """Returns the ids in random order, and the links.  The ids count from 0, from 1, or have gaps."""
    draw = random.Random(number)
    count = draw.randint(5, 25)
    ids = [range(count), range(1, count + 1), draw.sample(range(5_000_000_000), count)][number % 3]
    ids = draw.sample(list(ids), count)
    pairs = {(draw.randrange(i), i) for i in range(1, count)}
    pairs |= {tuple(sorted(draw.sample(range(count), 2))) for _ in range(count)}
    return ids, [(ids[a], ids[b], draw.randint(1, 99)) for a, b in sorted(pairs)]


def dijkstra(links, source):
    times, queue = {}, [(0, source)]
    while queue:
        time, node = heapq.heappop(queue)
        if node in times:
            continue
        times[node] = time
        for a, b, weight in links:
            if node in (a, b):
                heapq.heappush(queue, (time + weight, a + b - node))
    return {node: time for node, time in times.items() if node != source}


def main():
    scenario = ("[scenario]\nreplications = 1\n[record]\ndeliveries = yes\n[network]\nlatency = link(weight, ms)\n"
                "[overlay]\nkind = file\nnumbers = file\n[protocol]\nkind = flood\n"
                "[workload w]\nkind = publish\npublications = 1\n")
    expected = {}
    for number in range(GRAPHS):
        ids, links = random_graph(number)
        ending, writer = WRITERS[number % len(WRITERS)]
        with open(f"g{number}.{ending}", "w", encoding="utf-8") as out:
            out.write(writer(ids, links))
        named = number % 5 > 0
        scenario += f"[variant g{number}]\noverlay.path = g{number}.{ending}\n"
        scenario += f"workload.w.source = {ids[0]}\n" if named else ""
        expected[f"g{number}"] = dijkstra(links, ids[0] if named else min(ids))
    with open("numbers.ini", "w", encoding="utf-8") as out:
        out.write(scenario)
    subprocess.run([sys.argv[1], "run", "numbers.ini", "-j", "1", "-o", "all", "--format", "csv"], check=True,
                   stdout=subprocess.DEVNULL)
    found = {variant: {} for variant in expected}
    for variant, node, seconds in sqlite3.connect("all/results.db").execute(
            "SELECT variant, number, delivered_s - published_s FROM run JOIN delivery ON delivery.run = run.id "
            "JOIN node USING (run, node)"):
        found[variant][int(node)] = round(seconds * 1000, 6)
    wrong = [variant for variant in expected if found[variant] != expected[variant]]
    print(f"{len(expected) - len(wrong)} right, wrong: {wrong}")


if __name__ == "__main__":
    main()
