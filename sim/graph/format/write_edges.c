/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An edge list has only one number per link.  Chooses it, and lists what is left out. */
#include <math.h>
#include <string.h>

#include "core/each.h"
#include "graph/format/load.h"
#include "graph/format/link_values.h"
#include "graph/format/write.h"
#include "graph/places.h"

/* Returns the first link attribute that has a number for every link; or NULL. */
static const LinkColumn *first_numbers(const Topology *topology, uint32_t links)
{
    FOR_POINTERS (const LinkColumn, column, topology->columns) {
        uint32_t i = 0;
        while (column->values && i < links && isfinite(column->values[i]))
            i++;
        if (column->values && i == links)
            return column;
    }
    return NULL;
}

static double *one_way_ms(const Topology *topology, const LinkAdvice *advice, uint32_t links)
{
    const LinkColumn *column = advice->column;
    double *values = g_new0(double, (gsize)links + 1);
    g_autoptr(Topology) placed = topology_copy(topology);
    places_fill(placed);
    topology_latencies(placed, column ? column->name : "great-circle", advice->unit, values, NULL);

    bool is_in_ms = column && column->values && g_strcmp0(advice->unit, "ms") == 0; /* no rounding errors then */
    for (uint32_t i = 0; i < links; i++) {
        values[i] = is_in_ms ? column->values[i] : round(values[i]) / SIM_MS;
        if (advice->round_trip)
            values[i] /= 2;
    }
    return values;
}

static char *describe_weight(const LinkAdvice *advice, const char *path)
{
    if (!advice->column)
        return g_strdup_printf("the weight in %s is the latency of the great circle, in ms", path);

    GString *text = g_string_new("");
    g_string_printf(text, "the weight in %s is %sthe column '%s'", path, advice->round_trip ? "half of " : "",
                    advice->column->name);
    if (!advice->guessed)
        g_string_append(text, ", in ms");
    else if (strcmp(advice->unit, "ms") != 0)
        g_string_append_printf(text, ", read as %s and converted to ms", advice->unit);
    return g_string_free(text, FALSE);
}

static void list_losses(const Topology *topology, const LinkColumn *written, GraphCopy *copy)
{
    uint32_t isolated = 0;
    bool has_names = topology->ids != NULL;
    for (NodeId v = 0; v < topology->nodes; v++) {
        uint64_t number;
        isolated += topology->graph->first[v] == topology->graph->first[v + 1];
        has_names |= topology->names && (!cell_whole(topology->names[v], &number) || number != v);
    }

    if (isolated)
        g_ptr_array_add(copy->lost, g_strdup_printf("%u node%s without links", isolated, isolated == 1 ? "" : "s"));
    if (has_names)
        g_ptr_array_add(copy->lost, g_strdup("the names and ids of the nodes, which are numbered from 0"));
    if (topology->x)
        g_ptr_array_add(copy->lost, g_strdup("the coordinates"));

    for (guint c = 1; copy->nodes && c < copy->nodes->sheet.width; c++)
        g_ptr_array_add(copy->lost, g_strdup_printf("node column '%s'", copy->nodes->sheet.titles[c]));
    FOR_POINTERS (const LinkColumn, column, topology->columns)
        if (column != written)
            g_ptr_array_add(copy->lost, g_strdup_printf("link column '%s'", column->name));
}

double *topology_edge_weights(const Topology *topology, const char *path, GraphCopy *copy)
{
    if (!topology->graph)
        return NULL;

    LinkAdvice advice;
    uint32_t links = topology->graph->first[topology->nodes];
    bool has_latencies = topology_advise(topology, &advice);
    const LinkColumn *column = has_latencies ? advice.column : first_numbers(topology, links);
    list_losses(topology, column, copy);
    if (topology->against)
        g_ptr_array_add(copy->changed, g_strdup("each line is an arrow; to follow the arrows, set directed = yes"));

    if (has_latencies) {
        link_advice_follow_format(&advice, copy->format);
        g_ptr_array_add(copy->changed, describe_weight(&advice, path));
        return one_way_ms(topology, &advice, links);
    }
    if (!column)
        return NULL;

    g_ptr_array_add(copy->changed,
                    g_strdup_printf("the weight in %s is the column '%s', not a latency", path, column->name));
    return g_memdup2(column->values, links * sizeof(double));
}
