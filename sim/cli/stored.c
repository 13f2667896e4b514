/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/stored.h"

#include <string.h>
#include <unistd.h>

#include "cli/files.h"
#include "cli/plugin.h"
#include "core/error.h"
#include "experiment/database/inventory.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "scenario/hint/metrics.h"
#include "scenario/metrics.h"
#include "scenario/place.h"

char **stored_overrides(sqlite3 *db, bool all)
{
    g_auto(GStrv) lines = meta_overrides(db);
    g_autoptr(GStrvBuilder) kept = g_strv_builder_new();
    for (char **line = lines; *line; line++)
        if (all || settings_override_changes_runs(*line))
            g_strv_builder_add(kept, *line);
    return g_strv_builder_end(kept);
}

char *stored_changes(sqlite3 *db, const Plan *plan, char *const *overrides)
{
    if (meta_matches(db, plan))
        return g_strdup("");

    g_auto(GStrv) stored = meta_overrides(db);
    g_autofree char *then = g_strjoinv("\n", stored);
    g_autofree char *now = g_strjoinv("\n", (char **)overrides);

    g_autofree char *edits = meta_edits(db, plan);
    g_autofree char *options = settings_difference("", then, "", now);
    g_autofree char *files = meta_changed_files(db, plan);
    return g_strconcat(edits, options, files, NULL);
}

static bool has_options(sqlite3 *db, char *const *overrides)
{
    g_auto(GStrv) stored = meta_overrides(db);
    return g_strv_equal((const char *const *)stored, (const char *const *)overrides);
}

bool stored_fits_text(sqlite3 *db, const Plan *plan, char *const *overrides)
{
    if (has_options(db, overrides))
        return true;

    g_autofree char *edits = meta_edits(db, plan);
    return !*edits;
}

bool stored_runs_all_failed(sqlite3 *db)
{
    g_auto(Inventory) inventory = inventory_read(db);
    return inventory.failed && !inventory.finished;
}

static bool lacks_runs(sqlite3 *db, const Plan *plan)
{
    g_autoptr(sqlite3_stmt) count =
        sql_prepare(db, "SELECT count(*) FROM run WHERE replication >= ? AND replication < ?");
    sqlite3_bind_int64(count, 1, plan->first_replication);
    sqlite3_bind_int64(count, 2, (int64_t)plan->first_replication + plan->replications);
    return sql_next(count) && (uint64_t)sqlite3_column_int64(count, 0) < numbering_groups(plan) * plan->replications;
}

bool stored_is_incomplete(sqlite3 *db, const char *results, const Plan *plan, char *const *overrides)
{
    if (inventory_is_of_search(db))
        return false;

    g_autofree char *version = database_version(db);
    bool has_other_options = !has_options(db, overrides);
    if (g_strcmp0(version, BANYAN_VERSION) != 0)
        return has_other_options && lacks_runs(db, plan);
    if (lacks_runs(db, plan))
        return true;

    g_autofree char *file = database_path(results);
    if (access(results, W_OK) != 0 || access(file, W_OK) != 0 || !meta_matches(db, plan))
        return false;

    /* The exports are written last, so they are also missing if a command has ended before `precision` was reached. */
    return has_other_options || outputs_lack_export(results, plan_joined_files(plan) != NULL);
}

/* ---- metrics ---- */

/* The user or an earlier release can have stored a metric that nothing declares. */
static bool is_stored_metric(const char *results, const char *name)
{
    sqlite3 *db = database_read(results, NULL);
    if (!db)
        return false;

    sqlite3_stmt *row = sql_prepare(db, "SELECT 1 FROM metric WHERE instr(name || '[', ? || '[') = 1");
    sqlite3_bind_text(row, 1, name, -1, SQLITE_STATIC);
    bool is_stored = sql_next(row);

    sqlite3_finalize(row);
    sqlite3_close(db);
    return is_stored;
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

/* ---- `why` ---- */

void stored_note_difference(char *const *paths, const Plan *plan, char *const *overrides)
{
    g_autofree char *results = files_default_results(paths, true);
    sqlite3 *db = database_read(results, NULL);
    g_autofree char *path = db ? database_meta(db, "path") : NULL;
    g_autofree char *changes = g_strcmp0(path, plan->path) == 0 ? stored_changes(db, plan, overrides) : NULL;
    g_auto(GStrv) stored = db ? stored_overrides(db, false) : NULL;
    sqlite3_close(db);
    sql_forget(); /* the answer does not depend on these results */
    if (!changes || !*changes)
        return;

    g_autofree char *options = files_arguments(NULL, (const char *const *)stored);
    g_autofree char *arguments = files_command_line((char *const[]){ results, NULL }, NULL);
    g_printerr("note: the stored results have other settings%s%s; to explain those: banyan why %s\n",
               *options ? ", and were made with " : "", options, arguments);
}
