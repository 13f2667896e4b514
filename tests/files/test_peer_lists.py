# SPDX-License-Identifier: GPL-3.0-or-later
"""A cell that lists several nodes gives a link for each.  A name with brackets or a comma stays one node."""
import json
import re

from by_hand import expect, scenario
from lab import banyan, check, end, equal, says, text, write
from read_back import graph_of, read_back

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
    ("a pair of words as the hub", [("a", ["x", "y"]), ("b", ["x", "y"])], (3, 2)),
    ("two feeds with rows", [("root", ["r1", "r2"]), ("r1", ["a", "b"]), ("r2", ["a", "b"]), ("a", []), ("b", [])],
     (5, 6)),
    ("equal lists with a known node", [("a", ["c", "x"]), ("b", ["c", "x"]), ("c", "a")], (4, 4)),
    ("different feeds", [("a", ["x", "y"]), ("b", ["x", "z"])], (5, 4)),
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


def reads(what, content, peers, *parts, name="net.csv"):
    """Checks the graph, and the parts of what Banyan says.  A part that begins with ! must be absent."""
    found, said = read_back(write(name, content))
    check(found == graph_of(peers) and all((part.lstrip("!") in said) != part.startswith("!") for part in parts), what,
          f"{found}\n{said}")


# ---- one decision per column ----
CITIES = {"New York": ["San Jose"], "San Jose": ["New York", "Austin"], "Austin": ["New York"]}
reads("ids with a blank stay whole if the owners have one too", "node,peers\ndc1 r1,dc1 r2\ndc2 r1,dc2 r2\n",
      {"dc1 r1": ["dc1 r2"], "dc2 r1": ["dc2 r2"]})
reads("a single peer with a blank",
      'node,peers\nNew York,[San Jose]\nSan Jose,"[New York, Austin]"\nAustin,[New York]\n',
      CITIES, "!only as a peer", "!'NAME'")
reads("also without a row", 'node,peers\na,"[b, c]"\nb,[San Jose]\n', {"a": "bc", "b": ["San Jose"]})
reads("or without any comma", "node,peers\nNew York,[San Jose]\n", {"New York": ["San Jose"]})
reads("blanks between known names", "node,peers\nNew York,[a b]\na,[b New York]\nb,[]\n",
      {"New York": "ab", "a": ["b"]})
reads("a known name with commas", 'node,peers\n"Paris, TX",[a]\na,"[b, Paris, TX]"\n', {"a": ["b", "Paris, TX"]})
reads("semicolons between such names", 'node,peers\n"Paris, TX","[Rome, NY; a]"\n', {"Paris, TX": ["a", "Rome, NY"]})
reads("one peer per line", 'source,target\nhub,"a\nb"\na,hub\nb,hub\n', {"hub": "ab"})
reads("commas in the lines of a cell", 'id;peers\na;"Paris, TX\nRome, NY\nTroy, OH\nRome, GA"\n',
      {"a": ["Paris, TX", "Rome, NY", "Troy, OH", "Rome, GA"]})
reads("semicolons in them", 'id,peers\na,"[b; c\nd; e\nf; g]"\n', {"a": "bcdefg"})
reads("one cell with commas", 'source,target\nhub,"a, b"\na,hub\nb,hub\n', {"hub": "ab"})
reads("but not with its own node", 'source,target\na,b\nb,"b, a"\n', {"a": "b", "b": ["b, a"]}, "one node")
reads("empty cells are a sign of lists", "source,target\nhub,a|b\na,\nb,\n", {"hub": "ab"})
reads("empty brackets beside semicolons", "node,peers\na,b;c\nb,[]\n", {"a": "bc"})
reads("an empty cell without any list", "node,peers\na,b\nb,c\nc,\n", {"a": "b", "b": "c"})
reads("blanks under peers need rows or digits", "node,peers\na,b\nb,San Jose\n", {"a": "b", "b": ["San Jose"]},
      "one node")
reads("and then are lists", "node,peers\na,b c\nb,a\nc,a\n", {"a": "bc"})
reads("thousands are a number", 'source,target\n1,"2,200"\n2,"1,200"\n200,1\n', {1: ["2,200", 200], 2: ["1,200"]})
reads("a word in parentheses is no tuple", "node,peers\na,(unknown)\n", {"a": ["(unknown)"]}, "!lists")
reads("NA is a name", 'node,peers\nEU,"{NA,AS,NULL}"\n', {"EU": ["NA", "AS"]})
reads("strings of Python 2", "node,peers\na,\"[u'b', u'c']\"\n", {"a": "bc"})
reads("also with commas", "node,peers\na,\"[u'Paris, TX', u'c']\"\n", {"a": ["Paris, TX", "c"]})
for name in "u'Paris, TX'", "b'{,'":
    write("net.edgelist", f"a b {{'name': {name}, 'latency': 5}}\nb c {{'latency': 7}}\n")
    says(0, "latency: 5 to 7", f"the attribute {name} of a link hides no other", "topology", "net.edgelist")
for title in "peers", "target":
    reads(f"a semicolon after each single {title}", f"source,{title}\na,b;\nb,c;\nc,a;\n", {"a": "bc", "b": "c"})
reads("points without a row", 'source,target\n"(0, 0)","(0, 1)"\n"(1, 1)","(0, 1)"\n',
      {"(0, 1)": ["(0, 0)", "(1, 1)"]}, "!one node")
reads("links that are named after their ends", 'source,target\n0,"(0, 1)"\n1,"(0, 1)"\n', {"(0, 1)": "01"})
reads("places in parentheses", 'source,target\na,"(Paris, TX)"\nb,"(Rome, NY)"\n',
      {"a": ["(Paris, TX)"], "b": ["(Rome, NY)"]})
reads("pairs that are named after a node", "source,target\na,hub\nhub,\"('a', 'b')\"\n", {"hub": ["a", "('a', 'b')"]})
reads("a row below a cell with several lines", 'node,peers\na,"b\nc"\nlone,\n', {"a": "bc", "lone": ""}, "!ignored")
reads("a last node that is a single peer", "source,target\na,b;c\nb,San Jose\nc,a\nSan Jose,\n",
      {"a": "bc", "b": ["San Jose"]}, "!ignored")
reads("is a remark in a table without lists", "source,target\na,b\nb,San Jose\nSan Jose,\n", {"b": ["a", "San Jose"]},
      "is ignored")
reads("a row below an empty line", 'node,peers\na,"b\nc"\n\nCrawled,\n', {"a": "bc"}, "is ignored")
says(2, "title of its column to peers", "an empty cell beside doubtful lists", "topology",
     write("net.csv", 'source,target\nb,\na,"b,x,y,z"\n'))
reads("a remark stays one", "node,peers\na,[b]\nSource: our crawler,\n", {"a": "b"}, "is ignored")

# ---- the note shows what was read, and its remedy works ----
reads("an unforeseen form", 'node,peers\na,"[Peer<b>, Peer<c>]"\nb,[Peer<c>]\n',
      {"a": ["Peer<b>", "Peer<c>"], "b": ["Peer<c>"]}, "2 nodes are named only as a peer: 'Peer<b>', 'Peer<c>';")
reads("many such nodes", "node,peers\na,[b c d e f g h]\n", {"a": "bcdefgh"}, "7 nodes", "'f' and 2 more")
reads("five are all named", "node,peers\na,[b c d e f]\n", {"a": "bcdef"}, "'e', 'f';", "!more")
reads("values are left out", "node,peers\na,\"{'b': 5}\"\nb,{}\n", {"a": "b"}, "values beside the nodes are not used")
reads("a name that is split", "node,peers\na,[San Jose]\n", {"a": ["San", "Jose"]}, "'San', 'Jose'", "as 'NAME'")
reads("stays whole in quotes", "node,peers\na,['San Jose']\n", {"a": ["San Jose"]}, "1 node is named")
reads("also without brackets", "node,peers\na,\"'Paris, TX', b\"\n", {"a": ["Paris, TX", "b"]})
reads("inner pairs are names", 'node,peers\na,"[[x, y], [z, w]]"\n', {"a": ["[x, y]", "[z, w]"]}, "remove its brackets")
reads("unless one has a row", 'node,peers\na,"[[x, y], [z, w]]"\nx,[]\n', {"a": "xyzw"}, "also in inner lists")
for hub in "[core switch]", "[eu, west]":
    rows = "".join(f'{node},"{hub}",5\n' for node in "abc")
    reads(f"the hub {hub}", "source,target,delay\n" + rows, {hub: "abc"}, "one node", "title of its column to peers")
    for titles in "source,peers", "node,feeds":
        reads(f"is a list under {titles}", f"{titles},delay\n{rows}", dict.fromkeys(re.findall(r"\w+", hub), "abc"))

for key, peers, part in (("target", {'["eu","west"]': "abc"}, "to peers"),
                         ("peers", {"eu": "abc", "west": "abc"}, "'eu', 'west'")):
    links = [{"source": node, key: ["eu", "west"]} for node in "abc"]
    for document in links, {"links": links}:
        reads(f"a hub under {key}, in JSON", json.dumps(document), peers, part, name="net.json")

write("routes.yaml", "nodes:\n" + "".join(f"  {node}:\n    routes: [[{a}], [{b}]]\n" for node, (a, b) in PEERS.items()))
equal(read_back("table(routes.yaml, from = name, to = routes)")[0], graph_of(PEERS), "nested lists in YAML")
for what, document in [
    ("peers in groups", [{"id": node, "peers": {"in": [a], "out": [b]}} for node, (a, b) in PEERS.items()]),
    ("a list of nodes", {"nodes": list(PEERS), "links": [{"source": a, "target": b} for a, b in PEERS.items()]}),
]:
    reads(what, json.dumps(document), PEERS, "link for each", name="net.json")
reads("a map names its outsiders", '{"a": ["b", "c"], "b": []}', {"a": "bc"}, "only as a peer: 'c'", name="net.json")

# ---- the titles node and peers ----
reads("a first column of regions", "region,node,peers\neu,a,b;d\neu,b,a;c\neu,c,b;d\neu,d,c;a\n",
      {"a": "bd", "c": "bd"}, "node and peers are read as the ends")
reads("the peers refer to one of two columns", "id,host,peers\n1,a,b;c\n2,b,c\n3,c,\n", PEERS)
reads("a row that groups the titles", "Crawl,,Measured\nnode,peers,delay\na,b;c,5\nb,c,7\n", PEERS)
check("as latencies" not in text("topology", "net.csv"), "lists are no places of a matrix")
reads("a node without links", "node,peers\nlone,[]\na,[b]\n", {"lone": "", "a": "b"})
reads("names like fractions", "node,peers\n1.5,[2.5]\n2.5,[]\n", {"1.5": ["2.5"]})
reads("other titles win", "source,target,id,peers\na,b,1,[2]\nb,c,2,[1]\n", {"b": "ac"})
for titles in "u,v,id", "node,peer,id", "peer,node,id":
    reads(f"so do {titles}", f"{titles},peers\na,b,1,[2]\nb,c,2,[1]\n", {"b": "ac"}, "from = id, to = peers")
equal(read_back("table(net.csv, from = id, to = peers)")[0], graph_of({1: [2]}), "the note has the other reading")
reads("also if the lists name nodes", 'node,peer,peers\na,b,"[b, c]"\nb,c,[a]\nc,d,[a]\n', {"b": "ac", "c": "d"})
reads("or the peers of a peer", "node,peer,peers\nhub,a,[b]\nhub,b,[a]\n", {"hub": "ab"})
reads("a second name of each node does not", "id,peer,peers\n1,a,[2]\n2,b,[3]\n", {2: [1, 3]})
reads("nor does a lone title peer", "peer,peers\na,[b]\na,[c]\n", {"a": "bc"})
reads("nor do coordinates", "node,x,y,peers\na,1,2,[b]\nb,2,4,[c]\n", {"b": "ac"})
reads("also under u and v", "u,v,node,peers\n0.1,0.2,a,[b]\n0.3,0.4,b,[c]\n", {"b": "ac"})
for titles in "peer,up", "u,v":
    reads(f"{titles} do not displace the first columns", f"node,peers,{titles}\na,b;c,b,c\nb,c,a,c\nc,a,a,c\n", PEERS)
write("net.csv", "u,v,id,peers\na,b,1,[2]\nc,d,2,[1]\n")
says(2, "from = id, to = peers", "the refusal of a graph in two parts has the other reading", "check",
     scenario("[overlay] kind = file; path = net.csv"))
reads("a square table is no matrix", 'node,stake,delay,peers\n0,5,1,"1,2"\n1,7,2,"2,3"\n2,1,3,"3,1"\n3,1,3,"1,2"\n',
      {0: [1, 2], 1: [2, 3], 2: [3]})
reads("a count beside the lists", "node,peers,neighbors\na,2,b;c\nb,1,c\nc,0,\n", PEERS)
reads("blanks between the columns", "node peers\n0 [1,2]\n1 [2]\n", {0: [1, 2], 1: [2]}, name="net.txt")
for titles, deliveries in ("peers,node", 20), ("peers,target", 10):
    write("net.csv", f"{titles}\n[b],a\n[d],b\n[a],c\n")
    expect(f"the direction under {titles}", "[overlay] kind = file; path = net.csv; directed = yes; "
           "[workload w] source = a", deliveries=deliveries)

says(0, "2 weights", "a count of peers is no list", "topology", write("net.csv", 'name,peers\na,"1,200"\nb,"3,400"\n'))
write("net.csv", "node,lat,lon,role,neighbors\na,1.5,2.5,relay,b;c\nb,3.5,4.5,edge,c\nc,5.5,6.5,edge,\n")
equal(size("net.csv"), TRIANGLE, "topology shows a table of nodes with peers as a graph")
for line in "latency = cities(net.csv)", "where(role = relay)":
    says(0, line, "and its other uses", "topology", "net.csv")
says(0, "weights = net.csv", "such as stakes", "topology", write("net.csv", "node,stake,peers\na,5,[b]\nb,7,[a]\n"))

# ---- lists are no weights ----
CITY = "[network] latency = cities(net.csv{})"
for title, first, second, peers, others in [("city", "Oslo", "Riga", "[Riga]", "[]"), ("node", "a", "b", "b;c", "a"),
                                            ("id", 1, 2, "2,3", "1,3")]:
    write("net.csv", f'{title},lat,lon,peers\n{first},1,2,"{peers}"\n{second},3,4,"{others}"\n')
    says(0, "all cities have the same weight", f"cities with the peers {peers}", "check", scenario(CITY.format("")))
check("same weight" not in banyan("check", scenario(CITY.format(", weight = peers"))).stderr, "unless they are chosen")
says(0, "seems to list nodes", "weights get a note", "check", scenario("[overlay] nodes = 2; weights = " +
     write("weights.csv", 'node,peers\n0,"1,2"\n1,"0,2"\n')))
write("net.csv", "node,lat,lon,peers,tokens\na,1,2,[b],5\nb,3,4,[a],7\n")
says(0, "with weight 5", "another column can have the weights", "topology", "net.csv")
write("net.csv", 'node,lat,lon,peers\na,1,2,"1,200"\nb,3,4,7\nc,5,6,\n')
says(0, "with weight 1200", "a count of peers is a weight", "topology", "net.csv")

for peers in {0: [1, 2, 3], 1: [4, 5, 6], 2: [7, 8, 9]}, {"10.0.0.1": [f"10.0.0.{i}" for i in range(2, 6)]}:
    lines = "".join(f"{node},{' '.join(map(str, peers[node]))}\n" for node in peers)
    found, said = read_back(write("net.csv", "node,peers\n" + lines))
    check(found == graph_of(peers), "blanks under peers separate ids that have no rows", said)

PEER = {"id": "b", "latency": 5}
for peers, part in ([PEER, None], "latency: 5 to 5"), ([[PEER], []], "inner lists are not used"):
    said = read_back(write("net.json", json.dumps([{"id": "a", "peers": peers}, {"id": "b", "peers": []}])))[1]
    check(part in said, f"the value in {peers} is not lost in silence", said)
end()
