/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Assigns nodes and bandwidths to sites.  Both the check of a scenario and each run do so. */
#include "scenario/sites.h"

#include <string.h>

#include "core/error.h"
#include "scenario/node_names.h"
#include "scenario/nodes/places.h"
#include "scenario/nodes/rows.h"

bool scenario_limits_sites(const Scenario *scenario)
{
    return scenario->sites && (scenario_link_is_set(scenario, LINK_FIELD(site_upload)) ||
                               scenario_link_is_set(scenario, LINK_FIELD(site_download)));
}

/* The name of the node set that forms a site; NULL if none does. */
static const char *site_set_name(const Scenario *scenario, uint32_t site)
{
    const SiteLayout *layout = scenario->sites;
    if (layout->kind != SITES_SETS || site >= layout->count)
        return NULL;

    uint32_t set = layout->sets[site];
    return set < scenario->sets->count ? scenario->sets->list[set].name : SET_OTHERS;
}

char *site_name_new(const Scenario *scenario, uint32_t site, uint32_t place)
{
    if (scenario->sites->kind == SITES_COLUMN)
        return g_strdup(scenario->rows->site_names->pdata[site]);

    bool is_place = scenario->sites->kind == SITES_PLACES;
    const char *name = is_place ? network_place_name(scenario, place) : site_set_name(scenario, site);
    return name ? g_strdup(name) : g_strdup_printf("%u", is_place ? place : site);
}

static void assign_column(const NodeRows *rows, SiteAssignment *assignment)
{
    assignment->count = rows->site_names->len;
    memcpy(assignment->site_of, rows->site_of, assignment->nodes * sizeof *rows->site_of);
}

uint32_t blocks_assign(uint32_t blocks, uint32_t nodes, uint32_t *block_of)
{
    blocks = MIN(blocks, nodes);

    NodeId node = 0;
    for (uint32_t block = 0; block < blocks; block++)
        while (node < (uint64_t)nodes * (block + 1) / blocks)
            block_of[node++] = block;
    return blocks;
}

/* Places without nodes get no site. */
static void assign_places(const Scenario *scenario, SiteAssignment *assignment)
{
    uint32_t places = scenario_network(scenario)->places(scenario->latency.config);
    g_autofree uint32_t *site_at = g_new0(uint32_t, places);
    for (NodeId v = 0; v < assignment->nodes; v++)
        site_at[assignment->place[v]] = 1;

    assignment->count = 0;
    for (uint32_t place = 0; place < places; place++)
        if (site_at[place])
            site_at[place] = assignment->count++;

    for (NodeId v = 0; v < assignment->nodes; v++)
        assignment->site_of[v] = site_at[assignment->place[v]];
}

static bool assign_sets(const Scenario *scenario, SiteAssignment *assignment, GError **error)
{
    const SiteLayout *layout = scenario->sites;
    assignment->count = layout->count;

    for (NodeId v = 0; v < assignment->nodes; v++) {
        uint32_t found = UINT32_MAX;
        for (uint32_t site = 0; site < layout->count; site++) {
            if (!(assignment->sets_of[v] >> layout->sets[site] & 1))
                continue;
            if (found != UINT32_MAX)
                return error_set(error, SIM_ERROR_RANGE,
                                 "the sets '%s' and '%s' overlap at node %lu; put each node into one site only",
                                 site_set_name(scenario, found), site_set_name(scenario, site),
                                 scenario_node_number(scenario, v));
            found = site;
        }
        assignment->site_of[v] = found != UINT32_MAX ? found : assignment->count++;
    }
    return true;
}

bool sites_assign(const Scenario *scenario, SiteAssignment *assignment, GError **error)
{
    if (scenario->sites->kind == SITES_SETS)
        return assign_sets(scenario, assignment, error);

    if (scenario->sites->kind == SITES_PLACES)
        assign_places(scenario, assignment);
    else if (scenario->sites->kind == SITES_COLUMN)
        assign_column(scenario->rows, assignment);
    else
        assignment->count = blocks_assign(scenario->sites->count, assignment->nodes, assignment->site_of);
    return true;
}

static bool laws_are_equal(const Distribution *a, const Distribution *b)
{
    if (a == b || !a || !b)
        return a == b;
    if (a->kind != b->kind || a->a != b->a || a->b != b->b || a->count != b->count)
        return false;

    for (uint32_t i = 0; i < a->count; i++)
        if (a->values[i] != b->values[i])
            return false;
    return true;
}

const Distribution **site_bandwidths(const Scenario *scenario, const SiteAssignment *assignment, const char *key,
                                     GError **error)
{
    size_t field = params_find(network_params, key)->offset;
    const Distribution *common = (const void *)((const char *)&scenario->network + field);
    g_autofree const Distribution **laws = g_new0(const Distribution *, assignment->count);
    g_autofree NodeId *previous = g_new(NodeId, assignment->count);
    memset(previous, 0xff, assignment->count * sizeof *previous);

    for (NodeId v = 0; v < assignment->nodes; v++) {
        uint32_t site = assignment->site_of[v];
        bool outside = scenario->sites->kind == SITES_SETS && site >= scenario->sites->count;
        const Distribution *law =
            scenario->sets ? sets_link_value(scenario->sets, assignment->sets_of[v], field) : NULL;
        if (!law && !outside)
            law = common;
        if (law && law->kind == LAW_ABSENT)
            law = NULL;

        if (law && outside) {
            (void)error_set(error, SIM_ERROR_RANGE,
                            "node %lu has network.%s, but is in no site; add its set to 'sites'",
                            scenario_node_number(scenario, v), key);
            return NULL;
        }
        if (previous[site] != NODE_NONE && !laws_are_equal(laws[site], law)) {
            (void)error_set(error, SIM_ERROR_RANGE,
                            "nodes %lu and %lu are in one site, but differ in %s; set network.%s for whole sites only",
                            scenario_node_number(scenario, previous[site]), scenario_node_number(scenario, v), key,
                            key);
            return NULL;
        }

        laws[site] = law;
        previous[site] = v;
    }
    return g_steal_pointer(&laws);
}
