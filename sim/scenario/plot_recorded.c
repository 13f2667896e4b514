/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that the runs will have what each [plot] draws: sets, results per node, or the messages and nodes of a chart. */
#include "core/fault.h"
#include "scenario/make.h"
#include "scenario/metrics.h"
#include "scenario/node_names.h"
#include "scenario/quantity.h"

/* Returns the scenario of the chart's variant, at the sweep point with the most nodes. */
static const Scenario *charted_scenario(const Keys *keys, const Plan *plan)
{
    uint32_t variant = 0;
    for (uint32_t i = 0; i < plan->variant_count; i++)
        if (g_strcmp0(plan->variants[i], keys_value(keys, "of")) == 0)
            variant = i;

    Scenario *const *points = &plan->scenarios[(size_t)variant * plan->point_count];
    const Scenario *largest = points[0];
    for (uint32_t i = 1; i < plan->point_count; i++)
        if (points[i]->nodes >= largest->nodes)
            largest = points[i];
    return largest;
}

static void check_lifelines(const Keys *keys, const char *list, const Scenario *scenario)
{
    enum { MIN_NODES = 2, MAX_NODES = 8 };
    g_auto(GStrv) names = parse_list(list);
    guint count = g_strv_length(names);
    if (count < MIN_NODES || count > MAX_NODES) {
        keys_fault(keys, "nodes", "a chart needs %d to %d nodes; list them as in: 0, 1, 3", MIN_NODES, MAX_NODES);
        return;
    }

    NodeId nodes[MAX_NODES];
    for (guint i = 0; i < count; i++) {
        nodes[i] = scenario_node_named(scenario, names[i]);
        if (nodes[i] == NODE_NONE)
            keys_fault(keys, "nodes", "unknown node '%s'; use the number or name of one of the %u nodes", names[i],
                       scenario->nodes);
        else if (node_find(nodes, i, nodes[i]) < i)
            keys_fault(keys, "nodes", "'%s' is listed twice; remove one", names[i]);
    }
}

static void check_chart(const Keys *keys, const Scenario *scenario)
{
    if (!scenario->models->len && scenario->record.sequence != RECORD_ALWAYS)
        keys_fault(keys, "x", "a sequence chart needs the messages of the protocol; write sequence = yes in [record]");
    if (keys_given(keys, "nodes"))
        check_lifelines(keys, keys_value(keys, "nodes"), scenario);
}

static void refuse_sets(const Keys *keys, const char *role)
{
    if (g_strcmp0(keys_value(keys, role), "sets") == 0)
        keys_fault(keys, role, "this scenario has no sets of nodes; add a section [nodes NAME], or remove it");
}

static void refuse_node_results(const Keys *keys, const char *x)
{
    g_autofree char *inner = NULL, *function = parse_call(x, &inner);
    const Quantity *quantity = function ? quantity_find(inner) : NULL;
    if (!quantity || quantity->table != IN_NODE_RESULT)
        return;

    g_autofree char *of_runs = g_strdup_printf(", or write %s(runs(%s)) for one value per run", function, inner);
    keys_fault(keys, "x", "'%s' is a result per node; add nodes = yes to [record]%s", inner,
               metric_find(inner) ? of_runs : "");
}

void plot_check_recorded(const Plan *plan, Faults *faults)
{
    bool has_sets = false, has_node_results = false;
    for (size_t i = 0; i < (size_t)plan->variant_count * plan->point_count; i++) {
        has_sets |= plan->scenarios[i]->sets != NULL;
        has_node_results |= plan->scenarios[i]->record.nodes;
    }

    FOR_SECTIONS (section, plan->layers->file->sections) {
        if (!section->type || section->type->params != plot_params)
            continue;

        g_autoptr(Keys) keys = section_keys(section, faults, ".");
        const char *x = written_value_or(section, "x", "");
        if (g_str_equal(x, "sequence"))
            check_chart(keys, charted_scenario(keys, plan));
        if (!has_node_results)
            refuse_node_results(keys, x);
        if (!has_sets) {
            refuse_sets(keys, "curves");
            refuse_sets(keys, "panels");
        }
    }
}
