# SPDX-License-Identifier: GPL-3.0-or-later
"""Which variant or swept value `compare` calls better, and when it calls none."""
import csv
import json
import re

from by_hand import scenario
from document_reader import markdown_tables
from lab import ask, check, end, equal, run, says, text, write

RANDOM = "[network] latency = uniform(10 ms, 20 ms); "
SHAPES = "[variant chain] overlay.kind = chain; [variant ring] overlay.kind = ring; "


def study(keys, replications=3):
    return run(scenario(keys), "-j", 1, "--replications", replications)


def rows_of(metric, *options):
    return markdown_tables(text("compare", "out", "--format", "markdown", "--metric", metric, *options))[0].rows


def records_of(metric):
    return ask("compare", "out", "--metric", metric)["comparisons"]


def constant_difference():
    """A flood sends n - 1 copies on a chain, and n + 1 on a ring, whatever the latencies are."""
    for pairs, significant in (4, "no"), (5, "yes"):
        study(RANDOM + SHAPES + "[sweep] overlay.nodes = 3 .. 12 step 1", pairs)
        equal({(one["significant"], one["pooled_significant"]) for one in records_of("bytes_per_byte")},
              {(significant, significant)}, f"{pairs} equal differences in each of ten rows: {significant}")
        equal([row[-1] == "chain" for row in rows_of("bytes_per_byte")], [pairs == 5] * 10, "the table agrees")


def exact_difference():
    study(SHAPES, 1)
    equal(rows_of("latency_max_ms"), [["20.0", "10.0", "−10.0", "ring"]], "without chance, one run decides")


def crashes_do_not_speed_up():
    """In a chain of five nodes, the last delivery takes 40 ms, or 10 ms if node 2 is down."""
    study("[overlay] nodes = 5; [variant whole]; [variant cut] failure.f.kind = crash; failure.f.nodes = 2; "
          "failure.f.at = 0 s")
    (*values, verdict), = rows_of("latency_max_ms")
    check(values == ["40.0", "10.0*"] and not re.search(r"whole|cut|\d", verdict), "a starred value is not compared",
          [*values, verdict])
    equal([(one["difference"], one["significant"]) for one in records_of("latency_max_ms")], [(-30, "yes")],
          "JSON keeps its test")


def values_of_all_runs():
    """A run in which the only copy is lost has no latency, so its partner belongs to no pair."""
    rows = study("[network] latency = uniform(100 ms, 900 ms); [overlay] nodes = 2; [workload w] publications = 1; "
                 "[variant safe]; [variant lossy] network.loss = 50 %", 8)
    (mean,), = rows("SELECT avg(value) FROM metric JOIN run ON run = id WHERE name = 'latency_max_ms' "
                    "AND variant = 'safe'")
    paired, = records_of("latency_max_ms")
    equal(rows_of("latency_max_ms")[0][0], f"{mean:.0f}", "the table has the mean of all runs")
    check(paired["n"] < 8 and abs(paired["mean_against"] - mean) > 1, "JSON has that of the pairs", paired)


def sweep():
    """The last of n nodes is n - 1 hops away."""
    keys = "[sweep] overlay.nodes = 3, 2, 5; network.latency = 10 ms, 20 ms"
    study(keys)
    equal(rows_of("latency_max_ms"),
          [["10 ms", "2", "10.0", "20.0", "−10.0", "2"], ["10 ms", "5", "40.0", "20.0", "+20.0", "3"],
           ["20 ms", "2", "20.0", "40.0", "−20.0", "2"], ["20 ms", "5", "80.0", "40.0", "+40.0", "3"]],
          "each value of the first key is held against the one written first")
    equal([row[3] for row in rows_of("latency_max_ms", "--against", 5)], ["40.0", "40.0", "80.0", "80.0"],
          "--against selects another")
    says(2, "overlay.nodes", "an unknown value is refused", "compare", "out", "--against", 4)

    records = records_of("latency_max_ms")
    bases = [one["point"] | {"overlay.nodes": 3} for one in records]
    lines = csv.DictReader(text("compare", "out", "--metric", "latency_max_ms", "--format", "csv").splitlines())
    equal([one["difference"] for one in records], [-10, -20, 20, 40], "JSON has the same differences")
    equal(([one["point_against"] for one in records], [json.loads(line["point_against"]) for line in lines]),
          (bases, bases), "JSON and CSV name the baseline")

    study(keys + ", 15 ms; zip = yes")
    equal([one["difference"] for one in records_of("latency_max_ms")], [0, 40], "zipped keys have one baseline")
    study("[sweep] overlay.nodes = 3; network.latency = 10 ms, 20 ms")
    equal([one["difference"] for one in records_of("latency_max_ms")], [20], "a key with one value is passed over")


def swept_switch():
    """If the ring is directed, the last node is two hops away instead of one."""
    write("ring.edges", "0 1\n1 2\n2 0\n")
    study("[overlay] kind = file; path = ring.edges; [sweep] overlay.directed = yes, no")
    table, = markdown_tables(text("compare", "out", "--format", "markdown", "--metric", "latency_max_ms"))
    equal(table.rows[0][:3], ["no", "10.0", "20.0"], "the undirected ring is faster")
    equal(table.rows[0][-1], table.headings[1], "the verdict names its column, and does not answer 'no'")


def latex_labels():
    for what, keys in ("one table", ""), ("a table for each metric", "[sweep] overlay.nodes = 3, 4"):
        study(SHAPES + keys)
        labels = re.findall(r"\\label\{tab:s-(.*?)\}", text("compare", "out", "--format", "latex"))
        equal(labels, ["compare", "compare-delivery-ratio", "compare-2", "compare-latency-p99-ms", "compare-3",
                       "compare-bytes-per-byte", "overview"], f"the labels of {what}")


for test in constant_difference, exact_difference, crashes_do_not_speed_up, values_of_all_runs, sweep, latex_labels:
    test()
swept_switch()
says(0, "Holm", "explain describes the test", "explain", "significant")
end()
