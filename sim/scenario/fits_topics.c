/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the keys of a [group] with many topics. */
#include "scenario/make.h"

#define MAX_SUBSCRIPTIONS 2e9 /* topics times nodes; keeps their count within 31 bits */

void fits_topics(const Making *making, const Group *group)
{
    const Keys *keys = making_keys(making, "group", group->name);
    const Nodes *all = &group->all_topics;
    if (group->topics == PARAM_NO_COUNT) {
        static const char *const others[] = { "topics-per-node", "all-topics" };
        for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
            if (keys_given(keys, others[i]))
                keys_fault(keys, others[i], "the group has no topics; add 'topics'");
        return;
    }

    if (group->topics_per_node != PARAM_NO_COUNT && group->topics_per_node > group->topics)
        keys_fault(keys, "topics-per-node", "%u is more than 'topics' (%u); use at most %u", group->topics_per_node,
                   group->topics, group->topics);
    if (all->kind != NODES_ABSENT && group->topics_per_node == PARAM_NO_COUNT)
        keys_fault(keys, "all-topics", "each member has all topics anyway; add 'topics-per-node'");
    if (all->kind == NODES_MEMBERS || all->kind == NODES_EACH)
        keys_fault(keys, "all-topics", "'%s' is not supported here; use a share, a number, a range or random(5)",
                   keys_value(keys, "all-topics"));
    if ((double)group->topics * making->scenario->nodes > MAX_SUBSCRIPTIONS)
        keys_fault(keys, "topics", "%u topics on %u nodes are too many; their product can be at most 2,000,000,000",
                   group->topics, making->scenario->nodes);
}
