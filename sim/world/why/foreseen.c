/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/foreseen.h"

#include "world/observe/drain/quiescence.h"
#include "world/transport/signal.h"
#include "world/transport/uplink.h"

typedef struct {
    SimTime time;
    Message message; /* only a batch has data, which the tracer owns */
    NodeId from, to;
    int reason;
} ForeseenDrop;

static void copies_count(const World *world, const Message *message, int change)
{
    for (uint32_t next = 0, index; tracer_carried(world, message, &next, &index);) {
        uint32_t block = world->publications[index].block;
        tracer_watched(world, index)->foreseen += (uint32_t)change;
        if (block)
            tracer_watched(world, block - 1)->foreseen += (uint32_t)change;
    }
}

void foreseen_add(World *world, const Hop *hop, const Message *message, int reason, SimTime time)
{
    Tracer *tracer = world->observers.tracer;
    if (!tracer->foreseen)
        tracer->foreseen = owner_array(tracer->owner, ForeseenDrop);

    ForeseenDrop drop = { time, *message, hop->from, hop->to, reason };
    drop.message.data_size = may_be_batch(message) ? message->data_size : 0;
    drop.message.data = owner_take_with(tracer->owner, g_memdup2(message->data, drop.message.data_size), g_free);
    g_array_append_val(tracer->foreseen, drop);
    copies_count(world, message, 1);
}

void foreseen_enter(World *world, SimTime time)
{
    GArray *drops = world->observers.tracer->foreseen;
    for (guint i = drops ? drops->len : 0; i-- > 0;) {
        const ForeseenDrop *drop = &g_array_index(drops, ForeseenDrop, i);
        if (drop->time > time)
            continue;

        tracer_enter_foreseen(world, &(Hop){ .from = drop->from, .to = drop->to }, &drop->message, drop->reason,
                              drop->time);
        copies_count(world, &drop->message, -1);
        g_array_remove_index_fast(drops, i);
    }
}

static bool is_early_payload(const World *world, const Event *event)
{
    if (event->class != EVENT_MESSAGE || event->to == event->from || !uplink_is_ahead(world, event->from))
        return false;

    const Body *body = word_body(world, event->word);
    return body && body->message.flags & MESSAGE_PAYLOAD;
}

/* A control message counts as in flight, whether it waits in its uplink or has an event already.  A payload with an
 * event no longer counts as outstanding if its receiver has the publication (observe/drain/outstanding.c). */
bool foreseen_changes_result(const World *world)
{
    const GArray *drops = world->observers.tracer->foreseen;
    if (drops && drops->len)
        return true;

    /* The tracer sees neither the losses nor the content of a communication model's packets. */
    for (NodeId v = 0; world->models && v < world->nodes; v++)
        if (uplink_is_ahead(world, v))
            return true;

    return any_pending_event(world, is_early_payload);
}
