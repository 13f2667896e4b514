/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/rare_delay.h"

#include "core/error.h"
#include "report/format/measure.h"
#include "report/interval/validity.h"
#include "report/judge/causes.h"
#include "report/stored/row_facts.h"
#include "scenario/place.h"

/* In a binary tree of 60 nodes, 4 are 20 times as slow.  A limit that the mean misses by 5 % is then proven by 27 % of
 * the samples of 10 runs, and by 8 % of those of 50. */
enum { ENOUGH_RUNS = 50 };

static bool limits_time(const Expect *goal)
{
    bool has_maximum = goal->op == EXPECT_LT || goal->op == EXPECT_LE || goal->op == EXPECT_WITHIN;
    return has_maximum && !goal->against && measure_is_time(goal->metric);
}

static bool may_lack_slow_run(const Samples *samples, RowId row)
{
    return validity_of(samples, row.variant, row.point)->exposure.may_delay_relay &&
           row_facts(samples, row.variant, row.point)->runs < ENOUGH_RUNS;
}

/* Finds the first row of the goal that may lack such a run.  Returns false if there is none. */
static bool find_row(const Expect *goal, const Plan *plan, const Samples *samples, RowId *row)
{
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        for (uint32_t p = 0; p < plan->point_count; p++) {
            int variant = samples_find(samples->variants, plan->variants[v]);
            int point = samples_find(samples->points, plan->points[p].json);
            if (variant < 0 || point < 0 || !expectation_applies(goal, plan, v, p))
                continue;

            *row = (RowId){ (guint)variant, (guint)point };
            if (may_lack_slow_run(samples, *row))
                return true;
        }
    }
    return false;
}

char *rare_delay_note(const Plan *plan, const Samples *samples, const GArray *verdicts)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        RowId row;
        if (!verdict->is_proven || !limits_time(verdict->expect) || !find_row(verdict->expect, plan, samples, &row))
            continue;

        g_autofree char *place = plan_goal_place(plan, verdict->expect);
        g_autofree char *setting = cause_setting_text(samples, (int)row.variant, (int)row.point);
        g_autofree char *text =
            g_strdup_printf("%s has too few runs%s%s: if the failure delays important nodes, a rare "
                            "run can be far slower than the intervals show; use %d replications",
                            place, *setting ? " for " : "", setting, ENOUGH_RUNS);
        return error_text(text);
    }
    return NULL;
}
