# SPDX-License-Identifier: GPL-3.0-or-later
"""Syntax that no reader knows never becomes nodes in silence.  SEED in the environment chooses other random files."""
import csv
import itertools
import json
import os
import pathlib
import random
import re

from by_hand import scenario
from lab import HERE, SLOW, banyan, check, end, says, write
from read_back import graph_of, read_back

NOTE = "probably not nodes"
rng = random.Random(int(os.environ.get("SEED", 1)))


def table(rows, delimiter=",", encoding="utf-8"):
    with open("net.csv", "w", encoding=encoding, newline="") as file:
        csv.writer(file, delimiter=delimiter).writerows(rows)
    return "net.csv"


def first_note(*words):
    done = banyan(*words)
    assert done.returncode == 0, done
    return next((line for line in (done.stderr + done.stdout).splitlines() if line.startswith("note")), "")


# ---- what programs write ----
RING = [("x", "y", "z"), ("y", "z", "x"), ("z", "x", "y")]
for form in ('c("%s", "%s")', "['%s',\xa0'%s']", "[‘%s’, ‘%s’]", "[b'%s', b'%s']", "[UUID('%s'), UUID('%s')]",
             "[IPv4Address('%s'), IPv4Address('%s')]", '{"(%s,5)","(%s,5)"}', "[0:1]={%s,%s}", "%s/%s",
             "defaultdict(<class 'int'>, {'%s': 1, '%s': 1})", "<StringArray>\n['%s', '%s']\nLength: 2, dtype: str",
             "【%s、%s】", "[%s ... %s]"):
    path = table([("node", "peers", "delay_ms"), *((a, form % (b, c), 5) for a, b, c in RING)])
    check(NOTE in first_note("topology", path), f"the first note is about {form!r}")

note = first_note("run", scenario("[overlay] kind = file; path = net.csv"), "--strict", "-j", 1)
check(NOTE in note and "'...'" in note and "lost items" in note, "also in a run, which --strict accepts", note)
said = read_back(table([("node", "peers"), *((a, f"{b}:5;{c}:7") for a, b, c in RING)]))[1]
check("only as a peer: 'y:5'" in said, "peers with a suffix are named", said)
found, said = read_back(table([(a, b) for a, b, _ in RING]))
check(found == graph_of({a: [b] for a, b, _ in RING}) and NOTE not in said, "one link per line is the remedy", said)

ROWS = [("node", "peers", "region"), *((a, f'c("{b}", "{c}")', "eu") for a, b, c in RING)]
for order in itertools.permutations(range(3)):
    path = table([[row[column] for column in order] for row in ROWS])
    for words in (), ("format=csv",):
        done = banyan("topology", path, *words)
        check(done.returncode == 2 or "one link per line" in done.stdout, f"with the columns {order} and {words}", done)

write("net.csv", "n1,n2,n3,n4\nn2,n3,n5\nn3,n4\nn4,n5,n1\nn6,n1\n")
says(0, "format = adjlist", "an adjacency list is noticed although a peer has no line", "topology", "net.csv")
says(0, "nodes 6 links 8", "and that format reads it", "topology", "net.csv", "format=adjlist")
said = read_back(write("net.csv", "node,peers,leader\na,b;c,a\nb,a;c,a\nc,a;b,a\n"))[1]
check("read as lists" in said and "adjlist" not in said, "a table with lists gets no such advice", said)

# ---- all readers ----
for name, content in {
    "g.edges": "a b\nb c\nc ...\n",
    "g.adjlist": "a b c\nb c ...\n",
    "g.dot": 'graph { a -- b -- "..." }',
    "g.json": json.dumps({"a": ["b", "..."], "b": []}),
    "g.graphml": '<graphml><graph><node id="a"/><node id="..."/><edge source="a" target="..."/></graph></graphml>',
    "hosts.csv": "host,region\na,eu\n...,...\nb,eu\n",
    "hosts.yaml": "hosts: [a, '...', b]\n",
}.items():
    note = first_note("topology", write(name, content))
    check(NOTE in note and "'...'" in note, f"{name} is checked", note)
for line in "links= 3", "links: 3":
    note = first_note("topology", write("g.edges", line + "\na b\nb c\nc a\n"))
    check(NOTE in note and f"'{line.split()[0]}'" in note and "with #" in note, f"'{line}' is no link", note)

TYPED = [row.split() for row in ("NODE 1 north 1", "NODE 2 middle 1", "NODE 3 south 2", "EDGE 1 2 10", "EDGE 2 3 15")]
for delimiter in ",;\t":
    note = first_note("topology", table(TYPED, delimiter))
    check(NOTE in note and "'NODE', 'EDGE'" in note, f"the types of rows are named, with {delimiter!r}", note)

CLUSTER = [f"e7d{i} 192.0.2.{i}:7000 master - 0 0 {i} connected {i}-99".split() for i in range(4)]
CLOSING = "vars currentEpoch 6 lastVoteEpoch 0".split()
for delimiter, padding in (" ", []), (";", [""] * 4):
    note = first_note("topology", table([*CLUSTER, CLOSING + padding], delimiter), "name=1")
    check(NOTE in note and "'vars' in line 5" in note, f"a closing line is named, with {delimiter!r}", note)
check(NOTE not in first_note("topology", table(CLUSTER), "name=1"), "removing it is the remedy")

LINKS = "source,target,kind,owner\na,b,fibre,x\nb,c,radio,y\nc,d,fibre,x\n"
says(0, "'rows' in line 5", "so is one below links", "topology", write("net.csv", LINKS + "rows,three\n"))
says(0, "'end' in line 5", "even if its word is part of a name", "topology",
     write("net.csv", LINKS.replace(",d,", ",backend,") + "end,here\n"))
says(0, "not nodes: '-'", "punctuation is no name", "topology", write("net.csv", "source,target\na,b\nb,-\n"))

HOSTS = [("host", "region", "role", "rack"), *((f"h{i}", "eu", "web", f"r{i}") for i in range(6))]
for last, is_noted in (("rows", "six", "", ""), True), (("h6", "eu", "", ""), False), (("h6", "", "", "r6"), False):
    for order in (0, 1, 2, 3), (3, 2, 1, 0), (0, 2, 3, 1):
        note = first_note("topology", table([[row[column] for column in order] for row in (*HOSTS, last)]))
        check((NOTE in note) == is_noted, f"the last row {last} with the columns {order}", note)
check(NOTE not in first_note("topology", table([*(row[:3] for row in HOSTS), ("h6", "us")])), "a field may be missing")

for name in "raw'x y'", "UUID(7)", "<Node 7>", "[7]", "'a":
    path = table([("source", "target"), ("a", "b"), ("b", "c"), ("c", name)])
    check(NOTE in first_note("topology", path), f"{name!r} is noticed as the only odd name")

for pad in "", "x":
    long = pad + "é" * 600
    for what, name, content in (("a suspect", "net.csv", f"source,target\n{long}[1],b\nb,c\n"),
                                ("the first link", "net.txt", f"{long} b\nb c\n"),
                                ("a peer", "net.csv", f"node,peers\na,b;{long}\nb,a\n"),
                                ("a weight", "net.edges", f"a b 1\nb c {long}{pad}\n")):
        said = read_back(write(name, content))[1]
        check("éé" in said and "\ufffd" not in said, f"{what} is cut between characters, after '{pad}'", said)

# ---- names that are right ----
check(NOTE not in read_back(write("net.csv", LINKS + "e,a,,\n"))[1], "a leaf with empty fields gets no note")
check(NOTE not in read_back(write("net.csv", LINKS + "d,e,,\ne,f,,\nleft,right,,\n"))[1],
      "nor does a short last row among many")
for links in "1,1-1 1,1-2 1-1,1-1-1", "lb,web web,db db,a db,b db,c lb,web-1 lb,web-2", \
        "gateway,eu gateway,us eu,us us,asia gateway,eu-backup gateway,us-backup", \
        "node,edge edge,core", "edge,a edge,b":
    check(NOTE not in read_back(table(link.split(",") for link in links.split()))[1], f"nor do the links {links}")
check(NOTE not in read_back(write("net.csv", LINKS + "d,a\n"))[1], "a link without attributes gets no note")
for names in (["Oslo", "York", "Bern", "Rome", "New York", "Frankfurt (Oder)", "St. John's"],
              ["192.0.2.1:80", "192.0.2.2:80", "[2001:db8::1]:80"], ["(0, 0)", "(0, 1)", "(1, 1)"],
              ["Oslo", "'s-Hertogenbosch", "Hawai‘i"], ["a", "a'", "b"],
              ["web1", "web2", "db1", "load balancer"], ["q3Zk+w==", "b/9xAQ==", "Tm9kZQ=="], ["eu", "us", "eu-us"],
              ["hub", "rack 1", "rack 2"], ["r1", "r1/eth0", "r2/eth0"],
              ["tcp://192.0.2.1:80", "tcp://[2001:db8::1]:80", "key@[2001:db8::2]:80", "2001:db8::"]):
    found, said = read_back(table([("source", "target"), *zip(names, names[1:] + names[:1])]))
    check(found.nodes == sorted(names) and NOTE not in said, f"nor do {names}", said)
for path in sorted(pathlib.Path(HERE, "../../topologies").iterdir()):
    check(NOTE not in banyan("topology", path).stdout, f"nor does {path.name}")

# ---- random syntax ----
NAMES = [[str(i) for i in range(9)], list("abcdefghi"), [f"10.0.0.{i}:80" for i in range(9)],
         "Oslo Bern Rome Riga Kiel Graz Lyon Pisa Cork".split()]
PAIRS = ["[]", "()", "{}", "<>", "«»", "“”", "‘’", "``", "''", '""', "||", "//", ("<li>", "</li>"), ("#[", "]")]


def random_wrapper():
    word = "".join(rng.choices("klmnopqrstKLMN", k=rng.randint(1, 5)))
    opening, closing = rng.choice(PAIRS)
    if opening not in "|/":
        opening = rng.choice(["", word, word + " ", word + "="]) + opening
        closing += rng.choice(["", "", "::" + word, f"\n{word}: 3"])
    return lambda text: opening + text + closing


for _ in range(2000 if SLOW else 150):
    nodes = rng.sample(rng.choice(NAMES), rng.randint(4, 9))
    owners = nodes[:rng.choice([3, len(nodes)])]
    peers = {node: rng.sample([peer for peer in nodes if peer != node], rng.randint(1, 3)) for node in owners}
    peers[nodes[0]] = nodes[1:3]

    outer, inner = rng.sample([random_wrapper(), random_wrapper(), str], 2)
    separator = rng.choice([",", ", ", ";", " ", "\n", "|", "/", " & ", "+", ",\xa0", " -> "])
    rows = [rng.choice([("node", "peers"), ("source", "target")])]
    rows += [(node, outer(separator.join(map(inner, peers[node])))) for node in peers]
    found, said = read_back(table(rows, rng.choice(",;\t"), rng.choice(["utf-8", "utf-8-sig"])))
    is_named = NOTE in said or re.search(r"only as a peer: [^;]*'\w+: 3'", said)
    check(found in (None, graph_of(peers)) or is_named, f"{rows[1][1]!r}".replace("#", "%"), f"{rows}\n{said}")
end()
