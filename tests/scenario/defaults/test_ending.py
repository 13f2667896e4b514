#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of a run: drain = auto waits for healings and slow timers, and an overload does not look like a crash."""
import re

from lab import HERE, ask, banyan, check, end, equal, query
from scenarios import Result, scenario

DELIVERY = "delivery_ratio"
PULL = ("scenario.replications = 1; overlay.nodes = 20; overlay.kind = complete; protocol.kind = gossip; "
        "protocol.mode = pull; protocol.fanout = 1; workload.w.publications = 1")
rows = query("out")


def lengths() -> list:
    return rows("SELECT drain_s, tries FROM run_length ORDER BY run")


def healings() -> None:
    result = Result(f"{HERE}/window/healing-partition.ini", "--replications", 1)
    equal([result.mean(DELIVERY, name) for name in ("tree", "pull", "gossip")], [1, 1, 1],
          "protocols that recover deliver all after a partition")
    equal(result.mean(DELIVERY, "flood"), (10 * 39 + 10 * 19) / (20 * 39), "a flood does not")
    check("the failure 'p' ends at 40 s, after the run ends (29 s)" in result.notices, "its run gets a note",
          result.notices)

    tree = f"{HERE}/window/tree-in-partition.ini"
    result = Result(tree)
    equal((result.mean(DELIVERY), "after the run" in result.notices), (1, False), "a tree is seen to heal")
    result = Result(tree, "--set=scenario.drain=10s", "--strict")
    check(not result.status and "ends at 40 s, after the run" in result.notices, "--strict ignores the note",
          result.notices)
    equal(ask("why", tree)["missed"], 0, "why waits, too")

    crash = "failure.f.kind = crash; failure.f.nodes = 1..9; failure.f.at = 1 ms"
    equal(Result(scenario(PULL, crash, "failure.f.recover-after = 100 s")).mean(DELIVERY), 1,
          "a run waits for nodes that restart")
    Result(scenario(PULL, crash, "protocol.fanout = 8"))
    equal(lengths(), [(10, 1)], "but not for those that never do")

    split = "failure.f.kind = partition; failure.f.nodes = 10..19; protocol.fanout = 8"
    Result(scenario(PULL, split, "protocol.interval = 2 s"))
    equal(lengths(), [(10, 2)], "a longer try that delivers nothing more is not kept")
    Result(scenario(PULL, split, "failure.f.until = 50 s; scenario.deadline = 5 s"))
    equal(lengths(), [(58, 2)], "a run waits beyond the deadline: until 50 s + 8 * 1 s")

    # The run lasts until 18 s + 8 * 2 s.
    Result(scenario(PULL, split, "failure.f.until = 18 s; protocol.interval = 2 s; scenario.deadline = 25 s",
                    "scenario.cost-window = run"))
    equal(lengths(), [(34, 2)], "and so does a longer try")

    # The only link is down at the start, for a time between 0 and 1,000 s.  Then it works for a second.
    flap = Result(scenario(PULL, "overlay.kind = chain; overlay.nodes = 2; protocol.interval = 100 ms",
                           "network.latency = 10 ms; scenario.replications = 3",
                           "failure.f.kind = flap; failure.f.down = 1000 s; failure.f.up = 1 s"))
    equal(flap.mean(DELIVERY), 1, "a run waits for a link, however long it is down")


def timers() -> None:
    for keys in "protocol.interval = 60 s", "nodes.slow.members = 1..19; nodes.slow.protocol.interval = 60 s":
        equal(Result(scenario(PULL, keys)).mean(DELIVERY), 1, f"it waits for {keys}")

    # The only copy is lost on a connection that never heals.  A longer try shows that it does not matter.
    result = Result(scenario("scenario.replications = 1; overlay.kind = chain; overlay.nodes = 2",
                             "protocol.kind = flood",
                             "protocol.over = connection; workload.w.publications = 1; workload.w.start = 1 s",
                             "failure.f.kind = partition; failure.f.nodes = 1"))
    check(lengths()[0][1] > 1 and "too early" not in result.notices, "no warning if a longer try delivers no more",
          result.notices)

    churn = Result(scenario(PULL, "workload.w.publications = 20; scenario.replications = 3",
                            "failure.f.kind = churn; failure.f.session = exponential(10 s)",
                            "failure.f.downtime = exponential(1 h)"))
    check(all(drain < 600 and tries < 6 for drain, tries in lengths()) and "too early" not in churn.notices,
          "it ends under churn", (lengths(), churn.notices))


def restarts() -> None:
    # Node 1 misses the only publication.  No heartbeat tells it so; it asks its parent only when it restarts, at 101 s.
    missed = ("scenario.replications = 1; overlay.kind = chain; overlay.nodes = 2; "
              "protocol.kind = tree; protocol.recover = yes; workload.w.publications = 1; "
              "failure.p.kind = partition; failure.p.nodes = 1; failure.p.until = 1 s")
    churn = "failure.c.kind = churn; failure.c.at = 0 s; failure.c.session = 100 s; failure.c.downtime = 1 s"

    def outcome(*parts):
        result = Result(scenario(missed, *parts))
        return result.mean(DELIVERY), "a later restart could fetch" in result.notices

    equal(outcome(churn), (0, True), "a run does not wait for churn that would fetch a publication, and says so")
    equal(outcome(churn, "scenario.drain = 110 s"), (1, False), "the longer drain that it advises delivers")
    equal(outcome(), (0, False), "no note without restarts")
    equal(outcome(churn, "failure.c.until = 2 s"), (0, False), "nor if the churn has ended within the run")
    equal(outcome(churn, "protocol.recover = no"), (0, False), "nor if a restart fetches nothing")
    equal(outcome(churn, "protocol.repair = grandparent"), (1, False), "nor if a heartbeat shows the loss")


def overload() -> None:
    path = f"{HERE}/window/overload.ini"
    Result(path, "--replications", 2, "--set=failure.crashes.fraction=0", "--set=scenario.drain=10667 ms")
    # The source sends 4 copies of 107 ms each per 160 ms, so by 30.5 s it has sent those of the first 11.4 s.
    for name in DELIVERY, "latency_p50_ms":
        last, = rows("SELECT max(time_s) FROM series WHERE name = ?", name)[0]
        check(8 < last < 11.5, f"the series {name} ends where deliveries are pending", last)
    equal(rows("SELECT min(value) FROM series WHERE name = ?", DELIVERY), [(1,)], "and does not fall")

    done = banyan("why", "out", "-j", 1)
    said = " ".join((done.stdout + done.stderr).split())
    check("upload = unlimited" in said and "drain" not in said and "node 0 needs 2 Mbit/s" in said,
          "why names the link, and does not advise a longer drain", said)
    check(re.search(r"from a longer run, which delivers [\d,]+ more", said), "it says where its times are from", said)

    said = banyan("why", scenario("overlay.nodes = 7; overlay.kind = chain; protocol.kind = flood",
                                  "workload.w.publications = 1; network.latency = 7 s; scenario.drain = 10 s"))
    check("drain =" in " ".join(said.stdout.split()), "without an overload, it advises a longer drain", said.stdout)


def signs() -> None:
    path = f"{HERE}/window/total-loss.ini"
    result = Result(path, "--replications", 1)
    # The 4 children of node 1 miss at most the 3 publications until their timeout.  The node itself may miss all 35.
    check(result.mean(DELIVERY, "supplied") >= 1 - (4 * 3 + 35) / (20 * 40), "signs of life do not pass a total loss",
          result.runs)
    result = Result(path, "--replications", 1, "--set=failure.f.loss=99%")
    check(result.mean(DELIVERY, "supplied") < 0.85, "but they pass a lower one, so the children stay", result.runs)


for test in healings, timers, restarts, overload, signs:
    test()
end()
