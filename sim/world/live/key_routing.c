/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/live/key_routing.h"

#include <string.h>

#include "graph/tree.h"
#include "protocol/fail.h"
#include "world/modules.h"

/* Sends a message to the next hop.  Inserts the key before the data of the message. */
static void forward(Node *self, NodeId next, uint64_t key, const Message *message)
{
    g_autofree char *data = message->data_size ? g_malloc(sizeof key + message->data_size) : NULL;
    if (data) {
        memcpy(data, &key, sizeof key);
        memcpy(data + sizeof key, message->data, message->data_size);
    }
    Message wrapped = *message;
    wrapped.data = data ? (const void *)data : &key;
    wrapped.data_size += (uint32_t)sizeof key;
    wrapped.flags = (message->flags & MESSAGE_PAYLOAD) | MESSAGE_ROUTED;
    node_send(self, next, &wrapped);
}

/* Removes the routing key from a message and stores it in *key.  Returns the original message of the protocol. */
static Message unwrap(const Message *message, uint64_t *key)
{
    Message inner = *message;
    memcpy(key, message->data, sizeof *key);
    inner.data_size -= (uint32_t)sizeof *key;
    inner.data = inner.data_size ? (const char *)message->data + sizeof *key : NULL;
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
    forward(self, next, key, message);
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
    uint64_t key;
    Message inner = unwrap(message, &key);
    const Protocol *protocol = world->protocol;
    NodeId next = world->live->route(world_node(world, node), key);
    if (next == node) protocol->receive(world_node(world, node), from, &inner);
    else if (!protocol->forward || protocol->forward(world_node(world, node), from, &inner))
        forward(world_node(world, node), next, key, &inner);
}

void key_routing_retry(World *world, NodeId node, const Message *message)
{
    uint64_t key;
    Message inner = unwrap(message, &key);
    inner.hops -= RESET_HOPS;
    NodeId next = world->live->route(world_node(world, node), key);
    if (next == node) world->protocol->receive(world_node(world, node), node, &inner);
    else forward(world_node(world, node), next, key, &inner);
}

/* Returns an array with the next hop of every node on its shortest path to `to`. */
static const NodeId *next_hops_to(World *world, NodeId to)
{
    if (!world->next_hops) world->next_hops = g_hash_table_new_full(NULL, NULL, NULL, g_free);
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

static void routing_free(World *world) { g_clear_pointer(&world->next_hops, g_hash_table_unref); }

const Module module_routing = { .free_shard = routing_free, .free = routing_free };
