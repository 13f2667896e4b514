/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/own_values.h"

#include <string.h>

#include "experiment/database/additions.h"
#include "experiment/database/column_definition.h"
#include "experiment/database/schema.h"

typedef struct {
    const Addition *column;
    const char *table; /* among schema_run_tables */
    GHashTable *runs;  /* set of the ids (gint64) of the runs with values */
} FilledColumn;

struct OwnValues {
    GPtrArray *additions;
    GArray *columns; /* of FilledColumn */
};

static void filled_column_clear(gpointer column)
{
    g_hash_table_unref(((FilledColumn *)column)->runs);
}

static GHashTable *runs_with_values(sqlite3 *db, const Addition *column)
{
    GHashTable *runs = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_autofree char *name = sql_identifier(column->name);
    g_autofree char *sql = g_strdup_printf("SELECT DISTINCT run FROM main.%s WHERE %s NOT NULL", column->table, name);
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);

    while (sql_next(row)) {
        gint64 run = sqlite3_column_int64(row, 0);
        g_hash_table_add(runs, g_memdup2(&run, sizeof run));
    }
    return runs;
}

/* Returns the table of runs whose rows are stored under this name, also in blocks; NULL if there is none. */
static const char *run_table_of(const char *stored)
{
    for (const char *const *table = schema_run_tables; *table; table++) {
        g_autofree char *blocks = g_strconcat(*table, "_block", NULL);
        if (strcmp(stored, *table) == 0 || strcmp(stored, blocks) == 0)
            return *table;
    }
    return NULL;
}

OwnValues *own_values_find(sqlite3 *db)
{
    OwnValues *values = g_new(OwnValues, 1);
    values->additions = additions_find(db);
    values->columns = g_array_new(FALSE, FALSE, sizeof(FilledColumn));
    g_array_set_clear_func(values->columns, filled_column_clear);

    for (guint i = 0; i < values->additions->len; i++) {
        const Addition *addition = values->additions->pdata[i];
        const char *table = run_table_of(addition->table);
        if (addition->kind != ADDED_COLUMN || !table)
            continue;

        FilledColumn filled = { addition, table, runs_with_values(db, addition) };
        g_array_append_val(values->columns, filled);
    }
    return values;
}

void own_values_free(OwnValues *values)
{
    if (!values)
        return;

    g_array_unref(values->columns);
    g_ptr_array_unref(values->additions);
    g_free(values);
}

GPtrArray *own_values_take(OwnValues *values, const char *table, uint64_t run)
{
    GPtrArray *descriptions = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < values->columns->len; i++) {
        const FilledColumn *filled = &g_array_index(values->columns, FilledColumn, i);
        if ((table && strcmp(table, filled->table) != 0) || !g_hash_table_contains(filled->runs, &run))
            continue;

        g_ptr_array_add(descriptions,
                        g_strconcat("the values of replaced rows in ", filled->column->description, NULL));
        g_hash_table_remove_all(filled->runs);
    }
    return descriptions;
}
