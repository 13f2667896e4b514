/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "overlay/file.h"

#include <string.h>

#include "core/error.h"
#include "core/facts.h"
#include "core/name_list.h"
#include "core/phrase.h"
#include "core/warning.h"
#include "graph/analyse.h"
#include "graph/arrows.h"
#include "graph/format/load.h"
#include "graph/numbers.h"

typedef struct {
    OverlayFile file;           /* must be the first member */
    int format;                 /* a value of TopologyFormat */
    int numbering;              /* a value of Numbering */
    double no_link;
    Topology *topology;         /* loaded by check(); each run gets a copy */
    char *notes;                /* notes for the user; NULL: none */
    Topology *largest;          /* largest component of the graph; NULL unless the key `disconnected` is largest */
    char *source;               /* the path, with the choices of table(…) */
    GHashTable *quantities;     /* maps each request of overlay_file_values() to its result */
} Config;

static const Param params[] = {
    { "path", PARAM_FILE, FIELD(file.path), NULL, 0, 0,
      "path of the file; gzip is supported; table(FILE, from = COLUMN, to = COLUMN) selects the ends of links", NULL },
    { "format", PARAM_CHOICE, FIELD(format), "auto", 0, 0,
      "format of the file; auto: detect it from the name and the first lines", TOPOLOGY_FORMATS },
    { "numbers", PARAM_CHOICE, FIELD(numbering), "file", 0, 0,
      "meaning of node numbers in the scenario, its other files and the output; file: if the file numbers all nodes, they "
      "keep these numbers, and the lowest is the default source; position: nodes are counted from 0",
      "position|file" },
    { "directed", PARAM_BOOL, FIELD(file.directed), "no", 0, 0,
      "publications follow the arrows, from the first node of a link to its second; control messages go both ways",
      NULL },
    { "no-link", PARAM_NUMBER, FIELD(no_link), "0", 0, 0,
      "the number that means no link in an adjacency matrix, such as 9999; 0, negative numbers and empty cells always do",
      NULL },
    PARAM_END
};

KEY_FACTS(params, { "format numbers directed no-link", KEY_NEVER_VARIED, NULL })

/* Free the text. */
static char *notes_in_one_line(const Topology *topology)
{
    g_autofree char *notes = g_strchomp(g_strdup(topology->notes->str));
    g_auto(GStrv) lines = g_strsplit(notes, "\n", -1);
    return g_strjoinv("; ", lines);
}

/* Reports an error if the graph has several components, unless the scenario allows this.  Without this check,
 * every run would report the error. */
static void check_components(const Topology *topology, const Keys *keys)
{
    const char *rule = keys_value(keys, "disconnected");
    if (rule && strcmp(rule, "refuse") != 0) return;
    g_autofree uint32_t *labels = g_new(uint32_t, topology->nodes);
    uint32_t components = graph_components(topology->graph, labels);
    if (components < 2) return;
    NodeId apart = 1;
    while (labels[apart] == labels[0]) apart++;
    g_autofree char *pair = topology->names ? g_strdup_printf("'%s' to '%s'", topology->names[0], topology->names[apart])
                                            : g_strdup_printf("0 to %u", apart);

    /* A misread file often falls apart, so the user needs the reader's notes before following the advice. */
    g_autofree char *notes = notes_in_one_line(topology);
    keys_fault(keys, rule ? "disconnected" : "path", "the graph has %u components; use 'disconnected = keep' for "
               "all of them or 'disconnected = largest' for the largest one (there is no path from %s)%s%s", components,
               pair, *notes ? "; note that " : "", notes);
}

static bool are_positions(const uint64_t *numbers, uint32_t nodes)
{
    for (NodeId v = 0; v < nodes; v++)
        if (numbers[v] != v)
            return false;
    return true;
}

/* Sorts the nodes by the numbers of the file.  Then node 0, the default of many keys, is the file's lowest.  If there
 * is nothing to translate, the nodes are counted instead. */
static void sort_nodes(Config *c, const Keys *keys, bool drops_nodes)
{
    g_autofree uint64_t *numbers = topology_numbers(c->topology);
    bool is_written = keys_given(keys, "numbers");
    if (!numbers && is_written)
        keys_warn(keys, "numbers", "has no effect, because the file does not give each node a whole number; number all "
                  "nodes in the file, or remove this key and write names or positions, counted from 0");
    if (!numbers || (!is_written && !drops_nodes && are_positions(numbers, c->topology->nodes))) {
        c->numbering = NUMBERS_POSITION;
        return;
    }

    g_autoptr(Topology) read = c->topology;
    c->topology = topology_sorted(read, numbers);
}

/* Returns the numbers of the used nodes.  A component has those of the whole file, also if that needs no names. */
static uint64_t *numbers_of_used(const Config *c)
{
    uint64_t *numbers = topology_numbers(c->topology);
    if (!numbers || !c->largest) return numbers;
    g_autofree uint32_t *labels = g_new(uint32_t, c->topology->nodes);
    uint32_t components = graph_components(c->topology->graph, labels), size, kept = 0;
    uint32_t largest = graph_largest(labels, c->topology->nodes, components, &size);
    for (NodeId v = 0; v < c->topology->nodes; v++)
        if (labels[v] == largest) numbers[kept++] = numbers[v];
    return numbers;
}

static void index_nodes(Config *c)
{
    OverlayFile *file = &c->file;
    const Topology *used = file->used = c->largest ? c->largest : c->topology;
    file->numbers = numbers_of_used(c);
    if (used->names) file->names = names_new(used->names, used->nodes);
    if (used->ids) file->ids = names_new((char *const *)used->ids->pdata, used->nodes);
    if (file->numbers && c->numbering == NUMBERS_FILE) names_use_numbers(file->names, file->numbers);
}

/* Keeps the directions only if the scenario asks for them.  Otherwise adds a note if they seem to be meant: the file
 * declares arrows, or lists only some links both ways. */
static void check_arrows(Config *c, const Keys *keys)
{
    Topology *topology = c->topology;
    uint32_t one_way = topology_one_way_links(topology);
    if (c->file.directed) {
        if (!one_way)
            keys_warn(keys, "directed", "has no effect, because the file has no one-way links; remove this key");
        return;
    }

    /* A mesh cannot be directed. */
    const char *advice = keys_given(keys, "mesh") ? "" : " (to follow the arrows, set directed = yes in [overlay])";
    c->file.ignores_arrows = one_way && !keys_given(keys, "directed") &&
                             (c->file.details.arrows || topology->found.opposite);
    if (c->file.ignores_arrows)
        g_string_append_printf(topology->notes, "%u one-way link%s used in both directions%s\n", one_way,
                               one_way == 1 ? " is" : "s are", advice);
    g_clear_pointer(&topology->against, g_free);
}

static void check_no_link(const Config *c, const Keys *keys)
{
    const GraphDetails *details = &c->file.details;
    if (c->no_link != 0 && !details->is_matrix)
        keys_warn(keys, "no-link", "has no effect, because the file is not read as an adjacency matrix; remove this "
                  "key, or set format = matrix");
    else if (c->no_link > 0 && !details->has_no_link)
        keys_warn(keys, "no-link", "has no effect, because the matrix has no such entry; correct or remove this key");

    if (!details->placeholder || keys_given(keys, "no-link"))
        return;

    char number[G_ASCII_DTOSTR_BUF_SIZE];
    g_ascii_dtostr(number, sizeof number, details->placeholder);
    g_string_append_printf(c->topology->notes, "each %s is read as a link (if it means none, set no-link = %s)\n",
                           number, number);
}

static void check(void *config, const Keys *keys)
{
    Config *c = config;
    g_autoptr(GError) error = NULL;
    GraphOptions options = { .follows_arrows = c->file.directed, .no_link = c->no_link };
    c->topology = topology_load_details(c->file.path, (TopologyFormat)c->format, options, &c->file.details, &error);
    c->source = g_strdup(c->file.path);
    c->quantities = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    table_source_strip(&c->file.path);
    if (!c->topology) {
        keys_fault(keys, "path", "%s", error->message);
        return;
    }
    check_components(c->topology, keys);
    check_arrows(c, keys);
    check_no_link(c, keys);
    bool keeps_largest = g_strcmp0(keys_value(keys, "disconnected"), "largest") == 0;
    if (c->numbering == NUMBERS_FILE) sort_nodes(c, keys, keeps_largest);
    if (keeps_largest) c->largest = topology_largest(c->topology);
    index_nodes(c);
    g_autofree char *name = g_path_get_basename(c->file.path);
    g_autofree char *all = notes_in_one_line(c->topology);
    if (*all) c->notes = g_strdup_printf("%s: %s", name, all);
}

static void clear(void *config)
{
    Config *c = config;
    names_free(c->file.names);
    names_free(c->file.ids);
    g_free(c->file.numbers);
    node_table_free(c->file.details.nodes);
    topology_free(c->largest);
    topology_free(c->topology);
    g_free(c->notes);
    g_free(c->source);
    g_clear_pointer(&c->quantities, g_hash_table_unref);
}

static uint32_t nodes(const void *config)
{
    const Config *c = config;
    return c->topology ? c->topology->nodes : 0;
}

static const Names *names(const void *config) { return ((const Config *)config)->file.names; }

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

KIND_PHRASE(overlay_file, "the graph in the file {path}|a graph from a file")

KEY_PHRASES(params, { "directed", "publications cross a link in one direction only", "directed = yes" })

KIND_TRAITS(overlay_file, { TRAIT_NOT_RANDOM, NULL })

const OverlayFile *overlay_file_of(const Variant *kind, const void *config)
{
    return kind == &overlay_file.variant && config ? &((const Config *)config)->file : NULL;
}

/* Reads the file again, because its topology has neither the lines nor the cells of merged links. */
static Topology *load_quantity(const Config *c, const LinkQuantity *quantity, GError **error)
{
    GraphOptions options = { .follows_arrows = c->file.directed, .no_link = c->no_link, .quantity = quantity };
    g_autoptr(Topology) read = topology_load_details(c->source, (TopologyFormat)c->format, options, NULL, error);
    if (!read)
        return NULL;

    g_autofree uint64_t *numbers = c->numbering == NUMBERS_FILE ? topology_numbers(read) : NULL;
    g_autoptr(Topology) sorted = numbers ? topology_sorted(read, numbers) : g_steal_pointer(&read);
    return c->largest ? topology_largest(sorted) : g_steal_pointer(&sorted);
}

const double *overlay_file_values(const OverlayFile *file, const LinkQuantity *quantity, GError **error)
{
    const Config *c = (const Config *)file;
    g_autofree char *request =
        g_strdup_printf("%d %s %s", quantity->kind, quantity->unit ? quantity->unit : "", quantity->column);
    double *values = g_hash_table_lookup(c->quantities, request);
    if (values)
        return values;

    g_autoptr(Topology) topology = load_quantity(c, quantity, error);
    if (!topology)
        return NULL;
    if (graph_links(topology->graph) != graph_links(file->used->graph)) {
        error_set(error, SIM_ERROR_FILE, "%s has changed while it was read; run the command again", file->path);
        return NULL;
    }

    LinkColumn *column = topology->columns->pdata[0];
    values = g_steal_pointer(&column->values);
    g_hash_table_insert(c->quantities, g_steal_pointer(&request), values);
    return values;
}
