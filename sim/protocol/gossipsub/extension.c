/* SPDX-License-Identifier: GPL-3.0-or-later */
/* GossipSub as the base of a plug-in, and the functions of protocol/gossipsub.h. */
#include "protocol/gossipsub/config.h"
#include "protocol/gossipsub.h"

extern const Protocol protocol_gossipsub;
static const Extensible base;

/* Returns NULL if no GossipSub runs at this node. */
static const RelayFunctions *relay_of(Node *self, const char *called)
{
    const Protocol *version = extension_running(self, &base, called);
    if (!version)
        return NULL;
    return version == &gossipsub_basic ? &gossipsub_basic_relay : &gossipsub_deployed_relay;
}

static bool push(Node *self, NodeId to, const Message *publication)
{
    return relay_of(self, __func__)->send(self, to, publication->publication, false);
}

static bool announce(Node *self, NodeId to, const Message *publication)
{
    return relay_of(self, __func__)->send(self, to, publication->publication, true);
}

/* On a dynamic overlay, a GRAFT can come from a node that is no neighbor. */
static bool is_linked(Node *self, NodeId other, const Message *publication)
{
    return gossipsub_in_mesh(self, other, node_publication(self, publication->publication)->group);
}

static bool has_seen(Node *self, uint32_t publication)
{
    return relay_of(self, __func__)->has_seen(self, publication);
}

bool gossipsub_push(Node *self, NodeId to, uint32_t publication)
{
    return relay_of(self, __func__) &&
           extension_send_or_fail(self, to, &(Message){ .publication = publication }, false, __func__);
}

bool gossipsub_announce(Node *self, NodeId to, uint32_t publication)
{
    return relay_of(self, __func__) &&
           extension_send_or_fail(self, to, &(Message){ .publication = publication }, true, __func__);
}

bool gossipsub_in_mesh(Node *self, NodeId other, uint32_t group)
{
    const RelayFunctions *relay = relay_of(self, __func__);
    return relay && relay->in_mesh(self, other, group);
}

static const Extensible base = {
    .protocol = &protocol_gossipsub,
    .title = "GossipSub",
    .counters = gossipsub_counters,
    .first_kind = GOSSIPSUB_KINDS,
    .has_rules = offsetof(Config, has_rules),
    .push = push,
    .announce = announce,
    .is_linked = is_linked,
    .has_seen = has_seen,
};

KIND_EXTENSIBLE(base)
