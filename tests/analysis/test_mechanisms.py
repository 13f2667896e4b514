# SPDX-License-Identifier: GPL-3.0-or-later
"""The misses by mechanism of `banyan why`, against the misses of `run`, NetworkX and formulas."""
import math
import random
import statistics
from typing import Any

import networkx as nx

from lab import SLOW, ask, check, end, equal, run, write


def scenario(overlay: str, protocol: str, more: str = "", network: str = "",
             workload: str = "publications = 3\ninterval = 1 s\nstart = 1 s", settings: str = "") -> str:
    return write("s.ini", f"[scenario]\nties = by-number\ncost-window = run\nreplications = 10\n{settings}\n"
                 f"[network]\nlatency = uniform(10 ms, 100 ms)\n{network}\n[overlay]\nkind = {overlay}\n"
                 f"[protocol]\nkind = {protocol}\n[workload w]\nkind = publish\n{workload}\n{more}\n")


def column(file: str) -> Any:
    return ask("why", file, "-j", 1)["mechanisms"][0]


def generated(draw: random.Random) -> str:
    overlay, protocol = draw.choice([
        ("kary-tree\narity = 3", "tree"), ("kary-tree\narity = 2", "tree\nrepair = grandparent\nrecover = yes"),
        ("random-regular\ndegree = 3", "flood"), ("random-regular\ndegree = 4", "tree\nrepair = root"),
        ("random-regular\ndegree = 4", "mesh-pull"), ("complete", "gossip\nfanout = 2"), ("hyparview", "plumtree"),
        ("cyclon", "gossip\nfanout = 3"), ("pastry", "scribe"), ("multi-tree\ntrees = 2\narity = 4", "tree")])
    failures = draw.sample([
        "crash\nfraction = 20 %\nat = 1.3 s", "churn\nsession = exponential(20 s)\ndowntime = exponential(2 s)",
        "partition\nfraction = 30 %\nat = 1.5 s\nuntil = 3 s", "pause\nfraction = 15 %\nat = 2 s",
        "free-rider\nfraction = 20 %"], draw.randint(1, 3))
    network = draw.choice(["", "loss = 10 %", "upload = 100 kbit/s\nqueue = 3 kB"])
    workload = draw.choice(["", "packets = 4\nneeded = 3", "source = random-up"])
    return scenario(f"{overlay}\nnodes = 24", protocol,
                    "".join(f"[failure f{i}]\nkind = {failure}\n" for i, failure in enumerate(failures)), network,
                    f"publications = 6\ninterval = 400 ms\nstart = 1 s\nsize = 1 kB\n{workload}",
                    "settle = 10 s\n" + draw.choice(["", "deadline = 300 ms", "drain = 100 ms"]))


def classes_add_up() -> None:
    seen: set[str] = set()
    for seed in range(30):
        file = generated(random.Random(seed))
        runs = column(file)["runs"]
        stored = run(file, "-j", 1)("SELECT replication, denominator, denominator - numerator FROM outcome "
                                    "WHERE metric = 'delivery_ratio' AND denominator > 0 ORDER BY 1")
        equal([(one["replication"], one["expected"], sum(one["missed"].values())) for one in runs], stored,
              f"scenario {seed}: the classes add up to the misses of each run")
        seen |= {kind for one in runs for kind, count in one["missed"].items() if count}
    equal(len(seen), 10, "these scenarios have all ten classes")


def longer_drain() -> None:
    """The last of 30 nodes in a chain is reached after 29 s, long after the first drain of `auto`."""
    file = write("slow.ini", "[scenario]\nties = by-number\ncost-window = run\nreplications = 10\ndrain = auto\n"
                 "[network]\nlatency = 1 s\n[overlay]\nkind = chain\nnodes = 30\n[protocol]\nkind = flood\n"
                 "[workload w]\nkind = publish\npublications = 1\n[failure c]\nkind = crash\nnodes = 27\n")
    check(run(file)("SELECT min(tries) FROM run_length")[0][0] > 1, "drain = auto repeats a slow chain")
    for source in file, "out":
        missed = column(source)["runs"][0]["missed"]
        equal({kind: count for kind, count in missed.items() if count}, {"no_path": 2}, f"{source}: so does the table")


def unreachable(graph: Any, events: list[tuple[str, int, int]], far: set[int]) -> tuple[int, int]:
    """Returns the numbers of the live nodes that have no path from node 0, and of those beyond the partition."""
    left = graph.copy()
    left.remove_edges_from(link for kind, a, b in events if kind == "cut" for link in ((a, b), (b, a)))
    left.remove_nodes_from(a for kind, a, _ in events if kind == "down")
    partitioned = len(far & set(left))
    left.remove_nodes_from(far)
    return len(left) - 1 - len(nx.descendants(left, 0)), partitioned


def equals_networkx(name: str, graph: Any, protocol: str, far: set[int], keys: str = "") -> None:
    nx.write_edgelist(graph, "g.edgelist", data=False)
    failures = "[failure c]\nkind = crash\nat = 0 s\nfraction = 25 %\n[failure l]\nkind = link-cut\nfraction = 5 %\n"
    if far:
        failures += f"[failure p]\nkind = partition\nnodes = {min(far)}..{max(far)}\nat = 0 s\n"

    file = scenario(f"file\npath = g.edgelist\n{keys}", protocol, failures)
    rows = run(file, "-j", 1)
    events = "SELECT kind, node, other FROM event JOIN run ON run.id = event.run WHERE replication = ?"
    wanted = [tuple(3 * count for count in unreachable(graph, rows(events, i), far)) for i in range(10)]
    got = [(one["missed"]["no_path"], one["missed"]["partition"]) for one in column(file)["runs"]]
    check(got == wanted and any(lacking for lacking, _ in wanted),
          f"{name}, {' '.join(protocol.split())}, {len(far)} partitioned: ten runs equal NetworkX", f"{got}\n{wanted}")


def paths() -> None:
    graphs = {"regular": nx.random_regular_graph(3, 130, 1), "hubs": nx.barabasi_albert_graph(130, 2, 1),
              "tree": nx.balanced_tree(3, 4)}
    for name, graph in graphs.items():
        for protocol in "flood", "tree", "gossip\nfanout = 2":
            for far in set(), set(range(100, 121)):
                equals_networkx(name, graph, protocol, far)

    arrows = nx.gnm_random_graph(130, 390, 1, directed=True)
    arrows.add_edges_from((node, (node + 1) % 130) for node in range(130))
    equals_networkx("regular", graphs["regular"], "tree\nrepair = neighbor", set())
    for protocol in "flood", "tree\nrepair = neighbor":
        equals_networkx("directed", arrows, protocol, set(), "directed = yes")


def check_share(runs: list[Any], kind: str, wanted: float, what: str, slack: float = 0) -> None:
    """The mean share must lie within four standard errors, or within the relative `slack` of an approximation."""
    shares = [one["missed"][kind] / one["expected"] for one in runs]
    mean, error = statistics.mean(shares), statistics.stdev(shares) / math.sqrt(len(shares))
    check(abs(mean - wanted) <= max(4 * error, slack * wanted) < wanted / 3,
          f"{what}: {kind} is {100 * mean:.2f} % (formula {100 * wanted:.2f})", error)


def gossip() -> None:
    """The share z that is reached solves z = 1 - exp(-f (1 - loss) z).  No copy is sent to exp(-f z) of the nodes."""
    fanout, loss, reached = 4, 0.2, 1.0
    for _ in range(200):
        reached = 1 - math.exp(-fanout * (1 - loss) * reached)
    unsent = math.exp(-fanout * reached)

    runs = column(scenario("complete\nnodes = 1000", f"gossip\nfanout = {fanout}", network=f"loss = {loss}"))["runs"]
    survived = [one for one in runs if sum(one["missed"].values()) < 0.3 * one["expected"]]
    check_share(survived, "never_sent", unsent, "gossip with loss")
    check_share(survived, "lost", 1 - reached - unsent, "gossip with loss")


def lossy_trees() -> None:
    """A node at depth d is missed with the probability 1 - 0.98 ** d, whether it or an ancestor lost the copy."""
    stream = "publications = 50\ninterval = 1 s"
    ternary = column(scenario("kary-tree\narity = 3\nnodes = 121", "tree", "", "loss = 2 %", stream))
    check_share(ternary["runs"], "lost", sum(3 ** d * (1 - 0.98 ** d) for d in range(1, 5)) / 120, "a lossy tree")
    equal([kind for kind, share in ternary["shares"].items() if share], ["lost"], "and it has no other class")

    two_trees = scenario("multi-tree\ntrees = 2\narity = 4\nnodes = 121", "tree", "", "loss = 2 %", stream)
    shares = column(two_trees)["shares"]
    check(shares["lost"] > 0.85 * sum(shares.values()), "two trees that take turns also miss by loss", shares)


def repair_along_links() -> None:
    """Every node of a mesh with degree 6 keeps a path after three crashes, so its orphans only wait."""
    for at in "0 s", "5 s":
        shares = column(scenario("random-regular\ndegree = 6\nnodes = 60", "tree\nrepair = neighbor",
                                 f"[failure c]\nkind = crash\nat = {at}\ncount = 3", "",
                                 "publications = 40\ninterval = 500 ms", "settle = 2 s"))["shares"]
        check(shares["repairing"] > 0.95 * sum(shares.values()), f"repair = neighbor, crashes at {at}", shares)


def timeouts() -> None:
    """Node 1 crashes.  Its 39 descendants wait for the timeout, less half a heartbeat, and 0.2 s for the new parent."""
    for timeout in 1, 2, 4, 8:
        file = scenario("kary-tree\narity = 3\nnodes = 121",
                        f"tree\nrepair = grandparent\nmax-degree = 100\nheartbeat = 250 ms\ntimeout = {timeout} s",
                        "[failure c]\nkind = crash\nat = 5 s\nnodes = 1", "", "publications = 100\ninterval = 200 ms",
                        "" if SLOW else "settle = 2 s\ndrain = 2 s")
        check_share(column(file)["runs"], "repairing", 39 * (timeout + 0.075) / 20 / 119.25,
                    f"a timeout of {timeout} s", 0.03)


classes_add_up()
longer_drain()
paths()
gossip()
lossy_trees()
repair_along_links()
timeouts()
end()
