/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/foreseen.h"

static ForeseenLoss *loss_at(const GArray *losses, guint index)
{
    return &g_array_index(losses, ForeseenLoss, index);
}

static void list_free(gpointer losses)
{
    if (losses)
        g_array_unref(losses);
}

/* The list stays sorted by time. */
void foreseen_add(Tracer *tracer, uint32_t nodes, NodeId to, const ForeseenLoss *loss)
{
    if (!tracer->foreseen) {
        tracer->foreseen = g_ptr_array_new_with_free_func(list_free);
        g_ptr_array_set_size(tracer->foreseen, (gint)nodes);
    }
    if (!tracer->foreseen->pdata[to])
        tracer->foreseen->pdata[to] = g_array_new(FALSE, FALSE, sizeof *loss);

    GArray *losses = tracer->foreseen->pdata[to];
    guint place = losses->len;
    while (place && loss_at(losses, place - 1)->drop.time > loss->drop.time)
        place--;
    g_array_insert_vals(losses, place, loss, 1);
}

static void loss_enter(World *world, NodeId to, const ForeseenLoss *loss)
{
    Tracer *tracer = world->observers.tracer;
    if (loss->publication == PUBLICATION_NONE) {
        suspect_at(tracer->suspects, loss->drop.by)->drops++;
        return;
    }

    PublicationTrace *watched = tracer_watched(world, loss->publication);
    watched->receptions[to].flying -= watched->receptions[to].flying > 0;
    tracer_record_drop(tracer, watched, to, &loss->drop);
}

void foreseen_enter(World *world, NodeId to, SimTime time)
{
    GPtrArray *lists = world->observers.tracer->foreseen;
    GArray *losses = lists->pdata[to];
    guint due = 0;
    for (; due < losses->len && loss_at(losses, due)->drop.time <= time; due++)
        loss_enter(world, to, loss_at(losses, due));

    g_array_remove_range(losses, 0, due);
    if (!losses->len)
        g_clear_pointer(&lists->pdata[to], list_free);
}

void foreseen_enter_all(World *world, SimTime time)
{
    const GPtrArray *lists = world->observers.tracer->foreseen;
    for (NodeId v = 0; lists && v < world->nodes; v++)
        if (lists->pdata[v])
            foreseen_enter(world, v, time);
}
