/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A protocol that relies on fixed groups: the source sends to each member, and a node looks up its group only once. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

static void start(Node *self)
{
    *(bool *)node_state(self) = node_in_group(self, node_id(self), 1);
}

static void publish(Node *self, const Message *message)
{
    uint32_t count;
    const NodeId *members = node_members(self, message->publication, &count);
    for (uint32_t i = 0; i < count; i++)
        node_send(self, members[i], message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (*(const bool *)node_state(self))
        (void)node_deliver(self, message);
}

static const Protocol to_members = {
    .variant = { .name = "to-members", .summary = "send to each member" },
    .state_size = sizeof(bool),
    .start = start,
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &to_members, NULL };
