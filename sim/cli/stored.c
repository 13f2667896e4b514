/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/stored.h"

#include <math.h>
#include <string.h>
#include <unistd.h>

#include "cli/files.h"
#include "cli/plugin.h"
#include "core/error.h"
#include "core/path.h"
#include "experiment/affordable.h"
#include "experiment/database/inventory.h"
#include "experiment/drawn.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "experiment/update/update.h"
#include "scenario/hint/metrics.h"
#include "scenario/join/join.h"
#include "scenario/metrics.h"
#include "scenario/place.h"

char **stored_overrides(sqlite3 *db, bool with_selection)
{
    g_auto(GStrv) lines = meta_overrides(db);
    g_autoptr(GStrvBuilder) kept = g_strv_builder_new();
    for (char **line = lines; *line; line++)
        if (with_selection || !settings_override_selects_runs(*line))
            g_strv_builder_add(kept, *line);
    return g_strv_builder_end(kept);
}

static bool has_options(sqlite3 *db, char *const *overrides)
{
    g_auto(GStrv) stored = meta_overrides(db);
    return g_strv_equal((const char *const *)stored, (const char *const *)overrides);
}

bool stored_fits_text(sqlite3 *db, const Plan *plan, char *const *overrides)
{
    return has_options(db, overrides) || !meta_is_edited(db, plan);
}

bool stored_runs_all_failed(sqlite3 *db)
{
    g_auto(Inventory) inventory = inventory_read(db);
    return inventory.failed && !inventory.finished;
}

static bool is_writable(const char *results)
{
    g_autofree char *file = database_path(results);
    return access(results, W_OK) == 0 && access(file, W_OK) == 0;
}

bool stored_can_go_on(const char *results, char *const *paths)
{
    g_autofree char *scenario = join_path(paths);
    g_autofree char *path = path_absolute(scenario, NULL);
    sqlite3 *db = database_read(results, NULL);
    bool is_own = db && meta_has_value(db, "version", BANYAN_VERSION) && meta_has_value(db, "path", path);

    sqlite3_close(db);
    sql_forget();
    return is_own && is_writable(results);
}

static bool lacks_runs(sqlite3 *db, const Plan *plan)
{
    uint32_t replications = MAX(affordable_replications(db, plan), plan->replications);
    g_autoptr(sqlite3_stmt) count =
        sql_prepare(db, "SELECT count(*) FROM run WHERE replication >= ? AND replication < ?");
    sqlite3_bind_int64(count, 1, plan->first_replication);
    sqlite3_bind_int64(count, 2, (int64_t)plan->first_replication + replications);
    return sql_next(count) && (uint64_t)sqlite3_column_int64(count, 0) < numbering_groups(plan) * replications;
}

bool stored_is_incomplete(sqlite3 *db, const char *results, const Plan *plan, char *const *overrides)
{
    if (inventory_is_of_search(db))
        return false;

    bool has_other_options = !has_options(db, overrides);
    if (!meta_has_value(db, "version", BANYAN_VERSION))
        return has_other_options && (!affordable_replications(db, plan) || lacks_runs(db, plan));
    if (lacks_runs(db, plan))
        return true;

    if (!is_writable(results))
        return false;

    /* The exports are written last, so they are also missing if a command has ended before `precision` was reached. */
    return has_other_options || outputs_lack_export(results, plan_joined_files(plan) != NULL);
}

/* ---- the runs to draw ---- */

bool stored_has_further_runs(sqlite3 *db, const Plan *plan)
{
    g_auto(Inventory) inventory = inventory_read(db);
    uint64_t end = (uint64_t)plan->first_replication + plan->replications;
    bool is_fixed = isnan(plan->precision) && !replications_are_auto(plan);
    return is_fixed && (inventory.first < plan->first_replication || inventory.end > end);
}

uint32_t stored_needs_other_drawn(sqlite3 *db, const char *results, const Plan *plan, bool draws_all)
{
    bool is_fixed =
        !meta_has_value(db, "version", BANYAN_VERSION) || update_has_earlier_runs(db) || !is_writable(results);
    if (is_fixed || inventory_is_of_search(db) || !isnan(plan->precision))
        return 0;

    g_auto(Inventory) inventory = inventory_read(db);
    uint32_t replications = MAX(affordable_replications(db, plan), plan->replications);
    if (draws_all && !inventory.missing && inventory.first == plan->first_replication)
        replications = MAX(replications, (uint32_t)(inventory.even_end - inventory.first));

    uint32_t typical = drawn_choose(db, plan, replications, NULL);
    g_autofree char *number = g_strdup_printf("%u", typical);
    return typical == UINT32_MAX || meta_has_value(db, "drawn", number) ? 0 : replications;
}

uint32_t stored_replications(const char *results, const Plan *plan)
{
    sqlite3 *db = database_read(results, NULL);
    uint32_t count = db && meta_matches(db, plan) ? affordable_replications(db, plan) : 0;
    sqlite3_close(db);
    sql_forget(); /* whoever reads the runs reports what is wrong with them */
    return count;
}

char *stored_unchosen_runs(const char *results)
{
    /* An earlier version that adds runs keeps the chosen number, but plans another. */
    static const char sql[] = "SELECT total(chosen.value) FROM meta AS chosen, meta AS planned "
                              "WHERE chosen.key = '" META_AUTO_REPLICATIONS "' AND planned.key = '" META_PLANNED "' "
                              "AND planned.value LIKE '% ' || chosen.value";
    sqlite3 *db = database_read(results, NULL);
    int64_t count = 0;
    bool is_chosen = db && database_number(db, results, sql, &count, NULL) && count > 0 && count <= UINT32_MAX;
    sqlite3_close(db);
    sql_forget();

    SampleRange chosen = { .last = (uint32_t)count - 1 };
    return is_chosen ? stored_runs_outside(results, chosen, &(uint64_t){ 0 }) : NULL;
}

Samples *stored_samples(const char *results, GError **error)
{
    /* Only a range of all replications gets the notes on missing and failed runs. */
    g_autofree char *unchosen = stored_unchosen_runs(results);
    SampleRange range = SAMPLES_ALL;
    range.without = unchosen;
    return samples_read(results, range, error);
}

char *stored_runs_outside(const char *results, SampleRange range, uint64_t *finished)
{
    sqlite3 *db = database_read(results, NULL);
    if (!db)
        return NULL;

    g_autofree char *sql = g_strdup_printf("SELECT group_concat(0 + id), total(status = 'done') FROM run "
                                           "WHERE replication NOT BETWEEN %u AND %u OR id IN (%s)",
                                           range.first, range.last, range.without ? range.without : "");
    sqlite3_stmt *row = sql_prepare(db, sql);
    char *ids = sql_next(row) ? g_strdup((const char *)sqlite3_column_text(row, 0)) : NULL;
    *finished = ids ? (uint64_t)sqlite3_column_int64(row, 1) : 0;

    sqlite3_finalize(row);
    sqlite3_close(db);
    return ids;
}

char *stored_uneven_runs(const char *results, uint32_t last, uint64_t *finished)
{
    sqlite3 *db = database_read(results, NULL);
    if (!db)
        return NULL;

    g_auto(Inventory) inventory = inventory_read(db);
    bool is_uneven = !inventory_is_even(&inventory) && !inventory.missing && !inventory_is_of_search(db);
    sqlite3_close(db);

    SampleRange range = { .last = (uint32_t)MAX(inventory.even_end, (uint64_t)last + 1) - 1 };
    return is_uneven ? stored_runs_outside(results, range, finished) : NULL;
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
    ResultsFacts facts = update_facts(db, plan, (const char *const *)overrides, (ResultsWish){ 0 });
    g_auto(GStrv) stored = db ? stored_overrides(db, false) : NULL;
    sqlite3_close(db);
    sql_forget(); /* the answer does not depend on these results */
    if (facts.of_other_file || facts.mismatch != MISMATCH_SETTINGS)
        return;

    g_autofree char *options = files_arguments(NULL, (const char *const *)stored);
    g_autofree char *arguments = files_command_line((char *const[]){ results, NULL }, NULL);
    g_printerr("note: the stored results have other settings%s%s; to explain those: banyan why %s\n",
               *options ? ", and were made with " : "", options, arguments);
}
