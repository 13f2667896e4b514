#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`run` prints the metrics of the [plot] sections, and a swept rate of publications is an axis."""
import shutil
from pathlib import Path

from by_hand import scenario
from document_reader import markdown_tables
from lab import check, end, equal, run, text


def tables(lines):
    return markdown_tables(text("run", scenario(lines), "-o", "out", "--fresh", "--format", "md", "-j", 1))


def added(lines, plot):
    """Returns the numbers of the tables that a [plot] section adds, and checks that it changes no other."""
    usual, found = tables(lines), tables(f"{lines}; [plot p] {plot}")
    assert found[:len(usual)] == usual
    return [[float(cell) for cell in table.rows[0] if cell[:1].isdigit()] for table in found[len(usual):]]


# In a chain of three nodes, each of ten publications needs two messages, and at most two hops.
equal(added("", "y = hops_max, messages"), [[2, 20]], "the metrics of y get a table")
equal(added("", "y = bars(hops_max)"), [[2]], "also within a function")
equal(added("", "x = messages; y = hops_max; [plot q] y = hops_max"), [[2, 20]], "so does x, and each has one column")
equal(added("", "x = cdf(runs(messages))"), [[20]], "and the metric of a distribution over the runs")
equal(added("", "y = misses(delivery_ratio), latency_p99_ms; [plot q] x = time"), [], "a metric is not repeated")
equal(added("[scenario] answer = hops_mean", "y = hops_max"), [], "`answer` takes precedence")

CALLS = ("[scenario]\nduration = 20 s\nreplications = 1\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 2\n"
         "[process a]\nnode = 0\n[process b]\nnode = 1\n[rpc desk]\nserver = b\n"
         "[rpc-client c]\nprocesses = a\nrpc = desk\ncalls = 7\n")
counts = []
for plot in "", "[plot p]\ny = completed_ratio, completion_mean_ms, completed_per_s\n", "[plot p]\ny = rpc_calls\n":
    Path("calls.ini").write_text(CALLS + plot, "utf-8")
    counts.append(len(markdown_tables(text("run", "calls.ini", "-o", "out", "--fresh", "--format", "md"))))
equal([count - counts[0] for count in counts], [0, 0, 1], "the same holds for calls")

# ---- a swept rate
stream = Path(scenario("[workload w] duration = 2 s; [sweep] workload.w.rate = 5, 10, 40 /s"))
stream.write_text(stream.read_text("utf-8").replace("publications = 10\ninterval = 1 s\n", ""), "utf-8")
equal(run(stream, "-j", 1)("SELECT value FROM metric WHERE name = 'publications' ORDER BY run"), [(10,), (20,), (80,)],
      "a rate counts publications per second")
if shutil.which("gnuplot"):
    text("plot", "out", "--metric", "publications")
    check("publication rate (/s)" in Path("out/plots/metric-publications.svg").read_text("utf-8"),
          "and so does its axis")

end()
