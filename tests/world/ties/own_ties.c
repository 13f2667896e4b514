/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for 0.7.0 that floods, and has its own key `ties`. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t ties;
} Config;

static const Param params[] = { { "ties", PARAM_COUNT, FIELD(ties), "100", 1, 100, "limit of hops", NULL }, PARAM_END };

static void publish(Node *self, const Message *publication)
{
    node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message) && message->hops < ((const Config *)node_config(self))->ties)
        node_send_neighbors(self, from, message);
}

static const Protocol protocol = {
    .variant = { .name = "own",
                 .summary = "a test",
                 .source = "a test",
                 .params = params,
                 .config_size = sizeof(Config) },
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &protocol, NULL };
