# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan worst` against exhaustive search, and on overlays whose weak spots are known."""
import itertools
import random

from lab import IDLE, SLOW, ask, check, end, equal, run, says, write


def regular(nodes, degree, draw):
    """Returns the links of a random regular graph on these nodes: a ring with chords, shuffled by exchanges."""
    count = len(nodes)
    links = [(nodes[i], nodes[(i + k) % count]) for i in range(count) for k in range(1, degree // 2 + 1)]
    links += [(nodes[i], nodes[i + count // 2]) for i in range(count // 2 * (degree % 2))]
    present = {frozenset(link) for link in links}
    for _ in range(20 * len(links)):
        i, k = draw.sample(range(len(links)), 2)
        (a, b), (c, d) = links[i], draw.sample(links[k], 2)
        new = {frozenset((a, c)), frozenset((b, d))}
        if len({a, b, c, d}) == 4 and not new & present:
            present = (present - {frozenset((a, b)), frozenset((c, d))}) | new
            links[i], links[k] = (a, c), (b, d)
    return links


def scenario(overlay, more=""):
    return write("s.ini", f"[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
                 f"[overlay]\n{overlay}\n"
                 f"[protocol]\nkind = flood\n[workload news]\nkind = publish\npublications = 1\n{more}")


def from_links(links):
    write("links.edgelist", "".join(f"{a} {b}\n" for a, b in links))
    return scenario("kind = file\npath = links.edgelist")


def ratio(links, crashed):
    near = {}
    for a, b in links:
        near.setdefault(a, []).append(b)
        near.setdefault(b, []).append(a)
    reached = [0]
    for node in reached:
        reached += [other for other in near[node] if other not in crashed and other not in reached]
    return (len(reached) - 1) / (len(near) - 1 - len(crashed))


def worst(*words):
    return ask("worst", *words)["variants"][0]


graphs = 20 if SLOW else 3
for size in 1, 2, 3:
    right = 0
    for seed in range(graphs):
        file = scenario(f"kind = random-regular\nnodes = 30\ndegree = 3\nseed = {seed}")
        links = run(file)("SELECT a, b FROM link")
        found = worst(file, "--crash", size)
        least = min(ratio(links, crashed) for crashed in itertools.combinations(range(1, 30), size))
        as_bad = abs(found["delivery_ratio"] - least) < 1e-9 and ratio(links, found["nodes"]) == least
        right += as_bad and found["runs"] <= 300
    check(right >= 0.9 * graphs, f"{size} crashes: as bad as exhaustive search in {right} of {graphs} graphs")

draw = random.Random(1)
joints = [1000, 1001, 1002]
halves = regular(range(500), 8, draw) + regular(range(500, 1000), 8, draw)
bridges = [(joint, start + node) for joint in joints for start in (0, 500) for node in draw.sample(range(1, 500), 4)]
file = from_links(sorted(halves + bridges))
found = worst(file, "--crash", 3, "--runs", 40)
equal((found["nodes"], found["delivery_ratio"], found["tried_all"]), (joints, 499 / 999, False),
      "the three nodes that join two halves")
check(found["random"] > 0.99, "three random crashes do no harm", found)
with open(file, "a", encoding="utf-8") as longer:
    longer.write(found["section"])
equal(run(file)("SELECT value FROM metric WHERE name = 'delivery_ratio'"), [(499 / 999,)], "the section repeats it")
equal(worst(from_links(sorted(halves + [(7, 700), (300, 801)])), "--cut", 2, "--runs", 20)["links"],
      [[7, 700], [300, 801]],
      "the two links that join two halves")

# A full binary tree of 31 nodes: a child of the root has 14 nodes below it, so 15 of the other 29 are reached.
tree = scenario("kind = kary-tree\narity = 2\nnodes = 31")
found = worst(tree, "--crash", 1)
equal((found["delivery_ratio"], found["tried_all"]), (15 / 29, True), "one crash in a tree")
below = 2 * 14 + 4 * 6 + 8 * 2
check(abs(found["random"] - (1 - below / 30 / 29)) < 1e-12, "the mean of all single crashes", found)
says(0, "With the worst crash, a publication reaches 52 %", "the sentence", "worst", tree, "--crash", 1)
says(0, "the worst that was found", "a search says that it is one", "worst", tree, "--crash", 3)
with open("results/s-worst/worst.svg", encoding="utf-8") as picture:
    check("<svg" in picture.read(), "the overlay is drawn")
equal(ask("worst", tree, "--cut", 3, "-j", 1), ask("worst", tree, "--cut", 3, "-j", 2), "equal with 1 and 2 workers")
live = scenario("kind = hyparview\nnodes = 40", "start = 5 s\n")
found = worst(live, "--crash", 6, "--runs", 15)
with open(live, "a", encoding="utf-8") as longer:
    longer.write(found["section"])
equal(run(live)("SELECT value FROM metric WHERE name = 'delivery_ratio'"), [(found["delivery_ratio"],)],
      "on a live overlay, the section repeats it too")
says(2, "a receiver must stay up", "too many crashes", "worst", scenario("kind = ring\nnodes = 5"), "--crash", 4)
says(2, "either --crash K or --cut K", "no number of failures", "worst", "s.ini")
says(2, "has no publications", "a scenario without publications", "worst",
     write("idle.ini", IDLE), "--crash", 1)
end()
