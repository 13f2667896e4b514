/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/nodes/selectors.h"

#include <string.h>

#include "core/declared.h"
#include "core/fault.h"
#include "core/table/sheet.h"
#include "failure/region.h"
#include "scenario/layers.h"
#include "scenario/node_names.h"
#include "scenario/nodes/places.h"
#include "scenario/sites.h"

enum { NODES_SHOWN = 3, PLACES_SHOWN = 6 };

char *node_list_text(const Scenario *scenario, const NodeId *nodes, uint32_t count)
{
    if (!count)
        return g_strdup("no node");

    GString *text = g_string_new(NULL);
    if (!scenario_names(scenario))
        g_string_append(text, count == 1 ? "node " : "nodes ");
    for (uint32_t i = 0; i < MIN(count, NODES_SHOWN); i++) {
        g_autofree char *label = scenario_node_label(scenario, nodes[i]);
        g_string_append_printf(text, "%s%s", i ? ", " : "", label);
    }

    if (count > NODES_SHOWN)
        g_string_append_printf(text, " and %u more", count - NODES_SHOWN);
    return g_string_free(text, FALSE);
}

/* ---- places and sites ---- */

static void append_candidates(GString *text, const char *what, const GPtrArray *names)
{
    g_autofree char *list = names && names->len ? texts_listed(names, PLACES_SHOWN) : NULL;
    if (list)
        g_string_append_printf(text, " (%s: %s)", what, list);
}

static PlaceMatch match_places(const Scenario *scenario, const char *key, const char *const *patterns,
                               SiteMatching sites)
{
    g_autoptr(GArray) nodes = nodes_at_places(scenario, patterns, sites);
    g_autofree char *written = g_strjoinv("', '", (char **)patterns);
    if (!nodes)
        return (PlaceMatch){ key, g_strdup_printf("the nodes that each run puts at '%s'", written), false };
    if (nodes->len)
        return (PlaceMatch){ key, node_list_text(scenario, &g_array_index(nodes, NodeId, 0), nodes->len), false };

    GString *text = g_string_new(NULL);
    g_autoptr(GPtrArray) places = scenario_place_names(scenario);
    g_auto(FixedLayout) layout = fixed_layout(scenario);
    g_string_printf(text, "no node at '%s'", written);
    append_candidates(text, "places", places);
    if (scenario->sites && (scenario->sites->kind == SITES_BLOCKS || scenario->sites->kind == SITES_SETS))
        append_candidates(text, "sites", layout.site_names);
    return (PlaceMatch){ key, g_string_free(text, FALSE), true };
}

PlaceMatch match_of_set(const Scenario *scenario, const NodeSet *set)
{
    if (!set->places)
        return (PlaceMatch){ 0 };
    return match_places(scenario, "members", (const char *const *)set->places,
                        set->names_sites ? SITES_TOO : SITES_IGNORED);
}

PlaceMatch match_of_failure(const Scenario *scenario, const Part *failure)
{
    const char *place = region_place(failure->variant, failure->config);
    if (!place)
        return (PlaceMatch){ 0 };
    return match_places(scenario, "place", (const char *const[]){ place, NULL }, SITES_FIRST);
}

static void add_sites(GPtrArray *lines, const Scenario *scenario, SelectorChoice choice)
{
    if (!scenario->sites || (choice != SELECTORS_ALL && !scenario_names(scenario)))
        return;

    g_auto(FixedLayout) layout = fixed_layout(scenario);
    if (!layout.site_of) {
        if (choice == SELECTORS_ALL)
            g_ptr_array_add(lines, g_strdup("sites: assigned in each run"));
        return;
    }

    GString *text = g_string_new("sites: ");
    g_autofree NodeId *members = g_new(NodeId, layout.nodes);
    for (uint32_t site = 0; site < MIN(layout.site_names->len, PLACES_SHOWN); site++) {
        uint32_t count = 0;
        for (NodeId v = 0; v < layout.nodes; v++)
            if (layout.site_of[v] == site)
                members[count++] = v;

        g_autofree char *list = node_list_text(scenario, members, count);
        g_string_append_printf(text, "%s%s = %s", site ? "; " : "", (char *)layout.site_names->pdata[site], list);
    }

    if (layout.site_names->len > PLACES_SHOWN)
        g_string_append_printf(text, "; %u sites in all", layout.site_names->len);
    g_ptr_array_add(lines, g_string_free(text, FALSE));
}

/* ---- sets of nodes ---- */

static char *nodes_text(const Scenario *scenario, const Nodes *nodes, const char *how_chosen)
{
    g_auto(GStrv) places = nodes_place_patterns(scenario, nodes);
    if (places)
        return match_places(scenario, NULL, (const char *const *)places, SITES_TOO).text;

    uint32_t count = nodes_count(nodes, scenario->nodes);
    switch (nodes->kind) {
    case NODES_ABSENT:
        return NULL;
    case NODES_ALL:
        return g_strdup("all nodes");
    case NODES_EACH:
        return g_strdup("a random node each time");
    case NODES_MEMBERS:
        return g_strdup_printf("the members of the group '%s'", nodes->group);
    case NODES_SET:
        return g_strdup_printf("the node set '%s'", nodes->group);
    case NODES_LISTED: {
        g_autoptr(GArray) list = nodes_fixed(scenario, nodes);
        return list ? node_list_text(scenario, &g_array_index(list, NodeId, 0), list->len)
                    : g_strdup_printf("%u nodes", count);
    }
    default:
        return count ? g_strdup_printf("%u %s node%s", count, how_chosen, count == 1 ? "" : "s") : g_strdup("no node");
    }
}

/* A count of brokers, or of the nodes of a core, is not drawn; see core_spread(). */
static char *core_text(const Scenario *scenario, const Nodes *core)
{
    if (core->kind != NODES_COUNT && core->kind != NODES_SHARE && core->kind != NODES_RANDOM)
        return nodes_text(scenario, core, "random");

    uint32_t count = nodes_count(core, scenario->nodes);
    return g_strdup_printf("%u node%s: the lowest numbers that are no source%s", count, count == 1 ? "" : "s",
                           scenario->sites ? ", spread over the sites" : "");
}

/* Frees `text`, which may be NULL.  So may `key`. */
static void add_line(GPtrArray *lines, const Section *section, const char *key, char *text)
{
    if (text)
        g_ptr_array_add(lines, g_strdup_printf("%s%s%s: %s", section->title, key ? ", " : "", key ? key : "", text));
    g_free(text);
}

/* A default such as source = 0 gets a line only if the nodes have names. */
static void add_keys(GPtrArray *lines, const Scenario *scenario, const Section *section, const Param *params,
                     const void *config)
{
    for (const Param *p = params; section && p && p->type; p++) {
        if (p->type != PARAM_NODES && p->type != PARAM_MEMBERS)
            continue;

        const Nodes *nodes = (const void *)((const char *)config + p->offset);
        bool is_obvious = strcmp(p->name, "nodes") == 0 || strcmp(p->name, "members") == 0;
        if (!section_entry(section, p->name) && (nodes->kind != NODES_LISTED || !scenario_names(scenario)))
            continue;

        char *text = key_is(p, KEY_SELECTS_CORE) ? core_text(scenario, nodes) : nodes_text(scenario, nodes, "random");
        add_line(lines, section, is_obvious ? NULL : p->name, text);
    }
}

/* The kind NULL is for the communication models, whose kinds are sections. */
static void add_parts(GPtrArray *lines, const Scenario *scenario, const Ini *setting, const char *kind,
                      const GPtrArray *parts)
{
    FOR_PARTS (part, parts) {
        const Section *section = ini_section(setting, section_kind(kind ? kind : part->variant->name), part->name);
        add_keys(lines, scenario, section, part->variant->params, part->config);
        add_line(lines, section, NULL, match_of_failure(scenario, part).text);
    }
}

static char *parts_text(const NodeSets *sets, const NodeSet *section)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t i = 0; i < section->part_count; i++)
        g_ptr_array_add(names, (gpointer)sets->parts[section->first_part + i].name);

    g_autofree char *list = texts_listed(names, PLACES_SHOWN);
    return g_strconcat("the sets ", list, NULL);
}

/* Adds a line for each node set, and for each key of the other sections that selects nodes. */
static void add_sections(GPtrArray *lines, const Scenario *scenario, const Ini *setting)
{
    for (uint32_t s = 0; scenario->sets && s < scenario->sets->count; s++) {
        const NodeSet *set = &scenario->sets->list[s];
        if (set->tier)
            continue;

        char *text = set->is_divided ? parts_text(scenario->sets, set) : match_of_set(scenario, set).text;
        if (!text)
            text = nodes_text(scenario, &set->members, set->heaviest ? "heaviest" : "random");
        add_line(lines, ini_section(setting, section_kind("nodes"), set->name), NULL, text);
    }

    FOR_POINTERS (const Group, group, scenario->groups)
        add_keys(lines, scenario, ini_section(setting, section_kind("group"), group->name), group_params, group);

    add_keys(lines, scenario, ini_section(setting, section_kind("protocol"), NULL), scenario->protocol.variant->params,
             scenario->protocol.config);
    add_parts(lines, scenario, setting, "workload", scenario->workloads);
    add_parts(lines, scenario, setting, NULL, scenario->models);
    add_parts(lines, scenario, setting, "failure", scenario->failures);
}

/* ---- the plan ---- */

static GPtrArray *lines_at(const Plan *plan, uint32_t variant, uint32_t point, SelectorChoice choice)
{
    const Scenario *scenario = plan->scenarios[variant * plan->point_count + point];
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    add_sites(lines, scenario, choice);
    if (choice != SELECTORS_ALL)
        return lines;

    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[point].values, ignored);
    add_sections(lines, scenario, setting);
    return lines;
}

/* Appends the variant's new lines to `order`, and its name to the array that `owners` has for each of its lines. */
static void collect_lines(const Plan *plan, uint32_t variant, SelectorChoice choice, GPtrArray *order,
                          GHashTable *owners)
{
    g_autoptr(GPtrArray) first = lines_at(plan, variant, 0, choice);
    g_autoptr(GPtrArray) last = plan->point_count > 1 ? lines_at(plan, variant, plan->point_count - 1, choice) : NULL;
    for (guint i = 0; i < first->len; i++) {
        bool is_swept = last && (i >= last->len || strcmp(first->pdata[i], last->pdata[i]) != 0);
        g_autofree char *line = g_strconcat(first->pdata[i], is_swept ? " (first sweep point)" : "", NULL);
        GPtrArray *variants = g_hash_table_lookup(owners, line);
        if (!variants) {
            variants = g_ptr_array_new();
            g_hash_table_insert(owners, line, variants);
            g_ptr_array_add(order, g_steal_pointer(&line));
        }
        g_ptr_array_add(variants, plan->variants[variant]);
    }
}

GPtrArray *plan_selector_lines(const Plan *plan, SelectorChoice choice)
{
    g_autoptr(GPtrArray) order = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) owners =
        g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
    for (uint32_t variant = 0; variant < plan->variant_count; variant++)
        collect_lines(plan, variant, choice, order, owners);

    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < order->len; i++) {
        g_autoptr(GString) line = g_string_new(order->pdata[i]);
        const GPtrArray *variants = g_hash_table_lookup(owners, line->str);
        if (variants->len < plan->variant_count)
            append_candidates(line, variants->len == 1 ? "variant" : "variants", variants);
        g_ptr_array_add(lines, error_text(line->str));
    }
    return lines;
}
