/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Nodes that withhold or delay copies.  They do so before their first queue, so such a copy occupies neither processor
 * nor uplink.  A delayed copy waits at its node: a pause delays it further, and a crash drops it. */
#include "core/compare.h"
#include "world/counters.h"
#include "world/features/sites.h"
#include "world/modules.h"
#include "world/timers.h"
#include "world/transport/connection.h"
#include "world/transport/disturbance.h"
#include "world/transport/drop.h"
#include "world/transport/pair_table.h"
#include "world/transport/resend.h"

typedef struct {
    SimTime due;
    uint64_t serial; /* orders the copies that are due together */
    Hop hop;
    uint32_t body;
    Priority priority;
} DelayedCopy;

typedef struct Delayer {
    GSequence *copies;    /* of DelayedCopy, in the order in which they leave; each has a timer */
    GHashTable *last_due; /* for each hop: when its last copy is due */
    uint64_t serial;
} Delayer;

static void withhold(World *world, const Hop *hop, const Message *message, const ActiveDisturbance *cause)
{
    /* The copy counts as sent already. */
    if (!(message->flags & MESSAGE_IPC))
        count_sent(world, hop->from, message, -1);
    site_count_sent(world, hop, message, -1);
    implied_payload_count(world, message, -1);
    if (message->flags & MESSAGE_DETECTOR && world->now >= world->warmup) {
        world->seen.detections.messages--;
        world->seen.detections.bytes -= message->size + world->scenario->network.header;
    }

    Attempt attempt = { .segments = 1, .lost = 1, .disturbance = disturbance_number(world, cause) };
    if (world->watched.copies)
        observe_sent(world, hop, message);
    if (world->watched.attempts)
        observe_attempt(world, hop, message, &attempt);
    message_dropped(world, &(Drop){ hop->from, hop->to, message, DROP_WITHHELD, .resent = false });

    if (cause->what.forwarded_only)
        batch_send_own(&(Node){ world, hop->from }, hop->to, message);
}

static gint by_due(gconstpointer a, gconstpointer b, gpointer unused)
{
    const DelayedCopy *x = a, *y = b;
    return COMPARE(x->due, y->due) ?: COMPARE(x->serial, y->serial);
}

static void hold(World *world, const Hop *hop, uint32_t body, SimTime delay)
{
    Delayer *delayer = world->disturbances->delayers[hop->from];
    if (!delayer) {
        delayer = world->disturbances->delayers[hop->from] = world_new(world, Delayer, 1);
        delayer->copies = world_own_with(world, g_sequence_new(g_free), (GDestroyNotify)g_sequence_free);
        delayer->last_due = world_own(world, pair_table_new());
    }

    const Message *message = &world->bodies.list[body].message;
    DelayedCopy copy = { world_after(world, delay), delayer->serial++, *hop, body,
                         world->connections ? world->connections->priority : PRIORITY_NORMAL };
    if (message->flags & MESSAGE_CONNECTED || !world->scenario->network.reorder) {
        SimTime *last = pair_table_get(delayer->last_due, hop->from, hop->to, sizeof *last);
        copy.due = *last = MAX(copy.due, *last);
    }

    g_sequence_insert_sorted(delayer->copies, g_memdup2(&copy, sizeof copy), by_due, NULL);
    (void)world_timer(&(Node){ world, hop->from }, copy.due - world->now, 0, TIMER_FORWARD);
    world->bodies.list[body].copies++;
    world->parked++;
    if (world->connections)
        connection_count_waiting(world, hop->from, hop->to, body, 1);

    /* Observers learn of the other copies when they leave. */
    if (world->watched.copies && copy.due > world->end)
        observe_sent(world, hop, message);
}

bool forwarding_keeps(World *world, const Hop *hop, uint32_t body)
{
    const Message message = world->bodies.list[body].message;
    bool is_carried = world->models && world->models->carrier && !(message.flags & MESSAGE_SPECIAL);
    SimTime delay = -1;

    const ActiveDisturbance *disturbance;
    for (guint next = 0; (disturbance = disturbance_next(world, hop, &message, &next));) {
        const Disturbance *what = &disturbance->what;
        if (is_carried && !what->forwarded_only) /* it acts on the packets of the carrier */
            continue;

        Random *random = channel_random(world, hop->from);
        if (what->withheld > 0 && random_unit(random) < what->withheld) {
            withhold(world, hop, &message, disturbance);
            return true;
        }
        if (delays_at_sender(what))
            delay = failure_later(MAX(delay, 0), distribution_time(what->delay, random));
    }

    if (delay >= 0)
        hold(world, hop, body, delay);
    return delay >= 0;
}

static DelayedCopy take_first(World *world, const Delayer *delayer)
{
    GSequenceIter *first = g_sequence_get_begin_iter(delayer->copies);
    DelayedCopy copy = *(const DelayedCopy *)g_sequence_get(first);
    g_sequence_remove(first);
    world->parked--;
    if (world->connections)
        connection_count_waiting(world, copy.hop.from, copy.hop.to, copy.body, -1);
    return copy;
}

void forwarding_timer(World *world, NodeId node)
{
    DelayedCopy copy = take_first(world, world->disturbances->delayers[node]);
    if (world->connections)
        world->connections->priority = copy.priority;
    transport_enter(world, &copy.hop, copy.body);
    if (world->connections)
        world->connections->priority = PRIORITY_NORMAL;
    copy_end(world, copy.body);
}

static const Delayer *delayer_of(const World *world, NodeId node)
{
    return world->disturbances->delayers ? world->disturbances->delayers[node] : NULL;
}

void forwarding_visit(const World *world, NodeId node, void (*visit)(void *data, uint32_t body), void *data)
{
    const Delayer *delayer = delayer_of(world, node);
    if (!delayer)
        return;

    GSequenceIter *at = g_sequence_get_begin_iter(delayer->copies);
    for (; !g_sequence_iter_is_end(at); at = g_sequence_iter_next(at))
        visit(data, ((const DelayedCopy *)g_sequence_get(at))->body);
}

void forwarding_node_down(World *world, NodeId node)
{
    const Delayer *delayer = delayer_of(world, node);
    if (!delayer)
        return;

    g_hash_table_remove_all(delayer->last_due);
    while (!g_sequence_is_empty(delayer->copies)) {
        DelayedCopy copy = take_first(world, delayer);
        if (world->watched.copies && copy.due <= world->end)
            observe_sent(world, &copy.hop, &world->bodies.list[copy.body].message);
        copy_drop(world, node, copy.hop.to, copy.body, DROP_NODE_DOWN);
    }
}

static void forwarding_prepare(World *world)
{
    if (world->disturbances->at_sender)
        world->disturbances->delayers = world_new(world, Delayer *, world->nodes);
}

const Module module_forwarding = { .prepare = forwarding_prepare };
