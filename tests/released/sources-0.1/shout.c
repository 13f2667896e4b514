/* SPDX-License-Identifier: GPL-3.0-or-later */
/* From the tutorial of Banyan 0.1.0, unchanged. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

static void publish(Node *self, const Message *publication)
{
    node_send_neighbors(self, NODE_NONE, publication);          /* to all of them */
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message)) node_send_neighbors(self, from, message);      /* new here: to all but that one */
}

static const Protocol shout = {
    .variant = { .name = "shout", .summary = "every new publication to all neighbors", .source = "the tutorial" },
    .publish = publish, .receive = receive,
};

extern const Protocol *const banyan_protocols[];
const Protocol *const banyan_protocols[] = { &shout, NULL };
