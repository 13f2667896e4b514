/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/limit.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "core/strv.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/look_up.h"
#include "report/stored/planned.h"
#include "scenario/sweep.h"

/* ---- the limit ---- */

/* The name of each comparison in a scenario, and the sign that the results show for it. */
static const struct {
    const char *name, *sign;
} ops[] = {
    [EXPECT_EQ] = { "eq", "" },         [EXPECT_NE] = { "ne", "≠ " }, [EXPECT_LT] = { "lt", "< " },
    [EXPECT_LE] = { "le", "≤ " },       [EXPECT_GT] = { "gt", "> " }, [EXPECT_GE] = { "ge", "≥ " },
    [EXPECT_WITHIN] = { "within", "" },
};

const char *expectation_sign(const Expect *expect)
{
    return ops[expect->op].sign;
}

double goal_least(const Expect *goal)
{
    bool has = goal->op == EXPECT_GE || goal->op == EXPECT_GT || goal->op == EXPECT_EQ || goal->op == EXPECT_WITHIN;
    return has ? goal->value : -INFINITY;
}

double goal_most(const Expect *goal)
{
    if (goal->op == EXPECT_WITHIN)
        return goal->high;
    return goal->op == EXPECT_LE || goal->op == EXPECT_LT || goal->op == EXPECT_EQ ? goal->value : INFINITY;
}

static bool equal(double a, double b)
{
    return fabs(a - b) <= 1e-9 * MAX(fabs(a), fabs(b));
}

/* A rounding error must not decide: 1 - 0.9 is not less than 0.1. */
static bool at_most(double a, double b)
{
    return a <= b || (isfinite(a - b) && a - b <= 1e-12 * fabs(b));
}

bool expectation_holds(const Expect *expect, double value)
{
    if (isnan(value))
        return false;
    switch (expect->op) {
    case EXPECT_EQ:
        return equal(value, expect->value);
    case EXPECT_NE:
        return !equal(value, expect->value);
    case EXPECT_LT:
        return !at_most(expect->value, value);
    case EXPECT_LE:
        return at_most(value, expect->value);
    case EXPECT_GT:
        return !at_most(value, expect->value);
    case EXPECT_GE:
        return at_most(expect->value, value);
    case EXPECT_WITHIN:
        return at_most(expect->value, value) && at_most(value, expect->high);
    }
    return false;
}

double expectation_rounded(const Expect *expect, double value, int digits)
{
    for (; digits < DBL_DIG && isfinite(value) && value != round(value); digits++) {
        g_autofree char *format = g_strdup_printf("%%.%dg", digits), *text = digits_format(format, value);
        double rounded = g_ascii_strtod(text, NULL);
        if (expectation_holds(expect, rounded) == expectation_holds(expect, value) && (rounded != 1 || equal(value, 1)))
            return rounded;
    }
    return value;
}

char *expectation_condition(const Expect *expect)
{
    g_autofree char *low = format_number(expect->value), *high = format_number(expect->high);
    return g_strconcat(ops[expect->op].name, " ", low, expect->op == EXPECT_WITHIN ? " .. " : NULL, high, NULL);
}

/* ---- kinds of goals ---- */

bool goal_is_limit(const Expect *goal)
{
    if (goal->against)
        return false;

    if (measure_better(goal->metric) == BETTER_HIGHER)
        return goal->op == EXPECT_GE || goal->op == EXPECT_GT ||
               (goal->op == EXPECT_WITHIN && goal->high >= 1 && measure_is_share(goal->metric));
    return measure_better(goal->metric) == BETTER_LOWER &&
           (goal->op == EXPECT_LE || goal->op == EXPECT_LT || (goal->op == EXPECT_WITHIN && goal->value <= 0));
}

bool goal_is_exact(const Expect *goal)
{
    bool share = measure_is_share(goal->metric), all = share && goal->value == 1;
    if (goal->against || !(share || measure_better(goal->metric) == BETTER_LOWER))
        return false;

    if (goal->op == EXPECT_EQ)
        return goal->value == 0 || all;
    if (goal->op == EXPECT_WITHIN)
        return all || goal->high == 0;
    return (goal->op == EXPECT_GE && all) || (goal->op == EXPECT_LE && goal->value == 0);
}

bool expectation_limits_maximum(const Expect *expect)
{
    return (expect->op == EXPECT_LE || expect->op == EXPECT_LT) && !expect->against &&
           metric_is_maximum(expect->metric);
}

bool expectation_has_mean_cost(const Expect *expect, const Samples *samples)
{
    return !expect->pooled && samples->replications > 1 && measure_is_pooled(expect->metric);
}

/* ---- rows and metrics ---- */

/* True if the point has one of the values that `where` lists for each of its keys.  The plan writes each value exactly as
 * in [sweep]. */
static bool point_matches(const Plan *plan, const Point *point, char **where)
{
    for (char **condition = where; condition && *condition; condition++) {
        g_autofree char *key = g_strndup(*condition, strcspn(*condition, "="));
        int axis = axis_index(plan->axes, key);
        g_autofree char *own = axis < 0 ? NULL : g_strconcat(key, "=", point->values[axis], NULL);
        if (!own || !g_strv_contains((const char *const *)where, own))
            return false;
    }
    return true;
}

static bool has_workload_of(const Scenario *scenario, const char *part)
{
    FOR_PARTS (workload, scenario->workloads) {
        g_autofree char *own = g_strconcat("[workload.", workload->name, "]", NULL);
        if (g_str_equal(own, part))
            return true;
    }
    return false;
}

/* True if the goal is about a workload that only other cases of the variant have. */
static bool lacks_workload(const Expect *expect, const Plan *plan, uint32_t variant, uint32_t point)
{
    const char *part = strstr(expect->metric, "[workload.");
    Scenario *const *scenarios = plan->scenarios + variant * plan->point_count;
    if (!part || has_workload_of(scenarios[point], part))
        return false;

    for (uint32_t other = 0; other < plan->point_count; other++)
        if (has_workload_of(scenarios[other], part))
            return true;
    return false;
}

bool expectation_applies(const Expect *expect, const Plan *plan, uint32_t variant, uint32_t point)
{
    const char *name = plan->variants[variant];
    return (!expect->of || strcmp(expect->of, name) == 0) && g_strcmp0(expect->against, name) != 0 &&
           point_matches(plan, &plan->points[point], expect->where) &&
           (expect->where || !lacks_workload(expect, plan, variant, point));
}

bool expectation_finds_row(const Expect *expect, const Plan *plan, const Samples *samples, uint32_t index, RowId *row)
{
    uint32_t variant = index / plan->point_count, point = index % plan->point_count;
    return expectation_applies(expect, plan, variant, point) && plan_find_row(plan, variant, point, samples, row);
}

bool expectation_covers(const Expect *expect, const Plan *plan, const Samples *samples, RowId row)
{
    uint32_t variant, point;
    if (plan_locate_row(plan, samples, row, &variant, &point))
        return expectation_applies(expect, plan, variant, point);
    return !expect->of && !expect->where && !expect->against;
}

bool expectation_find_metrics(const Expect *expect, const Samples *samples, GArray *found)
{
    int variant = expect->of ? samples_find(samples->variants, expect->of) : -1;
    return (variant >= 0 && look_up_in_variant(samples, (guint)variant, expect->metric, found)) ||
           look_up_stored(samples, expect->metric, found);
}

void expectation_look_up(const Plan *plan, Samples *samples)
{
    FOR_POINTERS (Expect, expect, plan->expects) {
        samples_add_zeros(samples, expect->metric);

        g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(guint));
        if (expectation_find_metrics(expect, samples, found) && found->len == 1) {
            const char *stored = samples_metric(samples, g_array_index(found, guint, 0));
            if (!g_str_equal(stored, expect->metric))
                string_reset(&expect->metric, g_strdup(stored));
        }
    }
}
