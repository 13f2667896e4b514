#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""cost-window: costs by hand, their independence of the drain, their parts, and what reports show of them."""
import csv
import math

from lab import HERE, banyan, check, end, equal, near, query, text, write
from scenarios import Result, listed, scenario

MESSAGES, BYTES = "all_messages_per_delivery", "bytes_per_byte"
COSTS = MESSAGES, BYTES, "messages_per_delivery", "copies_per_delivery", "useful_ratio"
THIRD = "scenario.replications = 1"
WHOLE_RUN = "--set=scenario.cost-window=run"
# A full binary tree with 126 links, which two threads share.
TREE = (f"{THIRD}; overlay.kind = kary-tree; overlay.arity = 2; overlay.nodes = 127; network.latency = 10 ms; "
        "protocol.kind = tree; protocol.repair = grandparent; workload.w.publications = 10; workload.w.size = 1 kB")
MESH = f"{THIRD}; overlay.kind = random-regular; overlay.degree = 6; overlay.nodes = 30; workload.w.publications = 10"
# The bytes of one heartbeat in each direction of all links: 20 each, and downwards 6 for each ancestor and the heir.
ROUND = sum(2 ** depth * (20 + 20 + 6 * depth) for depth in range(1, 7))
rows = query("out")


def costs(*words: str) -> dict:
    """Runs a scenario, and returns its costs, also those of its parts."""
    result = Result(*words)
    assert not result.status, result.notices
    return {name: round(value, 6) for name, value in rows("SELECT name, value FROM metric")
            if name.partition("[")[0] in COSTS}


def by_hand() -> None:
    for threads in 1, 2:
        stream = Result(scenario(TREE, "workload.w.start = 30 s; nodes.leaves.members = 63..126"), "--threads", threads)
        near(stream.mean(MESSAGES), 3, f"a link carries 10 copies and 20 heartbeats in 10 s ({threads} threads)")
        near(stream.mean(BYTES), 1 + 10 * ROUND / (126 * 10 * 1000), "and their bytes")
        equal(rows("SELECT value FROM metric WHERE name = ?", MESSAGES + "[nodes.leaves]"), [(1,)],
              "a leaf sends one heartbeat per delivery")
        near(stream.mean("messages"), 126 * (10 + 2 * 49), "the total covers the 49 s of the run")

        # A copy takes 1 s, so all nodes but one have the file 11.06 s after 2 s.  Heartbeats are at 4, 8 and 12 s.
        file = Result(scenario(TREE, "workload.w.publications = 1; workload.w.size = 1 MB; workload.w.start = 2 s",
                               "network.upload = 8 Mbit/s; protocol.heartbeat = 4 s; protocol.clock = synchronous",
                               "protocol.over = datagram"),
                      "--threads", threads)
        near(file.mean(MESSAGES), 1 + 2 * 3, f"a file pays for the heartbeats until it has arrived ({threads} threads)")
        near(file.mean(BYTES), 1 + 3 * ROUND / 126e6, "and for their bytes")

    # The 6 deliveries of the file are under 1 % of all, but have most bytes.  They last from 2 to 6.02 s.
    mixed = Result(scenario(TREE, "workload.w.publications = 1; workload.w.size = 1 MB; workload.w.start = 2 s",
                            "workload.v.kind = publish; workload.v.publications = 200; workload.v.size = 10 B",
                            "workload.v.start = 1 s; workload.v.interval = 1 ms; overlay.nodes = 7",
                            "network.upload = 8 Mbit/s; protocol.heartbeat = 4 s; protocol.clock = synchronous"))
    near(mixed.mean(MESSAGES), 1 + 2 / 201, "a file among many small publications pays for the heartbeats at 4 s")

    near(Result(scenario(TREE), WHOLE_RUN).mean(MESSAGES), 1 + 2 * 19 / 10, "cost-window = run counts all 19 s")
    near(Result(scenario(TREE, "scenario.warmup = 5 s")).mean(MESSAGES), 3, "the window begins after the warm-up")
    near(Result(scenario(TREE, "scenario.duration = 100 s")).mean(MESSAGES), 3, "a duration does not change it")
    near(Result(scenario(TREE, "protocol.over = connection; workload.w.start = 1 s")).mean(BYTES),
         1 + 10 * (ROUND + 3 * 126 * 80) / (126 * 10 * 1000), "each message on a connection adds 80 B")

    slow = "workload.w.publications = 3; workload.w.interval = 30 s; overlay.nodes = 7"
    near(Result(scenario(TREE, slow)).mean(MESSAGES), 1 + 2 * 30, "drain = auto covers the last interval")
    near(Result(scenario(TREE, slow, "scenario.drain = 15 s")).mean(MESSAGES), 1 + 2 * 75 / 3,
         "a written drain ends the window")


def silent_protocols() -> None:
    churn = "failure.f.kind = churn; failure.f.session = 20 s; failure.f.downtime = 2 s"
    file = "workload.w.publications = 1; workload.w.size = 5 MB; network.upload = 5 Mbit/s; protocol.over = connection"
    for keys in ("flood", f"flood; {churn}", f"flood; {file}", "plumtree; protocol.batch = 5 s",
                 "plumtree; protocol.repeat = 1 s; network.loss = 10 %", "gossipsub", "rumour",
                 "mesh-pull; protocol.announce = immediate",
                 "tree; protocol.recover = yes; network.loss = 10 %"):
        path = scenario(MESH, "workload.w.interval = 100 ms; scenario.drain = 200 s", f"protocol.kind = {keys}")
        equal(costs(path), costs(path, WHOLE_RUN), f"both windows are equal for {keys}")


def restarts() -> None:
    """Nodes that return long after the stream fetch it again."""
    path = scenario(MESH, "overlay.nodes = 130; protocol.kind = gossip; protocol.mode = pull; protocol.fanout = 2",
                    "workload.v.kind = publish; workload.v.publications = 10; workload.v.group = g",
                    "group.g.members = 0..99; nodes.n.members = 10..69; scenario.drain = 60 s; record.messages = yes",
                    "failure.f.kind = crash; failure.f.nodes = 20..99; failure.f.at = 19 s",
                    "failure.f.recover-after = 1 s",
                    tail="".join(f"[plot {name}]\ny = bars({y})\n"
                                 for name, y in (("m", MESSAGES), ("b", "bytes"), ("c", BYTES))))
    before = costs(path, "--set=scenario.drain=9.9s")
    equal(costs(path, "--threads", "2"), before, "what restarted nodes fetch is in no cost of any part")
    check({"[workload.v]", "[group.g]", "[nodes.n]"} <= {name[len(MESSAGES):] for name in before}, "of these", before)
    whole = costs(path, WHOLE_RUN)
    check(all(whole[name] > 1.2 * before[name] for name in before if name.startswith("messages_per_delivery[w")),
          "but it is with cost-window = run", (whole, before))

    equal(costs(path), before, "one thread agrees")
    check("segment overhead" not in text("run", path, "-o", "out"), "datagrams have no segments")
    text("plot", "out")
    payload, size = before["messages_per_delivery"], 1000
    for name, parts in ("m", (1, payload - 1, before[MESSAGES] - payload)), \
                       ("b", (size, size * (payload - 1), size * (before[BYTES] - payload))), \
                       ("c", (1, payload - 1, before[BYTES] - payload)):
        with open(f"out/plots/data/{name}.tsv", encoding="utf-8") as file:
            bar = list(csv.reader(file, delimiter="\t"))[-1]
        drawn = [float(cell) for cell in bar[-3:]]
        check(all(math.isclose(a / sum(drawn), b / sum(parts), abs_tol=1e-4) for a, b in zip(drawn, parts)) and
              any(math.isclose(sum(drawn) * unit, sum(parts), rel_tol=1e-4) for unit in (1, 1000)),
              f"the stacked figure {name} adds up to the cost in the table", (bar, parts))


def late_deliveries() -> None:
    path = scenario(MESH, "protocol.kind = gossip; protocol.mode = pull; protocol.fanout = 2; scenario.drain = 60 s",
                    "failure.f.kind = crash; failure.f.nodes = 20..29; failure.f.recover-after = 19 s")
    equal(costs(path), costs(path, "--set=scenario.drain=9.9s"),
          "nodes that were down during the stream, and fetch it later, do not dilute its costs")


def late_duplicate() -> None:
    """Flooding a triangle takes 4 copies for 2 deliveries.  One duplicate leaves after 30 s."""
    path = scenario(THIRD, "overlay.kind = complete; overlay.nodes = 3; network.latency = 10 ms; scenario.drain = 60 s",
                    "protocol.kind = flood; protocol.over = connection; workload.w.publications = 1",
                    "failure.f.kind = delayer; failure.f.nodes = 1; failure.f.delay = 30 s")
    for timeout, copies in (3, 3), (5, 4):
        near(Result(path, f"--set=network.connection-timeout={timeout}s").mean(MESSAGES), copies / 2,
             f"the window stays open for 8 connection timeouts of {timeout} s")


def cases() -> None:
    lossy = Result(f"{HERE}/window/lossy-tree.ini", "--replications", 3)
    # 1 / 0.9 copies, 2 heartbeats per 5 publications, and about one request for 7 deliveries.
    near(lossy.mean(MESSAGES, "repaired-tree"), 1 / 0.9 + 0.4 + 0.14, "10 % loss", relative=0.05)

    stragglers = Result(f"{HERE}/window/stragglers.ini", "--replications", 4)
    check(stragglers.mean(MESSAGES, "tree") < 0.7 * stragglers.mean(MESSAGES, "pull"), "20 % loss", stragglers.runs)

    idle = f"{HERE}/window/idle-file.ini"
    equal(costs(idle), costs(idle, "--set=scenario.drain=90s"), "a file costs the same without its idle time")


def what_is_said() -> None:
    small = f"{TREE}; overlay.nodes = 7"
    for keys, supplied in (("scenario.drain = 5 s", True), ("scenario.duration = 30 s", True),
                           ("scenario.run-on = sockets", False), ("process.p.node = 1", False)):
        equal("cost-window = stream" in str(listed(scenario(small, keys))), supplied, f"supplied with {keys}")
    said = banyan("check", scenario(small, "scenario.run-on = sockets; scenario.cost-window = stream")).stderr
    check("cost-window" in said and "no effect" in said, "on sockets, the key has no effect", said)

    write("reply.py", """from banyan import Protocol
class Reply(Protocol):
    def publish(self, publication):
        if self.id == 0:
            self.send(1, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
        self.new_publication()
""")
    result = Result(scenario(MESH, "protocol.kind = reply"), "--plugin", "reply.py")
    check("the costs cover the whole run" in result.notices, "nor if the protocol publishes", result.notices)


for test in by_hand, silent_protocols, restarts, late_deliveries, late_duplicate, cases, what_is_said:
    test()
end()
