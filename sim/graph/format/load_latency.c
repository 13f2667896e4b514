/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/suggest.h"
#include "core/table/sheet.h"
#include "graph/format/load.h"

#define EARTH_KM 6371.0088              /* mean radius of the earth */
#define LATENCY_MOST 0x1p60             /* maximum latency: 36 years, in ns */
#define FIBRE_NS_PER_KM 5000.0          /* 200 km per ms: two thirds of the speed of light */

static const struct { const char *name; double ns; } units[] = {
    { "ns", 1 }, { "us", 1e3 }, { "ms", 1e6 }, { "s", 1e9 }, { "km", FIBRE_NS_PER_KM }
};

double great_circle_ns(double longitude_a, double latitude_a, double longitude_b, double latitude_b)
{
    const double degree = G_PI / 180;
    double north = sin((latitude_b - latitude_a) * degree / 2), east = sin((longitude_b - longitude_a) * degree / 2);
    double half_chord2 = north * north + cos(latitude_a * degree) * cos(latitude_b * degree) * east * east;
    return FIBRE_NS_PER_KM * (2 * EARTH_KM * asin(fmin(1, sqrt(half_chord2))));
}

static char *node_text(const Topology *topology, NodeId node)
{
    if (!topology->names) return g_strdup_printf("%u", node);
    return g_strdup_printf("%u (%s)", node, topology->names[node]);
}

static bool link_fault(const Topology *topology, NodeId a, NodeId b, GError **error, const char *what)
{
    g_autofree char *from = node_text(topology, a), *to = node_text(topology, b);
    return error_set(error, SIM_ERROR_RANGE, "the link from node %s to node %s %s", from, to, what);
}

static bool great_circle(const Topology *topology, double *out_ns, GError **error)
{
    const Graph *graph = topology->graph;
    const double *x = topology->x, *y = topology->y;
    if (!x || !topology->geographic)
        return error_set(error, SIM_ERROR_TOPOLOGY,
                         "no longitudes and latitudes found; use a column with latencies instead of great-circle");
    for (NodeId a = 0; a < graph->nodes; a++)
        for (uint32_t i = graph->first[a]; i < graph->first[a + 1]; i++) {
            NodeId b = graph->links[i].to;
            if (isnan(x[a]) || isnan(x[b]))
                return link_fault(topology, a, b, error, isnan(x[a]) ? "starts at a node without coordinates"
                                                                     : "ends at a node without coordinates");
            out_ns[i] = great_circle_ns(x[a], y[a], x[b], y[b]);
        }
    return true;
}

const LinkColumn *topology_find_column(const Topology *topology, const char *attribute, GError **error)
{
    const LinkColumn *column = topology_column(topology, attribute);
    g_autofree char *key = title_key(attribute, false);
    for (guint i = 0; !column && *key && i < 2 * topology->columns->len; i++) {
        const LinkColumn *other = topology->columns->pdata[i % topology->columns->len];
        g_autofree char *title = title_key(other->name, i >= topology->columns->len);
        if (strcmp(title, key) == 0) column = other;
    }
    if (column) return column;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < topology->columns->len; i++)
        g_ptr_array_add(names, ((const LinkColumn *)topology->columns->pdata[i])->name);
    g_autofree char *hint = suggest_from(attribute, names);
    return error_set(error, SIM_ERROR_UNKNOWN, "unknown column '%s'%s", attribute,
                     names->len ? hint : "; the links have no columns"), NULL;
}

/* Sets *factor to the number of ns in one `unit`, or to 0 if `unit` is NULL or "". */
static bool find_unit(const char *unit, double *factor, GError **error)
{
    *factor = 0;
    if (!unit || !*unit) return true;
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (strcmp(units[i].name, unit) == 0) *factor = units[i].ns;
    return *factor || error_set(error, SIM_ERROR_SYNTAX, "unknown unit '%s'; use ns, us, ms, s, or km of fibre", unit);
}

/* Sets *ns to the latency of graph->links[place].  Returns NULL on success, or else an error text that the caller must
 * free. */
static char *value_ns(const LinkColumn *column, uint32_t place, double factor, double *ns)
{
    g_autoptr(GError) reason = NULL;
    const char *text = column->texts ? column->texts[place] : NULL;
    if (text && cell_is_missing(text)) text = NULL;
    double number = column->values ? column->values[place] : NAN;
    bool bare = !text || parse_number(text, &number, NULL);
    if (!bare && !parse_quantity(text, UNIT_TIME, ns, &reason))
        return g_strdup_printf("has %s '%s': %s", column->name, text, reason->message);
    if (bare && isnan(number))
        return g_strdup_printf("has no %s; there is no default, so give each link a value in the file", column->name);
    if (bare && !factor)
        return g_strdup_printf("has a %s without a unit; add the unit: ns, us, ms, s, or km of fibre", column->name);
    if (bare) *ns = number * factor;
    if (*ns >= 0 && *ns <= LATENCY_MOST) return NULL;
    g_autofree char *shown = bare ? format_number(number) : g_strdup(text);
    return g_strdup_printf("has %s %s, which is out of range; use 0 to 36 years", column->name, shown);
}

bool topology_latencies(const Topology *topology, const char *attribute, const char *unit, double *out_ns,
                        GError **error)
{
    double factor;
    const Graph *graph = topology->graph;
    g_assert(graph != NULL);
    if (strcmp(attribute, "great-circle") == 0) return great_circle(topology, out_ns, error);
    const LinkColumn *column = topology_find_column(topology, attribute, error);
    if (!column || !find_unit(unit, &factor, error)) return false;
    if (!factor) find_unit(title_unit(column->name, UNIT_TIME), &factor, NULL);
    for (NodeId a = 0; a < graph->nodes; a++)
        for (uint32_t i = graph->first[a]; i < graph->first[a + 1]; i++) {
            g_autofree char *wrong = value_ns(column, i, factor, &out_ns[i]);
            if (wrong) return link_fault(topology, a, graph->links[i].to, error, wrong);
        }
    return true;
}
