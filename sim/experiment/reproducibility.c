/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/reproducibility.h"

#include <math.h>
#include <string.h>

#include "core/error.h"
#include "experiment/numbering.h"
#include "experiment/workers/progress.h"
#include "experiment/version.h"
#include "failure/metric_names.h"
#include "scenario/metrics.h"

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

static uint64_t point_of(const Plan *plan, uint64_t id)
{
    return (id - 1) % plan->point_count;
}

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

static bool is_in_ms(const char *name)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    const MetricName *metric = metric_find(base);
    return failure_metric_is_in_ms(name) || (metric && g_strcmp0(metric->unit, "ms") == 0);
}

/* Compares a stored and a repeated value of a metric with a tolerance, because versions may sum in another order, and
 * round a mean time to whole nanoseconds. */
static bool are_equal(const char *name, double then, double now)
{
    if (then == now || (isnan(then) && isnan(now)))
        return true;
    const double relative_error = 1e-12, nanosecond_in_ms = 1e-6;
    return isfinite(then) && fabs(then - now) <= relative_error * fabs(then) + (is_in_ms(name) ? nanosecond_in_ms : 0);
}

/* Returns NULL if the rows agree.  The denominator of a ratio matters for pooled values and intervals.  Free the text. */
static char *difference_of(const MetricRow *old, const MetricRow *now)
{
    if (!are_equal(now->name, old->value, now->value))
        return g_strdup_printf("%.10g then, %.10g now", old->value, now->value);
    if (old->denominator > 0 && now->denominator > 0 && !are_equal(now->name, old->denominator, now->denominator))
        return g_strdup_printf("the denominator %.10g then, %.10g now", old->denominator, now->denominator);
    return NULL;
}

/* True if this version would record the metric wherever it has a value.  The user may have stored others. */
static bool is_still_measured(const char *name)
{
    return metric_find(name) && !metric_is_of_machine(name);
}

/* Appends a line for each of the first metrics that differ. */
static void list_differences(GString *out, const RunResult *stored, const RunResult *repeated)
{
    g_autoptr(GHashTable) then = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < stored->metrics->len; i++) {
        MetricRow *row = &g_array_index(stored->metrics, MetricRow, i);
        g_hash_table_insert(then, (gpointer)row->name, row);
    }

    unsigned count = 0;
    for (guint i = 0; i < repeated->metrics->len; i++) {
        const MetricRow *now = &g_array_index(repeated->metrics, MetricRow, i);
        const MetricRow *old = g_hash_table_lookup(then, now->name);
        g_autofree char *difference = old ? difference_of(old, now) : NULL;
        if (difference && ++count <= LISTED)
            g_string_append_printf(out, "  %s: %s\n", now->name, difference);
        g_hash_table_remove(then, now->name);
    }

    /* A value that a correction has withdrawn would stay in the means. */
    for (guint i = 0; i < stored->metrics->len; i++) {
        const MetricRow *old = &g_array_index(stored->metrics, MetricRow, i);
        if (!g_hash_table_contains(then, old->name) || isnan(old->value) || !is_still_measured(old->name))
            continue;
        if (++count <= LISTED)
            g_string_append_printf(out, "  %s: %.10g then, no value now\n", old->name, old->value);
    }

    if (count > LISTED)
        g_string_append_printf(out, "  and %u more\n", count - LISTED);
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

    RunKey key = numbering_key_of_id(check->plan, id);
    const char *label = check->plan->points[point_of(check->plan, id)].label;
    g_autofree char *remedies = store_remedies(check->store);
    error_set(error, SIM_ERROR_RESULT,
              "no run was added, because version %s wrote the stored results, and version %s "
              "computes other values for %s%s%s, replication %u:\n%s%s",
              store_earlier(check->store), BANYAN_VERSION, key.variant, *label ? ", " : "", label, key.replication,
              lines->str, remedies);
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
