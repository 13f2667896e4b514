/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The smallest latency of a run.  Within a shorter time, nodes cannot affect each other. */
#include "world/transport/channel.h"
#include "world/transport/disturbance.h"

/* Returns a lower bound for the latency between any two nodes, including nodes at the same place in the network. */
static SimTime network_least(const World *world)
{
    const Network *network = world->network;
    if (!network->least) return 0;
    SimTime least = network->least(world->network_state);
    g_autofree bool *used = g_new0(bool, world->place ? network->places(world->scenario->latency.config) : 0);
    for (NodeId v = 0; world->place && v < world->nodes; v++) {
        uint32_t place = world->place[v];
        if (used[place]) least = MIN(least, network->latency(world->network_state, place, place));
        used[place] = true;
    }
    return least;
}

SimTime least_latency(const World *world)
{
    const NetworkSettings *settings = &world->scenario->network;
    if (world->disturbances->shorten_latency) return 0;
    SimTime least = network_least(world), access = SIM_NEVER;
    for (uint32_t i = 0; i < settings->override_count; i++) least = MIN(least, settings->override_list[i].ns);
    for (NodeId v = 0; world->access_latency && v < world->nodes; v++) access = MIN(access, world->access_latency[v]);
    return world->access_latency ? least + 2 * MIN(access, SIM_NEVER / 4) : least;
}
