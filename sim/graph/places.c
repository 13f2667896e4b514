/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/places.h"

#include <math.h>

typedef struct { double x, y, z; } Vector;

#define DEGREE (G_PI / 180)

/* Converts longitude and latitude to a point on the unit sphere, so that the mean of 170 and -170 degrees is 180. */
static Vector to_vector(const Topology *topology, NodeId node)
{
    double x = topology->x[node], y = topology->y[node];
    if (!topology->geographic) return (Vector){ x, y, 0 };
    return (Vector){ cos(y * DEGREE) * cos(x * DEGREE), cos(y * DEGREE) * sin(x * DEGREE), sin(y * DEGREE) };
}

static void set_place(Topology *topology, NodeId node, Vector v)
{
    topology->x[node] = topology->geographic ? atan2(v.y, v.x) / DEGREE : v.x;
    topology->y[node] = topology->geographic ? atan2(v.z, sqrt(v.x * v.x + v.y * v.y)) / DEGREE : v.y;
}

/* Computes the mean of the neighbors' coordinates.  Returns false if they have none. */
static bool middle(const Topology *topology, NodeId node, Vector *out)
{
    const Graph *graph = topology->graph;
    Vector sum = { 0, 0, 0 };
    uint32_t placed = 0;
    for (uint32_t i = graph->first[node]; i < graph->first[node + 1]; i++) {
        NodeId to = graph->links[i].to;
        if (isnan(topology->x[to]) || isnan(topology->y[to])) continue;
        Vector one = to_vector(topology, to);
        sum = (Vector){ sum.x + one.x, sum.y + one.y, sum.z + one.z };
        placed++;
    }
    *out = (Vector){ sum.x / placed, sum.y / placed, sum.z / placed };
    return placed > 0;
}

uint32_t places_fill(Topology *topology)
{
    if (!topology->x || !topology->graph) return 0;
    g_autofree NodeId *found = g_new(NodeId, topology->nodes);
    g_autofree Vector *means = g_new(Vector, topology->nodes);
    uint32_t filled = 0, count;
    do {
        count = 0;
        for (NodeId v = 0; v < topology->nodes; v++)
            if ((isnan(topology->x[v]) || isnan(topology->y[v])) && middle(topology, v, &means[count]))
                found[count++] = v;
        for (uint32_t i = 0; i < count; i++) set_place(topology, found[i], means[i]);
        filled += count;
    } while (count);
    return filled;
}
