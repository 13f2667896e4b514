/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two extensions that do what GossipSub does.  The second has a state, which must not overlap with that of GossipSub. */
#include <string.h>

#include "protocol/gossipsub.h"
BANYAN_PLUGIN

enum { STATE_BYTES = 21 };

static void forward(Node *self, const Message *message, NodeId from, NodeId *peers, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        gossipsub_push(self, peers[i], message->publication);
}

static void duplicate(Node *self, const Message *message, NodeId from)
{
    memset(node_state(self), 0xff, STATE_BYTES);
}

static const Protocol nothing = { .variant = { .name = "nothing" } };
EXTENDS_GOSSIPSUB(nothing, .forward = NULL)

static const Protocol push_all = { .variant = { .name = "push-all" }, .state_size = STATE_BYTES };
EXTENDS_GOSSIPSUB(push_all, .forward = forward, .duplicate = duplicate)

const Protocol *const banyan_protocols[] = { &nothing, &push_all, NULL };
