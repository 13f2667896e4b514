# SPDX-License-Identifier: GPL-3.0-or-later
"""The automatic end loses no deliveries in silence: on generated scenarios, drain = auto delivers what a very long
drain delivers, or a note says that the run may have ended too early."""
import random

from lab import SLOW, banyan, check, end, query, write

TOLERANCE = 0.005  # the automatic end ignores 0.25 % of the deliveries
MESHES = ["kind = random-regular\ndegree = 4", "kind = barabasi-albert\nedges = 1", "kind = complete", "kind = ring",
          "kind = complete\nby-site = yes", "kind = random-regular\ndegree = 6\nby-site = yes", "kind = star",
          "kind = kary-tree\narity = 16", "kind = hyparview", "kind = cyclon"]
TREES = ["kind = kary-tree\narity = 3", "kind = random-tree", "kind = chain", "kind = random-regular\ndegree = 4"]
TREE_PROTOCOLS = ["kind = tree\nrecover = yes", "kind = tree\nrepair = grandparent\nrecover = yes", "kind = tree-mesh"]
MESH_PROTOCOLS = ["kind = flood", "kind = mesh-pull", "kind = plumtree", "kind = gossipsub", "kind = managed-flood",
                  "kind = rumour", "kind = rumour\nmode = pull", "kind = rumour\nmode = pull\nk = 100"]
GOSSIP_MODES = ["mode = pull", "mode = push-pull", "mode = anti-entropy", "infect = forever",
                "infect = forever\nrounds = 50"]
GOSSIP_KEYS = ["", "", "", "other-sites = 0.1 %", "clock = poisson", "clock = synchronous", "round-bytes = 2 kB",
               "keep = 3", "interval = 3 s"]
FAILURES = ["", "", "kind = crash\nfraction = 15 %\nat = 1 s", "kind = mute\nfraction = 20 %",
            "kind = crash\nfraction = 20 %\nat = {at} s\nrecover-after = 30 s",
            "kind = partition\nfraction = 30 %\nat = 1 s",
            "kind = partition\nfraction = 30 %\nat = {at} s\nrecover-after = 30 s",
            "kind = pause\nnodes = 1\nat = {at} s\nrecover-after = 30 s"]


def draw(rng):
    family = rng.choice(["tree", "mesh", "gossip", "gossip", "gossip"])
    if family == "gossip":
        protocol = f"kind = gossip\nfanout = {rng.choice([1, 1, 2])}\n"
        protocol += f"{rng.choice(GOSSIP_MODES)}\n{rng.choice(GOSSIP_KEYS)}"
    else:
        protocol = rng.choice(TREE_PROTOCOLS if family == "tree" else MESH_PROTOCOLS)

    failure = rng.choice(FAILURES).format(at=rng.choice([1, 8]))
    return ("[scenario]\nreplications = 1\n[record]\nseries = no\n"
            f"[network]\nlatency = uniform(10 ms, 100 ms)\naccess = 1 ms\nsites = 2\n"
            f"loss = {rng.choice([0, 0, 10])} %\n"
            f"[overlay]\nnodes = {rng.choice([20, 40, 60])}\n{rng.choice(TREES if family == 'tree' else MESHES)}\n"
            f"[protocol]\n{protocol}\n"
            f"[workload w]\nkind = publish\npublications = {rng.choice([1, 1, 5])}\ninterval = 200 ms\n"
            + ("" if family == "tree" else f"source = {rng.choice([0, 7])}\n")
            + (f"[failure f]\n{failure}\n" if failure else ""))


def draw_lossy_tree(rng):
    """Rare events need loss and depth, which draw() seldom combines."""
    protocols = [*TREE_PROTOCOLS[1:], "kind = tree-mesh\nrepair = grandparent",
                 "kind = tree\nrepair = root\nrecover = yes\nrecover-last = no"]
    failure = rng.choice(FAILURES).format(at=rng.choice([1, 8]))
    return ("[scenario]\nreplications = 1\n[record]\nseries = no\n"
            f"[network]\nlatency = uniform(10 ms, 100 ms)\nloss = {rng.choice([10, 15])} %\n"
            f"[overlay]\nnodes = {rng.choice([20, 30])}\n{rng.choice(TREES[1:3])}\n"
            f"[protocol]\n{rng.choice(protocols)}\n"
            f"[workload w]\nkind = publish\npublications = 1\nsource = {rng.choice([0, 7])}\n"
            + (f"[failure f]\n{failure}\n" if failure else ""))


def outcome(text, *words):
    """Returns the delivery ratio and whether a note doubts the end, or None if the scenario is refused."""
    if banyan("run", write("s.ini", text), "-o", "out", "--fresh", "--format", "none", "-j", 1, *words).returncode:
        return None

    rows = query("out")
    ratio = rows("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0]
    return ratio, any("too early" in remark for remark, in rows("SELECT text FROM remark"))


rng = random.Random(1)
scenarios = [draw(rng) for _ in range(1000 if SLOW else 60)]
scenarios += [draw_lossy_tree(rng) for _ in range(300 if SLOW else 20)]
tried = 0
for number, scenario in enumerate(scenarios):
    found = outcome(scenario)
    if not found:
        continue

    tried += 1
    ratio, has_note = found
    longer = ratio if ratio == 1 or has_note else outcome(scenario, "--set=scenario.drain=1000s")[0]
    check(longer - ratio <= TOLERANCE, f"scenario {number}",
          f"{ratio} with drain = auto, {longer} with 1000 s\n{scenario}")

check(tried >= 0.6 * len(scenarios), "most scenarios are valid", tried)
end()
