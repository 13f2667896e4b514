/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/outside_window.h"

#include <math.h>

#include "report/stored/query.h"

static char *key_of(gint64 replication, const char *name)
{
    return g_strdup_printf("%" G_GINT64_FORMAT " %s", replication, name);
}

OutsideWindow *outside_window_read(const Samples *samples, RowId row)
{
    static const char sql[] =
        "SELECT replication, name, value FROM run JOIN outside_window ON outside_window.run = run.id "
        "WHERE " QUERY_ROW;
    OutsideWindow *outside = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);

    g_autoptr(sqlite3_stmt) query = query_of_row(samples, row, sql, NULL);
    while (sql_next(query)) {
        double amount = query_number(query, 2);
        if (isfinite(amount))
            g_hash_table_insert(outside, key_of(sqlite3_column_int64(query, 0), query_text(query, 1)),
                                g_memdup2(&amount, sizeof amount));
    }
    return outside;
}

double outside_window_amount(const OutsideWindow *outside, uint32_t replication, const char *name)
{
    if (!outside)
        return 0;

    g_autofree char *key = key_of(replication, name);
    const double *amount = g_hash_table_lookup((GHashTable *)outside, key);
    return amount ? *amount : 0;
}
