# SPDX-License-Identifier: GPL-3.0-or-later
"""One graph in many layouts of the text formats, and the notes at the edges of their rules."""
import csv
import json

from lab import check, end, equal, says, text, write
from read_back import graph_of, read_back

# Node 4 has no link.
PEERS = {1: [2, 3], 2: [3], 3: [], 4: []}


def lines(pattern, separator, item="{}"):
    lists = {node: separator.join(map(item.format, peers)) for node, peers in PEERS.items()}
    return "".join(pattern.format(*row) + "\n" for row in lists.items())


def shown(*words):
    return " ".join(text("topology", *words).split())


for name, content in [
    ("net.adjlist", lines("{} {}", " ")),
    ("net.adjlist", lines("  {}\t\t{}  # 9", "   ")),
    ("net.adjlist", lines("{}: {}", ", ")),
    ("net.adjlist", lines("{}:{}", ",")),
    ("net.adjlist", lines("{} : {}", " ; ")),
    ("net.adjlist", lines("{} -> [{}]", ", ")),
    ("net.cch", lines("{} @Oslo (2) -> {} =r<9> r0", " ", "<{}>")),
    ("net.cch", lines("{} @Oslo bb (2) &1 -> {} {{-7}}", "", "<{}>") + "-7 =outside\n"),
    ("net.json", json.dumps(PEERS)),
    ("net.json", json.dumps({node: dict.fromkeys(peers, 5) for node, peers in PEERS.items()})),
    ("net.json", json.dumps([{"id": node, "peers": peers} for node, peers in PEERS.items()])),
    ("net.yaml", lines("{}: [{}]", ", ")),
    ("net.dot", "digraph {\n" + lines("{} -> {{{}}}", " ") + "}"),
]:
    found, said = read_back(write(name, content))
    check(found == graph_of(PEERS) and "one-way links 3" in shown(name, "directed=yes"), repr(content), said)

says(0, "the first is a-b", "a map of neighbors is a guess", "topology", write("net.json", '{"a": ["b"], "b": []}'))
equal(read_back(write("net.csv", "id,node1_id,node2_id,capacity\n7,ann,bob,5\n"))[0], graph_of({"ann": ["bob"]}),
      "channels between names")
says(2, "unknown format", "one word is no header", "topology", write("net.txt", "source\na b\nb c\n"))
for first, second, has_note in ("head", "tail", True), ("v1", "v2", False):
    said = shown(write("net.csv", f"{first},{second}\n{second},c\nc,{first}\n"))
    check(said.startswith("nodes 3 links 3") and ("if it is a header" in said) == has_note, f"a link from {first}",
          said)

for width in 500, 501:
    titles = ",".join(f"c{i}" for i in range(width - 2))
    said = shown(write("net.csv", f"source,target,{titles}\na,b{',1' * (width - 2)}\n"))
    equal("more than 500 attributes" in said, width > 500, f"a table with {width} columns")

GEXF = """<gexf><graph defaultedgetype="{}"><nodes><node id="a"/><node id="b"/></nodes><edges>
<edge source="a" target="b" type="undirected" weight="5"/><edge source="b" target="a" type="directed" weight="7"/>
</edges></graph></gexf>"""
equal(*(shown(write("net.gexf", GEXF.format(default))) for default in ("undirected", "directed")),
      "the default type does not matter if each link has one")

write("net.json", '[{"id": "a", "x": 1, "y": 2, "peers": ["b"]}, {"id": "b", "x": 3, "y": 4, "peers": []}]')
shown("net.json", "-o", "nodes.csv")
with open("nodes.csv", encoding="utf-8") as nodes:
    equal(list(map(",".join, csv.reader(nodes))), ["id,x,y", "a,1,2", "b,3,4"], "a place gives each column once")

says(0, "control characters in texts", "a copy names what it lacks", "topology",
     write("net.json", json.dumps([{"source": "a", "target": "b", "remark": "x\x01y"}])), "-o", "copy.gml")
end()
