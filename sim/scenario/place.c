/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/place.h"

#include "core/line_map.h"
#include "scenario/layers.h"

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
    return g_strdup_printf("%s:%d", origin.path, origin.line);
}

char *plan_row_text(const Plan *plan, uint32_t index)
{
    const char *variant = plan->variants[index / plan->point_count];
    const char *point = plan->points[index % plan->point_count].label;
    if (plan->point_count == 1)
        return g_strdup_printf("'%s'", variant);
    return plan->variant_count == 1 ? g_strdup_printf("'%s'", point) : g_strdup_printf("'%s, %s'", variant, point);
}

char *plan_goal_title(const Plan *plan, const Expect *goal)
{
    g_autofree char *title = g_strconcat("expect ", goal->name, NULL);
    return g_strdup(map_of(plan) ? line_map_find(map_of(plan), goal->line, title, NULL).section : title);
}

char *plan_goal_place(const Plan *plan, const Expect *goal)
{
    g_autofree char *place = plan_place(plan, ANY_VARIANT, goal->line);
    g_autofree char *title = plan_goal_title(plan, goal);
    return g_strdup_printf("%s: [%s]", place, title);
}

VariantOrigin layers_origin(const Layers *layers, uint32_t variant)
{
    if (!layers->origins)
        return (VariantOrigin){ NULL, layers->variants[variant] };

    char *const *lines = &layers->origins[2 * (size_t)variant];
    return (VariantOrigin){ lines[0], *lines[1] ? lines[1] : NULL };
}

void layers_set_origins(Layers *layers, const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text ? text : "", -1);
    g_auto(GStrv) lines = g_strsplit(valid, "\n", -1);
    if (g_strv_length(lines) == 2 * g_strv_length(layers->variants))
        layers->origins = owner_take(layers->owner, g_steal_pointer(&lines));
}
