# SPDX-License-Identifier: GPL-3.0-or-later
"""What a table says about its numbers agrees with the runs."""
import csv

from document_reader import markdown_paragraphs, markdown_tables
from lab import check, end, equal, text, write

TREE = """
[scenario]
defaults = 3
replications = 3
duration = 12 s
[network]
latency = uniform(10 ms, 100 ms)
[overlay]
nodes = 12
kind = kary-tree
arity = 2
[protocol]
kind = tree
[workload news]
kind = publish
publications = 10
interval = 1 s
"""


def document(sections, *options):
    scenario = write("tree.ini", TREE + sections)
    return text("run", scenario, "-o", "out", "--fresh", "-j", 1, "--format", "markdown", *options)


def only_equal_runs_are_listed_as_constant():
    tables = markdown_tables(document("", "--all"))
    with open("out/runs.csv", newline="") as file:
        runs = list(csv.DictReader(file))
    varying = {name for name in runs[0] if len({run[name] for run in runs}) > 1}
    check("latency_p50_ms" in varying, "the latency differs between the runs")

    listed = [{row[0].split()[0] for row in table.rows} for table in tables]
    constants, = [names for names in listed if "publications" in names]
    equal(constants & varying, set(), "no varying metric stands among the constants")


def healthy_variant_adds_no_note_on_misses():
    crashes = "".join(f"[variant at{time}]\nfailure.f.kind = crash\nfailure.f.nodes = 1\nfailure.f.at = {time}.8 s\n"
                      for time in (2, 4))
    notes = [markdown_paragraphs(document(crashes + more).rpartition("|")[2]) for more in ("", "[variant healthy]\n")]
    equal(notes[1], notes[0], "a row without phases has missed nothing before the failure")


def own_metric_is_no_wait():
    shown = document("group = g\n[group g]\nmembers = 1..11\nsession = 4 s\ndowntime = 2 s\n"
                     "[metric first_delivery_mean_ms]\nof = publications\nper = second\n")
    cells = [cell for table in markdown_tables(shown) for row in table.rows for cell in row]
    check(f"{10 / 12:.3f}" not in cells, "a user's metric does not appear under the built-in heading", shown)


only_equal_runs_are_listed_as_constant()
healthy_variant_adds_no_note_on_misses()
own_metric_is_no_wait()
end()
