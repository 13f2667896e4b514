/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Pastry: prefix routing on a circle of identifiers, with nearby nodes in the routing table.
 *
 * The identifier of a node is a hash of its number, read as digits of `digit-bits` bits.  A
 * node knows its neighbors on the circle on both sides (the leaf set).  Its routing table
 * has one entry for each prefix length and next digit: the known node with the lowest
 * latency.  A key within the range of the leaf set goes to the numerically closest node, any
 * other key to a node that shares one more digit with it.
 *
 * The join message of a new node starts at a nearby node and is routed to the identifier of the new node.  Each node on
 * this route sends the new node the rows of its table that the new node can use; the last node also sends its leaf set.
 * Then the new node announces itself to all nodes that it knows, and asks those in its table for their entries in the
 * same row, which may be nearer.  At intervals of `keep-alive`, a node probes its leaves and asks one of them for its
 * leaf set.  To replace a failed leaf, it asks the most distant leaf on that side; to replace a table entry, it asks
 * another node in the same row.
 *
 * All messages use connections.  A message that cannot reach a failed node returns to its
 * sender and takes another route.  By default, nodes that are up from the start have complete tables
 * (`begin` = ready; each entry is then the nearest of up to 64 random candidates); nodes that
 * start later join.
 *
 * Not in the paper: a node probes a new leaf immediately, which also notifies the leaf.
 *
 * Identifiers have 64 bits.  Message size: 20 bytes, 8 for a key, and 6 for each node in its
 * list.
 *
 * Source: A. Rowstron, P. Druschel, "Pastry: scalable, decentralized object location and
 * routing for large-scale peer-to-peer systems", Middleware 2001.
 */
#include <math.h>

#include "core/facts.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "core/send_order.h"
#include "overlay/built_in.h"
#include "overlay/pastry/pastry_table.h"

enum { JOIN, ROWS, ASK_LEAVES, LEAVES, ARRIVED, PROBE, ASK_ENTRY, ENTRY, ASK_ROW, ASK_JOINING, JOINING }; /* messages */
enum { TICK_KEEP_ALIVE, TICK_JOIN };                                        /* timers */
enum { CONTACTS = 32, HOPS_MOST = 255, MESSAGE_BYTES = 20, KEY_BYTES = 8, ENTRY_BYTES = 6 };

static const Param params[] = {
    { "digit-bits", PARAM_COUNT, offsetof(PastryConfig, digit_bits), "4", 1, 8,
      "bits per digit; b in the paper", NULL },
    { "leaf-set", PARAM_COUNT, offsetof(PastryConfig, leaf_set), "16", 0, PASTRY_LEAVES,
      "size of the leaf set, half on each side; 0: no leaf set, so routing works only for keys that are node "
      "identifiers", NULL },
    { "keep-alive", PARAM_DURATION, offsetof(PastryConfig, keep_alive), "30 s", 1, 9e18,
      "time between two probes of the leaf set", NULL },
    IDENTIFIERS_PARAMS,
    PARAM_END
};

KEY_FACTS(params, { "keep-alive", KEY_PERIOD, NULL })

typedef struct { NodeId origin; uint32_t row; } Join;      /* `row`: next table row that the joining node needs */

static void send(Node *self, NodeId to, uint8_t kind, uint64_t word)
{
    Message message = message_list(kind, word, MESSAGE_BYTES + ENTRY_BYTES, NULL, 0);
    overlay_send_connected(self, to, &message);
}

static void send_list(Node *self, NodeId to, uint8_t kind, const NodeId *list, uint32_t count)
{
    Message message = message_list(kind, 0, MESSAGE_BYTES + ENTRY_BYTES * count, list, count * sizeof *list);
    overlay_send_connected(self, to, &message);
}

static void send_leaves(Node *self, NodeId to, uint8_t kind)
{
    NodeId list[PASTRY_LEAVES];
    send_list(self, to, kind, list, pastry_leaves(overlay_state(self), list));
}

/* Adds a node to the tables if it fits, and probes it if it becomes a leaf. */
static void learn(Node *self, NodeId node)
{
    const PastryTable *table = overlay_state(self);
    if (pastry_learn(self, node) && table->joined) send(self, node, PROBE, 0);
}

/* Calls learn() for the sender of a message, and for each node that the message lists. */
static void learn_list(Node *self, NodeId from, const Message *message)
{
    const NodeId *list = message->data;
    learn(self, from);
    for (uint32_t i = 0; i < message->data_size / sizeof *list; i++) learn(self, list[i]);
}

/* Returns the nearest of several random nodes.  The paper assumes that a joining node finds a nearby one. */
static NodeId nearby_contact(Node *self)
{
    NodeId best = overlay_contact(self);
    for (int i = 1; best != NODE_NONE && i < CONTACTS; i++) {
        NodeId node = overlay_contact(self);
        if (overlay_measure(self, node) < overlay_measure(self, best)) best = node;
    }
    return best;
}

static void join(Node *self)
{
    PastryTable *table = overlay_state(self);
    if (table->joined) table->attempts = (JoinAttempts){ 0 };
    JoinStep step = join_attempt(self, &table->attempts);

    /* Two joining nodes can be nearest to each other, so later attempts take any contact. */
    if (step == JOIN_FOUND_RING) table->contact = NODE_NONE;
    else table->contact = step == JOIN_FIRST ? nearby_contact(self) : overlay_contact(self);
    table->joined = table->contact == NODE_NONE;
    if (table->joined) return;
    Join request = { node_id(self), 0 };
    uint32_t size = MESSAGE_BYTES + KEY_BYTES + ENTRY_BYTES;
    Message message = message_list(JOIN, identifiers_own(self), size, &request, sizeof request);
    overlay_send_connected(self, table->contact, &message);
    if (step == JOIN_AND_ASK) send(self, table->contact, ASK_JOINING, 0);
    overlay_cancel(self, table->joining);
    table->joining = overlay_after(self, join_again, TICK_JOIN);
}

/* Sends rows `first` to `last` of the routing table to another node. */
static void send_rows(Node *self, NodeId to, uint32_t first, uint32_t last)
{
    const PastryConfig *config = overlay_config(self);
    const PastryTable *table = overlay_state(self);
    uint32_t digits = 1u << config->digit_bits, count = 0;
    g_autofree NodeId *list = g_new(NodeId, (last + 1) * digits);
    for (uint32_t i = first * digits; i < MIN(last + 1, table->rows) * digits; i++)
        if (table->entries[i] != NODE_NONE && table->entries[i] != to) list[count++] = table->entries[i];
    send_list(self, to, ROWS, list, count);
}

/* Forwards a join message towards the identifier of the joining node, or answers it. */
static void join_on(Node *self, NodeId from, const Message *message)
{
    const PastryConfig *config = overlay_config(self);
    const PastryTable *table = overlay_state(self);
    Join asked;
    memcpy(&asked, message->data, sizeof asked);
    NodeId me = node_id(self), next = pastry_route(self, message->word);
    /* After a restart, other nodes can still list this node, and route its join message back to it.  Then `from` has
     * a nearby identifier, so ask `from` for its leaf set. */
    if (asked.origin == me) {
        if (!table->joined && from != me) send(self, from, ASK_LEAVES, 0);
        return;
    }
    if (table->joined) {
        uint32_t last = pastry_digits_shared(config, identifiers_of(self, me), message->word);
        if (asked.row <= last) send_rows(self, asked.origin, asked.row, last);
        asked.row = MAX(asked.row, last + 1);
        if (next == me || next == asked.origin) {
            send_leaves(self, asked.origin, LEAVES);
            return;
        }
    }
    Message onward = *message;
    onward.data = &asked;
    if (next != me && message->hops < HOPS_MOST) overlay_send_connected(self, next, &onward);
}

/* Ends the join.  Announces this node to all nodes that it knows.  Asks each node in the routing table for its entries
 * in the same row, to find nearer nodes. */
static void join_end(Node *self)
{
    const PastryConfig *config = overlay_config(self);
    PastryTable *table = overlay_state(self);
    table->joined = true;
    const uint32_t *order = node_send_order(self);
    for (uint32_t i = 0; i < overlay_degree(self); i++)
        send_leaves(self, overlay_neighbor(self, send_order_at(order, i)), ARRIVED);
    for (uint32_t i = 0; i < table->rows << config->digit_bits; i++)
        if (table->entries[i] != NODE_NONE) send(self, table->entries[i], ASK_ROW, i >> config->digit_bits);
}

static void answer_entry(Node *self, NodeId from, uint32_t row, uint32_t digit)
{
    NodeId entry = pastry_entry(overlay_config(self), overlay_state(self), row, digit);
    if (entry != NODE_NONE) send(self, from, ENTRY, entry);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    PastryTable *table = overlay_state(self);
    switch (message->kind) {
    case JOIN: join_on(self, from, message); break;
    case ROWS: learn_list(self, from, message); break;
    case ASK_LEAVES: if (table->joined) send_leaves(self, from, LEAVES); break;
    case LEAVES:
        learn_list(self, from, message);
        if (!table->joined) join_end(self);
        break;
    case ARRIVED:
        learn_list(self, from, message);
        if (pastry_is_leaf(table, from)) send_leaves(self, from, LEAVES);
        break;
    case ASK_JOINING: if (!table->joined) send(self, from, JOINING, 0); break;
    case JOINING: table->attempts.contact_joins = true; break;
    case PROBE: learn(self, from); break;
    case ASK_ENTRY: answer_entry(self, from, (uint32_t)(message->word >> 32), (uint32_t)message->word); break;
    case ASK_ROW: send_rows(self, from, (uint32_t)message->word, (uint32_t)message->word); break;
    case ENTRY: learn(self, (NodeId)message->word); break;
    }
}

static NodeId first_neighbor(const Node *self)
{
    NodeId first = overlay_neighbor(self, 0);
    for (uint32_t i = 1; i < overlay_degree(self); i++)
        if (ties_before(node_ties(self), overlay_neighbor(self, i), first)) first = overlay_neighbor(self, i);
    return first;
}

/* Asks the most distant remaining leaf on `side` for its leaf set.  If no leaf remains there, asks the most distant
 * one on the other side. */
static void repair_leaves(Node *self, int side)
{
    PastryTable *table = overlay_state(self);
    const PastrySide *left = table->sides[side].count ? &table->sides[side] : &table->sides[!side];
    if (left->count) send(self, left->list[left->count - 1], ASK_LEAVES, 0);
    else if (table->joined && overlay_degree(self)) send(self, first_neighbor(self), ASK_LEAVES, 0);
    else if (table->joined) join(self);
}

/* Asks another node in the same table row for a replacement of the failed node. */
static void repair_entry(Node *self, NodeId node)
{
    const PastryConfig *config = overlay_config(self);
    const PastryTable *table = overlay_state(self);
    uint64_t id = identifiers_of(self, node);
    uint32_t row = pastry_digits_shared(config, identifiers_own(self), id), digits = 1u << config->digit_bits;
    uint32_t digit = pastry_digit(config, id, row), first = (uint32_t)random_below(overlay_random(self), digits);
    for (uint32_t i = 0; i < digits; i++) {
        NodeId other = pastry_entry(config, table, row, (first + i) % digits);
        if (other == NODE_NONE) continue;
        send(self, other, ASK_ENTRY, (uint64_t)row << 32 | digit);
        return;
    }
}

/* Removes a failed node and asks other nodes for replacements.  If the lost message was part of a join, tries again. */
static void unreachable(Node *self, NodeId to, const Message *message)
{
    const PastryTable *table = overlay_state(self);
    bool was_leaf[2], was_entry = pastry_remove(self, to, was_leaf);
    for (int s = 0; s < 2; s++)
        if (was_leaf[s]) repair_leaves(self, s);
    if (was_entry) repair_entry(self, to);
    if (overlay_carried(message)) return;
    if (!table->joined && (to == table->contact || message->kind == ASK_LEAVES)) join(self);
    else if (message->kind == JOIN) join_on(self, node_id(self), message);
}

static void timer(Node *self, uint32_t tag)
{
    const PastryConfig *config = overlay_config(self);
    PastryTable *table = overlay_state(self);
    NodeId list[PASTRY_LEAVES];
    if (tag == TICK_JOIN) {
        if (!table->joined) join(self);
        return;
    }
    memset(table->failed, 0xff, sizeof table->failed);
    uint32_t count = table->joined ? pastry_leaves(table, list) : 0;
    uint32_t asked = count ? (uint32_t)random_below(overlay_random(self), count) : 0;
    for (uint32_t i = 0; i < count; i++) send(self, list[i], i == asked ? ASK_LEAVES : PROBE, 0);
    if (!count && table->joined && config->leaf_set) join(self);
    overlay_after(self, config->keep_alive, TICK_KEEP_ALIVE);
}

/* Announces this node again to all that it knows. */
static void resume(Node *self, SimTime absence)
{
    if (((const PastryTable *)overlay_state(self))->joined && overlay_degree(self))
        join_end(self);
    else
        join(self);
}

static void start(Node *self)
{
    const PastryConfig *config = overlay_config(self);
    PastryTable *table = overlay_state(self);
    uint32_t at;
    table->sides[0].list = (NodeId *)(table + 1);
    table->sides[1].list = table->sides[0].list + config->leaf_set / 2;
    table->row_bytes = (uint32_t)sizeof(NodeId) << config->digit_bits;
    memset(table->failed, 0xff, sizeof table->failed);
    table->contact = NODE_NONE;
    if (identifiers_ready(self, node_id(self), &at)) pastry_ready(self, at);
    else join(self);
    overlay_after_random(self, config->keep_alive, TICK_KEEP_ALIVE);
    overlay_on_resume(self, resume);
}

static void stop(Node *self)
{
    PastryTable *table = overlay_state(self);
    g_clear_pointer(&table->entries, g_free);
    table->rows = 0;
}

/* Prefetches the leaf set and the routing table.  Pastry's own messages usually need only the last rows. */
static unsigned fetch(const Upcoming *event)
{
    enum { LAST_ROWS = 2, BYTES_MOST = 8 * CACHE_LINE };
    const PastryTable *table = event->state;
    memory_fetch(table, sizeof *table + 2 * MIN(table->sides[0].count, 8) * sizeof(NodeId));
    if (!event->message) return FETCH_SENDS | FETCH_RANDOM;
    uint32_t rows = overlay_carried(event->message) ? table->rows : MIN(table->rows, LAST_ROWS);
    size_t skipped = (size_t)(table->rows - rows) * table->row_bytes;
    if (rows) memory_fetch((const char *)table->entries + skipped, MIN(rows * table->row_bytes, BYTES_MOST));
    return event->message->kind == PROBE || event->message->kind == LEAVES ? 0 : FETCH_SENDS;
}

static size_t list_size(const void *config) { return ((const PastryConfig *)config)->leaf_set * sizeof(NodeId); }

static void check(void *data, const Keys *keys)
{
    const PastryConfig *config = data;
    if (config->leaf_set % 2)
        keys_fault(keys, "leaf-set", "%u is odd, but half of the leaves are on each side; use an even number",
                   config->leaf_set);
}

static double control(const void *data, double nodes, double seconds)
{
    const PastryConfig *config = data;
    return (config->leaf_set + 1) * seconds * SIM_S / (double)config->keep_alive;
}

/* Estimates the memory of the used rows of the routing table. */
static double heap(const void *data, double nodes)
{
    const PastryConfig *config = data;
    return (1 + log2(nodes + 1) / config->digit_bits) * (sizeof(NodeId) << config->digit_bits);
}

static const LiveOverlay live = {
    .state_size = sizeof(PastryTable), .list_size = list_size, .control = control, .heap = heap, .connected = true,
    .shared_size = sizeof(Identifiers), .prepare = identifiers_prepare,
    .release = identifiers_release, .start = start, .receive = receive, .timer = timer, .unreachable = unreachable,
    .stop = stop, .fetch = fetch, .route = pastry_route, .key = identifiers_key,
};

static double degree(const void *config, double nodes)
{
    uint32_t bits = ((const PastryConfig *)config)->digit_bits;
    return 4 + ((1 << bits) - 1) * log2(nodes + 1) / bits;
}

const Overlay overlay_pastry = {
    .variant = {
        .name = "pastry",
        .summary = "prefix routing over leaf sets and tables of nearby nodes; routes by key",
        .source = "A. Rowstron, P. Druschel, Middleware 2001",
        .omits = "the neighborhood set; the periodic exchange of routing table rows; the search by IP multicast with "
                 "which the paper joins separated rings",
        .note = "rings that a long partition has separated can stay apart.  Banyan's own rules: a node "
                "that has lost all others joins again, and if no ring is left, one node founds a new one",
        .params = params, .config_size = sizeof(PastryConfig), .check = check,
    },
    .live = &live, .degree = degree,
};

KIND_PHRASE(overlay_pastry, "Pastry" GLOSS(": each hop leads to a node whose identifier is closer to the destination"))

MESSAGE_KINDS(overlay_pastry,
    { JOIN, "join" },
    { ROWS, "rows" },
    { ASK_LEAVES, "ask-leaf-set" },
    { LEAVES, "leaf-set" },
    { ARRIVED, "arrived" },
    { PROBE, "probe" },
    { ASK_ENTRY, "ask-entry" },
    { ENTRY, "entry" },
    { ASK_ROW, "ask-row" },
    { ASK_JOINING, "ask-joining" },
    { JOINING, "joining" })

/* If all nodes join at one instant, a flood is still slower a minute later. */
KIND_TRAITS(overlay_pastry, { TRAIT_JOINS_IN_TURN, "begin = join" })
