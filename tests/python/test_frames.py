# SPDX-License-Identifier: GPL-3.0-or-later
"""The package: graphs, parameters, types of keys, stored plug-ins, and the columns of nodes."""
import contextlib
import gzip
import io
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tarfile

try:
    import networkx
    import numpy
    import pandas
except ImportError:
    SYSTEM = subprocess.getoutput("pkg-config --variable=exec_prefix python3-embed") + "/bin/python3"
    if sys.executable != SYSTEM and os.path.exists(SYSTEM):
        os.execv(SYSTEM, [SYSTEM, "-B", *sys.argv])
    print("1..0 # SKIP pandas or networkx is not installed")
    sys.exit()

import lab
from lab import check, equal, write

os.environ["BANYAN"] = lab.BANYAN
sys.path.insert(0, f"{lab.HERE}/../../sim/python")
import backend  # noqa: E402
import banyan  # noqa: E402

shutil.copytree(f"{lab.HERE}/cases", ".", dirs_exist_ok=True)
if "built without Python" in lab.banyan("list", "--plugin", write("any.py", "import banyan\n")).stderr:
    print("1..0 # SKIP libpython3-dev is not installed")
    sys.exit()

FLOOD = ("[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[protocol]\nkind = flood\n[workload news]\n"
         "kind = publish\npublications = 1\n[record]\nnodes = yes\n")
CHAIN = FLOOD + "[overlay]\nkind = chain\nnodes = 4\n"


def refused(*arguments, **keywords):
    try:
        banyan.run(*arguments, **keywords)
    except banyan.Error as error:
        return str(error)
    return ""


# ---- graph ----
UPLOADS = {"network.upload": "column(upload, Mbit/s)", "network.latency": "link(delay, ms)"}
G = networkx.Graph([("a", "b"), ("b", "c")], node_default={"upload": 1}, edge_default={"delay": 10})
G.nodes["b"]["upload"] = numpy.array(8.0)
G.edges["b", "c"]["delay"] = numpy.array(2.5)
equal(banyan.run(FLOOD, graph=G, set=UPLOADS).latency_max_ms[0], 8 + 10 + 1 + 2.5,
      "the defaults of NetworkX, and arrays without dimensions")
for kind in str, int:
    G = networkx.parse_edgelist(["0 2", "2 3", "3 1"], nodetype=kind)
    equal(banyan.run(FLOOD, graph=G, set={"workload.news.source": 1}).latency_max_ms[0], 30,
          f"node 1 is at the end of the path, as {kind.__name__}")
banyan.run(CHAIN + "[variant 1]\n[variant 007]\n", output="digits")
equal(set(banyan.load("digits", "summary").variant), {"1", "007"}, "the names of variants stay texts")
banyan.run(CHAIN + "[variant NA]\n[variant +repair]\n", output="signs")
equal(set(banyan.load("signs", "summary").variant), {"NA", "+repair"}, "and have no apostrophe")

draw = random.Random(1)
for kind, name_of in {"texts": lambda v: f"h{v} <&é>", "tuples": lambda v: (v, 1),
                      "numbers": lambda v: 500 - 7 * v}.items():
    G = networkx.relabel_nodes(networkx.connected_watts_strogatz_graph(60, 4, 0.3, seed=draw), name_of)
    for a, b in G.edges:
        G.edges[a, b]["delay"] = draw.uniform(1, 50)
    source = name_of(17)
    networkx.set_node_attributes(G, {v: {"label": "origin" if v == source else "viewer", "pos": (1, 2), "x": None}
                                     for v in G})
    keys = {"network.latency": "link(delay, ms)", "workload.news.source": source
            if kind == "numbers" else "where(label = origin)"}
    nodes = banyan.run(FLOOD, set=keys, graph=G, output=kind, table="node_result")
    got = nodes.merge(banyan.load(kind, "node"), on=["run", "node"]).set_index("name").latency_mean_ms.fillna(0)
    wanted = networkx.single_source_dijkstra_path_length(G, source, weight="delay")
    check(len(got) == 60 and all(abs(got[str(v)] - ms) < 1e-4 for v, ms in wanted.items()), f"Dijkstra, with {kind}",
          got)
equal(lab.banyan("why", "texts").returncode, 0, "the graph is stored with the results")
runs = banyan.run(FLOOD + "[variant mine]\n[variant star]\noverlay.kind = star\n", graph=networkx.path_graph("abcd"),
                  set={"workload.news.source": "d"})
equal(list(runs.latency_max_ms), [30, 20], "a variant keeps its overlay, and gets the nodes of the graph")
FEEDS = networkx.DiGraph([(0, 1), (2, 1)])
with contextlib.redirect_stderr(io.StringIO()) as notes:
    runs = banyan.run(FLOOD, graph=FEEDS, output="both-ways")
check(list(runs.delivery_ratio) == [1] and "directed = yes" in notes.getvalue(),
      "a directed graph is used in both directions, and a note names the key", notes.getvalue())
runs = banyan.run(FLOOD, graph=FEEDS, set={"overlay.directed": "yes"}, output="arrows")
equal(list(runs.delivery_ratio), [0.5], "with the key, publications follow its arrows")
os.mkdir("aliases")
os.symlink("../" + write("target.ini", FLOOD), "aliases/link.ini")
equal(banyan.run("aliases/../aliases/link.ini", graph=networkx.path_graph(3), output="linked").latency_max_ms[0], 20,
      "a linked scenario finds the graph")
check("same name" in refused(FLOOD, graph=networkx.Graph([(1, "1")])), "ambiguous names are refused")

# ---- parameters ----
runs = banyan.run("base.ini", set={"scenario.drain": [0.9, 2, 10], "record.nodes": True, "scenario.replications": 2},
                  output="swept", parameters=True)
equal(sorted(set(runs["scenario.drain"])), [0.9, 2, 10], "seconds return as numbers")
plain = banyan.load("swept")
equal((list(runs), plain["scenario.drain"][0]), ([*plain, "run"], "0.9 s"), "the other columns stay")
nodes = banyan.load("swept", "node_result", parameters=True)
KEYS = ["run", "variant", "replication", "scenario.drain"]
sums = nodes.groupby(KEYS).sum(numeric_only=True)
equal((sums.delivered / sums.expected).to_dict(), runs.set_index(KEYS).delivery_ratio.to_dict(),
      "nodes add up to their runs")
equal({name: list(banyan.load("swept", name, parameters=True))[len(banyan.load("swept", name).columns):]
       for name in ("summary", "run", "paired", "meta")},
      {"summary": KEYS[3:], "run": KEYS[::3], "paired": KEYS[3:], "meta": []}, "each table gets what applies")

# ---- the order of the columns ----
runs = banyan.run(CHAIN, set={"failure.f.kind": "partition", "failure.f.nodes": "2", "failure.f.at": "0.5 s"})
METRICS = list(runs)[list(runs).index("replication") + 1:]
equal(METRICS, sorted(METRICS), "the metrics are sorted by name")

# ---- set ----
runs = banyan.run(CHAIN, set={"workload.news.size": [1000, "2 KiB"], "network.upload": [8e6, "2 MB/s", "unlimited"],
                              "network.latency": [0.02]}, parameters=True)
wanted = 3000 * (runs["network.latency"] + 8 * runs["workload.news.size"] / runs["network.upload"])
check(len(runs) == 6 and (runs.latency_max_ms - wanted).abs().max() < 1e-6, "sizes and rates as numbers", runs)
runs = banyan.run(CHAIN, set={"network.sites": [2, 4], "nodes.a.members": [0, 1], "nodes.b.members": [0.25, 0.5]})
equal((len(runs), set(runs["messages[nodes.a]"])), (4, {2}), "a list is a sweep unless the key takes it")

# ---- generated plug-ins ----
CLUB = networkx.karate_club_graph()


class Mine(banyan.Graph):
    def links(self):
        return CLUB


MINE = FLOOD + "[overlay]\nkind = mine\nnodes = 100\n"
with contextlib.redirect_stderr(io.StringIO()) as said:
    first = banyan.run(MINE, [Mine], output="mine")
check("66 have no links" in said.getvalue(), "a graph with too few nodes gets a note", said.getvalue())
assert CLUB.degree[0] == 16
check(pandas.DataFrame.equals(first, banyan.run(MINE, [Mine], output="mine")), "reading a graph does not change it")
CLUB.add_edge(0, 50)
before = {*pathlib.Path("mine").rglob("notebook.py")}
with contextlib.redirect_stderr(io.StringIO()) as said:
    banyan.run(MINE, [Mine], output="mine")
check("plug-in has changed" in said.getvalue(), "a new link does", said.getvalue())
stored, = {*pathlib.Path("mine").rglob("notebook.py")} - before
equal([lab.banyan("why", "mine", *words).returncode for words in ([], ["--plugin", stored])], [2, 0],
      "the plug-in is stored, and loaded only on request")

# ---- the columns of a node table ----
write("own.py", """import banyan
class Asks(banyan.Protocol):
    def publish(self, p): self.column("rol")
    def receive(self, sender, message): pass
""")
said = refused(CHAIN, "own.py",
               {"protocol.kind": "asks", "overlay.node-table": write("t.csv", "host,role\na,x\nb,x\nc,x\nd,x\n")})
check("unknown column 'rol'; did you mean 'role'?" in said, "column() names the candidates", said)

for replications, partial in (3, False), (2, True):
    with contextlib.redirect_stderr(io.StringIO()) as notes:
        banyan.run(CHAIN, set={"scenario.replications": replications}, output="fewer")
        banyan.load("fewer", "summary")
    equal(('"summary" covers' in notes.getvalue(), "2 of the 3 stored" in notes.getvalue()), (partial, partial),
          f"a summary of {replications} of 3 runs has a note only if it omits some")

SPLIT = (FLOOD + "[nodes some]\nmembers = 3\n[variant a]\n"
         "[variant b]\nprotocol.kind = tree\nnodes.some.protocol.relay = no\n")
said = refused(SPLIT, graph=networkx.path_graph(4), output="half")
check("1 of 2 runs failed" in said and any(pathlib.Path("half/inputs").glob("*/graph.graphml")),
      "the graph stays with the stored runs if another run fails", said)
check("banyan run" not in said, "no command is offered for a scenario that has no file", said)

write("path.edges", "0 1\n1 2\n2 3\n")
write("split.ini", SPLIT + "[overlay]\nkind = file\npath = path.edges\n")
said = refused("split.ini")
check("1 of 2 runs failed" in said and "banyan run" not in said, "nor for results that are not kept", said)
said = refused("split.ini", output="kept", force=True)
check("split.ini' --only 'b:0:0' -o 'kept' --force" in said, "a command keeps its options", said)
said = refused(CHAIN, output="kept")
check("update=True" in said and " --" not in said, "advice names arguments", said)

if shutil.which("gnuplot"):
    banyan.run("figures-list-shrinks.ini", output="drawn")
    with contextlib.redirect_stderr(io.StringIO()) as notes:
        figures = banyan.figures("drawn")
    equal(notes.getvalue(), "", "figures() does not mention its temporary directory")
    names = [figure.name for figure in figures]
    check(names[:3] == ["summary", "spread", "overlay"] and {"nodes-reached", "all-messages-per-delivery"} <= set(names)
          and figures._repr_html_().count("<img") == 3, "figures() has all figures, and displays the listed ones",
          names)

TREE = FLOOD + "[overlay]\nkind = minimum-spanning-tree\n"
equal([banyan.run(TREE + line, graph=networkx.complete_graph(6)).messages[0] for line in ("", "degree = 3\n")], [5, 5],
      "the graph is the mesh of a spanning tree")

banyan.run(CHAIN, output="copied")
shutil.copy("copied/results.db", "copied/old.db")
banyan.run(CHAIN, set={"network.latency": 1}, output="copied", fresh=True)
equal(banyan.load("copied/old.db", "summary").set_index("metric")["mean"]["latency_max_ms"], 30,
      "a copy of a database has its own summary")


class Chosen(banyan.Protocol):
    TARGETS = [1, 2]

    def publish(self, publication):
        for node in self.TARGETS:
            self.send(node, publication)

    def receive(self, sender, publication):
        self.deliver(publication)


def to_all(self, publication):
    for node in self.neighbors:
        self.send(node, publication)


STAR = FLOOD.replace("flood", "chosen") + "[overlay]\nkind = star\nnodes = 11\n"
Chosen.TARGETS.append(3)
equal(banyan.run(STAR, Chosen).deliveries[0], 3, "a class whose list has grown")
setattr(Chosen, "TARGETS", range(1, 6))
equal(banyan.run(STAR, Chosen).deliveries[0], 5, "one with another value")
Chosen.publish = to_all
equal(banyan.run(STAR, Chosen).deliveries[0], 10, "one with another method")
Chosen.publish = lambda self, publication: None
check("Chosen.publish was set to a lambda" in refused(STAR, Chosen), "a change that cannot be copied is an error")


class Computed(banyan.Protocol):
    NEAR = list(range(1, 3))
    FAR = sorted([9])

    def publish(self, publication):
        for node in self.NEAR + self.FAR:
            self.send(node, publication)

    def receive(self, sender, publication):
        self.deliver(publication)


Computed.NEAR.append(3)
setattr(Computed, "FAR", [8, 9, 10])
equal(banyan.run(STAR.replace("chosen", "computed"), Computed).deliveries[0], 6, "changes of computed attributes")


class Helper:
    EXTRA = sorted([10])


class Made(Computed):
    NEAR = sorted([1])

    def start(self):
        self.FAR = Helper.EXTRA


alias = Made.NEAR
alias += [2, 3]
Helper.EXTRA.append(9)
equal(banyan.run(STAR.replace("chosen", "made"), Made).deliveries[0], 5, "results of calls that are changed in place")

write("script.py", f"""import banyan
NAMES = {{"v", "w", "x", "y", "z"}}
class Chosen(banyan.Protocol):
    KINDS = {{"a", "b", "c", "d", "e"}}
    handlers = {{}}
    def publish(self, publication):
        self.send(len(NAMES), publication)
    def take(self, publication):
        self.deliver(publication)
    handlers["a"] = take
    def receive(self, sender, publication):
        self.handlers["a"](self, publication)
print(banyan.run({STAR!r}, Chosen, output="twice").deliveries[0])
""")
for seed in "12":
    done = subprocess.run([sys.executable, "-B", "script.py"], capture_output=True, text=True, check=False,
                          env={**os.environ, "PYTHONHASHSEED": seed, "PYTHONPATH": f"{lab.HERE}/../../sim/python"})
    check(done.stdout == "1.0\n" and not os.path.exists("twice/earlier"),
          f"a class with sets and a table of handlers runs, and keeps its results ({seed})", done)

PAIR = {"chain": CHAIN, "ring": write("circle.ini", CHAIN.replace("chain", "ring"))}
table = banyan.run(PAIR, set={"overlay.nodes": [4, 6], "network.latency": 0.02})
equal(table[["variant", "overlay.nodes", "latency_max_ms"]].round().values.tolist(),
      [["chain", 4, 60], ["chain", 6, 100], ["ring", 4, 40], ["ring", 6, 60]],
      "a dict of scenarios gives named variants")
equal(list(banyan.run([pathlib.Path("circle.ini"), CHAIN], output="pair")["variant"]), ["circle", "notebook2"],
      "in a list, they have the names of their files")
table = banyan.run({"flood": FLOOD, "tree": FLOOD.replace("flood", "tree") + "[overlay]\nkind = spanning-tree\n"},
                   graph=networkx.cycle_graph(5))
equal(list(table["messages"]), [6, 4], "each of them uses the graph")
REGULAR = FLOOD + "[overlay]\nkind = random-regular\ndegree = 4\n"
equal(list(banyan.run([REGULAR, REGULAR], graph=networkx.path_graph(6))["messages"]), [5, 5],
      "the graph replaces the keys of their own overlays")
if shutil.which("gnuplot"):
    svg = banyan.figures([write("line.ini", CHAIN), pathlib.Path("circle.ini")])["summary"].svg
    check(">line<" in svg and ">circle<" in svg, "figures() draws a list of files")
    banyan.run(["line.ini", "circle.ini"], set={"overlay.nodes": 7}, output="results/line+circle", update=True)
    with contextlib.redirect_stderr(io.StringIO()) as notes:
        again = banyan.figures(["line.ini", "circle.ini"])["summary"].svg
    check(again == svg and "overlay.nodes=7" in notes.getvalue(), "which mean the files, without options",
          notes.getvalue())
check("circle.ini:" in refused([CHAIN, write("circle.ini", CHAIN + "degree = 2\n")])
      and "no scenario" in refused([]), "errors name the file")

AUTO = {"scenario.replications": "auto", "scenario.replications-max": 20}
runs = banyan.run(CHAIN, set=AUTO | {"network.loss": 0.1})
equal((len(runs), (runs["events_total"] == runs["events"]).all()), (20, True), "replications = auto, and events_total")

for name, fewer in ("written", {"scenario.replications": 20}), ("auto", AUTO):
    banyan.run(CHAIN, set={"scenario.replications": 25, "network.loss": 0.1}, output=name)
    runs = banyan.run(CHAIN, set=fewer | {"network.loss": 0.1}, output=name)
    with contextlib.redirect_stderr(io.StringIO()) as notes:
        summary = banyan.load(name, "summary")
    equal((len(runs), banyan.load(name, "series")["run"].nunique(), summary["n"].max(),
           "20 of the 25" in notes.getvalue()), (20, 25, 20, True),
          f"run() omits further stored runs, and load() only in the summary, with a note: {name}")

TAIL = {"network.latency": "uniform(10 ms, 100 ms)", "scenario.replications": 8, "scenario.answer": "percentile(90 %)"}
summary = banyan.run(CHAIN, set=TAIL, output="tail", table="summary").set_index("metric")
stored = lab.query("tail")("SELECT mean FROM summary WHERE metric = 'latency_p90_ms'")[0][0]
written = json.loads(pathlib.Path("tail/summary.json").read_text())["variants"][0]["metrics"]["latency_p90_ms"]["mean"]
equal([*summary.loc[["latency_p90_ms", "percentile(90 %)"], "mean"], written], [stored] * 3,
      "the summary has the pooled percentile of SQL and JSON")
check(abs(banyan.load("tail")["latency_p90_ms"].mean() - stored) > 1, "and the runs keep their own")

for name in "sweep", "calls":
    shutil.copytree(f"{lab.HERE}/../released/1.9.0/{name}", f"old-{name}")
    packed = pathlib.Path(f"old-{name}/results.db.gz")
    packed.with_suffix("").write_bytes(gzip.decompress(packed.read_bytes()))

loaded = banyan.load("old-sweep", "summary").query("metric == 'latency_p90_ms'")
pairs = lab.ask("compare", "old-sweep", "--metric", "latency_p90_ms")["comparisons"]
shown = [pairs[0]["mean"], pairs[0]["mean_against"]]  # without crashes, all runs have a value
check(all(numpy.isclose(loaded["mean"], value).any() for value in shown) and loaded["pooled"].notna().all(),
      "the summary of earlier results has the pooled percentiles of the command line", (loaded, shown))
with contextlib.redirect_stderr(io.StringIO()) as notes:
    banyan.load("old-calls", "summary")
check("rpc_latency_p99_ms" in notes.getvalue(), "and names those without a histogram", notes.getvalue())

write("sites.ini", "[network]\nlatency = 10 ms\nsites = 2\n[overlay]\nkind = chain\nnodes = 6\n"
      "[protocol]\nkind = flood\n[workload news]\nkind = publish\n[nodes at]\nmembers = each(sites)\n")
frame = banyan.run("[scenario]\ninclude = sites.ini\nreplications = 1\nanswer = quorum(2/3)\n", output="included",
                   set={"overlay.nodes": [6, 8]})
equal((list(frame["quorum_time(2/3)"]), list(frame["deliveries[nodes.at-1]"])), ([10, 10], [30, 40]),
      "a text can include a file, and its quorums and sets are columns")

with tarfile.open(backend.build_sdist(".")) as archive:
    archive.extractall("source")
source, = pathlib.Path("source").iterdir()
subprocess.run([sys.executable, "-c", "import backend; backend.build_wheel('.')"], cwd=source, check=True)
equal(len(list(source.glob(f"{source.name}-*.whl"))), 1, "the source distribution builds a wheel of its version")
lab.end()
