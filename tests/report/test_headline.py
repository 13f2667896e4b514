# SPDX-License-Identifier: GPL-3.0-or-later
"""The screen, `compare`, the summary figure and the report lead with one ratio, and one latency."""
import csv
import math
import re
import sqlite3
import statistics
from contextlib import closing
from pathlib import Path

import worst_window
from by_hand import scenario
from document_reader import markdown_tables
from lab import ask, check, end, equal, query, text

TREE = "[overlay] kind = kary-tree; arity = 2; nodes = 15; [protocol] kind = tree; repair = grandparent; "
SPLIT = TREE + "recover = yes; [record] deliveries = yes; [workload w] publications = 60; " \
               "[failure f] kind = partition; nodes = 2, 5, 6, 11..14; at = 10 s; until = 20 s; "
OUTAGE = TREE + "[workload w] publications = 60; [failure f] kind = crash; nodes = 1; at = 5 s; recover-after = 5 s; "
OF_FAILURE = ["delivery_ratio_worst", "latency_worst_p99_ms"]


def screen(keys):
    return " ".join(text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1).split())


def has(output, pattern, what):
    check(re.search(pattern, " ".join(output.split())), what, output)


def report():
    text("report", "out", "--format", "md")
    return Path("out/report.md").read_text()


def figure(name):
    with open(f"out/plots/data/{name}.tsv", newline="") as file:
        return list(csv.DictReader(file, delimiter="\t"))


def panels():
    return list(dict.fromkeys(row["metric"] for row in figure("summary")))[:2]


def p99_ms(variant):
    (run,), = query("out")("SELECT id FROM run WHERE variant = ?", variant)
    return worst_window.p99(worst_window.slowest(worst_window.recorded(query("out"), run).values()))


def latency_during_the_failure():
    shown = screen(SPLIT + "[variant a]; [variant b] network.latency = 20 ms")
    late = p99_ms("a")
    rounded = rf"{late // 1000:.0f}[,.]\d"
    has(shown, rf" a 100\.0 100\.0 {rounded}", "100 % stands beside the late deliveries")
    has(text("compare", "out", "--details"), rf" 100\.0.* {rounded}", "so it does in compare")
    has(" ".join(markdown_tables(report())[0].rows[0]), rf"^a .* {rounded}", "and in the report")
    equal(panels(), OF_FAILURE, "the summary figure has both metrics")


def one_period():
    screen(OUTAGE + "[protocol] repair = none; [sweep] failure.f.recover-after = 2 s, 5 s, 40 s")
    text("plot", "out")
    equal(panels(), [OF_FAILURE[0], "delivery_ratio"], "the figure of several outages has the window")
    ratios = [float(row["mean"]) for row in figure("summary") if row["metric"] == OF_FAILURE[0]]
    check(ratios == sorted(ratios, reverse=True), "a longer outage does not look better", ratios)


def pooled_costs():
    screen("[scenario] replications = 5; [overlay] kind = kary-tree; arity = 2; nodes = 31; "
           "[failure f] kind = crash; fraction = 40 %; [variant tree] protocol.kind = tree; "
           "[variant mesh] overlay.kind = complete")
    pooled, values, linearized = {}, {}, {}
    for variant in "tree", "mesh":
        runs = query("out")("SELECT numerator, denominator FROM metric JOIN run ON id = run "
                            "WHERE name = 'bytes_per_byte' AND variant = ? ORDER BY replication", variant)
        sent, useful = (sum(column) for column in zip(*runs))
        pooled[variant] = sent / useful
        values[variant] = [above / below if below else None for above, below in runs]
        linearized[variant] = [(above - pooled[variant] * below) * len(runs) / useful for above, below in runs]

    wanted = pooled["mesh"] - pooled["tree"]
    errors = [mesh - tree for mesh, tree in zip(linearized["mesh"], linearized["tree"])]
    half_width = 2.776445 * statistics.stdev(errors) / math.sqrt(5)    # Student's t with 4 degrees of freedom
    of_means = statistics.mean(mesh - tree for mesh, tree in zip(values["mesh"], values["tree"]) if tree)
    check(None in values["tree"], "one run of the tree sends, but delivers nothing", values)
    found, = ask("compare", "out", "--metric", "bytes_per_byte")["comparisons"]
    check(math.isclose(found["difference"], of_means) and abs(of_means - wanted) > 0.01,
          "the field `difference` is still that of the means", found)
    check(math.isclose(found.get("pooled_difference", 0), wanted), "the pooled difference has its own field", found)
    check(math.isclose(found.get("pooled_ci95", [0, 0])[1], wanted + half_width, rel_tol=1e-6),
          "its interval is that of the delta method", found)

    row, = csv.DictReader(text("compare", "out", "--metric", "bytes_per_byte", "--format", "csv").splitlines())
    check(math.isclose(float(row.get("pooled_difference", 0)), wanted), "the CSV has it too", row)
    shown = text("compare", "out", "--details")
    has(shown, rf" \+{wanted:.2f} ", "compare prints the difference of the values that it prints")
    has(shown, "; 5 runs", "the head has the number of runs, and calls no pooled value a mean")


def earlier_results():
    restart = "[overlay] kind = star; [protocol] kind = tree; repair = grandparent; recover = yes; " \
              "[variant a]; [variant b]; [failure f] kind = crash; nodes = 2; recover-after = 3 s; at = "
    for at, is_counted in ("500 ms", True), ("9.5 s", False):
        check("--update" not in screen(restart + at), "new runs need no line on catch-ups")
        with closing(sqlite3.connect("out/results.db")) as db, db:
            db.execute("UPDATE meta SET value = '2.0.0' WHERE key = 'version'")
        equal("--update" in " ".join(text("compare", "out", "--details").split()), is_counted,
              f"runs of 2.0.0 have one only if a node has caught up: crash at {at}")


def members_that_leave():
    """The members leave before their copies arrive in the slow variant; in the other, node 1 cuts off node 2."""
    screen("[workload w] group = g; publications = 40; [group g] members = 1..2; session = 3500 ms; downtime = 1 s; "
           "[scenario] deadline = 1 s; [variant slow] network.latency = 450 ms; [variant lossy] network.loss = 30 %")
    shares = dict(query("out")("SELECT name, value FROM metric JOIN run ON id = run WHERE variant = 'slow'"))
    check(shares["atomic_ratio"] == 1 > shares["delivery_ratio"], "only members that leave are missed", shares)
    has(report(), rf"\(%\) \| {100 * shares['reach_all_share']:.1f} \|",
        "the report counts them for the publications that reached all nodes, too")


def missing_receivers():
    screen("[overlay] kind = star; nodes = 5; [record] nodes = yes; [failure f] kind = crash; nodes = 4; "
           "[plot count] x = cdf(delivered); [plot share] x = cdf(delivery_ratio)")
    text("plot", "out")
    for name, value in ("count", 10), ("share", 100):
        steps = [(float(row["x"]), float(row["mean"])) for row in figure(name) if float(row["mean"]) > 0]
        equal(steps[0], (value, 100), f"the CDF of the {name} omits the source and the crashed node")


latency_during_the_failure()
one_period()
pooled_costs()
earlier_results()
members_that_leave()
missing_receivers()
end()
