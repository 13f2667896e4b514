# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan worst` against exhaustive search, and on overlays whose weak spots are known."""
import itertools
import random
import re

from lab import IDLE, SLOW, ask, banyan, check, end, equal, run, says, text, write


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
says(0, "100.0 92.2 51.7 node ", "the table", "worst", tree, "--crash", 1)
says(0, "a worse one may exist", "a search says that it is one", "worst", tree, "--crash", 1, "--runs", 10)
with open("results/s-worst/worst.svg", encoding="utf-8") as picture:
    check("<svg" in picture.read(), "the overlay is drawn")
equal(ask("worst", tree, "--cut", 3, "-j", 1), ask("worst", tree, "--cut", 3, "-j", 2), "equal with 1 and 2 workers")
live = scenario("kind = hyparview\nnodes = 40", "start = 5 s\n")
found = worst(live, "--crash", 6, "--runs", 15)
with open(live, "a", encoding="utf-8") as longer:
    longer.write(found["section"])
equal(run(live)("SELECT value FROM metric WHERE name = 'delivery_ratio'"), [(found["delivery_ratio"],)],
      "on a live overlay, the section repeats it too")

# Node 1 of this tree has 12 nodes below it, which miss the first publications until they have a new parent.
repaired = write("repaired.ini", "[network]\nlatency = 10 ms\n[overlay]\nkind = kary-tree\nnodes = 40\narity = 3\n"
                 "[protocol]\nkind = tree\nrepair = grandparent\n[workload news]\nkind = publish\npublications = 10\n"
                 "start = 10 s\n")
found = worst(repaired, "--crash", 1)
check(found == worst(repaired, "--crash", 1, "--at", "10s") and found["delivery_ratio"] < 0.9 and found["weak_spot"],
      "a crash that can be repaired happens at the first publication", found)
check("at = 0 s" in worst(repaired, "--crash", 1, "--set", "protocol.repair=none")["section"], "and else at 0 s")

# All nodes of a complete overlay are alike; with the fanout 2, x = 1 - exp(-2 * 47 / 49 * x) gives 77 %.
GOSSIP = ("[network]\nlatency = 10 ms\n[overlay]\n{}\n[protocol]\nkind = gossip\nfanout = {}\n[workload news]\n"
          "kind = publish\npublications = 1\n")
luck = write("luck.ini", GOSSIP.format("kind = complete\nnodes = 50", 2))
found = worst(luck, "--crash", 2)
check(found["delivery_ratio"] < 0.3 and abs(found["confirmed"] - 0.77) < 0.08 and not found["weak_spot"],
      "new seeds of the protocol show that the worst crashes were bad luck", found)
says(0, "may be due to chance", "and the answer says so", "worst", luck, "--crash", 2)
write("links.edgelist", "".join(f"{a} {b}\n" for a, b in itertools.combinations(range(19), 2) if b <= 9 or a >= 9))
found = worst(write("joint.ini", GOSSIP.format("kind = file\npath = links.edgelist", 4)), "--crash", 1)
check(found["nodes"] == [9] and 0.4 < found["confirmed"] <= 8 / 17 and found["weak_spot"],
      "the node between two cliques stays a weak spot", found)
three = write("three.ini", GOSSIP.format("kind = complete\nnodes = 20", 2) + "[variant gossip]\nprotocol.fanout = 2\n"
              "[variant ring]\noverlay.kind = ring\n[variant chain]\noverlay.kind = chain\n")
check(re.search("^gossip .* may be due to chance", text("worst", three, "--crash", 1), re.M), "also among variants")
says(0, "the failure 'worst' met no publication", "crashes that come too late get a note", "worst",
     scenario("kind = chain\nnodes = 4"), "--crash", 1, "--at", "3s")

# Publications are due each second from 0 s until 10 s after the crash, which cuts the chain behind the source.
unwritten = write("unwritten.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\n"
                  "nodes = 4\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
found = worst(unwritten, "--crash", 1, "--at", "14.5s")
check(abs(found["delivery_ratio"] - 15 * 3 / (15 * 3 + 10 * 2)) < 1e-9, "--at lengthens an unwritten stream", found)
check(" 25 publications" in text("worst", unwritten, "--crash", 1, "--at", "14.5s"), "and the set-up has that length")
equal(banyan("worst", repaired, "--crash", 1).stderr, "", "but not those at the first publication")
says(2, "a receiver must stay up", "too many crashes", "worst", scenario("kind = ring\nnodes = 5"), "--crash", 4)
equal(ask("worst", "s.ini", "--crash", 1)["variants"][0].get("too_large"), 0, "JSON has too_large also if it is 0")
says(2, "either --crash K or --cut K", "no number of failures", "worst", "s.ini")
says(2, "has no publications", "a scenario without publications", "worst",
     write("idle.ini", IDLE), "--crash", 1)
end()
