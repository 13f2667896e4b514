# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan worst --domains` against an exhaustive search."""
import itertools
import math
from pathlib import Path

from by_hand import scenario
from lab import ask, check, end, equal, run, says, text, write

NODES = 60
RACK = [f"r{v * 7 % 20}" for v in range(NODES)]
write("hosts.csv", "name,rack\n" + "".join(f"h{v},{RACK[v]}\n" for v in range(NODES)))
BASE = f"[workload w] publications = 1; [network] sites = 5; [overlay] nodes = {NODES}; node-table = hosts.csv; "
TREE = BASE + "kind = kary-tree; arity = 2; "
MESH = BASE + "kind = random-regular; degree = 3; "
LABELS = {"column(rack)": [f"rack {rack}" for rack in RACK],
          "sites": [f"site {v // 12}" for v in range(NODES)],
          "10": [f"block {v // 6}" for v in range(NODES)]}


def victims(labels, chosen):
    return [v for v in range(1, NODES) if labels[v] in chosen]


def ratio(links, down):
    """A breadth-first search."""
    near = {v: [] for v in range(NODES)}
    for a, b in links:
        near[a].append(b)
        near[b].append(a)

    reached = [0]
    for node in reached:
        reached += [other for other in near[node] if other not in down and other not in reached]
    return (len(reached) - 1) / (NODES - 1 - len(down))


def worst(keys, *words):
    return ask("worst", scenario(keys), "-j", 1, *words)["variants"][0]


def repeats(keys, found):
    name = scenario(keys)
    with open(name, "a", encoding="utf-8") as file:
        file.write(found["section"])
    return run(name, "-j", 1)("SELECT value FROM metric WHERE name = 'delivery_ratio'") == [(found["delivery_ratio"],)]


for name, keys, domains, size, runs in (("tree", TREE, "column(rack)", 1, 300), ("tree", TREE, "sites", 2, 300),
                                        ("mesh", MESH, "10", 3, 300), ("mesh", MESH, "column(rack)", 2, 300),
                                        ("tree", TREE, "column(rack)", 3, 60), ("mesh", MESH, "column(rack)", 4, 150)):
    labels, what = LABELS[domains], f"{size} of {domains} in a {name}"
    links = run(scenario(keys), "-j", 1)("SELECT a, b FROM link")
    ratios = [ratio(links, victims(labels, chosen)) for chosen in itertools.combinations(set(labels), size)]
    found = worst(keys, "--crash", size, "--domains", domains, "--runs", runs)

    equal(found["tried_all"], len(ratios) < runs, f"{what}: all choices are tried if the runs suffice")
    check(math.isclose(found["delivery_ratio"], min(ratios)), f"{what}: as bad as an exhaustive search",
          f"{found['delivery_ratio']} against {min(ratios)}")
    equal((len(found["domains"]), found["nodes"]), (size, victims(labels, found["domains"])),
          f"{what}: the named domains crash, except the source")
    check(repeats(keys, found), f"{what}: the section repeats the result", found["section"])
    if found["tried_all"]:
        check(math.isclose(found["random"], sum(ratios) / len(ratios)), f"{what}: the mean of all choices")

for setting in ("[overlay] kind = hyparview; [protocol] kind = plumtree; [workload w] start = 20 s",
                "[overlay] kind = kary-tree; arity = 2; [protocol] kind = tree; repair = grandparent; "
                "over = connection"):
    found = worst(BASE + setting, "--crash", 1, "--domains", "sites", "--runs", 10)
    check(repeats(BASE + setting, found), f"the section repeats the result with {setting}", found["section"])

equal(worst(TREE, "--crash", 1, "--domains", "off"), worst(TREE, "--crash", 1), "--domains off searches for nodes")
check("site 0" in text("worst", scenario(TREE), "--crash", 1, "--domains", "sites"), "the screen names the domain")

for size in 1, 2, 3:
    names = worst(TREE, "--crash", size, "--domains", "sites")["domains"]
    text("worst", "s.ini", "--crash", size, "--domains", "sites", "-j", 1, "-o", "drawn")
    picture = Path("drawn/worst.svg").read_text(encoding="utf-8").replace("\xa0", " ")
    equal(f"the worst ({', '.join(names)})" in picture, size <= 2, f"the title has room for two names, of {size}")

for words, part in ((("--crash", 1, "--domains", "column(rak)"), "'rack'"),
                    (("--crash", 1, "--domains", "rack"), "column("),
                    (("--crash", 1, "--domains", 61), "1 to 60"),
                    (("--crash", 5, "--domains", "sites"), "in 5 sites"),
                    (("--cut", 1, "--domains", "sites"), "use --crash")):
    says(2, part, f"{words} is refused", "worst", scenario(TREE), *words)
says(2, "has no sites", "sites need the key", "worst", scenario(""), "--crash", 1, "--domains", "sites")
end()
