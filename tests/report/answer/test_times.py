# SPDX-License-Identifier: GPL-3.0-or-later
"""The times to 50 and 99 % agree with those of single recorded deliveries and calls."""
import contextlib
import csv
import math
import sqlite3
from fractions import Fraction
from pathlib import Path

from answer_reader import read
from by_hand import scenario
from document_reader import number
from lab import HERE, ask, check, end, equal, run, text, write

NODES = 40
FAMILIES = (f"[network] latency = uniform(10 ms, 100 ms); [overlay] kind = random-regular; degree = 4; nodes = {NODES};"
            "[scenario] replications = 4; [record] deliveries = yes; [variant tree] protocol.kind = tree; "
            "[variant repaired] protocol.kind = tree; protocol.repair = neighbor; protocol.recover = yes; "
            "[variant flood]; [variant pull] protocol.kind = mesh-pull; ")
FAILURES = {
    "no failure": "",
    "runs of unequal size": "[failure f] kind = crash; probability = 30 %; at = 0 s",
    "a crash in mid-stream": "[failure f] kind = crash; fraction = 20 %; at = 2.5 s",
    "a partition and a deadline": "[failure f] kind = partition; nodes = 1..5; at = 2.5 s; until = 5.5 s; "
                                  "[scenario] deadline = 450 ms",
}
SECONDS = range(10)     # of the publications, which fill one window
CALLS = Path(HERE, "studies/call-or-queue.ini").read_text(encoding="utf-8").partition("[variant")[0] + """
[rpc orders]\nserver = office\nservice-time = exponential(20 ms)
[rpc-client caller]\nprocesses = shop\nrpc = orders\ncalls = 300\nloop = open\narrivals = 5 /s\ndeadline = 1 s
[variant outage]\n[variant healthy]\nfailure.outage.nodes = 2\n"""


def time_to(percent, groups):
    """Each group is a list of times, in which a miss is infinite.  All groups have the same weight."""
    share = 0
    for time, size in sorted((time, len(times)) for times in groups for time in times):
        share += Fraction(1, size * len(groups))
        if share >= Fraction(percent, 100):
            return time
    raise AssertionError("the weights add up to 1")


def pooled(groups):
    return [[time for times in groups for time in times]]


def check_times(what, groups_of):
    table = read(text("compare", "out", "--format", "md")).table
    for row, cells in zip(ask("compare", "out")["times"]["rows"], table.rows, strict=True):
        for percent in 50, 99:
            wanted = time_to(percent, groups_of(row["variant"]))
            cell = next((cell for heading, cell in zip(table.headings, cells)
                         if f"time to {percent} % (ms)" in heading), "–")
            got = row[f"time_to_{percent}_ms"] or math.inf, math.inf if cell == "–" else number(cell)[0]
            check(all(math.isclose(time, wanted, rel_tol=0.015) for time in got),
                  f"{what}: {row['variant']} reaches {percent} % after {wanted:.1f} ms", got)


def latencies(rows, run_id):
    """Yields the times of each publication."""
    for second in SECONDS:
        down = {node for node, in rows("SELECT node FROM event WHERE run = ? AND kind = 'down' AND time_s <= ?",
                                       run_id, second)}
        arrivals = dict(rows("SELECT node, delivered_s FROM delivery WHERE run = ?1 AND published_s = ?2 UNION "
                             "SELECT node, delivered_s FROM arrival WHERE run = ?1 AND published_s = ?2",
                             run_id, second))
        yield [1000 * (arrivals.get(node, math.inf) - second) for node in set(range(1, NODES)) - down]


def deliveries(what, failure):
    """After a failure in mid-stream, the times are those of the curve, in which publications have equal weights."""
    def groups_of(variant):
        runs = rows("SELECT id FROM run WHERE variant = ?", variant)
        publications = [times for run_id, in runs for times in latencies(rows, run_id)]
        return publications if "at = 2.5 s" in failure else pooled(publications)

    rows = run(scenario(FAMILIES + failure), "-j", 1)
    check_times(what, groups_of)


def call_times(trace):
    sent, answered = {}, {}
    for time, event, *fields in csv.reader(trace.read_text().splitlines(), delimiter="\t"):
        if event == "rpc.send":
            sent.setdefault(fields[3], int(time))
        if event == "rpc.status" and fields[5].lower() == "ok":
            answered[fields[3]] = int(time)
    return [(answered.get(call, math.inf) - time) / 1e6 for call, time in sent.items()]


def calls():
    run(write("calls.ini", CALLS + "[record]\ntrace = t.tsv\n"), "-j", 1, "--replications", 3)
    check_times("calls", lambda variant: pooled(map(call_times, Path("out").rglob(f"t-{variant}-*.tsv"))))

    run(write("calls.ini", CALLS + "[rpc-client other]\nprocesses = shop\nrpc = orders\ncalls = 5\n"), "-j", 1)
    table = read(text("compare", "out", "--format", "md")).table
    check("caller: mean time" in table.headings[3] and table.rows[0][3].endswith("*") and "other" in table.headings[4],
          "two senders share a histogram, so each has its mean time with its mark", table)


def without_histogram():
    run(scenario(FAMILIES + FAILURES["a crash in mid-stream"]), "-j", 1)
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute("DELETE FROM histogram WHERE name LIKE 'latency%'")

    table = read(text("compare", "out", "--format", "md")).table
    check("99th percentile" in table.headings[5] and table.rows[0][5].endswith("*"),
          "without histograms, the p99 stands for the times", table)
    equal(ask("compare", "out").get("times"), None, "nor in JSON")


for name, study in FAILURES.items():
    deliveries(name, study)
calls()
without_histogram()
end()
