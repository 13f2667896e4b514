# SPDX-License-Identifier: GPL-3.0-or-later
"""Plug-ins settle like built-in kinds, their clock reads 0 when settling ends, and they change no run of a rival."""
import os
import subprocess

from lab import HERE, banyan, check, end, equal, run, write

write("clock.c", """#include "protocol/protocol.h"
#include "protocol/measures.h"
BANYAN_PLUGIN
enum { STARTED, NOW, PUBLISHED };
static const MetricName measures[] = { { "started" }, { "now" }, { "published" }, METRIC_END };
static void start(Node *self) { *(SimTime *)node_state(self) = node_now(self); }
static void publish(Node *self, const Message *message) { node_send_neighbors(self, NODE_NONE, message); }
static void receive(Node *self, NodeId from, const Message *message)
{
    node_deliver(self, message);
    node_measure(self, STARTED, *(SimTime *)node_state(self) / 1e9);
    node_measure(self, NOW, node_now(self) / 1e9);
    node_measure(self, PUBLISHED, node_publication(self, message->publication)->published / 1e9);
}
static const Protocol own = { .variant = { .name = "clock" }, .state_size = sizeof(SimTime), .measures = measures,
                              .start = start, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &own, NULL };
""")
write("clock.py", """import banyan
class Clock(banyan.Protocol):
    measures = ["started", "now", "published"]
    def start(self):
        self.started = self.now
    def publish(self, publication):
        for node in self.neighbors:
            self.send(node, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
        self.measure("started", self.started)
        self.measure("now", self.now)
        self.measure("published", publication.published)
""")
GLIB = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], text=True).split()
subprocess.run([os.environ.get("CC", "cc"), "-shared", "-fPIC", f"-I{HERE}/../../../sim", *GLIB, "clock.c", "-o",
                "clock.so"], check=True)

STAR = ("[scenario]\nreplications = 1\n[network]\nlatency = 250 ms\n[overlay]\nkind = star\nnodes = 3\n"
        "[protocol]\nkind = clock\n[workload w]\nkind = publish\npublications = 1\nstart = 2 s\n")
RIVALS = ("[scenario]\nreplications = 2\n[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nnodes = 40\n"
          "[workload w]\nkind = publish\n[failure f]\nkind = crash\nfraction = 20 %\nat = 3 s\n"
          "[variant gossip]\noverlay.kind = cyclon\nprotocol.kind = gossip\n"
          "[variant tree]\noverlay.kind = kary-tree\noverlay.arity = 3\nprotocol.kind = tree\n"
          "protocol.repair = grandparent\n")
OWN = "[variant own]\noverlay.kind = ring\nprotocol.kind = clock\n"


def clock(plugin, *words):
    rows = run(write("s.ini", STAR), "-j", 1, "--plugin", plugin, *words)
    return [rows("SELECT value FROM metric WHERE name = ?", f"{name}_mean")[0][0]
            for name in ("started", "published", "now")]


def rivals(scenario, *words):
    return run(write("s.ini", scenario), "-j", 1, *words)(
        "SELECT variant, replication, metric, value FROM outcome WHERE variant != 'own' AND "
        "metric NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2, 3")


alone = rivals(RIVALS)
check(len(alone) > 200, "the rivals have results", alone)

has_python = "built without Python" not in banyan("list", "--plugin", "clock.py").stderr
for file in ["./clock.so"] + ["clock.py"] * has_python:
    equal(clock(file), [-60, 2, 2.25], f"{file} settles for 60 s before time 0")
    equal(clock(file, "--set=scenario.settle=7s"), [-7, 2, 2.25], f"{file}: only its start depends on settle")
    equal(rivals(RIVALS + OWN, "--plugin", file), alone, f"{file} changes no run of another variant")
end()
