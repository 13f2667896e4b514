#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary scenarios in which formulas for timers and the drain fail.  Without failures, everything must arrive."""
import math

from lab import HERE, SLOW, ask, check, end, equal, near, run
from scenarios import CRASH, FILE, NICE, PULL, SCRIBE, TREE, Result, scenario

DELIVERY, COST, SUSPICIONS = "delivery_ratio", "bytes_per_byte", "false_suspicions"


def case(name: str, *settings: str) -> Result:
    return Result(f"{HERE}/laws/{name}.ini", *(f"--set={setting}" for setting in settings))


# ---- suspect-busy ----

for over in "datagram", "connection":
    busy = case("heartbeat-behind-file", f"protocol.over={over}", "scenario.replications=1")
    equal([busy.mean(DELIVERY, "repaired"), busy.mean(SUSPICIONS, "repaired")], [1, 0], f"{over}: busy is not dead")
    near(busy.mean("payload_messages", "repaired"), 61 * 29, "each node gets each publication once", absolute=0)
    threaded = Result(f"{HERE}/laws/heartbeat-behind-file.ini", f"--set=protocol.over={over}", "--replications=1",
                      "--threads=2")
    check(threaded.runs == busy.runs and "one thread" not in threaded.notices, "two threads give the same result")

for failure in (), ("failure.f.kind=crash", "failure.f.nodes=29", "failure.f.at=1s"):
    late = case("heartbeat-behind-file", "protocol.suspect-busy=yes", "scenario.replications=1", *failure)
    check(late.mean(SUSPICIONS, "repaired") > 0 and "no heartbeat arrived in time" in late.notices,
          f"suspect-busy = yes gets a note on late heartbeats, with {len(failure) // 3} failures", late.notices)
lossy = Result(scenario(TREE, "network.loss = 40 %; network.upload = 1 Gbit/s; scenario.replications = 1"))
check(lossy.mean(SUSPICIONS) > 0 and "no heartbeat" not in lossy.notices, "lost ones get none", lossy.notices)

download = case("download-ignored", f"overlay.nodes={1000 if SLOW else 30}")
equal([download.mean(DELIVERY, "tree"), download.mean(DELIVERY, "flood"), download.mean(SUSPICIONS, "tree")], [1, 1, 0],
      "a limited download")

MIXED = ("overlay.nodes = 24; scenario.replications = 1; network.upload = 20 Mbit/s; workload.w.size = 200 B; "
         "workload.f.kind = publish; workload.f.size = 20 MB; workload.f.publications = 1; workload.f.start = 2 s")
for name, protocol in ("Scribe", SCRIBE), ("NICE", NICE), ("pull", PULL):
    mixed = Result(scenario(protocol, MIXED))
    equal(mixed.mean(DELIVERY), 1, f"{name} delivers a file among small publications")
near(mixed.mean("payload_messages"), 11 * 23, "pull requests each of them once", absolute=0)
check("timed out" not in mixed.notices, "and no note says otherwise", mixed.notices)

shared = Result(scenario(PULL, "overlay.nodes = 24; overlay.degree = 4; scenario.replications = 4; network.sites = 4",
                         "network.site-download = 20 Mbit/s; workload.w.publications = 1; workload.w.size = 20 MB"))
near(shared.mean("payload_messages"), 23, "also if requests wait at the downlink of another site", absolute=1)

# The parent of 3 and 4 stops at 3 s, while it sends the file.  Its last sign is at most one heartbeat old.
for failure in "kind = crash", "kind = partition":
    found = Result(scenario(TREE, MIXED, "overlay.arity = 2; workload.f.source = 1; workload.w.publications = 30",
                            f"failure.f.{failure}; failure.f.nodes = 1; failure.f.at = 3 s"))
    check(found.mean("delivery_ratio[workload.w]") > 0.85, f"a busy node is still given up after {failure}", found.runs)

BUSY = (TREE, MIXED, CRASH, "overlay.nodes = 7; overlay.arity = 2; failure.f.at = 300 s; scenario.replications = 3",
        "protocol.over = datagram")
answer = ask("sensitivity", scenario(*BUSY), "-o", "varied", "--metric", SUSPICIONS, "-j", 1)
changed = {(key["key"], key["to"]) for key in answer["keys"]}
check(("protocol.suspect-busy", "yes") in changed, "sensitivity tries the other value", answer)

# ---- requests = auto ----

pull = case("pull-requests-window")
equal(pull.mean(DELIVERY), 1, "requests follow the rate and the round trip")
check(pull.mean("latency_p50_ms") < 1.5 * pull.mean("latency_p50_ms", "enough"), "with the latency of a large limit")
slow = PULL, "network.upload = 1 Mbit/s; workload.w.publications = 1; workload.w.size = 3 MB; workload.w.packets = 60"
equal(*(Result(scenario(*slow, "overlay.nodes = 12; scenario.replications = 1", f"protocol.requests = {limit}")).runs
        for limit in ("auto", 5)), "but stay at 5 if the links are full")

# 100 publications per second need 10 requests per round trip of 100 ms.  From 4 s, an answer takes 400 ms.
slowed = scenario("overlay.kind = chain; overlay.nodes = 2; network.latency = 50 ms; scenario.replications = 1",
                  "protocol.kind = mesh-pull; protocol.announce = immediate; record.deliveries = yes",
                  "protocol.timeout = 2 s",
                  "workload.w.interval = 10 ms; workload.w.publications = 1200; scenario.duration = 12 s",
                  "failure.f.kind = slow; failure.f.nodes = 0; failure.f.factor = 4; failure.f.at = 4 s")
(early, late), = run(slowed)("SELECT sum(delivered_s < 4), sum(delivered_s >= 8) FROM delivery WHERE node = 1")
check(early > 5 * 4 / 0.1, "quick answers raise the limit above 5", early)
near(late, 5 * 4 / 0.4, "and slow answers lower it to 5 again", absolute=5)

# ---- leaves, settling and Plumtree ----

leaves = case("leaves-max-degree")
check(leaves.mean(DELIVERY, "repaired") == leaves.mean(DELIVERY, "initial") > leaves.mean(DELIVERY, "plain"),
      "repair helps a tree with leaves")
near(case("cyclon-not-settled", "scenario.replications=4").mean(DELIVERY), 1 - math.exp(-4), "Cyclon has formed",
     absolute=0.007)
equal(Result(scenario(NICE, FILE, "overlay.nodes = 40; scenario.replications = 4")).mean(DELIVERY), 1,
      "NICE has formed, although its heartbeats are slow")
plumtree = case("plumtree-timers", "scenario.replications=1")
near(plumtree.mean(COST), plumtree.mean(COST, "fitted"), "Plumtree grafts no copies that are on their way",
     absolute=0.01)

# ---- messages add up ----

FATES = ("arrived", "in_flight", "dropped_loss", "dropped_node_down")
for settings in ((), ("network.loss=30%",), ("network.loss=30%", "network.upload=1kbit/s"),
                 ("failure.f.kind=crash", "failure.f.nodes=all", "failure.f.at=0s")):
    ledger = case("settle-messages-do-not-add-up", *settings)
    equal(sum(map(ledger.mean, FATES)), ledger.mean("messages"), f"with settle, messages add up {settings}")
end()
