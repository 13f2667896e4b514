/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/facts.h"
#include "graph/analyse.h"
#include "graph/format/load.h"
#include "overlay/overlay.h"

typedef struct {
    char *path;
    int format;                 /* a value of TopologyFormat */
    Topology *topology;         /* loaded by check(); each run gets a copy */
    char *notes;                /* notes for the user; NULL: none */
    Topology *largest;          /* largest component of the graph; NULL unless the key `disconnected` is largest */
    Names *names;               /* names of the used nodes; NULL: they only have numbers */
} Config;

static const Param params[] = {
    { "path", PARAM_FILE, FIELD(path), NULL, 0, 0, "path of the file; gzip is supported", NULL },
    { "format", PARAM_CHOICE, FIELD(format), "auto", 0, 0,
      "format of the file; auto: detect it from the name and the first lines", TOPOLOGY_FORMATS },
    PARAM_END
};

KEY_FACTS(params, { "format", KEY_NEVER_VARIED, NULL })

/* Reports an error if the graph has several components, unless the scenario allows this.  Without this check,
 * every run would report the error. */
static void check_components(const Topology *topology, const Keys *keys)
{
    const char *rule = keys_value(keys, "disconnected");
    if (rule && strcmp(rule, "refuse") != 0) return;
    g_autofree uint32_t *labels = g_new(uint32_t, topology->nodes);
    uint32_t components = graph_components(topology->graph, labels);
    if (components > 1)
        keys_fault(keys, rule ? "disconnected" : "path", "the graph has %u components; use 'disconnected = keep' for "
                   "all of them or 'disconnected = largest' for the largest one", components);
}

static void check(void *config, const Keys *keys)
{
    Config *c = config;
    g_autoptr(GError) error = NULL;
    c->topology = topology_load(c->path, (TopologyFormat)c->format, &error);
    if (!c->topology) {
        keys_fault(keys, "path", "%s", error->message);
        return;
    }
    check_components(c->topology, keys);
    if (g_strcmp0(keys_value(keys, "disconnected"), "largest") == 0) c->largest = topology_largest(c->topology);
    const Topology *used = c->largest ? c->largest : c->topology;
    if (used->names) c->names = names_new(used->names, used->nodes);
    g_autofree char *name = g_path_get_basename(c->path);
    g_auto(GStrv) lines = g_strsplit(g_strchomp(c->topology->notes->str), "\n", -1);
    g_autofree char *all = g_strjoinv("; ", lines);
    if (*all) c->notes = g_strdup_printf("%s: %s", name, all);
}

static void clear(void *config)
{
    Config *c = config;
    names_free(c->names);
    topology_free(c->largest);
    topology_free(c->topology);
    g_free(c->notes);
}

static uint32_t nodes(const void *config)
{
    const Config *c = config;
    return c->topology ? c->topology->nodes : 0;
}

static const Names *names(const void *config) { return ((const Config *)config)->names; }

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    return topology_copy(((const Config *)config)->topology);
}

static const char *notes(const void *config) { return ((const Config *)config)->notes; }

static double degree(const void *config, double nodes)
{
    return nodes > 0 ? graph_links(((const Config *)config)->topology->graph) * 2.0 / nodes : 0;
}

const Overlay overlay_file = {
    .variant = {
        .name = "file",
        .summary = "nodes and links from a file, with names and measured values",
        .source = "GraphML, GML, GEXF, DOT, JSON, YAML, CSV, Pajek, SNDlib, edge lists, matrices, BRITE, Inet, "
            "Orbis, Rocketfuel, GT-ITM, REPETITA, Lightning",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .from_file = true, .nodes = nodes, .names = names, .degree = degree, .build = build, .notes = notes,
};

KIND_TRAITS(overlay_file, { TRAIT_NOT_RANDOM, NULL })
