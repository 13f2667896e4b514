/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/recording.h"

#include <math.h>

#include "world/changes.h"
#include "world/live/live_overlay.h"
#include "world/modules.h"

typedef struct { SimTime begin, end; } Span;

/* With DELIVERIES_LAST, the deliveries of only one publication are recorded.  This struct helps to choose it. */
typedef struct Choice {
    GArray *failures;           /* array of Span: the periods in which a node, link or partition has a failure */
    uint32_t chosen;            /* index of the chosen publication; PUBLICATION_NONE: none */
    uint32_t rejected;          /* cache: the last publication for which is_chosen() returned false */
} Choice;

/* Returns the periods in which at least one node is down, a link is cut, or the network is partitioned.  They are known
 * before the run starts. */
static GArray *failure_spans(const World *world)
{
    GArray *spans = g_array_new(FALSE, FALSE, sizeof(Span));
    int failed = 0;
    for (guint i = 0; i < world->changes->list->len; i++) {
        const Change *change = &g_array_index(world->changes->list, Change, i);
        if (change->type != CHANGE_NODE && change->type != CHANGE_LINK && change->type != CHANGE_PARTITION) continue;
        Span begin = { change->time, INT64_MAX };
        if (!change->up && failed == 0) g_array_append_val(spans, begin);
        failed = MAX(failed + (change->up ? -1 : 1), 0);
        if (change->up && failed == 0 && spans->len) g_array_index(spans, Span, spans->len - 1).end = change->time;
    }
    return spans;
}

static bool is_during_failure(World *world, SimTime time)
{
    Choice *choice = world->choice;
    for (guint i = choice->failures->len; i-- > 0;) {
        const Span *span = &g_array_index(choice->failures, Span, i);
        if (time >= span->begin) return time < span->end;
    }
    return false;
}

static void recording_prepare(World *world)
{
    if (world->recording.deliveries != DELIVERIES_LAST) return;
    world->choice = g_new0(Choice, 1);
    *world->choice = (Choice){ failure_spans(world), PUBLICATION_NONE, PUBLICATION_NONE };
    uint32_t last = world->publishing->planned_count;
    while (last > 0 && !is_during_failure(world, world->publications[last - 1].public.published)) last--;
    if (!last) last = world->publishing->planned_count;
    if (last && world->live)
        engine_at(world->engine, world->publications[last - 1].public.published, EVENT_MARK, 0, 0, MARK_OVERLAY);
}

static void recording_free(World *world)
{
    if (world->choice) g_array_unref(world->choice->failures);
    g_free(world->choice);
    if (!world->shard) return;
    g_array_unref(world->result->deliveries);
    g_free(world->result);
}

/* Returns true if the deliveries of this publication should be recorded.  A publication during a failure is preferred;
 * otherwise, the later one is preferred.  If the choice changes, the deliveries recorded so far are discarded. */
static bool is_chosen(World *world, const PublicationState *publication)
{
    Choice *choice = world->choice;
    uint32_t index = (uint32_t)(publication - world->publications);
    if (index == choice->chosen) return true;
    if (index == choice->rejected) return false;
    if (choice->chosen != PUBLICATION_NONE) {
        SimTime published = publication->public.published;
        SimTime chosen = world->publications[choice->chosen].public.published;
        bool during = is_during_failure(world, published), chosen_during = is_during_failure(world, chosen);
        bool earlier = published != chosen ? published < chosen : index < choice->chosen;
        if (during != chosen_during ? chosen_during : earlier) {
            choice->rejected = index;
            return false;
        }
    }
    choice->chosen = index;
    g_array_set_size(world->result->deliveries, 0);
    return true;
}

void recording_delivery(World *world, const PublicationState *publication, NodeId node, uint32_t hops)
{
    if (world->recording.deliveries == DELIVERIES_LAST && !is_chosen(world, publication)) return;
    DeliveryRow row = { publication_origin(world, publication), publication->public.number, node, world->sender,
                        publication->public.published, world->now, hops };
    g_array_append_val(world->result->deliveries, row);
}

static void recording_divide(World *whole, World *shard)
{
    const GPtrArray *parts = shard->scenario->workloads;
    /* Store the names of all workloads now.  Later, several threads use the table of texts, and must not change it. */
    for (guint i = 0; i < parts->len; i++)
        (void)result_text(shard->result, ((const Part *)parts->pdata[i])->name);
    shard->result = g_memdup2(shard->result, sizeof *shard->result);
    shard->result->deliveries = g_array_new(FALSE, FALSE, sizeof(DeliveryRow));
    if (!shard->choice) return;
    shard->choice = g_memdup2(shard->choice, sizeof *shard->choice);
    g_array_ref(shard->choice->failures);
}

static void recording_add(World *world, const World *shard)
{
    const GArray *own = shard->result->deliveries;
    if (!own->len) return;
    if (shard->choice && !is_chosen(world, &world->publications[shard->choice->chosen])) return;
    g_array_append_vals(world->result->deliveries, own->data, own->len);
}

bool world_position(const World *world, NodeId node, double *x, double *y)
{
    const Topology *topology = world->topology;
    *x = *y = NAN;
    if (topology->x) *x = topology->x[node], *y = topology->y[node];
    else if (world->network->position)
        (void)world->network->position(world->network_state, world_place(world, node), x, y);
    return !isnan(*x) && !isnan(*y);
}

/* Writes the links of a node.  Each link is written once, even if only one of its nodes has the other as neighbor. */
static void links_write(World *world, NodeId v)
{
    uint32_t count, first;
    const Link *links = links_of(world, v, &count, &first);
    for (uint32_t i = 0; links && i < count; i++) {
        NodeId to = links[i].to;
        if (to < v && (world->graph || live_is_neighbor(world, to, v))) continue;
        SimTime latency = links[i].latency != LATENCY_ESCAPED ? links[i].latency : world_latency(world, v, to);
        LinkRow row = { MIN(v, to), MAX(v, to), (double)latency / 1e6 };
        g_array_append_val(world->result->links, row);
    }
}

void recording_overlay(World *world)
{
    const Topology *topology = world->topology;
    for (NodeId v = 0; v < world->nodes; v++) {
        NodeRow row = { .node = v, .name = result_text(world->result, topology->names ? topology->names[v] : NULL) };
        (void)world_position(world, v, &row.x, &row.y);
        g_array_append_val(world->result->nodes, row);
        links_write(world, v);
    }
}

static gint by_time(gconstpointer a, gconstpointer b)
{
    const DeliveryRow *x = a, *y = b;
    if (x->delivered != y->delivered) return x->delivered < y->delivered ? -1 : 1;
    return (x->node > y->node) - (x->node < y->node);
}

static void publications_write(World *world)
{
    for (guint i = 0; i < world->publishing->due->len; i++) {
        const PublicationState *state = publication_due(world, i);
        const Publication *public = &state->public;
        if (!state->counted || state->skipped) continue;
        PublicationRow row = { publication_origin(world, state), public->number, public->source, public->published,
                               public->size, (uint32_t)state->expected, (uint32_t)state->delivered,
                               state->traffic.sent[1], state->traffic.sent[0], state->traffic.duplicates };
        g_array_append_val(world->result->publications, row);
    }
}

void recording_end(World *world)
{
    if (world->recording.deliveries) publications_write(world);
    if (world->shortcuts.node_order) g_array_sort(world->result->deliveries, by_time);
    if (world->recording.overlay && !world->result->nodes->len) recording_overlay(world);
}

const Module module_recording = { .prepare = recording_prepare, .divide = recording_divide, .add_last = recording_add,
                                  .free_shard = recording_free, .free = recording_free };
