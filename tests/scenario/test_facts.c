/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in may use any fact in a condition, also one that concerns another kind of section. */
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"

static bool is_drawn(const Param *params, NodesKind kind)
{
    NodeSet set = { .members.kind = kind };
    bool holds = false;
    g_assert_true(fact_test(&(Subject){ .params = params, .config = &set }, "the set is drawn at random", &holds));
    return holds;
}

static void only_a_node_set_is_drawn(void)
{
    g_assert_true(is_drawn(nodes_params, NODES_SHARE));
    g_assert_false(is_drawn(nodes_params, NODES_LISTED));

    /* The configuration of another section can have the same bytes. */
    static const Param other_params[] = { PARAM_END };
    g_assert_false(is_drawn(other_params, NODES_SHARE));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/facts/drawn", only_a_node_set_is_drawn);
    return g_test_run();
}
