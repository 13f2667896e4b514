/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that the runs will have the metrics that a file names: those of a part, such as a node set, and those that a key
 * enables. */

#include <string.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/metric_text.h"
#include "core/suggest.h"
#include "core/warning.h"
#include "network/file_links.h"
#include "scenario/look.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"
#include "scenario/sets/sets.h"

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
    bool late;    /* it has a deadline */
    bool repeats; /* a protocol counts repeated deliveries without being asked */
} Measured;

/* Returns the key of [record] that a metric or a distribution needs; NULL if it needs none, or a run has it. */
static const char *key_missing(const Measured *measured, const char *name)
{
    const MetricName *guarantee = guarantee_find(name);
    bool is_repeats = guarantee && !guarantee[1].name; /* that metric is the last of its table */
    if (guarantee)
        return measured->guarantees || (is_repeats && measured->repeats) ? NULL : "guarantees";

    bool of_in_degree = g_str_equal(name, "in_degree") && !measures_find("in_degree_mean") && !metric_find(name);
    return !measured->shape && (of_in_degree || shape_metric_find(name)) ? "shape" : NULL;
}

/* Returns the name of the set in the brackets of a metric if no scenario has it; else NULL.  Free it. */
static char *unknown_set(const Plan *plan, const char *metric)
{
    const char *part = strstr(metric, "[nodes.");
    if (!part)
        return NULL;

    part += strlen("[nodes.");
    g_autofree char *set = g_strndup(part, strcspn(part, "]"));
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++)
        if (node_set_exists((*scenario)->sets, set))
            return NULL;
    return g_steal_pointer(&set);
}

/* Adds the parts that the runs report, such as "workload.news". */
static void add_parts(GHashTable *parts, const Scenario *scenario)
{
    FOR_PARTS (workload, scenario->workloads)
        g_hash_table_add(parts, g_strconcat("workload.", workload->name, NULL));
    for (guint i = 0; i < scenario->groups->len; i++)
        g_hash_table_add(parts, g_strconcat("group.", ((const Group *)scenario->groups->pdata[i])->name, NULL));
    for (uint32_t i = 0; i < scenario->network.class_count; i++)
        g_hash_table_add(parts, g_strconcat("class.", scenario->network.class_list[i].name, NULL));
    for (uint32_t i = 0; i < scenario->network.link_count; i++)
        if (!file_link_of(&scenario->network, &scenario->network.links[i])->is_implied)
            g_hash_table_add(parts, g_strconcat("link.", scenario->network.links[i].name, NULL));
    g_hash_table_add(parts, g_strconcat("protocol.", scenario->protocol.variant->name, NULL));
}

/* Returns the error for a metric of a part that no scenario has; else NULL.  Free it. */
static char *unknown_part_error(const Plan *plan, const char *metric)
{
    static const char *const kinds[] = { "workload", "group", "class", "link", "protocol", NULL };
    const char *open = strchr(metric, '[');
    g_autofree char *part = open ? g_strndup(open + 1, strcspn(open + 1, "]")) : NULL;
    g_auto(GStrv) words = part && strchr(part, '.') ? g_strsplit(part, ".", 2) : NULL;
    if (!words || !g_strv_contains(kinds, words[0]) || metric_of_communication(metric))
        return NULL;

    g_autoptr(GHashTable) parts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++)
        add_parts(parts, *scenario);
    if (g_hash_table_contains(parts, part))
        return NULL;

    g_autofree const char **known = (const char **)g_hash_table_get_keys_as_array(parts, NULL);
    qsort(known, g_hash_table_size(parts), sizeof *known, compare_strings);
    g_autofree char *hint = suggest(part, known);
    return g_strdup_printf("unknown %s '%s' in '%s'%s", words[0], words[1], metric, hint);
}

/* Returns what a metric needs if that includes a deadline; else NULL. */
static const char *needed_deadline(const char *name)
{
    g_autofree char *plain = g_strndup(name, strcspn(name, "["));
    const MetricName *metric = metric_find(plain);
    return metric_is(metric, METRIC_NEEDS_DEADLINE) ? metric_text(metric, METRIC_NEEDS) : NULL;
}

static void check_entry(const Plan *plan, const Section *section, const Entry *entry, const Measured *measured,
                        Faults *faults)
{
    g_auto(GStrv) names = look_names(entry->value);
    for (char **name = names; *name; name++) {
        g_autofree char *set = unknown_set(plan, *name);
        g_autofree char *hint = set ? node_set_hint(plan->scenarios[0]->sets, set) : NULL;
        if (set)
            faults_add(faults, entry->line, section->title, entry->key, "unknown set of nodes '%s'%s", set, hint);

        g_autofree char *of_part = unknown_part_error(plan, *name);
        if (of_part)
            faults_add(faults, entry->line, section->title, entry->key, "%s", of_part);
        if (!measured->late && needed_deadline(*name))
            faults_add(faults, entry->line, section->title, entry->key, "no run measures '%s'; it needs %s", *name,
                       needed_deadline(*name));

        const char *key = key_missing(measured, *name);
        if (key) {
            faults_add(faults_warnings(faults), entry->line, section->title, entry->key,
                       "no run measures '%s'; add %s = yes to [record]", *name, key);
            return;
        }
    }
}

bool key_names_metrics(const char *kind, const char *key)
{
    static const char *const places[][2] = { { "scenario", "answer" }, { "scenario", "precision-metric" },
                                             { "expect", "metric" },   { "plot", "y" },
                                             { "plot", "x" },          { "metric", "of" },
                                             { "metric", "per" } };
    for (size_t i = 0; i < G_N_ELEMENTS(places); i++)
        if (g_str_equal(kind, places[i][0]) && g_str_equal(key, places[i][1]))
            return true;
    return false;
}

void recorded_check_named(const Plan *plan, Faults *faults)
{
    g_assert(plan->scenarios[0]);

    Measured measured = { 0 };
    for (Scenario **scenario = plan->scenarios; *scenario; scenario++) {
        measured.guarantees |= (*scenario)->record.guarantees;
        measured.shape |= (*scenario)->record.shape;
        measured.late |= (*scenario)->settings.deadline >= 0;
        measured.repeats |= scenario_protocol(*scenario)->repeats;
    }

    FOR_SECTIONS (section, plan->layers->file->sections)
        FOR_ENTRIES (entry, section)
            if (key_names_metrics(section->kind, entry->key))
                check_entry(plan, section, entry, &measured, faults);
}
