/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/merge.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "core/error.h"
#include "experiment/schema.h"
#include "experiment/settings.h"
#include "experiment/upgrade.h"

/* origin_read() returns an array with these texts: the path of a database, and four values from its table `meta`. */
enum { PATH, HASH, VERSION, SCENARIO, OVERRIDES, FACTS };

static char **origin_read(const char *source, GError **error)
{
    static const char *const keys[] = { "", "hash", "version", "scenario", "overrides" };
    sqlite3 *db = database_read(source, error);
    if (!db) return NULL;
    g_auto(GStrv) origin = g_new0(char *, FACTS + 1);
    int known = HASH;
    origin[PATH] = database_path(source);
    while (known < FACTS && (origin[known] = database_meta(db, keys[known]))) known++;
    sqlite3_close(db);
    if (known == FACTS) return g_steal_pointer(&origin);
    return error_set(error, SIM_ERROR_RESULT, "%s: damaged: rows missing in table meta", origin[PATH]), NULL;
}

static bool same_origin(char *const *first, char *const *other, GError **error)
{
    if (strcmp(first[VERSION], other[VERSION]) != 0)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s is from banyan %s, but %s from banyan %s; use results of one version, or let "
                         "'banyan run' add the replications, which first checks that both versions agree", first[PATH],
                         first[VERSION], other[PATH], other[VERSION]);
    if (strcmp(first[HASH], other[HASH]) == 0) return true;
    g_autofree char *difference =
        settings_difference(first[SCENARIO], first[OVERRIDES], other[SCENARIO], other[OVERRIDES]);
    return error_set(error, SIM_ERROR_RESULT, "%s and %s have different settings%s%s", first[PATH], other[PATH],
                     *difference ? " (- first, + second):\n" : ": an input file of the scenario has changed",
                     difference);
}

/* Returns true and sets *error if at least one run is in both databases, or if the check fails. */
static bool overlaps(sqlite3 *db, const char *file, GError **error)
{
    g_autoptr(sqlite3_stmt) row = NULL;
    sqlite3_prepare_v2(db, "SELECT variant, point, replication, count(*) OVER () FROM source.run "
                       "WHERE id IN (SELECT id FROM main.run) ORDER BY id LIMIT 1", -1, &row, NULL);
    int code = sqlite3_step(row);
    if (code == SQLITE_ROW)
        error_set(error, SIM_ERROR_RESULT, "%s: %d runs are also in an earlier file, for example %s %s, "
                  "replication %d; use a different first-replication on each machine", file, sqlite3_column_int(row, 3),
                  (const char *)sqlite3_column_text(row, 0), (const char *)sqlite3_column_text(row, 1),
                  sqlite3_column_int(row, 2));
    else if (code != SQLITE_DONE) database_fail(db, file, error);
    return code != SQLITE_DONE;
}

/* Copies the runs of the database `file`.  The data for figures is copied only from the first database. */
static bool copy(sqlite3 *db, const char *file, const char *target, bool first, GError **error)
{
    g_autofree char *uri = database_uri(file);          /* contains no quotes, because they are escaped */
    g_autofree char *attach = g_strdup_printf("ATTACH '%s' AS source", uri);
    if (!database_exec(db, file, attach, error) || overlaps(db, file, error)) return false;
    g_autoptr(GString) sql = g_string_new("BEGIN IMMEDIATE;INSERT INTO main.run SELECT * FROM source.run ORDER BY id;");
    if (first)
        g_string_append(sql, "INSERT INTO main.meta SELECT * FROM source.meta WHERE key <> 'expectations';"
                        "REPLACE INTO main.meta VALUES('schema', '" G_STRINGIFY(BANYAN_SCHEMA) "');");
    for (guint i = 0; schema_run_tables[i]; i++) {
        const char *table = schema_run_tables[i];
        g_autofree char *rows = upgrade_query(db, "source", table);
        bool detail = g_strv_contains(schema_detail_tables, table);
        g_string_append_printf(sql, "INSERT INTO main.%s %s%s ORDER BY stored.rowid;", table, rows, !first && detail ?
                               " WHERE (SELECT value FROM meta WHERE key = 'details') IS NOT 'figures'" : "");
    }
    g_string_append(sql, "COMMIT; DETACH source");
    return database_exec(db, target, sql->str, error);
}

static bool fill(sqlite3 *db, const char *const *sources, const char *target, GError **error)
{
    if (!database_exec(db, target, "PRAGMA synchronous = NORMAL", error)) return false;
    if (!schema_create(db, target, error)) return false;
    g_auto(GStrv) first = origin_read(sources[0], error);
    if (!first) return false;
    for (size_t i = 0; sources[i]; i++) {
        g_auto(GStrv) origin = origin_read(sources[i], error);
        if (!origin || !same_origin(first, origin, error)) return false;
        if (!copy(db, origin[PATH], target, i == 0, error)) return false;
    }
    return true;
}

bool merge_results(const char *const *sources, const char *directory, GError **error)
{
    g_autofree char *path = g_build_filename(directory, "results.db", NULL);
    if (g_file_test(path, G_FILE_TEST_EXISTS))
        return error_set(error, SIM_ERROR_RESULT, "%s: exists already; choose another directory with -o", path);
    if (!database_make_directory(directory, error)) return false;
    /* Write to a temporary file and rename it at the end, so that results.db is always complete. */
    g_autofree char *unfinished = g_strconcat(path, ".part", NULL);
    sqlite3 *db = NULL;
    g_unlink(unfinished);
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI;
    bool ok = sqlite3_open_v2(unfinished, &db, flags, NULL) == SQLITE_OK ? fill(db, sources, unfinished, error)
                                                                         : database_fail(db, unfinished, error);
    sqlite3_close(db);
    if (ok && g_rename(unfinished, path) < 0)
        ok = error_set(error, SIM_ERROR_MACHINE, "%s: cannot write: %s", path, g_strerror(errno));
    if (!ok) g_unlink(unfinished);
    return ok;
}
