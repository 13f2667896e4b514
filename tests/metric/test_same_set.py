# SPDX-License-Identifier: GPL-3.0-or-later
"""A latency covers exactly the deliveries that its delivery ratio counts."""
from by_hand import expect, scenario
from lab import ask, check, end, near, run

RECOVERING = "[protocol] kind = tree; repair = grandparent; recover = yes; [record] deliveries = yes; nodes = yes; "


def catch_up():
    """Node 2 crashes while the first copy is on its way, and is down at the second publication."""
    rows = run(scenario(RECOVERING + "[overlay] kind = star; [network] latency = 100 ms; [nodes far] members = 2; "
                        "[workload w] publications = 2; [failure f] kind = crash; nodes = 2; at = 50 ms; "
                        "recover-after = 20 s"), "-j", 1)
    found = dict(rows("SELECT name, value FROM metric"))
    (late,), = rows("SELECT 1e3 * delivered_s FROM delivery WHERE node = 2 AND publication = 0")
    check(late > 20050 and found["delivery_ratio"] == 1 and found["caught_up"] == 2, "node 2 catches up", found)

    near(found["latency_max_ms"], late, "the maximum latency includes the catch-up")
    near(found["latency_mean_ms"], (100 + 100 + late) / 3, "the mean omits the publication that the ratio omits")
    near(found["latency_max_ms[nodes.far]"], late, "a node set has the catch-up too")
    near(rows("SELECT latency_mean_ms FROM node_result WHERE node = 2")[0][0], late, "so has the node")
    near(rows("SELECT max(value) FROM series WHERE name = 'latency_max_ms'")[0][0], late, "and the time series")
    near(rows("SELECT sum(count) FROM histogram WHERE name = 'latency'")[0][0], 3, "the histogram has three values")
    near(found["stretch_max"], 1, "the stretch leaves catch-ups out")
    near(ask("why", "s.ini", "-j", 1)["late"]["latency_ms"], late, "`why` explains the same slowest delivery")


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
