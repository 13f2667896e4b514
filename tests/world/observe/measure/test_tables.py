# SPDX-License-Identifier: GPL-3.0-or-later
"""Histograms and series of tiny scenarios."""
from by_hand import scenario
from lab import end, equal, run, write


def directed_ring():
    write("ring.dot", "digraph { 0 -> 1; 1 -> 2; 2 -> 0 }")
    write("ring.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[record]\nshape = yes\n"
          "[overlay]\nkind = file\npath = ring.dot\ndirected = yes\n"
          "[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
    rows = run("ring.ini", "-j", 1)
    histogram = "SELECT low, count FROM histogram WHERE name = ? ORDER BY low"

    equal(rows("SELECT value FROM metric WHERE name = 'path_length'"), [(1.5,)], "paths follow the arrows")
    equal(rows(histogram, "in_degree"), [(1, 3)], "one arrow leads to each node")
    equal(rows(histogram, "expected_by_depth"), [(1, 10), (2, 10)], "depths follow the arrows")


def smallest_triangle():
    for nodes, clustering in (2, 0), (3, 1):
        write("all.ini", "[scenario]\nreplications = 1\n[network]\nlatency = 10 ms\n[record]\nshape = yes\n"
              f"[overlay]\nkind = complete\nnodes = {nodes}\n[protocol]\nkind = flood\n[workload w]\nkind = publish\n")
        rows = run("all.ini", "-j", 1)
        equal(rows("SELECT value FROM metric WHERE name = 'clustering'"), [(clustering,)], f"{nodes} linked nodes")


def source_down():
    rows = run(scenario("[failure f] kind = crash; nodes = 0; at = 2.5 s; recover-after = 3 s; "
                        "[plot p] x = time; y = publications_skipped"), "-j", 1)
    equal(rows("SELECT sum(value) FROM series WHERE name = 'publications_skipped'"), [(3,)],
          "the series has the publications that were due at 3, 4 and 5 s")


directed_ring()
smallest_triangle()
source_down()
end()
