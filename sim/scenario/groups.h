/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a scenario says about its groups: who receives a workload, and which nodes form the overlay. */
#pragma once
#include "scenario/scenario.h"

/* Returns NULL if `name` is NULL, or if no group has it. */
const Group *scenario_group(const Scenario *scenario, const char *name);

/* Returns the group that the key `group` of a workload names; NULL: it publishes to all nodes. */
const Group *workload_group(const Scenario *scenario, const Part *workload);

/* True if the members subscribe or unsubscribe during a run. */
static inline bool group_changes(const Group *group)
{
    return group->join.kind != LAW_ABSENT || group->session.kind != LAW_ABSENT;
}

/* True if the subscriptions begin in steady state. */
static inline bool group_is_stationary(const Group *group)
{
    return group->downtime.kind != LAW_ABSENT && group->join.kind == LAW_ABSENT;
}

/* True if the members of some group unsubscribe. */
bool scenario_has_leavers(const Scenario *scenario);

/* Returns the share of the time for which a member is subscribed in the long run.  Needs `downtime`. */
double group_subscribed_share(const Group *group);

/* Returns the value of `overlay` in [group].  Only a single group can have another one than GROUP_ALL_FORWARD. */
GroupOverlay scenario_group_overlay(const Scenario *scenario);

/* The same, but GROUP_ALL_FORWARD if a workload publishes to all nodes, because the overlay then has all of them.  It
 * serves estimates and descriptions; a run goes by the publications that are planned. */
GroupOverlay scenario_effective_overlay(const Scenario *scenario);

/* Returns the only group, if the protocol lets only its members relay, over the links of an overlay that also has other
 * nodes.  `overlay = members` then connects them.  Otherwise returns NULL. */
const Group *group_without_own_links(const Scenario *scenario);

/* Says which nodes relay the publications to a group, as in core/phrase.h.  Returns NULL if nothing is published to a
 * group, or if the protocol of a plug-in does not declare it. */
const char *relays_phrase(const Scenario *scenario, const Part *protocol);

/* True if processes have `route = overlay`, so that a pruned or dynamic overlay of a group must keep all nodes. */
bool routes_need_all_nodes(const Scenario *scenario);
