#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A random choice of nodes skips the source.  In a star, each leaf that is hit costs only its own deliveries."""
from by_hand import expect, metrics, scenario
from lab import banyan, check, end, equal, near, run

STAR = "[scenario] replications = 40; [overlay] kind = star; nodes = 5; [workload w] publications = 1; start = 1 s; "
DEAF = "[failure f] kind = loss; loss = 100 %; "
SLOW = "[nodes slow] network.access = 100 ms; "


def said(keys, command="run"):
    done = banyan(command, scenario(keys), *(["-j", 1, "-o", "said", "--fresh"] if command == "run" else []))
    return " ".join((done.stdout + done.stderr).split())


def failures():
    for keys in (DEAF + "count = 2", DEAF + "fraction = 50 %", DEAF + "nodes = random(2)",
                 "[failure f] kind = crash; nodes = random(2)",
                 "[failure f] kind = partition; fraction = 50 %"):
        expect(keys, STAR + keys, delivery_ratio_all=0.5)
    expect("a pause", STAR + "[failure f] kind = pause; count = 2; until = 2 s",
           latency_mean_ms=(2 * 10 + 2 * 1000) / 4)
    for kind in "slow; factor = 3", "spike; factor = 3":
        expect(kind, STAR + f"[failure f] kind = {kind}; count = 2", latency_mean_ms=(2 * 10 + 2 * 30) / 4)
    expect("shocks", STAR + "[failure f] kind = correlated; interval = 1 ms; downtime = 1 h", publications_skipped=0)
    expect("a region around a random node", STAR + "[failure f] kind = region; around = random; radius = 1 s",
           publications_skipped=0)
    for kind in "mute", "delayer; delay = 1 s", "free-rider", "spammer; rate = 1 /s":
        check("failure.f.spare = source" in said(STAR + f"[failure f] kind = {kind}; count = 1", "check"), kind)

    expect("all nodes but the source", STAR + "[failure f] kind = partition; fraction = 100 %", delivery_ratio=0)
    expect("a count that needs the source", STAR + "[failure f] kind = slow; factor = 3; count = 5", latency_mean_ms=90)
    expect("no selection means all nodes", STAR + DEAF + "ends = from", delivery_ratio=0)
    expect("a named source", STAR + DEAF + "nodes = 0", delivery_ratio=0)

    # In 2 of 5 runs, the source is among the two nodes.
    many = STAR + "[scenario] replications = 400; "
    near(metrics(many + DEAF + "count = 2; spare = none")["delivery_ratio"], 0.6 * 0.5, "spare = none", absolute=0.04)
    near(metrics(many + "[failure f] kind = partition; fraction = 40 %; spare = none")["delivery_ratio"],
         0.6 * 0.5 + 0.4 * 0.25, "the same in a partition", absolute=0.02)
    check("spare: has no effect" in said(STAR + "[failure f] kind = partition; spare = source", "check"),
          "equal groups cannot spare it")


def sets():
    expect("a set", STAR + SLOW + "members = 2", latency_mean_ms=(2 * 10 + 2 * 110) / 4)
    expect("all other nodes", STAR + SLOW + "members = 80 %", latency_mean_ms=110)
    expect("the source comes last", STAR + SLOW + "members = 100 %", latency_mean_ms=210)

    # On a complete graph, any source reaches the others directly.
    complete = STAR + "[overlay] kind = complete; [protocol] kind = unicast; " + SLOW + "members = 4; "
    for source in ("3", "random(1)", "nodes(one); [nodes one] members = 1", "members(g); [group g] members = 1"):
        expect(f"source = {source}", complete + f"[workload w] source = {source}", latency_mean_ms=110)

    exposed = STAR + SLOW + "members = 2; spare = none; [scenario] replications = 400"
    rows = run(scenario(exposed), "-j", 1)
    holding, = rows("SELECT count(*) FROM metric WHERE name = 'sources[nodes.slow]'")[0]
    near(holding, 160, "with spare = none, two of five runs draw the source", absolute=30)
    equal(rows("SELECT count(*) FROM metric WHERE name = 'latency_max_ms' AND value > 200")[0][0], holding,
          "and these have its access latency")

    check("with the source in some runs" in said(STAR + SLOW + "members = 2; spare = none"), "the set-up says so")
    listed = said(STAR + SLOW + "members = 0..1")
    check("with the source" in listed and "in some runs" not in listed, "a listed source is in the set in all runs")
    check("with the source" not in said(STAR + SLOW + "members = 2"), "but not of a spared one")
    check("spare: has no effect" in said(STAR + SLOW + "members = 0..1; spare = source", "check"),
          "a list cannot spare it")


failures()
sets()
end()
