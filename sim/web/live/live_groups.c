/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The live page publishes to the group of the user's scenario.  Each variant names its group with LIVE_GROUP_KEY. */
#include <string.h>

#include "scenario/groups.h"
#include "web/live/live_private.h"

/* The page shows one publication, so it leaves out a group with topics. */
static const Group *group_of(const Plan *plan, uint32_t variant)
{
    const Scenario *scenario = plan->scenarios[(size_t)variant * plan->point_count];
    const Group *group = NULL;
    if (scenario->workloads->len)
        group = workload_group(scenario, scenario->workloads->pdata[0]);
    else if (scenario->groups->len == 1)
        group = scenario->groups->pdata[0];
    return group && group->topics == PARAM_NO_COUNT ? group : NULL;
}

static const char *group_name(const LiveWorld *world, const char *variant)
{
    return written_value(ini_section(world->text, section_kind("variant"), variant), LIVE_GROUP_KEY);
}

bool live_groups_adopt(LiveWorld *world, const Plan *original)
{
    bool any = false;
    for (uint32_t v = 0; v < original->variant_count; v++) {
        const Group *group = group_of(original, v);
        if (!group)
            continue;

        live_text_add(world->text, "variant", original->variants[v], LIVE_GROUP_KEY, group->name);
        any = true;
    }
    return any;
}

bool *live_members(const LiveWorld *world, const RunResult *result, const char *variant)
{
    const char *group = group_name(world, variant);
    if (!group)
        return NULL;

    bool *is_member = g_new0(bool, world->nodes);
    FOR_ITEMS (const MemberRow, row, result->members)
        if (row->node < world->nodes && g_str_equal(row->name, group))
            is_member[row->node] = true;
    return is_member;
}

/* A single member becomes a range, because one number would be a count.  Free the text. */
static char *members_text(const LiveWorld *world, const bool *is_member)
{
    GString *text = g_string_new("");
    for (NodeId v = 0; v < world->nodes; v++)
        if (is_member[v])
            g_string_append_printf(text, "%s%lu", text->len ? ", " : "", live_number(world, v));

    if (!strchr(text->str, ',')) {
        g_autofree char *only = g_strdup(text->str);
        g_string_append_printf(text, "..%s", only);
    }
    return g_string_free(text, FALSE);
}

void live_groups_fix(LiveWorld *world, const Plan *plan, const GPtrArray *results)
{
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        g_autofree bool *is_member = live_members(world, results->pdata[v], plan->variants[v]);
        if (!is_member)
            continue;

        g_autofree char *list = members_text(world, is_member);
        live_text_set(world, plan->variants[v], "group.%s.members=%s", group_name(world, plan->variants[v]), list);
    }
}
