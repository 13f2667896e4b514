# SPDX-License-Identifier: GPL-3.0-or-later
"""The overlay k-out, against the distribution of its degrees and a search over all pairs."""
import itertools
import math
import random
from collections import Counter

from by_hand import expect, scenario
from lab import check, end, equal, run, says, write

K_OUT = "[workload w] publications = 1; [overlay] kind = k-out; "


def links(keys):
    return {frozenset(link) for link in run(scenario(K_OUT + keys), "-j", 1)("SELECT a, b FROM link")}


def degrees_follow_the_binomial(what, nodes, picks, pairs):
    """A node has its own picks, and each of the other nodes picks it with probability picks / (nodes - 1)."""
    degrees = Counter(node for pair in pairs for node in pair)
    counts = Counter(degrees.values())
    others, p = nodes - 1 - picks, picks / (nodes - 1)
    wanted = {picks + k: nodes * math.comb(others, k) * p ** k * (1 - p) ** (others - k) for k in range(30)}
    check(len(degrees) == nodes and set(counts) <= set(wanted) and
          all(abs(counts[degree] - mean) < 4 * math.sqrt(mean) + 1 for degree, mean in wanted.items()), what, counts)

    lower_half = sum(degrees[node] for node in range(nodes // 2))
    check(abs(lower_half - len(pairs)) < 2 * math.sqrt(nodes * picks), "and low numbers are not preferred", lower_half)


degrees_follow_the_binomial("the degrees follow their closed form", 5000, 8, links("nodes = 5000; degree = 8"))
for ties in "by-number", "random":
    degrees_follow_the_binomial(f"among equal latencies, the nearest peers are random ones; ties = {ties}", 1000, 4,
                                links(f"nodes = 1000; degree = 4; nearest = 3; [scenario] ties = {ties}"))

NODES = 40
values = iter(random.Random(1).sample(range(1, 9000), NODES * NODES))
latency = [[next(values) * (a != b) for b in range(NODES)] for a in range(NODES)]
write("m.csv", "".join(",".join(map(str, row)) + "\n" for row in latency))
MATRIX = f"nodes = {NODES}; [network] latency = matrix(m.csv, us, one-way); placement = in-order; [overlay] "


def nearest(nodes, count):
    return {frozenset((a, b)) for a in nodes for b in sorted(set(nodes) - {a}, key=latency[a].__getitem__)[:count]}


equal(links(MATRIX + "degree = 3; nearest = 3"), nearest(range(NODES), 3), "the nearest peers are those of a search")
check(links(MATRIX + "degree = 5; nearest = 2") > nearest(range(NODES), 2), "the other picks are added to them")
equal(len(links(MATRIX + "degree = 39; nearest = 17")), math.comb(NODES, 2), "and never repeat them")
equal(links(MATRIX + "degree = 2; nearest = 2; [group g] members = 20..39; overlay = members; "
            "[workload w] group = g; source = 20"), nearest(range(20, 40), 2), "in a group, they are members")
inside = {link for link in links(MATRIX + "degree = 2; nearest = 2; by-site = yes; [nodes a] members = 0..19; "
                                 "[nodes b] members = 20..39; [network] sites = nodes(a), nodes(b); latency = 1 s; "
                                 "overrides = " + write("o.csv", "".join(
                                     f"{a}, {b}, {latency[a][b]} us, {latency[b][a]} us\n"
                                     for a, b in itertools.combinations(range(NODES), 2))))
          if min(link) >= 20}
equal(inside, nearest(range(20, 40), 2), "by site, they are in the site")
tree = links(MATRIX + "kind = shortest-path-tree; mesh = k-out; degree = 4; nearest = 4")
check(len(tree) == NODES - 1 and tree < nearest(range(NODES), 4), "a tree can span such a mesh", tree)

rows = run(scenario(K_OUT + MATRIX + "degree = 3; nearest = 3; [variant equal] network.latency = 1 ms; "
                    "[variant measured] network.loss = 0"), "-j", 1)
equal({frozenset(link) for link in rows("SELECT a, b FROM link JOIN run ON run = id WHERE variant = 'measured'")},
      nearest(range(NODES), 3), "a variant with another network has its own peers")

expect("two nodes that pick each other have one link", K_OUT + "nodes = 2; degree = 1; nearest = 1", messages=1)
for keys, remedy in (("nodes = 8; degree = 8", "a degree below"),
                     ("nodes = 9; degree = 2; nearest = 3", "at most nearest = 2"),
                     ("nodes = 20001; degree = 2; nearest = 1", "at most 20000 nodes")):
    says(2, remedy, f"refused: {keys}", "check", scenario(K_OUT + keys))
end()
