/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/supplement.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/database/blocks.h"
#include "experiment/database/schema.h"
#include "experiment/rows.h"
#include "experiment/workers/wire.h"
#include "scenario/quantity.h"

struct Supplement {
    FILE *file; /* for each run, a RunHeader and the bytes of wire_write() */
    uint64_t runs;
};

typedef struct {
    uint64_t id;
    uint64_t size;
} RunHeader;

/* These tables describe a whole run.  They measure nothing, but tell this version how certain a mean is. */
static const char *const renewed_tables[] = { "risk", "run_facts", NULL };

/* ---- the temporary file ---- */

static bool fail(GError **error)
{
    const char *cause = g_strerror(errno);
    return error_set(error, SIM_ERROR_DISK, "cannot keep the repeated runs in %s: %s; set TMPDIR to another directory",
                     g_get_tmp_dir(), cause);
}

Supplement *supplement_new(GError **error)
{
    g_autofree char *path = g_build_filename(g_get_tmp_dir(), "banyan-XXXXXX", NULL);
    int descriptor = g_mkstemp(path);
    if (descriptor < 0) {
        fail(error);
        return NULL;
    }
    (void)unlink(path);

    FILE *file = fdopen(descriptor, "w+");
    if (!file) {
        fail(error);
        close(descriptor);
        return NULL;
    }

    Supplement *supplement = g_new0(Supplement, 1);
    supplement->file = file;
    return supplement;
}

void supplement_free(Supplement *supplement)
{
    if (supplement)
        (void)fclose(supplement->file);
    g_free(supplement);
}

bool supplement_add(Supplement *supplement, uint64_t id, const RunResult *repeated, GError **error)
{
    g_autoptr(GByteArray) bytes = g_byte_array_new();
    wire_write(bytes, repeated, NULL);

    FILE *file = supplement->file;
    RunHeader header = { id, bytes->len };
    if (fwrite(&header, sizeof header, 1, file) != 1 || fwrite(bytes->data, bytes->len, 1, file) != 1 ||
        fflush(file) != 0)
        return fail(error);

    supplement->runs++;
    return true;
}

static RunResult *read_run(FILE *file, uint64_t *id, GError **error)
{
    RunHeader header;
    g_autofree guint8 *bytes = fread(&header, sizeof header, 1, file) == 1 ? g_malloc(header.size) : NULL;
    if (!bytes || fread(bytes, header.size, 1, file) != 1) {
        fail(error);
        return NULL;
    }

    *id = header.id;
    return wire_read(bytes, header.size, error);
}

/* ---- what a stored run lacks ---- */

/* A group is the rows of a run with one name, such as a series.  In a table without names, all its rows are one. */
static bool has_names(const ResultTable *table)
{
    return table->columns[0].type == COLUMN_TEXT;
}

static void finalize(gpointer statement)
{
    sqlite3_finalize(statement);
}

/* Returns a query for the stored groups of a run, for each of result_tables. */
static GPtrArray *prepare_queries(sqlite3 *db)
{
    GPtrArray *queries = g_ptr_array_new_with_free_func(finalize);
    for (const ResultTable *table = result_tables; table->name; table++) {
        g_autofree char *sql = g_strdup_printf("SELECT DISTINCT ifnull(%s, '') FROM %s WHERE run = ?",
                                               has_names(table) ? table->columns[0].name : "NULL", table->name);
        g_ptr_array_add(queries, sql_prepare(db, sql));
    }
    return queries;
}

static void remove_stored_groups(GArray *rows, const ResultTable *table, sqlite3_stmt *query, uint64_t id)
{
    g_autoptr(GHashTable) stored = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    sqlite3_bind_int64(query, 1, (int64_t)id);
    while (sql_next(query))
        g_hash_table_add(stored, g_strdup((const char *)sqlite3_column_text(query, 0)));
    sqlite3_reset(query);

    guint kept = 0;
    for (guint i = 0; i < rows->len; i++) {
        const char *row = rows->data + i * table->row_size;
        Cell name = pack_cell(&table->columns[0], row);
        if (!g_hash_table_contains(stored, name.type == SQLITE_TEXT ? name.text : ""))
            memmove(rows->data + kept++ * table->row_size, row, table->row_size);
    }
    g_array_set_size(rows, kept);
}

/* Changes a stored row of the run in place, so that the user's columns keep their values.  False if there is none. */
static bool renew_row(sqlite3 *db, const ResultTable *table, uint64_t id, guint index, const char *row)
{
    g_auto(GStrv) columns = schema_columns(table->name);
    g_autofree char *assignments = g_strjoinv(" = ?, ", columns);
    g_autofree char *sql = g_strdup_printf(
        "UPDATE %s SET %s = ? WHERE rowid = (SELECT rowid FROM %s WHERE run = ?1 ORDER BY 1 LIMIT %u, 1)", table->name,
        assignments, table->name, index);
    g_autoptr(sqlite3_stmt) update = sql_prepare(db, sql);

    int position = 1;
    sqlite3_bind_int64(update, position++, (int64_t)id);
    for (const Column *column = table->columns; column->name; column++) {
        Cell cell = pack_cell(column, row);
        blocks_bind(update, position++, &cell);
    }
    sql_execute(update);
    return sqlite3_changes(db) > 0;
}

/* Deletes the stored series that earlier versions counted in another way, so that no curve mixes the two. */
static void delete_outdated_series(sqlite3 *db, uint64_t id, const GArray *repeated)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < repeated->len; i++) {
        const char *name = g_array_index(repeated, SeriesRow, i).name;
        if (g_hash_table_add(seen, (gpointer)name) && quantity_series(name).sampled_since)
            blocks_delete(db, "series", (int64_t)id, name);
    }
}

/* Leaves only those rows in `repeated` that are to be added. */
static void reconcile(sqlite3 *db, const GPtrArray *queries, uint64_t id, RunResult *repeated)
{
    for (guint i = 0; i < queries->len; i++) {
        const ResultTable *table = &result_tables[i];
        GArray *rows = result_array(repeated, table);
        bool is_renewed = g_strv_contains(renewed_tables, table->name);
        for (guint k = 0; is_renewed && rows->len && renew_row(db, table, id, k, rows->data); k++)
            g_array_remove_index(rows, 0);

        /* The tables for figures describe one choice of publications, and must fit together. */
        if (g_strv_contains(schema_detail_tables, table->name))
            g_array_set_size(rows, 0);
        else if (rows->len && !is_renewed)
            remove_stored_groups(rows, table, queries->pdata[i], id);
    }
}

bool supplement_write(Supplement *supplement, sqlite3 *db, const char *path, GError **error)
{
    if (fseek(supplement->file, 0, SEEK_SET) != 0)
        return fail(error);

    g_autoptr(Rows) rows = rows_new(db, path, error);
    if (!rows)
        return false;

    g_autoptr(GPtrArray) queries = prepare_queries(db);
    for (uint64_t i = 0; i < supplement->runs; i++) {
        uint64_t id;
        g_autoptr(RunResult) repeated = read_run(supplement->file, &id, error);
        if (!repeated)
            return false;

        delete_outdated_series(db, id, repeated->series);
        reconcile(db, queries, id, repeated);
        if (!sql_check(path, error) || !rows_extend(rows, id, repeated, error))
            return false;
    }
    return true;
}
