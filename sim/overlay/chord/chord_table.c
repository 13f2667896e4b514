/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "overlay/chord/chord_table.h"

#include <string.h>

void chord_neighbors_update(Node *self)
{
    NodeId known[CHORD_SPOTS * (CHORD_BITS + CHORD_LIST + 1)];
    uint32_t count = 0, each = chord_each(self);
    for (uint32_t at = 0; at < each; at++) {
        const ChordTable *table = chord_table(self, at);
        for (uint32_t i = 0; i < table->successor_count; i++) known[count++] = table->successors[i] / each;
        for (int i = 0; i < CHORD_BITS; i++)
            if (table->fingers[i] != NODE_NONE && (i == 0 || table->fingers[i] != table->fingers[i - 1]))
                known[count++] = table->fingers[i] / each;
        if (table->predecessor != NODE_NONE) known[count++] = table->predecessor / each;
    }
    overlay_neighbors_set(self, known, count);
}

/* Returns the entry of the table that is furthest ahead on the ring, but not further than `distance`.  Returns
 * NODE_NONE if there is none. */
static Spot last_before(Node *self, const ChordTable *table, uint64_t distance)
{
    Spot best = NODE_NONE;
    uint64_t furthest = 0;
    for (int i = distance ? CHORD_BITS - 1 - __builtin_clzll(distance) : -1; i >= 0; i--) {
        if (table->fingers[i] == NODE_NONE) continue;
        uint64_t at = chord_ahead(self, table, table->fingers[i]);
        if (at > distance || at == 0) continue;
        best = table->fingers[i], furthest = at;
        break;
    }
    for (uint32_t i = 0; i < table->successor_count; i++) {
        uint64_t at = chord_ahead(self, table, table->successors[i]);
        if (at <= distance && at > furthest) best = table->successors[i], furthest = at;
    }
    return best;
}

Spot chord_route(Node *self, const ChordTable *table, uint64_t key)
{
    Spot me = table->owner;
    uint64_t distance = key - identifiers_of(self, table->owner);
    if (!table->joined) return table->contact == NODE_NONE ? me : table->contact;
    if (distance == 0 || !table->successor_count) return me;
    if (distance <= chord_ahead(self, table, table->successors[0])) return table->successors[0];
    if (table->predecessor != NODE_NONE && distance > chord_ahead(self, table, table->predecessor)) return me;
    Spot next = last_before(self, table, distance);
    /* A node without a predecessor is responsible for all keys between the last node that it knows and itself. */
    if (table->predecessor == NODE_NONE && next == last_before(self, table, UINT64_MAX)) return me;
    return next == NODE_NONE ? table->successors[0] : next;
}

/* Returns the table of this node's virtual node that is closest to the key: the first after the key if `after` is true,
 * else the last before the key.  Ignores virtual nodes that have not joined, unless none has joined. */
static const ChordTable *nearest_own(Node *self, uint64_t key, bool after)
{
    const ChordTable *best = chord_table(self, 0);
    uint64_t least = UINT64_MAX;
    for (uint32_t i = 0; i < chord_each(self); i++) {
        const ChordTable *table = chord_table(self, i);
        uint64_t id = identifiers_of(self, table->owner), distance = after ? id - key : key - id;
        if (table->joined && distance < least) best = table, least = distance;
    }
    return best;
}

/* The search starts at this node's virtual node that is responsible for the key.  If none is responsible, it starts at
 * the last one before the key. */
NodeId chord_route_node(Node *self, uint64_t key)
{
    enum { STEPS_MOST = 255 };              /* maximum number of hops between the virtual nodes of this node */
    uint32_t each = chord_each(self);
    const ChordTable *table = chord_table(self, 0);
    if (each > 1) {
        table = nearest_own(self, key, true);
        if (chord_route(self, table, key) != table->owner) table = nearest_own(self, key, false);
    }
    for (int step = 0; step < STEPS_MOST; step++) {
        Spot next = chord_route(self, table, key);
        if (next == table->owner || next / each != node_id(self)) return next / each;
        table = chord_table(self, next % each);
    }
    return node_id(self);
}

void chord_insert(Node *self, const ChordTable *table, Spot *list, uint32_t *count, Spot spot)
{
    uint32_t capacity = ((const ChordConfig *)overlay_config(self))->successors;
    uint64_t at = chord_ahead(self, table, spot);
    uint32_t i = 0;
    while (i < *count && chord_ahead(self, table, list[i]) < at) i++;
    if (at == 0 || i == capacity || (i < *count && list[i] == spot)) return;
    *count = MIN(*count + 1, capacity);
    memmove(&list[i + 1], &list[i], (*count - 1 - i) * sizeof *list);
    list[i] = spot;
}

void chord_ready(Node *self, ChordTable *table, uint32_t at)
{
    const ChordConfig *config = overlay_config(self);
    const Identifiers *ids = overlay_shared(self);
    uint64_t id = identifiers_of(self, table->owner);
    uint32_t count = ids->count;
    table->joined = true;
    if (count == 1) return;
    table->predecessor = ids->ring[(at + count - 1) % count];
    table->successor_count = MIN(config->successors, count - 1);
    for (uint32_t i = 0; i < table->successor_count; i++)
        table->successors[i] = ids->ring[(at + 1 + i) % count];
    for (int i = 0; i < CHORD_BITS; i++) {
        if (1ull << i <= chord_ahead(self, table, table->successors[0])) continue;
        Spot spot = ids->ring[identifiers_find(ids, 0, count, id + (1ull << i)) % count];
        if (chord_ahead(self, table, spot) >= 1ull << i) table->fingers[i] = spot;
    }
}

void chord_remove(Node *self, ChordTable *table, NodeId node)
{
    uint32_t kept = 0, each = chord_each(self);
    table->failed[table->failed_next++ % CHORD_FAILED] = node;
    for (uint32_t i = 0; i < table->successor_count; i++)
        if (table->successors[i] / each != node) table->successors[kept++] = table->successors[i];
    for (int i = 0; i < CHORD_BITS; i++)
        if (table->fingers[i] != NODE_NONE && table->fingers[i] / each == node) table->fingers[i] = NODE_NONE;
    if (table->predecessor != NODE_NONE && table->predecessor / each == node) {
        bool known = table->notifier != NODE_NONE && table->notifier / each != node;
        table->predecessor = known ? table->notifier : NODE_NONE;
        table->notifier = NODE_NONE;
    }
    for (int i = 0; !kept && i < CHORD_BITS; i++)         /* no successor is left: use the closest finger */
        if (table->fingers[i] != NODE_NONE) table->successors[kept++] = table->fingers[i];
    if (!kept && table->predecessor != NODE_NONE) table->successors[kept++] = table->predecessor;
    table->successor_count = kept;
    chord_neighbors_update(self);
}
