/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/times.h"

#include <math.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/hash.h"
#include "core/metric_text.h"
#include "experiment/database/unpack.h"
#include "report/interval/delivery_interval.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"
#include "scenario/look.h"
#include "scenario/own/time_metrics.h"
#include "world/observe/measure/histogram_names.h"

#define LONGEST_LATENCY "latency_max_ms"

/* Stands for the cases of within(), whose own facts are those of a ratio. */
static const char *percentile_beside(const char *name, bool is_of_work)
{
    return measure_of_same_part(is_of_work ? "completion_p50_ms" : "latency_p50_ms", name);
}

/* Returns NULL for a metric without METRIC_HISTOGRAM. */
static const char *histogram_of(const char *metric)
{
    const char *histogram = metric_text(measure_find(metric), METRIC_HISTOGRAM);
    return histogram ? measure_of_same_part(histogram, metric) : NULL;
}

/* Returns the ratio that counts the cases of a percentile; NULL if there is none. */
static const char *times_ratio(const char *metric)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    const char *ratio = metric_text(measure_find(metric), METRIC_COUNTED_BY);
    if (!ratio && cases)
        ratio = cases->share;
    return ratio && measure_is_built_in(ratio) ? measure_of_same_part(ratio, metric) : NULL;
}

/* ---- reading ---- */

/* Maps the name of a histogram to a table that maps a row and a replication (guint64) to their RunTimes. */
typedef GHashTable Histograms;

static RunTimes *histograms_find(Histograms *histograms, const char *name, guint row, uint32_t replication)
{
    GHashTable *runs = g_hash_table_lookup(histograms, name);
    guint64 key = (guint64)row << 32 | replication;
    return runs ? g_hash_table_lookup(runs, &key) : NULL;
}

static void histograms_add(Histograms *histograms, const char *name, guint row, uint32_t replication, RunTimes *times)
{
    if (!g_hash_table_contains(histograms, name))
        g_hash_table_insert(histograms, g_strdup(name), g_hash_table_new_full(hash_u64, g_int64_equal, g_free, g_free));

    guint64 key = (guint64)row << 32 | replication;
    g_hash_table_insert(g_hash_table_lookup(histograms, name), g_memdup2(&key, sizeof key), times);
}

static void add_run(Histograms *histograms, guint row, uint32_t replication, const GArray *bins)
{
    for (guint first = 0, end = 0; first < bins->len; first = end) {
        const HistogramRow *bin = &g_array_index(bins, HistogramRow, first);
        while (end < bins->len && g_array_index(bins, HistogramRow, end).name == bin->name)
            end++;

        if (histogram_has_times(bin->name))
            histograms_add(histograms, bin->name, row, replication, run_times_new(bin, end - first));
    }
}

static void add_own_percentiles(Histograms *histograms, const Samples *samples, guint metric)
{
    const char *name = samples_metric(samples, metric);
    const char *histogram = histogram_of(name);
    double level = percentile_level(measure_find(name));

    FOR_ROWS (row, samples) {
        guint count;
        const Sample *runs = samples_of(samples, row, metric, &count);
        for (guint i = 0; i < count; i++) {
            RunTimes *times = histograms_find(histograms, histogram, row_index(samples, row), runs[i].replication);
            if (times)
                run_times_know(times, level, runs[i].value);
        }
    }
}

static Histograms *histograms_of(const Samples *samples)
{
    if (samples->histograms)
        return samples->histograms;

    Histograms *histograms = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_hash_table_unref);
    g_autoptr(Unpacker) unpacker = unpacker_of_histograms(samples->db);
    g_autoptr(sqlite3_stmt) run =
        query_of_runs(samples, "SELECT id, variant, point, replication FROM run WHERE " QUERY_RUNS, NULL);
    for (RowId row; query_next_row(samples, run, 1, &row);) {
        const GArray *bins = unpacker_rows(unpacker, sqlite3_column_int64(run, 0));
        if (bins)
            add_run(histograms, row_index(samples, row), (uint32_t)sqlite3_column_int64(run, 3), bins);
    }

    for (guint m = 0; m < samples->metrics->len; m++)
        if (histogram_of(samples_metric(samples, m)))
            add_own_percentiles(histograms, samples, m);
    return ((Samples *)samples)->histograms = owner_take(samples->owner, histograms);
}

const RunTimes *times_find(const Samples *samples, RowId row, const char *histogram, uint32_t replication)
{
    return histograms_find(histograms_of(samples), histogram, row_index(samples, row), replication);
}

/* ---- rows ---- */

RowTimes *row_times_empty(GArray *cases)
{
    RowTimes *times = g_new(RowTimes, 1);
    *times = (RowTimes){ cases, g_ptr_array_new(), .longest = g_array_new(FALSE, FALSE, sizeof(double)) };
    return times;
}

static void row_times_free(gpointer data)
{
    RowTimes *times = data;
    g_array_unref(times->cases);
    g_array_unref(times->longest);
    g_clear_pointer(&times->totals, g_array_unref);
    g_ptr_array_unref(times->runs);
    pooled_times_free(times->pool);
    g_free(times);
}

/* The maximum latency of the same part, or else of the whole run. */
static double longest_latency(const Samples *samples, RowId row, const char *metric, uint32_t replication)
{
    double longest = fmin(samples_named_at(samples, row, measure_of_same_part(LONGEST_LATENCY, metric), replication),
                          samples_named_at(samples, row, LONGEST_LATENCY, replication));
    return isnan(longest) || !measure_is_built_in(LONGEST_LATENCY) ? INFINITY : longest;
}

/* Follows METRIC_ELSE_HISTOGRAMS.  A part with all publications has the windows of the whole run. */
static const RunTimes *find_other_times(const Samples *samples, RowId row, const char *metric, uint32_t replication)
{
    const char *others = metric_text(measure_find(metric), METRIC_ELSE_HISTOGRAMS);
    if (!others)
        return NULL;

    g_autofree char *whole = measure_base(metric);
    g_autofree char *list = g_strjoin(",", histogram_of(whole), others, NULL);
    g_auto(GStrv) names = g_strsplit(list, ",", -1);
    const RunTimes *found = NULL;
    for (char **name = names; *name && !found; name++)
        found = times_find(samples, row, measure_of_same_part(*name, metric), replication);
    for (char **name = names; *name && !found; name++)
        found = times_find(samples, row, *name, replication);
    return found;
}

static RowTimes *row_times_new(const Samples *samples, RowId row, const char *metric, const char *base)
{
    const char *histogram = measure_of_same_part(base, metric);
    const char *ratio = times_ratio(metric);
    const char *counted = ratio ? ratio_with_late(samples, ratio) : metric;
    bool is_of_deliveries = ratio && is_delivery_ratio(ratio);
    g_autofree char *of_all = is_of_deliveries ? g_strdup(HISTOGRAM_LATENCY) : measure_base(histogram);

    RowTimes *times = row_times_empty(samples_runs(samples, row, counted));

    bool is_stored = samples_find(samples->metrics, metric) >= 0;
    bool is_complete = samples_find(samples->metrics, counted) >= 0 || !is_stored;
    FOR_ITEMS (const Sample, cases, times->cases) {
        const RunTimes *own = times_find(samples, row, histogram, cases->replication);
        const RunTimes *all = times_find(samples, row, of_all, cases->replication);

        /* A part or phase that has all arrivals of its run needs no histogram of its own. */
        bool has_value = !isnan(samples_named_at(samples, row, metric, cases->replication));
        if (!own && has_value)
            own = find_other_times(samples, row, metric, cases->replication);

        double arrivals = own && is_of_deliveries ? run_times_count(own) : cases->numerator;
        if (is_of_deliveries && has_value) /* the ratio may count catch-ups too */
            arrivals = fmin(arrivals, run_times_count(all));
        if (all && run_times_count(all) == arrivals && (!own || is_of_deliveries))
            own = all;
        g_ptr_array_add(times->runs, (gpointer)own);

        double longest = is_of_deliveries ? longest_latency(samples, row, metric, cases->replication) : INFINITY;
        g_array_append_val(times->longest, longest);

        /* A delivery that follows a downtime of its receiver has no latency. */
        bool has_times = cases->numerator != 0 && (has_value || !is_of_deliveries || !is_stored);
        times->has_other_cases |= !is_of_deliveries && run_times_count(own) != cases->numerator;
        is_complete &= (run_times_count(own) > 0 || !has_times) && (!ratio || cases->denominator > 0);
    }

    times->pool = is_complete ? times_pool(times, times->cases) : NULL;
    return times;
}

/* What is known of one histogram. */
typedef struct {
    GHashTable *rows; /* maps the index of a row to its RowTimes */
    bool is_stored;   /* all rows were seen to have a pool; tables ask for each cell */
} Known;

static void known_free(gpointer data)
{
    Known *known = data;
    g_hash_table_unref(known->rows);
    g_free(known);
}

/* A study can have thousands of histograms, and a dataset searches its keys one by one. */
static Known *known_of(const Samples *samples, const char *histogram)
{
    GHashTable *all = g_dataset_get_data(samples, "times");
    if (!all) {
        all = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, known_free);
        g_dataset_set_data_full(samples, "times", all, (GDestroyNotify)g_hash_table_unref);
    }

    Known *known = g_hash_table_lookup(all, histogram);
    if (!known) {
        known = g_new0(Known, 1);
        known->rows = g_hash_table_new_full(NULL, NULL, NULL, row_times_free);
        g_hash_table_insert(all, g_strdup(histogram), known);
    }
    return known;
}

const RowTimes *times_once(const Samples *samples, RowId row, const char *metric, const char *histogram,
                           TimesReader *read)
{
    GHashTable *rows = known_of(samples, measure_of_same_part(histogram, metric))->rows;
    gpointer key = GUINT_TO_POINTER(row_index(samples, row));
    if (!g_hash_table_contains(rows, key))
        g_hash_table_insert(rows, key, read(samples, row, metric, histogram));
    return g_hash_table_lookup(rows, key);
}

const RowTimes *times_of_row(const Samples *samples, RowId row, const char *metric)
{
    const char *histogram = metric_text(measure_find(metric), METRIC_HISTOGRAM);
    g_assert(histogram);
    return times_once(samples, row, metric, histogram, row_times_new);
}

bool times_are_stored(const Samples *samples, const char *metric)
{
    const char *histogram = histogram_of(metric);
    if (!histogram)
        return false;

    Known *known = known_of(samples, histogram);
    if (known->is_stored)
        return true;

    FOR_ROWS (row, samples)
        if (!times_of_row(samples, row, metric)->pool)
            return false;

    known->is_stored = true;
    return true;
}

const RunTimes *times_of_run(const RowTimes *times, uint32_t replication)
{
    guint index;
    bool is_found = g_array_binary_search(times->cases, &replication, compare_u32, &index);
    return is_found ? times->runs->pdata[index] : NULL;
}

PooledTimes *times_pool(const RowTimes *times, const GArray *runs)
{
    g_autofree const RunTimes **list = g_new(const RunTimes *, runs->len + 1);
    double longest = 0;
    for (guint i = 0; i < runs->len; i++) {
        guint index;
        bool is_found = g_array_binary_search(times->cases, &g_array_index(runs, Sample, i), compare_u32, &index);
        list[i] = is_found ? times->runs->pdata[index] : NULL;
        if (run_times_count(list[i]) > 0)
            longest = fmax(longest, g_array_index(times->longest, double, index));
    }
    return pooled_times_new(list, runs->len, longest);
}

static GArray *shares_up_to(const RowTimes *times, double limit, bool has_whole_bucket)
{
    GArray *shares = g_array_copy(times->cases);
    for (guint i = 0; i < shares->len; i++) {
        Sample *run = &g_array_index(shares, Sample, i);
        const RunTimes *own = times->runs->pdata[i];
        if (isnan(run->denominator))
            run->denominator = run_times_count(own);

        double count =
            has_whole_bucket ? run_times_up_to_bucket(own, limit) : pooled_times_within(times->pool, own, limit);
        if (times->totals)
            run->numerator = count * run->denominator / g_array_index(times->totals, double, i);
        else
            run->numerator = fmin(run->numerator, count);
        run->value = run->numerator / run->denominator;
    }
    return shares;
}

GArray *times_within(const RowTimes *times, double limit)
{
    return shares_up_to(times, limit, false);
}

GArray *times_up_to_bucket(const RowTimes *times, double limit)
{
    return shares_up_to(times, limit, true);
}

/* ---- percentile() and within() ---- */

static GArray *percentiles_of_runs(const RowTimes *times, double level)
{
    GArray *values = g_array_new(FALSE, FALSE, sizeof(Sample));
    for (guint i = 0; i < times->runs->len; i++) {
        const RunTimes *run = times->runs->pdata[i];
        g_autoptr(PooledTimes) alone = pooled_times_new(&run, 1, g_array_index(times->longest, double, i));
        Sample own = { g_array_index(times->cases, Sample, i).replication, pooled_times_quantile(alone, level), NAN,
                       NAN };
        if (!isnan(own.value))
            g_array_append_val(values, own);
    }
    return values;
}

static bool has_cases(const Samples *samples, const char *percentile)
{
    const char *ratio = times_ratio(percentile);
    return ratio && samples_find(samples->metrics, ratio) >= 0;
}

void times_add_metric(Samples *samples, const char *name)
{
    if (!time_metric_find(name) || samples_find(samples->metrics, name) >= 0)
        return;

    bool is_of_work = !has_cases(samples, percentile_beside(name, false));
    const char *percentile = percentile_beside(name, is_of_work);
    if (!has_cases(samples, percentile) || !times_are_stored(samples, percentile))
        return;

    /* Headings and file names of a part use the label of the whole. */
    g_autofree char *whole = measure_base(name);
    time_metric_bind(whole, !has_cases(samples, "latency_p50_ms"));
    time_metric_bind(name, is_of_work);

    double level = percentile_level(measure_find(name));
    FOR_ROWS (row, samples) {
        const RowTimes *times = times_of_row(samples, row, percentile);
        g_autoptr(GArray) runs =
            isnan(level) ? times_within(times, time_metric_limit(name)) : percentiles_of_runs(times, level);
        samples_add_values(samples, row, name, runs);
    }
}

Estimate times_allow_for_guess(const Samples *samples, RowId row, const char *metric, Estimate share, double cases)
{
    if (!share.exact || !time_metric_find(metric) || isnan(time_metric_limit(metric)))
        return share;

    const char *percentile = percentile_beside(metric, !has_cases(samples, percentile_beside(metric, false)));
    double fewer, more;
    pooled_times_doubt(times_of_row(samples, row, percentile)->pool, time_metric_limit(metric), &fewer, &more);

    share.exact = fewer + more == 0;
    share.low = fmax(share.low - fewer / cases, 0);
    share.high = fmin(share.high + more / cases, 1);
    return share;
}

static void add_listed_metrics(Samples *samples, const char *list)
{
    bool is_marked;
    g_auto(GStrv) names = look_metrics(list ? list : "", &is_marked);
    for (char **name = names; *name; name++)
        times_add_metric(samples, *name);
}

void times_add_named_metrics(Samples *samples)
{
    const Ini *file = settings_file(samples);
    add_listed_metrics(samples, settings_of_experiment(samples, "answer"));
    FOR_SECTIONS (section, file->sections) {
        if (g_str_equal(section->kind, "expect"))
            add_listed_metrics(samples, settings_value(file, section->title, "metric"));
        if (g_str_equal(section->kind, "plot"))
            add_listed_metrics(samples, settings_value(file, section->title, "y"));
    }
}
