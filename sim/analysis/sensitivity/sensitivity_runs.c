/* SPDX-License-Identifier: GPL-3.0-or-later */
/* If a variation leaves a variant's metrics identical with the first three seeds, the variant's runs as written
 * stand in for the other seeds.  It still runs with all seeds before the answer says that its rank changes.
 *
 * Variants that reject the new value are not ranked. */
#include "analysis/sensitivity/sensitivity_runs.h"

#include <math.h>
#include <string.h>

#include "analysis/trial_samples.h"
#include "core/declared.h"
#include "core/owner.h"
#include "core/plain.h"
#include "experiment/trials.h"
#include "report/judge/survivor_bias.h"
#include "report/format/measure.h"
#include "report/interval/delivery_interval.h"
#include "report/stored/lower_bound.h"
#include "scenario/quantity.h"

enum { PROBE_SEEDS = 2 }; /* with the screening run, these show that a variation leaves a variant unchanged */

typedef struct {
    ChangedRuns values;
    const Variation *variation; /* NULL: as written */
    uint32_t variant;
    const Scenario *scenario;
    uint32_t asked, missing;           /* numbers of runs */
    uint32_t counted;                  /* the maximum of `asked`, also for earlier metrics */
    uint64_t digests[1 + PROBE_SEEDS]; /* of the outcomes of the first runs */
    bool required;                     /* the runs as written may not stand in for these */
} Series;

/* Run number 0 of a series screens; the others confirm. */
typedef struct {
    Series *series;
    uint32_t number;
} RunRequest;

struct Runs {
    Owner *owner;
    const Plan *plan;
    uint32_t point;
    const char *const *metrics;
    Trials *trials;
    GHashTable *series;        /* maps a Scenario to its Series */
    GArray *written, *changed; /* arrays of RunRequest: the missing runs without and with a variation */
    RunBudget *budgets;        /* for each variant: that of its changed runs */
    uint64_t count, expected;
    uint32_t screening;      /* the replication of run number 0, counted from first-replication */
    bool screening_is_empty; /* nothing can be delivered in it, in some variant as written */
    bool has_bounds;
};

Runs *runs_open(const Experiment *experiment, uint32_t point, const char *const *watched, GError **error)
{
    unsigned workers;
    if (!experiment_workers(experiment, &workers, error))
        return NULL;

    Owner *owner = owner_new();
    g_autoptr(Runs) runs = owner_alloc(owner, Runs, 1);
    *runs = (Runs){ .owner = owner,
                    .plan = experiment->plan,
                    .point = point,
                    .metrics = watched,
                    .trials = trials_new(workers, experiment->progress),
                    .series = owner_take(owner, g_hash_table_new(NULL, NULL)),
                    .written = owner_array(owner, RunRequest),
                    .changed = owner_array(owner, RunRequest),
                    .budgets = owner_alloc(owner, RunBudget, experiment->plan->variant_count) };
    return trials_store(runs->trials, experiment->directory, error) ? g_steal_pointer(&runs) : NULL;
}

void runs_close(Runs *runs)
{
    trials_free(runs->trials);
    owner_free(runs->owner);
}

void runs_expect(Runs *runs, uint64_t count)
{
    runs->expected = count;
}

void runs_watch(Runs *runs, const char *const *watched)
{
    g_assert(!runs->written->len && !runs->changed->len);
    runs->metrics = watched;

    GHashTableIter iter;
    g_hash_table_iter_init(&iter, runs->series);
    for (gpointer series; g_hash_table_iter_next(&iter, NULL, &series);)
        ((Series *)series)->asked = 0;
}

static Series *series_of(Runs *runs, const Variation *variation, uint32_t variant)
{
    if (variation && !variation->of[variant].scenario)
        variation = NULL;
    const Scenario *scenario = variation ? variation->of[variant].scenario
                                         : runs->plan->scenarios[variant * runs->plan->point_count + runs->point];

    Series *series = g_hash_table_lookup(runs->series, scenario);
    if (!series) {
        series = owner_alloc(runs->owner, Series, 1);
        *series = (Series){ .variation = variation, .variant = variant, .scenario = scenario };
        g_hash_table_insert(runs->series, (gpointer)scenario, series);
    }
    return series;
}

/* Orders the missing runs of a series, and returns true if there are none. */
static bool series_ask(Runs *runs, Series *series, uint32_t seeds)
{
    for (; series->asked <= seeds; series->asked++) {
        RunRequest request = { series, series->asked };
        g_array_append_val(series->variation ? runs->changed : runs->written, request);
        series->missing++;
    }

    if (series->asked > series->counted) {
        runs->count += series->asked - series->counted;
        series->counted = series->asked;
    }
    return !series->missing;
}

/* True unless one of the first runs, up to number `last`, has another outcome.  These runs must be done. */
static bool begins_alike(const Series *a, const Series *b, uint32_t last)
{
    return !a->values.problem && memcmp(a->digests, b->digests, (last + 1) * sizeof *a->digests) == 0;
}

const ChangedRuns *runs_ask(Runs *runs, const Variation *variation, uint32_t variant, uint32_t seeds)
{
    g_assert(seeds <= NEW_SEEDS_MOST);

    Series *series = series_of(runs, variation, variant), *written = series_of(runs, NULL, variant);
    bool reuses = series != written && seeds > PROBE_SEEDS && !series->required && !plain_path;
    for (uint32_t last = 0; reuses && last <= PROBE_SEEDS; last += PROBE_SEEDS) {
        bool done = series_ask(runs, series, last);
        if (!series_ask(runs, written, seeds) || !done)
            return NULL;
        reuses = begins_alike(series, written, last);
    }

    if (reuses)
        return &written->values;
    return series_ask(runs, series, seeds) ? &series->values : NULL;
}

bool runs_require(Runs *runs, const Variation *variation, uint32_t variant)
{
    Series *series = series_of(runs, variation, variant);
    bool is_new = !series->required;
    series->required = true;
    return is_new;
}

bool runs_have_bounds(const Runs *runs)
{
    return runs->has_bounds;
}

uint64_t runs_count(const Runs *runs)
{
    return runs->count;
}

static RunResult *varied_run(const Trial *trial, GError **error)
{
    variation_activate(trial->data);
    return world_run(trial->scenario, trial->seed, &trial->recording, error);
}

static Trial trial_of(const Runs *runs, RunRequest request)
{
    const Plan *plan = runs->plan;
    const Series *series = request.series;
    uint32_t replication =
        plan->first_replication + (request.number ? NEW_SEEDS_FROM + request.number - 1 : runs->screening);
    Trial trial = { .scenario = series->scenario,
                    .seed = random_replication_seed(plan->seed, replication),
                    .name = { plan->variants[series->variant], plan->points[runs->point].json, "", "", replication } };
    if (!series->variation)
        return trial;

    const VariedScenario *varied = &series->variation->of[series->variant];
    trial.name.key = series->variation->key;
    trial.name.changed_to = varied->to;
    trial.recording.budget = runs->budgets[series->variant];
    trial.work = varied_run;
    trial.data = varied;
    return trial;
}

/* A hash of the watched metrics, the delivery ratios and the latencies.  One delivery at another time changes it. */
static uint64_t digest_of(const Runs *runs, const RunResult *result)
{
    uint64_t digest = 0;
    for (guint i = 0; result && i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        const MetricName *declared = measure_find(row->name);
        bool counts = metric_is_reach(declared) || metric_is_delivery_latency(declared) ||
                      g_strv_contains(runs->metrics, row->name);
        if (!counts || isnan(row->value))
            continue;

        uint64_t bits;
        memcpy(&bits, &row->value, sizeof bits);
        digest = (digest ^ digest >> 29 ^ bits) * G_GUINT64_CONSTANT(0x9e3779b97f4a7c15);
    }
    return digest;
}

/* True if a run has no case for the metric to count, such as no crash for the time to detect one. */
static bool has_no_case(const RunResult *result, const char *metric)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    return result && cases && isnan(result_metric(result, cases->share));
}

static Reading reading_of(Runs *runs, const Samples *samples, RowId row, const char *metric)
{
    double value = samples_named_at(samples, row, metric, 0);
    Bound bound = isnan(value) ? BOUND_NONE : row_bound(samples, row, metric);

    /* All runs have the same stream, so a growing latency can be compared. */
    bool is_bound = bound != BOUND_NONE && bound != BOUND_QUEUEING;
    runs->has_bounds |= is_bound;

    /* So is a ratio with pending deliveries, because an overload would otherwise have no effect. */
    double covered = caveat_share(samples, metric) < 0 ? 1 : caveat_coverage(samples, row, metric);
    return (Reading){ value, is_bound && !is_delivery_ratio(metric), isnan(covered) ? 0 : 1 - covered };
}

static void trial_read(Runs *runs, RunRequest request, const Trial *trial, const Samples *samples, RowId row)
{
    Series *series = request.series;
    ChangedRuns *values = &series->values;
    bool expects_nothing =
        trial->result && trial->scenario->workloads->len &&
        (isnan(result_metric(trial->result, "delivery_ratio")) || result_metric(trial->result, "publications") == 0);
    runs->screening_is_empty |= expects_nothing && !series->variation && !request.number;

    for (guint m = 0; runs->metrics[m]; m++) {
        g_assert(m < WATCHED_MOST);
        Reading reading = reading_of(runs, samples, row, runs->metrics[m]);
        bool is_awaited = !expects_nothing && !has_no_case(trial->result, runs->metrics[m]);
        if (isnan(reading.value) && is_awaited && measure_is_time(runs->metrics[m]))
            reading.value = INFINITY;

        if (request.number)
            values->confirmed[m][request.number - 1] = reading;
        else
            values->screened[m] = reading;
    }

    if (request.number <= PROBE_SEEDS)
        series->digests[request.number] = digest_of(runs, trial->result);
    if (trial->problem && !values->problem)
        values->problem = owner_take(runs->owner, g_utf8_make_valid(trial->problem->message, -1));
    if (!series->variation && !request.number)
        runs->budgets[series->variant] = trial_budget(trial->result ? trial->result->used : (RunBudget){ 0 });
    series->missing--;
}

static gint by_seed(gconstpointer a, gconstpointer b)
{
    return (gint)((const RunRequest *)a)->number - (gint)((const RunRequest *)b)->number;
}

static bool requests_run(Runs *runs, GArray *requests, GError **error)
{
    if (!requests->len)
        return true;

    g_array_sort(requests, by_seed);
    g_autofree Trial *list = g_new(Trial, requests->len + 1);
    for (guint i = 0; i < requests->len; i++)
        list[i] = trial_of(runs, g_array_index(requests, RunRequest, i));

    bool done = trials_run(runs->trials, list, requests->len, error);
    g_autoptr(Samples) samples = done ? trial_samples_apart(runs->plan, list, requests->len, error) : NULL;
    for (guint m = 0; samples && runs->metrics[m]; m++)
        samples_add_zeros(samples, runs->metrics[m]);

    for (guint i = 0; i < requests->len; i++) {
        if (samples)
            trial_read(runs, g_array_index(requests, RunRequest, i), &list[i], samples, (RowId){ i, 0 });
        trial_clear(&list[i]);
    }

    g_array_set_size(requests, 0);
    return samples != NULL;
}

/* A run without a source or receiver shows no effect of any key, so the next replication screens instead. */
static bool screening_find(Runs *runs, GError **error)
{
    enum { SKIPPED_MOST = 20 };
    while (runs->screening_is_empty && runs->screening < SKIPPED_MOST) {
        runs->screening_is_empty = false;
        runs->screening++;

        for (uint32_t v = 0; v < runs->plan->variant_count; v++) {
            RunRequest request = { series_of(runs, NULL, v), 0 };
            g_array_append_val(runs->written, request);
            request.series->missing++;
            runs->count++;
        }
        if (!requests_run(runs, runs->written, error))
            return false;
    }
    return true;
}

bool runs_work(Runs *runs, GError **error)
{
    uint64_t later = runs->expected - MIN(runs->count, runs->expected);
    trials_expect(runs->trials, runs->written->len + runs->changed->len + later);
    return requests_run(runs, runs->written, error) && screening_find(runs, error) &&
           requests_run(runs, runs->changed, error);
}
