/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/store.h"

#include <signal.h>
#include <sqlite3.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/database/database.h"
#include "experiment/update/text_inputs.h"
#include "../experiment/synthetic.h"

typedef struct { char *directory, *file; Plan *plan; } Place;

static void set_up(Place *place, gconstpointer unused)
{
    (void)unused;
    place->directory = synthetic_directory();
    place->file = g_build_filename(place->directory, "results.db", NULL);
    place->plan = synthetic_plan(false);
}

static void tear_down(Place *place, gconstpointer unused)
{
    (void)unused;
    synthetic_plan_free(place->plan);
    g_free(place->file);
    synthetic_remove(place->directory);
}

static Store *open_store(Place *place, bool fresh)
{
    g_autoptr(GError) error = NULL;
    Store *store = store_open(place->directory, place->plan, &(StoreOptions){ .fresh = fresh }, &error);
    g_assert_no_error(error);
    return store;
}

static RunKey key_of(uint64_t id)
{
    return (RunKey){ id, id % 2 ? "tree" : "mesh", "{}", (uint32_t)(id - 1) / 2, UINT64_MAX - id };
}

static void put(Store *store, uint64_t id)
{
    g_autoptr(RunResult) result = synthetic_result(id);
    g_autoptr(GError) error = NULL;
    RunKey key = key_of(id);
    store_put(store, &key, result, &error);
    g_assert_no_error(error);
}

/* The rows of a query, one per line, with | between columns. */
static char *query(Place *place, const char *sql)
{
    g_autoptr(GError) error = NULL;
    sqlite3 *db = database_read(place->directory, &error);
    g_assert_no_error(error);
    sqlite3_stmt *statement;
    g_assert_cmpint(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), ==, SQLITE_OK);
    GString *out = g_string_new("");
    while (sqlite3_step(statement) == SQLITE_ROW) {
        if (out->len) g_string_append_c(out, '\n');
        for (int i = 0; i < sqlite3_column_count(statement); i++) {
            const char *text = (const char *)sqlite3_column_text(statement, i);
            g_string_append_printf(out, "%s%s", i ? "|" : "", text ? text : "NULL");
        }
    }
    sqlite3_finalize(statement);
    sqlite3_close(db);
    return g_string_free(out, FALSE);
}

static void answers(Place *place, const char *sql, const char *expected)
{
    g_autofree char *got = query(place, sql);
    g_test_message("%s", sql);
    g_assert_cmpstr(got, ==, expected);
}

static void a_stored_run_is_read_back_unchanged(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    put(store, 1);
    store_free(store);
    answers(place, "SELECT id, variant, point, replication, printf('%u', seed), status, events, wall_s FROM run",
            "1|tree|{}|0|18446744073709551614|done|1001|0.125");
    answers(place, "SELECT count(*) FROM delivery", "20");
    answers(place, "SELECT count(*), min(source), max(source), sum(size) FROM publication", "4|30|33|4000");
    answers(place, "SELECT group_concat(rowid || fate), count(ended_s), count(label) FROM packet", "1arrived,2lost,3under-way|2|1");
    answers(place, "SELECT event, process, message FROM step", "rpc.retransmit|NULL|30064771072");
    answers(place, "SELECT name, x, y FROM node ORDER BY node", "Wien, \"Nord\"\n|1.5|NULL\nNULL|NULL|NULL");
    answers(place, "SELECT * FROM main.event", "1|5.25|third|crash|7|NULL");
    answers(place, "SELECT * FROM link", "1|3|4|12.5");
    answers(place, "SELECT high FROM histogram", "9000000000000");
    answers(place, "SELECT published_s FROM delivery WHERE node = 3", "5.0e-09");
    answers(place, "SELECT name FROM metric ORDER BY rowid",
            "delivery_ratio\nlatency_mean_ms\nevents\nwall_s\nevents_per_s");
    answers(place, "SELECT value, numerator FROM metric WHERE name = 'events_per_s'", "8008.0|NULL");
    answers(place, "SELECT key FROM meta ORDER BY key",
            "details\nfallbacks\nhash\ninputs\nlibraries\noverrides\npath\nphrases\nplugins\nscenario\nschema\n"
            "seed\nstem\ntitle\nversion");
    answers(place, "SELECT value FROM meta WHERE key = 'scenario'", "[gossip]\nfanout = 4\n");
    answers(place, "PRAGMA journal_mode", "delete");
    answers(place, "SELECT value LIKE '%sqlite 3.%' AND value LIKE '%igraph %' FROM meta WHERE key = 'libraries'", "1");
}

static void tables_have_the_documented_columns(Place *place, gconstpointer unused)
{
    (void)unused;
    store_free(open_store(place, false));
    static const struct { const char *table, *columns; } rows[] = {
        { "meta", "key,value" },
        { "run", "id,variant,point,replication,seed,status,events,wall_s" },
        { "metric", "run,name,value,numerator,denominator" },
        { "histogram", "run,name,low,high,count" },
        { "series", "run,name,time_s,value" },
        { "event", "run,time_s,failure,kind,node,other" },
        { "node", "run,node,name,x,y,number" },
        { "link", "run,a,b,latency_ms" },
        { "packet", "run,model,kind,label,sender,receiver,bytes,fate,sent_s,ended_s,number" },
        { "step", "run,time_s,event,node,process,object,message,number,reason" },
        { "publication", "run,workload,publication,source,published_s,size,expected,delivered,payload_messages,control_messages,duplicates" },
        { "delivery", "run,workload,publication,node,sender,published_s,delivered_s,hops" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *sql = g_strdup_printf("SELECT group_concat(name) FROM pragma_table_info('%s', 'main')", rows[i].table);
        answers(place, sql, rows[i].columns);
    }
}

typedef struct { uint64_t ids[8]; double ratios[8]; unsigned count; } Seen;

static void add_seen(void *data, uint64_t id, double ratio)
{
    Seen *seen = data;
    seen->ids[seen->count] = id;
    seen->ratios[seen->count++] = ratio;
}

static void equal_settings_add_to_the_results(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    put(store, 2);
    put(store, 1);
    store_free(store);
    place->plan->replications = 50;             /* the number of replications and the title do not change a run */
    g_free(place->plan->title);
    place->plan->title = g_strdup("'); DROP TABLE run; --");
    store = open_store(place, false);
    Seen seen = { 0 };
    g_assert_true(store_finished(store, "delivery_ratio", add_seen, &seen, NULL));
    g_assert_cmpuint(seen.count, ==, 2);
    g_assert_cmpuint(seen.ids[0], ==, 1);
    g_autoptr(RunResult) first = synthetic_result(1);
    g_assert_cmpfloat(seen.ratios[0], ==, g_array_index(first->metrics, MetricRow, 0).value);
    store_free(store);
    answers(place, "SELECT value FROM meta WHERE key = 'title'", "'); DROP TABLE run; --");
    answers(place, "SELECT count(*) FROM run", "2");
}

static void refused(Place *place, const char *const *set, int code, const char *part)
{
    g_autoptr(GError) error = NULL;
    g_assert_null(store_open(place->directory, place->plan, &(StoreOptions){ .overrides = set }, &error));
    g_test_message("%s", error->message);
    g_assert_error(error, SIM_ERROR, code);
    g_assert_nonnull(strstr(error->message, part));
}

static void results_of_another_file_are_refused(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    put(store, 1);
    store_free(store);
    g_free(place->plan->path), g_free(place->plan->hash);
    place->plan->path = g_strdup("/another.ini");
    place->plan->hash = g_strdup("bbbb");
    refused(place, NULL, SIM_ERROR_RESULT, "another scenario file");
    answers(place, "SELECT count(*) FROM run", "1");
    store = open_store(place, true);                /* --fresh */
    store_free(store);
    answers(place, "SELECT count(*) FROM run", "0");
}

static void another_version_is_refused(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    put(store, 1);
    store_free(store);
    sqlite3 *db;
    sqlite3_open(place->file, &db);
    sqlite3_exec(db, "PRAGMA user_version = 2; UPDATE meta SET value = '0.0.9' WHERE key = 'version'", NULL, NULL, NULL);
    sqlite3_close(db);
    refused(place, NULL, SIM_ERROR_RESULT, "written by another version of banyan (0.0.9, schema 2");
    g_autoptr(GError) error = NULL;
    g_assert_null(database_read(place->directory, &error));
    g_assert_nonnull(strstr(error->message, "written by another version of banyan (0.0.9, schema 2"));
    sqlite3_open(place->file, &db);
    sqlite3_exec(db, "UPDATE meta SET value = char(27) || '[2J' WHERE key = 'version'", NULL, NULL, NULL);
    sqlite3_close(db);
    refused(place, NULL, SIM_ERROR_RESULT, "written by another version of banyan (\\x1b[2J, schema 2");
}

static void a_file_that_is_not_a_database_is_refused(Place *place, gconstpointer unused)
{
    (void)unused;
    g_assert_true(g_file_set_contents(place->file, "just some text, long enough to have been a header of SQLite, "
                                      "which takes a hundred bytes and begins otherwise", -1, NULL));
    g_autofree char *before = NULL, *after = NULL;
    g_assert_true(g_file_get_contents(place->file, &before, NULL, NULL));
    refused(place, NULL, SIM_ERROR_RESULT, "not a database");
    g_autoptr(GError) error = NULL;
    g_assert_null(store_open(place->directory, place->plan, &(StoreOptions){ .fresh = true }, &error));        /* --fresh */
    g_assert_error(error, SIM_ERROR, SIM_ERROR_RESULT);
    g_assert_true(g_file_get_contents(place->file, &after, NULL, NULL));
    g_assert_cmpstr(before, ==, after);
}

static void a_database_of_another_program_is_not_changed(Place *place, gconstpointer unused)
{
    (void)unused;
    sqlite3 *db;
    sqlite3_open(place->file, &db);
    sqlite3_exec(db, "CREATE TABLE bank(account)", NULL, NULL, NULL);
    sqlite3_close(db);
    g_autofree char *before = NULL, *after = NULL;
    gsize size, size_after;
    g_assert_true(g_file_get_contents(place->file, &before, &size, NULL));
    refused(place, NULL, SIM_ERROR_RESULT, "another program");
    g_autoptr(GError) error = NULL;
    g_assert_null(store_open(place->directory, place->plan, &(StoreOptions){ .fresh = true }, &error));        /* --fresh */
    g_assert_error(error, SIM_ERROR, SIM_ERROR_RESULT);
    g_assert_true(g_file_get_contents(place->file, &after, &size_after, NULL));
    g_assert_cmpmem(before, size, after, size_after);
}

static void a_store_in_use_is_refused_even_with_fresh(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    pid_t child = fork();               /* locks belong to a process */
    if (child == 0) {
        for (int fresh = 0; fresh < 2; fresh++) {
            GError *error = NULL;
            if (store_open(place->directory, place->plan, &(StoreOptions){ .fresh = fresh }, &error)) _exit(1);
            if (!g_error_matches(error, SIM_ERROR, SIM_ERROR_RESULT)) _exit(2);
            if (!strstr(error->message, "in use by another program")) _exit(3);
        }
        GError *error = NULL;
        _exit(database_read(place->directory, &error) ? 0 : 4);         /* readers are welcome */
    }
    int status;
    waitpid(child, &status, 0);
    g_assert_cmpint(status, ==, 0);
    put(store, 1);
    store_free(store);
}

static void a_full_disk_keeps_finished_runs(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    put(store, 1);
    g_assert_true(store_commit(store, NULL));
    g_autofree char *log = g_strconcat(place->file, "-wal", NULL);
    GStatBuf about;
    struct rlimit before;
    g_assert_cmpint(g_stat(log, &about), ==, 0);
    signal(SIGXFSZ, SIG_IGN);
    getrlimit(RLIMIT_FSIZE, &before);
    setrlimit(RLIMIT_FSIZE, &(struct rlimit){ (rlim_t)about.st_size + 100000, before.rlim_max });
    RunKey key = key_of(2);
    g_autoptr(RunResult) result = synthetic_result(2);
    for (uint32_t i = 0; i < 40000; i++) {
        DeliveryRow row = { .workload = "news", .node = i, .sender = 0, .delivered = i, .hops = 1 };
        g_array_append_val(result->deliveries, row);
    }
    g_autoptr(GError) error = NULL;
    g_assert_false(store_put(store, &key, result, &error) && store_commit(store, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_MACHINE);
    g_assert_cmpint(sim_error_status(error), ==, 1);
    store_free(store);
    setrlimit(RLIMIT_FSIZE, &before);
    answers(place, "SELECT group_concat(id) FROM run", "1");
    answers(place, "SELECT count(*) FROM delivery WHERE run = 2", "0");
    answers(place, "PRAGMA integrity_check", "ok");
}

static void an_impossible_directory_is_an_error(Place *place, gconstpointer unused)
{
    (void)unused;
    g_assert_true(g_file_set_contents(place->file, "", 0, NULL));
    g_autoptr(GError) error = NULL;
    g_assert_null(store_open(place->file, place->plan, &(StoreOptions){ 0 }, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_clear_error(&error);
    g_assert_null(store_open("/proc/no/such", place->plan, &(StoreOptions){ 0 }, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_clear_error(&error);
    g_assert_null(database_read("/no/such/place", &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
}

static void a_failed_run_is_stored_and_replaced_later(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    RunKey key = key_of(1);
    g_assert_true(store_fail(store, &key, "its process was killed", NULL));
    Seen seen = { 0 };
    g_assert_true(store_finished(store, "delivery_ratio", add_seen, &seen, NULL));
    g_assert_cmpuint(seen.count, ==, 0);
    store_free(store);
    answers(place, "SELECT run, variant, seed, message FROM failed",
            "1|tree|18446744073709551614|its process was killed");
    store = open_store(place, false);
    put(store, 1);
    put(store, 1);
    store_free(store);
    answers(place, "SELECT count(*) FROM problem", "0");
    answers(place, "SELECT count(*), (SELECT count(*) FROM delivery) FROM run", "1|20");
}

/* After a mistake in the scenario, all runs may fail. */
static void failed_runs_do_not_block_a_corrected_scenario(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    RunKey key = key_of(1);
    g_assert_true(store_fail(store, &key, "the links have no 'delya'", NULL));
    store_free(store);
    g_free(place->plan->hash);
    place->plan->hash = g_strdup("bbbb");
    store = open_store(place, false);
    put(store, 1);
    store_free(store);
    answers(place, "SELECT value, (SELECT count(*) FROM problem) FROM meta WHERE key = 'hash'", "bbbb|0");
}

/* Keeps the store until all processes have closed the pipe `tried`. */
static int open_fresh(Place *place, const int tried[2])
{
    GError *error = NULL;
    Store *store = store_open(place->directory, place->plan, &(StoreOptions){ .fresh = true }, &error);
    if (!store) return strstr(error->message, "in use by another program") ? 2 : 1;
    put(store, 1);
    close(tried[1]);
    if (read(tried[0], &(char){ 0 }, 1) != 0) return 1;
    store_free(store);
    return 0;
}

static void one_of_two_programs_with_fresh_wins(Place *place, gconstpointer unused)
{
    (void)unused;
    for (int round = 0; round < 5; round++) {
        int status, outcomes[3] = { 0 }, tried[2];
        g_assert_cmpint(pipe(tried), ==, 0);
        for (int i = 0; i < 2; i++)
            if (fork() == 0) _exit(open_fresh(place, tried));
        close(tried[0]), close(tried[1]);
        for (int i = 0; i < 2; i++) {
            wait(&status);
            g_assert_true(WIFEXITED(status) && WEXITSTATUS(status) < 3);
            outcomes[WEXITSTATUS(status)]++;
        }
        g_assert_cmpint(outcomes[0], ==, 1);
        g_assert_cmpint(outcomes[2], ==, 1);
        answers(place, "SELECT count(*) FROM run", "1");
    }
}

/* Reads again and again while another process opens the database and stores runs. */
static void readers_do_not_disturb_a_run(Place *place, gconstpointer unused)
{
    (void)unused;
    store_free(open_store(place, false));
    pid_t writer = fork();
    if (writer == 0) {
        for (uint64_t id = 1; id <= 40; id++) {
            Store *store = store_open(place->directory, place->plan, &(StoreOptions){ 0 }, NULL);
            RunKey key = key_of(id);
            g_autoptr(RunResult) result = synthetic_result(id);
            if (!store || !store_put(store, &key, result, NULL)) _exit(1);
            store_free(store);
        }
        _exit(0);
    }
    int status, reads = 0;
    while (waitpid(writer, &status, WNOHANG) == 0) {
        sqlite3 *db = database_read(place->directory, NULL);
        int64_t runs = 0;
        if (db && database_number(db, "", "SELECT count(*) FROM metric, delivery", &runs, NULL)) reads++;
        sqlite3_close(db);
    }
    g_assert_cmpint(status, ==, 0);
    g_assert_cmpint(reads, >, 0);
    answers(place, "SELECT count(*) FROM run", "40");
}

static void a_run_is_removed_completely(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    for (uint64_t id = 1; id <= 6; id++) put(store, id);
    g_assert_true(store_forget(store, 5, NULL));
    store_free(store);
    answers(place, "SELECT group_concat(id) FROM run", "1,2,3,4,6");
    answers(place, "SELECT group_concat(DISTINCT run), count(*) FROM delivery", "1,2,3,4,6|100");
    answers(place, "SELECT count(*) FROM metric WHERE run = 5", "0");
}

static void views_answer_common_questions(Place *place, gconstpointer unused)
{
    (void)unused;
    Store *store = open_store(place, false);
    for (uint64_t id = 1; id <= 4; id++) put(store, id);
    store_free(store);
    answers(place, "SELECT variant, n, round(mean - pooled, 9) FROM summary WHERE metric = 'delivery_ratio'",
            "tree|2|0.0\nmesh|2|0.0");
    answers(place, "SELECT count(*), round(sum(difference), 9) FROM paired WHERE metric = 'delivery_ratio'", "4|0.0");
    answers(place, "SELECT count(*) FROM latency WHERE variant = 'mesh' AND latency_ms > 0", "40");
    answers(place, "SELECT count(*) FROM outcome WHERE metric = 'events' AND value >= 1001", "4");
    answers(place, "SELECT count(*) FROM failed", "0");
}

static void results_in_a_read_only_directory_can_be_read(Place *place, gconstpointer unused)
{
    (void)unused;
    if (geteuid() == 0) {
        g_test_skip("root may write everywhere");
        return;
    }
    Store *store = open_store(place, false);
    put(store, 1);
    store_free(store);
    g_chmod(place->file, 0444);
    g_chmod(place->directory, 0555);
    answers(place, "SELECT count(*) FROM run", "1");
    g_autoptr(GError) error = NULL;
    g_assert_null(store_open(place->directory, place->plan, &(StoreOptions){ 0 }, &error));
    g_assert_error(error, SIM_ERROR, SIM_ERROR_FILE);
    g_chmod(place->directory, 0755);
}

static void joined_inputs_keep_the_first_checksum(void)
{
    g_autofree char *joined = text_inputs_join("11 b.txt", "22 a.txt\n33 b.txt");
    g_assert_cmpstr(g_strchomp(joined), ==, "22 a.txt\n11 b.txt");
}

#define CASE(name) g_test_add("/store/" #name, Place, NULL, set_up, name, tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(a_stored_run_is_read_back_unchanged);
    CASE(tables_have_the_documented_columns);
    CASE(equal_settings_add_to_the_results);
    CASE(results_of_another_file_are_refused);
    CASE(another_version_is_refused);
    CASE(a_file_that_is_not_a_database_is_refused);
    CASE(a_database_of_another_program_is_not_changed);
    CASE(a_store_in_use_is_refused_even_with_fresh);
    CASE(a_full_disk_keeps_finished_runs);
    CASE(an_impossible_directory_is_an_error);
    CASE(a_failed_run_is_stored_and_replaced_later);
    CASE(failed_runs_do_not_block_a_corrected_scenario);
    CASE(one_of_two_programs_with_fresh_wins);
    CASE(readers_do_not_disturb_a_run);
    CASE(a_run_is_removed_completely);
    CASE(views_answer_common_questions);
    CASE(results_in_a_read_only_directory_can_be_read);
    g_test_add_func("/store/joined_inputs_keep_the_first_checksum", joined_inputs_keep_the_first_checksum);
    return g_test_run();
}
