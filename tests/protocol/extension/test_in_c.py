#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Extensions in C: values computed by hand, and their mistakes."""
from pathlib import Path

from fixture import compiled, metrics, settings, small
from lab import HERE, end, equal, query, says, write

SOURCE = Path(HERE, "rules.c").read_text()
RULES = compiled(f"{HERE}/rules.c")
CHAIN = small("chain", 5)


def place(part):
    line = SOURCE[:SOURCE.index(part)].count("\n") + 1
    return f"rules.c:{line}"


def fails(mistake, part, *lines):
    says(2, part, f"the mistake '{mistake}' is explained {' '.join(lines)}", "run", CHAIN, "-j1", "--fresh", "--plugin",
         RULES, *settings(f"protocol.mistake={mistake}", *lines))


def refused(old, new, part):
    plugin = compiled(write("changed.c", SOURCE.replace(old, new)))
    says(2, part, f"a plug-in with {new} is refused", "check", CHAIN, "--plugin", plugin)


# Each of the four hops takes 5 + 10 ms, and its receiver thanks.  Five nodes forward.
for preset, d in ("none", 6), ("ethereum", 8):
    equal(metrics(CHAIN, RULES, "latency_max_ms payload_messages thanks sum_of_d", f"protocol.preset={preset}",
                  "record.messages=yes"), [60, 4, 4, 5 * d], f"own keys, timers, messages and counters: {preset}")
equal(query("out")("SELECT kind, messages FROM traffic WHERE kind IN ('PUBLISH', 'THANKS') ORDER BY 1"),
      [("PUBLISH", 4), ("THANKS", 4)], "the messages of both have their names")

equal(metrics(CHAIN, RULES, "latency_max_ms sum_of_d", "nodes.slow.members=1..2", "nodes.slow.protocol.wait=25ms",
              "nodes.slow.protocol.d=7"), [100, 3 * 6 + 2 * 7], "a node set changes own and inherited keys")
says(0, "ethereum/consensus-specs", "explain has the presets", "explain", "mine", "--plugin", RULES)

for model in [], ["protocol.preset=go", "protocol.over=connection"]:
    fails("stranger", f"{place('gossipsub_push(self, 3')}: gossipsub_push(): node 3 is not a neighbor", *model)
    fails("lacked", f"{place('gossipsub_push(self, from')}: gossipsub_push(): this node does not have", *model)
    fails("kind", f"{place('node_send(self, peer, &control')}: forward() sends a message of kind 3, which is reserved",
          *model)
fails("unknown", f"{place('gossipsub_announce(')}: gossipsub_announce(): there is no publication 77")
fails("payload", f"{place('node_send(self, peer, message')}: forward() sends a publication past GossipSub")
fails("tag", f"{place('node_after(self, 0')}: forward() sets a timer with the tag 536870912, which is reserved")
fails("key", "unknown key 'degree'")

refused('{ "wait",', '{ "d-low",', "GossipSub has the key 'd-low'")
refused('{ "thanks" }', '{ "grafts" }', "GossipSub has the metric 'grafts'")
refused("{ THANKS, ", "{ 15, ", "the kind 15 of 'THANKS' is reserved")
refused(".timer = timer", ".timer = timer, .publish = (void *)timer", "use the rule forward()")

plain = compiled(write("plain.c", """#include "protocol/gossipsub.h"
BANYAN_PLUGIN
static void publish(Node *self, const Message *message) { gossipsub_push(self, 1, 0); }
static void receive(Node *self, NodeId from, const Message *message) {}
static const Protocol mine = { .variant = { .name = "mine" }, .publish = publish, .receive = receive };
const Protocol *const banyan_protocols[] = { &mine, NULL };
"""))
says(2, "add EXTENDS below", "another protocol cannot push", "run", CHAIN, "-j1", "--fresh", "--plugin", plain)

# A new message lacks the tree and the sequence number of its publication.
BASES = Path(HERE, "bases.c").read_text()
for old, new, part in [
    ("peers[i], message)", "peers[i], (Message[]){ node_message(self, message->publication, 0, 0) })",
     "extension_push() needs a message that forward() or duplicate() got"),
    ("node_after(self, 0", "node_after(self, -1", "node_after() needs a delay that is not negative"),
]:
    line = BASES[:BASES.index(old)].count("\n") + 1
    plugin = compiled(write("changed.c", BASES.replace(old, new)))
    says(2, f"changed.c:{line}: {part}", f"a wrong call names its line: {part}", "run",
         small("chain", 5, kind="neutral-tree"), "-j1", "--fresh", "--plugin", plugin)
end()
