# SPDX-License-Identifier: GPL-3.0-or-later
"""What restarted members receive of the publications that they missed while down, and what commands say about it."""
import re

from by_hand import expect, metrics, scenario
from lab import ask, banyan, check, end, equal, run, text

# Node 2 misses 30 of 60 publications.  After its restart, one round trip of 10 ms fetches what the source has stored.
REPLICA = ("[network] latency = 5 ms; [overlay] kind = star; [protocol] kind = tree; recover = yes; buffer = 100; "
           "[workload w] publications = 60; "
           "[failure f] kind = crash; nodes = 2; at = 9.5 s; recover-after = 30 s; keep-state = yes; ")
BUFFERS = REPLICA + "[scenario] replications = 3; [variant short] protocol.buffer = 5; [variant long]; "
FLOOD = "[overlay] kind = star; [failure f] kind = crash; nodes = 2; at = 2.5 s; "


def words(*command):
    return " ".join(text(*command).split())


def by_hand():
    expect("all arrive one round trip after the restart", REPLICA, caught_up_ratio=1, catch_up_p99_ms=10,
           catch_up_mean_ms=10)
    expect("the deadline does not apply", REPLICA + "[scenario] deadline = 1 s", caught_up_ratio=1, catch_up_p99_ms=10)

    found = metrics(REPLICA + "[protocol] buffer = 5")
    equal([found[name] for name in ("caught_up_ratio", "catch_up_p99_ms", "catch_up_mean_ms")], [5 / 30, None, 10],
          "a short buffer leaves no percentile, and a mean of those that arrive")

    again = "[failure again] kind = crash; nodes = 2; at = 39501 ms; keep-state = yes; "
    expect("the clock runs on through a second crash", REPLICA + again + "recover-after = 200 ms",
           caught_up_ratio=1, catch_up_p99_ms=211)
    expect("a member that stays down misses all", REPLICA + again, caught_up_ratio=0)

    found = metrics(REPLICA + "[nodes replica] members = 2..2; [nodes steady] members = 1..1")
    equal([found.get(f"caught_up_ratio[nodes.{name}]") for name in ("replica", "steady")], [1, None],
          "a node set has only the restarts of its members")


def no_restart():
    for what, keys in (("a crash for good", FLOOD),
                       ("a restart after a written drain", FLOOD + "recover-after = 1 h; [scenario] drain = 10 s"),
                       ("a first start", "[overlay] kind = star; join = uniform(0 s, 5 s)"),
                       ("an outage between two publications", FLOOD + "recover-after = 100 ms"),
                       ("the restart of a node outside the group",
                        FLOOD + "recover-after = 3 s; [group g] members = 1; [workload w] group = g"),
                       ("the restart of the source", FLOOD + "nodes = 0; recover-after = 3 s")):
        check("caught_up_ratio" not in metrics(keys), f"{what} leaves nothing to catch up on")


def drain():
    late = "[failure f] recover-after = 1 h"
    expect("the run awaits a restart long after the stream", REPLICA + late, caught_up_ratio=1, delivery_ratio_all=1)
    expect("so it does with a protocol that fetches nothing", FLOOD + late, caught_up_ratio=0)
    expect("and despite a deadline", REPLICA + late + "; [scenario] deadline = 1 s", caught_up_ratio=1)
    awaited = ["caught_up_ratio" in metrics(FLOOD + f"recover-after = {days} d") for days in (365, 366)]
    equal(awaited, [True, False], "it waits for up to a year")

    # The 50 publications of 1 MB need 40 s over the uplink, and the first try ends 90 s after the last of them.
    slow = "[network] upload = 10 Mbit/s; [workload w] size = 1 MB; interval = 2 s; [failure f] at = 19 s; " \
           "recover-after = 170 s"
    expect("it goes on while a member catches up", REPLICA + slow, caught_up_ratio=1)


def commands():
    run(scenario(BUFFERS))
    screen = words("run", "s.ini", "-o", "out")
    check(re.search(r"short 16\.7 .*never long 100\.0 .*10\.0", screen), "`run` has the share and the time", screen)

    answer = words("compare", "out")
    check(re.search(r"Catch-up long [^;]*100\.0 %[^;]*10\.0 ms\); short 16\.7 %", answer),
          "`compare` ranks them", answer)
    table = words("compare", "out", "--metric", "catch_up_mean_ms")
    check("10.0*" in table and "not comparable" in table, "a mean that leaves out most cannot win", table)

    check("buffer = 5" in words("why", "out"), "`why` names the buffer")
    short, long = (variant["runs"][0] for variant in ask("why", "out")["mechanisms"])
    equal((short["missed_while_down"], short["never_received"]["not_stored"], sum(long["never_received"].values())),
          (30, 25, 0), "and counts what no node has stored")


def causes():
    for cause, count, keys in (
            ("down_again", 30, REPLICA + "[failure again] kind = crash; nodes = 2; at = 39501 ms"),
            ("run_ended", 30, REPLICA + "[scenario] duration = 39507 ms; [workload w] publications = 40"),
            ("holders_down", 30, REPLICA + "[failure all] kind = crash; nodes = 0, 1; at = 39.2 s"),
            ("not_sent", 3, FLOOD + "recover-after = 3 s; [protocol] kind = mesh-pull")):
        found = ask("why", scenario(keys))["mechanisms"][0]["runs"][0]["never_received"]
        equal({name: value for name, value in found.items() if value}, {cause: count}, f"the cause {cause}")
    check("backlog = 1 h" in words("why", "s.ini"), "`why` names the key with which a node would ask")


def equal_shares():
    run(scenario(REPLICA + "[scenario] replications = 3; [variant far] network.latency = 50 ms; [variant near]"))
    answer = words("compare", "out")
    check(re.search(r"Catch-up near [^;]*; far [^;]*100", answer), "the time decides between equal shares", answer)


def goals():
    goal = "[expect soon] metric = catch_up_p99_ms; op = le; value = 1 s"
    for buffer, status in (100, 0), (5, 1):
        done = banyan("run", scenario(f"{REPLICA}[protocol] buffer = {buffer}; {goal}"), "--fresh")
        equal(bool(done.returncode), bool(status), f"a limit on the time with a buffer of {buffer}")


for test in by_hand, no_restart, drain, commands, causes, equal_shares, goals:
    test()
end()
