/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/history.h"

#include <string.h>

#include "core/error.h"

static void add(GPtrArray *notes, char *note)
{
    g_autofree char *owned = note;
    char *text = g_utf8_make_valid(owned, -1);
    for (char *c = text; *c; c++)
        if (g_ascii_iscntrl(*c))
            *c = ' '; /* the names come from the file */
    g_ptr_array_add(notes, text);
}

/* Names the metrics that only the runs of the last version have.  Leaves out those of parts, NAME[…]. */
static void add_new_metrics(GPtrArray *notes, sqlite3 *db, int64_t runs)
{
    static const char sql[] =
        "SELECT group_concat(name, ', '), max(runs) FROM (SELECT name, count(*) AS runs FROM metric GROUP BY name "
        "HAVING NOT max(run IN (SELECT run FROM origin)) AND name NOT LIKE '%]')";
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    if (!sql_next(row) || !sqlite3_column_text(row, 0))
        return;

    add(notes, g_strdup_printf("Only %d of the %d runs have the new metrics %s.  The column n of summary.csv has the "
                               "number of runs of every metric.",
                               sqlite3_column_int(row, 1), (int)runs, (const char *)sqlite3_column_text(row, 0)));
}

char **history_notes(sqlite3 *db)
{
    static const char sql[] =
        "SELECT ifnull(version, ?1), count(*), sum(count(*)) OVER (), count(*) OVER () "
        "FROM run LEFT JOIN origin ON origin.run = run.id WHERE status = 'done' GROUP BY 1 ORDER BY 1 LIMIT 20";
    GPtrArray *notes = g_ptr_array_new();
    g_autofree char *last = database_meta(db, "version");
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    int64_t mixed = 0;

    sqlite3_bind_text(row, 1, last ? last : BANYAN_VERSION, -1, SQLITE_STATIC);

    while (sql_next(row)) {
        g_autofree char *stored = g_strndup((const char *)sqlite3_column_text(row, 0), 20);
        g_autofree char *version = stored ? error_text(stored) : NULL;
        if (sqlite3_column_int(row, 3) > 1)
            mixed = sqlite3_column_int64(row, 2);
        if (!version || strcmp(version, BANYAN_VERSION) == 0)
            continue;

        g_autofree char *runs = mixed ? g_strdup_printf("%d of these %d runs", sqlite3_column_int(row, 1), (int)mixed)
                                      : g_strdup("these results");
        add(notes, g_strdup_printf("Version %s of Banyan computed %s; the release notes and "
                                   "docs/details/corrections.md list what has changed since, and 'run --update' "
                                   "repeats the runs with version %s.",
                                   version, runs, BANYAN_VERSION));
    }

    if (mixed)
        add_new_metrics(notes, db, mixed);
    g_ptr_array_add(notes, NULL);
    return (char **)g_ptr_array_free(notes, FALSE);
}
