/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A scenario can use the node names of its overlay's file. */
#include "given.h"

#define BALTIC "[overlay]\nkind = file\npath = %s/topologies/baltic.json\n" NETWORK FLOOD "[workload news]\nkind = publish\n"

static char *with(const char *sections)
{
    g_autofree char *here = g_get_current_dir(), *start = g_strdup_printf(BALTIC, here);
    return g_strconcat(start, sections, NULL);
}

/* The highest node number in the key of this section. */
static NodeId node_in(const GPtrArray *parts, guint i, const char *key)
{
    const Part *part = parts->pdata[i];
    const Param *param = params_find(part->variant->params, key);
    return nodes_largest((const Nodes *)((const char *)part->config + param->offset));
}

static void names_can_replace_node_numbers(void)
{
    g_autofree char *text = with("source = Riga\n[failure f]\nkind = crash\nat = 1 s\nnodes = Oslo, Warsaw\n"
                                 "[group north]\nmembers = Oslo, Helsinki\n[link Riga-Warsaw]\nlatency = 9 ms\n");
    g_autoptr(Plan) plan = given_good(text);
    const Scenario *scenario = plan->scenarios[0];
    g_assert_cmpuint(node_in(scenario->workloads, 0, "source"), ==, 5);
    g_assert_cmpuint(node_in(scenario->failures, 0, "nodes"), ==, 6);
    g_assert_cmpuint(nodes_largest(&((const Group *)scenario->groups->pdata[0])->members), ==, 3);
    g_assert_cmpuint(scenario->network.links[0].a, ==, 5);
    g_assert_cmpuint(scenario->network.links[0].b, ==, 6);
}

static void a_process_can_run_on_a_named_node(void)
{
    g_autofree char *here = g_get_current_dir();
    g_autofree char *text = g_strdup_printf("[scenario]\nduration = 1 s\n" NETWORK "[overlay]\nkind = file\n"
                                            "path = %s/topologies/baltic.json\n[process p]\nnode = Vilnius\n", here);
    g_autoptr(Plan) plan = given_good(text);
    const Part *process = plan->scenarios[0]->models->pdata[0];
    const Param *node = params_find(process->variant->params, "node");
    g_assert_cmpuint(nodes_largest((const Nodes *)((const char *)process->config + node->offset)), ==, 7);
}

static void the_largest_component_has_its_own_numbers(void)
{
    g_autofree char *file = given_file("two.csv", "source,target\nA,B\nC,D\nD,E\n", -1);
    g_autofree char *text = g_strdup_printf("[overlay]\nkind = file\npath = %s\ndisconnected = largest\n" NETWORK FLOOD
                                            "[workload news]\nkind = publish\nsource = D\n", file);
    g_autoptr(Plan) plan = given_good(text);
    g_assert_cmpuint(node_in(plan->scenarios[0]->workloads, 0, "source"), ==, 1);
}

static void an_unknown_name_is_an_error(void)
{
    g_autofree char *text = with("source = Rigga\n"), *faults = NULL;
    g_assert_null(given_plan(text, NULL, &faults));
    g_assert_cmpstr(faults, ==, "10: [workload news] source: unknown node 'Rigga'; did you mean 'Riga'?");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
#define CASE(name) g_test_add_func("/node_names/" #name, name)
    CASE(names_can_replace_node_numbers);
    CASE(a_process_can_run_on_a_named_node);
    CASE(the_largest_component_has_its_own_numbers);
    CASE(an_unknown_name_is_an_error);
    int result = g_test_run();
    given_remove();
    return result;
}
