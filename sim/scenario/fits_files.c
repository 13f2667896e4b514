/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Matches the nodes of the overlay by name with places (the locations of the latency model, such as cities) and with
 * the machines of churn traces.  Adds a note if a file has names or latencies that no key uses. */
#include <string.h>

#include "core/file.h"
#include "core/name_list.h"
#include "core/table/sheet.h"
#include "failure/churn.h"
#include "graph/format/link_values.h"
#include "graph/format/load.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"

enum { NAMES_SHOWN = 4 };

/* Returns the first names in quotes, for an error message.  Free it. */
static char *first_names(const GPtrArray *names)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < MIN(names->len, NAMES_SHOWN); i++)
        g_string_append_printf(text, "%s'%s'", i ? ", " : "", (char *)names->pdata[i]);
    return g_string_free(g_string_append(text, names->len > NAMES_SHOWN ? ", …" : ""), FALSE);
}

/* ---- places ---- */

/* Returns the place that has the name or id of a node; NODE_NONE if no place or several have it. */
static uint32_t place_of(const Scenario *scenario, const Names *places, NodeId node, GPtrArray *unmatched)
{
    const OverlayFile *file = scenario_file(scenario);
    const Names *names = scenario_names(scenario);
    uint32_t count;
    g_autofree char *number = g_strdup_printf("%" G_GUINT64_FORMAT, file && file->numbers ? file->numbers[node] : node);
    const char *name = names ? names_list(names, &count)[node] : number;

    uint32_t place = names_find(places, name);
    if (place == NODE_NONE && file && file->ids && strcmp(name, number) != 0)
        place = names_find(places, file->used->ids->pdata[node]);
    if (place == NODE_NONE)
        g_ptr_array_add(unmatched, g_strdup(name));
    return place;
}

/* Returns the place of each node by its name.  Free it. */
static uint32_t *places_match(const Scenario *scenario, GPtrArray *unmatched)
{
    const OverlayFile *file = scenario_file(scenario);
    g_autoptr(GPtrArray) list = network_place_names(scenario);
    g_autoptr(Names) places = names_new((char *const *)list->pdata, list->len);
    uint32_t *place = g_new0(uint32_t, scenario->nodes);
    for (NodeId v = 0; v < (file ? file->used->nodes : scenario->nodes); v++)
        place[v] = place_of(scenario, places, v, unmatched);
    return place;
}

static char *places_text(const Scenario *scenario)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t p = 0; p < network_place_count(scenario); p++)
        if (network_place_name(scenario, p))
            g_ptr_array_add(names, (gpointer)network_place_name(scenario, p));

    g_autofree char *first = first_names(names);
    return names->len ? g_strconcat("the places are called ", first, NULL) : g_strdup("the places have no names");
}

/* Returns the title of a column that names each node exactly once; NULL if there is none.  Free it. */
static char *column_of_nodes(const Scenario *scenario, const char *path)
{
    g_auto(Sheet) table = { 0 };
    if (!sheet_open(&table, path, 2, NULL))
        return NULL;

    for (guint column = 0; column < table.width; column++) {
        g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
        bool repeated = false;
        for (guint row = 1; row < table.rows && !repeated; row++) {
            NodeId node = scenario_node_named(scenario, sheet_cell(&table, row, column));
            repeated = node != NODE_NONE && !g_hash_table_add(named, GUINT_TO_POINTER(node));
        }
        if (!repeated && g_hash_table_size(named) == scenario->nodes)
            return title_as_argument(sheet_cell(&table, 0, column));
    }
    return NULL;
}

/* Proposes another column for the names of the places, if the network lets the user choose one. */
static char *naming_remedy(const Scenario *scenario)
{
    const Variant *kind = scenario->latency.variant;
    char *const *file = part_field(&scenario->latency, "file", PARAM_FILE);
    const char *path = file && params_find(kind->params, "name") ? *file : NULL;

    g_autofree char *title = path ? column_of_nodes(scenario, path) : NULL;
    if (!title)
        return g_strdup("give each node's name to one place, or use placement = random");

    g_autofree char *inner = NULL;
    g_free(parse_call(scenario->network.latency, &inner));
    g_auto(GStrv) arguments = parse_list(inner ? inner : path);
    return g_strdup_printf("write %s(%s, name = %s%s)", kind->name, arguments[0], title, arguments[1] ? ", …" : "");
}

static void place_by_name(const Making *making, const Keys *keys)
{
    Scenario *scenario = making->scenario;
    const OverlayFile *file = scenario_file(scenario);
    uint32_t places = scenario_network(scenario)->places(scenario->latency.config);
    if (!scenario_names(scenario) && !file && scenario->nodes > places) {
        keys_fault(keys, "placement",
                   "the nodes have only numbers, and there are %u nodes but %u places; use an "
                   "overlay from a file with the names of the places, or placement = random",
                   scenario->nodes, places);
        return;
    }
    if (file && scenario->mesh.variant && file->used->nodes < scenario->nodes) {
        keys_fault(keys, "placement", "'by-name' needs a connected mesh; remove the smaller components from its file");
        return;
    }

    g_autoptr(GPtrArray) unmatched = g_ptr_array_new_with_free_func(g_free);
    scenario->places = places_match(scenario, unmatched);
    if (!unmatched->len)
        return;

    g_autofree char *first = first_names(unmatched);
    g_autofree char *called = places_text(scenario);
    g_autofree char *remedy = naming_remedy(scenario);
    keys_fault(keys, "placement", "%u node%s no place of the same name, or several: %s; %s; %s", unmatched->len,
               unmatched->len == 1 ? " has" : "s have", first, called, remedy);
}

/* Suggests placement = by-name if every node is named after a place, but may be placed elsewhere.  `names`
 * identifies the data that was read from `path`. */
static void note_places(const Making *making, const char *path, const void *names, uint32_t nodes)
{
    const Scenario *scenario = making->scenario;
    bool in_order = scenario->network.placement == PLACEMENT_IN_ORDER;
    const void *once = in_order ? (const void *)path : names;
    if (!network_place_name(scenario, 0) || !parts_first(making->parts, scenario->latency.config, once))
        return;

    g_autoptr(GPtrArray) unmatched = g_ptr_array_new_with_free_func(g_free);
    g_autofree uint32_t *place = places_match(scenario, unmatched);
    for (NodeId v = 0; v < nodes; v++)
        in_order = in_order && place[v] == v;

    if (!unmatched->len && !in_order)
        file_note(path,
                  "each node has the name of a place, but is not put there; to do so, write "
                  "'placement = by-name' in [network]",
                  "");
}

/* ---- the delays of the links ---- */

static bool network_reads(const Part *latency, const char *path)
{
    for (const Param *p = latency->variant->params; p && p->type; p++)
        if (p->type == PARAM_FILE && g_strcmp0(*(char *const *)((const char *)latency->config + p->offset), path) == 0)
            return true;
    return false;
}

static void note_delays(const Making *making, const OverlayFile *file)
{
    const Scenario *scenario = making->scenario;
    LinkAdvice advice;
    if (scenario_network(scenario)->after_overlay || scenario->mesh.variant || !file->used->columns->len ||
        network_reads(&scenario->latency, file->path) || !parts_first(making->parts, file, file) ||
        !topology_advise(file->used, &advice) || !advice.delays)
        return;

    if (advice.has_rival || file->details.has_untitled_values) {
        file_note(file->path,
                  "several columns could have the latencies, but none is used; `banyan topology FILE` lists them", "");
        return;
    }

    link_advice_follow_format(&advice, file->details.format);
    g_autofree char *line = link_advice_text(&advice);
    file_notef(file->path,
               "the column '%s' is not used; to take the latencies from it, write "
               "'latency = %s' in [network]",
               advice.column->name, line);
}

/* ---- traces ---- */

static void fit_trace(const Making *making, const Part *failure)
{
    const Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "failure", failure->name);
    ChurnTrace churn = churn_trace(failure->variant, failure->config);
    if (!churn.trace)
        return;

    g_autoptr(GPtrArray) unmatched = g_ptr_array_new();
    bool by_name = churn.mapping == MAPPING_BY_NAME, in_order = churn.mapping == MAPPING_IN_ORDER;
    for (uint32_t m = 0; churn.trace->names && m < churn.trace->nodes && (by_name || !unmatched->len); m++) {
        NodeId node = scenario_node_named(scenario, churn.trace->names[m]);
        if (node == NODE_NONE)
            g_ptr_array_add(unmatched, churn.trace->names[m]);
        in_order = in_order && node == m;
    }

    if (by_name && !churn.trace->names) {
        keys_fault(keys, "mapping", "the machines of this trace have no names; use mapping = sample or in-order");
    } else if (by_name && unmatched->len) {
        g_autofree char *first = first_names(unmatched);
        keys_fault(keys, "mapping",
                   "%u machine%s of the trace %s no node of the same name, or several: %s; use the "
                   "names or ids of the nodes, or mapping = sample",
                   unmatched->len, unmatched->len == 1 ? "" : "s", unmatched->len == 1 ? "has" : "have", first);
    } else if (!by_name && churn.trace->names && !unmatched->len && !in_order) {
        g_auto(TableSource) source = { 0 };
        table_source_parse(&source, churn.path);
        g_autofree char *note = g_strdup_printf("the trace names nodes of the overlay, but other nodes may replay it; "
                                                "to keep them, write 'mapping = by-name' in [failure %s]",
                                                failure->name);
        file_note(source.path, note, "");
    }
}

void fits_files(Making *making)
{
    const Scenario *scenario = making->scenario;
    const OverlayFile *file = scenario_file(scenario);
    if (!scenario->nodes)
        return;

    for (guint i = 0; i < scenario->failures->len; i++)
        fit_trace(making, scenario->failures->pdata[i]);

    if (!scenario->latency.config)
        return;
    if (file)
        note_delays(making, file);
    if (file && file->details.has_stakes && !ini_entry(making->setting, "overlay", NULL, "weights"))
        file_note(file->path, "the stakes of the nodes are used only with 'weights = FILE' in [overlay]", "");

    if (!scenario_network(scenario)->places || making_has_column(making, "network", "placement"))
        return;
    if (scenario->network.placement == PLACEMENT_BY_NAME)
        place_by_name(making, making_keys(making, "network", NULL));
    else if (file)
        note_places(making, file->path, file, file->used->nodes);
    else if (scenario->rows)
        note_places(making, scenario->rows->table->sheet.text->file, scenario->rows->table, scenario->nodes);
}
