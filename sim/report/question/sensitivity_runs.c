/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/sensitivity_runs.h"

#include <math.h>

#include "experiment/pool.h"
#include "experiment/progress.h"
#include "experiment/writer.h"

enum { COMMIT_US = 500000 };

typedef struct {
    ChangedRuns runs;
    const Variation *variation; /* NULL: as written */
    uint32_t variant;
    const Scenario *scenario;
    uint32_t asked, missing;    /* numbers of runs */
    uint32_t failed;            /* the first run that failed, if there is a problem */
} Series;

/* Run number 0 of a series screens; the others confirm. */
typedef struct { Series *series; uint32_t number; } Job;

struct Laboratory {
    const Experiment *experiment;
    uint32_t point;
    const char *const *metrics;
    Writer writer;
    sqlite3_stmt *find, *read, *add_run, *add_metric;
    GHashTable *series;         /* maps a Scenario to its Series */
    GArray *jobs;               /* array of Job */
    guint next;
    unsigned workers;
    Progress progress;
    gint64 commit_due;          /* monotonic time, µs */
    GError *error;              /* the first error of the database */
};

/* ---- the stored runs ---- */

static const char tables[] =
    "CREATE TABLE IF NOT EXISTS changed_run(id INTEGER PRIMARY KEY, version TEXT, variant TEXT, point TEXT, key TEXT,"
    "  changed_to TEXT, replication INTEGER, problem TEXT,"
    "  UNIQUE(version, variant, point, key, changed_to, replication));"
    "CREATE TABLE IF NOT EXISTS changed_metric(run INTEGER, name TEXT, value REAL, PRIMARY KEY(run, name))"
    "  WITHOUT ROWID;";

static bool fail(Laboratory *lab)
{
    if (!lab->error) database_fail(lab->writer.db, lab->writer.path, &lab->error);
    return false;
}

static bool prepare(Laboratory *lab, const char *sql, sqlite3_stmt **statement)
{
    return sqlite3_prepare_v2(lab->writer.db, sql, -1, statement, NULL) == SQLITE_OK || fail(lab);
}

static bool execute(Laboratory *lab, const char *sql)
{
    return sqlite3_exec(lab->writer.db, sql, NULL, NULL, NULL) == SQLITE_OK || fail(lab);
}

static bool commit(Laboratory *lab)
{
    lab->commit_due = g_get_monotonic_time() + COMMIT_US;
    return !lab->error && (sqlite3_get_autocommit(lab->writer.db) || execute(lab, "COMMIT"));
}

/* True if the statement has a row. */
static bool step(Laboratory *lab, sqlite3_stmt *statement)
{
    int code = sqlite3_step(statement);
    return code == SQLITE_ROW || (code != SQLITE_DONE && fail(lab));
}

static uint32_t replication_of(const Laboratory *lab, Job job)
{
    return lab->experiment->plan->first_replication + (job.number ? NEW_SEEDS_FROM + job.number - 1 : 0);
}

static void bind_job(const Laboratory *lab, sqlite3_stmt *statement, Job job)
{
    const Plan *plan = lab->experiment->plan;
    const Variation *variation = job.series->variation;
    const char *texts[] = { BANYAN_VERSION, plan->variants[job.series->variant], plan->points[lab->point].json,
                            variation ? variation->key : "", variation ? variation->of[job.series->variant].to : "" };
    for (int i = 0; i < (int)G_N_ELEMENTS(texts); i++) sqlite3_bind_text(statement, i + 1, texts[i], -1, SQLITE_STATIC);
    sqlite3_bind_int64(statement, G_N_ELEMENTS(texts) + 1, replication_of(lab, job));
}

static double *value_of(Job job, guint metric)
{
    ChangedRuns *runs = &job.series->runs;
    return job.number ? &runs->confirmed[metric][job.number - 1] : &runs->screened[metric];
}

static void set_problem(Job job, const char *problem)
{
    Series *series = job.series;
    if (!problem || (series->runs.problem && series->failed < job.number)) return;
    g_free(series->runs.problem);
    series->runs.problem = g_utf8_make_valid(problem, -1);
    series->failed = job.number;
}

/* Returns false if the run is not stored. */
static bool load(Laboratory *lab, Job job)
{
    bind_job(lab, lab->find, job);
    bool found = step(lab, lab->find);
    if (found) set_problem(job, (const char *)sqlite3_column_text(lab->find, 1));
    for (guint m = 0; found && lab->metrics[m]; m++) {
        sqlite3_bind_int64(lab->read, 1, sqlite3_column_int64(lab->find, 0));
        sqlite3_bind_text(lab->read, 2, lab->metrics[m], -1, SQLITE_STATIC);
        *value_of(job, m) = step(lab, lab->read) ? sqlite3_column_double(lab->read, 0) : NAN;
        sqlite3_reset(lab->read);
    }
    sqlite3_reset(lab->find);
    return found;
}

static void save(Laboratory *lab, Job job, const RunResult *result, const GError *failure)
{
    if (sqlite3_get_autocommit(lab->writer.db) && !execute(lab, "BEGIN IMMEDIATE")) return;
    bind_job(lab, lab->add_run, job);
    sqlite3_bind_text(lab->add_run, 7, failure ? failure->message : NULL, -1, SQLITE_STATIC);
    step(lab, lab->add_run);
    sqlite3_reset(lab->add_run);
    sqlite3_bind_int64(lab->add_metric, 1, sqlite3_last_insert_rowid(lab->writer.db));
    for (guint i = 0; result && i < result->metrics->len && !lab->error; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        if (isnan(row->value)) continue;
        sqlite3_bind_text(lab->add_metric, 2, row->name, -1, SQLITE_STATIC);
        sqlite3_bind_double(lab->add_metric, 3, row->value);
        step(lab, lab->add_metric);
        sqlite3_reset(lab->add_metric);
    }
}

static void series_free(gpointer series)
{
    g_free(((Series *)series)->runs.problem);
    g_free(series);
}

Laboratory *laboratory_open(const Experiment *experiment, uint32_t point, const char *const *watched, GError **error)
{
    g_autoptr(Laboratory) lab = g_new(Laboratory, 1);
    *lab = (Laboratory){ .experiment = experiment, .point = point, .metrics = watched,
                      .series = g_hash_table_new_full(NULL, NULL, NULL, series_free),
                      .jobs = g_array_new(FALSE, FALSE, sizeof(Job)),
                      .progress = progress_start(0, 0, experiment->progress) };
    if (!writer_open(&lab->writer, experiment->directory, error) || !writer_start(&lab->writer, error) ||
        !experiment_workers(experiment, &lab->workers, error)) return NULL;
    if (execute(lab, tables) &&
        prepare(lab, "SELECT id, problem FROM changed_run WHERE (version, variant, point, key, changed_to, "
                "replication) = (?, ?, ?, ?, ?, ?)", &lab->find) &&
        prepare(lab, "SELECT value FROM changed_metric WHERE run = ? AND name = ?", &lab->read) &&
        prepare(lab, "INSERT INTO changed_run VALUES(NULL, ?, ?, ?, ?, ?, ?, ?)", &lab->add_run) &&
        prepare(lab, "REPLACE INTO changed_metric VALUES(?, ?, ?)", &lab->add_metric))
        return g_steal_pointer(&lab);
    return g_propagate_error(error, g_steal_pointer(&lab->error)), NULL;
}

void laboratory_close(Laboratory *lab)
{
    progress_wipe(&lab->progress);
    sqlite3_finalize(lab->find);
    sqlite3_finalize(lab->read);
    sqlite3_finalize(lab->add_run);
    sqlite3_finalize(lab->add_metric);
    writer_close(&lab->writer);
    g_hash_table_unref(lab->series);
    g_array_unref(lab->jobs);
    g_clear_error(&lab->error);
    g_free(lab);
}

/* ---- orders ---- */

const ChangedRuns *laboratory_ask(Laboratory *lab, const Variation *variation, uint32_t variant, uint32_t seeds)
{
    const Plan *plan = lab->experiment->plan;
    if (variation && !variation->of[variant].scenario) variation = NULL;
    const Scenario *scenario = variation ? variation->of[variant].scenario
                                         : plan->scenarios[variant * plan->point_count + lab->point];
    Series *series = g_hash_table_lookup(lab->series, scenario);
    if (!series) {
        series = g_memdup2(&(Series){ .variation = variation, .variant = variant, .scenario = scenario },
                           sizeof *series);
        g_hash_table_insert(lab->series, (gpointer)scenario, series);
    }
    while (series->asked <= seeds) {
        Job job = { series, series->asked++ };
        lab->progress.total++;
        if (load(lab, job)) lab->progress.finished++, lab->progress.before++;
        else g_array_append_val(lab->jobs, job), series->missing++;
    }
    return series->missing ? NULL : &series->runs;
}

uint64_t laboratory_count(const Laboratory *lab) { return lab->progress.total; }

/* ---- the workers ---- */

static RunResult *work(void *data, uint64_t number, GError **error)
{
    const Laboratory *lab = data;
    Job job = g_array_index(lab->jobs, Job, number);
    const Series *series = job.series;
    if (series->variation) varied_enter(&series->variation->of[series->variant]);
    return world_run(series->scenario, random_replication_seed(lab->experiment->plan->seed, replication_of(lab, job)),
                     &(Recording){ 0 }, error);
}

static bool next(void *data, uint64_t *number)
{
    Laboratory *lab = data;
    *number = lab->next;
    return lab->next < lab->jobs->len && ++lab->next;
}

static PoolVerdict done(void *data, uint64_t number, const RunResult *result, const GError *failure, GError **error)
{
    Laboratory *lab = data;
    Job job = g_array_index(lab->jobs, Job, number);
    for (guint m = 0; lab->metrics[m]; m++) *value_of(job, m) = result ? result_metric(result, lab->metrics[m]) : NAN;
    set_problem(job, result ? NULL : failure->message);
    job.series->missing--;
    lab->progress.finished++;
    lab->progress.events += result ? result->event_count : 0;
    /* Another attempt may not meet a failure of the machine. */
    if (!lab->error && !g_error_matches(failure, SIM_ERROR, SIM_ERROR_MACHINE)) save(lab, job, result, failure);
    return lab->error ? POOL_ENOUGH : POOL_CONTINUE;
}

static void tick(void *data)
{
    Laboratory *lab = data;
    if (g_get_monotonic_time() >= lab->commit_due) commit(lab);
    progress_draw(&lab->progress);
}

/* Runs with the same seed share their overlay and latencies if they follow each other. */
static gint by_seed(gconstpointer a, gconstpointer b)
{
    return (gint)((const Job *)a)->number - (gint)((const Job *)b)->number;
}

bool laboratory_work(Laboratory *lab, GError **error)
{
    g_autoptr(GError) stopped = NULL;
    g_array_sort(lab->jobs, by_seed);
    Pool pool = { .workers = MIN(lab->workers, lab->jobs->len), .data = lab, .work = work, .next = next,
                  .done = done, .tick = tick };
    if (pool.workers && !lab->error) pool_run(&pool, &stopped);
    g_array_set_size(lab->jobs, 0);
    lab->next = 0;
    if (!commit(lab)) return g_propagate_error(error, g_steal_pointer(&lab->error)), false;
    if (g_error_matches(stopped, SIM_ERROR, SIM_ERROR_INTERRUPTED))
        return error_set(error, SIM_ERROR_INTERRUPTED, "interrupted: %" G_GUINT64_FORMAT " runs with changed keys are "
                         "stored in %s; repeat the command to continue", lab->progress.finished, lab->writer.path);
    return !stopped || (g_propagate_error(error, g_steal_pointer(&stopped)), false);
}
