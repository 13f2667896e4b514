/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A protocol: floods, and counts the copies that were not needed.  [protocol] kind = shout */
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t copies;
} Config;

static const Param params[] = { { "copies", PARAM_COUNT, FIELD(copies), "1", 1, 10, "copies for each neighbor", NULL },
                                PARAM_END };

static const MetricName counters[] = {
    { "shout_wasted", "messages", "wasted copies", BETTER_LOWER, 0, "copies that a node already had" }, METRIC_END
};

static void pass_on(Node *self, NodeId except, const Message *message)
{
    const Config *config = node_config(self);
    for (uint32_t i = 0; i < config->copies; i++)
        node_send_neighbors(self, except, message);
}

static void publish(Node *self, const Message *publication)
{
    pass_on(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        pass_on(self, from, message);
    else
        node_counter_add(self, 0, 1);
}

static const Protocol shout = {
    .variant = { .name = "shout",
                 .summary = "send each new publication to all neighbors",
                 .params = params,
                 .config_size = sizeof(Config) },
    .counters = counters,
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &shout, NULL };
