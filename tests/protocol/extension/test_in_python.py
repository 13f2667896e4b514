#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Subclasses of banyan.GossipSub: values computed by hand, and their mistakes."""
import sys
from pathlib import Path

from fixture import EXAMPLES, HAS_PYTHON, metrics, settings, small, subclass
from lab import banyan, check, end, equal, query, says, text, write

if not HAS_PYTHON:
    print("1..0 # SKIP libpython3-dev is not installed")
    sys.exit()


def printed(scenario, body, *lines):
    output = text("run", scenario, "-j1", "--fresh", "--format=none", "--plugin", subclass(body), *settings(*lines))
    return list(dict.fromkeys(output.splitlines()))     # a run can be repeated


def fails(part, body, *lines, status=2):
    says(status, part, f"explained: {part}", "run", small("chain", 5), "-j1", "--fresh", "--plugin", subclass(body),
         *settings(*lines))


# Nodes 0 and 1 push, which takes 10 ms.  Nodes 2 and 3 announce, which takes 30 ms: IHAVE, IWANT and the copy.
for preset in "none", "spec":
    equal(metrics(small("chain", 5, kind="push-first"), EXAMPLES / "push-first.py",
                  "delivery_ratio latency_mean_ms latency_max_ms payload_messages requests duplicates",
                  "protocol.pushes=2", f"protocol.preset={preset}"),
          [1, (10 + 20 + 50 + 80) / 4, 80, 4, 2, 0], f"the example on a chain: {preset}")

for name in "push-first", "network-coding":
    says(0, ",copies_per_delivery,", f"{name}.ini runs", "run", EXAMPLES / f"{name}.ini", "-j1", "--format=csv",
         "--plugin", EXAMPLES / f"{name}.py", "--replications=1",
         *settings("overlay.nodes=24", "workload.blocks.size=8kB", "workload.blocks.publications=2"))

# On a ring of four, node 2 hears two announcements at once.
for wait, requests in ("0 s", 4), ("1 s", 3):
    equal(metrics(small("ring", 4, kind="push-first"), EXAMPLES / "push-first.py", "requests payload_messages",
                  "protocol.pushes=0", "protocol.preset=spec", f"protocol.iwant-wait={wait}"),
          [requests, requests], f"announcements with iwant-wait = {wait}")

# Node 3 asks the mute node 1, and ignores the announcement of node 2 while it waits.
write("diamond.csv", "from,to,ms\n0,1,10\n0,2,10\n1,3,10\n2,3,20\n")
write("diamond.ini", "[scenario]\nreplications = 1\n[network]\nlatency = link(ms, ms)\n"
      "[overlay]\nkind = file\npath = diamond.csv\n[protocol]\nkind = push-first\npushes = 0\n"
      "[workload w]\nkind = publish\npublications = 1\n[failure f]\nkind = mute\nnodes = 1\n")
for wait, deliveries in ("0 s", 3), ("400 ms", 2):
    equal(metrics("diamond.ini", EXAMPLES / "push-first.py", "deliveries", f"protocol.iwant-wait={wait}"),
          [deliveries], f"an unanswered request with iwant-wait = {wait}")

# Twenty announcements arrive within 1 ms.
for limit, requests in (10, 10), ("unlimited", 20):
    equal(metrics(small("chain", 2, kind="push-first"), EXAMPLES / "push-first.py", "requests", "protocol.pushes=0",
                  "protocol.preset=spec", f"protocol.ihave-messages={limit}", "workload.w.publications=20",
                  "workload.w.interval=50us"), [requests], f"announcements with ihave-messages = {limit}")

# In a triangle, nodes 1 and 2 get the publication after 10 ms, and each other's IDONTWANT after 20 ms.
LATER = """
    wait: banyan.Duration = 0
    def forward(self, publication, sender, peers):
        for peer in peers:
            if sender is None:
                self.push(peer, publication)
            else:
                self.after(self.wait, self.offer, peer, publication)
    def offer(self, peer, publication):
        sent = self.announce(peer, publication), self.push(peer, publication)
        if self.id == 1:
            print(*sent)
    def duplicate(self, publication, sender):
        if self.id == 1:
            print("duplicate", sender, self.in_mesh(sender), self.in_mesh(sender, 0), self.in_mesh(sender, 5))
"""
for preset in "none", "spec":
    equal(printed(small("complete", 3), LATER, "protocol.wait=5ms", f"protocol.preset={preset}"),
          ["True True", "duplicate 2 True True False"], f"a duplicate is seen: {preset}")
    equal(printed(small("complete", 3), LATER, "protocol.wait=6s", "scenario.drain=10s", f"protocol.preset={preset}"),
          ["False False"], f"nothing is sent when the publication has left the cache: {preset}")
equal(printed(small("complete", 3), LATER, "protocol.wait=15ms", "protocol.preset=spec"), ["False False"],
      "both obey IDONTWANT")

QUEUE = """
    def forward(self, publication, sender, peers):
        if sender is None:
            first = self.announce(1, publication)
            while self.push(1, publication):
                pass
            print(first, self.waiting_messages(1), self.announce(1, publication))
"""
equal(printed(small("chain", 2), QUEUE, "protocol.preset=go", "protocol.over=connection", "network.upload=1Mbit/s"),
      ["True 32 False"], "both obey the send queue")

KEYS = """
    def start(self):
        if self.id < 2:
            print(self.d, self.heartbeat, self.preset, self.idontwant, self.gossip_factor, self.ihave_messages,
                  self.max_size, self.validation, self.publish_expiry)
"""
equal(printed(small("chain", 3), KEYS), ["6 1.0 none False 0.25 None None None None"], "inherited keys can be read")
equal(printed(small("chain", 3, "[nodes one]\nmembers = 1..1\nprotocol.d = 9\n"), KEYS, "protocol.preset=ethereum",
              "protocol.validation=uniform(10 ms, 30 ms)"),
      [f"{d} 0.7 ethereum True 0.25 10 10485760 0.02 None" for d in (8, 9)], "with a preset and a node set")

THANKS = """
    counters = ["thanks"]
    def forward(self, publication, sender, peers):
        super().forward(publication, sender, peers)
        if sender is not None:
            self.send(sender, ("thanks", publication.id))
    def receive(self, sender, message):
        self.count("thanks")
"""
for line in "scenario.run-on=sockets", "record.messages=no", "record.messages=yes":
    equal(metrics(small("chain", 5), subclass(THANKS), "thanks deliveries", "workload.w.start=200ms",
                  "scenario.drain=300ms", line), [4, 4], f"own messages: {line}")
equal(query("out")("SELECT kind, messages FROM traffic WHERE kind IN ('PUBLISH', 'thanks') ORDER BY 1"),
      [("PUBLISH", 4), ("thanks", 4)], "the messages of both have their names")

CHART = small("chain", 3, "[plot chart]\nx = sequence\n")
metrics(CHART, subclass(THANKS), "", "record.sequence=yes")
text("plot", "out", "--plugin", "mine.py")
drawn = Path("out/plots/chart.svg").read_text()
check("PUBLISH" in drawn and "thanks" in drawn, "a sequence chart has the messages of both")

VOTE = """
    def start(self):
        if self.id == 4:
            self.after(0.5, self.new_publication, 20)
"""
equal(metrics(small("chain", 5), subclass(VOTE), "deliveries", "scenario.settle=0s", "scenario.drain=2s"), [8],
      "GossipSub spreads a publication that a node creates")

STALE = """
    counters = ["refused"]
    def neighbor_down(self, neighbor):
        if hasattr(self, "last"):
            self.count("refused", int(not self.push(neighbor, self.last)))
    def forward(self, publication, sender, peers):
        self.last = publication
        super().forward(publication, sender, peers)
"""
refused, = metrics(small("cyclon", 60), subclass(STALE), "refused", "scenario.drain=3s")
check(refused > 0, "on a dynamic overlay, a push to a former neighbor is no mistake")
for body, is_noted in (STALE, True), (STALE.replace("not self.push(neighbor, self.last)", "0"), False):
    notes = banyan("run", small("cyclon", 60), "-j1", "--fresh", "--strict", "--plugin", subclass(body),
                   *settings("scenario.drain=3s", "scenario.settle=5s"))
    equal((notes.returncode, "the plug-in pushed or announced" in notes.stderr), (0, is_noted),
          f"only such a push gives a note: {is_noted}")

FORWARD = "def forward(self, publication, sender, peers):\n    "
for model in [], ["protocol.preset=go"]:
    fails("mine.py, line 4", FORWARD + "self.push(3, publication)", *model)
    fails("node 3 is not a neighbor of node 0", FORWARD + "self.announce(3, publication)", *model)
fails("node 0 has received this publication, not node 1", "kept = []\n" + FORWARD +
      "self.kept.append(publication)\n    self.push(peers[0], self.kept[0])")
fails("does not have this new publication", FORWARD + "self.push(1, self.new_publication())")
fails("send() takes no publication", FORWARD + "self.send(1, publication)")
fails("GossipSub delivers each publication itself", FORWARD + "self.deliver(publication)")
fails("(mine.py, line 3) must not return the peers", FORWARD + "return peers[:1]")
fails("add def receive", FORWARD + "self.send(1, 'hello')")
fails("'d' is a key of GossipSub", FORWARD + "self.d = 3")
fails("(mine.py, line 3): GossipSub has the key 'd-low'", "d_low: int = 3")
fails("(mine.py, line 3): GossipSub has the key 'heartbeat'", "heartbeat = 0.5")
fails("(mine.py, line 3): GossipSub publishes itself", "def publish(self, publication): pass")
fails("Banyan uses this name", "push: int = 3")
fails("GossipSub has the metric 'requests'", "counters = ['requests']")
fails("has no annotation", "pushes = 3", "protocol.pushes=4")
fails("did you mean forward()", "def on_forward(self, publication, sender, peers): pass", status=0)
end()
