/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes about selectors that match nothing, or something other than their author may think. */
#include <string.h>

#include "core/fault.h"
#include "scenario/groups.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/nodes/selectors.h"
#include "scenario/sites.h"
#include "workload/publish.h"

/* Frees the text of the match. */
static void check_match(const Making *making, const char *section, const char *name, PlaceMatch match)
{
    const Keys *keys = making_keys(making, section, name);
    if (match.is_empty && scenario_uses_table(making->scenario))
        keys_fault(keys, match.key, "%s; use one that has nodes, or select them with where(COLUMN = VALUE)",
                   match.text);
    else if (match.is_empty)
        keys_note(keys, match.key, "%s", match.text);
    g_free(match.text);
}

/* In `members`, 0 and 1 are counts; in other keys, they are nodes.  In a sweep, a count is what users mean. */
static void note_small_count(const Making *making, const char *kind, const char *name, const Nodes *members)
{
    const Section *section = ini_section(making->setting, section_kind(kind), name);
    const Entry *entry = section_entry(section, "members");
    uint32_t count = members->count;
    if (members->kind == NODES_COUNT && count <= 1 && entry && entry->layer != LAYER_SWEEP)
        keys_note(section->keys, "members", "%s (for node %u, write %u..%u)", count ? "1 random node" : "no node",
                  count, count, count);
}

const Nodes *nodes_meant(const Scenario *scenario, const Nodes *nodes, const NodeSet **set)
{
    const Group *group = nodes->kind == NODES_MEMBERS ? scenario_group(scenario, nodes->group) : NULL;
    if (group)
        nodes = &group->members;

    const NodeSet *named = nodes->kind == NODES_SET ? node_set_named(scenario->sets, nodes->group) : NULL;
    if (named && set)
        *set = named;
    return named ? &named->members : nodes;
}

static void note_idle_sources(const Making *making, const Part *workload)
{
    const Scenario *scenario = making->scenario;
    PublishSchedule schedule;
    if (!publish_schedule(workload->variant, workload->config, &schedule) || !schedule.publications)
        return;

    const Nodes *sources = nodes_meant(scenario, schedule.sources, NULL);
    uint32_t count = nodes_count(sources, scenario->nodes);
    uint32_t busy = schedule.publications;
    if (count == SET_SIZE_UNKNOWN || count <= busy)
        return;

    g_autoptr(GArray) list = sources->kind == NODES_LISTED ? nodes_fixed(scenario, sources) : NULL;
    g_autofree char *idle = list ? node_list_text(scenario, &g_array_index(list, NodeId, busy), count - busy) : NULL;
    g_autofree char *names = idle ? g_strdup_printf(" (%s)", idle) : NULL;
    keys_note(making_keys(making, "workload", workload->name), "source",
              "%u of the %u sources publish%s nothing%s, because sources take turns and there %s only %u "
              "publication%s; use %u or more publications",
              count - busy, count, count - busy == 1 ? "es" : "", names ? names : "", busy == 1 ? "is" : "are", busy,
              busy == 1 ? "" : "s", count);
}

/* Needs nodes that have no other error, because an unknown node is replaced by node 0. */
static void check_standbys(const Making *making, const Part *workload)
{
    const Scenario *scenario = making->scenario;
    PublishSchedule schedule;
    if (!publish_schedule(workload->variant, workload->config, &schedule) || !schedule.standby)
        return;

    const Keys *keys = making_keys(making, "workload", workload->name);
    if (nodes_contain(schedule.standby, schedule.sources->ranges->first))
        keys_fault(keys, "standby", "includes the source, which cannot stand in for itself; list other nodes");
    if (scenario_effective_overlay(scenario) == GROUP_ALL_FORWARD)
        return;

    /* A standby must not change who takes part, because that would change the failures. */
    const Group *group = scenario->groups->pdata[0];
    const Nodes *members = nodes_meant(scenario, &group->members, NULL);
    if (nodes_count(members, scenario->nodes) == scenario->nodes)
        return;

    uint32_t count;
    g_autofree NodeId *standbys = nodes_resolve(schedule.standby, scenario->nodes, NULL, 0, NULL, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (nodes_contain(members, standbys[i]))
            continue;

        keys_fault(keys, "standby",
                   "must be on the overlay, which can lack all but the members of [group %s]; list the standbys in its "
                   "'members', or use overlay = all",
                   group->name);
        return;
    }
}

static void note_site_names(const Scenario *scenario, const Keys *keys)
{
    g_autoptr(GPtrArray) places = network_place_names(scenario);
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint p = 0; p < places->len; p++)
        g_hash_table_add(names, places->pdata[p]);

    guint distinct = g_hash_table_size(names);
    if (scenario->sites->kind == SITES_PLACES && distinct < places->len)
        keys_note(keys, "sites",
                  "each of the %u places is a separate site, although they have only %u name%s; for one site per "
                  "name, add 'node-table' to [overlay] and write sites = column(NAME)",
                  places->len, distinct, distinct == 1 ? "" : "s");
    if (scenario->sites->kind != SITES_COLUMN || !scenario->sites->placed)
        return;

    const GPtrArray *sites = scenario->rows->site_names;
    for (guint site = 0; site < sites->len; site++) {
        bool is_there = scenario->network.placement == PLACEMENT_IN_ORDER && site < places->len &&
                        strcmp(sites->pdata[site], places->pdata[site]) == 0;
        if (is_there || !g_hash_table_contains(names, sites->pdata[site]))
            continue;

        keys_note(keys, "sites",
                  "the site '%s' has the name of a place, but is not put there; to do so, write 'placement = %s'",
                  (char *)sites->pdata[site], scenario->network.sites);
        return;
    }
}

void fits_selectors(const Making *making)
{
    const Scenario *scenario = making->scenario;
    if (faults_count(making->faults) || !scenario->nodes || !scenario->latency.config)
        return;

    for (uint32_t s = 0; scenario->sets && s < scenario->sets->count; s++) {
        const NodeSet *set = &scenario->sets->list[s];
        check_match(making, "nodes", set->name, match_of_set(scenario, set));
        if (!set->heaviest && !set->tier)
            note_small_count(making, "nodes", set->name, &set->members);
    }

    FOR_POINTERS (const Group, group, scenario->groups)
        note_small_count(making, "group", group->name, &group->members);

    FOR_POINTERS (Part, failure, scenario->failures) {
        check_match(making, "failure", failure->name, match_of_failure(scenario, failure));
        fits_failure_selectors(making, failure);
    }

    FOR_PARTS (workload, scenario->workloads) {
        note_idle_sources(making, workload);
        check_standbys(making, workload);
    }
    if (scenario->sites && (scenario->sites->kind == SITES_PLACES || scenario->sites->kind == SITES_COLUMN))
        note_site_names(scenario, making_keys(making, "network", NULL));
}
