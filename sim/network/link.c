/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The latency of a link comes from the overlay's file.  The latency between nodes that are not
 * neighbors is that of the shortest path over these links. */
#include "core/error.h"
#include "core/phrase.h"
#include "graph/format/load.h"
#include "graph/paths.h"
#include "graph/places.h"
#include "network/network.h"

typedef struct {
    char *attribute;
    int unit, direction, missing;
} Config;

static const Param params[] = {
    { "attribute", PARAM_TEXT, FIELD(attribute), NULL, 0, 0,
      "link attribute that contains the latencies; great-circle: computed from the distance, 200 km per ms", NULL },
    { "unit", PARAM_CHOICE, FIELD(unit), "own", 0, 0,
      "unit of the values of `attribute`; km: fibre lengths, at 200 km per ms; own: each value in the file includes "
      "its unit, such as 5 ms", "own|ns|us|ms|s|km" },
    { "direction", PARAM_CHOICE, FIELD(direction), "one-way", 0, 0,
      "type of the values: round-trip times, which are divided by two, or one-way latencies", "one-way|rtt" },
    { "missing", PARAM_CHOICE, FIELD(missing), "refuse", 0, 0,
      "if the attribute is great-circle and nodes have no coordinates: report an error, or place them between "
      "their neighbors", "refuse|neighbors" },
    PARAM_END
};

static void *build(const void *data, const NetworkScope *scope, GError **error)
{
    static const char *const units[] = { NULL, "ns", "us", "ms", "s", "km" };
    const Config *config = data;
    const Graph *graph = scope->overlay->graph;
    if (!graph)
        return error_set(error, SIM_ERROR_TOPOLOGY,
                         "latency = link(%s): a complete overlay has no latencies; use an overlay from a file",
                         config->attribute), NULL;
    g_autofree double *ns = g_new(double, graph->first[graph->nodes] + 1);
    g_autoptr(GError) reason = NULL;
    g_autoptr(Topology) placed = topology_copy(scope->overlay);
    if (config->missing) places_fill(placed);
    bool unplaced = g_str_equal(config->attribute, "great-circle") && placed->geographic && !config->missing;
    if (!topology_latencies(placed, config->attribute, units[config->unit], ns, &reason))
        return error_set(error, reason->code, "latency = link(%s): %s%s", config->attribute, reason->message,
                         unplaced ? "; add missing = neighbors" : ""), NULL;
    for (uint32_t i = 0; config->direction && i < graph->first[graph->nodes]; i++) ns[i] /= 2;
    return paths_new(graph, ns, PATHS_MEMORY);
}

static void unbuild(void *paths) { paths_free(paths); }
static SimTime latency(const void *paths, NodeId a, NodeId b) { return paths_direct((Paths *)paths, a, b); }
static SimTime least(const void *paths) { return paths_shortest_link(paths); }

const Network network_link = {
    .variant = {
        .name = "link",
        .summary = "link latencies from the overlay file: `latency = link(delay, ms)`",
        .source = "reads the same file formats as `[overlay] kind = file`",
        .params = params, .config_size = sizeof(Config),
    },
    .after_overlay = true, .build = build, .free = unbuild, .latency = latency, .least = least,
};

KIND_PHRASE(network_link, "from \"{attribute}\" in the overlay's file")
