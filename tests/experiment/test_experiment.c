/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/experiment.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/error.h"
#include "experiment/database/database.h"
#include "experiment/workers/progress.h"
#include "../experiment/synthetic.h"

typedef struct { Plan *plan; char *directory; Scenario *scenarios; Plan *real; } Place;

static void set_up(Place *place, gconstpointer swept)
{
    place->plan = synthetic_plan(swept != NULL);
    place->directory = synthetic_directory();
    place->real = synthetic_template();
    uint32_t groups = place->plan->variant_count * place->plan->point_count;
    place->scenarios = g_new0(Scenario, groups);
    for (uint32_t i = 0; i < groups; i++) {
        place->plan->scenarios[i] = &place->scenarios[i];
        place->scenarios[i] = *place->real->scenarios[0];
        place->scenarios[i].record.deliveries = RECORD_NONE;
        place->scenarios[i].nodes = i + 1;          /* identifies the setting in work() */
    }
}

static void tear_down(Place *place, gconstpointer unused)
{
    (void)unused;
    synthetic_plan_free(place->plan);
    synthetic_remove(place->directory);
    plan_free(place->real);
    g_free(place->scenarios);
}

/* The result depends only on the setting and the seed, as that of a run. */
static RunResult *work(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    (void)error;
    g_usleep(seed % 3 * 2000);
    RunResult *result = synthetic_result(seed % 1000 * 10 + scenario->nodes);
    GArray *const details[] = { result->nodes, result->links, result->publications, result->deliveries, result->packets, result->steps };
    for (size_t i = 0; !recording->overlay && i < G_N_ELEMENTS(details); i++) g_array_set_size(details[i], 0);
    return result;
}

static RunResult *crash_sometimes(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    if (scenario->nodes == 2 && seed == random_replication_seed(1, 1)) raise(SIGKILL);
    return work(scenario, seed, recording, error);
}

static RunResult *disconnected(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    if (scenario->nodes != 1) return work(scenario, seed, recording, error);
    g_set_error(error, SIM_ERROR, SIM_ERROR_TOPOLOGY, "the overlay is in 3 parts");
    return NULL;
}

static RunResult *never(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    (void)scenario, (void)seed, (void)recording, (void)error;
    g_assert_not_reached();
}

/* Random delivery ratios from 0.8 to 1. */
static RunResult *noisy(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    (void)recording, (void)error;
    Random random = random_stream(seed, "test/noisy", scenario->nodes);
    g_usleep(seed % 3 * 1000);
    RunResult *result = result_new();
    synthetic_metric(result, "delivery_ratio", 0.8 + 0.2 * random_unit(&random), NAN, NAN);
    return result;
}

static Experiment experiment_of(const Place *place, unsigned workers,
                                RunResult *(*what)(const Scenario *, uint64_t, const Recording *, GError **))
{
    return (Experiment){ .plan = place->plan, .directory = place->directory, .workers = workers, .work = what };
}

static Outcome run(const Experiment *experiment)
{
    Outcome outcome;
    g_autoptr(GError) error = NULL;
    bool ok = experiment_run(experiment, &outcome, &error);
    g_assert_no_error(error);
    g_assert_true(ok);
    return outcome;
}

static void append_rows(GString *out, sqlite3 *db, const char *sql)
{
    sqlite3_stmt *statement;
    g_assert_cmpint(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), ==, SQLITE_OK);
    while (sqlite3_step(statement) == SQLITE_ROW) {
        for (int i = 0; i < sqlite3_column_count(statement); i++)
            g_string_append_printf(out, "%s|", (const char *)sqlite3_column_text(statement, i));
        g_string_append_c(out, '\n');
    }
    sqlite3_finalize(statement);
}

/* All rows that must be equal for equal seeds. */
static char *everything(const char *directory)
{
    sqlite3 *db = database_read(directory, NULL);
    GString *out = g_string_new("");
    append_rows(out, db, "SELECT id, variant, point, replication, seed, status, events FROM run ORDER BY 1");
    append_rows(out, db, "SELECT * FROM main.metric WHERE name NOT IN ('wall_s', 'events_per_s') ORDER BY 1, 2, 3, 4, 5");
    append_rows(out, db, "SELECT * FROM main.histogram ORDER BY 1, 2, 3, 4, 5");
    append_rows(out, db, "SELECT * FROM main.series ORDER BY 1, 2, 3, 4");
    append_rows(out, db, "SELECT * FROM delivery ORDER BY 1, 2, 3, 4, 5, 6, 7");
    append_rows(out, db, "SELECT * FROM link ORDER BY 1, 2, 3, 4");
    append_rows(out, db, "SELECT * FROM node ORDER BY 1, 2, 3, 4, 5");
    append_rows(out, db, "SELECT * FROM main.event ORDER BY 1, 2, 3, 4, 5, 6");
    sqlite3_close(db);
    return g_string_free(out, FALSE);
}

static char *answer(const Place *place, const char *sql)
{
    sqlite3 *db = database_read(place->directory, NULL);
    GString *out = g_string_new("");
    append_rows(out, db, sql);
    sqlite3_close(db);
    return g_string_free(out, FALSE);
}

static void new_directory(Place *place)
{
    synthetic_remove(place->directory);
    place->directory = synthetic_directory();
}

static void results_do_not_depend_on_the_number_of_workers(Place *place, gconstpointer unused)
{
    (void)unused;
    g_autofree char *first = NULL;
    for (unsigned workers = 1; workers <= 3; workers++) {
        new_directory(place);
        Experiment experiment = experiment_of(place, workers, work);
        Outcome outcome = run(&experiment);
        g_assert_cmpuint(outcome.runs, ==, 12);
        g_autofree char *rows = everything(place->directory);
        if (first) g_assert_cmpstr(rows, ==, first);
        else first = g_steal_pointer(&rows);
    }
    g_autofree char *ids = answer(place, "SELECT id, variant, point, replication FROM run WHERE id IN (1, 4, 7)");
    g_assert_cmpstr(ids, ==, "1|tree|{\"failure.crashes.fraction\": 0.1}|0|\n"
                             "4|mesh|{\"failure.crashes.fraction\": 0.2}|0|\n"
                             "7|mesh|{\"failure.crashes.fraction\": 0.1}|1|\n");
}

static void stored_runs_are_not_repeated(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, work);
    run(&experiment);
    g_autofree char *before = everything(place->directory);
    experiment.work = never;
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.resumed, ==, 12);
    g_autofree char *after = everything(place->directory);
    g_assert_cmpstr(before, ==, after);
}

static void more_replications_are_added(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, work);
    run(&experiment);
    place->plan->replications = 5;
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.resumed, ==, 12);
    g_assert_cmpuint(outcome.runs, ==, 20);
    g_autofree char *extended = everything(place->directory);
    new_directory(place);
    experiment.directory = place->directory;
    run(&experiment);
    g_autofree char *at_once = everything(place->directory);
    g_assert_cmpstr(extended, ==, at_once);
}

static void later_replications_have_the_same_ids_and_seeds(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, work);
    run(&experiment);
    g_autofree char *whole = answer(place, "SELECT id, seed FROM run WHERE replication = 2 ORDER BY id");
    new_directory(place);
    experiment.directory = place->directory;
    place->plan->first_replication = 2;
    place->plan->replications = 1;
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.first, ==, 2);
    g_autofree char *part = answer(place, "SELECT id, seed FROM run ORDER BY id");
    g_assert_cmpstr(whole, ==, part);
}

static void a_crash_is_reported_with_the_command_to_repeat_it(Place *place, gconstpointer unused)
{
    (void)unused;
    const char *const set[] = { "network.loss=1 %", NULL };
    Experiment experiment = experiment_of(place, 2, crash_sometimes);
    experiment.overrides = set;
    Outcome outcome = run(&experiment);
    g_assert_error(outcome.problem, SIM_ERROR, SIM_ERROR_MACHINE);
    g_assert_nonnull(strstr(outcome.problem->message, "1 of 12 runs failed"));
    g_assert_nonnull(strstr(outcome.problem->message, "tree, fraction = 20 %, replication 1, seed "));
    g_assert_nonnull(strstr(outcome.problem->message,
                            "repeat: banyan run '/nowhere/two.ini' --set 'network.loss=1 %' --only 'tree:1:1'"));
    outcome_clear(&outcome);
    g_autofree char *failed = answer(place, "SELECT run, variant, replication, message LIKE '%signal 9%' FROM failed");
    g_assert_cmpstr(failed, ==, "6|tree|1|1|\n");

    experiment.adds_variants = true;            /* `banyan run` does not know the variants of `banyan verify` */
    outcome = run(&experiment);
    g_assert_nonnull(strstr(outcome.problem->message, "use the same command again"));
    g_assert_null(strstr(outcome.problem->message, "--only"));
    outcome_clear(&outcome);

    experiment.work = work;                     /* the next attempt succeeds */
    outcome = run(&experiment);
    g_assert_null(outcome.problem);
    g_assert_cmpuint(outcome.resumed, ==, 11);
}

static void an_impossible_overlay_is_a_user_error(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, disconnected);
    Outcome outcome = run(&experiment);
    g_assert_error(outcome.problem, SIM_ERROR, SIM_ERROR_TOPOLOGY);
    g_assert_nonnull(strstr(outcome.problem->message, "3 of 12 runs failed"));
    g_assert_nonnull(strstr(outcome.problem->message, "the overlay is in 3 parts"));
    outcome_clear(&outcome);
}

static void only_repeats_one_run(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, work);
    run(&experiment);
    g_autofree char *whole = answer(place, "SELECT value FROM metric WHERE run = 8 ORDER BY name");
    new_directory(place);
    experiment.directory = place->directory;
    experiment.only = "mesh:1:1";
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.runs, ==, 1);
    g_autofree char *ids = answer(place, "SELECT id FROM run");
    g_assert_cmpstr(ids, ==, "8|\n");
    g_autofree char *alone = answer(place, "SELECT value FROM metric WHERE run = 8 ORDER BY name");
    g_assert_cmpstr(whole, ==, alone);
    outcome = run(&experiment);                 /* a stored run is repeated too */
    g_assert_cmpuint(outcome.events, >, 0);

    static const struct { const char *only; int code; const char *part; } rows[] = {
        { "mesh", SIM_ERROR_SYNTAX, "tree:0:0" },       { "mesh:x:1", SIM_ERROR_SYNTAX, "VARIANT:POINT:REPLICATION" },
        { "star:0:0", SIM_ERROR_UNKNOWN, "tree, mesh" }, { "mesh:2:0", SIM_ERROR_RANGE, "0 to 1" },
        { "mesh:0:3", SIM_ERROR_RANGE, "0 to 2" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        experiment.only = rows[i].only;
        g_assert_false(experiment_run(&experiment, &outcome, &error));
        g_assert_error(error, SIM_ERROR, rows[i].code);
        g_assert_nonnull(strstr(error->message, rows[i].part));
    }
}

static void precision_gives_the_same_replications(Place *place, gconstpointer unused)
{
    (void)unused;
    place->plan->precision = 0.03;
    g_autofree char *first = NULL;
    uint32_t last = 0;
    for (unsigned workers = 1; workers <= 5; workers += 2) {
        new_directory(place);
        Experiment experiment = experiment_of(place, workers, noisy);
        Outcome outcome = run(&experiment);
        g_autofree char *rows = everything(place->directory);
        if (first) {
            g_assert_cmpuint(outcome.last, ==, last);
            g_assert_cmpstr(rows, ==, first);
        } else {
            first = g_steal_pointer(&rows);
            last = outcome.last;
        }
        experiment.work = never;
        outcome = run(&experiment);
        g_assert_cmpuint(outcome.last, ==, last);
        g_assert_cmpuint(outcome.resumed, ==, outcome.runs);
    }
    g_test_message("%u replications", last + 1);
    g_assert_cmpuint(last, >, 5);
    g_assert_cmpuint(last, <, 60);
}

static void precision_respects_minimum_and_maximum(Place *place, gconstpointer unused)
{
    (void)unused;
    place->plan->precision = 2;         /* met by any two replications */
    Experiment experiment = experiment_of(place, 2, noisy);
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.last, ==, 2);
    new_directory(place);
    experiment.directory = place->directory;
    place->plan->precision = 1e-9;
    place->plan->replications_max = 7;
    outcome = run(&experiment);
    g_assert_cmpuint(outcome.last, ==, 6);
    g_assert_cmpuint(outcome.runs, ==, 28);
    g_assert_true(outcome.capped);
}

/* All members are reached, except in one of 20 runs, where no member is. */
static RunResult *rarely_nothing(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    (void)recording, (void)error;
    Random random = random_stream(seed, "test/rare", scenario->nodes);
    RunResult *result = result_new();
    synthetic_metric(result, "delivery_ratio", random_below(&random, 20) > 0, NAN, NAN);
    synthetic_metric(result, "latency_mean_ms", scenario->nodes == 1 ? 40 : 40 + random_unit(&random), NAN, NAN);
    return result;
}

/* Ten equal shares of 1 do not prove that the mean is 1. */
static void precision_continues_after_lucky_runs(Place *place, gconstpointer unused)
{
    (void)unused;
    int64_t near = 0;
    place->plan->replications = 10;
    place->plan->precision = 0.05;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        new_directory(place);
        place->plan->seed = seed;
        Experiment experiment = experiment_of(place, 2, rarely_nothing);
        Outcome outcome = run(&experiment);
        g_assert_false(outcome.capped);
        g_autofree char *count = answer(place, "SELECT count(*) FROM summary WHERE metric = 'delivery_ratio' AND abs(mean - 0.95) < 0.05");
        near += g_ascii_strtoll(count, NULL, 10);
    }
    g_assert_cmpint(near, >=, 36);              /* of 40: 95 % are 38 */
}

static void precision_judges_each_setting_on_its_own(Place *place, gconstpointer unused)
{
    (void)unused;
    place->plan->precision = 0.003;             /* of the mean latency */
    g_free(place->plan->precision_metric);
    place->plan->precision_metric = g_strdup("latency_mean_ms");
    Experiment experiment = experiment_of(place, 2, rarely_nothing);
    Outcome outcome = run(&experiment);
    g_assert_false(outcome.capped);
    for (int time = 0; time < 2; time++) {
        g_autofree char *counts = answer(place, "SELECT min(n), max(n) > 10 FROM "
                                              "(SELECT count(*) AS n FROM run GROUP BY variant, point)");
        g_assert_cmpstr(counts, ==, "3|1|\n");
        experiment.work = never;                /* the stored runs are judged alike */
        run(&experiment);
    }
}

/* The delivery ratio of all settings is 0.2, 0.9, 0.6 in replications 0, 1, 2; the mean is 0.57. */
static RunResult *third_is_typical(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    double ratio = seed == random_replication_seed(1, 0) ? 0.2 : seed == random_replication_seed(1, 1) ? 0.9 : 0.6;
    RunResult *result = work(scenario, seed, recording, error);
    g_array_index(result->metrics, MetricRow, 0).value = ratio;
    return result;
}

static void figures_show_the_replication_closest_to_the_mean(Place *place, gconstpointer unused)
{
    (void)unused;
    Experiment experiment = experiment_of(place, 2, third_is_typical);
    run(&experiment);
    g_autofree char *drawn = answer(place, "SELECT value FROM meta WHERE key = 'drawn'");
    g_assert_cmpstr(drawn, ==, "2|\n");
    g_autofree char *runs = answer(place, "SELECT group_concat(DISTINCT replication), count(DISTINCT run.id) FROM delivery JOIN run ON run.id = run");
    g_assert_cmpstr(runs, ==, "2|4|\n");
    experiment.work = never;                    /* stored already */
    run(&experiment);
}

static RunResult *slow(const Scenario *scenario, uint64_t seed, const Recording *recording, GError **error)
{
    g_usleep(20000);
    return work(scenario, seed, recording, error);
}

static void interrupt(Place *place, int number)
{
    place->plan->replications = 50;
    Experiment experiment = experiment_of(place, 2, slow);
    pid_t child = fork();
    if (child == 0) {
        Outcome outcome;
        GError *error = NULL;
        experiment_run(&experiment, &outcome, &error);
        if (!error || !g_error_matches(error, SIM_ERROR, SIM_ERROR_INTERRUPTED)) _exit(1);
        if (!strstr(error->message, " of 200 runs are stored in ")) _exit(2);
        _exit(sim_error_status(error));
    }
    int64_t stored = 0;
    for (int i = 0; i < 6000 && !stored; i++) {
        g_usleep(10000);
        sqlite3 *db = database_read(place->directory, NULL);
        if (db) database_number(db, "", "SELECT count(*) FROM run", &stored, NULL);
        sqlite3_close(db);
    }
    kill(child, number);
    int status;
    waitpid(child, &status, 0);
    if (number == SIGKILL) g_assert_true(WIFSIGNALED(status));
    else g_assert_cmpint(WEXITSTATUS(status), ==, 130);

    g_autofree char *valid = answer(place, "PRAGMA integrity_check");
    g_assert_cmpstr(valid, ==, "ok|\n");
    g_autofree char *half = answer(place, "SELECT count(*) FROM run WHERE (SELECT count(*) FROM metric WHERE "
                                          "metric.run = run.id) <> 5");
    g_assert_cmpstr(half, ==, "0|\n");
    place->plan->replications = 3;
    experiment.work = work;
    Outcome outcome = run(&experiment);
    g_assert_cmpuint(outcome.resumed, >, 0);
    g_assert_null(outcome.problem);
}

static void an_interrupt_keeps_finished_runs(Place *place, gconstpointer unused)
{
    (void)unused;
    interrupt(place, SIGINT);
}

static void a_kill_leaves_a_valid_database(Place *place, gconstpointer unused)
{
    (void)unused;
    interrupt(place, SIGKILL);
}

static void progress_shows_runs_speed_and_time_left(void)
{
    Progress progress = progress_start(400, 100, false);
    progress.finished += 100;
    progress.events += 100 * 500000;
    g_autofree char *text = progress_text(&progress, 10);
    g_assert_cmpstr(text, ==, "[############............]  50 %  200/400 runs  5.0 M events/s  20 s left");
    g_autofree char *slow_text = progress_text(&progress, 3600);
    g_assert_cmpstr(slow_text, ==, "[############............]  50 %  200/400 runs  14 k events/s  2 h 0 min left");
}

#define CASE(name) g_test_add("/experiment/" #name, Place, "swept", set_up, name, tear_down)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(results_do_not_depend_on_the_number_of_workers);
    CASE(stored_runs_are_not_repeated);
    CASE(more_replications_are_added);
    CASE(later_replications_have_the_same_ids_and_seeds);
    CASE(a_crash_is_reported_with_the_command_to_repeat_it);
    CASE(an_impossible_overlay_is_a_user_error);
    CASE(only_repeats_one_run);
    CASE(precision_gives_the_same_replications);
    CASE(precision_respects_minimum_and_maximum);
    CASE(precision_continues_after_lucky_runs);
    CASE(precision_judges_each_setting_on_its_own);
    CASE(figures_show_the_replication_closest_to_the_mean);
    CASE(an_interrupt_keeps_finished_runs);
    CASE(a_kill_leaves_a_valid_database);
    g_test_add_func("/experiment/progress_shows_runs_speed_and_time_left", progress_shows_runs_speed_and_time_left);
    return g_test_run();
}
