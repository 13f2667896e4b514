/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places hosts on the routers of a topology file.  The latency between two hosts is that of the shortest path between
 * their routers.  The paths are the same in all runs, so each is computed once and used by all replications. */
#include <string.h>

#include "core/file_report.h"
#include "core/phrase.h"
#include "graph/analyse.h"
#include "graph/format/link_values.h"
#include "graph/format/load.h"
#include "graph/format/nodes.h"
#include "graph/places.h"
#include "graph/routers.h"
#include "network/network.h"

typedef struct {
    Routers routers;                            /* first member, so that routers_latency() accepts a Config */
    char *path, *attribute;
    int format, unit, disconnected, missing;
    Topology *topology;                         /* content of the file; set by check() */
    char *notes;                                /* description of the file for the user; set by check() */
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0, "file with routers and links; can be compressed with gzip", NULL },
    { "format", PARAM_CHOICE, FIELD(format), "auto", 0, 0,
      "format of the file; auto: detect it from the name and the first lines", TOPOLOGY_FORMATS },
    { "attribute", PARAM_TEXT, FIELD(attribute), NULL, 0, 0,
      "link attribute that contains the latencies; great-circle: computed from the distance, 200 km per ms", NULL },
    { "unit", PARAM_CHOICE, FIELD(unit), "own", 0, 0,
      "unit of the values of `attribute`; km: fibre lengths, at 200 km per ms; own: each value in the file includes "
      "its unit, such as 5 ms", "own|ns|us|ms|s|km" },
    { "disconnected", PARAM_CHOICE, FIELD(disconnected), "refuse", 0, 0,
      "if some routers are not connected: report an error, or use only the largest component", "refuse|largest" },
    { "missing", PARAM_CHOICE, FIELD(missing), "refuse", 0, 0,
      "if the attribute is great-circle and routers have no coordinates: report an error, or place them between "
      "their neighbors", "refuse|neighbors" },
    PARAM_END
};

/* Describes the file for the user.  Hosts can use `used` of the routers in `all`.  The coordinates of `filled` routers
 * were estimated. */
static char *notes_new(const Config *config, const Topology *all, uint32_t used, uint32_t filled)
{
    g_autofree char *name = g_path_get_basename(config->path);
    g_auto(GStrv) told = g_strsplit(all->notes->str, "\n", -1);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "%s: %u routers, %" G_GUINT64_FORMAT " links", name, all->nodes, graph_links(all->graph));
    file_report_declare(config->path, text->str + strlen(name) + strlen(": "));
    if (used < all->nodes) g_string_append_printf(text, "; only the largest component is used, %u routers", used);
    if (filled) g_string_append_printf(text, "; %u routers without coordinates placed between their neighbors", filled);
    for (char **note = told; *note; note++)
        if (**note) g_string_append_printf(text, "; %s", *note);
    return g_string_free(text, FALSE);
}

static void check(void *data, const Keys *keys)
{
    static const char *const units[] = { NULL, "ns", "us", "ms", "s", "km" };
    Config *config = data;
    g_autoptr(GError) error = NULL;
    GraphDetails details = { 0 };
    g_autoptr(Topology) all = topology_load_details(config->path, (TopologyFormat)config->format, (GraphOptions){ 0 },
                                                    &details, &error);
    g_clear_pointer(&details.nodes, node_table_free);
    table_source_strip(&config->path);
    if (!all) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    uint32_t filled = config->missing ? places_fill(all) : 0;
    g_autofree double *ns = g_new(double, all->graph->first[all->nodes] + 1);
    if (!topology_latencies(all, config->attribute, units[config->unit], ns, &error)) {
        bool placed = strcmp(config->attribute, "great-circle") == 0 && all->geographic && !config->missing;
        keys_fault(keys, "latency", "%s: %s%s", config->path, error->message,
                   placed ? "; add missing = neighbors" : "");
        return;
    }
    g_autofree uint32_t *labels = g_new(uint32_t, all->nodes);
    uint32_t components = graph_components(all->graph, labels);
    g_autoptr(Topology) largest = components > 1 ? topology_largest(all) : NULL;
    if (largest && !config->disconnected) {
        keys_fault(keys, "latency", "%s: the routers are not connected: %u components, the largest has %u of %u "
                   "routers; add disconnected = largest", config->path, components, largest->nodes, all->nodes);
        return;
    }
    g_autofree char *conflict = latency_unit_conflict(all, details.format, config->attribute, units[config->unit]);
    if (conflict) g_string_append_printf(all->notes, "%s\n", conflict);
    config->notes = notes_new(config, all, largest ? largest->nodes : all->nodes, filled);
    if (largest) topology_latencies(largest, config->attribute, units[config->unit], ns, NULL);
    Topology *used = config->topology = largest ? g_steal_pointer(&largest) : g_steal_pointer(&all);
    config->routers = (Routers){ used->graph, paths_new(used->graph, ns, PATHS_MEMORY), used->x, used->y };
}

static void clear(void *data)
{
    Config *config = data;
    g_clear_pointer(&config->routers.paths, paths_free);
    g_clear_pointer(&config->topology, topology_free);
    g_clear_pointer(&config->notes, g_free);
}

static const char *place_name(const void *config, uint32_t place)
{
    char **names = ((const Config *)config)->topology->names;
    return names ? names[place] : NULL;
}

static double degree(const void *config)
{
    const Graph *graph = ((const Config *)config)->topology->graph;
    return (double)graph->first[graph->nodes] / graph->nodes;
}

static uint32_t places(const void *config) { return ((const Config *)config)->topology->nodes; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }

const Network network_graph = {
    .variant = {
        .name = "graph",
        .summary = "shortest paths over a router graph from a file: `latency = graph(FILE, repetita, delay, us)`",
        .source = "reads the same file formats as `[overlay] kind = file`",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .latency = routers_latency, .position = routers_position, .path = routers_path,
    .links = routers_links, .degree = degree, .notes = notes, .place_name = place_name,
};

KIND_PHRASE(network_graph, "along the paths through the routers in {file}")
