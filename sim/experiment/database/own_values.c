/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/own_values.h"

#include <string.h>

#include "core/each.h"
#include "core/owner.h"
#include "experiment/database/additions.h"
#include "experiment/database/schema.h"

typedef struct {
    const Addition *column;
    const char *table; /* among schema_tables */
    GHashTable *keys;  /* set of the keys, as texts, of the rows with values */
} FilledColumn;

struct OwnValues {
    Owner *owner;
    GArray *columns; /* of FilledColumn */
};

static const char *key_column(const char *table)
{
    if (strcmp(table, "meta") == 0)
        return "key";
    return strcmp(table, "run") == 0 ? "id" : "run";
}

static GHashTable *keys_with_values(sqlite3 *db, const Addition *column)
{
    GHashTable *keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(SqlText) sql = sqlite3_mprintf("SELECT DISTINCT %s FROM main.%s WHERE \"%w\" NOT NULL",
                                             key_column(column->table), column->table, column->name);
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);

    while (sql_next(row)) {
        const char *key = (const char *)sqlite3_column_text(row, 0);
        if (key)
            g_hash_table_add(keys, g_strdup(key));
    }
    return keys;
}

/* Returns the table whose rows are stored under this name, also in blocks; NULL if there is none. */
static const char *table_of(const char *stored)
{
    for (const char *const *table = schema_tables; *table; table++) {
        g_autofree char *blocks = g_strconcat(*table, "_block", NULL);
        if (strcmp(stored, *table) == 0 || strcmp(stored, blocks) == 0)
            return *table;
    }
    return NULL;
}

OwnValues *own_values_find(sqlite3 *db)
{
    OwnValues *values = g_new(OwnValues, 1);
    values->owner = owner_new();
    values->columns = owner_array(values->owner, FilledColumn);
    const GPtrArray *additions = owner_take(values->owner, additions_find(db));

    FOR_POINTERS (const Addition, addition, additions) {
        const char *table = table_of(addition->table);
        if (addition->kind != ADDED_COLUMN || !table || g_str_equal(table, "percentile")) /* no run replaces its rows */
            continue;

        FilledColumn filled = { addition, table, owner_take(values->owner, keys_with_values(db, addition)) };
        g_array_append_val(values->columns, filled);
    }
    return values;
}

void own_values_free(OwnValues *values)
{
    if (!values)
        return;

    owner_free(values->owner);
    g_free(values);
}

GPtrArray *own_values_take(OwnValues *values, const char *table, const char *key)
{
    GPtrArray *descriptions = g_ptr_array_new_with_free_func(g_free);
    FOR_ITEMS (const FilledColumn, filled, values->columns) {
        bool is_affected =
            table ? strcmp(table, filled->table) == 0 : g_strv_contains(schema_run_tables, filled->table);
        if (!is_affected || !g_hash_table_contains(filled->keys, key))
            continue;

        g_ptr_array_add(descriptions,
                        g_strconcat("the values of replaced rows in ", filled->column->description, NULL));
        g_hash_table_remove_all(filled->keys);
    }
    return descriptions;
}
