/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/nodes/places.h"

#include "core/spelling.h"
#include "core/strv.h"
#include "failure/link_cut.h"
#include "registry/plugins.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"
#include "scenario/sites.h"

uint32_t network_place_count(const Scenario *scenario)
{
    const Network *network = scenario_network(scenario);
    return scenario->latency.config && network->places ? network->places(scenario->latency.config) : 0;
}

const char *network_place_name(const Scenario *scenario, uint32_t place)
{
    const Network *network = scenario_network(scenario);
    const char *name = network->place_name ? network->place_name(scenario->latency.config, place) : NULL;
    return name && *name ? name : NULL;
}

GPtrArray *network_place_names(const Scenario *scenario)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (uint32_t p = 0, count = network_place_count(scenario); p < count; p++) {
        const char *name = network_place_name(scenario, p);
        g_ptr_array_add(names, name ? g_strdup(name) : g_strdup_printf("%u", p));
    }
    return names;
}

bool scenario_selects_places(const Scenario *scenario)
{
    return scenario_uses_table(scenario) || !scenario_names(scenario);
}

static void add_distinct(GPtrArray *names, GHashTable *seen, const char *name)
{
    if (name && g_hash_table_add(seen, (char *)name))
        g_ptr_array_add(names, (char *)name);
}

GPtrArray *scenario_place_names(const Scenario *scenario)
{
    GPtrArray *known = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    const GPtrArray *sites = scenario->rows ? scenario->rows->site_names : NULL;
    for (guint site = 0; sites && site < sites->len; site++)
        add_distinct(known, seen, sites->pdata[site]);

    uint32_t places = scenario_selects_places(scenario) ? network_place_count(scenario) : 0;
    for (uint32_t p = 0; p < places; p++)
        add_distinct(known, seen, network_place_name(scenario, p));

    uint32_t named;
    char *const *names = scenario_node_names(scenario, &named);
    for (NodeId v = 0; v < named; v++)
        add_distinct(known, seen, names[v]);
    return known;
}

/* ---- the layout ---- */

static void fix_sites(const Scenario *scenario, FixedLayout *layout)
{
    SitesKind kind = scenario->sites->kind;
    g_autofree uint64_t *sets_of = kind == SITES_SETS ? sites_listed_sets(scenario) : NULL;
    if ((kind == SITES_SETS && !sets_of) || (kind == SITES_PLACES && !layout->place_of))
        return;

    g_autofree uint32_t *site_of = g_new(uint32_t, layout->nodes);
    SiteAssignment assignment = { layout->nodes, sets_of, layout->place_of, site_of, 0 };
    if (!sites_assign(scenario, &assignment, NULL))
        return;

    g_autofree uint32_t *place_at = g_new0(uint32_t, assignment.count);
    for (NodeId v = 0; layout->place_of && v < layout->nodes; v++)
        place_at[site_of[v]] = layout->place_of[v];

    layout->site_names = g_ptr_array_new_with_free_func(g_free);
    for (uint32_t site = 0; site < assignment.count; site++)
        g_ptr_array_add(layout->site_names, site_name_new(scenario, site, place_at[site]));
    layout->site_of = g_steal_pointer(&site_of);
}

FixedLayout fixed_layout(const Scenario *scenario)
{
    const OverlayFile *file = scenario_file(scenario);
    FixedLayout layout = { .nodes = file ? file->used->nodes : scenario->nodes };
    if (layout.nodes > FIXED_NODES_MOST || (!file && scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST))
        return layout;

    bool in_order = scenario->network.placement == PLACEMENT_IN_ORDER;
    bool places_sites = scenario->sites && scenario->sites->placed;
    if (scenario->places) {
        layout.place_of = g_memdup2(scenario->places, layout.nodes * sizeof(uint32_t));
    } else if (in_order && !places_sites && layout.nodes <= network_place_count(scenario)) {
        NetworkScope scope = { .nodes = layout.nodes, .placement = PLACEMENT_IN_ORDER };
        layout.place_of = network_place(scenario_network(scenario), scenario->latency.config, &scope);
    }

    if (scenario->sites)
        fix_sites(scenario, &layout);
    if (in_order && places_sites && layout.site_of && layout.site_names->len <= network_place_count(scenario))
        layout.place_of = g_memdup2(layout.site_of, layout.nodes * sizeof(uint32_t));
    return layout;
}

void fixed_layout_clear(FixedLayout *layout)
{
    g_clear_pointer(&layout->place_of, g_free);
    g_clear_pointer(&layout->site_of, g_free);
    g_clear_pointer(&layout->site_names, g_ptr_array_unref);
}

/* ---- selection ---- */

bool nodes_are_places(const Nodes *nodes)
{
    g_autofree char *arguments = nodes->kind == NODES_SET ? call_arguments(nodes->group, "place") : NULL;
    return arguments != NULL;
}

char *places_as_set(const char *text)
{
    g_autofree char *arguments = call_arguments(text, "place");
    g_auto(GStrv) items = arguments ? split_unquoted(text, ',') : NULL;
    bool is_one_call = items && !items[1] && !link_next_hyphen(text);
    return is_one_call ? g_strdup_printf("nodes(place(%s))", arguments) : NULL;
}

char **place_patterns(const Scenario *scenario, const char *arguments)
{
    /* The name of a place can contain a comma. */
    g_autoptr(GPtrArray) known = strchr(arguments, ',') ? scenario_place_names(scenario) : NULL;
    bool whole = known && g_ptr_array_find_with_equal_func(known, arguments, g_str_equal, NULL);
    char **patterns = whole ? g_strdupv((char *[]){ (char *)arguments, NULL }) : parse_list(arguments);

    for (char **pattern = patterns; *pattern; pattern++)
        string_reset(pattern, quotes_removed(*pattern));
    return patterns;
}

char **nodes_place_patterns(const Scenario *scenario, const Nodes *nodes)
{
    g_autofree char *arguments = nodes->kind == NODES_SET ? call_arguments(nodes->group, "place") : NULL;
    return arguments ? place_patterns(scenario, arguments) : NULL;
}

bool network_has_place(const Scenario *scenario, const char *const *patterns)
{
    for (uint32_t p = 0, count = network_place_count(scenario); p < count; p++)
        if (patterns_match(patterns, network_place_name(scenario, p)))
            return true;
    return false;
}

bool labels_match(const char *const *patterns, const char *name, const char *place, const char *site)
{
    const char *const labels[] = { name, place };
    uint64_t number;
    for (size_t i = 0; i < G_N_ELEMENTS(labels); i++)
        if (patterns_match(patterns, labels[i]) && !(site && parse_count(labels[i], &number, NULL)))
            return true;
    return patterns_match(patterns, site);
}

double table_share_at_places(const Scenario *scenario, const char *const *patterns)
{
    const NodeRows *rows = scenario->rows;
    uint32_t places = network_place_count(scenario);
    uint32_t named;
    char *const *names = scenario_node_names(scenario, &named);

    uint32_t matching = 0;
    for (NodeId v = 0; v < rows->count; v++) {
        const char *site = rows->site_of ? rows->site_names->pdata[rows->site_of[v]] : NULL;
        const char *place = NULL;
        if (places) /* a random placement fills the places about equally */
            place = network_place_name(scenario, scenario->places ? scenario->places[v] : v % places);
        matching += labels_match(patterns, v < named ? names[v] : NULL, place, site);
    }
    return (double)matching / rows->count;
}

static const char *site_name_of(const FixedLayout *layout, NodeId node)
{
    return layout->site_of ? layout->site_names->pdata[layout->site_of[node]] : NULL;
}

/* A plug-in can name nodes or places while it builds them. */
static bool run_may_add_names(const Scenario *scenario)
{
    const Network *network = scenario_network(scenario);
    return !scenario_names(scenario) &&
           (registry_is_added(scenario->overlay.variant) || (network->place_name && !network->places));
}

GArray *nodes_at_places(const Scenario *scenario, const char *const *patterns, SiteMatching sites)
{
    g_auto(FixedLayout) layout = fixed_layout(scenario);
    if (layout.nodes > FIXED_NODES_MOST || (sites != SITES_IGNORED && scenario->sites && !layout.site_of))
        return NULL;

    g_autoptr(GArray) nodes = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (NodeId v = 0; sites == SITES_FIRST && v < layout.nodes; v++)
        if (patterns_match(patterns, site_name_of(&layout, v)))
            g_array_append_val(nodes, v);
    if (nodes->len)
        return g_steal_pointer(&nodes);

    bool by_place = scenario_selects_places(scenario) && network_has_place(scenario, patterns);
    if ((by_place && !layout.place_of) || run_may_add_names(scenario))
        return NULL;

    uint32_t named;
    char *const *names = scenario_node_names(scenario, &named);
    for (NodeId v = 0; v < layout.nodes; v++) {
        const char *place = by_place ? network_place_name(scenario, layout.place_of[v]) : NULL;
        const char *site = sites == SITES_TOO ? site_name_of(&layout, v) : NULL;
        if (labels_match(patterns, v < named ? names[v] : NULL, place, site))
            g_array_append_val(nodes, v);
    }
    return g_steal_pointer(&nodes);
}

GArray *set_fixed_members(const Scenario *scenario, const NodeSet *set)
{
    if (!set->places)
        return nodes_fixed(scenario, &set->members);
    return nodes_at_places(scenario, (const char *const *)set->places, set->names_sites ? SITES_TOO : SITES_IGNORED);
}

GArray *nodes_fixed(const Scenario *scenario, const Nodes *nodes)
{
    g_auto(GStrv) patterns = nodes_place_patterns(scenario, nodes);
    if (patterns)
        return nodes_at_places(scenario, (const char *const *)patterns, SITES_TOO);

    const NodeSet *set = NULL;
    const Nodes *meant = nodes_meant(scenario, nodes, &set);
    if (set && set->places)
        return set_fixed_members(scenario, set);

    uint32_t count = nodes_count(meant, scenario->nodes);
    if (count > FIXED_NODES_MOST || (count && meant->kind != NODES_LISTED && meant->kind != NODES_ALL))
        return NULL;

    g_autofree NodeId *list = count ? nodes_resolve(meant, scenario->nodes, NULL, 0, NULL, &count) : NULL;
    return g_array_append_vals(g_array_new(FALSE, FALSE, sizeof(NodeId)), list, count);
}
