/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer.h"

#include "../results.h"

/* Replication 3 of the tree is odd: its source was down for two publications, and few nodes were reached. */
static void fill(RunResult *result, const RunKey *key)
{
    bool odd = strcmp(key->variant, "tree") == 0 && key->replication == 3;
    synthetic_metric(result, "delivery_ratio", odd ? 0.3 : 0.9 + 0.001 * key->replication, 1, 2);
    synthetic_metric(result, "publications", odd ? 8 : 10, NAN, NAN);
    synthetic_metric(result, "publications_skipped", odd ? 2 : 0, NAN, NAN);
    synthetic_metric(result, "overlay_components", 1, NAN, NAN);
}

static void odd_runs_are_named_with_what_to_do(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 10;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(GPtrArray) remarks = remark_list(samples, 0);
    g_assert_cmpuint(remarks->len, ==, 2);
    g_assert_cmpstr(remarks->pdata[0], ==, "In 1 of 20 runs a source was down: 2 publications were not made and do not count.  "
                                           "Set spare = source in the [failure] section to keep the sources up.");
    g_assert_cmpstr(remarks->pdata[1], ==, "One of the 10 runs of tree is very different from the others (nodes reached: 30\xc2\xa0%).  "
                                           "To repeat it: --only tree:0:3.");
}

/* Values spread evenly from 0.82 to 1 are no outliers, and neither are small differences. */
static void even(RunResult *result, const RunKey *key)
{
    bool tree = strcmp(key->variant, "tree") == 0;
    synthetic_metric(result, "delivery_ratio", tree ? 0.82 + 0.02 * key->replication : 0.9 + 0.1 * (key->replication == 9), 1, 2);
}

static void ordinary_runs_have_no_remark(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 10;
    g_autoptr(Samples) samples = results_make(results, even);
    g_autoptr(GPtrArray) remarks = remark_list(samples, 0);
    g_assert_cmpuint(remarks->len, ==, 0);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add("/remark/odd_runs_are_named_with_what_to_do", Results, NULL, results_set_up, odd_runs_are_named_with_what_to_do,
               results_tear_down);
    g_test_add("/remark/ordinary_runs_have_no_remark", Results, NULL, results_set_up, ordinary_runs_have_no_remark, results_tear_down);
    return g_test_run();
}
