/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/messages/log.h"

#include <stdlib.h>

#include "core/compare.h"
#include "core/random.h"
#include "world/changes.h"
#include "world/modules.h"
#include "world/observe/messages/names.h"
#include "world/observe/remark/remarks.h"
#include "world/origin.h"
#include "world/publications.h"

enum {
    MAX_ROWS = 200000,
    MAX_LANDMARKS = 20000, /* on each side of the failure */
    WINDOW_ROWS = MAX_ROWS - 2 * MAX_LANDMARKS,
    ROWS_BEFORE_FAILURE = WINDOW_ROWS / 4, /* what remains of a window that fills up before the failure */
};

typedef enum { FATE_IN_FLIGHT, FATE_ARRIVED, FATE_LOST, FATE_UNSENT } Fate;

typedef struct {
    uint64_t serial; /* the first member, because compare_u64() reads it */
    SimTime sent, ended;
    NodeId from, to;
    uint32_t slot, publication, size;
    Fate fate;
    bool is_landmark;
} LoggedMessage;

typedef struct MessageLog {
    GArray *rows;    /* array of LoggedMessage, by ascending serial */
    uint64_t serial; /* of the latest row */
    /* Maps fingerprint_of() to a GQueue with the serials of such messages in flight, oldest first.  A message
     * without a row has the serial 0. */
    GHashTable *in_flight;

    SimTime failure;          /* time of the first failure; -1: there is none */
    uint64_t *failed, *near;  /* one bit per node: the failure hits it; it has exchanged messages with such a node */
    GHashTable *landmarks[2]; /* sets of route_hash(), before and after the failure */

    guint window_rows, rows_before;        /* rows that are no landmarks; those of them before the failure */
    SimTime complete_from, complete_until; /* no message is missing in between; -1: the start or end of the run */
} MessageLog;

static LoggedMessage *row_at(const MessageLog *log, guint i)
{
    return &g_array_index(log->rows, LoggedMessage, i);
}

static uint64_t route_hash(NodeId from, NodeId to, const Message *message)
{
    return random_hash(random_hash((uint64_t)from << 32 | to) + message_slot(message));
}

/* ---- which messages get a row ---- */

/* Returns true if the message becomes a landmark. */
static bool landmark_add(World *world, const Hop *hop, const Message *message)
{
    MessageLog *log = world->observers.message_log;
    if (bit_get(log->failed, hop->from) || bit_get(log->failed, hop->to)) {
        bit_set(log->near, hop->from);
        bit_set(log->near, hop->to);
    }

    GHashTable *known = log->landmarks[world->now >= log->failure];
    bool is_near = bit_get(log->near, hop->from) || bit_get(log->near, hop->to);
    if (!is_near || g_hash_table_size(known) >= MAX_LANDMARKS)
        return false;

    /* The first message after a restart is a landmark of its own. */
    uint64_t key = route_hash(hop->from, hop->to, message) + bit_get(world->up, hop->to);
    return g_hash_table_add(known, GSIZE_TO_POINTER(key));
}

/* Removes the oldest rows of the window, until ROWS_BEFORE_FAILURE rows precede the failure. */
static void window_advance(MessageLog *log)
{
    guint kept = 0;
    for (guint i = 0; i < log->rows->len; i++) {
        if (row_at(log, i)->is_landmark || log->rows_before <= ROWS_BEFORE_FAILURE) {
            *row_at(log, kept++) = *row_at(log, i);
            continue;
        }

        log->complete_from = row_at(log, i)->sent;
        log->rows_before--;
        log->window_rows--;
    }
    g_array_set_size(log->rows, kept);
}

/* Takes one place in the window.  Returns false if the window has ended. */
static bool window_add(MessageLog *log, SimTime now)
{
    guint capacity = log->failure < 0 ? MAX_ROWS : WINDOW_ROWS;
    if (log->window_rows == capacity && log->rows_before > ROWS_BEFORE_FAILURE)
        window_advance(log);

    if (log->window_rows == capacity) {
        if (log->complete_until < 0)
            log->complete_until = now;
        return false;
    }

    log->window_rows++;
    log->rows_before += now < log->failure;
    return true;
}

/* Returns the serial of the new row; 0 if the message gets none. */
static uint64_t row_add(World *world, const Hop *hop, const Message *message)
{
    if (world_is_settling(world))
        return 0;

    MessageLog *log = world->observers.message_log;
    bool is_landmark = landmark_add(world, hop, message);
    if (!is_landmark && !window_add(log, world->now))
        return 0;

    LoggedMessage row = {
        .serial = ++log->serial,
        .sent = world->now,
        .ended = -1,
        .from = hop->from,
        .to = hop->to,
        .slot = message_slot(message),
        .publication = message->publication,
        .size = message->size,
        .is_landmark = is_landmark,
    };
    g_array_append_val(log->rows, row);
    return row.serial;
}

/* ---- the fate of each message ---- */

/* Copies share their body and have no identity, so they are recognized by this hash. */
static uint64_t fingerprint_of(NodeId from, NodeId to, const Message *message)
{
    uint64_t hash = random_hash(route_hash(from, to, message) + message->word);
    hash = random_hash(hash + ((uint64_t)message->publication << 32 | message->size));
    hash = random_hash(hash + message->hops);

    const uint8_t *bytes = message->data;
    for (uint32_t i = 0; bytes && i < message->data_size; i++)
        hash = (hash ^ bytes[i]) * UINT64_C(0x100000001b3); /* FNV-1a */
    return hash;
}

void message_log_sent(World *world, const Hop *hop, const Message *message)
{
    GHashTable *in_flight = world->observers.message_log->in_flight;
    gpointer fingerprint = GSIZE_TO_POINTER(fingerprint_of(hop->from, hop->to, message));
    GQueue *equal = g_hash_table_lookup(in_flight, fingerprint);
    if (!equal) {
        equal = g_queue_new();
        g_hash_table_insert(in_flight, fingerprint, equal);
    }
    g_queue_push_tail(equal, GSIZE_TO_POINTER(row_add(world, hop, message)));
}

/* Of several equal messages, the oldest ends at the receiver, and the newest at the sender. */
static void flight_end(World *world, uint64_t fingerprint, Fate fate, bool at_receiver)
{
    MessageLog *log = world->observers.message_log;
    GQueue *equal = g_hash_table_lookup(log->in_flight, GSIZE_TO_POINTER(fingerprint));
    if (!equal)
        return;

    uint64_t serial = GPOINTER_TO_SIZE((at_receiver ? g_queue_pop_head : g_queue_pop_tail)(equal));
    if (g_queue_is_empty(equal))
        g_hash_table_remove(log->in_flight, GSIZE_TO_POINTER(fingerprint));

    LoggedMessage *row = serial ? bsearch(&serial, log->rows->data, log->rows->len, sizeof *row, compare_u64) : NULL;
    if (row) {
        row->fate = fate;
        row->ended = world->now;
    }
}

void message_log_reached(World *world, NodeId from, NodeId to, const Message *message)
{
    bool drop_follows = !bit_get(world->up, to) || (message->flags & MESSAGE_ROUTED && message->hops > HOPS_MOST);
    if (!drop_follows && !(message->flags & MESSAGE_RESET))
        flight_end(world, fingerprint_of(from, to, message), FATE_ARRIVED, true);
}

void message_log_dropped(World *world, const Drop *drop)
{
    Fate fate = drop->reason == DROP_WITHHELD ? FATE_UNSENT : FATE_LOST;
    if (!drop->resent)
        flight_end(world, fingerprint_of(drop->from, drop->to, drop->message), fate, drop->reason == DROP_NODE_DOWN);
}

void message_log_cancelled(World *world, const Hop *hop, const Message *message)
{
    flight_end(world, fingerprint_of(hop->from, hop->to, message), FATE_UNSENT, false);
}

/* ---- the table ---- */

/* Returns a text of the result, such as "IHAVE #3"; NULL if the message is about no single publication. */
static const char *label_of(World *world, const LoggedMessage *row)
{
    if (row->publication == PUBLICATION_NONE)
        return NULL;

    uint32_t block = world->publications[row->publication].block;
    uint32_t number = block ? block - 1 : row->publication;
    g_autofree char *label = g_strdup_printf("%s #%u", slot_kind_name(world, row->slot), number);
    return result_text(world->result, label);
}

static void remark_limit(World *world)
{
    const MessageLog *log = world->observers.message_log;
    if (log->complete_from < 0 && log->complete_until < 0)
        return;

    SimTime from = MAX(log->complete_from, world_origin(world));
    SimTime until = log->complete_until < 0 ? world->end : log->complete_until;
    run_remark(world, REMARK_SEQUENCE_LIMIT,
               "[record] sequence stores at most %d,000 messages, and is complete only from %.5g s to %.5g s; to "
               "record all, use fewer nodes or a shorter run",
               MAX_ROWS / 1000, scenario_seconds(world, from), scenario_seconds(world, until));
}

void message_log_report(World *world)
{
    static const char *const fates[] = { "under-way", "arrived", "lost" };
    const MessageLog *log = world->observers.message_log;

    FOR_ITEMS (const LoggedMessage, row, log->rows) {
        if (row->fate == FATE_UNSENT)
            continue;

        PacketRow packet = {
            .model = slot_layer_name(world, row->slot),
            .kind = slot_kind_name(world, row->slot),
            .label = label_of(world, row),
            .sender = row->from,
            .receiver = row->to,
            .bytes = row->size,
            .fate = result_text(world->result, fates[row->fate]),
            .sent = scenario_time(world, row->sent),
            .ended = scenario_time_or_none(world, row->ended),
        };
        g_array_append_val(world->result->packets, packet);
    }

    remark_limit(world);
}

/* ---- the module ---- */

static bool counts_as_failure(const World *world, const Change *change)
{
    return !change->up && record_of_change(world, change)->counts;
}

/* A failure at time 0 counts only if no other follows: it is often just the initial state of the network. */
static void find_first_failure(const World *world, MessageLog *log)
{
    FOR_CHANGES (change, world)
        if (log->failure <= world_origin(world) && counts_as_failure(world, change))
            log->failure = change->time;

    FOR_CHANGES (change, world)
        if (counts_as_failure(world, change) && change->time == log->failure && change->node != NODE_NONE)
            bit_set(log->failed, change->node);
}

static void log_prepare(World *world)
{
    if (!world->recording.sequence || world->models || world->real)
        return;

    world->watched.copies = true;
    MessageLog *log = world->observers.message_log = world_new(world, MessageLog, 1);
    *log = (MessageLog){
        .rows = world_array_new(world, LoggedMessage),
        .in_flight = world_own(world, g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_queue_free)),
        .failure = -1,
        .failed = world_new(world, uint64_t, world->words),
        .near = world_new(world, uint64_t, world->words),
        .landmarks = { world_own(world, g_hash_table_new(NULL, NULL)), world_own(world, g_hash_table_new(NULL, NULL)) },
        .complete_from = -1,
        .complete_until = -1,
    };
    find_first_failure(world, log);
}

static Needs log_needs(const World *world)
{
    if (!world->observers.message_log)
        return (Needs){ 0 };

    return (Needs){ .each_hop = true,
                    .holds_arrivals = true,
                    .every_copy = true,
                    .time_order = "[record] sequence lists the messages in the order of time" };
}

const Module module_message_log = { .prepare = log_prepare, .needs = log_needs };
