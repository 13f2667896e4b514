/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The routers of a generated network, their links, and the shortest paths between them. */
#pragma once
#include "core/distribution.h"
#include "graph/paths.h"

typedef struct { NodeId a, b; SimTime ns; } RouterLink;

typedef struct {
    Graph *graph;
    Paths *paths;
    double *x, *y;              /* positions of the routers, NaN if unknown; NULL if all are unknown */
} Routers;

/* Draws the latency of a link in ns, but returns at most `most`. */
SimTime routers_draw_latency(const Distribution *law, Random *random, SimTime most);

/* Creates `count` routers.  `links` is an array of RouterLink without parallel links. */
Routers *routers_new(uint32_t count, const GArray *links);

/* Functions for the struct Network in network/network.h.  The argument `routers` has the type Routers *. The latency
 * between routers that are not connected is PATHS_NONE. */
void routers_free(void *routers);
SimTime routers_latency(const void *routers, uint32_t a, uint32_t b);
void routers_path(const void *routers, uint32_t a, uint32_t b, void (*visit)(void *data, uint32_t link), void *data);
uint32_t routers_links(const void *routers);
bool routers_position(const void *routers, uint32_t router, double *x, double *y);
