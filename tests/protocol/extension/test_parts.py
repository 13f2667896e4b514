#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Protocols that send a publication in parts: their costs, the causes of their misses, and packets in Python."""
import sys

from fixture import HAS_PYTHON, compiled, metrics, settings, small
from lab import ask, banyan, check, end, equal, says, text, write

if not HAS_PYTHON:
    print("1..0 # SKIP libpython3-dev is not installed")
    sys.exit()

QUARTERS = """import banyan
class Mine(banyan.Protocol):
    sends_parts = True
    parts: int = 4
    size: int = 500
    delivers: bool = True
    def start(self):
        self.got = {}
    def publish(self, publication):
        for _ in range(self.parts):
            self.send(1, publication, size=self.size)
    def receive(self, sender, publication):
        self.got[publication.id] = self.got.get(publication.id, 0) + 1
        if self.got[publication.id] == 4 and self.delivers:
            self.deliver(publication)
        if self.id + 1 < self.nodes:
            self.send(self.id + 1, publication, size=self.size)
"""
MINE = write("mine.py", QUARTERS)
CHAIN = small("chain", 4)


def costs(plugin, *lines):
    return [round(value, 4) for value in metrics(CHAIN, plugin, "copies_per_delivery bytes_per_byte", *lines)]


equal(costs(MINE), [1, 1], "four quarters are one copy")
equal(costs(MINE, "protocol.parts=6"), [1.5, 1.5], "six are one and a half")
equal(metrics(CHAIN, MINE, "out_degree_max", "protocol.parts=6"), [1.5], "also among the copies of their sender")
equal(costs(MINE, "protocol.size=3000"), [4, 6], "a message is at most one copy")
equal(costs(MINE, "workload.w.publications=5", "scenario.warmup=1.5s"), [1, 1], "with a warm-up")

copies, resent, delivered = metrics(CHAIN, MINE, "copies_per_delivery retransmissions deliveries", "network.loss=20%",
                                    "protocol.over=connection", "workload.w.publications=20", "scenario.drain=60s",
                                    "scenario.cost-window=run")
check(resent and delivered == 60 and abs(copies - (1 + resent / 4 / 60)) < 1e-4, "a part that is sent again is a part",
      (copies, resent, delivered))

equal(costs(write("whole.py", QUARTERS.replace("sends_parts = True", "pass"))), [4, 1],
      "without the declaration, each is a copy")


def causes(*lines):
    """Return the causes of the misses in one run, and the mechanisms that the first table of `why` counts."""
    answer = ask("why", CHAIN, "-j1", "--plugin", MINE, *settings("scenario.drain=1s", *lines))
    return set(answer["causes"]), {name for name, share in answer["mechanisms"][0]["shares"].items() if share}


def advises_to_deliver(*lines):
    return "deliver(" in banyan("run", CHAIN, "-j1", "--fresh", "--plugin", MINE, *settings(*lines)).stderr


equal(causes("network.loss=10%", "workload.w.publications=20"), ({"loss"}, {"lost"}), "a lost part is a loss")
equal(causes("protocol.parts=3"), ({"never_sent"}, {"never_sent"}), "too few parts were never sent")
equal(causes("protocol.delivers=no"), ({"not_delivered"}, {"held_back"}), "a node with all parts holds them back")

# A quarter needs 4 ms on an uplink.  Node 1 has received and passed on two of them when it crashes.
equal(causes("network.upload=1Mbit/s", "failure.c.kind=crash", "failure.c.nodes=1", "failure.c.at=20ms")[0],
      {"node_down"}, "a crash between two parts")

check(advises_to_deliver("protocol.delivers=no"), "a protocol that never delivers gets advice")
equal(metrics(CHAIN, MINE, "deliveries", "network.loss=60%"), [0], "with high loss, nothing is delivered")
check(not advises_to_deliver("network.loss=60%"), "but lost parts get no such advice")

IN_C = compiled(write("halves.c", """#include "core/facts.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN
static void pass_on(Node *self, Message half)
{
    half.size = 1000;
    if (node_id(self) + 1 < node_count(self))
        node_send(self, node_id(self) + 1, &half);
}
static void publish(Node *self, const Message *message) { pass_on(self, *message); pass_on(self, *message); }
static void receive(Node *self, NodeId from, const Message *half)
{
    if (++*(int *)node_state(self) == 2)
        node_deliver(self, half);
    pass_on(self, *half);
}
static const Protocol mine = { .variant = { .name = "mine" }, .state_size = 4, .publish = publish, .receive = receive };
KIND_TRAITS(mine, { TRAIT_SENDS_PARTS, NULL })
const Protocol *const banyan_protocols[] = { &mine, NULL };
"""))
says(0, ",copies_per_delivery,1,", "two halves in C, on two threads", "run", CHAIN, "--plugin", IN_C, "--fresh", "-j1",
     "--threads=2", "--format=csv", *settings("overlay.nodes=200", "scenario.drain=3s"))

PACKETS = """import banyan
class Mine(banyan.Protocol):
    def publish(self, packet):
        print(packet.whole, packet.whole == packet.id)
    def receive(self, sender, message): pass
"""
for packets, wanted in (1, ["0 True", "1 True"]), (2, ["0 False"] * 2 + ["1 False"] * 2):
    output = text("run", CHAIN, "-j1", "--fresh", "--format=none", "--plugin", write("packets.py", PACKETS),
                  *settings("workload.w.publications=2", f"workload.w.packets={packets}", "scenario.drain=1s"))
    equal(output.splitlines()[:len(wanted)], wanted, f"a packet knows its publication: packets = {packets}")
end()
