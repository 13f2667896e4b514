/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for why_trials.py: flooding in which a node accepts only some publications, and reports the others. */
#include "core/facts.h"
#include "protocol/dropped.h"
BANYAN_PLUGIN

typedef struct {
    uint32_t quota;
} Config;

static const Param params[] = { { "quota", PARAM_COUNT, offsetof(Config, quota), "1", 1, 1000,
                                  "number of publications that a node accepts", NULL },
                                PARAM_END };

KEY_FACTS(params, { "quota", KEY_CAPACITY, "1000" })

static void publish(Node *self, const Message *message)
{
    node_send_neighbors(self, NODE_NONE, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    uint32_t *accepted = node_state(self);
    if (*accepted == ((const Config *)node_config(self))->quota) {
        node_report_drop(self, node_id(self), message, DROPPED_BY_LIMIT, "quota");
    } else if (node_deliver(self, message)) {
        ++*accepted;
        node_send_neighbors(self, from, message);
    }
}

static const Protocol quota = {
    .variant = { .name = "quota",
                 .summary = "flood the first publications",
                 .params = params,
                 .config_size = sizeof(Config) },
    .state_size = sizeof(uint32_t),
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &quota, NULL };
