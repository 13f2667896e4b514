/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/planned_damage.h"

#include <math.h>

#include "world/changes.h"
#include "world/observe/drain/longest_latency.h"
#include "world/transport/cut.h"
#include "world/transport/pause.h"

/* Returns the time, in ns, for which a disturbance holds a copy at each of its nodes. */
static double delay_of(const ActiveDisturbance *disturbance, SimTime latency)
{
    const Disturbance *what = &disturbance->what;
    FailurePeriod period = disturbance->record->period;
    if (g_strcmp0(what->kind, PAUSE_KIND) == 0)
        return period.end == SIM_NEVER ? INFINITY : (double)(period.end - period.begin);
    return what->factor * (double)latency + (what->delay ? distribution_mean(what->delay) : 0);
}

/* True if its nodes lose most copies, or hold them for ever or for most of the deadline. */
static bool stops_copies(const World *world, const ActiveDisturbance *disturbance, SimTime latency)
{
    const double most = 0.5;
    const Disturbance *what = &disturbance->what;
    if (!disturbance->nodes || what->between || !disturbance->record->hits)
        return false;
    if (what->withheld > most || (what->loss && what->loss->good > most))
        return true;

    SimTime deadline = world->scenario->settings.deadline;
    double delay = delay_of(disturbance, latency);
    return isinf(delay) || (deadline >= 0 && delay > most * (double)deadline);
}

/* Returns PlannedDamage.stopping. */
static uint64_t *stopping_nodes(const World *world, const FailureRecord *except)
{
    uint64_t *stopping = world_new(world, uint64_t, world->words + 1);
    const GArray *disturbances = world->disturbances->list;
    SimTime latency = disturbances->len ? longest_latency(world) : 0;
    FOR_ITEMS (const ActiveDisturbance, disturbance, disturbances) {
        if (disturbance->record == except || !stops_copies(world, disturbance, latency))
            continue;

        for (size_t word = 0; word < world->words; word++)
            stopping[word] |= disturbance->nodes[word];
    }
    return stopping;
}

static void cut_link(const Graph *graph, NodeId from, NodeId to, uint64_t *cut)
{
    uint32_t link = graph_find(graph, from, to);
    if (link != UINT32_MAX)
        bit_set(cut, link);
}

/* The change is a partition, or a cut between two sets. */
static void cut_between_parts(const World *world, const Change *change, uint64_t *cut)
{
    const Graph *graph = world->graph;
    const Partition *partition =
        change->type == CHANGE_PARTITION ? &g_array_index(world->cuts.partitions, Partition, change->index) : NULL;

    for (NodeId v = 0; v < graph->nodes; v++) {
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            NodeId to = graph->links[i].to;
            if (partition ? partition_separates(partition, v, to) : change_concerns_link(world, change, v, to))
                bit_set(cut, i);
        }
    }
}

PlannedDamage planned_damage(const World *world, const FailureRecord *except)
{
    const Graph *graph = world->graph;
    g_assert(graph != NULL);
    PlannedDamage damage = { world_new(world, uint64_t, world->words + 1), stopping_nodes(world, except),
                             world_new(world, uint64_t, graph->first[graph->nodes] / 64 + 1) };
    g_autofree bool *has_divided = g_new0(bool, world->scenario->failures->len + 1);

    const GArray *absences = world->changes->absences;
    for (guint i = 0; i < absences->len && !except; i++)
        bit_set(damage.down, g_array_index(absences, NodeId, i));

    FOR_CHANGES (change, world) {
        if (change->up || record_of_change(world, change) == except)
            continue;

        if (change->type == CHANGE_NODE) {
            bit_set(damage.down, change->node);
        } else if (change_is_of_pair(change)) {
            cut_link(graph, change->node, change->other, damage.cut);
            cut_link(graph, change->other, change->node, damage.cut);
        } else if (change_is_of_sets(change)) {
            cut_between_parts(world, change, damage.cut);
        } else if (change->type == CHANGE_PARTITION && !has_divided[change->section]) {
            /* Of a partition that recurs, the first is enough. */
            has_divided[change->section] = true;
            cut_between_parts(world, change, damage.cut);
        }
    }
    return damage;
}
