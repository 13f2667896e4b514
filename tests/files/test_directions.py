# SPDX-License-Identifier: GPL-3.0-or-later
"""With directed = yes, a flood reaches the nodes that NetworkX reaches, in every format that can mark a direction."""
from __future__ import annotations

import json
import random
from typing import Any, Callable

from lab import SLOW, banyan, check, end, equal, run, text, write

try:
    import networkx as nx
except ImportError:
    print("1..0 # SKIP python3-networkx is not installed")
    raise SystemExit from None

BASE = ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nkind = file\ndirected = yes\n"
        "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\nsource = n0\n"
        "[record]\ndeliveries = yes\n")
NODES = [f"n{i}" for i in range(9)]
Links = list[tuple[str, str, bool]]  # from, to, one-way
chance = random.Random(110)


def mixed_graph() -> Links:
    pairs = [(NODES[chance.randrange(i)], NODES[i]) for i in range(1, len(NODES))]
    pairs += [(chance.choice(NODES[:4]), chance.choice(NODES[4:])) for _ in range(3)]
    return [(*(pair if chance.random() < 0.6 else pair[::-1]), chance.random() < 0.7) for pair in pairs]


def digraph(links: Links) -> Any:
    return nx.DiGraph([(a, b) for a, b, _ in links] + [(b, a) for a, b, one_way in links if not one_way])


def lines(rows: Any) -> str:
    return "".join(f"{row}\n" for row in rows)


def arrows(links: Links) -> str:
    return lines(chance.choice([f"{a} -> {b}", f"{b} <- {a}", f"{a} → {b}", f"{b} <-- {a}"] if one_way else
                               [f"{a} <-> {b}", f"{a} -- {b}", f"{a} ↔ {b}"]) for a, b, one_way in links)


def gephi(links: Links) -> str:
    return lines(["Source;Target;Type", *(f"{a};{b};{'Directed' if one else 'Undirected'}" for a, b, one in links)])


def objects(links: Links, one_way: dict[str, Any], two_way: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"source": a, "target": b, **(one_way if one else two_way)} for a, b, one in links]


def json_graph(links: Links) -> str:
    default = chance.choice([{}, {"directed": True}, {"directed": False}])
    marks = ({"directed": True}, {}) if default == {"directed": False} else ({}, {"directed": False})
    nodes = chance.choice([{name: {} for name in NODES}, [{"id": name} for name in NODES]])
    graph = {**default, "nodes": nodes, "edges": objects(links, *marks)}
    return json.dumps(chance.choice([{"graph": graph}, {"graphs": [graph]}]))


def graphology(links: Links) -> str:
    return json.dumps({**chance.choice([{}, {"options": {"type": "mixed"}}]), "nodes": [{"key": n} for n in NODES],
                       "edges": objects(links, {}, {"undirected": True})})


def vis(links: Links) -> str:
    switches = {"to": {"enabled": True}, "from": {"enabled": False}}
    edges = [chance.choice([{"from": a, "to": b, "arrows": "to"}, {"from": b, "to": a, "arrows": {"from": True}},
                            {"from": a, "to": b, "arrows": switches}])
             if one_way else {"from": a, "to": b, "arrows": "to, from"} for a, b, one_way in links]
    return json.dumps({"nodes": [{"id": name} for name in NODES], "edges": edges})


def yaml(links: Links) -> str:
    return lines(["edges:", *(f"  - {{from: {a}, to: {b}{'' if one else ', directed: no'}}}" for a, b, one in links)])


def xml(links: Links, frame: str, one_way: str, two_way: str) -> str:
    directed = chance.random() < 0.5
    marks = ("", two_way) if directed else (one_way, "")
    edges = "".join(f'<edge source="{a}" target="{b}" {marks[not one]}/>' for a, b, one in links)
    return frame.format("directed" if directed else "undirected", "".join(f'<node id="{n}"/>' for n in NODES), edges)


def nested_graphml(links: Links) -> str:
    one_way, two_way = ("".join(f'<edge source="{a}" target="{b}"/>' for a, b, one in links if one == kind)
                        for kind in (True, False))
    nodes = "".join(f'<node id="{name}"/>' for name in NODES)
    return (f'<graphml><graph edgedefault="directed"><node id="group"><graph edgedefault="undirected">{nodes}{two_way}'
            f"</graph></node>{one_way}</graph></graphml>")


def dot(links: Links) -> str:
    return "digraph {\n" + lines(chance.choice([f"{a} -> {b}", f"{b} -> {a} [dir=back]"]) if one_way else
                                 f"{a} -> {b} [dir=both]" for a, b, one_way in links) + "}\n"


def pajek(links: Links) -> str:
    arcs, edges = ([f"{NODES.index(a) + 1} {NODES.index(b) + 1}" for a, b, one in links if one == kind]
                   for kind in (True, False))
    return lines([f"*Vertices {len(NODES)}", *(f'{i} "{name}"' for i, name in enumerate(NODES, 1)), "*Arcs", *arcs,
                  "*Edges", *edges])


def of_networkx(convert: Callable[[Any], Any]) -> Callable[[Links], str]:
    return lambda links: json.dumps(convert(digraph(links)))


def node_link(graph: Any) -> Any:
    """An attribute of a link is no mark here, whatever it is called."""
    return {"directed": True, "multigraph": False, "graph": {}, "nodes": [{"id": name} for name in graph],
            "links": [{"source": a, "target": b, "type": "mutual"} for a, b in graph.edges]}


FORMATS: dict[str, Callable[[Links], str]] = {
    "arrows.txt": arrows, "gephi.csv": gephi, "graph-format.json": json_graph, "graphology.json": graphology,
    "vis.json": vis, "links.yaml": yaml, "g.dot": dot, "g.net": pajek, "nested.graphml": nested_graphml,
    "gephi.json": lambda links: json.dumps(objects(links, {"type": "Directed"}, {"type": "Undirected"})),
    "g.graphml": lambda links: xml(links, '<graphml><graph edgedefault="{}">{}{}</graph></graphml>',
                                   'directed="true"', 'directed="false"'),
    "g.gexf": lambda links: xml(links, '<gexf><graph defaultedgetype="{}"><nodes>{}</nodes><edges>{}</edges></graph>'
                                "</gexf>", 'type="directed"', 'type="undirected"'),
    "g.gml": lambda links: lines(nx.generate_gml(digraph(links))),
    "g.adjlist": lambda links: lines(nx.generate_adjlist(digraph(links))),
    "g.sif": lambda links: lines(f"{a} pd {b}" for a, b in digraph(links).edges),
    "node-link.json": of_networkx(node_link), "cytoscape.json": of_networkx(nx.cytoscape_data),
    "adjacency.json": of_networkx(nx.adjacency_data),
    "graphlib.json": of_networkx(lambda graph: {"options": {"directed": True},
                                                "edges": [{"v": a, "w": b} for a, b in graph.edges]}),
}

GRAPHS = [mixed_graph() for _ in range(50 if SLOW else 6)]
REACHED = {f"v{i}": nx.descendants(digraph(links), "n0") for i, links in enumerate(GRAPHS)}
check(len({frozenset(nodes) for nodes in REACHED.values()}) > 3, "the graphs differ in what n0 reaches")
for name, form in FORMATS.items():
    variants = "".join(f"[variant v{i}]\noverlay.path = {write(f'{i}-{name}', form(links))}\n"
                       for i, links in enumerate(GRAPHS))
    found: dict[str, set[str]] = {variant: set() for variant in REACHED}
    for variant, node in run(write("s.ini", BASE + variants), "-j", 1)(
            "SELECT variant, name FROM delivery JOIN node USING (run, node) JOIN run ON id = run WHERE name != 'n0'"):
        found[variant].add(node)
    equal(found, REACHED, f"{len(GRAPHS)} graphs as {name}")


# ---- each direction has its own delay ----
def delay_to_b(name: str, content: str, *words: str) -> float:
    scenario = write("s.ini", BASE.replace("n0", "a").replace("10 ms", "link(weight, ms)"))
    return float(run(scenario, "-j", 1, f"--set=overlay.path={write(name, content)}", *words)(
        "SELECT round(1000 * delivered_s) FROM delivery JOIN node USING (run, node) WHERE name = 'b'")[0][0])


UNMARKED = "edges:\n- {from: a, to: b, weight: 50}\n- {from: b, to: a, weight: 5}\n- {from: c, to: b, weight: 5}\n"
equal(delay_to_b("u.yaml", UNMARKED), 50, "an unmarked link leads from its first end to its second")
equal(delay_to_b("u.yaml", UNMARKED, "--set=overlay.directed=no"), 5, "and is a parallel link without directed = yes")
equal(delay_to_b("a.txt", "b <- a 50\nb -> a 5\n"), 50, "the value of a reversed arrow")
equal(delay_to_b("a.txt", "b <-> a 5\na -> b 50\nc -> b 1\n"), 5, "a two-way link competes with an arrow")
check("one-way links        1" in text("topology", write("d.txt", "a - b\n"), "directed=yes"),
      "in a list without arrows, a dash marks nothing")
for name, content in {"u.json": '{"directed": false, "data": [{"source": "n0", "target": "b"}]}',
                      "l.json": '{"edges": [{"node1_pub": "n0", "node2_pub": "b"}]}'}.items():
    done = banyan("check", write("s.ini", BASE), f"--set=overlay.path={write(name, content)}")
    check("the file has no one-way links" in done.stderr, f"{name} says that its links have no direction", done.stderr)

# ---- repair along directed links, after the crashes have cut off the root ----
COUNT = 10000
write("deep.csv", "source,target\n" + lines(f"n{i},n{(i * k + 1) % COUNT}" for i in range(COUNT) for k in (1, 7, 31)))
write("s.ini", "[scenario]\nties = by-number\ncost-window = run\nreplications = 1\nduration = 14 s\n[network]\n"
      "latency = uniform(10 ms, 50 ms)\n[overlay]\nkind = file\npath = deep.csv\ndirected = yes\n[protocol]\n"
      "kind = tree\nrepair = neighbor\n[workload w]\nkind = publish\n[record]\nmessages = yes\n"
      "[failure c]\nkind = crash\nat = 2 s\nfraction = 20 %\n")
beats = next(line for line in text("run", "s.ini", "-j", 1, "--fresh").splitlines() if line.startswith("heartbeat"))
check(int(beats.split()[2].replace(",", "")) <= 1.1 * COUNT * 14, "about one heartbeat per node and second", beats)
end()
