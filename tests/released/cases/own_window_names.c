/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for an earlier release whose own keys have names that 0.9.0 has introduced for costs and trees. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t recover_last, cost_window;
} Config;

static const Param params[] = { { "recover-last", PARAM_COUNT, FIELD(recover_last), "0", 0, 100, "a number", NULL },
                                { "cost-window", PARAM_COUNT, FIELD(cost_window), "0", 0, 100, "a number", NULL },
                                PARAM_END };

/* The source sends node 1 as many copies as the sum of the keys. */
static void publish(Node *self, const Message *publication)
{
    const Config *config = node_config(self);
    for (uint32_t i = 0; i < config->recover_last + config->cost_window; i++)
        node_send(self, 1, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
}

static const Protocol own = {
    .variant = { .name = "own", .summary = "a test", .params = params, .config_size = sizeof(Config) },
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &own, NULL };
