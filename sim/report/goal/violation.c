/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/violation.h"

#include <string.h>

#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/own/own.h"

/* A NULL for the variant or the point selects all. */
static const char first_run[] =
    "SELECT text, variant, point, replication FROM violation JOIN run ON run.id = violation.run "
    "WHERE " QUERY_RUNS " AND metric = ?4 "
    "AND variant = coalesce(?5, variant) AND point = coalesce(?6, point) ORDER BY run.id LIMIT 1";

/* Returns NULL if no such run violates the guarantee.  Free the text. */
static char *text_of(Samples *samples, const Plan *plan, const MetricName *metric, const char *variant,
                     const char *point)
{
    const SampleRange *range = &samples->range;
    g_autoptr(sqlite3_stmt) row = query_new(samples, first_run, "iiisss", (gint64)range->first, (gint64)range->last,
                                            (gint64)range->run, metric->name, variant, point);
    if (!query_next(samples, row))
        return NULL;

    g_autoptr(GString) text = g_string_new("");
    g_string_printf(text, "First of the %s (", metric->label);
    if (plan->variant_count > 1)
        g_string_append_printf(text, "%s, ", query_text(row, 1));
    for (uint32_t p = 0; plan->point_count > 1 && p < plan->point_count; p++)
        if (strcmp(plan->points[p].json, query_text(row, 2)) == 0)
            g_string_append_printf(text, "%s, ", plan->points[p].label);
    g_string_append_printf(text, "replication %lld): %s", sqlite3_column_int64(row, 3), query_text(row, 0));

    g_autofree char *valid = g_utf8_make_valid(text->str, -1);
    return error_text(valid);
}

typedef struct {
    Samples *samples;
    const Plan *plan;
    GPtrArray *covered; /* array of const MetricName * */
    GPtrArray *texts;
} Examples;

static void example_add(Examples *examples, const char *name, const char *variant, const char *point)
{
    const MetricName *metric = guarantee_find(name);
    if (!metric || samples_find(examples->samples->metrics, metric->name) < 0)
        return;
    if (g_ptr_array_find(examples->covered, metric, NULL))
        return;

    char *text = text_of(examples->samples, examples->plan, metric, variant, point);
    if (!text)
        return;
    g_ptr_array_add(examples->covered, (gpointer)metric);
    g_ptr_array_add(examples->texts, text);
}

GPtrArray *violation_texts(Samples *samples, const Plan *plan, const Goals *goals)
{
    g_autoptr(GPtrArray) covered = g_ptr_array_new();
    Examples examples = { samples, plan, covered, g_ptr_array_new_with_free_func(g_free) };
    for (guint i = 0; goals && i < goals->all->len; i++) {
        const Goal *goal = goals->all->pdata[i];
        if (!goal->holds)
            example_add(&examples, goal->expect->metric, goal->variant, goal->point);
    }

    const char *answer = settings_of_experiment(samples, "answer");
    g_auto(GStrv) names = parse_list(answer ? answer : "");
    for (char **name = names; *name; name++)
        example_add(&examples, *name, NULL, NULL);

    FOR_POINTERS (const Expect, expect, plan->expects)
        example_add(&examples, expect->metric, expect->of, NULL);
    return examples.texts;
}
