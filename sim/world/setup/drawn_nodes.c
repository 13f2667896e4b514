/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Follows the nodes that a failure names back to the set, the group or the placement that may have drawn them. */
#include "core/defaults.h"
#include "scenario/effect/effects.h"
#include "scenario/groups.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/tiers.h"
#include "scenario/sites.h"
#include "world/setup/failure_scope.h"

static bool placement_is_drawn(const World *world, const char *const *patterns)
{
    const Scenario *scenario = world->scenario;
    const Network *network = world->network;
    if (scenario->network.seed != UINT64_MAX || scenario->places || network->after_overlay)
        return false;
    if (!network->places)
        return !patterns && condition_holds(&(Subject){ .scenario = scenario }, "the network is random");

    /* A pattern can also mean a node or a site, which the placement does not change. */
    return scenario->network.placement != PLACEMENT_IN_ORDER && (!patterns || network_has_place(scenario, patterns));
}

static bool set_is_drawn(const World *world, const NodeSet *set)
{
    const Scenario *scenario = world->scenario;
    if (set->tier)
        return nodes_are_drawn(world, scenario_core(scenario));
    if (set->places)
        return places_are_drawn(world, (const char *const *)set->places);
    if (set->heaviest)
        return !scenario->weights && scenario->overlay_settings.seed == UINT64_MAX;
    return nodes_are_drawn(world, &set->members);
}

bool places_are_drawn(const World *world, const char *const *patterns)
{
    const SiteLayout *sites = world->scenario->sites;
    const NodeSets *sets = world->scenario->sets;
    for (uint32_t site = 0; sites && sites->kind == SITES_SETS && site < sites->count; site++) {
        const NodeSet *set = sites->sets[site] < sets->count ? &sets->list[sites->sets[site]] : NULL;
        if (set &&
            (set->places ? placement_is_drawn(world, (const char *const *)set->places) : set_is_drawn(world, set)))
            return true;
    }
    return placement_is_drawn(world, patterns);
}

/* The nodes in no set depend on every set. */
static bool named_set_is_drawn(const World *world, const char *name)
{
    const NodeSets *sets = world->scenario->sets;
    const NodeSet *named = node_set_named(sets, name);
    for (uint32_t s = 0; !named && s < sets->count; s++)
        if (!sets->list[s].tier && set_is_drawn(world, &sets->list[s]))
            return true;
    return named && set_is_drawn(world, named);
}

bool nodes_are_drawn(const World *world, const Nodes *nodes)
{
    g_auto(GStrv) places = nodes_place_patterns(world->scenario, nodes);
    if (places)
        return places_are_drawn(world, (const char *const *)places);
    if (nodes->kind == NODES_MEMBERS) {
        const Group *group = scenario_group(world->scenario, nodes->group);
        return group && nodes_are_drawn(world, &group->members);
    }
    if (nodes->group) /* also after sets_substitute() */
        return named_set_is_drawn(world, nodes->group);

    uint32_t count = nodes_count(nodes, world->nodes);
    return nodes_are_random(nodes) && count > 0 && count != world->nodes;
}
