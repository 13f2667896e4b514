/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Suggests the newest defaults, if the results show one of the two effects that these remove. */
#include "report/format/notice.h"
#include "report/stored/query.h"
#include "report/stored/row_facts.h"
#include "report/stored/supplied.h"
#include "scenario/defaults/defaults.h"
#include "scenario/edit.h"

#define LAST_PART 0.9 /* control messages after this share of a run are background */

static bool supplies(const Scenario *scenario, const char *key)
{
    for (guint i = 0; scenario && i < scenario->supplied->len; i++)
        if (g_str_equal(g_array_index(scenario->supplied, Supplied, i).param->name, key))
            return true;
    return false;
}

static bool newest_would_supply(const Plan *plan, uint32_t variant, uint32_t point, const char *key)
{
    g_autoptr(Edited) edited = plan_edit(plan, variant, point, &EDIT_NEWEST_DEFAULTS, 1);
    return supplies(edited->scenario, key) && !supplies(plan->scenarios[variant * plan->point_count + point], key);
}

/* True if the first run of a row is idle for most of its time, and sends control messages until its end. */
static bool has_idle_cost(const Samples *samples, guint variant, guint point)
{
    static const char sql[] =
        "SELECT max(time_s), max(CASE WHEN value > 0 THEN time_s END) FROM series WHERE name = 'control_messages' "
        "AND run = (SELECT min(id) FROM run WHERE variant = ?1 AND point = ?2 AND status = 'done')";
    if (!(samples_value(samples, variant, point, "control_messages") > 0))
        return false;

    g_autoptr(sqlite3_stmt) row = sql_prepare_optional(samples->db, sql);
    sqlite3_bind_text(row, 1, samples_variant(samples, variant), -1, SQLITE_STATIC);
    sqlite3_bind_text(row, 2, samples_point(samples, point), -1, SQLITE_STATIC);
    if (!sql_next(row))
        return false;

    const DueTimes *stream = &row_facts(samples, variant, point)->stream;
    double length = query_number(row, 0), last_message = query_number(row, 1);
    return length > 2 * stream->last && last_message > LAST_PART * length;
}

static bool newest_would_help(const Plan *plan, const Samples *samples, uint32_t variant, uint32_t point)
{
    int v = samples_find(samples->variants, plan->variants[variant]);
    int p = samples_find(samples->points, plan->points[point].json);
    if (v < 0 || p < 0 ||
        settings_defaults(&plan->scenarios[variant * plan->point_count + point]->settings) == DEFAULTS_NEWEST)
        return false;

    bool source_was_down = samples_value(samples, (guint)v, (guint)p, "publications_skipped") > 0;
    return (source_was_down && newest_would_supply(plan, variant, point, "spare")) ||
           (has_idle_cost(samples, (guint)v, (guint)p) && newest_would_supply(plan, variant, point, "cost-window"));
}

void notices_suggest_defaults(const Plan *plan, const Samples *samples, GPtrArray *notices)
{
    for (uint32_t i = 0; i < plan->variant_count * plan->point_count; i++) {
        if (!newest_would_help(plan, samples, i / plan->point_count, i % plan->point_count))
            continue;

        notices_add(notices, NOTICE_NOTE,
                    "add defaults = %d to [scenario]: random failures then leave the source up, and costs leave out "
                    "the idle time after the stream.",
                    DEFAULTS_NEWEST);
        return;
    }
}
