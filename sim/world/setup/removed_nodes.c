/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Remarks on `disconnected = largest`, which removes nodes and renumbers the others after the scenario was checked. */
#include "failure/failure.h"
#include "scenario/sets/sets.h"
#include "scenario/effect/effects.h"
#include "world/features/note_topics.h"
#include "world/features/notes.h"
#include "world/setup/start.h"

#define LEAVES_ONLY \
    "disconnected = largest leaves only the nodes 0 to %u, with new numbers.  Use these numbers, or " \
    "disconnected = keep."

static bool is_removed(const World *world, NodeId node)
{
    return node != NODE_NONE && node >= world->nodes;
}

static void remark_members(World *world, const char *section, const char *name, const Nodes *members)
{
    if (!is_removed(world, nodes_largest(members)))
        return;

    g_autofree char *topic = g_strdup_printf("%s.%s", section, name);
    section_remark(world, topic, "some members of [%s %s] do not exist: " LEAVES_ONLY, section, name, world->nodes - 1);
}

/* Returns the largest node that a list of hosts or links names, or NODE_NONE. */
static NodeId largest_target(const char *text)
{
    g_auto(GStrv) items = parse_list(text);
    int64_t largest = -1;
    for (char **item = items; *item; item++) {
        NodeId a = 0;
        NodeId b = 0;
        if (failure_link_read(*item, &a, &b) || failure_host_read(*item, &a))
            largest = MAX(largest, (int64_t)MAX(a, b));
    }
    return (NodeId)largest;
}

/* `has_targets`: the texts of this kind name hosts or links (Failure.target). */
static void remark_keys(World *world, const char *section, const Part *part, bool has_targets)
{
    for (const Param *param = part->config ? part->variant->params : NULL; param && param->type; param++) {
        const void *value = G_STRUCT_MEMBER_P(part->config, param->offset);
        NodeId largest = NODE_NONE;
        if (param->type == PARAM_NODES)
            largest = nodes_largest(value);
        else if (has_targets && param->type == PARAM_TEXT && *(char *const *)value)
            largest = largest_target(*(char *const *)value);
        if (!is_removed(world, largest))
            continue;

        g_autofree char *title = g_strjoin(" ", section, part->name, NULL);
        g_autofree char *topic = g_strconcat(REMARK_NOTE "removed: ", title, NULL);
        section_remark(world, topic, "'%s' in [%s] names node %u, which does not exist: " LEAVES_ONLY, param->name,
                       title, largest, world->nodes - 1);
    }
}

static void remark_sections(World *world)
{
    const Scenario *scenario = world->scenario;
    for (uint32_t s = 0; scenario->sets && s < scenario->sets->count; s++)
        remark_members(world, "nodes", scenario->sets->list[s].name, &scenario->sets->list[s].members);

    FOR_POINTERS (const Group, group, scenario->groups)
        remark_members(world, "group", group->name, &group->members);

    remark_keys(world, "protocol", &scenario->protocol, false);
    for (guint i = 0; i < scenario->workloads->len; i++)
        remark_keys(world, "workload", scenario->workloads->pdata[i], false);

    FOR_PARTS (model, scenario->models)
        remark_keys(world, model->variant->name, model, false);

    FOR_PARTS (failure, scenario->failures) {
        const char *target = ((const Failure *)failure->variant)->target;
        remark_keys(world, "failure", failure, !g_strcmp0(target, FAILURE_HOST) || !g_strcmp0(target, FAILURE_LINK));
    }

    for (uint32_t i = 0; i < scenario->network.link_count; i++) {
        const LinkRule *link = &scenario->network.links[i];
        g_autofree char *topic = g_strconcat(REMARK_NOTE "removed: link ", link->name, NULL);
        if (is_removed(world, link->b))
            section_remark(world, topic, "[link %s] names node %u, which does not exist: " LEAVES_ONLY, link->name,
                           link->b, world->nodes - 1);
    }
}

static bool latencies_differ(const World *world)
{
    for (uint32_t i = 1; i < world_links(world); i++)
        if (world->graph->links[i].latency != world->graph->links[0].latency)
            return true;
    return false;
}

void remark_removed_nodes(World *world)
{
    remark_sections(world);

    const Scenario *scenario = world->scenario;
    bool by_latency = scenario->mesh.variant || part_has_trait(scenario, &scenario->overlay, TRAIT_LINKS_BY_LATENCY);
    if (by_latency && latencies_differ(world))
        run_remark(
            world, REMARK_NOTE "renumbered latencies",
            "the latencies may be too long: the %s was chosen for the latencies of its links, but disconnected = "
            "largest has renumbered the nodes, and so given the links other latencies.  Use disconnected = keep, "
            "or a mesh that is connected.",
            world->scenario->overlay.variant->name);
}
