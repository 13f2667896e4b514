/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/hubs.h"

#include <math.h>

struct Hubs {
    const NodeId *nodes;
    uint32_t count;
    HubLatency *latency;
    const void *network;
    uint32_t *clients;   /* the number of each hub's clients */
    double *round_trips; /* from the present client; INFINITY once it has chosen the hub */
};

Hubs *hubs_new(const NodeId *nodes, uint32_t count, HubLatency *latency, const void *network)
{
    Hubs *hubs = g_new(Hubs, 1);
    *hubs = (Hubs){ nodes, count, latency, network, g_new0(uint32_t, count), g_new(double, count) };
    return hubs;
}

void hubs_free(Hubs *hubs)
{
    g_free(hubs->clients);
    g_free(hubs->round_trips);
    g_free(hubs);
}

static bool is_preferred(const Hubs *hubs, uint32_t a, uint32_t b)
{
    if (hubs->round_trips[a] != hubs->round_trips[b])
        return hubs->round_trips[a] < hubs->round_trips[b];
    return hubs->clients[a] < hubs->clients[b];
}

void hubs_assign(Hubs *hubs, NodeId client, uint32_t wanted, uint32_t *chosen)
{
    g_assert(wanted <= hubs->count);
    for (uint32_t i = 0; i < hubs->count; i++)
        hubs->round_trips[i] = (double)hubs->latency(hubs->network, client, hubs->nodes[i]) +
                               (double)hubs->latency(hubs->network, hubs->nodes[i], client);

    for (uint32_t n = 0; n < wanted; n++) {
        uint32_t best = 0;
        for (uint32_t i = 1; i < hubs->count; i++)
            if (is_preferred(hubs, i, best))
                best = i;

        chosen[n] = best;
        hubs->clients[best]++;
        hubs->round_trips[best] = INFINITY;
    }
}
