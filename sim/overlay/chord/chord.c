/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chord: a ring of identifiers with successor lists and fingers.
 *
 * The position of a node on the ring is a hash of its number.  A node is responsible for the keys between its
 * predecessor and itself.  It knows its next successors and its fingers: for each power of two, the first node at least
 * this far ahead.  A node forwards a message to the known node that is nearest to the key, without passing the
 * key.  At intervals of `stabilise`, a node notifies its successor, and asks it for its predecessor and its
 * successors.  At intervals of `fix-fingers`, a node looks up one finger again.
 *
 * With `begin = join`, a scenario should let the nodes join at different times.  If all join at once, Chord needs one
 * round per node until the ring is in order.
 *
 * If `virtual` is above 1, a node has several positions on the ring (virtual nodes).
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

#include "core/facts.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "overlay/built_in.h"
#include "overlay/chord/chord_table.h"

enum { FIND, FOUND, ASK, LIST, NOTIFY, HINT, PROBE, ASK_JOINING, JOINING }; /* kinds of message */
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

KEY_FACTS(params, { "stabilise fix-fingers", KEY_PERIOD, NULL })

/* Content of a FIND message.  `tag` is the index of the finger that `origin` looks for, or TAG_JOIN. */
typedef struct { uint64_t key; Spot origin; uint32_t tag; } Find;

static void receive(Node *self, NodeId sender, const Message *message);

/* The upper half of a message's `word` tells which virtual node of the sender sent the message, and which virtual node
 * of the receiver gets it. */
static uint32_t sender_of(const Message *message) { return (uint32_t)(message->word >> 48); }
static uint32_t receiver_of(const Message *message) { return (uint16_t)(message->word >> 32); }

/* Sends a message to a virtual node.  If the virtual node belongs to this node, processes the message immediately. */
static void transmit(Node *self, const ChordTable *table, Spot to, Message message)
{
    uint32_t each = chord_each(self);
    message.word = (uint64_t)(table->owner % each) << 48 | (uint64_t)(to % each) << 32 | (uint32_t)message.word;
    if (to / each != node_id(self)) {
        overlay_send_connected(self, to / each, &message);
        return;
    }
    message.hops++;
    receive(self, node_id(self), &message);
}

static void send(Node *self, const ChordTable *table, Spot to, uint8_t kind, uint32_t word)
{
    if (to != table->owner) transmit(self, table, to, message_list(kind, word, MESSAGE_BYTES + ENTRY_BYTES, NULL, 0));
}

static bool is_failed(const Node *self, const ChordTable *table, Spot spot)
{
    return node_find(table->failed, CHORD_FAILED, spot / chord_each(self)) < CHORD_FAILED;
}

static void find_send(Node *self, const ChordTable *table, Spot to, uint64_t key, uint32_t tag)
{
    Find find = { key, table->owner, tag };
    transmit(self, table, to, message_list(FIND, 0, MESSAGE_BYTES + KEY_BYTES + ENTRY_BYTES, &find, sizeof find));
}

/* Returns a timer tag.  It contains the kind of the timer, and which virtual node of this node uses it. */
static uint32_t tag_of(uint32_t tick, uint32_t which) { return which * TICKS + tick; }

static void join(Node *self, ChordTable *table)
{
    uint32_t each = chord_each(self), which = table->owner % each;
    if (table->joined) table->attempts = (JoinAttempts){ 0 };
    JoinStep step = which ? JOIN_FIRST : join_attempt(self, &table->attempts);
    NodeId contact = step == JOIN_FOUND_RING ? NODE_NONE : overlay_contact(self);
    if (contact == NODE_NONE && which) contact = node_id(self);     /* no other node is up: join through this node */
    table->contact = contact == NODE_NONE ? NODE_NONE : contact * each;
    table->joined = contact == NODE_NONE;
    if (table->joined) return;
    overlay_cancel(self, table->joining);
    table->joining = overlay_after(self, join_again, tag_of(TICK_JOIN, which));
    find_send(self, table, table->contact, identifiers_of(self, table->owner), TAG_JOIN);
    if (step == JOIN_AND_ASK) send(self, table, table->contact, ASK_JOINING, 0);
}

/* Looks up the next finger.  Fingers that do not reach beyond the first successor stay empty. */
static void fix_finger(Node *self, ChordTable *table)
{
    if (!table->joined || !table->successor_count) return;
    uint64_t first = chord_ahead(self, table, table->successors[0]);
    while (table->next_finger < CHORD_BITS && 1ull << table->next_finger <= first)
        table->fingers[table->next_finger++] = NODE_NONE;
    if (table->next_finger >= CHORD_BITS) {
        table->next_finger = 0, table->filling = false;
        return;
    }
    uint64_t key = identifiers_of(self, table->owner) + (1ull << table->next_finger);
    Spot next = chord_route(self, table, key);
    if (next != table->owner) find_send(self, table, next, key, table->next_finger);
    else table->fingers[table->next_finger++] = NODE_NONE;      /* no node is this far ahead */
}

/* Stores `spot`, the result of a lookup, as finger number `tag`.  If it is far enough ahead, it also becomes the
 * following fingers. */
static void found_finger(Node *self, ChordTable *table, Spot spot, uint32_t tag)
{
    uint64_t at = chord_ahead(self, table, spot);
    if (is_failed(self, table, spot)) return;
    uint32_t i = tag;
    for (; i < CHORD_BITS && at >= 1ull << i; i++) table->fingers[i] = spot;
    for (; spot == table->owner && i < CHORD_BITS; i++) table->fingers[i] = NODE_NONE;
    table->next_finger = MAX(i, tag + 1);
    chord_neighbors_update(self);
    if (table->filling) fix_finger(self, table);
}

static void found(Node *self, ChordTable *table, Spot spot, uint32_t tag)
{
    if (tag != TAG_JOIN) found_finger(self, table, spot, tag);
    else if (!table->joined) send(self, table, spot, ASK, 0);
}

/* Answers a lookup, or forwards it towards its key. */
static void find_on(Node *self, ChordTable *table, Spot from, const Message *message)
{
    Find find;
    memcpy(&find, message->data, sizeof find);
    Spot me = table->owner, next = chord_route(self, table, find.key);
    /* If a joining node gets its own lookup back, it has restarted, and its predecessor `from` has not noticed the
     * restart yet.  So it asks `from` for its successor list. */
    if (find.origin == me && find.tag == TAG_JOIN) {
        if (!table->joined) send(self, table, from, ASK, 0);
    } else if (next == me) {
        if (find.origin == me) found(self, table, me, find.tag);
        else send(self, table, find.origin, FOUND, find.tag);
    } else if (message->hops < HOPS_MOST) {
        transmit(self, table, next, *message);
    }
}

/* Updates the successor list with the answer of `from`; `list` starts with the predecessor of `from`. */
static void receive_list(Node *self, ChordTable *table, Spot from, const Spot *list, uint32_t count)
{
    Spot merged[CHORD_LIST];
    uint32_t merged_count = 0;
    bool joiner = !table->joined;
    chord_insert(self, table, merged, &merged_count, from);
    for (uint32_t i = 0; i < count; i++) {
        if (list[i] == NODE_NONE || is_failed(self, table, list[i])) continue;
        if (i > 0 || chord_ahead(self, table, list[i]) < chord_ahead(self, table, from))
            chord_insert(self, table, merged, &merged_count, list[i]);
    }
    if (!joiner && table->successor_count &&
        chord_ahead(self, table, table->successors[0]) < chord_ahead(self, table, merged[0])) return;
    memcpy(table->successors, merged, merged_count * sizeof *merged);
    table->successor_count = merged_count;
    table->joined = true;
    if (merged[0] != from) send(self, table, merged[0], ASK, 0);
    send(self, table, merged[0], NOTIFY, 0);
    chord_neighbors_update(self);
    if (!joiner) return;
    table->next_finger = 0, table->filling = true;
    fix_finger(self, table);
}

static void send_list(Node *self, const ChordTable *table, Spot to)
{
    Spot list[CHORD_LIST] = { table->predecessor };
    uint32_t count = 1 + table->successor_count;
    if (!table->joined) return;
    memcpy(list + 1, table->successors, table->successor_count * sizeof *list);
    transmit(self, table, to, message_list(LIST, 0, MESSAGE_BYTES + ENTRY_BYTES * count, list, count * sizeof *list));
}

/* Makes a virtual node the first successor if it is closer than the current one. */
static void take_successor(Node *self, ChordTable *table, Spot spot)
{
    uint64_t ahead = chord_ahead(self, table, spot);
    if (!table->joined || (table->successor_count && ahead >= chord_ahead(self, table, table->successors[0]))) return;
    chord_insert(self, table, table->successors, &table->successor_count, spot);
    send(self, table, spot, ASK, 0);
    chord_neighbors_update(self);
}

static void receive_notify(Node *self, ChordTable *table, Spot from)
{
    Spot old = table->predecessor;
    if (old == from) return;
    if (old != NODE_NONE && chord_ahead(self, table, from) < chord_ahead(self, table, old)) {
        table->notifier = from;
        send(self, table, old, PROBE, 0);
        return;
    }
    table->predecessor = from;
    if (old != NODE_NONE) send(self, table, old, HINT, from);
    if (!table->successor_count) take_successor(self, table, from);
    chord_neighbors_update(self);
}

static void receive(Node *self, NodeId sender, const Message *message)
{
    Spot from = sender * chord_each(self) + sender_of(message);
    ChordTable *table = chord_table(self, receiver_of(message));
    switch (message->kind) {
    case FIND: find_on(self, table, from, message); break;
    case FOUND: found(self, table, from, (uint32_t)message->word); break;
    case ASK: send_list(self, table, from); break;
    case LIST: receive_list(self, table, from, message->data, message->data_size / sizeof(Spot)); break;
    case NOTIFY: receive_notify(self, table, from); break;
    case ASK_JOINING: if (!table->joined) send(self, table, from, JOINING, 0); break;
    case JOINING: table->attempts.contact_joins = true; break;
    case HINT: take_successor(self, table, (Spot)message->word); break;
    }
}

/* Removes a failed node.  If it was the first successor, asks the next one for its successors. */
static void forget(Node *self, ChordTable *table, NodeId node)
{
    Spot first = table->successor_count ? table->successors[0] : NODE_NONE;
    chord_remove(self, table, node);
    bool was_first = first != NODE_NONE && first / chord_each(self) == node;
    if (!table->successor_count && table->joined) join(self, table);
    else if (was_first && table->successor_count) send(self, table, table->successors[0], ASK, 0);
}

/* The virtual nodes of a node that has lost all others would form a ring of their own. */
static void rejoin_all(Node *self)
{
    for (uint32_t i = 0; i < chord_each(self); i++) {
        ChordTable *table = chord_table(self, i);
        if (!table->joined || !table->successor_count)
            continue;

        table->successor_count = 0;
        table->predecessor = table->notifier = NODE_NONE;
        memset(table->fingers, 0xff, sizeof table->fingers);
        join(self, table);
    }
}

/* Removes a failed node that a message did not reach.  If the message is a lookup, sends it on another route. */
static void unreachable(Node *self, NodeId to, const Message *message)
{
    uint32_t each = chord_each(self);
    for (uint32_t i = 0; i < each; i++) forget(self, chord_table(self, i), to);
    if (!overlay_degree(self) && each > 1 && overlay_contact(self) != NODE_NONE) rejoin_all(self);
    if (overlay_carried(message) || message->kind != FIND) return;
    ChordTable *table = chord_table(self, sender_of(message));
    if (table->joined) find_on(self, table, table->owner, message);
    else if (table->contact != NODE_NONE && to == table->contact / each) join(self, table);
}

static SimTime period(Node *self, SimTime mean)
{
    return mean / 2 + (SimTime)random_below(overlay_random(self), (uint64_t)mean);
}

static void timer(Node *self, uint32_t tag)
{
    const ChordConfig *config = overlay_config(self);
    ChordTable *table = chord_table(self, tag / TICKS);
    if (tag % TICKS == TICK_JOIN) {
        if (!table->joined) join(self, table);
    } else if (tag % TICKS == TICK_FIX) {
        fix_finger(self, table);
        overlay_after(self, period(self, config->fix_fingers), tag);
    } else {
        memset(table->failed, 0xff, sizeof table->failed);
        if (table->joined && table->successor_count) send(self, table, table->successors[0], ASK, 0);
        if (table->predecessor != NODE_NONE) send(self, table, table->predecessor, PROBE, 0);
        overlay_after(self, period(self, config->stabilise), tag);
    }
}

/* Stabilizes at once, so that the ring learns of this node again. */
static void resume(Node *self, SimTime absence)
{
    for (uint32_t i = 0; i < chord_each(self); i++) {
        ChordTable *table = chord_table(self, i);
        if (table->joined && table->successor_count)
            send(self, table, table->successors[0], ASK, 0);
        else
            join(self, table);
    }
}

static void start(Node *self)
{
    const ChordConfig *config = overlay_config(self);
    ChordNode *node = overlay_state(self);
    uint32_t each = chord_each(self);
    if (each > 1) node->others = g_new0(ChordTable, each - 1);
    for (uint32_t i = 0; i < each; i++) {
        ChordTable *table = chord_table(self, i);
        table->owner = node_id(self) * each + i;
        table->successors = g_new(Spot, config->successors + 1);
        memset(table->fingers, 0xff, sizeof table->fingers);
        memset(table->failed, 0xff, sizeof table->failed);
        table->predecessor = table->notifier = table->contact = NODE_NONE;
    }
    for (uint32_t i = 0; i < each; i++) {
        ChordTable *table = chord_table(self, i);
        uint32_t index;
        if (identifiers_ready(self, table->owner, &index)) chord_ready(self, table, index);
        else join(self, table);
        overlay_after_random(self, config->stabilise, tag_of(TICK_STABILISE, i));
        overlay_after_random(self, config->fix_fingers, tag_of(TICK_FIX, i));
    }
    overlay_on_resume(self, resume);
    chord_neighbors_update(self);
}

static void stop(Node *self)
{
    ChordNode *node = overlay_state(self);
    for (uint32_t i = 0; i < chord_each(self); i++) g_free(chord_table(self, i)->successors);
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
        .note = "as in the paper, rings that a long partition has separated do not merge.  Banyan's own rules: a node "
                "that has lost all others joins again, and if no ring is left, one node founds a new one",
        .params = params, .config_size = sizeof(ChordConfig),
    },
    .live = &live, .degree = degree, .fits = fits,
};

KIND_PHRASE(overlay_chord, "Chord" GLOSS(": the nodes form a ring, with shortcuts across it"))
KEY_CONTRASTS(params, { "stabilise", "a node stabilises every {stabilise*0.5..1.5} (random)", NULL },
              { "fix-fingers", "a node looks up a finger every {fix-fingers*0.5..1.5} (random)", NULL })

MESSAGE_KINDS(overlay_chord,
    { FIND, "find-successor" },
    { FOUND, "successor" },
    { ASK, "stabilize" },
    { LIST, "successor-list" },
    { NOTIFY, "notify" },
    { HINT, "hint" },
    { PROBE, "probe" },
    { ASK_JOINING, "ask-joining" },
    { JOINING, "joining" })
