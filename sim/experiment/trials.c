/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/trials.h"

#include "core/error.h"
#include "experiment/workers/budget.h"
#include "experiment/workers/pool.h"
#include "experiment/workers/progress.h"
#include "experiment/workers/resume.h"
#include "experiment/trial_store.h"
#include "experiment/workers/wire.h"
#include "registry/quiet.h"
#include "world/histograms.h"
#include "world/observe/run_progress.h"

enum { COMMIT_US = 500000 };

struct Trials {
    unsigned workers;
    TrialStore *store; /* NULL until a trial has a name */
    Progress progress;
    RunProgress own; /* of the run that this process does */
    uint64_t asked;
    gint64 commit_due; /* monotonic time, µs */
    bool store_failed;

    GPtrArray *open; /* array of Trial *: those of the present list that must be done */
    guint next;

    void (*own_work)(void *data); /* of trials_run_beside(); else NULL */
    void *own_data;
};

Trials *trials_new(unsigned workers, bool shows_progress)
{
    Trials *trials = g_new(Trials, 1);
    *trials =
        (Trials){ .workers = workers, .progress = progress_start(0, 0, shows_progress), .open = g_ptr_array_new() };
    return trials;
}

void trials_free(Trials *trials)
{
    trials_wipe(trials);
    g_clear_pointer(&trials->store, trial_store_close);
    g_ptr_array_unref(trials->open);
    g_free(trials);
}

bool trials_store(Trials *trials, const char *directory, GError **error)
{
    g_assert(!trials->store);
    trials->store = trial_store_open(directory, error);
    return trials->store != NULL;
}

void trials_expect(Trials *trials, uint64_t count)
{
    trials->progress.total = trials->asked + count;
    progress_draw(&trials->progress);
}

static void own_run_advanced(void *data)
{
    Trials *trials = data;
    trials->progress.under_way = trials->own.share;
    trials->progress.total = MAX(trials->progress.total, trials->progress.finished + 1);
    progress_draw(&trials->progress);
}

/* Counts the run that this process has done outside the lists, if there was one. */
static void own_run_count(Trials *trials)
{
    if (trials->own.share == 0)
        return;

    trials->own.share = 0;
    trials->asked++;
    trials->progress.finished++;
    trials->progress.total = MAX(trials->progress.total, trials->asked);
}

void trials_step(Trials *trials, const char *name, uint64_t count)
{
    progress_wipe(&trials->progress);
    trials->progress = progress_start(count, 0, trials->progress.shown);
    trials->progress.step = name;
    trials->progress.may_grow = !count;
    trials->asked = 0;
    if (!trials->progress.shown)
        return;

    trials->own = (RunProgress){ .wants_share = true, .advanced = own_run_advanced, .data = trials };
    run_progress_report_to(&trials->own);
}

void trials_wipe(Trials *trials)
{
    if (trials->own.advanced)
        run_progress_report_to(NULL);
    trials->own = (RunProgress){ 0 };
    progress_wipe(&trials->progress);
}

/* ---- one trial ---- */

static RunResult *work(void *data, uint64_t job, GError **error)
{
    const Trial *trial = ((const Trials *)data)->open->pdata[job];
    g_auto(Quiet) quiet = quiet_begin(true);
    RunResult *result =
        trial->work ? trial->work(trial, error) : world_run(trial->scenario, trial->seed, &trial->recording, error);
    if (result && trial->name.variant) /* so that a new result has the same content as a cached one */
        result_keep_summary(result, result->node_results);
    return result;
}

static void trial_end(Trials *trials, Trial *trial)
{
    if (trial->result)
        trial->end = TRIAL_DONE;
    else if (g_error_matches(trial->problem, SIM_ERROR, SIM_ERROR_TOO_LARGE))
        trial->end = TRIAL_TOO_LARGE;
    else
        trial->end = TRIAL_FAILED;
    trials->progress.finished++;
}

/* Ends a trial that has just run.  Caches the outcome of a named trial, unless the machine caused a failure. */
static void trial_finish(Trials *trials, Trial *trial)
{
    trial_end(trials, trial);
    if (trial->result)
        trials->progress.events += trial->result->event_count;

    bool is_transient = g_error_matches(trial->problem, SIM_ERROR, SIM_ERROR_MACHINE);
    if (trial->name.variant && !is_transient)
        trial_store_save(trials->store, trial);
}

/* ---- the workers ---- */

static bool next(void *data, uint64_t *job)
{
    Trials *trials = data;
    if (trials->next == trials->open->len || trials->store_failed)
        return false;
    *job = trials->next++;
    return true;
}

/* The pool frees the original.  Its findings can be large, so they are shared. */
static RunResult *outcome_copy(const RunResult *result, const GError *failure, GError **problem)
{
    RunResult rows = result ? *result : (RunResult){ 0 };
    rows.findings = NULL;
    g_autoptr(GByteArray) bytes = g_byte_array_new();
    wire_write(bytes, result ? &rows : NULL, failure);

    RunResult *copy = wire_read(bytes->data, bytes->len, problem);
    if (copy && result && result->findings)
        copy->findings = g_byte_array_ref(result->findings);
    return copy;
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Trials *trials = data;
    Trial *trial = trials->open->pdata[job];
    trial->result = outcome_copy(result, failure, &trial->problem);
    trial_finish(trials, trial);
    return POOL_CONTINUE;
}

static void tick(void *data)
{
    Trials *trials = data;
    progress_draw(&trials->progress);
    if (!trials->store || g_get_monotonic_time() < trials->commit_due)
        return;

    trials->store_failed = !trial_store_commit(trials->store, NULL);
    trials->commit_due = g_get_monotonic_time() + COMMIT_US;
}

static void meanwhile(void *data)
{
    Trials *trials = data;
    trials->own_work(trials->own_data);
    own_run_count(trials);
}

static bool run_open(Trials *trials, GError **error)
{
    Pool pool = { .workers = MIN(trials->workers, trials->open->len + (trials->own_work != NULL)),
                  .data = trials,
                  .work = work,
                  .next = next,
                  .done = done,
                  .tick = tick,
                  .meanwhile = trials->own_work ? meanwhile : NULL,
                  .under_way = trials->progress.shown ? &trials->progress.under_way : NULL };

    trials->next = 0;
    trials->progress.under_way = 0;
    if (trials->open->len)
        progress_draw(&trials->progress);
    if (pool.workers)
        return pool_run(&pool, error);

    for (uint64_t job; next(trials, &job); tick(trials)) {
        Trial *trial = trials->open->pdata[job];
        trial->result = work(trials, job, &trial->problem);
        trial_finish(trials, trial);
        trials->own.share = 0;
        trials->progress.under_way = 0;
    }
    return true;
}

/* ---- a list ---- */

/* Ends the trials that are remembered, and puts the others into `open`. */
static bool recall(Trials *trials, Trial *list, size_t count, GError **error)
{
    g_ptr_array_set_size(trials->open, 0);
    for (Trial *trial = list; trial < list + count; trial++) {
        if (budget_forced)
            trial->recording.budget = (RunBudget){ 0 };
        if (trial->name.variant && !trials->store && !trials_store(trials, NULL, error))
            return false;

        if (trial->name.variant && trial_store_load(trials->store, trial)) {
            trial_end(trials, trial);
            trials->progress.before++;
        } else {
            g_ptr_array_add(trials->open, trial);
        }
    }
    return true;
}

bool trials_run(Trials *trials, Trial *list, size_t count, GError **error)
{
    own_run_count(trials);
    trials->asked += count;
    trials->progress.total = MAX(trials->progress.total, trials->asked);

    g_autoptr(GError) stopped = NULL;
    bool finished = recall(trials, list, count, &stopped) && run_open(trials, &stopped);
    if (trials->store && !trial_store_commit(trials->store, error))
        return false;
    if (finished)
        return true;

    const char *path = trials->store ? trial_store_path(trials->store) : NULL;
    if (path && g_error_matches(stopped, SIM_ERROR, SIM_ERROR_INTERRUPTED))
        return error_set(error, SIM_ERROR_INTERRUPTED,
                         "interrupted: %" G_GUINT64_FORMAT " runs with changed keys are "
                         "stored in %s; %s",
                         trials->progress.finished, path, resume_advice());
    g_propagate_error(error, g_steal_pointer(&stopped));
    return false;
}

bool trials_run_beside(Trials *trials, Trial *list, size_t count, void (*own_work)(void *data), void *data,
                       GError **error)
{
    g_assert(trials->workers > 0);
    trials->own_work = own_work;
    trials->own_data = data;

    bool is_done = trials_run(trials, list, count, error);
    trials->own_work = NULL;
    return is_done;
}
