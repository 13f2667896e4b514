# SPDX-License-Identifier: GPL-3.0-or-later
"""The links and arrows of a file: what keeps to them, and what is said when something does not."""
from __future__ import annotations

import json

from lab import banyan, check, end, equal, query, text, write

LEAVES = "does not link, such as"
ARROWS = "used in both directions (to follow the arrows, set directed = yes in [overlay])"


def scenario(path: str, source: str, overlay: str = "", protocol: str = "flood", more: str = "") -> str:
    return ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n"
            f"[overlay]\nkind = file\npath = {path}\n{overlay}\n[protocol]\nkind = {protocol}\n"
            f"[workload w]\nkind = publish\nsource = {source}\n{more}")


def outcome(lines: str, *words: str) -> tuple[float, str]:
    """Returns the delivery ratio and all that was printed.  Notes do not fail --strict."""
    done = banyan("run", write("s.ini", lines), "-j1", "-o", "out", "--fresh", "--strict", *words)
    said = " ".join((done.stdout + done.stderr).split())
    if done.returncode:
        return -1, said
    return round(query("out")("SELECT value FROM metric WHERE name = 'delivery_ratio'")[0][0], 4), said


def refused(lines: str, part: str, what: str) -> None:
    done = banyan("check", write("s.ini", lines))
    check(done.returncode == 2 and part in done.stderr, what, done.stderr)


# ---- a standby that only the master feeds ----

write("relays.csv", "from,to\nencoder,main\nmain,standby\nstandby,edge\n")
OUTAGE = ("start = 50 ms\ninterval = 100 ms\npublications = 600\n"
          "[failure outage]\nkind = crash\nnodes = main\nat = 20 s\n")

# 200 publications reach 3 nodes, and 400 reach none of 2.
ratio, said = outcome(scenario("relays.csv", "encoder", protocol="tree\nrepair = neighbor", more=OUTAGE))
equal(ratio, round(600 / 1400, 4), "repair = neighbor invents no link")
check(LEAVES not in said and "no spare links" in said, "a note says that a chain leaves it no choice", said)

ratio, said = outcome(scenario("relays.csv", "encoder", protocol="tree\nrepair = grandparent", more=OUTAGE))
check(ratio > 0.9 and f"{LEAVES} 'encoder' and 'standby'" in said and "repair = neighbor" in said,
      "with repair = grandparent, a note names the invented link and the remedy", said)

DERIVED = scenario("relays.csv", "encoder", protocol="tree\nrepair = grandparent", more=OUTAGE)
said = outcome(DERIVED.replace("kind = file", "kind = shortest-path-tree\nmesh = file"))[1]
check(f"the file {LEAVES} 'encoder' and 'standby'" in said, "also if a tree is computed from the file", said)

write("ring.csv", "from,to\n" + "".join(f"n{i},n{(i + 1) % 8}\n" for i in range(8)))
said = outcome(scenario("ring.csv", "n0", protocol="unicast"))[1]
check(f"{LEAVES} 'n0' and 'n2'" in said, "unicast leaves the links", said)

# Each thread has a block of 64 nodes.  Only the source leaves the links, and n0 is the first that it sends to.
write("long.csv", "from,to\n" + "".join(f"n{i},n{i + 1}\n" for i in range(99)))
for source in "n10", "n90":
    threaded = outcome(scenario("long.csv", source, protocol="unicast"), "--threads", "2")[1]
    check(f"{LEAVES} '{source}' and 'n0'" in threaded and "one thread was used" not in threaded,
          f"the note comes from the thread of {source}", threaded)

for kind in ("flood", "gossip", "gossipsub", "mesh-pull", "plumtree", "reverse-path", "rumour"):
    ratio, own = outcome(scenario("ring.csv", "n0", protocol=kind, more="publications = 3\nstart = 5 s\n"), "--force")
    check(f" {kind}," in said and ratio > 0 and LEAVES not in own, f"{kind} is named, and keeps to the links", own)

TREE = ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = chain\nnodes = 4\n"
        "[protocol]\nkind = tree\nrepair = grandparent\n[workload w]\nkind = publish\n" + OUTAGE.replace("main", "1"))
ratio, said = outcome(TREE)
check(ratio > 0.9 and LEAVES not in said, "a generated tree is only a start, and gets no note", said)

# ---- limits on repair = neighbor ----

# Each of x and y has the parent a, and only b as another neighbor.
write("full.csv", "from,to\nr,a\nr,b\na,x\na,y\nb,x\nb,y\n")
CRASH = "start = 30 s\npublications = 1\n[failure f]\nkind = crash\nnodes = a\nat = 1 s\n"
FULL = scenario("full.csv", "r", protocol="tree\nrepair = neighbor", more=CRASH)
ratio, said = outcome(FULL, "--set", "protocol.max-degree=1")
check(ratio == round(2 / 3, 4) and "had max-degree children" in said, "a note names max-degree if it leaves a node out",
      said)
equal(outcome(FULL)[0], 1, "the defaults supply nothing that conflicts")
said = text("check", "s.ini")
check("new-root" not in said and "max-degree" not in said, "neither new-root nor max-degree", said)

for key in ("new-root = yes", "join = latency"):
    refused(scenario("ring.csv", "n0", protocol=f"tree\nrepair = neighbor\n{key}"), "repair = neighbor forbids", key)
refused(scenario("ring.csv", "n0", protocol="tree-mesh\nrepair = neighbor"), "cannot keep to", "tree-mesh")

# ---- arrows ----

write("feeds.dot", "digraph feeds { origin -> relay; relay -> viewer; viewer -> relay; late -> relay; }")
ratio, said = outcome(scenario("feeds.dot", "origin"))
check(ratio == 1 and f"2 one-way links are {ARROWS}" in said, "without the key, a note counts the one-way links", said)
ratio, said = outcome(scenario("feeds.dot", "origin", "directed = no"))
check(ratio == 1 and ARROWS not in said, "directed = no silences it", said)
ratio, said = outcome(scenario("feeds.dot", "origin", "directed = yes"))
check(ratio == 0.6667 and "source 'origin' to 1 of the 4 nodes, such as 'late'" in said,
      "with the key, a note names the node that nothing feeds", said)

# c -> b -> a
NODES = "".join(f'<node id="{name}"/>' for name in "abc")
GRAPHML = '<graphml><graph edgedefault="{}">' + NODES + "{}</graph></graphml>"
GEXF = '<gexf><graph defaultedgetype="{}"><nodes>' + NODES + "</nodes><edges>{}</edges></graph></gexf>"
EDGES = '<edge source="b" target="a" {}/><edge source="c" target="b" {}/>'
CHAINS = {
    "g.dot": "digraph { b -> a; c -> b }",
    "back.dot": "digraph { a -> b [dir=back]; c -> b }",
    "g.graphml": GRAPHML.format("directed", EDGES.format("", "")),
    "g.gexf": GEXF.format("directed", EDGES.format("", "")),
    "g.gml": 'graph [ directed 1 node [ id 0 label "a" ] node [ id 1 label "b" ] node [ id 2 label "c" ] '
             "edge [ source 1 target 0 ] edge [ source 2 target 1 ] ]",
    "g.net": '*Vertices 3\n1 "a"\n2 "b"\n3 "c"\n*Arcs\n2 1\n3 2\n',
    "g.json": json.dumps({"directed": True, "nodes": [{"id": name} for name in "abc"],
                          "links": [{"source": "b", "target": "a"}, {"source": "c", "target": "b"}]}),
}
for name, content in CHAINS.items():
    write(name, content)
    check(f"2 one-way links are {ARROWS}" in " ".join(text("topology", name).split()), f"topology notes {name}")
    equal(outcome(scenario(name, "b", "directed = yes"))[0], 0.5, f"{name}: b reaches a, but not c")

# c -> b - a
MIXED = {
    "both.dot": "digraph { b -> a [dir=both]; c -> b }",
    "forward.dot": "graph { b -- a; c -- b [dir=forward] }",
    "arc.graphml": GRAPHML.format("undirected", EDGES.format("", 'directed="true"')),
    "edge.graphml": GRAPHML.format("directed", EDGES.format('directed="false"', "")),
    "arc.gexf": GEXF.format("undirected", EDGES.format("", 'type="directed"')),
    "mutual.gexf": GEXF.format("directed", EDGES.format('type="mutual"', "")),
    "mixed.csv": "from,to\nb,a\na,b\nc,b\n",
}
for name, content in MIXED.items():
    write(name, content)
    check(f"1 one-way link is {ARROWS}" in " ".join(text("topology", name).split()), f"topology notes {name}")
    equal(outcome(scenario(name, "a", "directed = yes"))[0], 0.5, f"{name}: a reaches b, but not c")

check("one-way" not in text("topology", "relays.csv"), "a table that lists each link once gets no note")
equal(outcome(scenario("relays.csv", "standby", "directed = yes"))[0], 0.3333, "but can be read as arrows")

write("parts.dot", "digraph { 9 -> 8; 30 -> 20; 20 -> 10 }")
equal(outcome(scenario("parts.dot", "20", "directed = yes\nnumbers = file\ndisconnected = largest"))[0], 0.5,
      "arrows survive a new numbering")
text("topology", "feeds.dot", "directed=yes", "-o", "copy.graphml")
equal(outcome(scenario("copy.graphml", "origin", "directed = yes"))[0], 0.6667, "and a conversion")

for protocol in ("plumtree", "unicast", "gossip\nmode = pull", "tree\nrepair = grandparent"):
    refused(scenario("feeds.dot", "origin", "directed = yes", protocol), "against the arrows; use flood",
            " with ".join(protocol.split("\n")) + " refuses arrows")
DIRECTED = scenario("feeds.dot", "origin", "directed = yes", "gossip")
refused(DIRECTED + "[nodes n]\nmembers = late\nprotocol.mode = pull\n", "against the arrows", "also in a node set")
refused(DIRECTED.replace("kind = file", "kind = shortest-path-tree\nmesh = file"),
        "in both directions", "and so does a tree that is computed from the file")

QUESTION = scenario("feeds.dot", "origin", "directed = yes").replace("[protocol]\nkind = flood\n", "")
done = banyan("choose", write("q.ini", QUESTION + "[expect e]\nmetric = delivery_ratio\nop = ge\nvalue = 0.6\n"), "-j1")
check(done.returncode == 0, "choose searches on a directed overlay",
      done.stdout + done.stderr)

write("own.py", "import banyan\nclass Own(banyan.Graph):\n    directed: int = 1\n    search: int = 1\n"
                "    def links(self): return [(0, v) for v in range(1, self.directed + self.search)]\n")
OWN = scenario("", "0", "nodes = 5\ndirected = 2\nsearch = 1", "plumtree").replace("file\npath = ", "own")
ratio, said = outcome(OWN, "--plugin", "own.py")
check(ratio == 0.5 or "built without Python" in said, "a plug-in keeps its own keys of these names", said)

write("chain.dot", "digraph { a -> b -> c }")
CRASH_B = "[failure b]\nkind = crash\nnodes = b\n"
_, said = outcome(scenario("chain.dot", "a", "directed = yes", "tree\nrepair = neighbor") + CRASH_B)
check("no spare links" in said and "grandparent" not in said, "a note advises no repair that arrows forbid", said)

write("plain.dot", "graph { a -- b }")
done = banyan("check", write("s.ini", scenario("plain.dot", "a", "directed = yes")))
check("the file has no one-way links" in done.stderr, "a warning if there are no arrows to follow", done.stderr)
end()
