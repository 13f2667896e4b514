/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/shape.h"

#include <math.h>
#include <string.h>

#include "core/memory.h"
#include "graph/shape.h"
#include "protocol/fail.h"
#include "world/availability.h"
#include "world/features/sets.h"
#include "world/histograms.h"
#include "world/live/live_overlay.h"
#include "world/modules.h"
#include "world/observe/measure/rows.h"
#include "world/observe/recorder.h"

extern const Metric metric_shape;

enum { CLUSTERING, PATH_LENGTH, VALUES }; /* in the order of the names of metric_shape */

typedef struct {
    double of[VALUES];
} Values; /* NaN: there is no value */

typedef struct Shape {
    Values steps[SERIES_STEPS];
    uint32_t sampled; /* number of items in `steps` */
    Values last;
    uint64_t *last_up; /* the nodes that were up when `last` was measured */
} Shape;

static bool is_complete(const World *world)
{
    return !world->graph && !world->live;
}

/* `first` and `i` are as in links_of(). */
static bool follows_arrow(const World *world, uint32_t first, uint32_t i)
{
    return !world->topology->against || !world->topology->against[first + i];
}

/* Returns the links among the nodes that are up, which get the numbers from 0 in their order. */
static Graph *views_now(const World *world)
{
    g_autofree NodeId *number = g_new(NodeId, world->nodes + 1);
    Graph *views = g_new0(Graph, 1);
    uint32_t count, first, used = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        number[v] = bit_get(world->up, v) ? views->nodes++ : NODE_NONE;
        (void)links_of(world, v, &count, &first);
        views->room += count;
    }

    views->first = big_new((size_t)views->nodes + 1, sizeof *views->first);
    views->links = big_new((size_t)views->room + 1, sizeof *views->links);
    for (NodeId v = 0; v < world->nodes; v++) {
        if (number[v] == NODE_NONE)
            continue;
        const Link *links = links_of(world, v, &count, &first);
        for (uint32_t i = 0; i < count; i++)
            if (number[links[i].to] != NODE_NONE && follows_arrow(world, first, i))
                views->links[used++] = (Link){ number[links[i].to], 0 };
        views->first[number[v] + 1] = used;
    }
    return views;
}

static Values values_measure(World *world, uint32_t step)
{
    uint32_t up = members_up(world, 0, world->up);
    if (!up)
        return (Values){ { NAN, NAN } };
    if (is_complete(world))
        return (Values){ { up > 2 ? 1 : 0, up > 1 ? 1 : NAN } };

    g_autoptr(GError) error = NULL;
    g_autoptr(Graph) views = views_now(world);
    Values values = { { NAN, shape_path_length(views, world->seed, step) } };
    if (!shape_clustering(views, &values.of[CLUSTERING], &error))
        node_fail(world_node(world, 0), "%s", error->message);
    return values;
}

/* A static overlay is measured again only if other nodes are up. */
static Values values_now(World *world, uint32_t step)
{
    Shape *shape = world->observers.shape;
    size_t bytes = world->words * sizeof *world->up;
    if (!world->live && memcmp(shape->last_up, world->up, bytes) == 0)
        return shape->last;

    memcpy(shape->last_up, world->up, bytes);
    shape->last = values_measure(world, step);
    return shape->last;
}

void shape_sample(World *world, uint32_t step)
{
    world->observers.shape->steps[step] = values_now(world, step);
    world->observers.shape->sampled = step + 1;
}

/* ---- the results ---- */

/* True if the protocol, the overlay or a plug-in has reported a metric of this name. */
static bool is_taken(const RunResult *result, const char *name)
{
    for (guint i = 0; i < result->metrics->len; i++)
        if (part_after(g_array_index(result->metrics, MetricRow, i).name, name))
            return true;
    return false;
}

static void value_report(World *world, int which, double final)
{
    const char *name = metric_shape.names[which].name;
    if (is_taken(world->result, name))
        return;

    for (uint32_t s = 0; s < world->observers.shape->sampled; s++) {
        double value = world->observers.shape->steps[s].of[which];
        if (!isnan(value))
            series_add(world, name, series_time(world, s), value);
    }

    MetricRow row = { name, final, NAN, NAN };
    if (!isnan(final))
        g_array_append_val(world->result->metrics, row);
}

/* Returns the in-degree of each node; free it.  The run that figures show also stores the links that count. */
static uint32_t *in_degrees(World *world)
{
    uint32_t *degrees = g_new0(uint32_t, world->nodes + 1), up = members_up(world, 0, world->up), count, first;
    for (NodeId v = 0; v < world->nodes; v++) {
        if (!bit_get(world->up, v))
            continue;
        if (is_complete(world))
            degrees[v] = up - 1;

        const Link *links = links_of(world, v, &count, &first);
        for (uint32_t i = 0; links && i < count; i++) {
            NeighborRow row = { v, links[i].to };
            if (!bit_get(world->up, row.neighbor) || !follows_arrow(world, first, i))
                continue;
            degrees[row.neighbor]++;
            if (world->recording.overlay)
                g_array_append_val(world->result->neighbors, row);
        }
    }
    return degrees;
}

static void in_degrees_report(World *world)
{
    g_autofree uint32_t *degrees = in_degrees(world);
    for (uint32_t part = 0; part <= sets_count(world); part++) {
        Histogram histogram = { 0 };
        for (NodeId v = 0; v < world->nodes; v++) {
            bool is_member = !part || set_has(world, part - 1, v);
            if (is_member && bit_get(world->up, v))
                histogram_add(&histogram, degrees[v]);
        }

        histogram_store(world->result, metric_in_part(world, "in_degree", part), NULL, &histogram);
        histogram_clear(&histogram);
    }
}

void shape_report(World *world)
{
    Values final = values_now(world, SERIES_STEPS - 1);
    for (int which = 0; which < VALUES; which++)
        value_report(world, which, final.of[which]);
    in_degrees_report(world);
}

/* ---- the module; threads stand still for a sample, so they share its state ---- */

static void shape_prepare(World *world)
{
    if (!world->scenario->record.shape)
        return;

    Shape *shape = world->observers.shape = world_new(world, Shape, 1);
    shape->last = (Values){ { NAN, NAN } }; /* of an overlay in which no node is up */
    shape->last_up = world_new(world, uint64_t, world->words);
}

const Module module_shape = { .prepare = shape_prepare };
