# SPDX-License-Identifier: GPL-3.0-or-later
"""A cell that lists several nodes gives a link for each.  A name with brackets or a comma stays one node."""
import json
import re

from by_hand import expect
from lab import end, equal, says, text, write

PEERS = {"a": ["b", "c"], "b": ["a", "c"], "c": ["a", "b"]}
TRIANGLE = (3, 3)


def size(path):
    shown = text("topology", path)
    return tuple(int(re.search(rf"^{what} +(\d+)", shown, re.MULTILINE)[1]) for what in ("nodes", "links"))


def records(node_key, peers_key, form=list):
    return write("net.json", json.dumps([{node_key: node, peers_key: form(peers)} for node, peers in PEERS.items()]))


equal(size(records("pubkey", "peers")), TRIANGLE, "a public key is an id")
equal(size(records("source", "target")), TRIANGLE, "a link with several targets")
equal(size(records("target", "source")), TRIANGLE, "a link with several sources")
says(2, "table(FILE, from =", "an unknown id gets the line to write", "topology", records("enr", "peers"))
equal(size("table(net.json, from = enr, to = peers)"), TRIANGLE, "that line works")
equal(size("table(net.json, from = peers, to = enr)"), TRIANGLE, "also in the other direction")
records("enr", "peers", lambda peers: [{"id": peer, "since": 5} for peer in peers])
equal(size("table(net.json, from = enr, to = peers)"), TRIANGLE, "peers as objects")

for form in "['{}', '{}']", "['{}' '{}']", "[{}, {}]", "{{{},{}}}", "{};{}", "{}|{}", "{}, {}", "{} {}":
    rows = "".join(f'{node},"{form.format(*peers)}"\n' for node, peers in PEERS.items())
    equal(size(write("net.csv", "source,target\n" + rows)), TRIANGLE, f"cells such as {form.format('b', 'c')}")

for what, rows, wanted in [
    ("an empty list keeps its node", '0,"[1, 2]"\n1,[2]\n7,[]\n', (4, 3)),
    ("the points of a grid", '"[0, 0]","[0, 1]"\n"[0, 1]","[1, 1]"\n', (3, 2)),
    ("a name with a comma", 'Paris,"Paris, Texas"\nRome,Paris\n', (3, 2)),
    ("a name with a blank", "York,New York\nLeeds,York\n", (3, 2)),
    ("a name of two other names", "Anna,Maria\nMaria,Anna Maria\n", (3, 2)),
    ("networks that are named after their routers", "a,a|b\nb,a|b\nb,b|c\nc,b|c\n", (5, 4)),
    ("a name in brackets", "ann,bob\nbob,[unknown user]\n", (3, 2)),
    ("another node's name in brackets", "ann,bob\nbob,[ann]\n", (3, 2)),
    ("points around a hub", 'hub,"[0, 1]"\nhub,"[1, 0]"\nhub,"[1, 1]"\n', (4, 3)),
    ("leaves around a hub", 'hub,"[a, b, c]"\n', (4, 3)),
    ("a list beside a single peer", 'a,"[b, c]"\nb,c\n', TRIANGLE),
    ("listed names with a hyphen", "n-1,[n-2 n-3]\nn-2,[n-3]\n", TRIANGLE),
    ("a missing list is no node", 'a,"[b, c]"\nb,null\nc,null\n', (3, 2)),
]:
    equal(size(write("net.csv", "source,target\n" + rows)), wanted, what)

equal(size(write("net.csv", "node,peers\na,b;c\nb,a;c\nc,a;b\n")), TRIANGLE, "the title peers is no node")
says(0, "'b;c' is read as one node", "a doubt gets a note", "topology",
     write("net.csv", "source,target\na,b;c\nb,d;e\n"))

grid = [{"source": [0, 0], "target": [0, 1]}, {"source": [0, 1], "target": [1, 1]}]
equal(size(write("net.json", json.dumps(grid))), (3, 2), "the points of a grid in JSON")

for what, links, wanted in [
    ("points at one end", [("hub", [0, 1]), ("hub", [1, 0]), ("hub", [1, 1])], (4, 3)),
    ("points around a numbered hub", [(0, [0, 1]), (0, [1, 0]), (0, [1, 1])], (4, 3)),
    ("a point as the hub", [("a", [0, 1, 2]), ("b", [0, 1, 2])], (3, 2)),
    ("a point with fractions", [(1, [-0.5, 2]), (2, [-0.5, 2])], (3, 2)),
    ("a point among names", [("a", "b"), ("b", [0, 1])], (3, 2)),
    ("pairs of words", [("hub", ["eu", "west"]), ("hub", ["us", "east"])], (3, 2)),
    ("numbered children", [("root", [1, 2]), (1, [3, 4]), (2, [5, 6])], (7, 6)),
    ("two feeds for each node", [("a", ["x", "y"]), ("b", ["x", "y"])], (4, 4)),
    ("numbered leaves", [("hub", [1, 2, 3])], (4, 3)),
    ("unequal lists of numbers", [("a", [1, 2]), ("b", [1, 2, 3])], (5, 5)),
    ("two lists of one node", [("a", ["b", "c"]), ("a", ["d", "e"]), ("b", ["c", "d"])], (5, 6)),
]:
    document = json.dumps([{"source": node, "target": other} for node, other in links])
    equal(size(write("net.json", document)), wanted, f"{what}, in JSON")
    rows = "".join(f'"{other}",{node}\n' for node, other in links)
    equal(size(write("net.csv", "source,target\n" + rows)), wanted, f"{what}, in a table")

write("net.csv", 'source,target,latency_ms\na,"[b, c]",10\nc,[d],30\n')
expect("each link has the values of its row",
       "[overlay] kind = file; path = net.csv; [network] latency = link(latency_ms, ms)",
       latency_mean_ms=(10 + 10 + 40) / 3)
end()
