/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks a scenario that asks about guarantees. */
#include <string.h>

#include "core/warning.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"

const MetricName *guarantee_find(const char *name)
{
    extern const Metric metric_guarantees;
    const MetricName *found = name ? metric_find(name) : NULL;
    for (const MetricName *m = metric_guarantees.names; m->name; m++)
        if (m == found) return m;
    return NULL;
}

void fits_guarantees(const Making *making)
{
    const Scenario *scenario = making->scenario;
    const Protocol *protocol = scenario_protocol(scenario);
    const Keys *settings = making_keys(making, "scenario", NULL);
    if (scenario->settings.run_on != RUN_ON_SOCKETS) return;
    if (scenario->record.guarantees)
        keys_conflict(settings, "run-on", making_keys(making, "record", NULL), "guarantees", "run-on = sockets does "
                      "not support guarantees; remove 'guarantees' or use run-on = simulator");
    if (protocol && protocol->repeats)
        keys_conflict(settings, "run-on", making_keys(making, "protocol", NULL), "kind", "run-on = sockets does not "
                      "support a protocol that forgets what it has seen; use run-on = simulator");
}

/* `repeats` is true if a protocol counts repeated deliveries without being asked. */
static void check_entry(const Section *section, const Entry *entry, bool repeats, Faults *faults)
{
    g_auto(GStrv) names = parse_list(entry->value);
    for (char **name = names; *name; name++) {
        const MetricName *metric = guarantee_find(*name);
        if (!metric || (repeats && !metric[1].name)) continue;          /* that metric is the last of its table */
        faults_add(faults_warnings(faults), entry->line, section->title, entry->key,
                   "no run measures '%s'; add guarantees = yes to [record]", *name);
        return;
    }
}

void guarantees_check_named(const Plan *plan, Faults *faults)
{
    static const char *const places[][2] = { { "scenario", "answer" }, { "scenario", "precision-metric" },
        { "expect", "metric" }, { "plot", "y" }, { "plot", "x" }, { "metric", "of" }, { "metric", "per" } };
    bool repeats = false;
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++) {
        if ((*scenario)->record.guarantees) return;
        repeats |= scenario_protocol(*scenario)->repeats;
    }
    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++)
        for (size_t p = 0; p < G_N_ELEMENTS(places); p++) {
            const Section *section = sections->pdata[i];
            const Entry *entry = strcmp(section->kind, places[p][0]) == 0 ? section_entry(section, places[p][1]) : NULL;
            if (entry) check_entry(section, entry, repeats, faults);
        }
}
