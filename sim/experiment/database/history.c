/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/history.h"

#include <string.h>

#include "core/error.h"

char **history_notes(sqlite3 *db)
{
    static const char sql[] =
        "SELECT ifnull(version, ?1), count(*), sum(count(*)) OVER () "
        "FROM run LEFT JOIN origin ON origin.run = run.id WHERE status = 'done' GROUP BY 1 ORDER BY 1 LIMIT 20";
    GPtrArray *notes = g_ptr_array_new();
    g_autofree char *last = database_meta(db, "version");
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);

    sqlite3_bind_text(row, 1, last ? last : BANYAN_VERSION, -1, SQLITE_STATIC);

    while (sql_next(row)) {
        g_autofree char *stored = g_strndup((const char *)sqlite3_column_text(row, 0), 20);
        g_autofree char *version = stored ? error_text(stored) : NULL;
        if (!version || strcmp(version, BANYAN_VERSION) == 0)
            continue;

        int own = sqlite3_column_int(row, 1), all = sqlite3_column_int(row, 2);
        g_autofree char *runs =
            own < all ? g_strdup_printf("%d of these %d runs", own, all) : g_strdup("these results");
        g_ptr_array_add(notes, g_strdup_printf("Version %s of Banyan computed %s; the release notes list what has "
                                               "changed since, and 'run --update' repeats the runs with version %s.",
                                               version, runs, BANYAN_VERSION));
    }

    g_ptr_array_add(notes, NULL);
    return (char **)g_ptr_array_free(notes, FALSE);
}
