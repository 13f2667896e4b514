/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The views over blocks give the same rows as plain tables.  The reference is SQLite itself: each row is also inserted
 * into a plain table with the same types. */
#include "experiment/database/blocks.h"

#include "../experiment/synthetic.h"
#include "core/error.h"
#include "experiment/database/schema.h"
#include "experiment/database/unpack.h"
#include "experiment/database/upgrade.h"

static sqlite3 *database_new(void)
{
    sqlite3 *db;
    g_assert_cmpint(sqlite3_open(":memory:", &db), ==, SQLITE_OK);
    g_assert_true(schema_create(db, "", NULL));
    g_assert_true(database_exec(
        db, "",
        "CREATE TABLE plain_metric(run INTEGER, name TEXT, value REAL, numerator REAL, denominator REAL);"
        "CREATE TABLE plain_series(run INTEGER, name TEXT, time_s REAL, value REAL);"
        "CREATE TABLE plain_histogram(run INTEGER, name TEXT, low INTEGER, high INTEGER, count INTEGER);"
        "CREATE TABLE plain_event(run INTEGER, time_s REAL, failure TEXT, kind TEXT, node INTEGER, other INTEGER)",
        NULL));
    return db;
}

static int64_t number(sqlite3 *db, const char *sql)
{
    int64_t value = 0;
    g_assert_true(database_number(db, "", sql, &value, NULL));
    return value;
}

/* Returns the types and the exact values of all rows. */
static char *rows_of(sqlite3 *db, const char *prefix, const char *table, const char *order)
{
    g_autofree char *sql = g_strdup_printf("SELECT * FROM %s%s %s", prefix, table, order);
    g_autoptr(sqlite3_stmt) row = NULL;
    g_assert_cmpint(sqlite3_prepare_v2(db, sql, -1, &row, NULL), ==, SQLITE_OK);
    GString *out = g_string_new("");
    while (sqlite3_step(row) == SQLITE_ROW)
        for (int c = 0; c < sqlite3_column_count(row); c++) {
            int type = sqlite3_column_type(row, c);
            if (type == SQLITE_FLOAT)
                g_string_append_printf(out, "%a ", sqlite3_column_double(row, c));
            else if (type == SQLITE_NULL)
                g_string_append(out, "- ");
            else
                g_string_append_printf(out, "%d:%s ", type, (const char *)sqlite3_column_text(row, c));
        }
    return g_string_free(out, FALSE);
}

static void compare_names(sqlite3 *db, sqlite3 *plain, const char *table)
{
    g_autofree char *query = blocks_names_query(db, table);
    g_autofree char *got = rows_of(db, "(", query, ")");
    g_autofree char *expected = rows_of(plain, "(SELECT DISTINCT name FROM plain_", table, "ORDER BY name)");
    g_assert_cmpstr(got, ==, expected);
}

static void compare_tables(sqlite3 *db, sqlite3 *plain, const char *order)
{
    for (const ResultTable *table = result_tables; table->name; table++) {
        if (!pack_is_packed(table))
            continue;
        g_autofree char *got = rows_of(db, "", table->name, order);
        g_autofree char *expected = rows_of(plain, "plain_", table->name, order);
        g_assert_cmpuint(strlen(expected), >, 100);
        g_assert_true(strcmp(got, expected) == 0);
        if (strcmp(table->columns[0].name, "name") == 0)
            compare_names(db, plain, table->name);
    }
}

static double draw_number(Random *random)
{
    static const double special[] = { 0, -0.0, 1, -1, NAN, INFINITY, -INFINITY, 0x1p53, 0x1p63, 5e-324, 1e308, 0.1 };
    if (random_below(random, 2))
        return special[random_below(random, G_N_ELEMENTS(special))];
    return ldexp(random_unit(random) - 0.5, (int)random_below(random, 120) - 60);
}

/* Gives the column a new value in `row`, and binds it without the help of pack.h. */
static void draw_value(Random *random, const Column *column, char *row, bool changes, sqlite3_stmt *plain, int position)
{
    static const char *const texts[] = { NULL, "", "down", "12", "it's \"Wien\"\n", "delivery_ratio[workload.news]" };
    void *value = row + column->offset;
    if (column->type == COLUMN_TEXT) {
        if (changes)
            *(ResultTEXT *)value = texts[random_below(random, G_N_ELEMENTS(texts))];
        sqlite3_bind_text(plain, position, *(ResultTEXT *)value, -1, SQLITE_STATIC);
    } else if (column->type == COLUMN_REAL) {
        if (changes)
            *(double *)value = draw_number(random);
        sqlite3_bind_double(plain, position, *(double *)value);
    } else if (column->type == COLUMN_WHOLE) {
        if (changes)
            *(uint64_t *)value = (uint64_t)random_below(random, 1000) << random_below(random, 54);
        sqlite3_bind_int64(plain, position, *(int64_t *)value);
    } else {
        g_assert_cmpint(column->type, ==, COLUMN_NODE);
        if (changes)
            *(NodeId *)value = random_below(random, 3) ? random_below(random, 100000) : NODE_NONE;
        if (*(NodeId *)value == NODE_NONE)
            sqlite3_bind_null(plain, position);
        else
            sqlite3_bind_int64(plain, position, *(NodeId *)value);
    }
}

/* Stores up to 200 random rows, in which a value stays the same for about `stay` rows. */
static void put_random(sqlite3 *db, Blocks *blocks, const ResultTable *table, Random *random, int run, uint32_t stay)
{
    g_autoptr(GString) sql = g_string_new("");
    g_string_printf(sql, "INSERT INTO plain_%s VALUES(%d", table->name, run);
    for (guint c = 0; c < pack_columns(table); c++)
        g_string_append(sql, ", ?");
    g_autoptr(sqlite3_stmt) plain = NULL;
    g_assert_cmpint(sqlite3_prepare_v2(db, g_string_append(sql, ")")->str, -1, &plain, NULL), ==, SQLITE_OK);
    guint count = random_below(random, 200);
    g_autofree char *row = g_malloc0(table->row_size);
    g_autofree Cell *cells = g_new(Cell, count * pack_columns(table) + 1);
    for (guint r = 0, at = 0; r < count; r++) {
        for (int c = 0; table->columns[c].name; c++) {
            draw_value(random, &table->columns[c], row, random_below(random, stay) == 0, plain, c + 1);
            cells[at++] = pack_cell(&table->columns[c], row);
        }
        g_assert_cmpint(sqlite3_step(plain), ==, SQLITE_DONE);
        sqlite3_reset(plain);
    }
    g_autoptr(GByteArray) bytes = g_byte_array_new();
    pack_rows(bytes, table, cells, count);
    g_assert_true(blocks_put(blocks, run, bytes, "", NULL));
}

static sqlite3 *random_database(int runs)
{
    static const uint32_t stays[] = { 1, 3, 30, 1000 };
    sqlite3 *db = database_new();
    g_autoptr(Blocks) blocks = blocks_new(db);
    Random random = random_stream(1, "test/blocks", 0);
    for (int run = 0; run < runs; run++)
        for (const ResultTable *table = result_tables; table->name; table++)
            if (pack_is_packed(table))
                put_random(db, blocks, table, &random, run * 7 % runs, stays[run % 4]);
    return db;
}

static void views_have_the_same_rows_in_the_same_order(void)
{
    sqlite3 *db = random_database(40);
    compare_tables(db, db, "");
    compare_tables(db, db, "WHERE run = 14");
    sqlite3_close(db);
}

static void copies_keep_all_rows(void)
{
    sqlite3 *db = random_database(8), *copy = database_new();
    for (const char *const *table = schema_tables; *table; table++)
        g_assert_true(upgrade_copy(db, "", copy, "", *table, NULL));
    compare_tables(copy, db, "");
    g_assert_true(upgrade_check(copy, "", NULL));
    sqlite3_close(copy);
    sqlite3_close(db);
}

static void views_can_be_changed_like_tables(void)
{
    static const char *const changes[] = {
        "DELETE FROM @metric WHERE value < 0",
        "UPDATE @series SET value = 2.5, name = 'x' WHERE name = 'down'",
        "INSERT INTO @histogram VALUES(3, 'own', 1, 2, 3), (3, 'own', 1, 2, 3)",
        "DELETE FROM @histogram WHERE name = '12'",
        "DELETE FROM @event WHERE run = 2",
    };
    sqlite3 *db = random_database(4);
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(changes); i++) {
        g_autoptr(GString) sql = g_string_new(changes[i / 2]);
        g_string_replace(sql, "@", i % 2 ? "plain_" : "", 0);
        g_assert_true(database_exec(db, "", sql->str, NULL));
        if (i % 2)
            g_assert_cmpint(sqlite3_changes(db), >, 0);
    }
    compare_tables(db, db, "ORDER BY 1, 2, 3, 4");
    sqlite3_close(db);
}

static void metrics_are_unpacked_without_the_view(void)
{
    sqlite3 *db = random_database(8);
    g_assert_true(database_exec(db, "", "DELETE FROM metric WHERE name = '12'", NULL));
    Unpacker *unpacker = unpacker_new(db);
    sqlite3_stmt *row;
    sqlite3_prepare_v2(db, "SELECT * FROM plain_metric WHERE run = ? AND name <> '12'", -1, &row, NULL);
    for (int run = 0; run < 8; run++) {
        const GArray *rows = unpacker_rows(unpacker, run);
        guint count = 0;
        sqlite3_bind_int(row, 1, run);
        for (; sqlite3_step(row) == SQLITE_ROW; count++) {
            g_assert_cmpuint(count, <, rows->len);
            const MetricRow *got = &g_array_index(rows, MetricRow, count);
            const double values[] = { got->value, got->numerator, got->denominator };
            g_assert_cmpstr(got->name, ==, (const char *)sqlite3_column_text(row, 1));
            for (int i = 0; i < 3; i++)
                g_assert_true(sqlite3_column_type(row, 2 + i) == SQLITE_NULL
                                  ? isnan(values[i])
                                  : values[i] == sqlite3_column_double(row, 2 + i));
        }
        g_assert_cmpuint(count, ==, rows->len);
        sqlite3_reset(row);
    }
    sqlite3_finalize(row);
    unpacker_free(unpacker);
    sqlite3_close(db);
}

static void bins_with_impossible_numbers_are_empty(void)
{
    sqlite3 *db = database_new();
    g_assert_true(database_exec(db, "",
                                "INSERT INTO histogram VALUES (1, 'h', 1, 2, 7), (1, 'h', 2, 3, -7), "
                                "(1, 'h', 3, 4, 1e19), (1, 'h', -5, 6, 7)",
                                NULL));

    Unpacker *unpacker = unpacker_of_histograms(db);
    const GArray *bins = unpacker_rows(unpacker, 1);
    g_assert_cmpuint(bins->len, ==, 4);
    for (guint i = 0; i < bins->len; i++)
        g_assert_cmpuint(g_array_index(bins, HistogramRow, i).count, ==, i == 0 ? 7 : 0);

    unpacker_free(unpacker);
    sqlite3_close(db);
}

/* The bins have gaps, changes of name and width, and some limits that are no multiples of their width. */
static void bins_of_equal_width_need_fewer_blocks(void)
{
    enum { BINS = 3000, UNSCALED_PER_BLOCK = (BLOCK_CELLS - 1) / 3 };
    sqlite3 *plain = database_new();
    g_assert_true(database_exec(plain, "",
                                "DROP VIEW histogram; CREATE TABLE histogram AS "
                                "WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT 3000), "
                                "bin AS (SELECT i, 1 << (i / 120 * 2) AS width, i % 701 = 700 AS shift FROM n) "
                                "SELECT 1 AS run, 'h' || (i / 500) AS name, 3 * i * width + shift AS low, "
                                "(3 * i + 1) * width + shift AS high, i % 7 AS count FROM bin",
                                NULL));

    sqlite3 *packed = database_new();
    g_assert_true(upgrade_copy(plain, "", packed, "", "histogram", NULL));
    g_autofree char *got = rows_of(packed, "", "histogram", "");
    g_autofree char *expected = rows_of(plain, "", "histogram", "");
    g_assert_true(strcmp(got, expected) == 0);
    g_assert_cmpint(number(packed, "SELECT count(*) FROM histogram"), ==, BINS);
    g_assert_cmpint(number(packed, "SELECT count(*) FROM histogram_block"), <, BINS / UNSCALED_PER_BLOCK);

    sqlite3_close(packed);
    sqlite3_close(plain);
}

static void names_are_stored_once(void)
{
    sqlite3 *db = database_new();
    Blocks *blocks = blocks_new(db);
    for (int run = 1; run <= 50; run++) {
        g_autoptr(RunResult) result = synthetic_result((uint64_t)run);
        g_autoptr(GByteArray) bytes = pack_tables(result);
        g_assert_true(blocks_put(blocks, run, bytes, "", NULL));
    }
    g_assert_cmpint(number(db, "SELECT count(*) FROM metric WHERE name = 'delivery_ratio'"), ==, 50);
    g_assert_cmpint(number(db, "SELECT count(*) FROM layout WHERE name = 'delivery_ratio'"), ==, 1);
    blocks_free(blocks);
    sqlite3_close(db);
}

static void damaged_bytes_are_not_read_beyond_their_end(void)
{
    sqlite3 *db = database_new();
    Blocks *blocks = blocks_new(db);
    g_autoptr(RunResult) result = synthetic_result(1);
    g_autoptr(GByteArray) bytes = pack_tables(result);
    guint accepted = 0;
    for (guint size = 1; size <= bytes->len; size++) {
        g_autoptr(GByteArray) cut = g_byte_array_new_take(g_memdup2(bytes->data, size), size);
        g_autoptr(GByteArray) changed = g_byte_array_new_take(g_memdup2(bytes->data, bytes->len), bytes->len);
        changed->data[size - 1] ^= 0x83;
        accepted += blocks_put(blocks, 1, cut, "", NULL);
        (void)blocks_put(blocks, 1, changed, "", NULL);
    }
    g_assert_cmpuint(accepted, ==, 4); /* only the end of a block, and each table has one */
    blocks_free(blocks);
    sqlite3_close(db);
}

#define ENDLESS " AS WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c) SELECT i AS run FROM c"

static void only_the_views_of_the_schema_are_accepted(void)
{
    static const char *const changes[] = {
        "DROP VIEW metric; CREATE VIEW METRIC" ENDLESS,
        "DROP VIEW series_row; CREATE VIEW Series_Row" ENDLESS,
        "DROP TABLE event_block; CREATE VIEW event_block" ENDLESS,
        "DROP TABLE layout; CREATE VIEW LAYOUT" ENDLESS,
        "DROP TABLE run; CREATE VIEW RUN" ENDLESS,
        "DROP TABLE origin; CREATE VIEW origin" ENDLESS,
        "PRAGMA user_version = 4",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++) {
        sqlite3 *db = database_new();
        g_autoptr(GError) error = NULL;
        g_assert_true(database_exec(db, "", "CREATE VIEW mine AS SELECT * FROM metric", NULL));
        g_assert_true(upgrade_check(db, "", NULL)); /* if not: see `unpacking` in upgrade.c */
        g_assert_true(database_exec(db, "", changes[i], NULL));
        g_assert_false(upgrade_check(db, "", &error));
        g_assert_nonnull(strstr(error->message, "replaced by a view"));
        sqlite3_close(db);
    }
}

/* Returns the rows of `summary` after three runs were stored in this order. */
static char *summary_after(const char *order)
{
    sqlite3 *db = database_new();
    for (const char *run = order; *run; run++) {
        g_autofree char *sql = g_strdup_printf("INSERT INTO run VALUES(%c, 'v', '{}', %c, 0, 'done', 0, 0);"
                                               "INSERT INTO metric VALUES(%c, 'm', 0.%c, 0.%c, 1)",
                                               *run, *run, *run, *run, *run);
        g_assert_true(database_exec(db, "", sql, NULL));
    }
    g_assert_cmpint(number(db, "SELECT n FROM summary"), ==, 3);
    char *rows = rows_of(db, "", "summary", "");
    sqlite3_close(db);
    return rows;
}

/* 0.1 + 0.2 + 0.3 and 0.3 + 0.2 + 0.1 differ in the last bit. */
static void means_do_not_depend_on_the_order_of_storing(void)
{
    g_autofree char *forward = summary_after("123");
    g_autofree char *backward = summary_after("321");
    g_assert_cmpstr(backward, ==, forward);
}

#define CASE(name) g_test_add_func("/blocks/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(views_have_the_same_rows_in_the_same_order);
    CASE(copies_keep_all_rows);
    CASE(views_can_be_changed_like_tables);
    CASE(metrics_are_unpacked_without_the_view);
    CASE(bins_with_impossible_numbers_are_empty);
    CASE(bins_of_equal_width_need_fewer_blocks);
    CASE(names_are_stored_once);
    CASE(means_do_not_depend_on_the_order_of_storing);
    CASE(damaged_bytes_are_not_read_beyond_their_end);
    CASE(only_the_views_of_the_schema_are_accepted);
    return g_test_run();
}
