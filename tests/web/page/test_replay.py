# SPDX-License-Identifier: GPL-3.0-or-later
"""The replay shows a publication that the failure harms, and says of each node only what applies to it."""
import json
import re
from pathlib import Path

from lab import check, end, equal, run, text, write

STREAM = ("[scenario];replications = 1;{};[network];latency = uniform(10 ms, 100 ms);[overlay];nodes = 60;"
          "[workload news];kind = publish;publications = 20;interval = 500 ms;")
MESH = "[variant {0}];overlay.kind = random-regular;overlay.degree = 4;protocol.kind = {0};"
TREE = "[variant tree];overlay.kind = kary-tree;overlay.arity = 3;protocol.kind = tree;"
REPAIR = "protocol.repair = grandparent;protocol.heartbeat = 250 ms;"
SPLIT = "[failure split];kind = partition;fraction = 30 %;at = 3 s;until = 7 s;"
LOSS = "[failure noise];kind = loss;loss = 45 %;at = 3 s;"


def spreads(scenario):
    run(write("s.ini", scenario.replace(";", "\n")), "-j", 1)
    page = Path(text("report", "out").strip()).read_text(encoding="utf-8")
    return json.loads(re.search(r'id="data">(.*?)</script>', page)[1])["spreads"]


def stories(spread):
    """Yields the path that the page shows for each missed node, and its reason."""
    why = spread["why"]
    for node, reason in enumerate(why["reason"]):
        path = [node]
        while why["parent"][path[0]] >= 0 and len(path) <= len(why["parent"]):
            path.insert(0, why["parent"][path[0]])
        if reason >= 0:
            yield path, why["reasons"][reason]


def named_links():
    for failure in SPLIT, LOSS:
        for spread in spreads(STREAM.format("") + failure + MESH.format("flood") + MESH.format("gossip") +
                              "protocol.fanout = 3;" + TREE + REPAIR):
            named = [(path, set(map(int, link.groups()))) for path, reason in stories(spread)
                     if (link := re.search(r"link (\d+)–(\d+)", reason))]
            beside = [(path, link) for path, link in named if path[0] or link not in map(set, zip(path, path[1:]))]
            check(named and not beside, "a link that is blamed lies on the path that is shown", beside)


def late_nodes():
    study = STREAM.format("deadline = 150 ms") + MESH.format("flood")
    late_anyway = set(spreads(study)[0]["late"])
    spread = spreads(study + SPLIT)[0]
    blames_split = {path[-1]: "split" in reason for path, reason in stories(spread) if "deadline" in reason}
    equal({node for node, blames in blames_split.items() if not blames}, late_anyway & set(blames_split),
          "a partition is blamed only for nodes that are in time without it")
    equal(set(blames_split.values()), {False, True}, "there are nodes of both sorts")


def harmed_publication():
    # Node 1 has 26 nodes below it, which find a new parent within 2 s.
    crash = "[failure f];kind = crash;nodes = 1;at = 3 s;"
    spread = spreads(STREAM.format("") + crash + TREE + REPAIR)[0]
    check(spread["due"] < 5000 and spread["at"].count(-1) > 20, "the replay shows the misses before a repair", spread)

    spread = spreads(STREAM.format("") + crash + "recover-after = 5 s;" + TREE + REPAIR + "protocol.recover = yes")[0]
    check(spread["due"] < 5000 and max(spread["at"]) > 800_000, "or the wait, if the tree recovers them", spread)
    equal([(node, spread["due"] + time > 8000) for node, time in spread.get("caught", [])], [(1, True)],
          "the node that was down catches up after its restart")


named_links()
late_nodes()
harmed_publication()
end()
