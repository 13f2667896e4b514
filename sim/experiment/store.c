/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/store.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/schema.h"
#include "experiment/settings.h"
#include "experiment/upgrade.h"

enum { READERS_MS = 10000 };            /* maximum time to wait for programs that read the database, ms */
enum { TABLES_MOST = 16 };
enum { GROUP = 16 };                    /* number of rows per INSERT; twice as fast as one INSERT for each row */

struct Store {
    int directory;              /* file descriptor of the directory, which is locked */
    sqlite3 *db;
    char *path;
    const Plan *plan;
    char *set;                  /* the values of --set, one per line */
    char *earlier;              /* the other version that wrote the results, until store_take_over(); else NULL */
    sqlite3_stmt *one[TABLES_MOST];     /* for each table in result_tables: statement that inserts 1 row */
    sqlite3_stmt *groups[TABLES_MOST];  /* for each table in result_tables: statement that inserts GROUP rows */
};

static bool fail(const Store *store, GError **error) { return database_fail(store->db, store->path, error); }

/* Runs SQL statements.  `format` is like that of printf(), but %Q inserts a text in SQL quotes. */
static bool exec(const Store *store, GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    char *sql = sqlite3_vmprintf(format, args);
    va_end(args);
    bool done = database_exec(store->db, store->path, sql, error);
    sqlite3_free(sql);
    return done;
}

void store_free(Store *store)
{
    if (!store) return;
    for (guint i = 0; i < TABLES_MOST; i++) {
        sqlite3_finalize(store->one[i]);
        sqlite3_finalize(store->groups[i]);
    }
    sqlite3_close(store->db);
    if (store->directory >= 0) close(store->directory);
    g_free(store->path);
    g_free(store->set);
    g_free(store->earlier);
    g_free(store);
}

static bool refuse(const Store *store, int code, const char *why, GError **error)
{
    return error_set(error, code, "%s: %s", store->path, why);
}

/* Locks the directory, so that two experiments cannot use it at the same time.  If the file system has no flock(),
 * the directory stays unlocked, and only the lock of the database keeps other experiments out. */
static bool lock_directory(Store *store, const char *directory, GError **error)
{
    store->directory = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (store->directory < 0 || flock(store->directory, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return true;
    return refuse(store, SIM_ERROR_RESULT,
                  "in use by another program; wait until it ends, or choose another directory with -o",
                  error);
}

/* Opens and locks the database, and sets *tables to the number of its tables.  Waits for programs that still read it.
 * The exclusive lock also lets SQLite work on network file systems, because then it needs no shared memory. */
static bool lock(Store *store, int64_t *tables, GError **error)
{
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX;
    if (sqlite3_open_v2(store->path, &store->db, flags, NULL) != SQLITE_OK)
        return fail(store, error);
    if (sqlite3_db_readonly(store->db, "main") == 1)
        return refuse(store, SIM_ERROR_FILE, "is read-only; choose another directory with -o", error);
    sqlite3_busy_timeout(store->db, READERS_MS);
    int64_t application;
    if (!exec(store, error, "PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT") ||
        !database_number(store->db, store->path, "PRAGMA application_id", &application, error) ||
        !database_number(store->db, store->path, "SELECT count(*) FROM sqlite_master", tables, error))
        return false;
    if (!*tables || application == DATABASE_APPLICATION) return true;
    return refuse(store, SIM_ERROR_RESULT,
                  "is a database of another program; move it away, or choose another directory with -o", error);
}

/* Deletes all tables.  Keeps the file itself, because this program has locked it. */
static bool reset(Store *store, GError **error)
{
    sqlite3_db_config(store->db, SQLITE_DBCONFIG_RESET_DATABASE, 1, NULL);
    bool done = exec(store, error, "VACUUM");
    sqlite3_db_config(store->db, SQLITE_DBCONFIG_RESET_DATABASE, 0, NULL);
    return done;
}

static bool put_all_meta(Store *store, const Plan *plan, const char *set, GError **error)
{
    g_autofree char *seed = g_strdup_printf("%" G_GUINT64_FORMAT, plan->seed), *libraries = version_libraries();
    const char *const rows[][2] = {
        { "scenario", plan->text }, { "hash", plan->hash }, { "inputs", plan->inputs }, { "overrides", set },
        { "path", plan->path }, { "stem", plan->stem }, { "title", plan->title }, { "seed", seed },
        { "details", plan->stores_deliveries ? "replications" : "figures" },
        { "version", BANYAN_VERSION }, { "schema", G_STRINGIFY(BANYAN_SCHEMA) }, { "libraries", libraries },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        if (!exec(store, error, "REPLACE INTO meta VALUES(%Q, %Q)", rows[i][0], rows[i][1])) return false;
    return true;
}

/* True if new runs can be added to the stored ones, because the settings and input files are equal. */
static bool fits(const Store *store, const Plan *plan, const char *set, GError **error)
{
    static const char fix[] = "use --fresh to delete the old results, or -o DIR to keep both";
    g_autofree char *hash = database_meta(store->db, "hash"), *text = database_meta(store->db, "scenario");
    g_autofree char *old_set = database_meta(store->db, "overrides"), *inputs = database_meta(store->db, "inputs");
    g_autofree char *version = database_meta(store->db, "version");
    bool keys_only = g_strcmp0(version, "0.1.0") == 0;          /* this version did not record the input files */
    if (!hash || !text || !old_set || !version || (!inputs && !keys_only))
        return refuse(store, SIM_ERROR_RESULT, "is damaged: rows missing in table meta; move it away", error);
    if (g_strcmp0(hash, keys_only ? plan->hash_of_keys : plan->hash) == 0) return true;
    g_autofree char *settings = settings_difference(text, old_set, plan->text, set);
    g_autofree char *files = settings_changed_files(inputs ? inputs : plan->inputs, plan->inputs);
    g_autofree char *why = g_strdup_printf("has results of other %s:\n%s%s%s",
                                           *settings ? "settings (- earlier, + now)" : "input files",
                                           settings, files, fix);
    return refuse(store, SIM_ERROR_RESULT, why, error);
}

static bool prepare_insert(const Store *store, const ResultTable *table, guint count, sqlite3_stmt **statement,
                           GError **error)
{
    g_autoptr(GString) sql = g_string_new("INSERT INTO ");
    g_string_append(sql, table->name);
    for (guint i = 0; i < count; i++) {
        g_string_append(sql, i ? "), (?" : " VALUES(?");
        for (const Column *column = table->columns; column->name; column++) g_string_append(sql, ", ?");
        if (schema_numbers_rows(table)) g_string_append(sql, ", ?");
    }
    g_string_append_c(sql, ')');
    return sqlite3_prepare_v2(store->db, sql->str, -1, statement, NULL) == SQLITE_OK || fail(store, error);
}

/* Prepares the INSERT statements.  Also creates a trigger: deleting a run deletes its rows in all other tables. */
static bool prepare_rows(Store *store, GError **error)
{
    for (guint i = 0; result_tables[i].name; i++) {
        g_assert(i < TABLES_MOST);
        if (!prepare_insert(store, &result_tables[i], 1, &store->one[i], error) ||
            !prepare_insert(store, &result_tables[i], GROUP, &store->groups[i], error)) return false;
    }
    g_autoptr(GString) sql = g_string_new("CREATE TEMP TRIGGER forget AFTER DELETE ON main.run BEGIN ");
    for (guint i = 0; schema_run_tables[i]; i++)
        g_string_append_printf(sql, "DELETE FROM %s WHERE run = OLD.id;", schema_run_tables[i]);
    return exec(store, error, "%s END", sql->str);
}

static bool begin_writing(const Store *store, GError **error)
{
    return exec(store, error, "PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; BEGIN IMMEDIATE");
}

static bool end_preparing(Store *store, GError **error)
{
    return put_all_meta(store, store->plan, store->set, error) && exec(store, error, "COMMIT") &&
           prepare_rows(store, error);
}

static bool prepare(Store *store, const Plan *plan, const char *set, bool fresh, GError **error)
{
    int64_t tables, finished = 0;
    if (!lock(store, &tables, error)) return false;
    if (tables && !fresh && !database_is_known(store->db, store->path, error)) return false;
    static const char any[] = "SELECT EXISTS (SELECT 1 FROM run WHERE status = 'done')";
    /* If all earlier runs failed, delete them, because the scenario was probably corrected. */
    if (tables && !fresh && database_number(store->db, store->path, any, &finished, NULL))
        fresh = !finished;
    if (tables && fresh && !reset(store, error)) return false;
    if (!tables || fresh)
        return begin_writing(store, error) && schema_create(store->db, store->path, error) &&
               end_preparing(store, error);
    int64_t schema;
    if (!fits(store, plan, set, error) ||
        !database_number(store->db, store->path, "PRAGMA user_version", &schema, error)) return false;
    store->earlier = database_meta(store->db, "version");
    if (schema == BANYAN_SCHEMA && strcmp(store->earlier, BANYAN_VERSION) == 0) return store_take_over(store, error);
    /* The file keeps its version.  Only [plot], [expect] or the like can have changed. */
    g_autofree char *text = database_meta(store->db, "scenario");
    return strcmp(text, plan->text) == 0 ||
           exec(store, error, "REPLACE INTO meta VALUES('scenario', %Q), ('title', %Q)", plan->text, plan->title);
}

const char *store_earlier(const Store *store) { return store->earlier; }

bool store_take_over(Store *store, GError **error)
{
    g_autofree char *earlier = g_steal_pointer(&store->earlier);
    if (!begin_writing(store, error) || !upgrade_file(store->db, store->path, error)) return false;
    /* 0.1.0 recorded the data for figures in replication 0. */
    if (strcmp(earlier, BANYAN_VERSION) != 0 &&
        !exec(store, error, "INSERT OR IGNORE INTO origin SELECT id, %Q FROM run;"
              "INSERT OR IGNORE INTO meta SELECT 'drawn', '0' FROM run WHERE replication = 0 AND %Q = '0.1.0' LIMIT 1",
              earlier, earlier)) return false;
    return end_preparing(store, error);
}

bool store_is_mixed(const Store *store)
{
    int64_t mixed = 0;
    return database_number(store->db, store->path, "SELECT EXISTS (SELECT 1 FROM origin)", &mixed, NULL) && mixed;
}

RunResult *store_metrics(Store *store, uint64_t id, GError **error)
{
    g_autoptr(sqlite3_stmt) row = NULL;
    g_autoptr(RunResult) result = result_new();
    sqlite3_prepare_v2(store->db, "SELECT name, value FROM metric WHERE run = ? AND name NOT NULL", -1, &row, NULL);
    sqlite3_bind_int64(row, 1, (int64_t)id);
    int code;
    while ((code = sqlite3_step(row)) == SQLITE_ROW) {
        MetricRow metric = { result_text(result, (const char *)sqlite3_column_text(row, 0)), NAN, NAN, NAN };
        if (sqlite3_column_type(row, 1) != SQLITE_NULL) metric.value = sqlite3_column_double(row, 1);
        g_array_append_val(result->metrics, metric);
    }
    return code == SQLITE_DONE ? g_steal_pointer(&result) : (fail(store, error), NULL);
}

Store *store_open(const char *directory, const Plan *plan, const char *const *overrides, bool fresh, GError **error)
{
    if (!database_make_directory(directory, error)) return NULL;
    Store *store = g_new0(Store, 1);
    store->plan = plan;
    store->set = overrides ? g_strjoinv("\n", (char **)overrides) : g_strdup("");
    store->path = g_build_filename(directory, "results.db", NULL);
    if (lock_directory(store, directory, error) && prepare(store, plan, store->set, fresh, error)) return store;
    store_free(store);
    return NULL;
}

/* Sets one parameter of a statement.  SQLite stores NaN as NULL. */
static void bind_cell(sqlite3_stmt *statement, int position, ColumnType type, const void *cell)
{
    switch (type) {
    case COLUMN_TEXT: sqlite3_bind_text(statement, position, *(const ResultTEXT *)cell, -1, SQLITE_STATIC); break;
    case COLUMN_REAL: sqlite3_bind_double(statement, position, *(const ResultREAL *)cell); break;
    case COLUMN_WHOLE: sqlite3_bind_int64(statement, position, (int64_t)*(const ResultWHOLE *)cell); break;
    case COLUMN_COUNT: sqlite3_bind_int64(statement, position, *(const ResultCOUNT *)cell); break;
    case COLUMN_NODE: {
        NodeId node = *(const ResultNODE *)cell;
        if (node == NODE_NONE) sqlite3_bind_null(statement, position);
        else sqlite3_bind_int64(statement, position, node);
        break;
    }
    case COLUMN_TIME: {
        SimTime time = *(const ResultTIME *)cell;
        sqlite3_bind_double(statement, position, time < 0 ? NAN : (double)time / 1e9);
        break;
    }
    }
}

/* Stores `count` rows of one table; `count` must be 1 or GROUP.  `number` is that of the first row in its run. */
static bool put_rows(Store *store, guint table, uint64_t run, const void *first, guint count, guint number)
{
    sqlite3_stmt *statement = count == 1 ? store->one[table] : store->groups[table];
    int position = 1;
    for (guint i = 0; i < count; i++) {
        const char *row = (const char *)first + i * result_tables[table].row_size;
        sqlite3_bind_int64(statement, position++, (int64_t)run);
        for (const Column *column = result_tables[table].columns; column->name; column++)
            bind_cell(statement, position++, column->type, row + column->offset);
        if (schema_numbers_rows(&result_tables[table])) sqlite3_bind_int64(statement, position++, number + i);
    }
    sqlite3_step(statement);
    return sqlite3_reset(statement) == SQLITE_OK;
}

static bool put_tables(Store *store, uint64_t run, const RunResult *result)
{
    double speed = result->wall_s > 0 ? (double)result->event_count / result->wall_s : NAN;
    for (guint i = 0; result_tables[i].name; i++) {
        const GArray *array = result_array(result, &result_tables[i]);
        for (guint r = 0, count; r < array->len; r += count) {
            count = array->len - r < GROUP ? 1 : GROUP;
            if (!put_rows(store, i, run, array->data + r * result_tables[i].row_size, count, r + 1)) return false;
        }
    }
    /* Table number 0 is `metric`.  Add the time and the speed of the run to it. */
    return put_rows(store, 0, run, &(MetricRow){ "wall_s", result->wall_s, NAN, NAN }, 1, 0) &&
           put_rows(store, 0, run, &(MetricRow){ "events_per_s", speed, NAN, NAN }, 1, 0);
}

/* Begins a transaction and replaces the row of a run in the table `run`.  `values` are its status, number of events and
 * duration, in SQL syntax. */
static bool begin(const Store *store, const RunKey *key, const char *values, GError **error)
{
    return exec(store, error, "BEGIN IMMEDIATE; DELETE FROM run WHERE id = %lld;"
                "INSERT INTO run VALUES(%lld, %Q, %Q, %u, %lld, %s)", key->id, key->id, key->variant, key->point,
                key->replication, key->seed, values);
}

/* Ends a transaction: commits if `ok`, else removes its changes. */
static bool end(const Store *store, bool ok, GError **error)
{
    if (ok && exec(store, error, "COMMIT")) return true;
    exec(store, NULL, "ROLLBACK");
    return false;
}

bool store_put(Store *store, const RunKey *key, const RunResult *result, GError **error)
{
    g_autofree char *wall_s = format_number(result->wall_s);
    g_autofree char *values = g_strdup_printf("'done', %" G_GUINT64_FORMAT ", %s", result->event_count, wall_s);
    bool ok = begin(store, key, values, error) && (put_tables(store, key->id, result) || fail(store, error));
    return end(store, ok, error);
}

bool store_fail(Store *store, const RunKey *key, const char *why, GError **error)
{
    bool ok = begin(store, key, "'failed', NULL, NULL", error) &&
              exec(store, error, "INSERT INTO problem VALUES(%lld, %Q)", key->id, why);
    return end(store, ok, error);
}

bool store_forget_after(Store *store, const RunKey *key, uint32_t last, GError **error)
{
    return exec(store, error, "DELETE FROM run WHERE variant = %Q AND point = %Q AND replication > %u", key->variant,
                key->point, last);
}

bool store_forget_details(Store *store, uint64_t id, GError **error)
{
    bool ok = exec(store, error, "BEGIN IMMEDIATE");
    for (guint i = 0; ok && schema_detail_tables[i]; i++)
        ok = exec(store, error, "DELETE FROM %s WHERE run = %lld", schema_detail_tables[i], id);
    return end(store, ok, error);
}

bool store_finished(Store *store, const char *metric, void (*visit)(void *data, uint64_t id, double value), void *data,
                    GError **error)
{
    static const char sql[] = "SELECT id, value FROM run LEFT JOIN metric ON metric.run = run.id AND metric.name = ? "
                              "WHERE status = 'done' ORDER BY id";
    g_autoptr(sqlite3_stmt) row = NULL;
    if (sqlite3_prepare_v2(store->db, sql, -1, &row, NULL) != SQLITE_OK) return fail(store, error);
    sqlite3_bind_text(row, 1, metric, -1, SQLITE_STATIC);
    int code;
    while ((code = sqlite3_step(row)) == SQLITE_ROW) {
        bool known = sqlite3_column_type(row, 1) != SQLITE_NULL;
        visit(data, (uint64_t)sqlite3_column_int64(row, 0), known ? sqlite3_column_double(row, 1) : NAN);
    }
    return code == SQLITE_DONE || fail(store, error);
}

bool store_typical(Store *store, uint32_t first, uint64_t replications, uint64_t groups, uint32_t *found,
                   GError **error)
{
    int64_t replication;
    g_autofree char *sql = g_strdup_printf(
        "SELECT ifnull((SELECT replication FROM ("
        "  SELECT replication, value - avg(value) OVER (PARTITION BY variant, point) AS distance"
        "  FROM run LEFT JOIN metric ON metric.run = run.id AND name = 'delivery_ratio'"
        "  WHERE status = 'done' AND replication >= %u AND replication < %" G_GUINT64_FORMAT ") "
        "GROUP BY replication HAVING count(*) = %" G_GUINT64_FORMAT
        " ORDER BY total(distance * distance), replication LIMIT 1), %u)",
        first, first + replications, groups, UINT32_MAX);
    if (!database_number(store->db, store->path, sql, &replication, error)) return false;
    *found = (uint32_t)replication;
    return true;
}

uint32_t store_drawn(const Store *store)
{
    g_autofree char *text = database_meta(store->db, "drawn");
    uint64_t replication;
    if (!text || !parse_count(text, &replication, NULL)) return UINT32_MAX;
    return (uint32_t)MIN(replication, UINT32_MAX);
}

bool store_set_drawn(Store *store, uint32_t replication, GError **error)
{
    return exec(store, error, "REPLACE INTO meta VALUES('drawn', '%u')", replication);
}

bool store_set_meta(const char *directory, const char *key, const char *value, GError **error)
{
    g_autoptr(Store) store = g_new0(Store, 1);
    store->path = g_build_filename(directory, "results.db", NULL);
    if (!lock_directory(store, directory, error)) return false;
    if (sqlite3_open_v2(store->path, &store->db, SQLITE_OPEN_READWRITE, NULL) != SQLITE_OK) return fail(store, error);
    return exec(store, error, "REPLACE INTO meta VALUES(%Q, %Q)", key, value);
}
