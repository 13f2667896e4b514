/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How many nodes the keys of a failure or a set ask for, before any run. */
#include "scenario/failure_times.h"
#include "scenario/given.h"
#include "scenario/sets/sets.h"

static void a_failure_is_off_only_with_an_amount_of_zero(void)
{
    static const struct {
        const char *keys;
        bool is_zero;
    } rows[] = {
        { "count = 0", true },
        { "count = 1", false },
        { "fraction = 0 %", true },
        { "fraction = 1 %", false },
        { "probability = 0", true },
        { "probability = 1 %", false },
        { "nodes = 3\nat = 0 s", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("%s", rows[i].keys);
        g_autofree char *text = g_strdup_printf("[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 10\n"
                                                "[protocol]\nkind = flood\n[workload w]\nkind = publish\n"
                                                "[failure f]\nkind = crash\n%s\n",
                                                rows[i].keys);
        g_autoptr(Plan) plan = given_good(text);
        g_assert_cmpint(failure_has_zero_amount(plan->scenarios[0]->failures->pdata[0]), ==, rows[i].is_zero);
    }
}

static void a_list_counts_only_nodes_that_exist(void)
{
    NodeRange ranges[] = { { 8, 20 }, { 0, 1 }, { 30, 40 } };
    NodeSet set = { .members = { .kind = NODES_LISTED, .count = G_N_ELEMENTS(ranges), .ranges = ranges } };
    g_assert_cmpuint(nodes_count(&set.members, 10), ==, 2 + 2);
    g_assert_cmpuint(nodes_count(&set.members, 31), ==, 2 + 13 + 1);
}

#define CASE(name) g_test_add_func("/amounts/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_failure_is_off_only_with_an_amount_of_zero);
    CASE(a_list_counts_only_nodes_that_exist);
    return g_test_run();
}
