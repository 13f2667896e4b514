# SPDX-License-Identifier: GPL-3.0-or-later
"""Receivers crash at 3.5 s, after four of ten publications have reached them."""
import re

from by_hand import scenario
from document_reader import markdown_notes, markdown_tables
from lab import banyan, check, end, equal

CRASH = ("[scenario] replications = 3; worst-window = 5 s; [nodes far] members = 2..2; "
         "[failure f] kind = crash; at = 3.5 s; ")


def shown(victims, *options):
    return banyan("run", scenario(CRASH + victims), "-o", "out", "--fresh", "-j", 1, "--format", "markdown", *options)


def first_cells(done):
    return [table.rows[0][0] for table in markdown_tables(done.stdout)]


def all_nodes_crash():
    equal(first_cells(shown("fraction = 100 %"))[0], "no receiver", "the worst window shows no ratio")

    done = shown("fraction = 100 %", "--metric", "delivery_ratio,delivery_ratio[workload.w],delivery_ratio_all")
    equal(first_cells(done), ["100.0*", "100.0*", "40.0"], "only the ratio of all members covers all publications")
    equal(done.stderr, "", "more runs cannot find a worse crash")
    check("No receiver was up" in banyan("why", "out", "-j", 1).stdout, "why says so, although nothing was missed")

    unstored = " ".join(banyan("why", scenario(CRASH + "fraction = 100 %"), "-j", 1).stdout.split())
    check("no receiver was up for 6 of 10 publications" in unstored, "also without stored results", unstored)


def beside_other_rows():
    """Without its middle node, the chain misses deliveries, so its latency has a star of another meaning."""
    done = shown("[case middle] failure.f.nodes = 1; failure.f.recover-after = 2 s; [case all] failure.f.nodes = 1, 2")
    table = markdown_tables(done.stdout)[0]
    equal(table.rows[1][3:5], ["100.0*", "no receiver"], "after a number, a cell gives its reason again")

    named = re.findall(r'In "(.*?)"', " ".join(markdown_notes(done.stdout)))[:2]
    words = [re.findall(r"\w+", heading) for heading in (*named, table.headings[3], table.headings[5])]
    equal(words[:-2], words[-2:], "two notes with one mark name their columns as the table does")


def node_set_crashes():
    document = shown("nodes = 2; recover-after = 2 s").stdout
    equal(markdown_tables(document)[-1].rows[0][:2], ["100.0*", "100.0"], "only the crashed set is marked")
    check(any(note.startswith("*") for note in markdown_notes(document)), "and its mark has a note", document)


def node_set_is_source():
    document = shown("nodes = 1; at = 1 h; [workload w] source = 0, 2", "--metric", "delivery_ratio[nodes.far]")
    equal(first_cells(document), ["100.0"], "a set does not miss its own publications")


all_nodes_crash()
beside_other_rows()
node_set_crashes()
node_set_is_source()
end()
