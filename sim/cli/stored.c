/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/stored.h"

#include <string.h>

#include "cli/plugin.h"
#include "core/error.h"
#include "experiment/affordable.h"
#include "experiment/database/inventory.h"
#include "experiment/update/update.h"
#include "scenario/metrics.h"

uint32_t stored_replications(const char *results, const Plan *plan)
{
    g_autoptr(sqlite3) db = database_read(results, NULL);
    uint32_t count = db && !update_is_needed(db, plan) ? affordable_replications(db, plan) : 0;
    sql_forget(); /* whoever reads the runs reports what is wrong with them */
    return count;
}

char *stored_unchosen_runs(const char *results)
{
    /* An earlier version that adds runs keeps the chosen number, but plans another. */
    static const char sql[] = "SELECT total(chosen.value) FROM meta AS chosen, meta AS planned "
                              "WHERE chosen.key = '" META_AUTO_REPLICATIONS "' AND planned.key = '" META_PLANNED "' "
                              "AND planned.value LIKE '% ' || chosen.value";
    g_autoptr(sqlite3) db = database_read(results, NULL);
    int64_t count = 0;
    bool is_chosen = db && database_number(db, results, sql, &count, NULL) && count > 0 && count <= UINT32_MAX;
    char *ids = is_chosen ? inventory_runs_outside(db, 0, (uint32_t)count - 1, NULL) : NULL;

    sql_forget();
    return ids;
}

Samples *stored_samples(const char *results, GError **error)
{
    /* Only a range of all replications gets the notes on missing and failed runs. */
    g_autofree char *unchosen = stored_unchosen_runs(results);
    SampleRange range = SAMPLES_ALL;
    range.without = unchosen;
    return samples_read(results, range, error);
}

/* ---- metrics ---- */

/* The user or an earlier release can have stored a metric that nothing declares. */
static bool is_stored_metric(const char *results, const char *name)
{
    g_autoptr(sqlite3) db = database_read(results, NULL);
    if (!db)
        return false;

    g_autoptr(sqlite3_stmt) row = sql_prepare(db, "SELECT 1 FROM metric WHERE instr(name || '[', ? || '[') = 1");
    sqlite3_bind_text(row, 1, name, -1, SQLITE_STATIC);
    return sql_next(row);
}

bool stored_check_metrics(const char *results, const Plan *plan, char *const *lists, GError **error)
{
    g_autofree char *list = lists ? g_strjoinv(",", (char **)lists) : g_strdup("");
    g_auto(GStrv) names = parse_list(list);

    /* Only the runs show what a plug-in reports. */
    if (plugin_paths || g_strv_contains((const char *const *)names, "all"))
        return true;

    for (char **name = names; *name; name++) {
        /* Only the runs show which parts have a metric. */
        g_autofree char *plain = g_strndup(*name, strcspn(*name, "["));
        if (!*plain || metric_find(*name) || metric_find(plain) || is_stored_metric(results, *name))
            continue;

        g_autoptr(GPtrArray) known = metrics_of_scenario(plan->layers);
        g_autofree char *hint = metric_hint(*name, known);
        return error_set(error, SIM_ERROR_UNKNOWN, "--metric: the results have no metric '%s'%s", *name, hint);
    }
    return true;
}
