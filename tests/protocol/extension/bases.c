/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For each base: an extension that overrides nothing, and one that forwards as its base does.  The second overwrites its
 * state, shared data and counters, and has timers.  None of these may overlap with those of the base. */
#include <string.h>

#include "protocol/extension.h"
BANYAN_PLUGIN

enum { OWN_BYTES = 21 };

static const MetricName counters[] = { { "rule_calls" }, METRIC_END };

static bool prepare(const void *config, const ProtocolScope *scope, void *shared, GError **error)
{
    memset(shared, 0xff, OWN_BYTES);
    return true;
}

static void forward(Node *self, const Message *message, NodeId from, NodeId *peers, uint32_t count)
{
    memset(node_state(self), 0xff, OWN_BYTES);
    node_counter_add(self, 0, 1);
    node_after(self, 0, 0);
    for (uint32_t i = 0; i < count; i++)
        extension_push(self, peers[i], message);
}

static void duplicate(Node *self, const Message *message, NodeId from)
{
    node_counter_add(self, 0, 1);
}

static void timer(Node *self, uint32_t tag)
{
    g_assert(tag == 0 && *(unsigned char *)node_shared(self) == 0xff);
}

#define BOTH(base) \
    static const Protocol empty_##base = { .variant = { .name = "empty-" #base } }; \
    EXTENDS(empty_##base, #base, .forward = NULL) \
    static const Protocol neutral_##base = { .variant = { .name = "neutral-" #base }, \
                                             .state_size = OWN_BYTES, \
                                             .shared_size = OWN_BYTES, \
                                             .counters = counters, \
                                             .prepare = prepare, \
                                             .timer = timer }; \
    EXTENDS(neutral_##base, #base, .forward = forward, .duplicate = duplicate)

BOTH(flood)
BOTH(gossip)
BOTH(tree)
BOTH(plumtree)

const Protocol *const banyan_protocols[] = {
    &empty_flood,    &neutral_flood,    &empty_gossip, &neutral_gossip, &empty_tree, &neutral_tree,
    &empty_plumtree, &neutral_plumtree, NULL,
};
