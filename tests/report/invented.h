/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Invented results in memory, so that a test can put a value on either side of a rule.
 *
 * They are written as statements with semicolons between them:
 *
 *     [scenario]; deadline = 2 s             lines of the scenario
 *     row mesh {"network.loss": 0.1}         what follows is about this variant and sweep point; at first "a {}"
 *     delivery_ratio: 3/4 - 1*8              a metric in each run: a ratio, no value, and eight times 1
 *     series messages: 5 0*3 | 7             a value for each second of 100; a bar begins the next run
 *     histogram hops: 1*30 2 | 3             all values of each run
 *     remark(topic) VALUES ('end')           rows of a table for each run so far; a SELECT can use `numbers`
 *     DELETE FROM remark WHERE run > 100     or other SQL; a run has the id 100 * replication + a number for its row */
#pragma once
#include <math.h>
#include <string.h>

#include "experiment/database/schema.h"
#include "report/stored/samples.h"

typedef struct {
    sqlite3 *db;
    int row;
    const char *variant, *point;
} Invention;

/* `format` is that of sqlite3_mprintf(). */
static inline void invent_sql(const Invention *made, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    char *sql = sqlite3_vmprintf(format, values);
    va_end(values);

    if (sqlite3_exec(made->db, sql, NULL, NULL, NULL) != SQLITE_OK)
        g_error("%s: %s", sql, sqlite3_errmsg(made->db));
    sqlite3_free(sql);
}

/* Reads a list such as "3/4 - 1*8" into an array of Sample. */
static inline GArray *invent_values(const char *text)
{
    GArray *values = g_array_new(FALSE, FALSE, sizeof(Sample));
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    for (char **word = words; *word; word++) {
        char *end;
        Sample sample = { 0, g_ascii_strtod(*word, &end), NAN, NAN };
        if (end == *word) {
            sample.value = NAN;
        } else if (*end == '/') {
            sample.numerator = sample.value;
            sample.denominator = g_ascii_strtod(end + 1, NULL);
            sample.value = sample.denominator ? sample.numerator / sample.denominator : NAN;
        }

        const char *star = strchr(*word, '*');
        for (gint64 times = star ? g_ascii_strtoll(star + 1, NULL, 10) : 1; **word && times > 0; times--) {
            sample.replication = values->len;
            g_array_append_val(values, sample);
        }
    }
    return values;
}

/* Returns the id of a run of the present row, which it adds if necessary. */
static inline int invent_run(const Invention *made, guint replication)
{
    int id = 100 * (int)replication + made->row;
    invent_sql(made,
               "INSERT INTO run(id, variant, point, replication, status) SELECT %d, %Q, %Q, %u, 'done' "
               "WHERE %d NOT IN (SELECT id FROM run)",
               id, made->variant, made->point, replication, id);
    return id;
}

/* The statement gets the sample as ?3 to ?6.  SQLite stores NaN as NULL. */
static inline void invent_insert(sqlite3_stmt *insert, int run, const char *name, const Sample *sample)
{
    if (isnan(sample->value) && isnan(sample->numerator))
        return;

    sqlite3_bind_int(insert, 1, run);
    sqlite3_bind_text(insert, 2, name, -1, SQLITE_STATIC);
    const double numbers[] = { sample->value, sample->numerator, sample->denominator, sample->replication };
    for (int i = 3; i <= MIN(sqlite3_bind_parameter_count(insert), 6); i++)
        sqlite3_bind_double(insert, i, numbers[i - 3]);
    g_assert_true(sql_execute(insert));
}

static inline void invent_metric(const Invention *made, const char *name, const char *list)
{
    g_autoptr(sqlite3_stmt) insert = sql_prepare(made->db, "INSERT INTO metric VALUES (?1, ?2, ?3, ?4, ?5)");
    g_autoptr(GArray) values = invent_values(list);
    for (guint i = 0; i < values->len; i++)
        invent_insert(insert, invent_run(made, i), name, &g_array_index(values, Sample, i));
}

static inline void invent_lists(const Invention *made, const char *sql, const char *name, const char *text)
{
    g_autoptr(sqlite3_stmt) insert = sql_prepare(made->db, sql);
    g_auto(GStrv) lists = g_strsplit(text, "|", -1);
    for (guint replication = 0; lists[replication]; replication++) {
        int run = invent_run(made, replication);
        invent_sql(made, "INSERT INTO series VALUES (%d, 'end', 100, 0)", run);

        g_autoptr(GArray) values = invent_values(lists[replication]);
        for (guint i = 0; i < values->len; i++)
            invent_insert(insert, run, name, &g_array_index(values, Sample, i));
    }
}

/* True if the pattern matches.  Its groups, from index 1, replace those in *groups. */
static inline bool invent_match(const char *pattern, const char *text, char ***groups)
{
    g_strfreev(*groups);
    *groups = g_regex_split_simple(pattern, text, G_REGEX_ANCHORED, 0);
    return g_strv_length(*groups) > 1;
}

static inline void invent_statement(Invention *made, const char *text)
{
    g_auto(GStrv) part = NULL;
    if (invent_match("row (\\w+) ?(.*)", text, &part)) {
        made->row++;
        made->variant = g_intern_string(part[1]);
        made->point = *part[2] ? g_intern_string(part[2]) : "{}";
    } else if (invent_match("series (\\S+): (.*)", text, &part)) {
        invent_lists(made, "INSERT INTO series VALUES (?1, ?2, ?6 + 1, ?3)", part[1], part[2]);
    } else if (invent_match("histogram (\\S+): (.*)", text, &part)) {
        invent_lists(made, "INSERT INTO histogram VALUES (?1, ?2, ?3, ?3 + 1, 1)", part[1], part[2]);
    } else if (invent_match("(\\S+): (.*)", text, &part)) {
        invent_metric(made, part[1], part[2]);
    } else if (invent_match("(\\w+)\\((.*?)\\) (.*)", text, &part)) {
        invent_sql(made, "INSERT INTO %s(run, %s) SELECT id, own.* FROM run, (%s) own WHERE id %% 100 = %d", part[1],
                   part[2], part[3], made->row);
    } else if (invent_match("(DELETE|INSERT|UPDATE) .*", text, &part)) {
        invent_sql(made, "%s", text);
    } else {
        invent_sql(made, "UPDATE meta SET value = value || %Q || char(10) WHERE key = 'scenario'", text);
    }
}

static inline Samples *invent(const char *text)
{
    g_test_message("%s", text);
    Invention made = { .row = 1, .variant = "a", .point = "{}" };
    g_assert_cmpint(sqlite3_open(":memory:", &made.db), ==, SQLITE_OK);
    for (const char *const *table = schema_tables; *table; table++) {
        g_auto(GStrv) columns = schema_columns(*table);
        g_autofree char *list = g_strjoinv("\", \"", columns);
        invent_sql(&made, "CREATE TABLE \"%s\"(\"%s\")", *table, list);
    }
    invent_sql(&made, "INSERT INTO meta VALUES ('scenario', ''); CREATE VIEW numbers AS "
                      "WITH list(n) AS (SELECT 1 UNION SELECT n + 1 FROM list WHERE n < 100) SELECT n FROM list");

    g_auto(GStrv) statements = g_strsplit(text, ";", -1);
    for (char **statement = statements; *statement; statement++)
        invent_statement(&made, g_strstrip(*statement));
    invent_sql(&made, "INSERT INTO metric(run, name, value) SELECT id, 'events', 1 FROM run");

    g_autoptr(GError) error = NULL;
    Samples *samples = samples_borrow(made.db, NULL, SAMPLES_ALL, &error);
    g_assert_no_error(error);
    samples->borrows = false;
    return samples;
}

/* The statements describe the last row of a sweep: variant 1 at point 1.  The other rows have no values. */
static inline Samples *invent_last_row(const char *text)
{
    g_autofree char *all =
        g_strconcat("row x {\"overlay.nodes\": 5}; events: -; row x {\"overlay.nodes\": 10}; events: -;"
                    "row a {\"overlay.nodes\": 5}; events: -; row a {\"overlay.nodes\": 10};",
                    text, NULL);
    return invent(all);
}

#define EACH_ROW(row, rows) for (__typeof__(*(rows)) *(row) = (rows); (row) < (rows) + G_N_ELEMENTS(rows); (row)++)
