# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills and freezes over connections, as deployed trees, floods and swarms see them."""
from cases import Runs
from lab import check, end, equal, query, text

# The tree of ../../validation/deployed/scenarios/ngircd.ini.
TREE = """[scenario]; ties = by-number; cost-window = run; replications = 3; [network]; latency = 100 ms
crashed-nodes = reset; [overlay]; kind = kary-tree; arity = 2; nodes = 15; [nodes below]; members = 3..4, 7..10
[protocol]; kind = tree; over = connection; repair = grandparent; max-degree = 0
[workload news]; kind = publish; start = 250 ms; interval = 500 ms; publications = 100; [failure f]
"""
STAR = """[scenario]; ties = by-number; cost-window = run; replications = 1; [network]; latency = 100 ms
crashed-nodes = reset; [overlay]; kind = star; nodes = 11
[protocol]; kind = flood; over = connection; [workload news]; kind = publish; start = 60 s; publications = 20
"""
SWARM = """[scenario]; ties = by-number; cost-window = run; replications = 1; duration = 150 s
[network]; latency = 50 ms; upload = 1 Mbit/s
[overlay]; kind = complete; nodes = 17; [protocol]; kind = mesh-pull; over = connection; schedule = rarest-first
[workload file]; kind = publish; publications = 1; size = 4 MiB; packets = 64
"""


def screen():
    """The summary of the last runs."""
    return " ".join(text("run", "case.ini", "-o", "shown", "--fresh", "-j", 1).split())


def killed_parent():
    """The close takes 100 ms, and the new attachment 200 ms.  No publication falls into that time."""
    rare = "protocol.heartbeat=120s", "protocol.timeout=140s"
    killed = Runs(TREE + "kind = crash; nodes = 1; at = 5 s", *rare)
    left = Runs(TREE + "kind = churn; nodes = 1..1; begin = up; session = 5 s; downtime = 1 h; graceful = 100 %", *rare)
    equal((killed.mean(), killed.mean("repair_ms")), (1, 300), "the children of a killed parent lose nothing")
    equal(killed.values("deliveries"), left.values("deliveries"), "as if it had left")

    silent = Runs(TREE + "kind = crash; nodes = 1; at = 5 s", *rare, "network.crashed-nodes=silent")
    equal(silent.mean("repair_ms"), 30300, "a silent host takes connection-timeout longer")


def frozen_parent():
    """The children give up 12.5 s after the last heartbeat, so 7.5 to 12.5 s into the freeze."""
    settings = "protocol.heartbeat=5s", "protocol.timeout=12.5s", "protocol.retry=5s", "scenario.settle=0s"
    for network in [], ["network.jitter=uniform(0ms,50ms)"], ["network.download=1Mbit/s"]:
        runs = Runs(TREE + "kind = pause; nodes = 1; at = 5 s; until = 35 s", *settings, *network)
        below = runs.values("delivery_ratio[nodes.below]")
        check(all(0.74 <= ratio <= 0.86 for ratio in below), f"nodes below miss 15 to 26 publications {network}", below)
        check(runs.mean("latency_p99_ms[nodes.below]") < 1000, "and none arrives after the freeze")
        equal(runs.mean("false_victims"), 1, "only the frozen node was declared failed")

    runs = Runs(TREE + "kind = pause; nodes = 1; at = 5 s; until = 35 s", *settings, "protocol.recover=yes")
    equal(runs.mean(), 1, "with recover, all nodes fetch what the closed connections have dropped")


def dead_neighbors():
    crash = "[failure f]; kind = crash; nodes = 1..5; at = 5 s\n"
    for protocol in "flood", "tree":
        runs = Runs(STAR + crash, f"protocol.kind={protocol}")
        equal([runs.mean("payload_messages"), runs.mean("deliveries")], [100, 100],
              f"{protocol}: 20 publications are sent to the 5 neighbors that run")

    runs = Runs(STAR + crash + "[failure g]; kind = crash; nodes = 0; at = 10 s; recover-after = 1 s")
    equal(runs.mean("payload_messages"), 100, "also by a sender that has restarted since")
    equal(Runs(STAR + crash, "protocol.over=datagram").mean("payload_messages"), 200, "datagrams go to all 10")


def frozen_relay():
    chain = STAR + "[failure f]; kind = pause; nodes = 1; at = 5 s; until = 105 s"
    settings = "overlay.kind=chain", "overlay.nodes=3", "network.connection-timeout=15s"
    for detector in "connection", "heartbeat":
        runs = Runs(chain, *settings, f"overlay.detector={detector}", "scenario.drain=60s")
        equal(runs.mean(), 1, f"a freeze ends no connection of a flood, with detector = {detector}")


def dials_prolong_nothing():
    """The cut breaks the connection at 90 s.  From then on node 0 dials every second, for ever."""
    def length(failure):
        Runs(STAR + failure, "workload.news.publications=60")
        return query("out")("SELECT * FROM run_length")

    equal(length("[failure f]; kind = link-cut; links = 0-1; at = 5 s"), length(""),
          "attempts to reconnect do not prolong a run with drain = auto")


def swarm():
    default, longer = Runs(SWARM), Runs(SWARM, "protocol.timeout=20s")
    check("saves these copies, but can be slower" in default.notes, "the note on timeout states its trade-off",
          default.notes)
    check(longer.mean("payload_messages") < default.mean("payload_messages"), "a longer timeout does save copies")
    check(longer.mean("latency_p99_ms") > default.mean("latency_p99_ms"), "and is slower")

    leaves = SWARM + "[failure seeder]; kind = crash; nodes = 0; at = 42 s"
    for override, ratio, words in ("yes", 1, "what no node has yet"), ("no", 0, "what is requested"):
        runs = Runs(f"{leaves}; [variant v]; protocol.override = {override}")
        equal(runs.mean(), ratio, f"the delivery ratio without the seeder, with override = {override}")
        check(words in screen(), "the set-up names the rule of the source", screen())

    Runs(SWARM.replace("upload = 1 Mbit/s", ""))
    check("source sends" not in screen(), "but not with unlimited bandwidth", screen())


for test in killed_parent, frozen_parent, dead_neighbors, frozen_relay, dials_prolong_nothing, swarm:
    test()
end()
