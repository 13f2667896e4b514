/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The built-in declarations of core/facts.h and core/condition.h are well formed, and none is missing. */
#include <string.h>

#include "fail.h"
#include "registry/plugins.h"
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

static SimTime constant_latency(const void *config, uint32_t a, uint32_t b)
{
    return SIM_MS;
}

static NodeId star_parent(const void *config, NodeId node, Random *random)
{
    return 0;
}

/* The keys of a network stand in parentheses, so they may have the names of the keys of [network]. */
static void test_added_keys_clash_only_in_a_shared_section(void)
{
    typedef struct {
        double loss;
        uint32_t nodes;
    } Config;
    static const Param params[] = { { "loss", PARAM_SHARE, FIELD(loss), "0 %", 0, 0, "share of lost messages", NULL },
                                    { "nodes", PARAM_COUNT, FIELD(nodes), "2", 2, 9, "number of nodes", NULL },
                                    PARAM_END };
    static const Network network = { .variant = { .name = "own", .params = params, .config_size = sizeof(Config) },
                                     .latency = constant_latency };
    static const Overlay overlay = { .variant = { .name = "own", .params = params, .config_size = sizeof(Config) },
                                     .parent = star_parent };

    g_autoptr(GError) error = NULL;
    g_assert_true(registry_add_kind(NULL, "network", &network.variant, NULL));
    g_assert_true(declarations_check_added(NULL));

    g_assert_true(registry_add_kind(NULL, "overlay", &overlay.variant, NULL));
    g_assert_false(declarations_check_added(&error));
    g_assert_nonnull(strstr(error->message, "every overlay has the key 'nodes'"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/declarations/all are valid", test_all_are_valid);
    g_test_add_func("/declarations/conditional metrics are declared", test_conditional_metrics_are_declared);
    g_test_add_func("/declarations/periods are declared", test_periods_are_declared);
    /* This case is the last one, because its kinds stay in the registry. */
    g_test_add_func("/declarations/added keys clash only in a shared section",
                    test_added_keys_clash_only_in_a_shared_section);
    return g_test_run();
}
