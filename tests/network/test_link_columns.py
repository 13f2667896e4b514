# SPDX-License-Identifier: GPL-3.0-or-later
"""Columns of loss and bandwidth in the overlay's file give the results of [link] sections."""
import re
from pathlib import Path

import networkx as nx
from by_hand import expect, metrics, scenario
from lab import HERE, ask, banyan, check, end, equal, run, says, write

LINKS = [(0, 1, 10, 1), (1, 2, 25, 2), (0, 2, 50, 0.5), (2, 3, 5, 4)]      # with loss (%) and Mbit/s
COLUMNS = "loss = link(loss, %); link-bandwidth = link(bw, Mbit/s); "


def on(path, keys=""):
    return f"[workload w] publications = 40; [overlay] kind = file; path = {path}; [network] {keys}"


def results(text):
    return {name: value for name, value in metrics(text).items()
            if name not in ("wall_s", "events_per_s") and "[link." not in name}


def files(links):
    """Writes the links in each format that has named attributes, and returns the paths."""
    graph = nx.Graph((a, b, {"loss": loss, "bw": float(bw)}) for a, b, loss, bw in links)
    for ending in "graphml", "gml", "gexf", "edgelist":
        getattr(nx, f"write_{ending}")(graph, f"g.{ending}")
        yield f"g.{ending}"

    def lines(form):
        return "".join(form.format(*link) + "\n" for link in links)

    yield write("g.csv", "source,target,loss,bw\n" + lines("{},{},{},{}"))
    yield write("comma.csv", "My links\n\nsource;target;loss;bw\n" + lines("{};{};{} %;{} Mbps").replace(".", ","))
    yield write("g.dot", "graph {\n" + lines("{} -- {} [loss={}, bw={}]") + "}\n")
    yield write("g.json", '{"graph": {}, "note": "}{", "links": [\n' +
                lines('{{"source": {}, "target": {}, "loss": {}, "bw": {}}},')[:-2] + "]}")
    yield write("block.yaml", "usual: &u\n  x: 1\n  y: 2\nlinks:\n" +
                lines("- loss: {2}\n  <<: *u\n  source: {0}\n  target: {1}\n  bw: {3}"))
    yield write("g.yaml", "links:\n" + lines("  - {{source: {}, target: {}, loss: {}, bw: {}}}"))


SECTIONS = "".join(f"[link {a}-{b}] loss = {loss} %; bandwidth = {bw} Mbit/s; " for a, b, loss, bw in LINKS)
paths = list(files(LINKS))
wanted = results(on("g.csv", SECTIONS))
for path in paths:
    equal(results(on(path, COLUMNS)), wanted, f"{path} gives the results of sections")


def summary(keys):
    return ask("run", scenario(on("g.csv", keys)), "--fresh", "--replications", 5, "--metric", "delivery_ratio")


equal(summary(COLUMNS), summary(SECTIONS), "and their interval")
for keys in "[protocol] over = connection", "[overlay] kind = shortest-path-tree; mesh = file; [protocol] kind = tree":
    equal(results(on("g.csv", COLUMNS + keys)), results(on("g.csv", SECTIONS + keys)), f"also with {keys}")

for path in files(LINKS[:3] + [(2, 3, -77, 4)]):
    said = banyan("check", scenario(on(path, COLUMNS))).stderr
    content = Path(path).read_text()
    cell = content.index("-77")
    begin = max(content.rfind("<edge ", 0, cell), content.rfind("edge [", 0, cell))
    line = content.count("\n", 0, begin if begin > 0 else cell) + 1
    place = f"{path}:{line}"
    check(f"{place}: " in said and "from 2 to 3" in said, f"a negative loss is found in {place}", said)

# The other formats have fixed attributes.  NetworkX reads their values from a converted copy.
for name, column in (("baltic.net", "weight"), ("baltic.brite", "bandwidth"), ("baltic.inet", "distance"),
                     ("baltic.rocketfuel", "weight"), ("baltic.alt", "length"), ("baltic.graph", "bw"),
                     ("baltic-channels.csv", "capacity"), ("baltic.matrix", "weight")):
    path = f"{HERE}/../../topologies/{name}"
    banyan("topology", path, "-o", f"{name}.graphml")
    graph = nx.convert_node_labels_to_integers(nx.read_graphml(f"{name}.graphml").to_undirected())
    sections = "".join(f"[link {a}-{b}] bandwidth = {value} kbit/s; " for a, b, value in graph.edges(data=column))
    counted = "; [overlay] numbers = position"
    equal(results(on(path, f"link-bandwidth = link({column}, kbit/s){counted}")), results(on(path, sections + counted)),
          name)


def weighted(last):
    """A chain with the weights 2 and `last`, in the forms without named attributes, and in JSON's tables."""
    sndlib_link = ("<link id='{0}'><source>{0}</source><target>{1}</target>"
                   "<preInstalledModule><capacity>{2}</capacity></preInstalledModule></link>\n")
    for name, content in {
            "w.mtx": "%%MatrixMarket matrix coordinate real symmetric\n3 3 2\n2 1 2\n3 2 @\n",
            "w.adjlist": "a 1\nb {'weight': 2}\nb 1\nc {'weight': @}\nc 0\n",
            "w.matrix": "# a chain\n0 2 0\n2 0 @\n0 @ 0\n",
            "labels.matrix": ",a,b,c\nb,2,0,@\nc,0,@,0\na,0,2,0\n",
            "sndlib.txt": "?SNDlib native format; type: network; version: 1.0\nNODES (\na ( 0 0 )\nb ( 0 1 )\n"
                          "c ( 0 2 )\n)\nLINKS (\nL1 ( a b ) 2 0 0 0 ( )\nL2 ( b c ) @ 0 0 0 ( )\n)\n",
            "sndlib.xml": "<network xmlns='http://sndlib.zib.de/network'><networkStructure><nodes><node id='a'/>"
                          "<node id='b'/><node id='c'/></nodes><links>\n" + sndlib_link.format("a", "b", 2) +
                          sndlib_link.format("b", "c", "@") + "</links></networkStructure></network>",
            "lists.json": '[\n["a", "b", 2],\n\n["b", "c", @]\n]',
            "neighbors.json": '{"a": {"b": 2},\n"b" : {\n"c": @}\n}',
            "neighbors.yaml": "a:\n  b: 2\nb:\n  c: @\n",
            "matrix.json": "\n\n[[0, 2, 0],\n[2, 0, @],\n[0, @, 0]]",
            "columns.json": '{"source": ["a", "b"],\n"target": ["b", "c"],"x":["\\n", -1e-3],\n\n"weight": [2,\n\n@]}',
            "columns.yaml": "weight: [2, @]\nsource: [a, b]\ntarget: [b, c]\n",
            "split.json": '{"columns": ["source", "target", "weight"], "data": [["a", "b", 2],\n["b", "c", @]]}',
    }.items():
        line = content.count("\n", 0, content.index("@")) + 1
        yield write(name, content.replace("@", str(last))), "capacity" if "sndlib" in name else "weight", line


for path, column, line in weighted(800):
    expect(f"{path} has bandwidths", on(path, f"link-bandwidth = link({column}, Mbit/s)"),
           latency_mean_ms=(14 + 24.01) / 2)
    says(2, f"{path}:{line}: ", "and a line for an impossible loss", "check",
         scenario(on(path, f"loss = link({column}, %)")))
says(0, "mean no link", "a note says that a matrix has no negative losses", "check",
     scenario(on(write("w.matrix", "0 1 1\n1 0 -2\n1 -2 0\n"), "loss = link(weight, %)")))


def table(*rows, header="source,target,loss,bw"):
    return write("t.csv", "\n".join((header, *rows)) + "\n")


BARE = "loss = link(loss); link-bandwidth = link(bw); "
CHAIN = "a,b,10 %,1 Mbit/s", "b,c,10 %,1 Mbit/s"
said = banyan("run", scenario(on(table(*CHAIN))), "--strict", "-o", "out", "--fresh")
advised = re.findall(r"'([a-z-]+ = link\(.*?\))'", said.stderr)
check(said.returncode == 0 and len(advised) == 2, "unused columns get notes", said)
check(all(line in banyan("topology", "t.csv").stdout for line in advised), "topology has the same advice")
expect("whose lines use them", on("t.csv", "; ".join(advised) + "; [workload w] publications = 10000"), 0.015,
       delivery_ratio=(0.9 + 0.81) / 2, latency_max_ms=2 * (10 + 8))
expect("the keys of a section win",
       on("t.csv", BARE + "[link a-b] loss = 0; bandwidth = unlimited; [link b-c] loss = 0"),
       delivery_ratio=1, latency_max_ms=10 + 18)
expect("one bandwidth applies to all links", on("t.csv", "link-bandwidth = 2 Mbit/s"), latency_max_ms=2 * 14)
expect("titles give the units", on(table("a,b,0,2", "b,c,100,inf", header="from,to,Loss (%),bw_mbps"), BARE),
       delivery_ratio=0.5, latency_max_ms=14)

table("a,b,0,1", "b,a,0,4", "b,c,100,1", "c,b,0,unlimited")
expect("each direction has its own values", on("t.csv", COLUMNS), delivery_ratio=0.5, latency_max_ms=18)
expect("also the way back", on("t.csv", COLUMNS + "[workload w] source = c"), delivery_ratio=1, latency_max_ms=22)
expect("parallel links keep the lowest values", on(table("a,b,100 %,1 Gbit/s", "a,b,0 %,2 Mbit/s", "a,a,,"), BARE),
       delivery_ratio=1, latency_max_ms=14)
write("n.dot", "graph { 1 -- 2 [bw=1]; 9 -- 7 [bw=2]; 7 -- 5 [bw=4] }")
expect("values follow renumbered nodes",
       on("n.dot", "link-bandwidth = link(bw, Mbit/s); [overlay] numbers = file; disconnected = largest"),
       latency_mean_ms=(12 + 26) / 2)

for cells, cause in ((",1 Mbps", "missing"), ("N/A,1 Mbps", "missing"), ("120 %,1 Mbps", "out of range"),
                     ("5,1 Mbps", "link(loss, %)"), ("0.5,1 Mbps", "only some"), ("high,1 Mbps", "not a number"),
                     ("5 ms,1 Mbps", "unknown unit"), ("0,", "missing"), ("0,0 Mbps", "out of range"),
                     ("0,-1 Mbps", "out of range"), ("0,10", "unit missing")):
    done = banyan("check", scenario(on(table(CHAIN[0], "a,b," + cells), BARE)))
    check(done.returncode == 2 and "t.csv:3: " in done.stderr and cause in done.stderr, f"refused: {cells}", done)

says(2, "p.net:4: ", "a missing weight is no loss of 100 %", "check",
     scenario(on(write("p.net", "*Vertices 3\n*Edges\n1 2 0.1\n2 3\n"), "loss = link(weight)")))
says(0, "50 %", "a note says how bare losses are read", "check", scenario(on(table("a,b,0.5,1"), "loss = link(loss)")))
says(2, "mean 'loss'", "an unknown column gets a hint", "check", scenario(on("t.csv", "loss = link(los)")))
says(2, "link(COLUMN)", "column() leads to link()", "check", scenario(on("t.csv", "loss = column(loss)")))
says(2, "kind = file", "a generated overlay has no columns", "check", scenario("[network] loss = link(loss)"))

run(scenario(on(table(*CHAIN), BARE)))
says(0, '"network.loss"', "why names the key, not each link", "why", "out", "--format", "json")
end()
