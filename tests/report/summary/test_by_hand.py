# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary of results whose stored values are replaced, so that its statistics can be computed by hand."""
import contextlib
import re
import sqlite3

from document_reader import figures
from lab import check, end, equal, run, text, write

CHAIN = ("[network]\nlatency = 10 ms\nupload = 1 Gbit/s\n[overlay]\nkind = chain\nnodes = 11\n"
         "[protocol]\nkind = flood\n[workload w]\nkind = publish\nstart = 0.5 s\n[scenario]\nreplications = 3\n")
THREE_VARIANTS = "[variant a]\n[variant b]\noverlay.kind = ring\n[variant c]\noverlay.kind = star\n"


def execute(sql, *values):
    with contextlib.closing(sqlite3.connect("out/results.db")) as db, db:
        db.execute(sql, values)


def store(metric, **variants):
    for variant, values in variants.items():
        for replication, value in enumerate(values):
            execute("UPDATE metric SET value = ? WHERE name = ? AND "
                    "run = (SELECT id FROM run WHERE variant = ? AND replication = ?)",
                    value, metric, variant, replication)


def summary():
    return figures(text("run", "s.ini", "-o", "out"))


def correction_for_all_comparisons():
    """The differences m - 1, m and m + 1 have t = m sqrt(3) and p = 1 - t / sqrt(2 + t^2).  This is 0.035 for m = 3,
    and 0.020 for m = 4.  Three variants are two comparisons, so the limit is 0.05 / 2."""
    run(write("s.ini", CHAIN + THREE_VARIANTS))
    for slower, wanted in ([12, 13, 14], 0), ([13, 14, 15], 2):
        store("latency_mean_ms", a=[10] * 3, b=slower, c=slower)
        equal(text("compare", "out", "--metric", "latency_mean_ms", "--format", "csv").count(",yes,"), wanted,
              f"10 ms versus {slower}")


def overload_is_judged_per_run():
    run(write("s.ini", CHAIN + THREE_VARIANTS))
    store("overloaded_nodes", a=[1, 0, 0])
    store("overflowing_nodes", a=[0, 1, 0])
    store("upload_use_max", b=[9, 1.5, 1.5], c=[1.6, 1.6, 0])
    equal(re.findall(r"(\w) ! ", summary()), ["a", "c"], "a row is overloaded if most runs are, for whatever reason")


def unit_of_a_range():
    """Three runs show their range."""
    run(write("s.ini", CHAIN + "answer = bytes\n"))
    store("bytes", default=[51000, 52000, 53000])
    check((shown := summary()).endswith(" 52.0 51.0 to 53.0"), "a range has the unit of its mean", shown)


def runs_without_a_value():
    """After the crash of node 4, 3 of the other 9 receivers have a path."""
    run(write("s.ini", CHAIN + "answer = messages\n[failure f]\nkind = crash\nnodes = 4\nat = 6 s\n"
                               "[record]\nseries = no\n"))
    store("messages", default=[700, None, 800])
    store("delivery_ratio_worst", default=[None])

    shown = summary()
    check(" 750* " in shown, "a metric is the mean of the runs that have it, with a mark", shown)
    check(shown.startswith("33.3* "), "and so is the delivery ratio", shown)


def results_without_phases():
    """As releases before 0.7.0 stored them.  Their only table has all deliveries: the 6 publications before the crash
    reach 10 of 10 receivers, and the 10 after it 3 of 9."""
    run(write("s.ini", CHAIN + "[failure f]\nkind = crash\nnodes = 4\nat = 6 s\n"))
    for metric in ("delivery_ratio_before", "delivery_ratio_during", "delivery_gap_open", "publication_interval_max_ms",
                   "delivery_ratio_failure", "delivery_ratio_end", "delivery_ratio_worst", "worst_window_s"):
        store(metric, default=[None] * 3)

    shown = summary()
    check(shown.startswith("60.0 ") and "|" not in shown, "earlier results lead with the whole stream", shown)


correction_for_all_comparisons()
overload_is_judged_per_run()
unit_of_a_range()
runs_without_a_value()
results_without_phases()
end()
