/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of estimates: for each cell its mean and pooled value, and for each pair of cells their difference.
 *
 * An entry is computed when it is first read, and then stays as it is.  Tables, goals, `precision`, figures and exports
 * all read it through the functions of samples.h.  It depends on validity.c, which reads only the runs. */
#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "report/stored/samples.h"
#include "report/stored/validity.h"

typedef struct {
    guint variant, point, metric;
    guint against; /* the other variant of a difference; ALONE for a cell */
} EntryKey;

#define ALONE G_MAXUINT

typedef struct {
    EntryKey key;
    Estimate mean, pooled;
} CellEntry;

typedef struct {
    EntryKey key;
    Paired paired;
    Estimate mean; /* of the variant, in the replications of the difference */
} DifferenceEntry;

/* ---- what the runs show ---- */

static Estimate mean_of(const char *metric, const double *values, guint count)
{
    return (measure_is_share(metric) ? statistics_share : statistics_mean)(values, count, SAMPLES_CONFIDENCE);
}

static Estimate observed_ratio(const Samples *samples, guint variant, guint point, guint metric)
{
    guint count, known = 0;
    const Sample *list = samples_of(samples, variant, point, metric, &count);
    guint others;
    const Sample *fruitless = samples_fruitless(samples, variant, point, metric, &others);
    guint runs = count ? count + others : 0;
    g_autofree double *above = g_new(double, runs + 1), *below = g_new(double, runs + 1);
    for (guint i = 0; i < runs; i++) {
        const Sample *run = i < count ? &list[i] : &fruitless[i - count];
        if (isnan(run->numerator) || isnan(run->denominator))
            continue;
        above[known] = run->numerator;
        below[known++] = run->denominator;
    }
    Estimate ratio = statistics_ratio(above, below, known, SAMPLES_CONFIDENCE);
    return measure_is_share(samples_metric(samples, metric)) ? estimate_of_share(ratio, SAMPLES_CONFIDENCE) : ratio;
}

Estimate samples_observed(const Samples *samples, guint variant, guint point, guint metric, bool pooled)
{
    if (pooled)
        return observed_ratio(samples, variant, point, metric);

    guint count;
    const Sample *list = samples_of(samples, variant, point, metric, &count);
    g_autofree double *values = g_new(double, count + 1);
    for (guint i = 0; i < count; i++)
        values[i] = list[i].value;
    return mean_of(samples_metric(samples, metric), values, count);
}

/* ---- what they cannot show ---- */

double samples_trials(const Samples *samples, guint variant, guint point, guint metric)
{
    const MetricName *declared = measure_find(samples_metric(samples, metric));
    bool counts = declared && metric_is(declared, METRIC_OF_TRIALS);
    guint count;
    const Sample *list = samples_of(samples, variant, point, metric, &count);
    double trials = 0;
    for (guint i = 0; counts && i < count; i++)
        trials += list[i].denominator;
    return trials;
}

Estimate samples_widened(const char *metric, Estimate observed, double trials, const Exposure *exposure,
                         double confidence)
{
    if (!(trials > 0))
        return observed;
    if (exposure->is_deterministic && observed.least == observed.most) {
        observed.exact = true;
        observed.low = observed.high = observed.value;
        return observed;
    }
    if (is_delivery_ratio(metric))
        return delivery_interval(observed, trials, exposure, confidence);

    /* If all trials succeed, or all fail, the values do not vary, but the share is not certain. */
    if (observed.low == 1 && observed.high == 1)
        observed.low = statistics_without_miss(trials, confidence);
    else if (observed.low == 0 && observed.high == 0)
        observed.high = 1 - statistics_without_miss(trials, confidence);
    return observed;
}

/* Returns the index of `base` for the same workload, group or set as `metric`, or else for the whole run; or -1. */
static int find_for_part(const Samples *samples, const char *base, const char *metric)
{
    g_autofree char *name = g_strconcat(base, strchr(metric, '['), NULL);
    int found = samples_find(samples->metrics, name);
    return found < 0 ? samples_find(samples->metrics, base) : found;
}

Exposure samples_exposure(const Samples *samples, guint variant, guint point, const char *metric)
{
    Exposure exposure = validity_of(samples, variant, point)->exposure;
    int ratio = find_for_part(samples, "delivery_ratio", metric), made = find_for_part(samples, "publications", metric);
    if (ratio < 0 || made < 0)
        return exposure;

    guint count;
    const Sample *list = samples_of(samples, variant, point, (guint)made, &count);
    double publications = 0;
    for (guint i = 0; i < count; i++)
        publications += list[i].value;
    exposure.receivers = samples_trials(samples, variant, point, (guint)ratio) / fmax(publications, 1);
    return exposure;
}

/* ---- the entries ---- */

static guint key_hash(gconstpointer data)
{
    const guint prime = 1000003;
    const EntryKey *key = data;
    return ((key->variant * prime + key->point) * prime + key->metric) * prime + key->against;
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
}

static const CellEntry *cell_entry(const Samples *samples, guint variant, guint point, guint metric)
{
    EntryKey key = { variant, point, metric, ALONE };
    CellEntry *entry = g_hash_table_lookup(entries_of(samples), &key);
    if (entry)
        return entry;

    entry = g_new(CellEntry, 1);
    *entry = (CellEntry){ key, samples_observed(samples, variant, point, metric, false),
                          samples_observed(samples, variant, point, metric, true) };
    doubt_mark(samples, variant, point, metric, &entry->mean);

    double trials = samples_trials(samples, variant, point, metric);
    if (trials > 0) {
        const char *name = samples_metric(samples, metric);
        Exposure exposure = samples_exposure(samples, variant, point, name);
        entry->mean = samples_widened(name, entry->mean, trials, &exposure, SAMPLES_CONFIDENCE);
        entry->pooled = samples_widened(name, entry->pooled, trials, &exposure, SAMPLES_CONFIDENCE);
    }

    g_hash_table_add(entries_of(samples), entry);
    return entry;
}

/* The values of two cells in the replications that have both. */
typedef struct {
    double *own, *other;
    guint count;
} Pairs;

static Pairs pairs_new(const Samples *samples, guint metric, const guint cell[2], const guint against[2])
{
    guint runs;
    const Sample *list = samples_of(samples, cell[0], cell[1], metric, &runs);
    Pairs pairs = { g_new(double, runs + 1), g_new(double, runs + 1), 0 };
    for (guint i = 0; i < runs; i++) {
        pairs.own[pairs.count] = list[i].value;
        pairs.other[pairs.count] = samples_at(samples, against[0], against[1], metric, list[i].replication);
        pairs.count += !isnan(pairs.other[pairs.count]);
    }
    return pairs;
}

static void pairs_clear(Pairs *pairs)
{
    g_free(pairs->own);
    g_free(pairs->other);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Pairs, pairs_clear)

Paired samples_paired(const Samples *samples, guint metric, const guint cell[2], const guint against[2])
{
    g_auto(Pairs) pairs = pairs_new(samples, metric, cell, against);
    Paired found = statistics_paired(pairs.own, pairs.other, pairs.count, SAMPLES_CONFIDENCE);
    if (pairs.count && samples_mean(samples, cell[0], cell[1], metric).exact &&
        samples_mean(samples, against[0], against[1], metric).exact) {
        found.difference.exact = true;
        found.difference.low = found.difference.high = found.difference.value;
    }

    bool bounded = measure_is_share(samples_metric(samples, metric));
    for (guint i = 0; i < pairs.count; i++)
        bounded &= pairs.own[i] <= 1 && pairs.other[i] <= 1; /* a utilization can exceed 100 % */
    if (bounded)
        found.difference = estimate_of_share_difference(found.difference);
    return found;
}

static const DifferenceEntry *difference_entry(const Samples *samples, EntryKey key)
{
    DifferenceEntry *entry = g_hash_table_lookup(entries_of(samples), &key);
    if (entry)
        return entry;

    const guint cell[2] = { key.variant, key.point }, against[2] = { key.against, key.point };
    entry = g_new(DifferenceEntry, 1);
    *entry = (DifferenceEntry){ key, samples_paired(samples, key.metric, cell, against),
                                samples_mean(samples, key.variant, key.point, key.metric) };

    size_t count = entry->paired.difference.count;
    if (count && count < entry->mean.count) {
        g_auto(Pairs) pairs = pairs_new(samples, key.metric, cell, against);
        entry->mean = mean_of(samples_metric(samples, key.metric), pairs.own, pairs.count);
        doubt_mark(samples, key.variant, key.point, key.metric, &entry->mean);
    }

    g_hash_table_add(entries_of(samples), entry);
    return entry;
}

/* ---- reading them ---- */

Estimate samples_mean(const Samples *samples, guint variant, guint point, guint metric)
{
    return cell_entry(samples, variant, point, metric)->mean;
}

Estimate samples_pooled(const Samples *samples, guint variant, guint point, guint metric)
{
    return cell_entry(samples, variant, point, metric)->pooled;
}

Paired samples_difference(const Samples *samples, guint variant, guint against, guint point, guint metric)
{
    return difference_entry(samples, (EntryKey){ variant, point, metric, against })->paired;
}

Estimate samples_mean_of_pairs(const Samples *samples, guint variant, guint partner, guint point, guint metric)
{
    return difference_entry(samples, (EntryKey){ variant, point, metric, partner })->mean;
}

Estimate samples_reported(const Samples *samples, guint variant, guint point, const char *metric)
{
    Estimate mean = samples_named(samples, variant, point, metric);
    if (!mean.count || !measure_is_pooled(metric))
        return mean;

    Estimate pooled = samples_pooled(samples, variant, point, (guint)samples_find(samples->metrics, metric));
    pooled.few_runs = mean.few_runs;

    /* Equal runs need no pooling, whose rounding errors would give them an interval. */
    return isnan(pooled.value) || (mean.least == mean.most && pooled.count <= mean.count) ? mean : pooled;
}

Estimate samples_named(const Samples *samples, guint variant, guint point, const char *metric)
{
    int m = samples_find(samples->metrics, metric);
    if (m < 0)
        return (Estimate){ .value = NAN, .low = NAN, .high = NAN };
    return samples_mean(samples, variant, point, (guint)m);
}

double samples_value(const Samples *samples, guint variant, guint point, const char *metric)
{
    Estimate mean = samples_named(samples, variant, point, metric);
    return mean.count ? mean.value : 0;
}

bool samples_extremes(const Samples *samples, guint metric, double *least, double *most)
{
    const double *known = g_hash_table_lookup(samples->extremes, samples_metric(samples, metric));
    *least = known ? known[0] : NAN;
    *most = known ? known[1] : NAN;
    if (known)
        return !isnan(*least);
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        double mean = samples_mean(samples, i / samples->points->len, i % samples->points->len, metric).value;
        *least = fmin(*least, mean);
        *most = fmax(*most, mean);
    }
    g_hash_table_insert(samples->extremes, g_strdup(samples_metric(samples, metric)),
                        g_memdup2((double[]){ *least, *most }, 2 * sizeof(double)));
    return !isnan(*least);
}

Scale samples_scale(const Samples *samples, guint metric)
{
    double least = NAN, most = 0;
    for (guint i = 0, points = samples->points->len; i < samples->variants->len * points; i++) {
        double size = fabs(samples_mean(samples, i / points, i % points, metric).value);
        if (size > 0) {
            least = fmin(least, size);
            most = fmax(most, size);
        }
    }
    const char *name = samples_metric(samples, metric);
    return measure_scale(name, measure_typical(name, least, most));
}

double samples_spread(const Samples *samples, guint point, guint metric)
{
    double least = NAN, most = NAN;
    for (guint v = 0; v < samples->variants->len; v++) {
        double mean = samples_mean(samples, v, point, metric).value;
        least = fmin(least, mean);
        most = fmax(most, mean);
    }
    return isnan(least) ? 0 : most - least;
}

bool samples_pools_any(const Samples *samples, const GArray *chosen)
{
    for (guint i = 0; i < chosen->len && samples->replications > 1; i++)
        if (measure_is_pooled(samples_metric(samples, g_array_index(chosen, guint, i))))
            return true;
    return false;
}
