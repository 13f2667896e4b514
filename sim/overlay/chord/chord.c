/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chord: a ring of identifiers with successor lists and fingers.
 *
 * The position of a node on the ring is a hash of its number.  A node is responsible for the keys between its
 * predecessor and itself.  It knows its next successors and its fingers: for each power of two, the first node at least
 * this far ahead.  A message goes to the last known node before its key.  At intervals of `stabilise`, a node
 * notifies its successor, and asks it for its predecessor and its successors.  At intervals of `fix-fingers`, a node
 * looks up one finger again.
 *
 * If `begin` is join, let the nodes join at different times.  If all nodes join at once, Chord needs one round per node
 * until the ring is in order.  If `virtual` is above 1, a node has several positions on the ring and a table for each.
 *
 * All messages use connections.  A message that cannot reach a failed node returns to its sender and takes another
 * route.
 *
 * Not in the paper: a node with a new predecessor notifies the old one.  If another node claims to be the new
 * predecessor, a node immediately probes the old one.  A joining node looks up all its fingers without pauses.
 *
 * Source: I. Stoica, R. Morris, D. Karger, M. F. Kaashoek, H. Balakrishnan, "Chord: a scalable peer-to-peer lookup
 * service for Internet applications", SIGCOMM 2001. */
#include <math.h>
#include <string.h>

#include "overlay/chord/chord_table.h"

enum { FIND, FOUND, ASK, LIST, NOTIFY, HINT, PROBE };               /* kinds of message */
enum { TICK_STABILISE, TICK_FIX, TICK_JOIN, TICKS };                /* timers */
enum { TAG_JOIN = CHORD_BITS, HOPS_MOST = 255 };
enum { MESSAGE_BYTES = 20, KEY_BYTES = 8, ENTRY_BYTES = 6 };

static const Param params[] = {
    { "successors", PARAM_COUNT, offsetof(ChordConfig, successors), "16", 1, 128,
      "length of the successor list", NULL },
    { "virtual", PARAM_COUNT, offsetof(ChordConfig, identifiers.each), "1", 1, CHORD_SPOTS,
      "number of positions on the ring for each node (virtual nodes)", NULL },
    { "stabilise", PARAM_DURATION, offsetof(ChordConfig, stabilise), "30 s", 1, 9e17,
      "mean time between two stabilisations of a node; uniform between 0.5 and 1.5 times this value", NULL },
    { "fix-fingers", PARAM_DURATION, offsetof(ChordConfig, fix_fingers), "30 s", 1, 9e17,
      "mean time between two finger lookups of a node; uniform between 0.5 and 1.5 times this value", NULL },
    IDENTIFIERS_PARAMS,
    PARAM_END
};

/* Content of a FIND message.  `tag` is the index of the finger that `origin` looks for, or TAG_JOIN. */
typedef struct { uint64_t key; Spot origin; uint32_t tag; } Find;

static void receive(Node *self, NodeId sender, const Message *message);

/* A node can have several positions on the ring.  The upper half of a message's `word` tells which position of the
 * sender and which position of the receiver are meant. */
static uint32_t sender_of(const Message *message) { return (uint32_t)(message->word >> 48); }
static uint32_t receiver_of(const Message *message) { return (uint16_t)(message->word >> 32); }

/* Sends a message to a position.  If this position belongs to this node, processes the message immediately. */
static void hand(Node *self, Spot to, Message message)
{
    ChordNode *node = overlay_state(self);
    uint32_t each = chord_each(self);
    message.word = (uint64_t)node->at << 48 | (uint64_t)(to % each) << 32 | (uint32_t)message.word;
    if (to / each != node_id(self)) {
        overlay_send_connected(self, to / each, &message);
        return;
    }
    message.hops++;
    receive(self, node_id(self), &message);
    node->at = sender_of(&message);
}

static void send(Node *self, Spot to, uint8_t kind, uint32_t word)
{
    if (to != chord_spot(self)) hand(self, to, message_list(kind, word, MESSAGE_BYTES + ENTRY_BYTES, NULL, 0));
}

static void find_send(Node *self, Spot to, uint64_t key, uint32_t tag)
{
    Find find = { key, chord_spot(self), tag };
    hand(self, to, message_list(FIND, 0, MESSAGE_BYTES + KEY_BYTES + ENTRY_BYTES, &find, sizeof find));
}

/* Returns a timer tag.  It contains the kind of the timer, and which of this node's positions on the ring uses it. */
static uint32_t tag_of(uint32_t tick, uint32_t which) { return which * TICKS + tick; }

static void join(Node *self)
{
    ChordTable *table = chord_table(self);
    uint32_t each = chord_each(self), which = chord_spot(self) % each;
    NodeId contact = overlay_contact(self);
    if (contact == NODE_NONE && which) contact = node_id(self);     /* no other node is up: join through this node */
    table->contact = contact == NODE_NONE ? NODE_NONE : contact * each;
    table->joined = contact == NODE_NONE;
    if (table->joined) return;
    overlay_cancel(self, table->joining);
    table->joining = overlay_after(self, join_again, tag_of(TICK_JOIN, which));
    find_send(self, table->contact, chord_own(self), TAG_JOIN);
}

/* Looks up finger number table->finger.  Fingers that do not reach beyond the first successor stay empty. */
static void fix_finger(Node *self)
{
    ChordTable *table = chord_table(self);
    if (!table->joined || !table->successor_count) return;
    uint64_t first = chord_ahead(self, table->successors[0]);
    while (table->finger < CHORD_BITS && 1ull << table->finger <= first) table->fingers[table->finger++] = NODE_NONE;
    if (table->finger >= CHORD_BITS) {
        table->finger = 0, table->filling = false;
        return;
    }
    uint64_t key = chord_own(self) + (1ull << table->finger);
    Spot next = chord_route(self, key);
    if (next != chord_spot(self)) find_send(self, next, key, table->finger);
    else table->fingers[table->finger++] = NODE_NONE;           /* no node is this far ahead */
}

/* Stores the result of a lookup as finger number `tag`.  If `spot` is far enough ahead, it is also stored in the
 * following fingers. */
static void found_finger(Node *self, Spot spot, uint32_t tag)
{
    ChordTable *table = chord_table(self);
    uint64_t at = chord_ahead(self, spot);
    if (chord_is_failed(self, spot)) return;
    uint32_t i = tag;
    for (; i < CHORD_BITS && at >= 1ull << i; i++) table->fingers[i] = spot;
    for (; spot == chord_spot(self) && i < CHORD_BITS; i++) table->fingers[i] = NODE_NONE;
    table->finger = MAX(i, tag + 1);
    chord_neighbors_update(self);
    if (table->filling) fix_finger(self);
}

static void found(Node *self, Spot spot, uint32_t tag)
{
    const ChordTable *table = chord_table(self);
    if (tag != TAG_JOIN) found_finger(self, spot, tag);
    else if (!table->joined) send(self, spot, ASK, 0);
}

/* Answers a lookup, or forwards it towards its key. */
static void find_on(Node *self, Spot from, const Message *message)
{
    const ChordTable *table = chord_table(self);
    Find find;
    memcpy(&find, message->data, sizeof find);
    Spot me = chord_spot(self), next = chord_route(self, find.key);
    /* If a joining node gets its own lookup back, it has restarted, and its predecessor `from` has not noticed the
     * restart yet.  So it asks `from` for its successor list. */
    if (find.origin == me && find.tag == TAG_JOIN) {
        if (!table->joined) send(self, from, ASK, 0);
    } else if (next == me) {
        if (find.origin == me) found(self, me, find.tag);
        else send(self, find.origin, FOUND, find.tag);
    } else if (message->hops < HOPS_MOST) {
        hand(self, next, *message);
    }
}

/* Updates the successor list with the answer of `from`; `list` starts with the predecessor of `from`. */
static void receive_list(Node *self, Spot from, const Spot *list, uint32_t count)
{
    const ChordConfig *config = overlay_config(self);
    ChordTable *table = chord_table(self);
    Spot merged[CHORD_LIST];
    uint32_t merged_count = 0;
    bool joiner = !table->joined;
    chord_insert(self, merged, &merged_count, config->successors, from);
    for (uint32_t i = 0; i < count; i++) {
        bool between = list[i] != NODE_NONE && (i > 0 || chord_ahead(self, list[i]) < chord_ahead(self, from));
        if (between && !chord_is_failed(self, list[i]))
            chord_insert(self, merged, &merged_count, config->successors, list[i]);
    }
    bool closer = table->successor_count && chord_ahead(self, table->successors[0]) < chord_ahead(self, merged[0]);
    if (!joiner && closer) return;
    memcpy(table->successors, merged, merged_count * sizeof *merged);
    table->successor_count = merged_count;
    table->joined = true;
    if (merged[0] != from) send(self, merged[0], ASK, 0);
    send(self, merged[0], NOTIFY, 0);
    chord_neighbors_update(self);
    if (!joiner) return;
    table->finger = 0, table->filling = true;
    fix_finger(self);
}

static void send_list(Node *self, Spot to)
{
    const ChordTable *table = chord_table(self);
    Spot list[CHORD_LIST] = { table->predecessor };
    uint32_t count = 1 + table->successor_count;
    if (!table->joined) return;
    memcpy(list + 1, table->successors, table->successor_count * sizeof *list);
    hand(self, to, message_list(LIST, 0, MESSAGE_BYTES + ENTRY_BYTES * count, list, count * sizeof *list));
}

/* Adds `spot` as first successor if it is closer than the current first successor. */
static void take_successor(Node *self, Spot spot)
{
    const ChordConfig *config = overlay_config(self);
    ChordTable *table = chord_table(self);
    if (!table->joined) return;
    if (table->successor_count && chord_ahead(self, spot) >= chord_ahead(self, table->successors[0])) return;
    chord_insert(self, table->successors, &table->successor_count, config->successors, spot);
    send(self, spot, ASK, 0);
    chord_neighbors_update(self);
}

static void receive_notify(Node *self, Spot from)
{
    ChordTable *table = chord_table(self);
    Spot old = table->predecessor;
    if (old == from) return;
    if (old != NODE_NONE && chord_ahead(self, from) < chord_ahead(self, old)) {
        table->notifier = from;
        send(self, old, PROBE, 0);
        return;
    }
    table->predecessor = from;
    if (old != NODE_NONE) send(self, old, HINT, from);
    if (!table->successor_count) take_successor(self, from);
    chord_neighbors_update(self);
}

static void receive(Node *self, NodeId sender, const Message *message)
{
    Spot from = sender * chord_each(self) + sender_of(message);
    ((ChordNode *)overlay_state(self))->at = receiver_of(message);
    switch (message->kind) {
    case FIND: find_on(self, from, message); break;
    case FOUND: found(self, from, (uint32_t)message->word); break;
    case ASK: send_list(self, from); break;
    case LIST: receive_list(self, from, message->data, message->data_size / sizeof(Spot)); break;
    case NOTIFY: receive_notify(self, from); break;
    case HINT: take_successor(self, (Spot)message->word); break;
    default: break;
    }
}

/* Removes a failed node.  If it was the first successor, asks the next one for its successors. */
static void forget(Node *self, NodeId node)
{
    const ChordTable *table = chord_table(self);
    Spot first = table->successor_count ? table->successors[0] : NODE_NONE;
    chord_remove(self, node);
    bool was_first = first != NODE_NONE && first / chord_each(self) == node;
    if (!table->successor_count && table->joined) join(self);
    else if (was_first && table->successor_count) send(self, table->successors[0], ASK, 0);
}

/* Removes a failed node that a message did not reach.  If the message is a lookup, sends it on another route. */
static void unreachable(Node *self, NodeId to, const Message *message)
{
    ChordNode *node = overlay_state(self);
    uint32_t each = chord_each(self);
    for (node->at = 0; node->at < each; node->at++) forget(self, to);
    node->at = 0;
    if (overlay_carried(message) || message->kind != FIND) return;
    node->at = sender_of(message);
    const ChordTable *table = chord_table(self);
    if (table->joined) find_on(self, chord_spot(self), message);
    else if (table->contact != NODE_NONE && to == table->contact / each) join(self);
}

static SimTime period(Node *self, SimTime mean)
{
    return mean / 2 + (SimTime)random_below(overlay_random(self), (uint64_t)mean);
}

static void timer(Node *self, uint32_t tag)
{
    const ChordConfig *config = overlay_config(self);
    ((ChordNode *)overlay_state(self))->at = tag / TICKS;
    ChordTable *table = chord_table(self);
    if (tag % TICKS == TICK_JOIN) {
        if (!table->joined) join(self);
    } else if (tag % TICKS == TICK_FIX) {
        fix_finger(self);
        overlay_after(self, period(self, config->fix_fingers), tag);
    } else {
        memset(table->failed, 0xff, sizeof table->failed);
        if (table->joined && table->successor_count) send(self, table->successors[0], ASK, 0);
        if (table->predecessor != NODE_NONE) send(self, table->predecessor, PROBE, 0);
        overlay_after(self, period(self, config->stabilise), tag);
    }
}

static void start(Node *self)
{
    const ChordConfig *config = overlay_config(self);
    ChordNode *node = overlay_state(self);
    uint32_t each = chord_each(self);
    if (each > 1) node->others = g_new0(ChordTable, each - 1);
    for (node->at = 0; node->at < each; node->at++) {
        ChordTable *table = chord_table(self);
        table->successors = g_new(Spot, config->successors + 1);
        memset(table->fingers, 0xff, sizeof table->fingers);
        memset(table->failed, 0xff, sizeof table->failed);
        table->predecessor = table->notifier = table->contact = NODE_NONE;
    }
    for (node->at = 0; node->at < each; node->at++) {
        uint32_t index;
        if (identifiers_ready(self, chord_spot(self), &index)) chord_ready(self, index);
        else join(self);
        overlay_after_random(self, config->stabilise, tag_of(TICK_STABILISE, node->at));
        overlay_after_random(self, config->fix_fingers, tag_of(TICK_FIX, node->at));
    }
    chord_neighbors_update(self);
    node->at = 0;
}

static void stop(Node *self)
{
    ChordNode *node = overlay_state(self);
    for (node->at = 0; node->at < chord_each(self); node->at++) g_free(chord_table(self)->successors);
    g_free(node->others);
}

static void fits(const void *data, uint32_t nodes, const Keys *keys)
{
    const ChordConfig *config = data;
    if ((uint64_t)nodes * config->identifiers.each >= UINT32_MAX)
        overlay_fault(keys, "virtual nodes",
                      "%u nodes with %u positions each are too many; use at most %u positions in total", nodes,
                      config->identifiers.each, UINT32_MAX - 1);
}

static double control(const void *data, double nodes, double seconds)
{
    const ChordConfig *config = data;
    return config->identifiers.each * seconds * SIM_S *
           (4 / (double)config->stabilise + 3 / (double)config->fix_fingers);
}

static const LiveOverlay live = {
    .state_size = sizeof(ChordNode), .control = control, .connected = true,
    .shared_size = sizeof(Identifiers), .prepare = identifiers_prepare, .release = identifiers_release,
    .start = start, .receive = receive, .timer = timer, .unreachable = unreachable, .stop = stop,
    .route = chord_route_node, .key = identifiers_key,
};

static double degree(const void *data, double nodes)
{
    const ChordConfig *config = data;
    return config->successors + log2(1 + nodes / config->successors);
}

const Overlay overlay_chord = {
    .variant = {
        .name = "chord",
        .summary = "a ring of identifiers with successor lists and fingers; routes by key",
        .source = "I. Stoica et al., SIGCOMM 2001",
        .omits = "data storage",
        .params = params, .config_size = sizeof(ChordConfig),
    },
    .live = &live, .degree = degree, .fits = fits,
};
