/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of estimates: for each cell its mean, pooled value and marks, and for each pair of cells their difference.
 *
 * An entry is computed when it is first read, and then stays as it is.  Tables, goals, `precision`, figures and exports
 * all read it through the functions of samples.h.  It depends on validity.c, which reads only the runs. */
#include <math.h>
#include <string.h>

#include "core/metric_text.h"
#include "report/stored/estimator.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/interruption_interval.h"
#include "report/stored/percentiles.h"
#include "report/stored/row_facts.h"
#include "report/stored/validity.h"
#include "report/stored/settings.h"
#include "report/stored/times.h"
#include "scenario/own/time_metrics.h"

typedef struct {
    RowPair rows; /* the variant of the base is ALONE for a cell */
    guint metric;
    DifferenceKind kind;
    double confidence;
} EntryKey;

#define ALONE G_MAXUINT

typedef struct {
    EntryKey key;
    CellEstimates cell;
} CellEntry;

typedef struct {
    EntryKey key;
    Difference difference;
} DifferenceEntry;

int samples_find_for_part(const Samples *samples, const char *base, const char *metric)
{
    int found = samples_find(samples->metrics, measure_of_same_part(base, metric));
    return found < 0 ? samples_find(samples->metrics, base) : found;
}

/* ---- the entries ---- */

static guint key_hash(gconstpointer data)
{
    const guint prime = 1000003;
    const EntryKey *key = data;
    RowId row = key->rows.other;

    /* The metrics of a row are read one after the other, so their entries should be neighbors in the table. */
    return ((row.variant * prime + row.point) * prime + key->rows.base.variant) * prime + key->metric;
}

static gboolean key_equal(gconstpointer a, gconstpointer b)
{
    return memcmp(a, b, sizeof(EntryKey)) == 0;
}

/* A set of entries, each of which begins with its key. */
static GHashTable *entries_of(const Samples *samples)
{
    if (!samples->estimates)
        ((Samples *)samples)->estimates = g_hash_table_new_full(key_hash, key_equal, g_free, NULL);
    return samples->estimates;
}

void samples_forget_estimates(Samples *samples)
{
    g_clear_pointer(&samples->estimates, g_hash_table_unref);
    g_hash_table_remove_all(samples->extremes);
    g_dataset_destroy(samples); /* the caches of other files */
}

/* Equal runs need no pooling, whose rounding errors would give them an interval. */
static bool pools_cases(const char *metric, const CellEstimates *cell)
{
    return metric_text(measure_find(metric), METRIC_OF_ALL_RUNS) && !isnan(cell->pooled.value) &&
           cell->mean.least != cell->mean.most;
}

static CellEstimates cell_compute(const Samples *samples, RowId row, guint metric)
{
    const char *name = samples_metric(samples, metric);
    g_autoptr(GArray) runs = percentile_runs(samples, row, metric);
    CellEstimates cell = { .trials = runs_trials(name, runs) };
    Exposure exposure = cell.trials > 0 ? samples_exposure(samples, row, name) : validity_of(samples, row)->exposure;
    if (time_metric_find(name)) /* a ratio can be exact although the times are random */
        exposure.is_deterministic &= row_is_deterministic(samples, row);

    cell.mean = runs_estimate(name, runs, false, &exposure, samples->confidence);
    cell.pooled = runs_estimate(name, runs, true, &exposure, samples->confidence);
    cell.mean = times_allow_for_guess(samples, row, name, cell.mean, cell.trials);
    cell.pooled = times_allow_for_guess(samples, row, name, cell.pooled, cell.trials);
    if (pools_cases(name, &cell))
        cell.mean = cell.pooled;
    if (percentile_is_pooled(samples, row, name)) {
        Estimate percentile = percentile_of_runs(samples, row, name, runs, cell.mean);
        cell.mean = cell.pooled = estimate_unless_client_may_move(name, percentile, &exposure);
    }
    cell.mean.few_runs = cell.pooled.few_runs = validity_of(samples, row)->runs_needed > 0;

    bool is_bound = row_bound(samples, row, name) != BOUND_NONE;
    cell.mean.cut = is_bound && cell.mean.count;
    cell.pooled.cut = is_bound && cell.pooled.count;

    if (is_interruption(name)) {
        Estimate ratio = samples_named(samples, row, HEADLINE_OF_FAILURE);
        double unseen_cost = interruption_unseen_cost(samples, row, ratio);
        cell.mean = interruption_interval(cell.mean, unseen_cost);
    }
    return cell;
}

const CellEstimates *samples_cell(const Samples *samples, RowId row, guint metric)
{
    EntryKey key = { .rows = { row, { ALONE, 0 } }, .metric = metric, .confidence = samples->confidence };
    CellEntry *entry = g_hash_table_lookup(entries_of(samples), &key);
    if (!entry) {
        entry = g_new(CellEntry, 1);
        *entry = (CellEntry){ key, cell_compute(samples, row, metric) };
        g_hash_table_add(entries_of(samples), entry);
    }
    return &entry->cell;
}

/* Equal runs need no pooling, whose rounding errors would give them an interval. */
static bool needs_pooling(const char *metric, const CellEstimates *cell)
{
    bool are_equal = cell->mean.least == cell->mean.most && cell->pooled.count <= cell->mean.count;
    return !isnan(cell->pooled.value) && !are_equal && measure_is_pooled(metric);
}

/* The value of a cell in those of its runs that a difference has used. */
static Estimate value_in_runs(const Samples *samples, RowId row, guint metric, const GArray *used, bool pooled)
{
    const char *name = samples_metric(samples, metric);
    const CellEstimates *cell = samples_cell(samples, row, metric);
    Estimate all = pooled ? cell->pooled : cell->mean;
    if (!used->len || used->len == all.count)
        return all;

    Estimate mean = runs_estimate(name, used, pooled, NULL, samples->confidence);
    return percentile_of_runs(samples, row, name, used, mean);
}

Paired row_pair_subtract(const Samples *samples, RowPair rows, const char *metric, GArray *runs, GArray *base,
                         bool pooled)
{
    /* The pairs alone would waste the runs that `precision` has added to one row. */
    guint count = row_facts(samples, rows.other)->runs;
    if (samples_have_precision(samples) && count != row_facts(samples, rows.base)->runs)
        return runs_subtract_means(metric, runs, base, pooled, samples->confidence);
    return runs_subtract(metric, runs, base, pooled, samples->confidence);
}

static Difference difference_compute(const Samples *samples, EntryKey key)
{
    RowPair rows = key.rows;
    const char *name = samples_metric(samples, key.metric);
    const CellEstimates *other = samples_cell(samples, rows.other, key.metric);
    const CellEstimates *base = samples_cell(samples, rows.base, key.metric);
    bool pooled = key.kind == DIFFERENCE_REPORTED && other->mean.count && base->mean.count &&
                  (needs_pooling(name, other) || needs_pooling(name, base));
    pooled |=
        !metric_text(measure_find(name), METRIC_HISTOGRAM) && (pools_cases(name, other) || pools_cases(name, base));

    g_autoptr(GArray) runs = percentile_runs(samples, rows.other, key.metric);
    g_autoptr(GArray) partners = percentile_runs(samples, rows.base, key.metric);
    bool are_percentiles = runs->len && partners->len && percentile_is_pooled(samples, rows.other, name) &&
                           percentile_is_pooled(samples, rows.base, name);
    Paired paired = are_percentiles ? percentile_subtract(samples, rows, name, runs, partners)
                                    : row_pair_subtract(samples, rows, name, runs, partners, pooled);
    if (pooled && isnan(paired.difference.value)) /* one variant has delivered nothing in the pairs */
        paired = runs_subtract(name, runs, partners, false, samples->confidence);

    ExposedRatio own = { other->mean, &validity_of(samples, rows.other)->exposure };
    ExposedRatio against = { base->mean, &validity_of(samples, rows.base)->exposure };
    paired.difference = delivery_difference(name, paired.difference, own, against);

    if (runs->len && other->mean.exact && base->mean.exact) {
        paired.difference.exact = true;
        paired.difference.low = paired.difference.high = paired.difference.value;
    }
    return (Difference){ value_in_runs(samples, rows.other, key.metric, runs, pooled),
                         value_in_runs(samples, rows.base, key.metric, partners, pooled), paired };
}

Difference row_pair_difference(const Samples *samples, DifferenceKind kind, RowPair rows, guint metric)
{
    bool is_cost = measure_is_pooled(samples_metric(samples, metric));
    EntryKey key = { rows, metric, is_cost ? kind : DIFFERENCE_OF_MEANS, samples->confidence };

    DifferenceEntry *entry = g_hash_table_lookup(entries_of(samples), &key);
    if (!entry) {
        entry = g_new(DifferenceEntry, 1);
        *entry = (DifferenceEntry){ key, difference_compute(samples, key) };
        g_hash_table_add(entries_of(samples), entry);
    }
    return entry->difference;
}

/* ---- reading them ---- */

Estimate samples_mean(const Samples *samples, RowId row, guint metric)
{
    return samples_cell(samples, row, metric)->mean;
}

Estimate samples_reported(const Samples *samples, RowId row, const char *metric)
{
    int m = samples_find(samples->metrics, metric);
    const CellEstimates *cell = m < 0 ? NULL : samples_cell(samples, row, (guint)m);
    return cell && needs_pooling(metric, cell) ? cell->pooled : samples_named(samples, row, metric);
}

Estimate samples_named(const Samples *samples, RowId row, const char *metric)
{
    int m = samples_find(samples->metrics, metric);
    if (m < 0)
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };
    return samples_mean(samples, row, (guint)m);
}

double samples_value(const Samples *samples, RowId row, const char *metric)
{
    Estimate mean = samples_named(samples, row, metric);
    return mean.count ? mean.value : 0;
}

Range samples_range(const Samples *samples, const char *metric)
{
    Range *means = g_hash_table_lookup(samples->extremes, metric);
    if (!means && samples_find(samples->metrics, metric) >= 0) {
        means = g_memdup2(&RANGE_EMPTY, sizeof *means);
        FOR_ROWS (row, samples)
            range_add(means, samples_named(samples, row, metric).value);
        g_hash_table_insert(samples->extremes, g_strdup(metric), means);
    }
    return means ? *means : RANGE_EMPTY;
}

double samples_spread(const Samples *samples, guint point, guint metric)
{
    Range means = RANGE_EMPTY;
    for (guint v = 0; v < samples->variants->len; v++)
        range_add(&means, samples_mean(samples, (RowId){ v, point }, metric).value);

    return isnan(means.min) ? 0 : means.max - means.min;
}
