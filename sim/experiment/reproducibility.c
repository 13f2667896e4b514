/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/reproducibility.h"

#include "core/error.h"
#include "experiment/metric_changes.h"
#include "experiment/numbering.h"
#include "experiment/workers/progress.h"
#include "experiment/version.h"

enum { LISTED = 5 };

typedef struct {
    Store *store;
    const Plan *plan;
    const Pool *pool;
    Supplement *supplement;
    GArray *ids;   /* of the runs to repeat (uint64_t); at first, only the first one of each variant and point */
    GArray *later; /* of the other runs */
    bool *seen;    /* for each variant and point: `ids` has a run */
    guint next;    /* index in `ids` */
    Progress progress;
} ReproducibilityCheck;

static void add_run(void *data, uint64_t id, double value)
{
    ReproducibilityCheck *check = data;
    if (!id || id >= JOB_REPEAT)
        return;

    bool *seen = &check->seen[(id - 1) % numbering_groups(check->plan)];
    g_array_append_val(*seen ? check->later : check->ids, id);
    *seen = true;
}

static bool next(void *data, uint64_t *job)
{
    ReproducibilityCheck *check = data;
    if (check->next == check->ids->len)
        return false;
    *job = g_array_index(check->ids, uint64_t, check->next++) | JOB_REPEAT;
    return true;
}

static void tick(void *data)
{
    progress_draw(&((ReproducibilityCheck *)data)->progress);
}

static RunResult *work(void *data, uint64_t job, GError **error)
{
    const Pool *pool = ((ReproducibilityCheck *)data)->pool;
    return pool->work(pool->data, job, error);
}

/* Appends a line for each of the first metrics that differ. */
static void list_differences(GString *out, const RunResult *stored, const RunResult *repeated)
{
    g_autoptr(GArray) changes = metric_changes_find(stored, repeated);
    for (guint i = 0; i < MIN(changes->len, LISTED); i++) {
        const MetricChange *change = &g_array_index(changes, MetricChange, i);
        g_autofree char *text = metric_change_text(change);
        g_string_append_printf(out, "  %s: %s\n", change->name, text);
    }

    if (changes->len > LISTED)
        g_string_append_printf(out, "  and %u more\n", changes->len - LISTED);
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    ReproducibilityCheck *check = data;
    check->progress.finished++;

    uint64_t id = job & ~JOB_REPEAT;
    g_autoptr(RunResult) stored = store_metrics(check->store, id, error);
    if (!stored)
        return POOL_FAILED;

    g_autoptr(GString) lines = g_string_new("");
    if (result)
        list_differences(lines, stored, result);
    else
        g_string_printf(lines, "  the run fails now: %s\n", failure->message);
    if (!lines->len)
        return supplement_add(check->supplement, id, result, error) ? POOL_CONTINUE : POOL_FAILED;

    g_autofree char *run = numbering_name(check->plan, id);
    g_autofree char *remedies = store_remedies(check->store);
    error_set(error, SIM_ERROR_RESULT,
              "no run was added, because version %s wrote the stored results, and version %s "
              "computes other values for %s:\n%s%s",
              store_earlier(check->store), BANYAN_VERSION, run, lines->str, remedies);
    return POOL_FAILED;
}

bool agreement_check(Store *store, const Plan *plan, const Pool *pool, Supplement *supplement, GError **error)
{
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    g_autoptr(GArray) later = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    g_autofree bool *seen = g_new0(bool, numbering_groups(plan));
    ReproducibilityCheck check = {
        .store = store, .plan = plan, .pool = pool, .supplement = supplement, .ids = ids, .later = later, .seen = seen
    };
    if (!store_finished(store, "", add_run, &check, error))
        return false;
    g_array_append_vals(ids, later->data, later->len);

    g_printerr("note: repeating all %u stored runs of version %s, to check that version %s computes the same results\n",
               ids->len, store_earlier(store), BANYAN_VERSION);
    check.progress = progress_start(ids->len, 0, pool->under_way != NULL);

    Pool own = *pool;
    own.data = &check;
    own.work = work;
    own.next = next;
    own.done = done;
    own.tick = tick;
    own.under_way = pool->under_way ? &check.progress.under_way : NULL;

    bool agrees = pool_run(&own, error);
    progress_wipe(&check.progress);
    return agrees;
}
