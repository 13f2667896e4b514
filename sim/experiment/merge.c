/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/merge.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "core/error.h"
#include "core/file_write.h"
#include "core/strv.h"
#include "experiment/database/directory_lock.h"
#include "experiment/database/inventory.h"
#include "experiment/database/paths.h"
#include "experiment/meta.h"
#include "experiment/database/schema.h"
#include "experiment/outputs.h"
#include "experiment/settings.h"
#include "experiment/update/archive.h"
#include "experiment/update/reusable.h"
#include "experiment/update/text_inputs.h"
#include "experiment/update/update.h"
#include "experiment/database/upgrade.h"

/* origin_read() returns an array with these texts: the path of a database, and values from its table `meta`.
 * INPUTS is NULL in results of 0.1.0, and includes the files that text keys name. */
enum { PATH, HASH, VERSION, SCENARIO, OVERRIDES, INPUTS, FACTS };

static char **origin_read(const char *source, GError **error)
{
    static const char *const keys[] = { "", "hash", "version", "scenario", "overrides", "inputs" };
    g_autoptr(sqlite3) db = database_read(source, error);
    if (!db) return NULL;
    g_auto(GStrv) origin = g_new0(char *, FACTS + 1);
    int known = HASH;
    origin[PATH] = database_path(source);
    while (known < FACTS && (origin[known] = known == VERSION ? database_version(db) : database_meta(db, keys[known])))
        known++;
    g_autofree char *named = database_meta(db, META_TEXT_INPUTS);
    if (named && known == FACTS)
        string_reset(&origin[INPUTS], g_strjoin("\n", origin[INPUTS], named, NULL));
    g_autofree char *scenario = database_meta(db, "path");
    if (scenario && known == FACTS) outputs_protect_scenario(scenario, origin[INPUTS]);
    if (known >= INPUTS) return g_steal_pointer(&origin);
    return error_set(error, SIM_ERROR_RESULT, "%s: damaged: rows missing in table meta", origin[PATH]), NULL;
}

static bool same_origin(char *const *first, char *const *other, GError **error)
{
    if (strcmp(first[VERSION], other[VERSION]) != 0)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s is from banyan %s, but %s from banyan %s; use results of one version",
                         first[PATH], first[VERSION], other[PATH], other[VERSION]);
    g_autofree char *replaced = settings_replaced_files(first[INPUTS], other[INPUTS]);
    if (strcmp(first[HASH], other[HASH]) == 0 && !*replaced) return true;
    g_autofree char *difference =
        settings_difference(first[SCENARIO], first[OVERRIDES], other[SCENARIO], other[OVERRIDES]);
    bool has_equal_files = first[INPUTS] && g_strcmp0(first[INPUTS], other[INPUTS]) == 0;
    const char *reason = has_equal_files ? ": compare the order of their lines, and their sections without keys"
                                         : ": an input file of the scenario has changed";
    return error_set(error, SIM_ERROR_RESULT, "%s and %s have different settings%s%s", first[PATH], other[PATH],
                     *difference ? " (- first, + second):\n" : reason, difference);
}

/* Checks that no run of `source` is in `db`. */
static bool has_new_runs(sqlite3 *db, sqlite3 *source, const char *file, GError **error)
{
    g_autoptr(sqlite3_stmt) runs =
        sql_prepare(source, "SELECT id, printf('%s %s, replication %d', variant, point, replication) FROM run ORDER BY id");
    g_autoptr(sqlite3_stmt) stored = sql_prepare(db, "SELECT 1 FROM run WHERE id = ?");
    g_autofree char *example = NULL;
    int count = 0;
    while (sql_next(runs)) {
        sqlite3_reset(stored);
        sqlite3_bind_int64(stored, 1, sqlite3_column_int64(runs, 0));
        if (sql_next(stored) && !count++) example = g_strdup((char *)sqlite3_column_text(runs, 1));
    }
    if (!sql_check(NULL, error)) return false;
    bool is_adaptive = !meta_has_value(db, META_PRECISE_RUNS, NULL) || !meta_has_value(source, META_PRECISE_RUNS, NULL);
    const char *remedy = is_adaptive
        ? "`precision` lets a task run beyond its replications, so run the tasks in new directories with "
          "--set scenario.precision=off"
        : "use a different first-replication on each machine";
    return !count || error_set(error, SIM_ERROR_RESULT, "%s: %d runs are also in an earlier file, for example %s; %s",
                               file, count, example, remedy);
}

/* Extends `planned` by the replications of a source, and updates the keys of `meta` that describe all runs. */
static bool join_meta(sqlite3 *db, sqlite3 *source, const char *target, Inventory *planned, GError **error)
{
    g_auto(Inventory) own = inventory_read(source);
    if (own.planned_end > own.planned_first) {
        planned->planned_first = planned->rows ? MIN(planned->planned_first, own.planned_first) : own.planned_first;
        planned->planned_end = MAX(planned->planned_end, own.planned_end);
        planned->rows = own.rows;

        g_autofree char *text = inventory_plan_text(planned->rows, planned->planned_first, planned->planned_end);
        if (!meta_set(db, target, META_PLANNED, text, error) || !meta_set(db, target, META_AUTO_REPLICATIONS, NULL, error))
            return false;
    }

    g_autofree char *system_error = database_meta(source, META_SYSTEM_ERROR);
    if (system_error && !meta_set(db, target, META_SYSTEM_ERROR, system_error, error)) return false;

    for (const char *const *key = (const char *const[]){ META_FINGERPRINTS, META_SERIES, NULL }; *key; key++) {
        g_autofree char *joined = database_meta(db, *key), *added = database_meta(source, *key);
        if (g_strcmp0(joined, added) != 0 && !meta_set(db, target, *key, NULL, error)) return false;
    }
    return true;
}

/* The paths of a source lead from its own directory. */
static bool copy_paths(sqlite3 *db, sqlite3 *source, const char *target, GError **error)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare(source, "SELECT key FROM meta WHERE value LIKE '.%'");
    while (sql_next(row)) {
        const char *key = (const char *)sqlite3_column_text(row, 0);
        g_autofree char *paths = key && paths_are_in(key) ? database_meta(source, key) : NULL;
        if (paths && !meta_set(db, target, key, paths, error)) return false;
    }
    return true;
}

/* Copies the runs of the database `file`.  The data for figures is copied only from the first database. */
static bool copy(sqlite3 *db, const char *file, const char *target, bool first, Inventory *planned, GError **error)
{
    g_autoptr(sqlite3) source = database_read(file, error);
    if (!source) return false;
    bool all = first || !meta_has_value(source, "details", "figures");
    /* One transaction, because a run may be adding to the source. */
    bool ok = database_exec(source, file, "BEGIN", error) && has_new_runs(db, source, file, error);
    for (const char *const *table = schema_tables; ok && *table; table++) {
        if (g_str_equal(*table, "percentile"))
            continue; /* they are pooled anew */
        if (strcmp(*table, "meta") == 0 ? first : all || !g_strv_contains(schema_detail_tables, *table))
            ok = upgrade_copy(source, file, db, target, *table, error);
    }
    ok = ok && (!first || copy_paths(db, source, target, error));
    return ok && join_meta(db, source, target, planned, error);
}

static bool fill(sqlite3 *db, const char *const *sources, const char *target, GError **error)
{
    if (!database_exec(db, target, "PRAGMA synchronous = NORMAL; BEGIN", error)) return false;
    if (!schema_create(db, target, error)) return false;
    g_auto(GStrv) first = origin_read(sources[0], error);
    if (!first) return false;
    Inventory planned = { 0 };
    for (size_t i = 0; sources[i]; i++) {
        g_auto(GStrv) origin = origin_read(sources[i], error);
        if (!origin || !same_origin(first, origin, error)) return false;
        if (!copy(db, origin[PATH], target, i == 0, &planned, error)) return false;
    }

    g_autofree char *lineage = archive_new_lineage(target);
    if (!meta_set(db, target, META_LINEAGE, lineage, error)) return false;
    return database_exec(db, target, "DELETE FROM meta WHERE key IN ('expectations', '" META_UPGRADED "', '" META_LEFT_OUT "');"
                         "REPLACE INTO meta SELECT '" META_MERGED "', ifnull(max(replication) + 1, 0) FROM run;"
                         "REPLACE INTO meta VALUES('schema', '" G_STRINGIFY(BANYAN_SCHEMA) "'); COMMIT", error);
}

/* Returns a checksum of the settings and the runs of merged results; NULL for other files.  Free it. */
static char *merged_identity(const char *path)
{
    g_autoptr(sqlite3) db = database_read(path, NULL);
    if (!db) return NULL;

    g_autofree char *merged = database_meta(db, META_MERGED);
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    const char *query = "SELECT key || value FROM meta WHERE key IN ('hash', 'version', 'inputs', 'scenario') "
                        "UNION SELECT printf('%d %s %d', id, status, events) FROM run ORDER BY 1";
    g_autoptr(sqlite3_stmt) row = merged ? sql_prepare(db, query) : NULL;
    while (sql_next(row))
        if (sqlite3_column_text(row, 0)) g_checksum_update(sum, sqlite3_column_text(row, 0), -1);

    bool is_read = sql_check(path, NULL);
    return merged && is_read ? g_strdup(g_checksum_get_string(sum)) : NULL;
}

static bool refuse_existing(const char *path, GError **error)
{
    return error_set(error, SIM_ERROR_RESULT, "%s: exists already; choose another directory with -o", path);
}

static bool merge_locked(const char *const *sources, const char *directory, const char *path, MergeFinisher *finish,
                         GError **error)
{
    if (!database_is_file(path, error)) return false;
    g_autofree char *earlier = merged_identity(path);
    if (!earlier && g_file_test(path, G_FILE_TEST_EXISTS)) return refuse_existing(path, error);

    /* Write to a temporary file and rename it at the end, so that results.db is always complete. */
    g_autofree char *unfinished = file_unfinished_path(path);
    sqlite3 *db = NULL;
    g_unlink(unfinished);
    if (!database_remove_logs(unfinished, error)) return false;
    /* No other program knows this file, so it needs no locks, which some file systems lack. */
    bool opened = database_open(unfinished, "mode=rwc&vfs=unix-none", &db) == SQLITE_OK;
    bool ok = opened ? fill(db, sources, unfinished, error) : database_fail(db, unfinished, error);
    ok = ok && finish(db, unfinished, error);
    sqlite3_close(db);

    /* An earlier command has merged the same runs, and may have been killed before it wrote the exports. */
    if (ok && earlier) {
        g_autofree char *now = merged_identity(unfinished);
        g_unlink(unfinished);
        return g_strcmp0(now, earlier) == 0 || refuse_existing(path, error);
    }

    ok = ok && database_remove_logs(path, error) && update_outputs(directory, false, error);
    if (ok && g_rename(unfinished, path) < 0)
        ok = error_set(error, SIM_ERROR_MACHINE, "%s: cannot write: %s", path, g_strerror(errno));
    if (!ok) g_unlink(unfinished);
    return ok;
}

bool merge_results(const char *const *sources, const char *directory, MergeFinisher *finish, GError **error)
{
    if (!database_make_directory(directory, error)) return false;

    g_autofree char *path = g_build_filename(directory, "results.db", NULL);
    DirectoryLock lock;
    bool done = directory_lock(&lock, directory) ? merge_locked(sources, directory, path, finish, error)
                                                 : database_in_use(path, error);
    directory_unlock(&lock);
    return done;
}

/* Returns how many replications the plan needs to cover all merged ones; 0 if the results are not merged. */
static uint32_t merged_replications(const char *directory, const Plan *plan)
{
    g_autoptr(sqlite3) db = database_read(directory, NULL);
    if (!db) return 0;

    g_autofree char *merged = database_meta(db, META_MERGED);
    int64_t stored = 0;
    uint64_t end = 0;
    bool continues = merged && parse_count(merged, &end, NULL) &&
                     database_number(db, directory, "SELECT count(DISTINCT replication) FROM run", &stored, NULL);

    /* Gaps are filled, unless the tasks were evidently numbered far apart. */
    uint64_t count = continues && end > plan->first_replication ? end - plan->first_replication : 0;
    return count <= 2 * (uint64_t)stored ? (uint32_t)count : 0;
}

void merge_keep_replications(Plan *plan, const Experiment *experiment)
{
    bool is_selected = settings_override_key(experiment->overrides, "replications") ||
                       settings_override_key(experiment->overrides, "first-replication");
    uint32_t merged = is_selected ? 0 : merged_replications(experiment->directory, plan);
    if (merged <= plan->replications) return;

    g_printerr("note: all %u merged replications are used; for another number, run with --replications N\n", merged);
    plan->replications = merged;
    plan->replications_max = MAX(plan->replications_max, merged);
}
