# SPDX-License-Identifier: GPL-3.0-or-later
"""A latency covers the deliveries that its delivery ratio counts, except those after a downtime of the receiver."""
from by_hand import expect, scenario
from lab import ask, banyan, check, end, near, run

RECOVERING = "[protocol] kind = tree; repair = grandparent; recover = yes; [record] deliveries = yes; nodes = yes; "


def catch_up():
    """Node 2 crashes while the first copy is on its way, and is down at the second publication."""
    rows = run(scenario(RECOVERING + "[overlay] kind = star; [network] latency = 100 ms; [nodes far] members = 2..2; "
                        "[workload w] publications = 2; [failure f] kind = crash; nodes = 2; at = 50 ms; "
                        "recover-after = 20 s"), "-j", 1)
    found = dict(rows("SELECT name, value FROM metric"))
    (late,), = rows("SELECT 1e3 * delivered_s FROM delivery WHERE node = 2 AND publication = 0")
    check(late > 20050 and found["delivery_ratio"] == 1 and found["caught_up"] == 2, "node 2 catches up", found)

    near(found["latency_max_ms"], 100, "the latency leaves the catch-up out")
    check("latency_max_ms[nodes.far]" not in found, "so does that of a node set")
    check(rows("SELECT latency_mean_ms FROM node_result WHERE node = 2") == [(None,)], "and that of the node")
    near(rows("SELECT max(value) FROM series WHERE name = 'latency_max_ms'")[0][0], 100, "and the time series")
    near(rows("SELECT sum(count) FROM histogram WHERE name = 'latency'")[0][0], 2, "the histogram has two values")
    near(found["stretch_max"], 1, "the stretch leaves catch-ups out")
    near(ask("why", "s.ini", "-j", 1)["late"]["latency_ms"], 100, "`why` explains the same slowest delivery")

    with open("s.ini", "a", encoding="utf-8") as file:
        file.write("[expect fast]\nmetric = latency_p99_ms\nop = le\nvalue = 150 ms\n")
    check(banyan("run", "s.ini").returncode == 0, "a goal on a percentile counts the catch-up as no miss")


def during_failure():
    """Node 1 is slower by 400 ms for two of 300 publications."""
    slow = "[workload w] publications = 300; [failure f] kind = slow; nodes = 1; delay = 400 ms; at = 9.5 s; " \
           "until = 11.5 s; [record] deliveries = yes"
    rows = run(scenario(slow), "-j", 1)
    found = dict(rows("SELECT name, value FROM metric"))
    (slowest,), = rows("SELECT 1e3 * max(delivered_s - published_s) FROM delivery WHERE published_s IN (10, 11)")
    check(slowest > 400 > 20 == found["latency_p99_ms"], "the p99 of the whole stream hides the failure", found)
    near(found.get("latency_failure_p99_ms"), slowest, "that during the failure does not", relative=0.01)

    expect("without a failure, it covers the whole stream", "", latency_failure_p99_ms=20)
    expect("so it does if the failure begins within the warm-up",
           "[scenario] warmup = 3 s; [failure f] kind = crash; nodes = 2; at = 1.5 s; recover-after = 4 s",
           latency_failure_p99_ms=20)
    expect("publications before and after the failure do not count",
           "[failure f] kind = crash; nodes = 2; at = 1.5 s; recover-after = 4 s", latency_failure_p99_ms=10)


catch_up()
during_failure()
end()
