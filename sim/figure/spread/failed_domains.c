/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/spread/failed_domains.h"

#include "core/intern.h"
#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/stored/repeat.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"
#include "scenario/nodes/domains.h"

enum { MAX_NAMED = 4 };

static const char failed_nodes[] =
    "SELECT node FROM event WHERE run = ?1 AND failure = ?2 AND time_s <= ?3 GROUP BY node "
    "HAVING total(kind IN ('down', 'leave', 'absent', 'pause')) > total(kind IN ('up', 'join', 'normal'))";

Plan *plan_with_domains(Samples *samples)
{
    const Ini *settings = settings_shared(samples, NULL);
    FOR_SECTIONS (section, settings->sections)
        if (g_str_equal(section->kind, "failure") && section_entry(section, DOMAINS_KEY))
            return stored_plan(samples, NULL);
    return NULL;
}

/* Returns NULL if the plan lacks the row, or is NULL. */
static const Scenario *scenario_of(const Plan *plan, const Samples *samples, RowId row)
{
    for (uint32_t i = 0; plan && plan->scenarios[i]; i++)
        if (g_str_equal(plan->variants[i / plan->point_count], samples_variant(samples, row.variant)) &&
            g_str_equal(plan->points[i % plan->point_count].json, samples_point(samples, row.point)))
            return plan->scenarios[i];
    return NULL;
}

static void add_labels(Samples *samples, sqlite3_stmt *nodes, guint count, const Domains *domains, GPtrArray *labels)
{
    g_autofree bool *has_failed = g_new0(bool, domains->count);
    for (guint node; query_next(samples, nodes);)
        if (query_index(nodes, 0, count, &node))
            has_failed[domains->of_node[node]] = true;

    for (uint32_t domain = 0; domain < domains->count; domain++) {
        g_autofree char *label = has_failed[domain] ? domain_label(domains, domain) : NULL;
        if (label)
            g_ptr_array_add(labels, table_clean(label));
    }
}

static GPtrArray *labels_of(Samples *samples, gint64 run, const Picture *picture, const Scenario *scenario)
{
    GPtrArray *labels = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) sites = g_ptr_array_new();
    for (guint i = 0; i < picture->nodes; i++)
        g_ptr_array_add(sites, (gpointer)picture->node[i].site);

    double seconds = picture->number >= 0 ? picture->published : INFINITY;
    for (guint i = 0; sites->len <= scenario->nodes && i < scenario->failures->len; i++) {
        const Part *failure = scenario->failures->pdata[i];
        if (!failure_domains_text(failure))
            continue;

        g_autoptr(Domains) domains = domains_of_recorded(scenario, failure_domains_text(failure), sites);
        g_autoptr(sqlite3_stmt) nodes = query_new(samples, failed_nodes, "isd", run, failure->name, seconds);
        add_labels(samples, nodes, sites->len, domains, labels);
    }
    return labels;
}

const char *failed_domains(Samples *samples, const Plan *plan, RowId row, gint64 run, const Picture *picture)
{
    const Scenario *scenario = scenario_of(plan, samples, row);
    g_autoptr(GPtrArray) labels = scenario ? labels_of(samples, run, picture, scenario) : NULL;
    if (!labels || !labels->len)
        return NULL;

    if (labels->len > MAX_NAMED) {
        guint others = labels->len - (MAX_NAMED - 1);
        g_ptr_array_set_size(labels, MAX_NAMED - 1);
        g_ptr_array_add(labels, g_strdup_printf("%u others", others));
    }
    return intern_taken(layout_list(labels));
}
