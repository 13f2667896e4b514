/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The built-in declarations of core/facts.h and core/condition.h are well formed, and none is missing. */
#include <string.h>

#include "fail.h"
#include "scenario/effect/declarations.h"
#include "scenario/metrics.h"
#include "scenario/sections.h"

static void test_all_are_valid(void)
{
    g_autoptr(GError) error = NULL;
    (void)declarations_check_all(&error);
    g_assert_no_error(error);
}

/* The help text is a second source: it says in words what the declaration must say. */
static void test_conditional_metrics_are_declared(void)
{
    g_autoptr(GPtrArray) all = metrics_declared(true);
    guint found = 0;
    for (guint i = 0; i < all->len; i++) {
        const MetricName *metric = all->pdata[i];
        if (strcmp(metric->unit, "ms") != 0 ||
            !g_regex_match_simple("counts only|do not count|successful call|such (a )?member", metric->help, 0, 0))
            continue;
        found++;
        if (!metric_cases(metric))
            test_fail_printf("%s counts only some cases; add METRIC_CASES", metric->name);
    }
    g_assert_cmpuint(found, >=, 10);
}

static guint periods_check(const Variant *kind)
{
    guint found = 0;
    for (const Param *param = kind->params; param && param->type; param++) {
        if (!key_fact_suits(KEY_PERIOD, param->type) ||
            !g_regex_match_simple("^(mean )?time between|^interval (at|after) which", param->help, 0, 0))
            continue;
        found++;
        if (!key_is(param, KEY_PERIOD))
            test_fail_printf("%s of %s needs KEY_PERIOD", param->name, kind->name);
    }
    return found;
}

static void test_periods_are_declared(void)
{
    guint found = 0;
    for (guint i = 0; overlays[i]; i++)
        found += periods_check(&overlays[i]->variant);
    for (guint i = 0; protocols[i]; i++)
        found += periods_check(&protocols[i]->variant);
    g_assert_cmpuint(found, >=, 20);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/declarations/all are valid", test_all_are_valid);
    g_test_add_func("/declarations/conditional metrics are declared", test_conditional_metrics_are_declared);
    g_test_add_func("/declarations/periods are declared", test_periods_are_declared);
    return g_test_run();
}
