# SPDX-License-Identifier: GPL-3.0-or-later
"""Studies with sites, through the command line."""
import csv
import itertools
import pathlib
import re
import shutil

from lab import SLOW, check, end, equal, text, write

HERE = pathlib.Path(__file__).parent
shutil.copytree(HERE / "cases", ".", dirs_exist_ok=True)
numbers = itertools.count()

OFFICES = "[network]\nlatency = matrix(offices.csv, ms, one-way, diagonal = use)\nplacement = in-order\nsites = 4\n"
ROUTERS = "[network]\nlatency = graph(offices.edges, edgelist, weight, ms)\nplacement = by-name\nsites = 4\n"
BLOCK = "[workload w]\nkind = publish\nsize = 1 MB\npublications = 1\nstart = 200 s\n"


def runs(scenario, *options, results=None):
    results = results or f"results{next(numbers)}"
    text("run", write("s.ini", scenario), "--set", "scenario.replications=1", "-j", 1, "--format", "none",
         "-o", results, *options)
    return list(csv.DictReader(pathlib.Path(results, "runs.csv").read_text().splitlines()))


def column(rows, metric):
    return [float(row[metric] or "nan") for row in rows]


def traced_bytes(results):
    """The bytes that arrive from another block of 16 nodes."""
    lines = [line.split("\t") for path in pathlib.Path(results).glob("*.tsv") for line in path.read_text().splitlines()]
    return sum(int(x[7]) for x in lines if x[1] == "message" and int(x[2]) // 16 != int(x[3]) // 16)


def traffic():
    for overlay, protocol in (("random-tree", "tree"), ("shortest-path-tree\nmesh = complete", "tree"),
                              ("minimum-spanning-tree\nmesh = complete", "tree"),
                              ("degree-bounded-tree\nmesh = complete\ndegree = 4", "tree"), ("nice", "nice"),
                              ("star", "tree\njoin = latency\nrepair = grandparent\nmax-degree = 4"),
                              ("narada", "reverse-path")):
        name = overlay.split()[0]
        rows = runs(f"{ROUTERS}{BLOCK}[overlay]\nnodes = 64\nkind = {overlay}\n[protocol]\nkind = {protocol}\n"
                    "[record]\ntrace = t.tsv\n", "--set", "workload.w.start=30 s", results=name)
        counted, traced = column(rows, "site_bytes")[0], traced_bytes(name)
        in_flight = 2000 * column(rows, "in_flight")[0]
        check(3e6 <= traced <= counted <= traced + in_flight, f"{name}: site_bytes is that of the trace",
              (counted, traced))

    rows = runs(f"{ROUTERS}{BLOCK}[overlay]\nkind = file\npath = site-tree.edges\n[protocol]\nkind = tree\n"
                "repair = grandparent\nmax-degree = 0\n[failure leader]\nkind = crash\nnodes = 16\nat = 5 s\n")
    equal(column(rows, "site_bytes")[0] // 1e6, 6, "a crashed gateway's four children find parents in another site")

    rows = runs("[network]\nlatency = 1 ms\naccess = 25 us\n[overlay]\nkind = complete\nnodes = 48\n"
                "[protocol]\nkind = memberlist\n[workload w]\nkind = publish\nsource = random\nsize = 600 B\n"
                "publications = 30\n[sweep]\nnetwork.sites = 3 .. 6 step 3\n")
    shares = [part / whole for part, whole in zip(column(rows, "site_bytes"), column(rows, "bytes"))]
    check(abs(shares[0] - 32 / 47) < 0.02 and abs(shares[1] - 40 / 47) < 0.02,
          "random peers cross with (N - n) / (N - 1)", shares)


def winner():
    rows = runs(f"{OFFICES}upload = 1 Gbit/s\nheader = 30 B\nsite-upload = 20 Mbit/s\nsite-download = 20 Mbit/s\n"
                "site-queue = 250 kB\n[overlay]\nkind = star\nnodes = 32\n[protocol]\nkind = tree\n"
                "[workload video]\nkind = publish\nsize = 1200 B\ninterval = 2 ms\npublications = 300\n"
                "[variant star]\n[variant by-site]\noverlay.by-site = yes\n[plot map]\nx = overlay\ny = state\n",
                results="winner")
    equal([round(x, 2) for x in column(rows, "delivery_ratio")], [0.38, 1], "a star delivers 38 %, as in ns-3")

    text("plot", "winner")
    names = re.findall(r">site (\d)<", pathlib.Path("winner/plots/map.svg").read_text())
    equal(sorted(set(names)), list("0123"), "the map has a box for each site")


def image():
    """A rack's uplink needs a known time for the bytes that leave it."""
    packets = 750 if SLOW else 150
    rows = runs("[scenario]\ndrain = 90 s\n[network]\nlatency = 10 us\naccess = 25 us\nsites = 4\n"
                "upload = 2400 Mbit/s\ndownload = 2400 Mbit/s\nsite-upload = 9600 Mbit/s\n"
                "[overlay]\nkind = random-regular\ndegree = 10\n"
                f"nodes = 64\n[protocol]\nkind = mesh-pull\nschedule = rarest-first\navailability = {packets}\n"
                f"[workload image]\nkind = publish\npublications = 1\nsize = {4 * packets} MB\npackets = {packets}\n"
                "[nodes first]\nmembers = place(0)\n[sweep]\noverlay.by-site = no, yes\n")
    needed = [x * 8 / 9600e3 for x in column(rows, "site_bytes[nodes.first]")]
    taken = column(rows, "latency_max_ms")
    check(column(rows, "delivery_ratio") == [1, 1] and taken[0] >= 0.95 * needed[0] and needed[1] < needed[0] / 2,
          "the uplink of a rack limits a random mesh", (needed, taken))


def stress():
    rows = runs(ROUTERS.replace("sites = 4\n", "") + "[overlay]\nkind = star\nnodes = 64\n[protocol]\nkind = tree\n"
                "[workload w]\nkind = publish\npublications = 1\n[sweep]\nworkload.w.packets = 1, 2, 10\n"
                "[variant tree]\n[variant recover]\nprotocol.recover = yes\n"
                "[variant pull]\nprotocol.kind = mesh-pull\n")
    equal(column(rows, "stress_max"), [63] * 9, "link stress counts packets that nodes still hold at the end")


def sockets():
    rows = runs(f"[scenario]\nrun-on = sockets\ndrain = 300 ms\n{OFFICES}[overlay]\nkind = star\nnodes = 8\n"
                "[protocol]\nkind = flood\n[workload w]\nkind = publish\npublications = 1\nsize = 100 B\nstart = 0 s\n")
    equal(column(rows, "site_bytes"), [600], "a run on sockets counts the traffic between sites")


for study in (winner, image, stress, sockets, traffic):
    study()
end()
