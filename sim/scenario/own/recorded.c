/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks uses of the metrics that [record] must enable, such as guarantees and the shape of the overlay. */

#include <string.h>

#include "core/declared.h"
#include "core/warning.h"
#include "scenario/look.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"

extern const Metric metric_guarantees, metric_shape;

/* `when` is the value of the key `stretch` or `stress`. */
static bool is_recorded(const Scenario *scenario, int when)
{
    enum { SMALL = 10000 };
    return when == RECORD_ALWAYS || (when == RECORD_SMALL && scenario->nodes <= SMALL);
}

bool stretch_is_recorded(const Scenario *scenario)
{
    return is_recorded(scenario, scenario->record.stretch);
}

bool stress_is_recorded(const Scenario *scenario)
{
    const Network *network = scenario_network(scenario);
    if (!network || !network->path)
        return false;

    int when = scenario->record.stress;
    return network->paths_on_request ? when == RECORD_ALWAYS : is_recorded(scenario, when);
}

/* Like metric_find(), but only for the names of one Metric.  `name` may be NULL. */
static const MetricName *find_of(const Metric *metric, const char *name)
{
    const MetricName *found = name ? metric_find(name) : NULL;
    return found && metric_in_table(metric->names, found->name) == found ? found : NULL;
}

const MetricName *guarantee_find(const char *name)
{
    return find_of(&metric_guarantees, name);
}

const MetricName *shape_metric_find(const char *name)
{
    return find_of(&metric_shape, name);
}

/* What at least one run of a plan measures. */
typedef struct {
    bool guarantees, shape;
    bool repeats; /* a protocol counts repeated deliveries without being asked */
} Measured;

/* Returns the key of [record] that a metric or a distribution needs; NULL if it needs none, or a run has it. */
static const char *key_missing(const Measured *measured, const char *name)
{
    const MetricName *guarantee = guarantee_find(name);
    bool is_repeats = guarantee && !guarantee[1].name; /* that metric is the last of its table */
    if (guarantee)
        return measured->guarantees || (is_repeats && measured->repeats) ? NULL : "guarantees";

    g_autofree char *inner = NULL, *function = parse_call(name, &inner);
    bool misses;
    g_autofree char *of_runs = function ? look_metric_of_runs(inner, &misses) : NULL;
    if (of_runs || g_strcmp0(function, "misses") == 0)
        return key_missing(measured, of_runs ? of_runs : inner);

    bool of_in_degree = function && strcmp(inner, "in_degree") == 0 && !measures_find("in_degree_mean");
    return !measured->shape && (of_in_degree || shape_metric_find(name)) ? "shape" : NULL;
}

static void check_entry(const Section *section, const Entry *entry, const Measured *measured, Faults *faults)
{
    g_auto(GStrv) names = parse_list(entry->value);
    for (char **name = names; *name; name++) {
        const char *key = key_missing(measured, *name);
        if (!key)
            continue;
        faults_add(faults_warnings(faults), entry->line, section->title, entry->key,
                   "no run measures '%s'; add %s = yes to [record]", *name, key);
        return;
    }
}

void recorded_check_named(const Plan *plan, Faults *faults)
{
    static const char *const places[][2] = { { "scenario", "answer" }, { "scenario", "precision-metric" },
                                             { "expect", "metric" },   { "plot", "y" },
                                             { "plot", "x" },          { "metric", "of" },
                                             { "metric", "per" } };

    Measured measured = { 0 };
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++) {
        measured.guarantees |= (*scenario)->record.guarantees;
        measured.shape |= (*scenario)->record.shape;
        measured.repeats |= scenario_protocol(*scenario)->repeats;
    }

    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++)
        for (size_t p = 0; p < G_N_ELEMENTS(places); p++) {
            const Section *section = sections->pdata[i];
            const Entry *entry = strcmp(section->kind, places[p][0]) == 0 ? section_entry(section, places[p][1]) : NULL;
            if (entry)
                check_entry(section, entry, &measured, faults);
        }
}
