/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/rows.h"

#include <math.h>

#include "experiment/database/blocks.h"
#include "experiment/database/schema.h"

enum { GROUP = 16 }; /* number of rows per INSERT; twice as fast as one INSERT for each row */

#define RUN_COLUMNS "(" SCHEMA_RUN_COLUMNS ")"
#define RUN_VALUES "(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)"
#define RUN_INSERT "INSERT INTO run" RUN_COLUMNS " VALUES" RUN_VALUES
#define RUN_UPSERT RUN_INSERT " ON CONFLICT(id) DO UPDATE SET " RUN_COLUMNS " = " RUN_VALUES

struct Rows {
    sqlite3 *db;
    const char *path;
    Blocks *blocks;
    sqlite3_stmt *add_run, *change_run, *forget_run;
    GPtrArray *one, *groups; /* for each of result_tables, inserts 1 or GROUP rows; NULL for a packed table */
    GPtrArray *forget;       /* for each table but `run`, deletes the rows of one run */
};

static void finalize(gpointer statement)
{
    sqlite3_finalize(statement);
}

static sqlite3_stmt *prepare_insert(sqlite3 *db, const ResultTable *table, guint count)
{
    /* After a failure the whole transaction is rolled back, so SQLite need not keep a journal for each statement. */
    g_autoptr(GString) sql = g_string_new("INSERT OR FAIL INTO ");
    g_auto(GStrv) columns = schema_columns(table->name); /* a user can have added others */
    g_autofree char *names = g_strjoinv(", ", columns);
    g_string_append_printf(sql, "%s(%s)", table->name, names);
    for (guint i = 0; i < count; i++) {
        g_string_append(sql, i ? "), (?" : " VALUES(?");
        for (guint c = 0; c < pack_columns(table) + schema_numbers_rows(table); c++)
            g_string_append(sql, ", ?");
    }
    return pack_is_packed(table) ? NULL : sql_prepare(db, g_string_append_c(sql, ')')->str);
}

Rows *rows_new(sqlite3 *db, const char *path, GError **error)
{
    g_autoptr(Rows) rows = g_new(Rows, 1);
    *rows = (Rows){ .db = db,
                    .path = path,
                    .add_run = sql_prepare(db, RUN_INSERT),
                    .change_run = sql_prepare(db, RUN_UPSERT),
                    .forget_run = sql_prepare(db, "DELETE FROM run WHERE id = ?"),
                    .one = g_ptr_array_new_with_free_func(finalize),
                    .groups = g_ptr_array_new_with_free_func(finalize),
                    .forget = g_ptr_array_new_with_free_func(finalize) };

    for (const ResultTable *table = result_tables; table->name; table++) {
        g_ptr_array_add(rows->one, prepare_insert(db, table, 1));
        g_ptr_array_add(rows->groups, prepare_insert(db, table, GROUP));
    }
    for (const char *const *name = schema_run_tables; *name; name++) {
        g_autofree char *sql =
            g_strdup_printf("DELETE FROM %s%s WHERE run = ?", *name, schema_packed_table(*name) ? "_block" : "");
        g_ptr_array_add(rows->forget, sql_prepare(db, sql));
    }
    if (!sql_check(path, error))
        return NULL;

    rows->blocks = blocks_new(db);
    if (!rows->blocks) {
        database_fail(db, path, error);
        return NULL;
    }
    return g_steal_pointer(&rows);
}

void rows_free(Rows *rows)
{
    if (!rows)
        return;
    blocks_free(rows->blocks);
    sqlite3_finalize(rows->add_run);
    sqlite3_finalize(rows->change_run);
    sqlite3_finalize(rows->forget_run);
    g_ptr_array_unref(rows->one);
    g_ptr_array_unref(rows->groups);
    g_ptr_array_unref(rows->forget);
    g_free(rows);
}

static bool forget(const Rows *rows, int64_t id)
{
    for (guint i = 0; i < rows->forget->len; i++) {
        sqlite3_bind_int64(rows->forget->pdata[i], 1, id);
        if (!sql_execute(rows->forget->pdata[i]))
            return false;
    }
    return true;
}

static bool write_run(sqlite3_stmt *insert, const RunKey *key, const RunResult *result)
{
    sqlite3_clear_bindings(insert);
    sqlite3_bind_int64(insert, 1, (int64_t)key->id);
    sqlite3_bind_text(insert, 2, key->variant, -1, SQLITE_STATIC);
    sqlite3_bind_text(insert, 3, key->point, -1, SQLITE_STATIC);
    sqlite3_bind_int64(insert, 4, key->replication);
    sqlite3_bind_int64(insert, 5, (int64_t)key->seed);
    sqlite3_bind_text(insert, 6, result ? "done" : "failed", -1, SQLITE_STATIC);
    if (result) {
        sqlite3_bind_int64(insert, 7, (int64_t)result->event_count);
        sqlite3_bind_double(insert, 8, result->wall_s);
    }
    return sql_execute(insert);
}

static bool put_run(const Rows *rows, const RunKey *key, const RunResult *result)
{
    if (write_run(rows->add_run, key, result))
        return true;
    if (database_fault(rows->db).code != SQLITE_CONSTRAINT)
        return false;

    /* Replace the stored run with this id, and keep the values in the user's columns. */
    sql_forget();
    return forget(rows, (int64_t)key->id) && write_run(rows->change_run, key, result);
}

static bool put_table(const Rows *rows, guint index, int64_t run, const GArray *array)
{
    const ResultTable *table = &result_tables[index];
    bool numbered = array->len && schema_numbers_rows(table);
    for (guint r = 0; r < array->len;) {
        guint count = array->len - r < GROUP ? 1 : GROUP;
        sqlite3_stmt *insert = (count == 1 ? rows->one : rows->groups)->pdata[index];
        int position = 1;
        for (guint end = r + count; r < end; r++) {
            sqlite3_bind_int64(insert, position++, run);
            for (const Column *column = table->columns; column->name; column++) {
                Cell cell = pack_cell(column, array->data + r * table->row_size);
                blocks_bind(insert, position++, &cell);
            }
            if (numbered)
                sqlite3_bind_int64(insert, position++, (int64_t)r + 1);
        }

        if (!sql_execute(insert))
            return false;
    }
    return true;
}

bool rows_put(Rows *rows, const RunKey *key, const RunResult *result, GError **error)
{
    if (!put_run(rows, key, result))
        return database_fail(rows->db, rows->path, error);
    if (!result)
        return true;

    for (guint i = 0; i < rows->one->len; i++)
        if (rows->one->pdata[i] && !put_table(rows, i, (int64_t)key->id, result_array(result, &result_tables[i])))
            return database_fail(rows->db, rows->path, error);

    g_autoptr(GByteArray) packed = result->packed ? g_byte_array_ref(result->packed) : pack_tables(result);
    return blocks_put(rows->blocks, (int64_t)key->id, packed, rows->path, error);
}

bool rows_forget(Rows *rows, uint64_t id, GError **error)
{
    sqlite3_bind_int64(rows->forget_run, 1, (int64_t)id);
    return (forget(rows, (int64_t)id) && sql_execute(rows->forget_run)) || database_fail(rows->db, rows->path, error);
}

RunResult *rows_read_metrics(sqlite3 *db, uint64_t id)
{
    g_autoptr(sqlite3_stmt) row =
        sql_prepare(db, "SELECT name, value, denominator FROM metric WHERE run = ? AND name NOT NULL");
    sqlite3_bind_int64(row, 1, (int64_t)id);

    RunResult *result = result_new();
    while (sql_next(row)) {
        const char *name = result_text(result, (const char *)sqlite3_column_text(row, 0));
        MetricRow metric = { name, query_number(row, 1), NAN, query_number(row, 2) };
        g_array_append_val(result->metrics, metric);
    }
    return result;
}
