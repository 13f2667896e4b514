/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/risk_parts.h"

#include <math.h>

#include "world/changes.h"
#include "world/publications.h"
#include "world/transport/cut.h"
#include "world/transport/disturbance.h"

/* What one failure does to the sources. */
typedef struct {
    double loss; /* the mean share of the deliveries that it costs, if a source is as likely to be hit as any node */
    bool hit;    /* it has hit a source in this run */
} SourceHit;

static bool has_random_sources(const Scenario *scenario)
{
    FOR_PARTS (workload, scenario->workloads) {
        for (const Param *param = workload->variant->params; param && param->type; param++) {
            const Nodes *nodes = param->type == PARAM_NODES ? G_STRUCT_MEMBER_P(workload->config, param->offset) : NULL;
            if (nodes && (nodes->kind == NODES_RANDOM || nodes->kind == NODES_EACH))
                return true;
        }
    }
    return false;
}

/* The largest share of its publications that a source loses while the disturbance affects it. */
static double disturbance_cost(const World *world, const Disturbance *what)
{
    if (what->forwarded_only)
        return 0;
    if (what->loss)
        return fmax(what->loss->good, loss_bursts(what->loss) ? what->loss->bad : 0);
    if (what->withheld > 0)
        return what->withheld;

    /* The others delay messages. */
    return world->scenario->settings.deadline >= 0;
}

/* The mean chance of a source to be one particular node that a failure draws from its set. */
static double chance_of_source(const World *world, const FailureRecord *record)
{
    uint32_t exposed = 0;
    for (uint32_t i = 0; i < world->publishing->source_count; i++)
        exposed += bit_get(record->candidates, world->publishing->source_nodes[i]);
    return (double)exposed / MAX(world->publishing->source_count, 1) / record->candidate_count;
}

static SourceHit hit_by_disturbance(const World *world, const FailureRecord *record,
                                    const ActiveDisturbance *disturbance)
{
    if (!disturbance->nodes)
        return (SourceHit){ 0 };

    double cost = disturbance_cost(world, &disturbance->what) * disturbance->what.count;
    bool is_of_set = record->candidates && !has_random_sources(world->scenario);
    SourceHit found = { .loss = is_of_set ? cost * chance_of_source(world, record) : cost / world->nodes };
    for (uint32_t i = 0; i < world->publishing->source_count; i++)
        found.hit |= bit_get(disturbance->nodes, world->publishing->source_nodes[i]);
    return found;
}

/* A source outside the largest part reaches fewer nodes. */
static SourceHit hit_by_partition(const World *world, const Partition *partition)
{
    g_autoptr(GHashTable) sizes = g_hash_table_new(NULL, NULL);
    guint largest = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        gpointer part = GUINT_TO_POINTER(partition->part[v]);
        guint size = GPOINTER_TO_UINT(g_hash_table_lookup(sizes, part)) + 1;
        g_hash_table_insert(sizes, part, GUINT_TO_POINTER(size));
        largest = MAX(largest, size);
    }

    uint64_t lost = 0;
    for (NodeId v = 0; v < world->nodes; v++)
        lost += largest - GPOINTER_TO_UINT(g_hash_table_lookup(sizes, GUINT_TO_POINTER(partition->part[v])));

    SourceHit found = { .loss = (double)lost / world->nodes / world->nodes };
    for (uint32_t i = 0; i < world->publishing->source_count; i++) {
        gpointer part = GUINT_TO_POINTER(partition->part[world->publishing->source_nodes[i]]);
        found.hit |= GPOINTER_TO_UINT(g_hash_table_lookup(sizes, part)) < largest;
    }
    return found;
}

static SourceHit hit_by(const World *world, const Change *change)
{
    if (change->type == CHANGE_DISTURBANCE)
        return hit_by_disturbance(world, record_of_change(world, change),
                                  &g_array_index(world->disturbances->list, ActiveDisturbance, change->index));
    return hit_by_partition(world, &g_array_index(world->cuts.partitions, Partition, change->index));
}

double source_risk(const World *world)
{
    bool sources_vary = has_random_sources(world->scenario);
    g_autoptr(GHashTable) sections = g_hash_table_new(g_str_hash, g_str_equal);
    double total = 0;
    bool was_hit = false;

    FOR_CHANGES (change, world) {
        bool affects_messages = change->type == CHANGE_DISTURBANCE || change->type == CHANGE_PARTITION;
        if (change->up || !affects_messages || change->spares_sources || !(change->by_chance || sources_vary))
            continue;

        /* A failure that recurs hits the same nodes again. */
        if (!record_of_change(world, change)->hits || !g_hash_table_add(sections, (gpointer)change->failure))
            continue;

        SourceHit found = hit_by(world, change);
        total += found.loss;
        was_hit |= found.hit && found.loss > 0;
    }

    if (total == 0)
        return NAN;
    return was_hit ? 0 : fmin(total, 1);
}
