/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/groups.h"

#include "core/phrase.h"
#include "scenario/effect/effects.h"
#include "scenario/make.h"
#include "scenario/sets/tiers.h"
#include "workload/publish.h"

const Group *scenario_group(const Scenario *scenario, const char *name)
{
    for (guint i = 0; name && i < scenario->groups->len; i++) {
        const Group *group = scenario->groups->pdata[i];
        if (g_str_equal(group->name, name))
            return group;
    }
    return NULL;
}

const Group *workload_group(const Scenario *scenario, const Part *workload)
{
    char *const *name = part_field(workload, "group", PARAM_TEXT);
    return name ? scenario_group(scenario, *name) : NULL;
}

GroupOverlay scenario_group_overlay(const Scenario *scenario)
{
    if (scenario->groups->len != 1)
        return GROUP_ALL_FORWARD;
    return (GroupOverlay)((const Group *)scenario->groups->pdata[0])->overlay;
}

GroupOverlay scenario_effective_overlay(const Scenario *scenario)
{
    GroupOverlay written = scenario_group_overlay(scenario);
    for (guint i = 0; written != GROUP_ALL_FORWARD && i < scenario->workloads->len; i++) {
        const Part *workload = scenario->workloads->pdata[i];
        PublishSchedule schedule;
        bool is_silent = publish_schedule(workload->variant, workload->config, &schedule) && !schedule.publications;
        if (!is_silent && !workload_group(scenario, workload))
            return GROUP_ALL_FORWARD;
    }
    return written;
}

bool routes_need_all_nodes(const Scenario *scenario)
{
    bool has_own_graph = scenario_group_overlay(scenario) == GROUP_MEMBERS_ONLY && !scenario_overlay(scenario)->live;
    return !has_own_graph && scenario_routes_over_overlay(scenario);
}

const Group *group_without_own_links(const Scenario *scenario)
{
    if (scenario->groups->len != 1 || scenario_implied_nodes(scenario) ||
        !part_has_trait(scenario, &scenario->protocol, TRAIT_MEMBERS_RELAY) ||
        !part_has_trait(scenario, &scenario->protocol, TRAIT_KEEPS_TO_LINKS))
        return NULL;

    const Group *group = scenario->groups->pdata[0];
    g_assert(group != NULL);
    for (guint i = 0; i < scenario->workloads->len; i++)
        if (workload_group(scenario, scenario->workloads->pdata[i]) != group)
            return NULL;

    bool is_part =
        group->members.kind != NODES_ALL && !(group->members.kind == NODES_SHARE && group->members.share == 1);
    return is_part && group->overlay != GROUP_MEMBERS_ONLY && group->topics == PARAM_NO_COUNT ? group : NULL;
}

bool scenario_has_leavers(const Scenario *scenario)
{
    for (guint i = 0; i < scenario->groups->len; i++)
        if (((const Group *)scenario->groups->pdata[i])->session.kind != LAW_ABSENT)
            return true;
    return false;
}

double group_subscribed_share(const Group *group)
{
    return 1 / (1 + distribution_mean(&group->downtime) / distribution_mean(&group->session));
}

/* True if the overlay of a group carries each of its topics to the members of all of them. */
static bool mixes_topics(const Scenario *scenario, const Part *protocol)
{
    const Group *group = scenario->groups->pdata[0];
    return group->topics != PARAM_NO_COUNT && group->topics_per_node < group->topics &&
           !part_has_trait(scenario, protocol, TRAIT_SOURCE_SENDS_ALL) &&
           !part_has_trait(scenario, protocol, TRAIT_MEMBERS_RELAY) &&
           !part_has_trait(scenario, protocol, TRAIT_RELAYS_ON_PATHS);
}

#define TOPICS_TOGETHER " for all topics together, not per topic as in a tree with prune = yes"

const char *relays_phrase(const Scenario *scenario, const Part *protocol)
{
    guint to_groups = 0;
    for (guint i = 0; scenario->groups->len && i < scenario->workloads->len; i++)
        to_groups += workload_group(scenario, scenario->workloads->pdata[i]) != NULL;

    /* A note of the run explains this case. */
    GroupOverlay overlay = scenario_effective_overlay(scenario);
    if (overlay != GROUP_ALL_FORWARD && routes_need_all_nodes(scenario))
        return NULL;

    if (overlay != GROUP_ALL_FORWARD && mixes_topics(scenario, protocol))
        return overlay == GROUP_PRUNED ? "overlay pruned" TOPICS_TOGETHER : "members-only overlay" TOPICS_TOGETHER;
    if (overlay == GROUP_MEMBERS_ONLY)
        return "members-only overlay";
    if (!to_groups)
        return NULL;
    if (part_has_trait(scenario, protocol, TRAIT_SOURCE_SENDS_ALL))
        return "no relays";
    if (part_has_trait(scenario, protocol, TRAIT_MEMBERS_RELAY))
        return overlay == GROUP_PRUNED ? "only members relay in a pruned overlay" : "only members relay";

    bool follows_members = part_has_trait(scenario, protocol, TRAIT_RELAYS_ON_PATHS);
    if (overlay == GROUP_PRUNED && !follows_members && group_changes(scenario->groups->pdata[0]))
        return "nodes relay on the paths to all members, subscribed or not";
    if (overlay == GROUP_PRUNED || follows_members)
        return "only nodes on the paths to members relay";
    if (scenario_core(scenario))
        return "core nodes outside the group relay too";
    return kind_phrase(protocol->variant) ? "all nodes relay, also those outside the group" : NULL;
}
