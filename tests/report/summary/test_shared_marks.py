# SPDX-License-Identifier: GPL-3.0-or-later
"""A symbol has one note below a table, or each of its notes names its columns."""
import re

from by_hand import scenario
from document_reader import markdown_notes, markdown_tables
from lab import check, end, equal, run, text

SETS = ("[scenario] replications = 50; [overlay] kind = kary-tree; arity = 2; nodes = 7; [protocol] kind = tree; "
        "[workload w] publications = 1; [failure f] kind = crash; count = 2; "
        "[nodes upper] members = 1..2; [nodes lower] members = 3..6")
RESTARTS = ("[scenario] deadline = 1 s; replications = 3; [overlay] kind = kary-tree; arity = 3; nodes = 60; "
            "[network] latency = uniform(10 ms, 100 ms); [protocol] kind = tree; repair = grandparent; recover = yes; "
            "[failure g] kind = partition; nodes = 50..59; at = 0 s; "
            "[workload w] publications = 100; interval = 200 ms; [failure f] kind = churn; "
            "downtime = exponential(5 s); [sweep] failure.f.session = exponential(10 s), exponential(20 s)")
QUEUES = ("[scenario] duration = 45 s; [workload w] publications = 40; [variant full] network.upload = 6 kbit/s; "
          "[variant wide]")


def named_columns(document, symbol):
    """Returns the quoted headings at the beginning of each note with this symbol below the last table."""
    notes = [note for note in markdown_notes("\n|\n" + document.rpartition("|\n")[2]) if note[0] == symbol]
    return [re.findall(r'"(.*?)"', re.match(r'. (In (".*?"(, | and )?)+)?', note)[0]) for note in notes]


def document_of(lines, *command):
    run(scenario(lines), "-j", 1)
    return text(*command, "--format", "md")


named = named_columns(document_of(SETS, "run", "s.ini", "-o", "out"), "*")
check(len(named) > 1 and all(named), "the stars of node sets name their columns", named)
check(all("upper" in name for name in named[0]), "only a small set can lack receivers", named)

document = document_of(RESTARTS, "run", "s.ini", "-o", "out")
latencies, costs = named_columns(document.partition("**Publications that restarted")[0], "*")
check(all("latency" in name for name in latencies) and all("per" in name for name in costs) and latencies and costs,
      "one star is on latencies, and one on costs", (latencies, costs))
check(re.search("deadline.*counts in latency and cost", document), "a note says what a deadline acts on")

document = document_of(QUEUES, "compare", "out")
headings = markdown_tables(document)[-1].headings
equal(named_columns(document, ">"), [[headings[3]], [headings[1]]], "a growing time, and a share that is cut off")
equal(named_columns(document, "!"), [[]], "a symbol with one meaning names no column")
end()
