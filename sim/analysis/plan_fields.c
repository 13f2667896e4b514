/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/plan_fields.h"

#include "analysis/tune/tuning.h"
#include "report/goal/limit.h"
#include "report/stored/planned.h"
#include "report/stored/sweep.h"
#include "report/summary/blocks.h"
#include "report/setup/setup.h"

void plan_fields_scenario(Document *document, const Plan *plan, uint32_t point)
{
    Range nodes = RANGE_EMPTY;
    for (uint32_t i = 0; plan->scenarios[i]; i++)
        if (point == PLAN_ALL_POINTS || i % plan->point_count == point)
            range_add(&nodes, plan->scenarios[i]->nodes);

    g_autofree char *from = measure_grouped(nodes.min);
    g_autofree char *to = measure_grouped(nodes.max);
    if (nodes.min < nodes.max)
        document_field(document, "Scenario", "%s: %s to %s nodes", plan->title, from, to);
    else
        document_field(document, "Scenario", "%s: %s node%s", plan->title, to, nodes.max == 1 ? "" : "s");
}

void plan_fields_setup(Document *document, const Plan *plan, uint32_t point)
{
    plan_fields_scenario(document, plan, point);

    g_autoptr(GError) error = NULL;
    g_autoptr(Samples) samples = samples_of_plan(plan, point, &error);
    if (!samples) {
        document_field(document, "Set-up", "cannot be described: %s", error->message);
        return;
    }

    setup_add_fields(document, samples, setup_planned_fields);

    g_autofree char *values = sweep_phrase(samples, 0);
    if (plan->point_count > 1)
        document_field(document, "Sweep", "only with %s; --point selects one of the points 0 to %u", values,
                       plan->point_count - 1);
}

/* Says which variants and sweep points a goal is about; "" for all.  Free the text. */
static char *scope_text(const Plan *plan, const Expect *goal)
{
    uint32_t points = 0;
    uint32_t last = 0;
    for (uint32_t p = 0; p < plan->point_count; p++) {
        bool applies = false;
        for (uint32_t v = 0; v < plan->variant_count; v++)
            applies |= expectation_applies(goal, plan, v, p);
        points += applies;
        last = applies ? p : last;
    }

    GString *text = g_string_new("");
    if (goal->of)
        g_string_append_printf(text, " for \"%s\"", goal->of);
    if (points < plan->point_count)
        g_string_append_printf(text, " at %s", points == 1 ? plan->points[last].label : "some sweep points");
    return g_string_free(text, FALSE);
}

void plan_fields_goals(Document *document, const Plan *plan)
{
    FOR_POINTERS (const Expect, goal, plan->expects) {
        g_autofree char *condition = tuning_goal_text(goal);
        g_autofree char *scope = scope_text(plan, goal);
        g_autofree char *text = g_strconcat(condition, scope, NULL);

        if (plan->expects->len > 1)
            document_named_field(document, "Goals", goal->name, text);
        else
            document_field(document, "Goal", "%s", text);
    }
}
