/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/trial_store.h"

#include <math.h>

#include "core/error.h"
#include "core/exhausted.h"
#include "experiment/database/schema.h"
#include "experiment/version.h"
#include "experiment/workers/wire.h"
#include "experiment/database/writer.h"

enum { FIND, FIND_RUN, ADD_RUN, ADD_METRIC, ADD_RESULT, STATEMENTS };
enum { NAME_COLUMNS = 6 };

struct TrialStore {
    Writer writer; /* for a store in memory, it has only `db` */
    sqlite3_stmt *statements[STATEMENTS];
    GError *error; /* the first error of the database */
};

/* Rows are updated in place, because REPLACE would empty the user's columns. */
static const char *const statements[STATEMENTS] = {
    [FIND] = ("SELECT result FROM changed_result WHERE run = (SELECT id FROM changed_run "
              "WHERE (version, variant, point, key, changed_to, replication) = (?, ?, ?, ?, ?, ?)) "
              "AND (budget_events IS NULL OR (budget_events, budget_bytes) = (?, ?))"),
    [FIND_RUN] = ("SELECT id FROM changed_run "
                  "WHERE (version, variant, point, key, changed_to, replication) = (?, ?, ?, ?, ?, ?)"),
    [ADD_RUN] = ("INSERT INTO changed_run(version, variant, point, key, changed_to, replication, problem, id) "
                 "VALUES(?, ?, ?, ?, ?, ?, ?, nullif(?, 0)) ON CONFLICT(id) DO UPDATE SET problem = excluded.problem"),
    [ADD_METRIC] = ("INSERT INTO changed_metric(run, name, value) VALUES(?1, ?2, ?3) "
                    "ON CONFLICT(run, name) DO UPDATE SET value = ?3"),
    [ADD_RESULT] = ("INSERT INTO changed_result(run, budget_events, budget_bytes, result) VALUES(?1, ?2, ?3, ?4) "
                    "ON CONFLICT(run) DO UPDATE SET budget_events = ?2, budget_bytes = ?3, result = ?4"),
};

/* The store remembers its first error. */
static bool check(TrialStore *store)
{
    return sql_check(store->writer.path ? store->writer.path : "memory", store->error ? NULL : &store->error);
}

static bool execute(TrialStore *store, const char *sql)
{
    g_assert(!store->error);
    return database_exec(store->writer.db, store->writer.path ? store->writer.path : "memory", sql, &store->error);
}

static void insert(TrialStore *store, sqlite3_stmt *statement)
{
    if (!sql_execute(statement))
        (void)check(store);
}

TrialStore *trial_store_open(const char *directory, GError **error)
{
    TrialStore *store = g_new0(TrialStore, 1);
    if (!directory && sqlite3_open(IN_MEMORY, &store->writer.db) != SQLITE_OK)
        memory_exhausted(0);

    bool open = !directory ||
                (writer_open(&store->writer, directory, &store->error) && writer_start(&store->writer, &store->error));
    open = open && execute(store, schema_trial_sql);
    for (int i = 0; open && i < STATEMENTS; i++) {
        store->statements[i] = sql_prepare(store->writer.db, statements[i]);
        open = check(store);
    }

    if (open)
        return store;

    g_propagate_error(error, g_steal_pointer(&store->error));
    trial_store_close(store);
    return NULL;
}

void trial_store_close(TrialStore *store)
{
    for (int i = 0; i < STATEMENTS; i++)
        sqlite3_finalize(store->statements[i]);
    if (store->writer.path)
        writer_close(&store->writer);
    else
        sqlite3_close(store->writer.db);
    g_clear_error(&store->error);
    g_free(store);
}

const char *trial_store_path(const TrialStore *store)
{
    return store->writer.path;
}

bool trial_store_commit(TrialStore *store, GError **error)
{
    if (!store->error && !sqlite3_get_autocommit(store->writer.db))
        (void)execute(store, "COMMIT");
    if (store->error)
        g_propagate_error(error, g_error_copy(store->error));
    return !store->error;
}

static sqlite3_stmt *bind_name(sqlite3_stmt *statement, const TrialName *name)
{
    const char *texts[] = { BANYAN_VERSION, name->variant, name->point, name->key, name->changed_to };
    for (int i = 0; i < (int)G_N_ELEMENTS(texts); i++)
        sqlite3_bind_text(statement, i + 1, texts[i], -1, SQLITE_STATIC);
    sqlite3_bind_int64(statement, NAME_COLUMNS, name->replication);
    return statement;
}

static void bind_budget(sqlite3_stmt *statement, int first, RunBudget budget)
{
    sqlite3_bind_int64(statement, first, (int64_t)budget.events);
    sqlite3_bind_int64(statement, first + 1, (int64_t)budget.bytes);
}

bool trial_store_load(TrialStore *store, Trial *trial)
{
    sqlite3_stmt *find = bind_name(store->statements[FIND], &trial->name);
    bind_budget(find, NAME_COLUMNS + 1, trial->recording.budget);
    const guint8 *bytes = sql_next(find) ? sqlite3_column_blob(find, 0) : NULL;
    (void)check(store);
    if (bytes)
        trial->result = wire_read(bytes, (gsize)sqlite3_column_bytes(find, 0), &trial->problem);
    sqlite3_reset(find);

    bool damaged = g_error_matches(trial->problem, SIM_ERROR, SIM_ERROR_MACHINE);
    if (damaged)
        g_clear_error(&trial->problem);
    return bytes && !damaged;
}

/* Returns the id of the trial. */
static int64_t run_save(TrialStore *store, const Trial *trial)
{
    sqlite3_stmt *find = bind_name(store->statements[FIND_RUN], &trial->name);
    int64_t stored = sql_next(find) ? sqlite3_column_int64(find, 0) : 0;
    (void)check(store);
    sqlite3_reset(find);

    sqlite3_stmt *add = bind_name(store->statements[ADD_RUN], &trial->name);
    sqlite3_bind_text(add, NAME_COLUMNS + 1, trial->problem ? trial->problem->message : NULL, -1, SQLITE_STATIC);
    sqlite3_bind_int64(add, NAME_COLUMNS + 2, stored);
    insert(store, add);
    return stored ? stored : sqlite3_last_insert_rowid(store->writer.db);
}

static void metrics_save(TrialStore *store, int64_t run, const GArray *rows)
{
    sqlite3_stmt *add = store->statements[ADD_METRIC];
    sqlite3_bind_int64(add, 1, run);
    for (guint i = 0; i < rows->len && !store->error; i++) {
        const MetricRow *row = &g_array_index(rows, MetricRow, i);
        if (isnan(row->value))
            continue;
        sqlite3_bind_text(add, 2, row->name, -1, SQLITE_STATIC);
        sqlite3_bind_double(add, 3, row->value);
        insert(store, add);
    }
}

static void result_save(TrialStore *store, int64_t run, const Trial *trial)
{
    sqlite3_stmt *add = store->statements[ADD_RESULT];
    g_autoptr(GByteArray) bytes = g_byte_array_new();
    wire_write(bytes, trial->result, trial->problem);

    sqlite3_bind_int64(add, 1, run);
    if (trial->end == TRIAL_TOO_LARGE)
        bind_budget(add, 2, trial->recording.budget);
    sqlite3_bind_blob64(add, 4, bytes->data, bytes->len, SQLITE_STATIC);
    insert(store, add);
    sqlite3_clear_bindings(add);
}

void trial_store_save(TrialStore *store, const Trial *trial)
{
    if (store->error || (sqlite3_get_autocommit(store->writer.db) && !execute(store, "BEGIN IMMEDIATE")))
        return;

    int64_t run = run_save(store, trial);
    if (trial->result && store->writer.path)
        metrics_save(store, run, trial->result->metrics);
    if (!store->error)
        result_save(store, run, trial);
}
