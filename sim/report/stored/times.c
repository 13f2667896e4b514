/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/times.h"

#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/declared.h"
#include "core/metric_text.h"
#include "experiment/database/unpack.h"
#include "report/interval/delivery_interval.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"
#include "scenario/look.h"
#include "scenario/own/time_metrics.h"
#include "world/observe/measure/histogram_names.h"

/* Stands for the cases of within(), whose own facts are those of a ratio. */
static char *percentile_beside(const char *name, bool is_of_work)
{
    return g_strconcat(is_of_work ? "completion_p50_ms" : "latency_p50_ms", strchr(name, '['), NULL);
}

/* Returns NULL for a metric without METRIC_HISTOGRAM.  Free the name. */
static char *histogram_of(const char *metric)
{
    const char *histogram = metric_text(measure_find(metric), METRIC_HISTOGRAM);
    return histogram ? g_strconcat(histogram, strchr(metric, '['), NULL) : NULL;
}

/* Returns NULL if no ratio counts the cases of the metric.  Free the name. */
static char *ratio_of(const char *metric)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    return cases && measure_is_built_in(cases->share) ? g_strconcat(cases->share, strchr(metric, '['), NULL) : NULL;
}

SimTime row_deadline(const Samples *samples, RowId row)
{
    const char *text = settings_value(settings_of(samples, row.variant, row.point), "scenario", "deadline");
    SimTime deadline;
    return text && parse_duration(text, &deadline, NULL) ? deadline : SIM_NEVER;
}

/* ---- reading ---- */

/* Maps the name of a histogram to an array with an entry for each row, which maps a replication to its RunTimes. */
typedef GHashTable Histograms;

static void by_replication_free(gpointer runs)
{
    if (runs)
        g_hash_table_unref(runs);
}

static RunTimes *histograms_find(Histograms *histograms, const char *name, guint row, uint32_t replication)
{
    const GPtrArray *rows = g_hash_table_lookup(histograms, name);
    return rows && rows->pdata[row] ? g_hash_table_lookup(rows->pdata[row], GUINT_TO_POINTER(replication)) : NULL;
}

static GHashTable *runs_with(Histograms *histograms, const Samples *samples, const char *name, guint row)
{
    GPtrArray *rows = g_hash_table_lookup(histograms, name);
    if (!rows) {
        rows = g_ptr_array_new_with_free_func(by_replication_free);
        g_ptr_array_set_size(rows, (gint)row_count(samples));
        g_hash_table_insert(histograms, g_strdup(name), rows);
    }

    if (!rows->pdata[row])
        rows->pdata[row] = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    return rows->pdata[row];
}

static void add_run(Histograms *histograms, const Samples *samples, guint row, uint32_t replication, const GArray *bins)
{
    for (guint first = 0, end = 0; first < bins->len; first = end) {
        const HistogramRow *bin = &g_array_index(bins, HistogramRow, first);
        while (end < bins->len && g_array_index(bins, HistogramRow, end).name == bin->name)
            end++;

        if (histogram_has_times(bin->name))
            g_hash_table_insert(runs_with(histograms, samples, bin->name, row), GUINT_TO_POINTER(replication),
                                run_times_new(bin, end - first));
    }
}

static void add_own_percentiles(Histograms *histograms, const Samples *samples, guint metric)
{
    const char *name = samples_metric(samples, metric);
    g_autofree char *histogram = histogram_of(name);
    double level = percentile_level(measure_find(name));

    for (guint row = 0; histogram && row < row_count(samples); row++) {
        guint count;
        const Sample *runs =
            samples_of(samples, row / samples->points->len, row % samples->points->len, metric, &count);
        for (guint i = 0; i < count; i++) {
            RunTimes *times = histograms_find(histograms, histogram, row, runs[i].replication);
            if (times)
                run_times_know(times, level, runs[i].value);
        }
    }
}

static Histograms *histograms_of(const Samples *samples)
{
    if (samples->histograms)
        return samples->histograms;

    Histograms *histograms = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    g_autoptr(Unpacker) unpacker = unpacker_of_histograms(samples->db);
    g_autoptr(sqlite3_stmt) run =
        query_of_runs(samples, "SELECT id, variant, point, replication FROM run WHERE " QUERY_RUNS, NULL);
    while (sql_next(run)) {
        RowId row;
        bool is_known = samples_find_row(samples, query_text(run, 1), query_text(run, 2), &row);
        const GArray *bins = is_known ? unpacker_rows(unpacker, sqlite3_column_int64(run, 0)) : NULL;
        if (bins)
            add_run(histograms, samples, row_index(samples, row), (uint32_t)sqlite3_column_int64(run, 3), bins);
    }

    for (guint m = 0; m < samples->metrics->len; m++)
        add_own_percentiles(histograms, samples, m);
    return ((Samples *)samples)->histograms = histograms;
}

/* ---- rows ---- */

static void row_times_free(gpointer data)
{
    RowTimes *times = data;
    if (!times)
        return;

    g_array_unref(times->cases);
    g_ptr_array_unref(times->runs);
    pooled_times_free(times->pool);
    g_free(times);
}

static RowTimes *row_times_new(const Samples *samples, RowId row, const char *metric, const char *histogram)
{
    g_autofree char *ratio = ratio_of(metric);
    int counted = samples_find(samples->metrics, ratio ? ratio : metric);
    bool is_of_deliveries = ratio && is_delivery_ratio(ratio);
    g_autofree char *of_all = is_of_deliveries ? g_strdup(HISTOGRAM_LATENCY) : measure_base(histogram);

    RowTimes *times = g_new0(RowTimes, 1);
    times->runs = g_ptr_array_new();
    times->cases = counted < 0 ? g_array_new(FALSE, FALSE, sizeof(Sample))
                               : samples_runs(samples, row.variant, row.point, (guint)counted);

    bool is_complete = counted >= 0 || samples_find(samples->metrics, metric) < 0;
    for (guint i = 0; i < times->cases->len; i++) {
        const Sample *cases = &g_array_index(times->cases, Sample, i);
        guint index = row_index(samples, row);
        RunTimes *own = histograms_find(histograms_of(samples), histogram, index, cases->replication);
        RunTimes *all = histograms_find(histograms_of(samples), of_all, index, cases->replication);

        /* A part or phase that has all arrivals of its run needs no histogram of its own. */
        if (run_times_count(all) == cases->numerator && (!own || is_of_deliveries))
            own = all;
        g_ptr_array_add(times->runs, own);

        /* Before 1.1.0, the histogram left out the deliveries after a restart. */
        times->has_other_cases |= run_times_count(own) != cases->numerator;
        is_complete &= (run_times_count(own) > 0 || cases->numerator == 0) && (!ratio || cases->denominator > 0);
    }

    times->deadline = is_of_deliveries ? (double)row_deadline(samples, row) / SIM_MS : INFINITY;
    times->pool = is_complete ? times_pool(times, times->cases) : NULL;
    return times;
}

const RowTimes *times_of_row(const Samples *samples, RowId row, const char *metric)
{
    g_autofree char *histogram = histogram_of(metric);
    g_assert(histogram);

    GPtrArray *rows = g_dataset_get_data(samples, histogram);
    if (!rows) {
        rows = g_ptr_array_new_with_free_func(row_times_free);
        g_ptr_array_set_size(rows, (gint)row_count(samples));
        g_dataset_set_data_full(samples, histogram, rows, (GDestroyNotify)g_ptr_array_unref);
    }

    guint index = row_index(samples, row);
    if (!rows->pdata[index])
        rows->pdata[index] = row_times_new(samples, row, metric, histogram);
    return rows->pdata[index];
}

bool times_are_stored(const Samples *samples, const char *metric)
{
    g_autofree char *histogram = histogram_of(metric);
    if (!histogram)
        return false;

    /* Tables ask for each cell. */
    g_autofree char *key = g_strconcat("has ", histogram, NULL);
    if (g_dataset_get_data(samples, key))
        return true;

    FOR_ROWS (row, samples)
        if (!times_of_row(samples, row, metric)->pool)
            return false;

    g_dataset_set_data(samples, key, GINT_TO_POINTER(true));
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
    for (guint i = 0; i < runs->len; i++)
        list[i] = times_of_run(times, g_array_index(runs, Sample, i).replication);
    return pooled_times_new(list, runs->len, times->deadline);
}

GArray *times_within(const RowTimes *times, double limit)
{
    GArray *shares = g_array_copy(times->cases);
    for (guint i = 0; i < shares->len; i++) {
        Sample *run = &g_array_index(shares, Sample, i);
        if (isnan(run->denominator))
            run->denominator = run_times_count(times->runs->pdata[i]);

        run->numerator = fmin(run->numerator, pooled_times_within(times->pool, times->runs->pdata[i], limit));
        run->value = run->numerator / run->denominator;
    }
    return shares;
}

/* ---- percentile() and within() ---- */

static GArray *percentiles_of_runs(const RowTimes *times, double level)
{
    GArray *values = g_array_new(FALSE, FALSE, sizeof(Sample));
    for (guint i = 0; i < times->runs->len; i++) {
        const RunTimes *run = times->runs->pdata[i];
        g_autoptr(PooledTimes) alone = pooled_times_new(&run, 1, times->deadline);
        Sample own = { g_array_index(times->cases, Sample, i).replication, pooled_times_quantile(alone, level), NAN,
                       NAN };
        if (!isnan(own.value))
            g_array_append_val(values, own);
    }
    return values;
}

static bool has_cases(const Samples *samples, const char *percentile)
{
    g_autofree char *ratio = ratio_of(percentile);
    return ratio && samples_find(samples->metrics, ratio) >= 0;
}

void times_add_metric(Samples *samples, const char *name)
{
    if (!time_metric_find(name) || samples_find(samples->metrics, name) >= 0)
        return;

    g_autofree char *latency = percentile_beside(name, false);
    bool is_of_work = !has_cases(samples, latency);
    g_autofree char *percentile = percentile_beside(name, is_of_work);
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
        samples_add_values(samples, row.variant, row.point, name, runs);
    }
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
    for (guint i = 0; i < file->sections->len; i++) {
        const Section *section = file->sections->pdata[i];
        if (g_str_equal(section->kind, "expect"))
            add_listed_metrics(samples, settings_value(file, section->title, "metric"));
        if (g_str_equal(section->kind, "plot"))
            add_listed_metrics(samples, settings_value(file, section->title, "y"));
    }
}

/* ---- a run that is not stored ---- */

static RunTimes *result_histogram(const RunResult *result, const char *histogram)
{
    g_autoptr(GArray) bins = g_array_new(FALSE, FALSE, sizeof(HistogramRow));
    for (guint i = 0; i < result->histograms->len; i++)
        if (g_str_equal(g_array_index(result->histograms, HistogramRow, i).name, histogram))
            g_array_append_val(bins, g_array_index(result->histograms, HistogramRow, i));

    RunTimes *times = run_times_new((const HistogramRow *)(void *)bins->data, bins->len);
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        g_autofree char *own = histogram_of(row->name);
        if (g_strcmp0(own, histogram) == 0 && !isnan(row->value))
            run_times_know(times, percentile_level(measure_find(row->name)), row->value);
    }
    return times;
}

/* Free the result with g_free(). */
static RunTimes *result_times(const RunResult *result, const char *percentile)
{
    g_autofree char *histogram = histogram_of(percentile);
    RunTimes *times = result_histogram(result, histogram);
    if (run_times_count(times) > 0 || isnan(result_metric(result, percentile)))
        return times;

    g_free(times);
    g_autofree char *ratio = ratio_of(percentile);
    g_autofree char *of_all = ratio && is_delivery_ratio(ratio) ? g_strdup(HISTOGRAM_LATENCY) : measure_base(histogram);
    return result_histogram(result, of_all);
}

double result_share_within(const RunResult *result, const char *percentile, double limit)
{
    g_autofree char *stored = percentile_beside(percentile, false);
    g_autofree RunTimes *times = result_times(result, time_metric_find(percentile) ? stored : percentile);
    g_autoptr(PooledTimes) alone = pooled_times_new(&(const RunTimes *){ times }, 1, INFINITY);
    return pooled_times_within(alone, times, limit) / fmax(run_times_count(times), 1);
}

MetricRow result_any_metric(const RunResult *result, const char *name)
{
    const MetricRow none = { name, NAN, NAN, NAN };
    if (!time_metric_find(name))
        return result_metric_row(result, name) ? *result_metric_row(result, name) : none;

    g_autofree char *delivered = g_strconcat("delivery_ratio", strchr(name, '['), NULL);
    g_autofree char *percentile = percentile_beside(name, !result_metric_row(result, delivered));
    g_autofree char *ratio = ratio_of(percentile);
    const MetricRow *cases = ratio ? result_metric_row(result, ratio) : NULL;
    if (!cases)
        return none;

    if (!isnan(time_metric_limit(name))) {
        double within = cases->numerator * result_share_within(result, percentile, time_metric_limit(name));
        return (MetricRow){ name, within / cases->denominator, within, cases->denominator };
    }

    g_autofree RunTimes *times = result_times(result, percentile);
    g_autoptr(PooledTimes) alone = pooled_times_new(&(const RunTimes *){ times }, 1, INFINITY);
    return (MetricRow){ name, pooled_times_quantile(alone, percentile_level(measure_find(name))), NAN, NAN };
}
