# SPDX-License-Identifier: GPL-3.0-or-later
"""A graph file is read as it was written, or Banyan says so.

Random graphs are written with one row per node, in each form of a list.  If the file confirms its lists, by the title
`peers` or by a row for each node, the graph must come back.  Otherwise a note can say that a cell is one node; then its
remedy must work.  SEED in the environment chooses other graphs."""
import csv
import itertools
import json
import os
import random
import re

from lab import SLOW, banyan, check, end, write
from read_back import graph_of, read_back

rng = random.Random(int(os.environ.get("SEED", 1)))

NAMES = {
    "numbers": list(range(12)),
    "hundreds": [100 * i for i in range(12)],
    "letters": list("abcdefghijkl"),
    "addresses": [f"10.0.{i % 3}.{i}:30303" for i in range(12)],
    "blanks": ["New York", "San Jose", "Rio de Janeiro", "São Paulo", "Cape Town", "Hong Kong", "St. John's",
               "Tel Aviv", "La Paz", "Den Haag", "San Juan", "New Delhi"],
    "commas": [f"{city}, {state}" for city in ("Paris", "Rome", "Troy") for state in ("TX", "NY", "OH", "GA")],
    "points": list(itertools.product(range(3), range(4))),
}
PLAIN = ("numbers", "hundreds", "letters", "addresses")
TEXTS = (*PLAIN, "blanks", "commas")


def scalar(peer):
    return f"np.int64({peer})" if isinstance(peer, int) else f"np.str_({peer!r})"


def postgres(peers):
    items = (json.dumps(peer, ensure_ascii=False) if " " in str(peer) else str(peer) for peer in peers)
    return "{" + ",".join(items) + "}"


def python_set(peers):
    return "{" + ", ".join(map(repr, peers)) + "}" if peers else "set()"


def groups(peers):
    return [peers[:1], peers[1:]]


def joined(separator):
    return lambda peers: separator.join(map(str, peers))


# Each form, and the names that it can hold without a doubt.
ENCLOSED = {
    "list": (repr, NAMES),
    "tuple": (lambda peers: repr(tuple(peers)), TEXTS),
    "set": (python_set, NAMES),
    "frozenset": (lambda peers: f"frozenset({python_set(peers)})" if peers else "frozenset()", TEXTS),
    "dict": (lambda peers: repr(dict.fromkeys(peers, 1.5)), NAMES),
    "dict of dicts": (lambda peers: repr({peer: {"weight": 2, "via": "a, b"} for peer in peers}), TEXTS),
    "dict of lists": (lambda peers: repr({"in": peers[:1], "out": peers[1:]}), TEXTS),
    "keys": (lambda peers: repr(dict.fromkeys(peers).keys()), TEXTS),
    "pairs": (lambda peers: repr([(peer, 2.5) for peer in peers]), TEXTS),
    "items": (lambda peers: repr([(peer, {"weight": 2}) for peer in peers]), TEXTS),
    "nested lists": (lambda peers: repr(groups(peers)), TEXTS),
    "list of sets": (lambda peers: f"[{', '.join(map(python_set, groups(peers)))}]", TEXTS),
    "NumPy scalars": (lambda peers: f"[{', '.join(map(scalar, peers))}]", TEXTS),
    "NumPy dict": (lambda peers: "{" + ", ".join(f"{scalar(peer)}: np.float64(1.5)" for peer in peers) + "}", TEXTS),
    "NumPy array": (lambda peers: f"[{' '.join(f'{peer!r:>2}' for peer in peers)}]", TEXTS),
    "NumPy array in lines": (lambda peers: "[" + "\n ".join(map(repr, peers)) + "]", TEXTS),
    "NumPy fractions": (lambda peers: f"[{' '.join(f'{peer}.' for peer in peers)}]", ("numbers",)),
    "NumPy repr": (lambda peers: f"array({peers!r}, dtype=object)", TEXTS),
    "JSON": (json.dumps, TEXTS),
    "JSON in lines": (lambda peers: json.dumps(peers, indent=1), TEXTS),
    "JSON object": (lambda peers: json.dumps(dict.fromkeys(peers, 5), separators=(",", ":")), TEXTS),
    "JSON objects": (lambda peers: json.dumps([{"since": 5, "id": peer} for peer in peers]), TEXTS),
    "JSON of a join": (lambda peers: json.dumps(peers or [None]), TEXTS),
    "PostgreSQL": (postgres, TEXTS),
    "PostgreSQL of a join": (lambda peers: postgres(peers or ["NULL"]), TEXTS),
    "PostgreSQL in two dimensions": (lambda peers: "{" + ",".join(postgres([peer]) for peer in peers) + "}", TEXTS),
    "typed": (lambda peers: f"[{joined(', ')(peers)}]", (*PLAIN, "blanks")),
}
BARE = {
    "commas": (joined(","), (*PLAIN, "blanks")),
    "commas and blanks": (joined(", "), (*PLAIN, "blanks")),
    "semicolons": (joined(";"), NAMES),
    "bars": (joined("|"), TEXTS),
    "line ends": (joined("\n"), TEXTS),
    "line ends of Windows": (joined("\r\n"), TEXTS),
}
DOCUMENTS = {
    "document": (list, TEXTS),
    "nested document": (groups, TEXTS),
    "document of a join": (lambda peers: peers or [None], TEXTS),
}
FORMS = {**ENCLOSED, **BARE, **DOCUMENTS}


def random_peers(names, has_all_rows):
    """A tree with further links.  The first node has two peers, and one of them has a row."""
    nodes = rng.sample(names, rng.randint(4, len(names)))
    peers = {node: [] for node in nodes}
    for i, node in enumerate(nodes[1:], 1):
        peers[nodes[0] if i < 3 else rng.choice(nodes[:i])].append(node)
    for _ in range(rng.choice((0, 2, 20))):
        node, peer = rng.sample(nodes, 2)
        if peer not in peers[node]:
            peers[node].append(peer)

    rng.shuffle(order := list(nodes))
    return {node: peers[node] for node in order if has_all_rows or peers[node] or node == nodes[1]}


def write_rows(form, peers, titles, layout):
    order, delimiter = layout
    writer = FORMS[form][0]
    rows = [{titles[0]: node, titles[1]: writer(peers[node]), "region": "eu", "delay": 1.5 + i}
            for i, node in enumerate(peers)]
    columns = [(*titles, "region", "delay")[i] for i in order]
    if form in DOCUMENTS:
        return write("net.json", json.dumps([{title: row[title] for title in columns} for row in rows]))

    path = "net.tsv" if delimiter == "\t" else "net.csv"
    with open(path, "w", encoding="utf-8", newline="") as file:
        table = csv.DictWriter(file, columns, delimiter=delimiter, extrasaction="ignore")
        table.writeheader()
        table.writerows(rows)
    return path


def check_graph(form, names):
    has_all_rows = rng.random() < 0.5
    peers = random_peers(NAMES[names], has_all_rows)
    wanted = graph_of(peers)
    titles = rng.choice([("source", "target"), ("from", "to"), ("node", "peers"),
                         ("host", "neighbors"), ("id", "peers")])
    order = [0, 1] if rng.random() < 0.4 else rng.sample(range(4), 4)
    layout = order, rng.choice(",,;\t")

    path = write_rows(form, peers, titles, layout)
    found, said = read_back(path)
    is_confirmed = titles[1] in ("peers", "neighbors") or (has_all_rows and form not in BARE)
    if found != wanted and not is_confirmed and "is read as one node" in said and "peers" in said:
        path = write_rows(form, peers, (titles[0], "peers"), layout)
        found, said = read_back(path)

    outsiders = len(wanted.nodes) - len(peers)
    counted = re.search(r"(\d+) nodes? (?:is|are) named only as a peer", said)
    shown = banyan("topology", path).stdout.split()[:4]
    with open(path, encoding="utf-8") as file:
        check(found == wanted and (int(counted[1]) if counted else 0) == outsiders and
              shown == ["nodes", str(len(wanted.nodes)), "links", str(len(wanted.links))],
              f"{form}, with {names}, under {titles[1]}", f"{file.read()}\n{said}\n{found}\n{shown}")


for form, (_, families) in FORMS.items():
    for names in list(families) * 3 if SLOW else rng.sample(list(families), min(2, len(families))):
        check_graph(form, names)
end()
