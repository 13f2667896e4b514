# SPDX-License-Identifier: GPL-3.0-or-later
"""Notes that explain true but misleading numbers of Plumtree and HyParView."""
from __future__ import annotations

from lab import banyan, check, end, query, write

NETWORK = "[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\n"


def notes(scenario: str, *words: str) -> str:
    """Notes do not fail --strict."""
    done = banyan("run", write("s.ini", NETWORK + scenario), "-j1", "-o", "out", "--fresh", "--strict", *words)
    if done.returncode:
        raise SystemExit(done.stderr)
    return " ".join(done.stderr.split())


def metric(name: str) -> float:
    return float(query("out")("SELECT avg(value) FROM metric WHERE name = ?", name)[0][0])


def plumtree(overlay: str, keys: str = "", workload: str = "publications = 20") -> str:
    return (f"[overlay]\nnodes = 50\nkind = {overlay}\n[protocol]\nkind = plumtree\nfirst-flood = off\n{keys}\n"
            f"[workload w]\nkind = publish\n{workload}\n")


MESH = "random-regular\ndegree = 5"

said = notes(plumtree("kary-tree\narity = 4", workload="publications = 1"))
check("no spare links" in said and "tree-mesh" in said and "recover = yes" in said and "floods" not in said,
      "on a tree, Plumtree has no spare links, and its flood costs nothing", said)
for overlay in ("ring", "complete", "hyparview"):
    said = notes(plumtree(overlay), "--set=scenario.settle=60s")
    check("spare" not in said, f"{overlay} has some", said)

# A flood on this mesh sends 2 * 125 - 49 = 201 copies, and the tree 49.  Two publications each: 201 / 250.
TWICE = "source = 0..9\npublications = 20"
said = notes(plumtree(MESH, "trees = per-source", TWICE))
check("of each source" in said and "50 % of all (10 of 20), and caused 80 % of the copies" in said and "warmup" in said,
      "the first publications of the sources dominate the cost", said)
said = notes(plumtree(MESH, "trees = per-source", TWICE), "--set=scenario.warmup=9.9 s")
check("floods" not in said, "not after a warm-up", said)
said = notes(plumtree(MESH, workload="publications = 4"))
check("25 % of all (1 of 4), and caused 58 % of the copies" in said, "one of four: 201 / 348", said)
said = notes(plumtree(MESH, workload="publications = 6"))
check("floods" not in said, "one of six: 201 / 446 is less than half", said)

# The test of iroh-gossip's own simulator, in which the library delivers everything.
CONTACT = ("[overlay]\nkind = hyparview\nnodes = 100\ncontact = 0\nshuffle-period = 60 s\n[protocol]\nkind = flood\n"
           "[workload w]\nkind = publish\nsource = 50\nstart = 2 s\npublications = 5\n")
said = notes(CONTACT, "--replications=10", "--set=scenario.settle=0 s")
check(metric("delivery_ratio") < 0.99 and "split without any failure" in said and "settle = 60 s" in said,
      "simultaneous joins at one contact split the overlay, and a note says so", said)
for settle, search in ("60 s", "paper"), ("0 s", "iroh"):
    said = notes(CONTACT, "--replications=10", f"--set=scenario.settle={settle}", f"--set=overlay.search={search}")
    check(metric("delivery_ratio") == 1 and "split" not in said, f"not with settle = {settle}, search = {search}", said)
end()
