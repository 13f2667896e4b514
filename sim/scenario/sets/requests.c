/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that the runs will have the sets and the results per node that answers, expectations and figures name. */
#include <string.h>

#include "scenario/metrics.h"
#include "scenario/quantity.h"
#include "scenario/sets/sets_private.h"

#define SUFFIX "[nodes."

static bool any_has_set(const Plan *plan, const char *name)
{
    for (uint32_t i = 0; plan->scenarios[i]; i++)
        if (node_set_exists(plan->scenarios[i]->sets, name))
            return true;
    return false;
}

static void check_metrics(const Plan *plan, const Section *section, const Entry *entry, Faults *faults)
{
    for (const char *at = entry->value; (at = strstr(at, SUFFIX));) {
        at += strlen(SUFFIX);
        g_autofree char *name = g_strndup(at, strcspn(at, "]"));
        if (any_has_set(plan, name))
            continue;
        g_autofree char *hint = node_set_hint(plan->scenarios[0]->sets, name);
        faults_add(faults, entry->line, section->title, entry->key, "unknown set of nodes '%s'%s", name, hint);
    }
}

static void check_distribution(const Plan *plan, const Section *section, const Entry *entry, Faults *faults)
{
    g_autofree char *inner = NULL, *function = parse_call(entry->value, &inner);
    const Quantity *quantity = function ? quantity_find(inner) : NULL;
    if (!quantity || quantity->table != IN_NODE_RESULT)
        return;

    for (uint32_t i = 0; plan->scenarios[i]; i++)
        if (plan->scenarios[i]->record.nodes)
            return;

    g_autofree char *of_runs = g_strdup_printf(", or write %s(runs(%s)) for one value per run", function, inner);
    faults_add(faults, entry->line, section->title, entry->key,
               "'%s' is a result per node; add nodes = yes to [record]%s", inner, metric_find(inner) ? of_runs : "");
}

/* Checks `sets` as the role of a figure.  Along a sweep, only `plot` says that there are none. */
static void check_role(const Plan *plan, const Section *section, const Entry *entry, Faults *faults)
{
    bool is_role = strcmp(entry->key, "panels") == 0 || (strcmp(entry->key, "curves") == 0 && !plan->axis_count);
    if (!is_role || strcmp(entry->value, "sets") != 0)
        return;

    for (uint32_t i = 0; plan->scenarios[i]; i++)
        if (plan->scenarios[i]->sets)
            return;
    faults_add(faults, entry->line, section->title, entry->key,
               "this scenario has no sets of nodes; add a section [nodes NAME], or remove it");
}

void sets_check_requests(const Plan *plan, Faults *faults)
{
    static const char *const keys[] = { "answer", "precision-metric", "metric", "x", "y", "of", "per", NULL };
    const GPtrArray *sections = plan->layers->file->sections;
    for (guint s = 0; s < sections->len; s++) {
        const Section *section = sections->pdata[s];
        for (guint i = 0; !section->type->kind && i < section->entries->len; i++) {
            const Entry *entry = &g_array_index(section->entries, Entry, i);
            if (g_strv_contains(keys, entry->key))
                check_metrics(plan, section, entry, faults);
            if (section->type->params != plot_params)
                continue;
            if (strcmp(entry->key, "x") == 0)
                check_distribution(plan, section, entry, faults);
            check_role(plan, section, entry, faults);
        }
    }
}
