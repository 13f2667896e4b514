# SPDX-License-Identifier: GPL-3.0-or-later
"""What a user or plug-in has called by a name that 0.8.0 introduces keeps the meaning that it had in 0.7.0."""
import gzip
import os
import shutil
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from lab import HERE, banyan, check, end, equal, query, text, write

BASE = "[scenario]\nreplications = 1\nsettle = 10 s\n[network]\nlatency = 10 ms\n"
BASE += "[workload w]\nkind = publish\npublications = 1\n"
RING = "[overlay]\nkind = ring\nnodes = 10\n"
FLOOD = "[protocol]\nkind = flood\n"
PLUGIN = ("--plugin", "./own.so")


def run(scenario: str, *options: str) -> str:
    shutil.rmtree("out", ignore_errors=True)
    done = banyan("run", write("s.ini", scenario), "-o", "out", "-j", 1, "--strict", *options)
    said = " ".join((done.stdout + done.stderr).split())
    check(done.returncode == 0, "the scenario runs with --strict", scenario + done.stderr)
    return said


def values(metric: str, variant: str = "default") -> list[float]:
    if not os.path.exists("out/results.db"):
        return []
    rows = query("out")("SELECT value FROM metric JOIN run ON id = run WHERE name = ? AND variant = ? ORDER BY id",
                        metric, variant)
    return [value for value, in rows]


def own_keys() -> None:
    keys = "directed = 1\nsearch = 2\nsuspect-busy = 1\nrows = 1\nrepair = neighbor\nrequests = auto\n"
    said = run(f"{BASE}[overlay]\nkind = own\nnodes = 10\n{keys}[protocol]\nkind = own\n{keys}", *PLUGIN)
    equal((values("hops_max"), values("connection_share")), ([2], [7]), "a plug-in keeps its keys, values and metric")
    check("connections" not in said, "its metric is not taken for the transport", said)

    write("arrows.dot", "digraph { 0 -> 1 -> 2 -> 3 -> 4 -> 5 }")
    for value in 1, 2:
        said = run(f"{BASE}{FLOOD}[overlay]\nkind = own-spanning\nmesh = file\npath = arrows.dot\n"
                   f"directed = {value}\n", *PLUGIN)
        equal(values("hops_max"), [5 - value], f"the file of its mesh does not read directed = {value}")
    check("directed = yes" not in said, "and no note advises this key", said)


def beside_built_in_kinds() -> None:
    """A value for all variants went only to the kinds that had the key, and so only to the plug-in."""
    overlays = "[variant own]\noverlay.kind = own\n[variant other]\noverlay.kind = hyparview\n"
    run(f"{BASE}{FLOOD}[overlay]\nnodes = 10\nsearch = 3\n{overlays}", *PLUGIN)
    equal(values("hops_max", "own"), [6], "search in the file is not for HyParView")
    run(f"{BASE}{FLOOD}[overlay]\nnodes = 10\n{overlays}[sweep]\noverlay.search = 1, 3\n", *PLUGIN)
    equal(values("hops_max", "own"), [8, 6], "nor is search in a sweep")
    run(f"{BASE}{FLOOD}[overlay]\nnodes = 10\n{overlays}", *PLUGIN, "--set", "overlay.search=1")
    equal(values("hops_max", "own"), [8], "nor in --set")
    run(f"{BASE}{FLOOD}[overlay]\nnodes = 10\nsearch = 3\n[sweep]\noverlay.kind = own, hyparview\n", *PLUGIN)
    equal(values("hops_max")[:1], [6], "nor if the sweep chooses the kind")

    run(f"{BASE}{FLOOD}[overlay]\nkind = own\nnodes = 10\ndirected = 1\n[variant own]\n"
        "[variant file]\noverlay.kind = file\noverlay.path = back.dot\n", *PLUGIN)
    equal((values("hops_max", "own"), values("delivery_ratio", "file")), ([8], [1]), "directed is not for a file")

    protocols = "[variant own]\nprotocol.kind = own\n[variant other]\nprotocol.kind = mesh-pull\n"
    run(f"{BASE}{RING}{protocols}[nodes n]\nmembers = all\nprotocol.suspect-busy = 4\n", *PLUGIN)
    equal(values("connection_share", "own"), [4], "suspect-busy of a node set is not for mesh-pull")
    said = run(f"{BASE}{RING}[protocol]\nsuspect-busy = 3\n{protocols}", *PLUGIN)
    equal(values("connection_share", "own"), [3], "nor is that of [protocol]")
    check("suspect-busy applies only to the plug-in" in said, "a note says so", said)

    said = run(f"{BASE}{RING}{FLOOD}[failure f]\nrecover-after = 3\n[variant own]\nfailure.f.kind = own\n"
               "[variant cut]\nfailure.f.kind = link-cut\nfailure.f.links = 0-1\n", "--plugin", "./recovery.so")
    equal(values("failure_f_rounds", "own"), [3], "a failure keeps its own recover-after")
    check("recover-after applies only to the plug-in" in said, "which a link cut does not take", said)


def beside_trees() -> None:
    """The built-in keys of these names would refuse these values."""
    plugin = "--plugin", write("mine.py", """import banyan
class Fan(banyan.Graph):
    parents: int = 1
    def links(self):
        return [(max(node - self.parents, 0), node) for node in range(1, self.nodes)]
class Direct(banyan.Protocol):
    failback: int = 0
    other_sites: int = 0
    def publish(self, publication):
        for node in range(1, self.failback + self.other_sites + 1):
            self.send(node, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
""")
    if "built without Python" in banyan("list", "protocols", *plugin).stderr:
        check(True, "keys of plug-ins in Python # SKIP libpython3-dev is not installed")
        return

    run(f"{BASE}{FLOOD}[overlay]\nnodes = 10\nparents = 5\n[variant own]\noverlay.kind = fan\n"
        "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 2\n", *plugin)
    equal((values("hops_max", "own"), values("messages", "tree")), ([2], [9]), "parents is not for a kary-tree")

    run(f"{BASE}{RING}[protocol]\nfailback = 3\n[sweep]\nprotocol.kind = direct, tree, tree-mesh\n", *plugin)
    equal(values("deliveries"), [3, 9, 9], "failback is not for the built-in trees")

    run(f"{BASE}{RING}[protocol]\nother-sites = 3\n[sweep]\nprotocol.kind = direct, gossip\n", *plugin)
    equal(values("deliveries"), [3, 9], "other-sites is not for gossip")


def built_in_kinds_keep_their_keys() -> None:
    own = f"{BASE}{FLOOD}[overlay]\nkind = own\nnodes = 10\n"
    run(f"{own}directed = 2\n[variant own]\n[variant file]\noverlay.kind = file\noverlay.path = back.dot\n"
        "overlay.directed = yes\n", *PLUGIN)
    equal(values("delivery_ratio", "file"), [0.5], "a variant can set the key of its built-in kind")
    run(own, *PLUGIN, "--set=overlay.kind=file", "--set=overlay.path=back.dot", "--set=overlay.directed=yes")
    equal(values("delivery_ratio"), [0.5], "so can --set, together with the kind")
    run(f"{BASE}{FLOOD}[overlay]\nkind = file\npath = back.dot\n[sweep]\noverlay.directed = no, yes\n", *PLUGIN)
    equal(values("delivery_ratio"), [1, 0.5], "a plug-in that the scenario does not use takes no key")


def own_metrics() -> None:
    said = run(f"{BASE}{RING}{FLOOD}[failure f]\nkind = own\n", *PLUGIN)
    equal(values("failure_f_sources_apart"), [7], "a failure of a plug-in keeps its metric sources_apart")
    check("smaller" not in said, "which is not taken for a partition", said)

    names = "connection_share", "failure_f_sources_apart", "run_length", "behind"
    sections = "".join(f"[metric {name}]\nof = messages\nper = publications\n" for name in names)
    said = run(f"{BASE}{RING}{FLOOD}{sections}")
    equal([values(name) for name in names], [[11]] * len(names), "a section [metric] keeps its name")
    check("connections" not in said, "and is not taken for the transport", said)


def own_nodes() -> None:
    write("links.csv", "from,to\nauto,neighbor\nneighbor,rows\nrows,iroh\n")
    write("nodes.csv", "size,rows\n1,auto\n2,neighbor\n3,rows\n4,iroh\n")
    run(f"{BASE}source = auto\n{FLOOD}[overlay]\nkind = file\npath = links.csv\n"
        "node-table = table(nodes.csv, name = rows)\n[nodes n]\nmembers = neighbor, rows, iroh\n")
    equal(values("hops_max"), [3], "nodes and columns keep their names")


def unpack(change: str) -> None:
    shutil.rmtree("old", ignore_errors=True)
    os.mkdir("old")
    Path("old/results.db").write_bytes(gzip.decompress(Path(HERE, "0.7.0/file/results.db.gz").read_bytes()))
    with closing(sqlite3.connect("old/results.db")) as db:
        db.executescript(change)


def stored_results() -> None:
    unpack("INSERT INTO metric(run, name, value) SELECT id, 'connection_share', 1 FROM run")
    said = text("merge", "old", "-o", "merged")
    check("connections" not in said, "a stored metric is not taken for the transport, also without its plug-in", said)

    unpack("CREATE TABLE run_length AS SELECT 'mine' AS note; CREATE VIEW mine AS SELECT * FROM run_length")
    text("compare", "old")
    text("run", f"{HERE}/0.7.0/file.ini", "-o", "old", "--replications", 3, "-j", 1)
    equal(query("old")("SELECT * FROM mine"), [("mine",)], "a user's table run_length survives new runs")


GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
for source, library in ("own_names.c", "own.so"), ("own_recovery.c", "recovery.so"):
    subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/contract-13/include", *GLIB,
                    f"{HERE}/cases/{source}", "-o", library], check=True)
write("back.dot", "digraph { 0 -> 1; 2 -> 1 }")
for test in (own_keys, beside_built_in_kinds, beside_trees, built_in_kinds_keep_their_keys, own_metrics, own_nodes,
             stored_results):
    test()
end()
