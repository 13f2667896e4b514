/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `topology`: build or read an overlay, show its properties, convert it and draw it. */
#include <math.h>
#include <string.h>

#include "cli/cli.h"
#include "cli/topology_nodes.h"
#include "cli/topology_table.h"
#include "core/fault.h"
#include "core/strv.h"
#include "experiment/outputs.h"
#include "graph/analyse.h"
#include "graph/arrows.h"
#include "graph/format/link_values.h"
#include "graph/format/load.h"
#include "graph/format/write.h"
#include "graph/layout.h"
#include "figure/plot_picture.h"
#include "scenario/effect/effects.h"
#include "scenario/node_names.h"
#include "scenario/normalize.h"
#include "scenario/plan.h"
#include "world/world.h"

/* Largest number of nodes for which a complete graph is drawn.  More links would only form a black area. */
enum { COMPLETE_DRAWN_MOST = 300 };

#define row topology_row

static char *output, *drawing;

static const GOptionEntry options[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output,
      "write to this file: .graphml, .gml, .dot or .edges; a node table as .csv", "FILE" },
    { "draw", 0, 0, G_OPTION_ARG_FILENAME, &drawing, "draw to this file: .svg, .pdf or .png", "FILE" },
    { 0 }
};

/* Returns the text of a scenario with the overlay that `words` describe.  words[0] is a path if `is_file` is true, else
 * a kind of overlay.  Reports repeated keys, and leaves them out. */
static char *scenario_text(char *const *words, bool is_file, Faults *faults)
{
    g_autoptr(GString) keys = g_string_new(NULL), ends = g_string_new(NULL);
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_hash_table_add(seen, g_strdup("kind"));
    if (is_file) g_hash_table_add(seen, g_strdup("path"));

    for (int i = 1; words[i]; i++) {
        g_autofree char *written = g_strndup(words[i], strcspn(words[i], "=:")), *key = typed_word(written);
        if (!g_hash_table_add(seen, g_strdup(key))) {
            faults_add(faults, G_MAXINT, NULL, key, "key is repeated");
            continue;
        }
        bool is_end = is_file && (g_str_has_prefix(words[i], "from=") || g_str_has_prefix(words[i], "to="));
        g_string_append_printf(is_end ? ends : keys, is_end ? ", %s" : "%s\n", words[i]);
    }

    /* By default, keep all components of a disconnected graph. */
    if (is_file && !g_hash_table_contains(seen, "disconnected")) g_string_append(keys, "disconnected = keep\n");
    g_autofree char *first = ends->len ? g_strdup_printf("table(%s%s)", words[0], ends->str) : g_strdup(words[0]);
    return g_strdup_printf("[scenario]\nduration = 1 s\n[network]\nlatency = 1 ms\n[protocol]\nkind = flood\n"
                           "[overlay]\nkind = %s%s\n%s", is_file ? "file\npath = " : "", first, keys->str);
}

/* words[0] is a kind of overlay or a file.  The other words have the form key=value. */
static Plan *plan_of(char *const *words, GError **error)
{
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, words[0]);
    bool is_file = !category_find(category_of("overlay"), words[0], error);
    if (is_file && !g_file_test(source.path, G_FILE_TEST_EXISTS))
        return g_prefix_error(error, "%s: file not found, and ", words[0]), NULL;

    g_clear_error(error);
    Faults *faults = faults_of_command("banyan: topology");
    g_autofree char *text = scenario_text(words, is_file, faults);
    return plan_parse_with(faults, text, strlen(text), "topology", NULL, error);
}

/* Like plan_of(), but keeps the arrows that a scenario would ignore. */
static Plan *plan_of_copy(char *const *words, GError **error)
{
    g_autoptr(Plan) plan = plan_of(words, error);
    const OverlayFile *file = plan ? scenario_file(plan->scenarios[0]) : NULL;
    if (!file || !file->ignores_arrows || plan->scenarios[0]->mesh.variant) return g_steal_pointer(&plan);

    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    strv_builder_add_all(builder, words);
    g_strv_builder_add(builder, "directed=yes");
    g_auto(GStrv) directed = g_strv_builder_end(builder);
    return plan_of(directed, error);
}

static Topology *make(const Scenario *scenario, GError **error)
{
    if (scenario_overlay(scenario)->live)
        return error_set(error, SIM_ERROR_TOPOLOGY, "'%s' has links only during a run; use a static overlay",
                         scenario->overlay.variant->name), NULL;
    Topology *made = world_overlay(scenario, 1, error);
    if (!made) return NULL;
    for (uint32_t i = 0; made->graph && i < made->graph->first[made->nodes]; i++) graph_set_latency(made->graph, i, 0);
    if (scenario->mesh.variant) g_string_append(made->notes, "\nall links of the mesh have equal latencies");
    uint32_t removed = scenario->nodes - MIN(scenario->nodes, made->nodes);
    if (removed)
        g_string_append_printf(made->notes, "\n%u node%s outside the largest component removed", removed,
                               removed == 1 ? "" : "s");
    return made;
}

/* Formats a number with at most six digits; "none" for NaN. */
static char *rounded(double value)
{
    return isnan(value) ? g_strdup("none") : g_strdup_printf("%.6g", value);
}

/* Returns the largest distance of a node from the root of its tree, in hops.  Considers all trees. */
static uint32_t depth_of(const Topology *topology)
{
    g_autofree uint32_t *depth = g_new(uint32_t, topology->nodes);
    g_autoptr(GArray) way = g_array_new(FALSE, FALSE, sizeof(NodeId));
    uint32_t deepest = 0;
    for (uint32_t t = 0; t < topology->trees; t++) {
        const NodeId *parents = topology->parents[t];
        for (NodeId v = 0; v < topology->nodes; v++) depth[v] = parents[v] == NODE_NONE ? 0 : UINT32_MAX;
        for (NodeId v = 0; v < topology->nodes; v++) {
            for (NodeId at = v; depth[at] == UINT32_MAX; at = parents[at]) g_array_append_val(way, at);
            for (; way->len; g_array_set_size(way, way->len - 1)) {
                NodeId at = g_array_index(way, NodeId, way->len - 1);
                depth[at] = depth[parents[at]] + 1;
                deepest = MAX(deepest, depth[at]);
            }
        }
    }
    return deepest;
}

static void print_figures(const Topology *topology, const Figures *figures)
{
    g_autofree char *degree = rounded(figures->degree_mean), *clustering = rounded(figures->clustering);
    g_autofree char *path = rounded(figures->mean_path);
    row("nodes", "%u", topology->nodes);
    row("links", "%" G_GUINT64_FORMAT, figures->links);
    if (topology->against)
        row("one-way links", "%u; the other lines count them in both directions", topology_one_way_links(topology));
    row("degree", "%u to %u, mean %s", figures->degree_least, figures->degree_most, degree);
    if (figures->components == 1) row("components", "1");
    else row("components", "%u, the largest has %u node%s", figures->components, figures->largest,
             figures->largest == 1 ? "" : "s");
    if (topology->trees) row("trees", "%u, depth %u", topology->trees, depth_of(topology));
    else row("trees", "%s", figures->tree ? "none in the file, but the graph is a tree" : "none");
    row("diameter", "%s%u", figures->diameter_exact ? "" : "at least ", figures->diameter);
    if (figures->diameter_exact) row("mean path", "%s", path);
    else row("mean path", "%s (from %u random nodes)", path, figures->mean_path_sources);
    row("articulation points", "%u", figures->articulation_points);
    row("transitivity", "%s", clustering);
}

/* Prints the attributes of the links with their ranges. */
static void print_columns(const Topology *topology)
{
    uint32_t links = topology->graph ? topology->graph->first[topology->nodes] : 0;
    for (guint c = 0; links && c < topology->columns->len; c++) {
        const LinkColumn *column = topology->columns->pdata[c];
        double least = INFINITY, most = -INFINITY;
        const char *text = NULL;
        for (uint32_t i = 0; i < links; i++) {
            if (column->values) least = fmin(least, column->values[i]), most = fmax(most, column->values[i]);
            else if (!text) text = column->texts[i];
        }
        if (column->values) row("column", "%s: %.6g to %.6g", column->name, least, most);
        else row("column", "%s: text, for example '%s'", column->name, text ? text : "");
    }
}

/* Prints the line for a column of losses or bandwidths, if all its cells can be read. */
static void print_quantity(const OverlayFile *file, Unit kind)
{
    LinkQuantity guess;
    if (!link_quantity_guess(file->used, file->details.format, kind, &guess) || !overlay_file_values(file, &guess, NULL))
        return;

    g_autofree char *line = link_quantity_line(&guess);
    row("in [network]", "%s", line);
    if (guess.unit && !format_defined_unit(file->details.format, guess.column, kind))
        row("", "the file has no unit; check that it is %s", guess.unit);
}

/* Prints the lines with which a scenario uses the latencies and node attributes of the file. */
static void print_advice(const Topology *topology, const OverlayFile *file, const char *path, bool connected)
{
    g_autoptr(Topology) largest = connected ? NULL : topology_largest(topology);
    LinkAdvice advice;
    if (topology_advise(largest ? largest : topology, &advice)) {
        if (file) link_advice_follow_format(&advice, file->details.format);
        g_autofree char *latency = link_advice_text(&advice);
        bool is_open = advice.has_rival || (file && file->details.has_untitled_values);
        if (is_open) row("latency", "no title decides among these columns; choose one with link(COLUMN, UNIT)");
        else row("latency", "latency = %s", latency);
        if (advice.guessed && !is_open)
            row("", "the file has no unit; if it is not %s, write ns, us, ms, s or km", advice.unit);
        if (!connected) row("in [overlay]", "disconnected = largest");
    }
    if (connected && file) {
        print_quantity(file, UNIT_SHARE);
        print_quantity(file, UNIT_BANDWIDTH);
    }
    if (connected && file && file->details.has_stakes) topology_show_node_weights(path, topology->nodes);
    if (file && file->details.nodes) topology_show_node_columns(file->details.nodes);
}

typedef struct { const Topology *topology; GraphCopy *copy; } Writing;

static bool write_graph(const char *path, const void *data, GError **error)
{
    const Writing *writing = data;
    return topology_write_copy(writing->topology, writing->copy, path, error);
}

static void print_differences(const GraphCopy *copy)
{
    for (guint i = 0; i < copy->changed->len; i++) row("written", "%s", (char *)copy->changed->pdata[i]);

    g_autofree char *lost = strings_join(copy->lost, "; ", "; ");
    if (*lost) row("not written", "%s", lost);
}

static bool draw(Topology *topology, const char *name, GError **error)
{
    g_autofree char *title = g_path_get_basename(name);
    if (topology->complete && topology->nodes <= COMPLETE_DRAWN_MOST)
        topology->graph = graph_new_complete(topology->nodes);
    if (topology->graph && !topology_layout(topology, 1, error)) return false;
    return plot_picture_draw(topology, title, drawing, error);
}

/* True if the graph has weights and more than 70 % of all possible links, as a table of latencies has. */
static bool is_dense(const Topology *topology, const OverlayFile *file)
{
    double nodes = topology->nodes;
    if (file && file->details.format == FORMAT_REPETITA) return false;      /* a table would not know its units */
    return topology->columns->len && (2.8 * (double)graph_links(topology->graph) >= nodes * (nodes - 1) ||
                                      (file && file->details.format == FORMAT_MATRIX));
}

static bool run(char **arguments, GError **error)
{
    Figures figures;
    const char *path = arguments[0];
    bool is_file = !category_find(category_of("overlay"), path, NULL);
    bool writes_nodes = output && g_regex_match_simple("[.]csv$", output, G_REGEX_CASELESS | G_REGEX_RAW, 0);
    if (is_file && !drawing && (writes_nodes || (!output && topology_chooses_nodes(arguments))))
        return topology_write_nodes(arguments, output, error);

    bool tables = !arguments[1] && !output && !drawing && is_file;
    bool has_other_uses = false;
    if (tables && topology_show_table(path, &has_other_uses, error)) return true;
    if (*error) return false;
    g_autoptr(Plan) plan = output ? plan_of_copy(arguments, error) : plan_of(arguments, error);
    const OverlayFile *file = plan ? scenario_file(plan->scenarios[0]) : NULL;
    g_autoptr(Topology) topology = plan ? make(plan->scenarios[0], error) : NULL;
    if (!topology && tables && !has_other_uses && topology_show_rest(path, error)) return true;
    if (!topology) return false;
    topology_analyse(topology, 1, &figures);
    g_auto(GraphCopy) copy = { .nodes = file ? file->details.nodes : NULL, .numbers = file ? file->numbers : NULL,
                               .format = file ? file->details.format : FORMAT_AUTO };
    if (output && !output_write_with(output, write_graph, &(Writing){ topology, &copy }, error)) return false;
    if (drawing && !draw(topology, arguments[0], error)) return false;
    print_figures(topology, &figures);
    print_columns(topology);
    if (topology->found.links) print_advice(topology, file, path, figures.components == 1);
    if (output) print_differences(&copy);
    g_auto(GStrv) notes = g_strsplit(topology->notes->str, "\n", -1);
    for (char **note = notes; *note; note++)
        if (**note) row("note", "%s", *note);
    if (part_has_trait(plan->scenarios[0], &plan->scenarios[0]->overlay, TRAIT_LINKS_BY_LATENCY))
        row("note", "all latencies are equal here; in a scenario, the links depend on [network] latency");
    /* Groups with their members look like a graph with one component per group. */
    g_autofree char *candidates = tables && figures.components > 1 ? topology_node_candidates(path) : NULL;
    if (candidates) row("note", "%s", candidates);
    if (tables && !has_other_uses && is_dense(topology, file)) topology_show_latencies(path, true);
    if (tables && figures.links < topology->nodes && topology_show_racks(path)) return true;
    if (has_other_uses) topology_show_other_uses(path);
    else if (tables && figures.components > 1 && file && file->details.format == FORMAT_CSV)
        (void)topology_show_nodes(path, NODES_BESIDE_PAIRS);
    return true;
}

const Command command_topology = {
    .name = "topology",
    .task = TASK_LOOK_UP,
    .synonyms = "convert import",
    .example = "links.csv --draw links.svg",
    .usage = "KIND|FILE [key=value]… [-o FILE] [--draw FILE]",
    .summary = "build, inspect, convert or draw an overlay; show how a table is parsed",
    .details = "KIND is a static overlay from `banyan list overlays`. Its keys follow, for example `banyan topology "
               "random-regular nodes=100 degree=4 seed=7`. The format of a FILE is detected, unless you add "
               "format=NAME; from=COLUMN to=COLUMN select the ends of links. "
               "To use the latencies of the file, copy the output line `latency` into the section "
               "[network] of a scenario. For a table of nodes, latencies, cities,"
               " coordinates, classes, weights or churn, the "
               "output shows how each column is interpreted, and the line to copy into the scenario. "
               "rows=KEY and name=COLUMN select the nodes of a node table, and -o nodes.csv writes it as it was "
               "read.\n\n"
               "Diameter and mean path are in hops, over connected pairs of nodes. For large graphs, the diameter is a "
               "lower bound, and the mean path is estimated from 64 random start nodes.",
    .options = options, .least = 1, .most = -1, .run = run,
};
