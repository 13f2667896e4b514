/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/longest_latency.h"

#include <math.h>

#include "graph/paths.h"

SimTime longest_latency(const World *world)
{
    SimTime longest = 0;
    for (NodeId v = 1; v < world->nodes; v++) {
        SimTime latency = world_latency(world, 0, v);
        if (latency < PATHS_NONE)
            longest = MAX(longest, latency);
    }

    const NetworkSettings *network = &world->scenario->network;
    for (uint32_t i = 0; i < network->override_count; i++)
        longest = MAX(longest, network->override_list[i].ns);

    const Graph *graph = world->graph;
    for (uint32_t i = 0; graph && i < graph->first[graph->nodes]; i++)
        longest = MAX(longest, graph_latency(graph, i));

    const Distribution *jitter = &network->jitter;
    double mean_jitter = jitter->kind == LAW_ABSENT ? 0 : distribution_mean(jitter);
    return (SimTime)fmin((double)longest + mean_jitter, (double)(SIM_NEVER / 4));
}
