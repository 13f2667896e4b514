/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/place.h"

#include "core/line_map.h"

static LineMap *map_of(const Plan *plan)
{
    return plan->faults ? faults_line_map(plan->faults) : NULL;
}

const char *const *plan_joined_files(const Plan *plan)
{
    return map_of(plan) ? line_map_paths(map_of(plan)) : NULL;
}

char *plan_files_text(const Plan *plan)
{
    return map_of(plan) ? g_strjoinv(", ", (char **)plan_joined_files(plan)) : g_strdup(plan->path);
}

char *plan_place(const Plan *plan, uint32_t variant, int line)
{
    LineMap *map = map_of(plan);
    if (!map)
        return g_strdup_printf("%s:%d", plan->path, line);

    line_map_prefer(map, variant);
    LineOrigin origin = line_map_find(map, line, NULL, NULL);
    line_map_prefer(map, ANY_VARIANT);
    return g_strdup_printf("%s:%d", line_map_path(map, origin.variant), origin.line);
}

char *plan_goal_place(const Plan *plan, const Expect *goal)
{
    g_autofree char *place = plan_place(plan, ANY_VARIANT, goal->line);
    return g_strdup_printf("%s: [expect %s]", place, goal->name);
}
