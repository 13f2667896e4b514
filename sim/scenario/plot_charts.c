/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that each sequence chart has messages to draw, and names nodes that exist. */
#include "core/fault.h"
#include "scenario/make.h"
#include "scenario/node_names.h"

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

void plot_check_charts(const Plan *plan, Faults *faults)
{
    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (!section->type || section->type->params != plot_params)
            continue;

        g_autoptr(Keys) keys = section_keys(section, faults, ".");
        if (g_strcmp0(keys_value(keys, "x"), "sequence") != 0)
            continue;

        const Scenario *scenario = charted_scenario(keys, plan);
        if (!scenario->models->len && scenario->record.sequence != RECORD_ALWAYS)
            keys_fault(keys, "x",
                       "a sequence chart needs the messages of the protocol; write sequence = yes in [record]");
        if (keys_given(keys, "nodes"))
            check_lifelines(keys, keys_value(keys, "nodes"), scenario);
    }
}
