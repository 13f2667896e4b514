/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree survives a failure that hits only its leaves, and readers could take that for resilience. */
#include "scenario/effect/effects.h"
#include "world/changes.h"
#include "world/features/note_topics.h"
#include "world/features/notes.h"
#include "world/observe/remark/remarks.h"
#include "world/publications.h"
#include "world/transport/disturbance.h"
#include "world/transport/pause.h"

static bool forwards_along_tree(const World *world)
{
    const Scenario *scenario = world->scenario;
    bool is_forest = world->graph && !world->live && graph_links(world->graph) < world->nodes;
    return is_forest && world->publishing->source_count && !scenario->models->len &&
           !part_has_trait(scenario, &scenario->protocol, TRAIT_SOURCE_SENDS_ALL);
}

/* True if a protocol may leave the overlay's tree even without a failure. */
static bool builds_own_tree(const Scenario *scenario)
{
    const Part *protocol = &scenario->protocol;
    return part_has_trait(scenario, protocol, TRAIT_OWN_LINKS) &&
           !part_has_trait(scenario, protocol, TRAIT_KEEPS_TO_LINKS) &&
           !part_has_trait(scenario, protocol, TRAIT_STARTS_FORMED);
}

/* True if no publication can pass through a leaf of the overlay, so that misses have other causes, such as loss. */
static bool keeps_given_tree(const World *world)
{
    const Scenario *scenario = world->scenario;
    return world->topology->trees && part_has_trait(scenario, &scenario->protocol, TRAIT_KEEPS_TO_LINKS) &&
           !part_has_trait(scenario, &scenario->protocol, TRAIT_OWN_LINKS);
}

/* A root with one child has the degree of a leaf, but publications can pass through it. */
static bool is_root(const World *world, NodeId node)
{
    return world->topology->trees && world->topology->parents[0][node] == NODE_NONE;
}

/* True if the change stops a node. */
static bool mark_victims(const World *world, const Change *change, uint64_t *victims)
{
    if (change->type == CHANGE_NODE)
        bit_set(victims, change->node);
    if (change->type != CHANGE_DISTURBANCE)
        return change->type == CHANGE_NODE;

    const ActiveDisturbance *active = &g_array_index(world->disturbances->list, ActiveDisturbance, change->index);
    bool pauses = active->nodes && g_strcmp0(active->what.kind, PAUSE_KIND) == 0;
    for (uint32_t word = 0; pauses && word < world->words; word++)
        victims[word] |= active->nodes[word];
    return pauses;
}

/* True if the victims are leaves and no sources, and the tree has an inner node that could have failed instead. */
static bool spares_inner_nodes(const World *world, const uint64_t *victims)
{
    for (uint32_t i = 0; i < world->publishing->source_count; i++)
        if (bit_get(victims, world->publishing->source_nodes[i]))
            return false;

    bool has_inner_node = false;
    for (NodeId v = 0; v < world->nodes; v++) {
        if (graph_degree(world->graph, v) < 2 && !is_root(world, v))
            continue;
        if (bit_get(victims, v))
            return false;
        has_inner_node |= world->publishing->source_count > 1 || world->publishing->source_nodes[0] != v;
    }
    return has_inner_node;
}

void remark_only_leaves(World *world, guint section)
{
    const FailureRecord *record = failure_record(world, section);
    if (!record->hits || !record->hits_overlay || record->recurs || !forwards_along_tree(world))
        return;

    /* The degrees in the overlay show the leaves only as long as the protocol keeps its tree.  Otherwise a miss at a
     * node that stayed up can mean that a victim had children. */
    bool has_misses = world->seen.all.delivered_stayed < world->seen.all.expected_stayed;
    if (builds_own_tree(world->scenario) || (has_misses && !keeps_given_tree(world)))
        return;

    g_autofree uint64_t *victims = g_new0(uint64_t, world->words + 1);
    bool stops_nodes = false;
    FOR_CHANGES (change, world)
        if (!change->up && record_of_change(world, change) == record)
            stops_nodes |= mark_victims(world, change, victims);
    if (!stops_nodes || !spares_inner_nodes(world, victims))
        return;

    const Scenario *scenario = world->scenario;
    bool ignores_sites = world->sites && !scenario->overlay_settings.by_site && !scenario_overlay(scenario)->from_file;
    g_autofree char *topic = g_strconcat(REMARK_NOTE REMARK_CHANCE "leaves ", record->section->name, NULL);
    section_remark(world, topic,
                   "the failure '%s' hit only leaves of the tree, so it does not show what the loss "
                   "of an inner node costs.%s",
                   record->section->name,
                   ignores_sites ? "  To give each site its own inner nodes, set by-site = yes in [overlay]." : "");
}
