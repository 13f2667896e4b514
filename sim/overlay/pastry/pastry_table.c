/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "overlay/pastry/pastry_table.h"

#include "core/memory.h"

enum { NEAR_TRIES = 64 };

/* Returns the distance on the circle to another node: towards lower identifiers if `side` is 0, else towards
 * higher ones. */
static uint64_t apart(const Node *self, NodeId node, int side)
{
    uint64_t d = identifiers_of(self, node) - identifiers_own(self);
    return side ? d : 0 - d;
}

/* True if identifier a is closer to the key than b.  If both are equally close, the lower one counts as closer. */
static bool is_closer(uint64_t key, uint64_t a, uint64_t b)
{
    uint64_t to_a = MIN(a - key, key - a), to_b = MIN(b - key, key - b);
    return to_a < to_b || (to_a == to_b && a < b);
}

static uint32_t digit_count(const PastryConfig *config) { return PASTRY_BITS / config->digit_bits; }

uint32_t pastry_digit(const PastryConfig *config, uint64_t id, uint32_t row)
{
    return (uint32_t)(id >> (PASTRY_BITS - config->digit_bits * (row + 1))) & ((1u << config->digit_bits) - 1);
}

uint32_t pastry_digits_shared(const PastryConfig *config, uint64_t a, uint64_t b)
{
    uint32_t shared = a == b ? digit_count(config) : (uint32_t)__builtin_clzll(a ^ b) / config->digit_bits;
    return MIN(shared, digit_count(config) - 1);
}

uint32_t pastry_leaves(const PastryTable *table, NodeId *list)
{
    uint32_t count = 0;
    for (int s = 0; s < 2; s++)
        for (uint32_t i = 0; i < table->sides[s].count; i++)
            if (node_find(list, count, table->sides[s].list[i]) == count) list[count++] = table->sides[s].list[i];
    return count;
}

bool pastry_is_leaf(const PastryTable *table, NodeId node)
{
    const PastrySide *low = &table->sides[0], *high = &table->sides[1];
    return node_find(low->list, low->count, node) < low->count ||
           node_find(high->list, high->count, node) < high->count;
}

/* Returns a row of the routing table, and allocates it if necessary. */
static NodeId *row_make(const PastryConfig *config, PastryTable *table, uint32_t row)
{
    if (row >= table->rows) {
        size_t added = (size_t)(row + 1 - table->rows) * table->row_bytes;
        table->entries = g_realloc_n(table->entries, row + 1, table->row_bytes);
        memset(&table->entries[table->rows << config->digit_bits], 0xff, added);
        table->rows = row + 1;
    }
    return &table->entries[row << config->digit_bits];
}

/* Returns the table entry for a node.  If its row does not exist, allocates it if `make` is true, else returns NULL. */
static NodeId *entry_of(Node *self, NodeId node, bool make)
{
    const PastryConfig *config = overlay_config(self);
    PastryTable *table = overlay_state(self);
    uint64_t me = identifiers_own(self), id = identifiers_of(self, node);
    uint32_t row = pastry_digits_shared(config, me, id);
    return make || row < table->rows ? &row_make(config, table, row)[pastry_digit(config, id, row)] : NULL;
}

static bool is_known(Node *self, NodeId node)
{
    const NodeId *entry = entry_of(self, node, false);
    return (entry && *entry == node) || pastry_is_leaf(overlay_state(self), node);
}

/* Removes `node` from the neighbors if it is now in neither the leaf set nor the routing table. */
static void displaced(Node *self, NodeId node)
{
    if (!is_known(self, node)) overlay_neighbor_remove(self, node);
}

/* Adds a node to the leaves on one side, if there is space or it is nearer than the last leaf.  True if it is added. */
static bool side_insert(Node *self, int side, NodeId node)
{
    const PastryConfig *config = overlay_config(self);
    PastrySide *leaves = &((PastryTable *)overlay_state(self))->sides[side];
    uint32_t capacity = config->leaf_set / 2;
    if (!capacity || node_find(leaves->list, leaves->count, node) < leaves->count) return false;
    uint64_t distance = apart(self, node, side);
    bool full = leaves->count == capacity;
    if (full && distance >= apart(self, leaves->list[capacity - 1], side)) return false;
    NodeId last = full ? leaves->list[--leaves->count] : NODE_NONE;
    uint32_t at = leaves->count++;
    for (; at && apart(self, leaves->list[at - 1], side) >= distance; at--) leaves->list[at] = leaves->list[at - 1];
    leaves->list[at] = node;
    if (full) displaced(self, last);
    return true;
}

static void table_insert(Node *self, NodeId node)
{
    NodeId *entry = entry_of(self, node, true), old = *entry;
    if (old == node || (old != NODE_NONE && overlay_measure(self, node) >= overlay_measure(self, old))) return;
    *entry = node;
    if (old != NODE_NONE) displaced(self, old);
}

bool pastry_learn(Node *self, NodeId node)
{
    const PastryTable *table = overlay_state(self);
    if (node == node_id(self) || node_find(table->failed, PASTRY_FAILED, node) < PASTRY_FAILED) return false;
    bool was_leaf = pastry_is_leaf(table, node), leaf = side_insert(self, 0, node);
    leaf |= side_insert(self, 1, node);
    table_insert(self, node);
    if (!was_leaf && is_known(self, node)) overlay_neighbor_add(self, node);
    return leaf && !was_leaf;
}

bool pastry_remove(Node *self, NodeId node, bool *was_leaf)
{
    PastryTable *table = overlay_state(self);
    NodeId *entry = entry_of(self, node, false);
    bool was_entry = entry && *entry == node;
    table->failed[table->failed_next++ % PASTRY_FAILED] = node;
    if (was_entry) *entry = NODE_NONE;
    for (int s = 0; s < 2; s++) {
        PastrySide *side = &table->sides[s];
        uint32_t i = node_find(side->list, side->count, node);
        was_leaf[s] = i < side->count;
        if (was_leaf[s]) list_remove(side->list, side->count, i);
    }
    overlay_neighbor_remove(self, node);
    return was_entry;
}

/* True if the key is in the range of the leaf set, or if the leaf set contains all nodes. */
static bool leaves_cover(Node *self, uint64_t key)
{
    const PastryConfig *config = overlay_config(self);
    const PastrySide *sides = ((const PastryTable *)overlay_state(self))->sides;
    uint32_t half = config->leaf_set / 2;
    if (!half) return false;
    if (sides[0].count < half || sides[1].count < half) return true;
    uint64_t behind = apart(self, sides[0].list[half - 1], 0), ahead = apart(self, sides[1].list[half - 1], 1);
    uint64_t me = identifiers_own(self);
    return ahead > UINT64_MAX - behind || key - me <= ahead || me - key <= behind;
}

static NodeId closest_leaf(Node *self, uint64_t key)
{
    const PastryTable *table = overlay_state(self);
    NodeId best = node_id(self);
    for (int s = 0; s < 2; s++)
        for (uint32_t i = 0; i < table->sides[s].count; i++) {
            NodeId leaf = table->sides[s].list[i];
            if (is_closer(key, identifiers_of(self, leaf), identifiers_of(self, best))) best = leaf;
        }
    return best;
}

NodeId pastry_route(Node *self, uint64_t key)
{
    const PastryConfig *config = overlay_config(self);
    const PastryTable *table = overlay_state(self);
    NodeId best = node_id(self);
    uint64_t me = identifiers_of(self, best);
    if (!table->joined) return table->contact == NODE_NONE ? best : table->contact;
    if (key == me) return best;
    if (leaves_cover(self, key)) return closest_leaf(self, key);
    uint32_t row = pastry_digits_shared(config, me, key);
    NodeId entry = pastry_entry(config, table, row, pastry_digit(config, key, row));
    if (entry != NODE_NONE) return entry;
    for (uint32_t i = 0; i < overlay_degree(self); i++) {       /* rare: no entry for this digit; use any closer node */
        NodeId node = overlay_neighbor(self, i);
        uint64_t id = identifiers_of(self, node);
        if (pastry_digits_shared(config, id, key) >= row && is_closer(key, id, identifiers_of(self, best))) best = node;
    }
    return best;
}

/* Returns a node with low latency from ring[low .. high-1].  Compares at most NEAR_TRIES nodes.  They are adjacent on
 * the ring, but their locations in the network are random. */
static NodeId nearest_of(Node *self, uint32_t low, uint32_t high)
{
    const Identifiers *circle = overlay_shared(self);
    uint32_t count = high - low;
    if (count > NEAR_TRIES) low += (uint32_t)random_below(overlay_random(self), count - NEAR_TRIES + 1);
    return overlay_nearest(self, &circle->ring[low], MIN(count, NEAR_TRIES));
}

/* Fills the routing table row by row, and adds its nodes to the list `known`, except for leaves.  In row r, `low` and
 * `high` limit the part of the ring whose identifiers have the same first r digits as this node. */
static void table_ready(Node *self, NodeId *known, uint32_t *count)
{
    const PastryConfig *config = overlay_config(self);
    const Identifiers *circle = overlay_shared(self);
    uint64_t me = identifiers_own(self), mask = 0;
    uint32_t low = 0, high = circle->count, digits = 1u << config->digit_bits;
    for (uint32_t row = 0; high - low > 1 && row < digit_count(config); row++) {
        uint32_t shift = PASTRY_BITS - config->digit_bits * (row + 1), own = pastry_digit(config, me, row);
        uint32_t from = low, own_low = low, own_high = high;
        for (uint32_t d = 0; d < digits; d++) {
            uint64_t end = (me & mask) + ((uint64_t)(d + 1) << shift);
            uint32_t to = d + 1 == digits ? high : identifiers_find(circle, from, high, end);
            if (d == own) own_low = from, own_high = to;
            else if (to > from) {
                NodeId node = nearest_of(self, from, to);
                row_make(config, overlay_state(self), row)[d] = node;
                if (!pastry_is_leaf(overlay_state(self), node)) known[(*count)++] = node;
            }
            from = to;
        }
        low = own_low, high = own_high;
        mask |= (uint64_t)(digits - 1) << shift;
    }
}

void pastry_ready(Node *self, uint32_t at)
{
    const PastryConfig *config = overlay_config(self);
    const Identifiers *circle = overlay_shared(self);
    PastryTable *table = overlay_state(self);
    uint32_t count = circle->count, each = MIN(config->leaf_set / 2, count - 1);
    table->joined = true;
    NodeId known[PASTRY_LEAVES + PASTRY_ENTRIES];
    uint32_t known_count = 0;
    for (uint32_t i = 0; i < each; i++)
        for (int s = 0; s < 2; s++) {
            NodeId leaf = circle->ring[(s ? at + 1 + i : at + count - 1 - i) % count];
            table->sides[s].list[table->sides[s].count++] = leaf;
            if (node_find(known, known_count, leaf) == known_count) known[known_count++] = leaf;
        }
    table_ready(self, known, &known_count);
    overlay_neighbors_begin(self, known, known_count);
}
