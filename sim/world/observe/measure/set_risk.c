/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/risk_parts.h"

#include <math.h>

#include "world/changes.h"

static uint32_t crashes_of(const World *world, const FailureRecord *record, SimTime until)
{
    if (!record->candidates)
        return 0;

    uint32_t crashes = 0;
    FOR_CHANGES (change, world)
        crashes += change->drawn && !change->up && change->time <= until && record_of_change(world, change) == record;
    return MIN(crashes, record->candidate_count);
}

double *set_risk_of_nodes(const World *world, SimTime until)
{
    double *chances = g_new0(double, world->nodes);
    FOR_FAILURES (record, world) {
        uint32_t crashes = crashes_of(world, record, until);
        for (NodeId v = 0; crashes && v < world->nodes; v++)
            if (bit_get(record->candidates, v))
                chances[v] += (1 - chances[v]) * crashes / record->candidate_count;
    }
    return chances;
}

/* The hypergeometric chance that a draw of `crashes` candidates includes all neighbors. */
static double chance_of_all_neighbors(const Graph *graph, NodeId node, const FailureRecord *record, uint32_t crashes)
{
    uint32_t degree = graph_degree(graph, node);
    if (!degree || degree > crashes)
        return 0;

    double chance = 1;
    for (uint32_t i = 0; i < degree; i++) {
        if (!bit_get(record->candidates, graph->links[graph->first[node] + i].to))
            return 0;
        chance *= (double)(crashes - i) / (record->candidate_count - i);
    }
    return chance;
}

double set_risk_of_isolation(const World *world, NodeId node, SimTime until)
{
    double chance = 0;
    for (guint i = 0; world->graph && i < world->scenario->failures->len; i++) {
        const FailureRecord *record = failure_record(world, i);
        chance = fmax(chance, chance_of_all_neighbors(world->graph, node, record, crashes_of(world, record, until)));
    }
    return chance;
}
