# SPDX-License-Identifier: GPL-3.0-or-later
"""Tables and figures show each variant against the swept keys that concern it, on axes that stand alone."""
import csv
import re
import shutil
import sys
from pathlib import Path

from drawn import caption, data, page_rows, setup, table, texts
from lab import HERE, check, end, equal, text, write

if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

BASE = """[scenario]
replications = 1
[network]
latency = 10 ms
[overlay]
nodes = 40
[workload w]
kind = publish
publications = 1
"""
TREE = "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 2\nprotocol.kind = tree\n"
MESH = "[variant mesh]\noverlay.kind = random-regular\noverlay.degree = 4\nprotocol.kind = flood\n"
ONLY_SUMMARY = "[plot summary]\n"


def study(scenario):
    """Returns the rows of the first table, as lists of words."""
    screen = text("run", write("s.ini", scenario), "-o", "out", "--fresh", "-j", 1).replace("\xa0", " ")
    text("plot", "out")
    return [line.split() for line in screen.splitlines() if re.search(r" 100\.0 ", line)]


def curve(figure, name, metric="latency_p99_ms"):
    rows = [row for row in data(figure) if row["name"] == name and row["metric"] == metric]
    return [(float(row["place"]), round(float(row["mean"]), -1)) for row in rows]


def layout(figure, kind):
    return [row[1:7] for row in table(figure + ".layout") if row[0] == kind]


def unmarked_lines(figure):
    return {row[0] for row in layout(figure, "look") if float(row[2]) == 1}


# A tree of 40 nodes is 5, 3 and 1 hops deep with 2, 3 and 39 children.
rows = study(BASE + TREE + MESH + "[sweep]\noverlay.degree = 4, 6\noverlay.arity = 2, 3, 39\n")
equal([[word for word in row if word != "any"][:2] for row in rows],
      [["4", "mesh"], ["6", "mesh"], ["2", "tree"], ["3", "tree"], ["39", "tree"]], "the table has each result once")
with open("out/runs.csv", encoding="utf-8") as file:
    equal(len(list(csv.DictReader(file))), 12, "runs.csv keeps all rows")
equal(curve("summary", "tree"), [(2, 50), (3, 30), (39, 10)], "the tree is drawn against its arity")
equal([x for x, _ in curve("summary", "mesh")], [4, 6], "and the mesh against its degree")
y_axes = layout("summary", "yaxis")
check(len(y_axes) == 4 and y_axes[0::2] == y_axes[1::2], "both have the same y axis", y_axes)
check("neighbors per node and children per node" in caption("summary") and "Only" not in caption("summary"),
      "the caption names both keys, and omits no point", caption("summary"))
equal(curve("latency-p99", "tree"), [(2, 50), (3, 30), (39, 10)], "the figure of one metric has both axes too")
text("report", "out")
equal(sorted(row[2] for row in page_rows("appendix")), 2 * ["mesh"] + 3 * ["tree"], "the appendix has each result once")
equal(len({tuple(row[:2]) for row in page_rows("comparison")}), 2 * 3, "the differences name their sweep point")

rows = study(BASE + TREE + MESH + "[sweep]\noverlay.arity = 2, 3, 39\n" + ONLY_SUMMARY
             + "[plot p]\ny = latency_p99_ms\n")
equal([row[:2] for row in rows if "mesh" in row], [["any", "mesh"]], "a variant without the key has one row")
for figure in "summary", "p":
    check("mesh (reference)" in " ".join(texts(figure)) and unmarked_lines(figure) == {"1"},
          f"{figure}: it is a labelled line without marks", texts(figure))

# The crash cuts off half of the tree, but no node of the mesh.
study(BASE + TREE + MESH + "[failure f]\nkind = crash\nnodes = 1\n[sweep]\noverlay.degree = 4, 6\n" + ONLY_SUMMARY)
image = Path("out/plots/summary.svg").read_text(encoding="utf-8")
equal(len(re.findall(r"<use [^>]*color='(?:white|rgb\(255, 255, 255\))'", image)), 2,
      "a reference line keeps its hollow marks: one at each degree")

rows = study(BASE + TREE + MESH + "[sweep]\noverlay.degree = 4, 6, 8\noverlay.arity = 2, 3, 39\nzip = yes\n"
             + ONLY_SUMMARY)
equal(curve("summary", "tree"), [(2, 50), (3, 30), (39, 10)], "keys that change together get their own axes")

rows = study(BASE + TREE + MESH + "[sweep]\nprotocol.repair = none, grandparent\n" + ONLY_SUMMARY)
check(len(rows) == 3 and len(curve("summary", "mesh")) == 1, "a sweep of names has one row for such a variant", rows)

rows = study(BASE + TREE + TREE.replace("tree]", "repaired]") + "protocol.repair = grandparent\n"
             "[sweep]\nprotocol.heartbeat = 100 ms, 200 ms\n" + ONLY_SUMMARY)
equal([row[0] for row in rows if "tree" in row], ["any"], "a key whose condition fails does not concern a variant")

rows = study(BASE + TREE + MESH + "[sweep]\nscenario.deadline = 1 s, 2 s\n" + ONLY_SUMMARY)
check(len(rows) == 4 and not unmarked_lines("summary"), "equal results alone merge no rows", rows)

# The source sends 1 MB to each other node in turn, which takes 0.8 s each.
STAR = BASE.replace("nodes = 40", "kind = star").replace("10 ms", "10 ms\nupload = 10 Mbit/s") + "size = 1 MB\n"
rows = study(STAR + "[protocol]\nkind = tree\nover = datagram\n[sweep]\noverlay.nodes = 10, 100, 1000\n" +
             ONLY_SUMMARY)
check("7.21" in rows[0] and any(title.startswith("latency p99 (s)") for title in texts("summary")),
      "table and figure give long times in seconds", rows)
equal({axis[2] for axis in layout("summary", "xaxis")}, {"1"}, "10, 100 and 1,000 get a logarithmic axis")
check("nodes in the overlay, log scale" in texts("summary"), "the axis says whose nodes these are", texts("summary"))

RING = BASE.replace("nodes = 40", "kind = ring\nnodes = 40")
study(RING + "[sweep]\nprotocol.kind = flood, unicast\n" + ONLY_SUMMARY)
check("protocol" in texts("summary"), "so does the heading of rows", texts("summary"))

STREAM = RING.replace("publications = 1", "publications = 40\ninterval = 100 ms\ngroup = g") + \
    "[protocol]\nkind = flood\n" + ONLY_SUMMARY + "[group g]\nmembers = 1..39\n"
for cause, leaves in ("session = 1 s\ndowntime = 1 s\n", True), ("[failure f]\nkind = crash\nnodes = 5, 20\n", False):
    study(STREAM + cause)
    equal(["member that leaves" in said for said in (" ".join(texts("summary")), caption("summary"))], [leaves, False],
          f"the figure names leaving members only if these cause the misses: {leaves}")

readme = Path(HERE, "../../README.md").read_text(encoding="utf-8")
example = re.search(r"```ini first.ini\n(.*?)```", readme, re.DOTALL)[1]
study(example)
for figure in sorted(path.stem for path in Path("out/plots").glob("*.svg")):
    words = caption(figure)
    check(len(words.split()) <= 80 and "crash" in words,
          f"{figure}: the caption of the README's example has at most 80 words, and the failure", words)
check("1,000 nodes" in setup(), "the set-up has the nodes", setup())
end()
