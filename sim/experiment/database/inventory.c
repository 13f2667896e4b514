/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/inventory.h"

#include <inttypes.h>

#include "core/error.h"
#include "experiment/version.h"

/* Joins consecutive replications to ranges. */
typedef struct {
    GString *text;
    unsigned count;
    uint64_t first, end; /* the range that is not written yet */
} Gaps;

static void gaps_flush(Gaps *gaps)
{
    enum { LISTED = 10 };
    if (gaps->first == gaps->end || ++gaps->count > LISTED + 1)
        return;
    if (gaps->count > LISTED) {
        g_string_append(gaps->text, " and others");
        return;
    }

    g_string_append_printf(gaps->text, "%s%" PRIu64, gaps->count > 1 ? ", " : "", gaps->first);
    if (gaps->end > gaps->first + 1)
        g_string_append_printf(gaps->text, " to %" PRIu64, gaps->end - 1);
}

/* Records that each replication from `first` to `end` - 1 lacks so many runs. */
static void add_missing(Inventory *inventory, Gaps *gaps, uint64_t first, uint64_t end, uint64_t runs)
{
    if (first >= end)
        return;

    inventory->missing += (end - first) * runs;
    if (first != gaps->end) {
        gaps_flush(gaps);
        gaps->first = first;
    }
    gaps->end = end;
}

char *inventory_plan_text(uint64_t rows, uint64_t first, uint64_t end)
{
    return g_strdup_printf("%" PRIu64 " %" PRIu64 " %" PRIu64, rows, first, end);
}

/* Returns true for the results of a search. */
static bool read_plan(Inventory *inventory, sqlite3 *db)
{
    g_autofree char *planned = database_meta(db, META_PLANNED);
    if (!planned) { /* before 0.7.0 */
        int64_t rows = 0;
        (void)database_number(db, "", "SELECT count(*) FROM (SELECT DISTINCT variant, point FROM run)", &rows, NULL);
        inventory->rows = (uint64_t)rows;
        return false;
    }

    char *rest = planned;
    inventory->rows = g_ascii_strtoull(rest, &rest, 10);
    inventory->planned_first = g_ascii_strtoull(rest, &rest, 10);
    inventory->planned_end = g_ascii_strtoull(rest, &rest, 10);
    return inventory->planned_first == inventory->planned_end;
}

bool inventory_is_of_search(sqlite3 *db)
{
    return read_plan(&(Inventory){ 0 }, db);
}

static Inventory read_table(sqlite3 *db, const char *table)
{
    Inventory inventory = { 0 };
    Gaps gaps = { .text = g_string_new("") };
    bool is_search = read_plan(&inventory, db);
    uint64_t next = inventory.planned_end ? inventory.planned_first : UINT64_MAX;

    g_autofree char *sql =
        g_strdup_printf("SELECT replication, count(*), total(status = 'done') FROM %s GROUP BY 1 ORDER BY 1", table);
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    while (sql_next(row)) {
        uint64_t replication = (uint32_t)sqlite3_column_int64(row, 0);
        uint64_t runs = (uint64_t)sqlite3_column_int64(row, 1);
        uint64_t finished = (uint64_t)sqlite3_column_int64(row, 2);

        if (!inventory.end)
            inventory.first = replication;
        inventory.end = replication + 1;
        inventory.finished += finished;
        inventory.failed += runs - finished;
        if (is_search)
            continue;

        add_missing(&inventory, &gaps, next, replication, inventory.rows);
        next = replication + 1;
        if (replication >= inventory.planned_first && replication < inventory.planned_end && runs < inventory.rows)
            add_missing(&inventory, &gaps, replication, next, inventory.rows - runs);
    }

    add_missing(&inventory, &gaps, next, inventory.planned_end, inventory.rows);
    gaps_flush(&gaps);
    inventory.gaps = g_string_free(gaps.text, FALSE);
    return inventory;
}

Inventory inventory_read(sqlite3 *db)
{
    return read_table(db, "main.run");
}

Inventory inventory_read_shown(sqlite3 *db)
{
    return read_table(db, "run");
}

void inventory_clear(Inventory *inventory)
{
    g_clear_pointer(&inventory->gaps, g_free);
}

bool inventory_is_even(const Inventory *inventory)
{
    return inventory->finished + inventory->failed == inventory->rows * (inventory->end - inventory->first);
}

char *inventory_runs_outside(sqlite3 *db, uint32_t first, uint32_t last, const char *also)
{
    g_autofree char *sql =
        g_strdup_printf("SELECT group_concat(0 + id) FROM run WHERE replication NOT BETWEEN %u AND %u OR id IN (%s)",
                        first, last, also ? also : "");
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    return sql_next(row) ? g_strdup((const char *)sqlite3_column_text(row, 0)) : NULL;
}

char **inventory_notes(sqlite3 *db)
{
    g_auto(Inventory) inventory = inventory_read(db);
    g_auto(Inventory) shown = inventory_read_shown(db);
    uint64_t stored = inventory.finished + inventory.failed;
    GPtrArray *notes = g_ptr_array_new();

    if (shown.failed)
        g_ptr_array_add(notes,
                        g_strdup_printf("%" PRIu64 " of %" PRIu64 " runs failed, and all values leave them out.  "
                                        "The view 'failed' in results.db has the reasons.",
                                        shown.failed, shown.finished + shown.failed));
    if (inventory.missing)
        g_ptr_array_add(notes, g_strdup_printf("%" PRIu64 " of %" PRIu64 " runs are missing.  Missing or incomplete "
                                               "replications: %s.",
                                               inventory.missing, stored + inventory.missing, inventory.gaps));

    g_ptr_array_add(notes, NULL);
    return (char **)g_ptr_array_free(notes, FALSE);
}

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
