/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for 0.8.0 whose own kind, keys and metrics have the names of the managed flood and of over-parallel. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t hold, parallel;
} Config;

static const Param params[] = { { "hold", PARAM_COUNT, FIELD(hold), "0", 0, 100, "a number", NULL },
                                { "over-parallel", PARAM_COUNT, FIELD(parallel), "0", 0, 100, "a number", NULL },
                                PARAM_END };

static void publish(Node *self, const Message *publication)
{
    const Config *config = node_config(self);
    node_counter_add(self, 0, config->hold);
    node_counter_add(self, 1, config->parallel);
    node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
}

static const MetricName counters[] = { { "forwards", "1", "own hold", BETTER_HIGHER, 0, "the key hold" },
                                       { "cancelled_forwards", "1", "own limit", BETTER_HIGHER, 0, "the other key" },
                                       METRIC_END };

static const Protocol own = {
    .variant = { .name = "managed-flood", .summary = "one hop", .params = params, .config_size = sizeof(Config) },
    .counters = counters,
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &own, NULL };
