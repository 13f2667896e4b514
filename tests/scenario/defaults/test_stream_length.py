#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stream without a written length outlasts the failures, and the run of an overloaded one outlasts its queues."""
from by_hand import expect, scenario
from lab import check, end, equal, near, query, run, says, write

CHAIN = """[network]
latency = 10 ms
[overlay]
kind = chain
nodes = 5
[protocol]
kind = flood
[scenario]
replications = 1
{}
[workload w]
kind = publish
{}
[failure f]
{}
"""
CRASH = "kind = crash\nnodes = 3\n"
ROOT = "kind = crash\nnodes = 0\n"
CUT = "kind = partition\nnodes = 4\n"


def chain(failure, workload="", settings=""):
    return write("chain.ini", CHAIN.format(settings, workload, failure))


def values(path, *metrics):
    """Returns the sum of the metrics in each run; by default, the publications that were due."""
    metrics = metrics or ("publications", "publications_skipped")
    sql = f"SELECT sum(value) FROM metric WHERE name IN ({', '.join('?' * len(metrics))}) GROUP BY run ORDER BY run"
    return [value for value, in run(path, "-j", 1)(sql, *metrics)]


def length():
    for wanted, *keys in ((10, CRASH + "at = 0 s"),
                          (19, CRASH + "at = 9 s"),
                          (20, CRASH + "at = 9.5 s"),
                          (25, CRASH + "at = 15 s"),
                          (40, CUT + "at = 5 s\nuntil = 30 s"),
                          (40, CUT + "at = 5 s\nrecover-after = 25 s"),
                          (26, CRASH + "at = uniform(15 s, 16 s)"),
                          (10, CRASH + "at = exponential(15 s)"),
                          (35, CRASH + "at = 5 s\nrecover-after = 20 s"),
                          (40, CRASH + "at = 0 s\nrecover-after = uniform(1 s, 30 s)"),
                          (15, CRASH + "at = 5 s\nrecover-after = off"),
                          (15, CRASH + "at = 5 s\nrecover-after = 1 h"),
                          (10, CRASH + "at = 0 s\nrecover-after = 5 s", "rate = 200 /s"),
                          (45, ROOT + "at = 5 s", "standby = 1\ntakeover-after = 30 s"),
                          (14, ROOT + "at = 0 s", "standby = 1"),
                          (15, CRASH + "at = 5 s", "standby = 1\ntakeover-after = 30 s"),
                          (10, CRASH + "at = 15 s", "publications = 10"),
                          (3, CRASH + "at = 15 s", "duration = 3 s"),
                          (10, CRASH + "at = 15 s", "start = 15 s"),
                          (20, CRASH + "at = 15 s", "start = 5 s"),
                          (220, CRASH + "at = 1 s", "rate = 20 /s"),
                          (10, CRASH + "at = 1 s", "interval = 0 s"),
                          (12, CRASH + "at = 630 s", "interval = 1 min"),
                          (15, CRASH + "at = 40 s", "interval = 0 s\nburst = 3\nburst-every = 10 s"),
                          (18, CRASH + "at = 15 s", "", "duration = 18 s"),
                          (1000, CRASH + "at = 990 s")):
        equal(values(chain(*keys)), [wanted], " ".join(keys).replace("\n", "; "))

    # The crash cuts off one of three receivers, for 10 of 25 publications.
    near(values(chain(CRASH + "at = 14.9 s"), "delivery_ratio")[0], (15 * 4 + 10 * 2) / (15 * 4 + 10 * 3),
         "the crash shows in the result", relative=1e-9)

    equal(values(chain(CRASH + "[sweep]\nfailure.f.at = 1 s, 20 s")), [30, 30], "all sweep points get one stream")
    equal(values(chain(CRASH + "[variant a]\n[variant b]\nfailure.f.at = 20 s")), [30, 30], "so do all variants")
    equal(values(chain(ROOT + "at = 5 s\n[sweep]\nworkload.w.takeover-after = 1 s, 20 s", "standby = 1")), [35, 35],
          "and all times of a takeover")

    says(2, "duration = 1001 s", "a very long stream must be written", "check", chain(CRASH + "at = 991 s"))
    equal(values(chain(CRASH + "at = 991 s", "duration = 1001 s")), [1001], "the advice works")


def rates():
    # A Poisson process of 100 /s has 1,000 arrivals in 10 s, give or take 32.
    pair = ("[scenario]\nreplications = 1\nduration = 10 s\n[network]\nlatency = 1 ms\n[overlay]\nkind = complete\n"
            "nodes = 2\n[process near]\nnode = 0\n[process far]\nnode = 1\n")
    calls = "[rpc s]\nserver = far\n[rpc-client c]\nprocesses = near\nrpc = s\nloop = open\n"
    messages = "[queue q]\nnode = 1\n[consumer c]\nprocesses = far\nfrom = q\n[producer p]\nprocesses = near\nto = q\n"
    for sender, limit in (calls, "calls = 3"), (messages, "count = 3"):
        endless, = values(write("rate.ini", f"{pair}{sender}arrivals = 100 /s\n"), "work_planned")
        near(endless, 1000, "a rate keeps up until the end", absolute=100)
        equal(values(write("rate.ini", f"{pair}{sender}arrivals = 100 /s\n{limit}\n"), "work_planned"), [3], limit)


def overload():
    # The source needs 2 s for each publication, so number i waits for i seconds.
    pair = "[overlay] nodes = 2; [network] upload = 4 kbit/s; latency = 0 ms; [workload w] publications = 30; "
    found = dict(run(scenario(pair), "-j", 1)("SELECT name, value FROM metric"))
    upload = found["latency_max_ms"] / 30 + 29000 / 30
    check(2000 <= upload < 2200, "the queue empties; a header adds to each upload", upload)
    near(found["latency_mean_ms"], upload + 14.5 * (upload - 1000), "all waits count", relative=1e-3)
    equal((found["delivery_ratio"], found["overloaded_nodes"]), (1, 1), "nothing is missed, and the overload is found")
    equal(query("out")("SELECT topic FROM remark"), [("note: overload",)], "no warning about the end")
    expect("a written drain ends the run", pair + "[scenario] drain = 10 s", deliveries=39000 // upload)


length()
rates()
overload()
end()
