/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules for the state of Plumtree (protocol/structure.h).
 *
 * Only publications repair the tree, and those that overlap can break it again.  So its repairs have ended when each
 * source has published alone after the last change of the network. */
#include "protocol/plumtree/state.h"

/* ---- at all times ---- */

static const char *links_fault(const Node *self, const LazyLinks *lazy)
{
    if (lazy->degree != node_degree(self))
        return "does not have one eager or lazy link per neighbor";

    for (uint32_t t = 1; t < lazy->tree_count; t++)
        if (lazy->trees[t - 1].source >= lazy->trees[t].source)
            return "has the tree of a source twice, or out of order";
    return NULL;
}

static const char *missing_fault(const Node *self, const MultimapBucket *bucket)
{
    const PlumtreeMissing *list = bucket->items;
    for (uint32_t i = 0; i < bucket->count; i++) {
        uint32_t publication = list[i].publication;
        bool is_oldest = list_find(list, bucket->count, publication, publication) == i;
        if (node_has(self, publication))
            return "waits for a publication that it has";
        if (list[i].timed != is_oldest)
            return "does not have exactly one timer for a missing publication";
    }
    return NULL;
}

static const char *always(Node *self)
{
    const PlumtreeConfig *config = node_config(self);
    PlumtreeState *state = node_state(self);
    if (state->waiting_count && !config->batch)
        return "holds announcements back without a batch";
    if (state->unconfirmed.entries.count && !state->repeats && !state->waiting_count)
        return "has unconfirmed announcements, but no timer to repeat them";

    const char *fault = links_fault(self, &state->lazy);
    for (uint32_t b = 0; !fault && b <= state->missing.last; b++)
        fault = missing_fault(self, multimap_at(&state->missing, b));
    return fault;
}

/* ---- once repairs have ended ---- */

/* Unlike lazy_of_source(), it adds no tree. */
static const uint64_t *lazy_bits_of(Node *node, NodeId source)
{
    LazyLinks *lazy = &((PlumtreeState *)node_state(node))->lazy;
    for (uint32_t t = 0; t < lazy->tree_count; t++)
        if (lazy->trees[t].source == source)
            return lazy_words(&lazy->trees[t].bits);
    return lazy_words(&lazy->shared);
}

/* Follows the eager links as the next publication of this node would. */
static const char *tree_fault(Node *self, Node *const *nodes)
{
    NodeId source = node_id(self);
    g_autofree NodeId *queue = g_new(NodeId, node_count(self));
    g_autofree NodeId *sender = g_new(NodeId, node_count(self));
    uint32_t up = 0, reached = 0;
    for (NodeId v = 0; v < node_count(self); v++) {
        sender[v] = NODE_NONE;
        up += nodes[v] != NULL;
    }

    sender[source] = source;
    queue[reached++] = source;
    for (uint32_t next = 0; next < reached; next++) {
        Node *node = nodes[queue[next]];
        const uint64_t *lazy = lazy_bits_of(node, source);
        for (uint32_t i = 0; i < node_degree(node); i++) {
            NodeId to = node_neighbor(node, i);
            if (lazy_get(lazy, i) || !nodes[to] || to == sender[queue[next]])
                continue;
            if (sender[to] != NODE_NONE)
                return "is a source whose eager links have a cycle";

            sender[to] = queue[next];
            queue[reached++] = to;
        }
    }
    return reached == up ? NULL : "is a source whose eager links do not reach all nodes";
}

static const char *settled(Node *self, Node *const *nodes)
{
    const PlumtreeState *state = node_state(self);
    if (state->missing.count)
        return "still waits for an announced publication";
    if (state->waiting_count || state->unconfirmed.entries.count)
        return "still has announcements to send";
    return state->has_published ? tree_fault(self, nodes) : NULL;
}

const StructureRules plumtree_structure = { always, settled };
