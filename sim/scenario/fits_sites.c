/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads and checks the key `sites`, the bandwidths of sites, and `by-site`. */

#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/sites.h"

static const char *const bandwidth_keys[] = { "site-upload", "site-download" };

/* ---- reading ---- */

static bool blocks_read(const Scenario *scenario, const Keys *keys, uint64_t count, SiteLayout *layout)
{
    if (!count || count > scenario->nodes) {
        keys_fault(keys, "sites", "'%s' is out of range for %u nodes; use 1 to %u sites", scenario->network.sites,
                   scenario->nodes, scenario->nodes);
        return false;
    }

    *layout = (SiteLayout){ .kind = SITES_BLOCKS, .count = (uint32_t)count };
    return true;
}

static bool places_read(const Scenario *scenario, const Keys *keys, SiteLayout *layout)
{
    layout->kind = SITES_PLACES;
    if (scenario_network(scenario)->places)
        return true;

    keys_fault(keys, "sites", "this latency has no places; use a number of sites, or a matrix, cities or routers");
    return false;
}

static bool set_read(const Scenario *scenario, const Keys *keys, const char *item, SiteLayout *layout)
{
    g_autofree char *name = NULL;
    g_autofree char *call = parse_call(item, &name);
    if (g_strcmp0(call, "nodes") != 0) {
        keys_fault(keys, "sites",
                   "'%s' is not supported; use a number, 'places', column(NAME), or sets such as nodes(a), nodes(b)",
                   item);
        return false;
    }

    int set = node_set_index(scenario->sets, g_strstrip(name));
    if (set < 0) {
        g_autofree char *hint = node_set_hint(scenario->sets, name);
        keys_fault(keys, "sites", "unknown set of nodes '%s'%s", name, hint);
        return false;
    }

    if ((uint32_t)set > scenario->sets->count || !node_set_exists(scenario->sets, name)) {
        keys_fault(keys, "sites", "the sets of each() cannot be sites; write sites = column(NAME)");
        return false;
    }

    for (uint32_t site = 0; site < layout->count; site++)
        if (layout->sets[site] == (uint32_t)set) {
            keys_fault(keys, "sites", "the set '%s' is listed twice; remove one", name);
            return false;
        }

    layout->sets[layout->count++] = (uint32_t)set;
    return true;
}

static bool column_read(const NodeRows *rows, SiteLayout *layout)
{
    if (!rows || !rows->site_names)
        return false; /* the error about the column is reported */

    *layout = (SiteLayout){ .kind = SITES_COLUMN, .count = rows->site_names->len };
    return true;
}

static bool layout_read(const Making *making, const Keys *keys, SiteLayout *layout)
{
    const Scenario *scenario = making->scenario;
    if (making_has_column(making, "network", "sites"))
        return column_read(scenario->rows, layout);

    const char *text = scenario->network.sites;
    uint64_t count;
    if (parse_count(text, &count, NULL))
        return blocks_read(scenario, keys, count, layout);
    if (g_ascii_strcasecmp(text, "places") == 0)
        return places_read(scenario, keys, layout);

    layout->kind = SITES_SETS;
    g_auto(GStrv) items = parse_list(text);
    for (char **item = items; *item; item++)
        if (!set_read(scenario, keys, *item, layout))
            return false;
    return layout->count > 0;
}

/* True if the members of this set decide the site of some node.  With nodes(others), those of every set do. */
static bool shapes_sites(const Scenario *scenario, uint32_t set)
{
    const SiteLayout *layout = scenario->sites;
    for (uint32_t site = 0; layout->kind == SITES_SETS && site < layout->count; site++)
        if (layout->sets[site] == set || layout->sets[site] == scenario->sets->count)
            return true;
    return false;
}

/* Computes SiteLayout.placed.  It is false if a file gives the nodes their places, or if the sites follow from the
 * places. */
static bool sites_are_placed(const Scenario *scenario)
{
    const Network *network = scenario_network(scenario);
    bool by_name = network->places && scenario->network.placement == PLACEMENT_BY_NAME;
    if (scenario->sites->kind == SITES_PLACES || network->after_overlay || by_name)
        return false;

    if (!scenario_selects_places(scenario))
        return true; /* place(NAME) then selects nodes by their own names */

    for (uint32_t set = 0; scenario->sets && set < scenario->sets->count; set++) {
        const char *const *places = (const char *const *)scenario->sets->list[set].places;
        if (places && shapes_sites(scenario, set) &&
            (!scenario_uses_table(scenario) || network_has_place(scenario, places)))
            return false;
    }
    return true;
}

uint32_t scenario_placed_count(const Scenario *scenario)
{
    const SiteLayout *layout = scenario->sites;
    if (!layout)
        return scenario->network.sites ? 0 : scenario->nodes;
    if (!layout->placed)
        return scenario->nodes;
    if (layout->kind != SITES_SETS)
        return layout->count;

    uint32_t outside = scenario->nodes;
    for (uint32_t site = 0; site < layout->count; site++) {
        uint32_t set = layout->sets[site];
        outside -= set < scenario->sets->count ? MIN(outside, scenario->sets->list[set].size) : outside;
    }
    return layout->count + outside;
}

/* ---- node sets ---- */

static bool sets_site_bandwidth(const NodeSets *sets, uint32_t set)
{
    uint64_t bit = UINT64_C(1) << set;
    return sets_link_value(sets, bit, LINK_FIELD(site_upload)) || sets_link_value(sets, bit, LINK_FIELD(site_download));
}

uint64_t *sites_listed_sets(const Scenario *scenario)
{
    const NodeSets *sets = scenario->sets;
    g_autofree uint64_t *sets_of = g_new0(uint64_t, scenario->nodes);
    for (uint32_t set = 0; set < sets->count; set++) {
        if (!shapes_sites(scenario, set) && !sets_site_bandwidth(sets, set))
            continue;

        g_autoptr(GArray) members = nodes_fixed(scenario, &sets->list[set].members);
        if (!members)
            return NULL;
        for (guint i = 0; i < members->len; i++)
            sets_of[g_array_index(members, NodeId, i)] |= UINT64_C(1) << set;
    }

    for (NodeId v = 0; v < scenario->nodes; v++)
        if (!sets_of[v])
            sets_of[v] = UINT64_C(1) << sets->count;
    return g_steal_pointer(&sets_of);
}

/* Each random set is drawn from all nodes, so it would overlap another site in most runs. */
static void check_random_sets(const Scenario *scenario, const Keys *keys)
{
    const SiteLayout *layout = scenario->sites;
    const char *drawn = NULL;
    uint32_t sections = 0;
    for (uint32_t site = 0; layout->kind == SITES_SETS && site < layout->count; site++) {
        if (layout->sets[site] == scenario->sets->count)
            continue;

        const NodeSet *set = &scenario->sets->list[layout->sets[site]];
        sections += set->size > 0;
        if (set->size && !set->tier && node_set_is_drawn(set))
            drawn = set->name;
    }

    if (drawn && sections > 1)
        keys_fault(keys, "sites",
                   "the set '%s' is drawn at random, so it can overlap another site; list its members, "
                   "as in 0..15",
                   drawn);
}

/* Reports overlapping sites and conflicting site bandwidths with a line number, before a run fails on them. */
static void check_assignment(const Scenario *scenario, const Keys *keys)
{
    if (scenario->sites->kind == SITES_PLACES || scenario->nodes > FIXED_NODES_MOST)
        return;

    g_autofree uint64_t *sets_of = sites_listed_sets(scenario);
    if (!sets_of)
        return;

    g_autoptr(GError) error = NULL;
    g_autofree uint32_t *site_of = g_new(uint32_t, scenario->nodes);
    SiteAssignment assignment = { .nodes = scenario->nodes, .sets_of = sets_of, .site_of = site_of };
    (void)sites_assign(scenario, &assignment, &error);
    for (size_t i = 0; !error && i < G_N_ELEMENTS(bandwidth_keys); i++)
        g_free((void *)site_bandwidths(scenario, &assignment, bandwidth_keys[i], &error));

    if (error)
        keys_fault(keys, "sites", "%s", error->message);
}

/* ---- keys that need sites ---- */

static void refuse_without_sites(const Keys *keys, const char *key)
{
    keys_fault(keys, key, "the network has no sites; add 'sites' to [network], as in sites = 4");
}

static void refuse_bandwidths(const Keys *keys, const char *prefix, const NetworkSettings *network)
{
    const Distribution *const laws[] = { &network->site_upload, &network->site_download };
    for (size_t i = 0; i < G_N_ELEMENTS(laws); i++) {
        g_autofree char *key = g_strconcat(prefix, bandwidth_keys[i], NULL);
        if (laws[i]->kind != LAW_ABSENT)
            refuse_without_sites(keys, key);
    }
}

static void check_without_sites(const Making *making, const Keys *keys)
{
    const Scenario *scenario = making->scenario;
    refuse_bandwidths(keys, "", &scenario->network);
    for (uint32_t s = 0; scenario->sets && s < scenario->sets->count; s++) {
        const NodeSet *set = &scenario->sets->list[s];
        refuse_bandwidths(making_keys(making, "nodes", set->name), "network.", &set->network);
    }

    if (scenario->network.site_queue != UINT64_MAX)
        refuse_without_sites(keys, "site-queue");
    if (scenario->overlay_settings.by_site)
        refuse_without_sites(making_keys(making, "overlay", NULL), "by-site");
}

/* Returns why an overlay or its mesh cannot be built for any number of nodes; NULL if it can. */
static const char *by_site_obstacle(const Part *part)
{
    const Overlay *overlay = (const Overlay *)part->variant;
    if (!part->config)
        return NULL;
    if (overlay->live)
        return "changes its links during the run";
    if (overlay->from_file)
        return "has fixed links";
    return overlay->nodes && overlay->nodes(part->config) ? "has a fixed number of nodes" : NULL;
}

static void check_by_site(const Making *making)
{
    const Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "overlay", NULL);
    const Part *part = by_site_obstacle(&scenario->overlay) ? &scenario->overlay : &scenario->mesh;

    if (by_site_obstacle(part))
        keys_fault(keys, "by-site",
                   "not supported with '%s', which %s; remove 'by-site', or use a kind such as "
                   "kary-tree or random-regular",
                   part->variant->name, by_site_obstacle(part));
    else if (scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        keys_fault(keys, "by-site",
                   "not supported with disconnected = largest, which renumbers the nodes; use "
                   "disconnected = keep");
}

void fits_sites(Making *making)
{
    Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "network", NULL);
    if (!keys)
        return;
    if (!scenario->network.sites) {
        check_without_sites(making, keys);
        return;
    }

    fits_rate(keys, "site-upload", &scenario->network.site_upload);
    fits_rate(keys, "site-download", &scenario->network.site_download);
    if (scenario->overlay_settings.by_site)
        check_by_site(making);

    SiteLayout layout = { 0 };
    if (!scenario->nodes || !scenario->latency.config || !layout_read(making, keys, &layout))
        return;

    scenario->sites = g_memdup2(&layout, sizeof layout);
    scenario->sites->placed = sites_are_placed(scenario);
    if (scenario->sets) {
        check_random_sets(scenario, keys);
        check_assignment(scenario, keys);
    }
}
