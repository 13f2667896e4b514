/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that each sequence chart will have its nodes and messages. */
#include "core/key_note.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/layers.h"
#include "scenario/make.h"
#include "scenario/node_names.h"
#include "scenario/stream_times.h"

/* Returns the scenarios of the chart's variant, one for each sweep point. */
static Scenario *const *charted_points(const Keys *keys, const Plan *plan)
{
    uint32_t variant = 0;
    for (uint32_t i = 0; i < plan->variant_count; i++)
        if (g_strcmp0(plan->variants[i], keys_value(keys, "of")) == 0)
            variant = i;
    return &plan->scenarios[(size_t)variant * plan->point_count];
}

/* Returns the scenario of the chart's variant, at the sweep point with the most nodes. */
static const Scenario *charted_scenario(const Keys *keys, const Plan *plan)
{
    Scenario *const *points = charted_points(keys, plan);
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

/* No run sends a message before this time; SIM_NEVER if none sends any. */
static SimTime earliest_message(const Scenario *scenario)
{
    if (condition_holds(&(Subject){ .scenario = scenario },
                        "nodes act without publications or the overlay is dynamic or overlay.join is set or "
                        "the scenario has failures or members of a group change") ||
        scenario->sets || registry_is_added(scenario->protocol.variant))
        return 0;
    return stream_can_begin(scenario) ? stream_times(scenario).earliest : SIM_NEVER;
}

/* The window must be empty at every sweep point. */
static void check_window(const Keys *keys, const Plan *plan)
{
    SimTime first = SIM_NEVER;
    SimTime last = 0;
    Scenario *const *points = charted_points(keys, plan);
    for (uint32_t i = 0; i < plan->point_count; i++) {
        first = MIN(first, earliest_message(points[i]));
        last = MAX(last, scenario_fixed_end(points[i]));
    }

    SimTime time = 0;
    if (keys_given(keys, "from") && parse_duration(keys_value(keys, "from"), &time, NULL) && time > last)
        keys_note(keys, "from", "the run has ended by then; choose an earlier time");
    else if (first == SIM_NEVER)
        keys_note(keys, "x", "no node sends a message for this chart; add a workload with publications");
    else if (keys_given(keys, "until") && parse_duration(keys_value(keys, "until"), &time, NULL) && time < first)
        keys_note(keys, "until", "no node has sent a message by then; choose a time after the first publication");
}

static void check_chart(const Keys *keys, const Scenario *scenario)
{
    if (keys_given(keys, "nodes"))
        check_lifelines(keys, keys_value(keys, "nodes"), scenario);

    int sequence = scenario->record.sequence;
    if (scenario->settings.run_on == RUN_ON_SOCKETS)
        keys_note(keys, "x", "runs on sockets record no messages; use run-on = simulator for this chart");
    else if (sequence == RECORD_NEVER || (sequence == RECORD_SMALL && !scenario->models->len))
        keys_note(keys, "x", "no messages are recorded for this chart; set sequence = yes in [record]");
    else if (!scenario->models->len && !condition_holds(&(Subject){ .scenario = scenario }, "there are several nodes"))
        keys_note(keys, "x", "a single node sends no message for this chart; add nodes in [overlay]");
}

void plot_check_charts(const Plan *plan, Faults *faults)
{
    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (!section->type || section->type->params != plot_params)
            continue;

        Keys *keys = section_keys(section, faults, ".");
        if (g_strcmp0(keys_value(keys, "x"), "sequence") == 0) {
            check_window(keys, plan);
            check_chart(keys, charted_scenario(keys, plan));
        }
        keys_free(keys);
    }
}
