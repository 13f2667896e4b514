/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/hubs.h"

#include <math.h>

void hubs_assign(const Hubs *hubs, NodeId client, uint32_t wanted, uint32_t *chosen)
{
    g_assert(wanted <= hubs->count);
    g_autofree double *round_trips = g_new(double, hubs->count); /* INFINITY once the hub is chosen */
    for (uint32_t i = 0; i < hubs->count; i++)
        round_trips[i] = (double)hubs->latency(hubs->network, client, hubs->nodes[i]) +
                         (double)hubs->latency(hubs->network, hubs->nodes[i], client);

    for (uint32_t n = 0; n < wanted; n++) {
        uint32_t best = 0;
        for (uint32_t i = 1; i < hubs->count; i++) {
            bool wins_tie = round_trips[i] == round_trips[best] && hubs->clients[i] < hubs->clients[best];
            if (round_trips[i] < round_trips[best] || wins_tie)
                best = i;
        }

        chosen[n] = best;
        hubs->clients[best]++;
        round_trips[best] = INFINITY;
    }
}
