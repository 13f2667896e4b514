#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each default removes the problem that it is meant for, and written keys win."""
from lab import check, end, equal, query
from scenarios import CHURN, CRASH, DYNAMIC, FILE, PLAIN, PULL, UNSETTLED, SCRIBE, STREAM, TREE, Result, scenario

DELIVERY, COST, DEGREE, SKIPPED = "delivery_ratio", "bytes_per_byte", "out_degree_max", "publications_skipped"
ROOT = "failure.f.kind = crash; failure.f.nodes = 0; failure.f.at = 4.5 s"
SPLIT = "failure.f.kind = partition; failure.f.fraction = 50 %; failure.f.at = 2.5 s; failure.f.until = 7.5 s"
MINUTE = "workload.w.duration = 60 s"


def result(*parts, words=()):
    return Result(scenario("scenario.seed = 2; scenario.replications = 8", *parts), *words)


def within(what, metric, low, high, *parts):
    value = result(*parts).mean(metric)
    check(low <= value <= high, what, f"{metric} is {value}, not {low} to {high}")


within("settle: the overlay has formed", DELIVERY, 0.99, 1, DYNAMIC, "workload.w.publications = 1")
within("settle: before a crash at 0 s", DELIVERY, 0.98, 1, DYNAMIC, "failure.f.kind = crash; failure.f.fraction = 10 %")
steady = (TREE, CHURN, "scenario.replications = 150; workload.w.publications = 2")
late = result(*steady, "workload.w.start = 60 s").mean(DELIVERY)
within("settle: churn is stationary at 0 s", DELIVERY, late - 0.1, late + 0.1, *steady)
within("settle: its messages do not count", COST, 1, 1.2, TREE)
within("drain: a file arrives", DELIVERY, 1, 1, PLAIN, FILE)
within("timers: a busy parent is not suspected", "false_suspicions", 0, 0, TREE, FILE)
within("timers: also in a node set", "false_suspicions", 0, 0, TREE, FILE,
       "nodes.a.members = 50 %; nodes.a.protocol.retry = 1 min")
within("timers: a file is pulled once", COST, 1, 1.2, PULL, FILE)
within("degree: repair keeps the arity", DEGREE, 2, 3.01, TREE, MINUTE, CHURN)
within("degree: and the order of a binomial tree", DEGREE, 5, 6.01, TREE, MINUTE, CHURN,
       "overlay.kind = binomial-tree; overlay.arity = -; overlay.nodes = -; overlay.order = 6")
within("degree: and that of a spanning tree", DEGREE, 3, 4.01, TREE, MINUTE, CHURN,
       "overlay.kind = random-regular; overlay.arity = -; overlay.degree = 4")
within("degree: Scribe fits the uplinks", "latency_p99_ms", 0, 2000, SCRIBE, STREAM)
within("store: pull", DELIVERY, 1, 1, PULL,
       "workload.w.publications = 1; workload.w.size = 300 kB; workload.w.packets = 300")
within("store: tree", DELIVERY, 0.99, 1, TREE, SPLIT,
       "protocol.recover = yes; workload.w.interval = 25 ms; workload.w.duration = 10 s")
within("catch-up: after a partition", DELIVERY, 0.995, 1, PULL, SPLIT)
within("detection: Scribe", DELIVERY, 0.95, 1, SCRIBE, CRASH, "workload.w.start = 15 s")
within("root: it is replaced", DELIVERY, 0.99, 1, TREE, ROOT, "workload.w.source = 7; workload.w.start = 20 s")
within("spare: the source stays up", SKIPPED, 0, 0, PLAIN, CRASH, "scenario.replications = 30")
within("spare: the source need not arrive", SKIPPED, 0, 0, PLAIN,
       "failure.a.kind = arrivals; failure.a.rate = 1 /s; failure.a.session = exponential(10 s)")
within("spare: a listed source crashes", SKIPPED, 10, 10, PLAIN, ROOT)
within("spare: random sources crash", DELIVERY, 0, 0.7, PLAIN, CRASH,
       "workload.w.source = random; workload.w.duration = 300 s")
within("a written max-degree wins", DEGREE, 6, 60, TREE, MINUTE, CHURN, "protocol.max-degree = 0")
within("a written drain wins", DELIVERY, 0, 0.05, PLAIN, FILE, "scenario.drain = 10 s")
within("a written settle wins", DELIVERY, 0.85, 0.91, DYNAMIC, UNSETTLED, "scenario.ties = by-number")

equal(*([result(PLAIN, SPLIT, key).mean(metric) for metric in (DELIVERY, "latency_p99_ms", COST)]
        for key in ("", UNSETTLED)), "failure times keep their meaning")
equal(result(DYNAMIC, CHURN).runs, result(DYNAMIC, CHURN, words=("--threads", 2)).runs, "threads change nothing")
result(DYNAMIC, CRASH)
equal(query("out")("SELECT min(time_s) FROM event"), [(5,)], "results have the scenario's times")
end()
