/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/foreseen.h"

#include "world/transport/signal.h"
#include "world/transport/uplink.h"

typedef struct {
    SimTime time;
    Message message; /* owns its data, which only a batch has */
    NodeId from, to;
    int reason;
} ForeseenDrop;

static void foreseen_clear(gpointer data)
{
    ForeseenDrop *drop = data;
    g_free((void *)drop->message.data);
}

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
    if (!tracer->foreseen) {
        tracer->foreseen = owner_array(tracer->owner, ForeseenDrop);
        g_array_set_clear_func(tracer->foreseen, foreseen_clear);
    }

    ForeseenDrop drop = { time, *message, hop->from, hop->to, reason };
    drop.message.data_size = may_be_batch(message) ? message->data_size : 0;
    drop.message.data = g_memdup2(message->data, drop.message.data_size);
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

typedef struct {
    const World *world;
    bool is_found;
} PayloadSearch;

static void find_early_payload(void *data, const Event *event)
{
    PayloadSearch *search = data;
    if (event->class != EVENT_MESSAGE || event->to == event->from || !uplink_is_ahead(search->world, event->from))
        return;

    const Body *body = word_body(search->world, event->word);
    search->is_found |= body && body->message.flags & MESSAGE_PAYLOAD;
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

    PayloadSearch search = { world, false };
    (void)engine_pending(world->engine, find_early_payload, &search);
    return search.is_found;
}
