/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/live/key_routing.h"

#include <string.h>

#include "graph/tree.h"
#include "protocol/fail.h"
#include "world/live/live_overlay.h"
#include "world/modules.h"

/* A node gives up a message that has come back so often.  The first limit is for a node that has no other neighbor to
 * try, the second for an overlay that keeps learning unreachable neighbors. */
enum { RETURNS_WITHOUT_ROUTE = 3, RETURNS_MOST = 64 };

/* It precedes the data of a routed message, and adds nothing to its simulated size. */
typedef struct {
    uint64_t key;
    uint64_t returns;           /* how often the message has come back to its present sender */
} RouteHeader;

/* Sends a message to the next hop.  Inserts the header before the data of the message. */
static void forward(Node *self, NodeId next, RouteHeader header, const Message *message)
{
    g_autofree char *data = message->data_size ? g_malloc(sizeof header + message->data_size) : NULL;
    if (data) {
        memcpy(data, &header, sizeof header);
        memcpy(data + sizeof header, message->data, message->data_size);
    }
    Message wrapped = *message;
    wrapped.data = data ? (const void *)data : &header;
    wrapped.data_size += (uint32_t)sizeof header;
    wrapped.flags = (message->flags & MESSAGE_PAYLOAD) | MESSAGE_ROUTED;
    node_send(self, next, &wrapped);
}

/* Moves the header of a message to *header.  Returns the original message of the protocol. */
static Message unwrap(const Message *message, RouteHeader *header)
{
    Message inner = *message;
    memcpy(header, message->data, sizeof *header);
    inner.data_size -= (uint32_t)sizeof *header;
    inner.data = inner.data_size ? (const char *)message->data + sizeof *header : NULL;
    inner.flags &= MESSAGE_PAYLOAD;
    return inner;
}

/* Ends the run, because the protocol calls a function that its overlay does not have. */
static void refuse(Node *self, const char *function, const char *flag)
{
    node_fail(self, "the protocol calls %s(), but the overlay '%s' does not support it; set .%s = true in the "
              "protocol, and `banyan check` names the overlays that do", function,
              self->world->scenario->overlay.variant->name, flag);
}

bool node_route(Node *self, uint64_t key, const Message *message)
{
    if (!self->world->live || !self->world->live->route) return refuse(self, "node_route", "routed"), false;
    NodeId next = self->world->live->route(self, key);
    if (next == self->id) return false;
    forward(self, next, (RouteHeader){ key, 0 }, message);
    return true;
}

uint32_t node_cluster(Node *self, NodeId node)
{
    const LiveOverlay *live = self->world->live;
    return live && live->cluster ? live->cluster(self, node) : (refuse(self, "node_cluster", "clustered"), UINT32_MAX);
}

uint64_t node_key(Node *self, NodeId node)
{
    const LiveOverlay *live = self->world->live;
    return live && live->key ? live->key(self, node) : (refuse(self, "node_key", "routed"), 0);
}

void key_routing_arrive(World *world, NodeId node, NodeId from, const Message *message)
{
    RouteHeader header;
    Message inner = unwrap(message, &header);
    const Protocol *protocol = world->protocol;
    NodeId next = world->live->route(world_node(world, node), header.key);
    if (next == node) protocol->receive(world_node(world, node), from, &inner);
    else if (!protocol->forward || protocol->forward(world_node(world, node), from, &inner))
        forward(world_node(world, node), next, (RouteHeader){ header.key, 0 }, &inner);
}

void key_routing_retry(World *world, NodeId node, NodeId failed, const Message *message)
{
    RouteHeader header;
    Message inner = unwrap(message, &header);
    inner.hops -= RESET_HOPS;
    NodeId next = world->live->route(world_node(world, node), header.key);
    if (next == node) {
        world->protocol->receive(world_node(world, node), node, &inner);
        return;
    }

    bool has_route = next != failed && live_is_neighbor(world, node, next);
    if (++header.returns < (has_route ? RETURNS_MOST : RETURNS_WITHOUT_ROUTE))
        forward(world_node(world, node), next, header, &inner);
}

/* Returns an array with the next hop of every node on its shortest path to `to`. */
static const NodeId *next_hops_to(World *world, NodeId to)
{
    if (!world->next_hops) world->next_hops = world_own(world, g_hash_table_new_full(NULL, NULL, NULL, g_free));
    NodeId *next = g_hash_table_lookup(world->next_hops, GUINT_TO_POINTER(to));
    if (next) return next;
    next = g_new(NodeId, world->nodes);
    graph_shortest_tree(world->graph, to, next, NULL);
    g_hash_table_insert(world->next_hops, GUINT_TO_POINTER(to), next);
    return next;
}

/* A live overlay uses its own routing tables.  On a static overlay, the next hop is on the shortest path. */
NodeId node_next_hop(Node *self, NodeId of, NodeId to)
{
    World *world = self->world;
    if (of == to) return NODE_NONE;
    if (world->live && !world->live->next_hop) return refuse(self, "node_next_hop", "paths"), NODE_NONE;
    if (world->live) return world->live->next_hop(self, of, to);
    return world->graph ? next_hops_to(world, to)[of] : to;
}
