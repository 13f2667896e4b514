/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which brokers need the publications of a group, if they retain nothing.
 *
 * A broker knows the clients of each peer: at first those of the initial assignment.  A peer reports a new client at
 * once.  It sends its whole list when their link begins, and with the next heartbeat after any change.  A datagram can
 * be lost, so without connections it then repeats the list with each heartbeat.
 *
 * Source: the subscription interest that the servers of a NATS cluster exchange. */
#include "protocol/connection.h"
#include "protocol/parts/brokers.h"
#include "protocol/tree/tree.h"

enum { WHOLE_LIST_FLAG = 1 << TREE_BITS }; /* in the word of BROKER_CLIENTS */

/* Otherwise every broker needs every publication. */
static bool follows_interest(Node *self)
{
    const BrokerConfig *config = node_config(self);
    uint32_t count;
    const uint32_t *groups = node_groups(self, &count);
    return config->retain < 0 && count > 0 && groups[count - 1] != 0;
}

bool interest_holds(Node *self, uint32_t peer, uint32_t group)
{
    const BrokerShared *shared = node_shared(self);
    const BrokerState *state = node_state(self);
    if (!group || !follows_interest(self) || node_is_subscribed(self, shared->brokers[peer], group))
        return true;

    const GArray *clients = state->told && state->told[peer] ? state->told[peer] : shared->clients[peer];
    for (guint i = 0; i < clients->len; i++) {
        NodeId client = g_array_index(clients, NodeId, i);
        if (node_is_subscribed(self, client, group) && !node_is_unused(self, client))
            return true;
    }
    return false;
}

void interest_receive(Node *self, NodeId from, const Message *message)
{
    const BrokerShared *shared = node_shared(self);
    BrokerState *state = node_state(self);
    uint32_t peer = shared->home[from];
    if (!state->told)
        state->told = g_new0(GArray *, shared->count);
    if (!state->told[peer])
        state->told[peer] = g_array_copy(shared->clients[peer]);

    if (message->word & WHOLE_LIST_FLAG)
        g_array_set_size(state->told[peer], 0);
    g_array_append_vals(state->told[peer], message->data, message->data_size / sizeof(NodeId));
}

/* `to` is a peer, or NODE_NONE for all that are linked. */
static void clients_send(Node *self, NodeId to, const NodeId *clients, uint32_t count, uint64_t word)
{
    const BrokerShared *shared = node_shared(self);
    Message message = message_list(BROKER_CLIENTS, word, TREE_CONTROL_BYTES + TREE_ID_BYTES * count, clients,
                                   count * sizeof *clients);
    for (const NodeId *peer = shared->brokers; peer < shared->brokers + shared->count; peer++)
        if (to == NODE_NONE ? tree_child(tree_view(self, 0), *peer) != NULL : *peer == to)
            node_send(self, *peer, &message);
}

static void list_send(Node *self, NodeId to)
{
    const TreeView *view = tree_view(self, 0);
    g_autofree NodeId *clients = g_new(NodeId, view->count + 1);
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++)
        if (tree_is_leaf(self, view->children[i].node))
            clients[count++] = view->children[i].node;
    clients_send(self, to, clients, count, WHOLE_LIST_FLAG);
}

void interest_link_begins(Node *self, NodeId neighbor)
{
    BrokerState *state = node_state(self);
    if (!follows_interest(self))
        return;

    state->list_is_due = true;
    if (tree_is_leaf(self, neighbor))
        clients_send(self, NODE_NONE, &neighbor, 1, 0);
    else
        list_send(self, neighbor);
}

void interest_tick(Node *self)
{
    BrokerState *state = node_state(self);
    uint32_t children = tree_view(self, 0)->count;
    if (!follows_interest(self) || (!state->list_is_due && children == state->listed))
        return;

    list_send(self, NODE_NONE);
    state->listed = children;
    state->list_is_due = !node_has_connections(self);
}

void interest_free(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    BrokerState *state = node_state(self);
    for (uint32_t i = 0; state->told && i < shared->count; i++)
        g_clear_pointer(&state->told[i], g_array_unref);
    g_free(state->told);
}
