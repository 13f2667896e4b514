# SPDX-License-Identifier: GPL-3.0-or-later
"""All outputs have one value for each question about a failure.  The oracle is the table of the publications."""
import csv
import re
import shutil
import sqlite3
import statistics
import sys
from contextlib import closing
from pathlib import Path

import worst_window
from document_reader import detailed_tables, figures, latex_rows
from lab import HERE, SLOW, ask, banyan, check, end, equal, query, text, write
from screen_reader import words

SMALL = () if SLOW else ("--set", "overlay.nodes=50")


def case(name: str, *options: object) -> str:
    return text("run", f"{HERE}/failure/{name}.ini", "-o", "out", "--fresh", "-j", 1, *options)


def has(output: str, pattern: str, what: str) -> None:
    check(re.search(pattern, words(output)), what, output)


def percents(variant: str, point: str = "%") -> tuple[float, float]:
    """Returns the delivery ratio of the worst window, and that of the whole stream."""
    rows = query("out")
    runs = [worst_window.recorded(rows, run).values()
            for run, in rows("SELECT id FROM run WHERE variant = ? AND point LIKE ?", variant, point)]
    return (100 * statistics.fmean(worst_window.reached(worst_window.lossiest(run)) for run in runs),
            100 * statistics.fmean(sum(one.delivered for one in run) / sum(one.expected for one in run)
                                   for run in runs))


def means(metric: str) -> list[float]:
    with open("out/summary.csv", newline="") as file:
        return [float(row["mean"]) for row in csv.DictReader(file) if row["metric"] == metric and row["mean"]]


def drawn(figure: str) -> list[float]:
    """The means in the data of a figure."""
    with open(f"out/plots/data/{figure}.tsv", newline="") as file:
        return [float(row.get("mean") or row["value"]) for row in csv.DictReader(file, delimiter="\t")]


def report() -> str:
    text("report", "out", "--format", "md")
    return Path("out/report.md").read_text()


def headline() -> None:
    shown = case("crash-sweep", *SMALL, "--set", "record.deliveries=yes")
    during, _ = percents("tree", "%0.5%")
    has(shown, rf"50 % tree {during:.1f} ", "the main table has the ratio of the worst window")

    text("plot", "out")
    for figure in "summary", "nodes-reached":
        check(any(abs(mean - during) < 1e-3 for mean in drawn(figure)), f"the figure {figure} has it", drawn(figure))
    rows = latex_rows(Path("out/plots/summary.table.tex").read_text())
    check(["tree", f"{during:.1f}"] in [row[1:3] for row in rows], "so has the table in LaTeX", rows)
    has(Path("out/plots/spread.caption.md").read_text(), "whole stream|all publications",
        "the latency CDF says what it covers")


def one_study() -> None:
    case("three-variants", *SMALL, "--set", "record.deliveries=yes", "--replications", 12)
    ratios = {name: percents(name) for name in ("tree", "repaired-tree", "mesh")}
    missed = {name: 100 - whole for name, (_, whole) in ratios.items()}
    table = ask("why", "out", "-j", 1)["mechanisms"]
    check(all(abs(100 * sum(column["shares_failure"].values()) - missed[column["variant"]]) < 1e-6 and
              len(column["runs"]) == 12 for column in table) and len(table) == 3,
          "why has all runs of the study, and misses 100 % minus the ratio of the whole stream", table)

    page = report()
    check(f"{100 - missed['mesh']:.1f}" in page and
          f">{missed['mesh']:.1f}" in Path("out/plots/why.svg").read_text(), "so has the report", page)
    has(text("compare", "out", "--details"), rf" \+{ratios['mesh'][0] - ratios['tree'][0]:.1f} \+",
        "compare subtracts the headlines")


def default_figure() -> None:
    source = Path(HERE, "failure/repair-time.ini").read_text()
    text("run", write("s.ini", source), "-o", "out", "--fresh", "-j", 1, "--replications", 4)
    text("plot", "out")
    shown = drawn("interruption-per-receiver")
    check(any(abs(factor * shown[0] - means("interruption_ms")[0]) < 0.1 for factor in (1, 1000)),
          "the default figure has the interruption", shown)


def expectations() -> None:
    """The crash costs 12 receivers for good if it hits one of the three inner nodes, and else none."""
    base = ("[scenario]\nreplications = 12\n[network]\nlatency = 10 ms\n[overlay]\nkind = kary-tree\narity = 3\n"
            "nodes = 13\n[protocol]\nkind = tree\n[workload w]\nkind = publish\n"
            "[failure f]\nkind = crash\ncount = 1\nspare = source\nat = 4.5 s\n[expect e]\n")
    done = banyan("run", write("s.ini", base + "metric = interruption_ms\nop = lt\nvalue = 5000\n"), "-o", "out",
                  "--fresh", "-j", 1)
    (inner,), = query("out")("SELECT count(*) FROM event WHERE node <= 3")
    check(done.returncode == 3 and 0 < inner < 12 and f"{inner} of 12 runs never recover" in words(done.stdout),
          "one interruption without an end fails an expectation", done)


def comparison() -> None:
    case("many-rows", "--set", "overlay.nodes=30", "--replications", 4)
    equal([len(table.rows) for table in detailed_tables(text("compare", "out", "--format", "md"))], [18, 24, 18],
          "compare has all rows")

    latex = text("compare", "out", "--format", "latex")
    equal((latex.count("\\begin{table"), latex.count("\\label{tab:many-rows-compare}")), (4, 1),
          "a float per metric, and the overview")

    # With 3 s for a hop, the run ends before the last nodes are reached.
    slow = ("[scenario]\nreplications = 2\ndrain = 10 s\n[overlay]\nkind = chain\nnodes = 11\n"
            "[protocol]\nkind = flood\n[workload w]\nkind = publish\n[variant a]\nlabel = x_1]\nnetwork.latency = 3 s\n"
            "[variant b]\nnetwork.latency = 1 ms\n")
    screen = text("compare", write("s.ini", slow), "-o", "bounds", "--details")
    bounds = [row for row in figures(screen).split("|") if ">" in row]
    check(len(bounds) == 3 and not re.search("[+−]", str(bounds)), "a lower bound is not subtracted", bounds)
    has(text("compare", "bounds", "--format", "latex"), r"x\\_1", "a label is escaped")


def marks() -> None:
    """In a chain of 11 nodes with 1 s for a hop, a node crashes while the first 5 of 20 publications spread."""
    chain = ("[scenario]\nreplications = 2\ndrain = 20 s\n[network]\nlatency = 1 s\n[overlay]\nnodes = 11\n[protocol]\n"
             "kind = flood\n[workload w]\nkind = publish\npublications = 20\n[failure f]\nkind = crash\n"
             "nodes = 10\nat = 4.5 s\n[variant leaf]\noverlay.kind = chain\n"
             "[variant relay]\noverlay.kind = chain\nfailure.f.nodes = 4\n")
    shown = text("run", write("s.ini", chain), "-o", "out", "--fresh", "-j", 1)
    has(shown, r" leaf 95\.0 \(exact\) \S+ \S+ 9\.00 .* relay 32\.0 \(exact\) \S+ \S+ 10\.0\* ",
        "the misses of the crashed node itself earn no mark")

    has(text("compare", "out", "--against", "relay", "--metric", "delivery_ratio_worst,latency_worst_p99_ms"),
        r" 32\.0 95\.0 \+63\.0 .* 10\.0\* 9\.00 [^+]",
        "compare begins with the means of the baseline, and does not subtract a marked one")
    text("plot", "out")
    with open("out/plots/data/summary.tsv", newline="") as file:
        hollow = [row["variant"] for row in csv.DictReader(file, delimiter="\t") if row["hollow"] == "1"]
    equal(hollow, ["relay"], "hollow marks follow the headline too")


def catch_up() -> None:
    case("catch-up")
    check(means("caught_up")[0] > 0 == means("caught_up")[1], "a protocol without a key for it does not catch up",
          means("caught_up"))


def earlier_results() -> None:
    """The runs of an earlier release lack the metrics."""
    case("repair-time", *SMALL, "--replications", 2)
    whole = 100 * means("delivery_ratio")[0]
    with closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM metric WHERE name LIKE '%worst%'")
    has(figures(text("merge", "out", "-o", "merged")), rf"^repaired-tree {whole:.1f} ",
        "the headline then covers the whole stream")


if not shutil.which("gnuplot"):
    print("1..0 # SKIP gnuplot is not installed")
    sys.exit()

for test in (headline, one_study, default_figure, expectations, comparison, marks, catch_up, earlier_results):
    test()
end()
