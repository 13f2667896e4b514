/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/latencies.h"

#include <math.h>
#include <stdlib.h>

#include "core/binary_search.h"
#include "core/compare.h"
#include "core/histogram_bucket.h"
#include "report/stored/headline.h"
#include "report/stored/lower_bound.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "world/observe/measure/histogram_names.h"

typedef struct {
    SimTime low;
    uint64_t count;
} Bucket;

typedef struct {
    const Sample *runs; /* of the ratio */
    guint count;
    GArray **buckets; /* for each run */
    Histogram pooled;
} RowLatencies;

typedef struct {
    RowLatencies *rows; /* the index is variant × number of points + point */
    guint count;
    bool is_complete;
    bool has_other_cases; /* some histogram counts more or fewer cases than the ratio */
} Latencies;

/* ---- reading ---- */

static Latencies *latencies_new(const Samples *samples, const char *ratio)
{
    int metric = samples_find(samples->metrics, ratio);
    guint points = samples->points->len;
    Latencies *latencies = g_new0(Latencies, 1);
    latencies->count = samples->variants->len * points;
    latencies->rows = g_new0(RowLatencies, latencies->count + 1);

    for (guint i = 0; metric >= 0 && i < latencies->count; i++) {
        RowLatencies *row = &latencies->rows[i];
        row->runs = samples_of(samples, i / points, i % points, (guint)metric, &row->count);
        row->buckets = g_new(GArray *, row->count);
        for (guint run = 0; run < row->count; run++)
            row->buckets[run] = g_array_new(FALSE, FALSE, sizeof(Bucket));
    }
    return latencies;
}

static void latencies_free(gpointer data)
{
    Latencies *latencies = data;
    for (guint i = 0; i < latencies->count; i++) {
        RowLatencies *row = &latencies->rows[i];
        for (guint run = 0; run < row->count; run++)
            g_array_unref(row->buckets[run]);
        g_free(row->buckets);
        histogram_clear(&row->pooled);
    }

    g_free(latencies->rows);
    g_free(latencies);
}

static const Sample *find_run(const void *runs, guint count, uint32_t replication)
{
    return count ? bsearch(&replication, runs, count, sizeof(Sample), compare_u32) : NULL;
}

/* Returns the number of deliveries in the histogram. */
static double read_buckets(sqlite3_stmt *query, GArray *buckets)
{
    double deliveries = 0;
    while (sql_next(query)) {
        SimTime low = sqlite3_column_int64(query, 0);
        int64_t count = sqlite3_column_int64(query, 1);
        if (low < 0 || count <= 0)
            continue;

        g_array_append_vals(buckets, &(Bucket){ low, (uint64_t)count }, 1);
        deliveries += (double)count;
    }

    sqlite3_reset(query);
    return deliveries;
}

/* Returns false if a run lacks its histogram. */
static bool read_runs(const Samples *samples, Latencies *latencies, const char *ratio)
{
    static const char runs_sql[] = "SELECT run.id, variant, point, replication, publications_due_during > 0 "
                                   "FROM run LEFT JOIN run_facts ON run_facts.run = run.id WHERE " QUERY_RUNS;
    static const char buckets_sql[] = "SELECT low, count FROM histogram WHERE run = ? AND name = ? ORDER BY low";
    g_autoptr(sqlite3_stmt) stored = query_of_runs(samples, runs_sql, NULL);
    g_autoptr(sqlite3_stmt) buckets = sql_prepare_optional(samples->db, buckets_sql);
    bool of_failure = g_str_equal(ratio, HEADLINE_OF_FAILURE);
    const char *of_all = g_str_equal(ratio, WORK_COMPLETED) ? "completion" : HISTOGRAM_LATENCY;

    while (sql_next(stored)) {
        int variant = samples_find(samples->variants, query_text(stored, 1));
        int point = samples_find(samples->points, query_text(stored, 2));
        if (variant < 0 || point < 0)
            continue;

        RowLatencies *row = &latencies->rows[(guint)variant * samples->points->len + (guint)point];
        const Sample *run = find_run(row->runs, row->count, (uint32_t)sqlite3_column_int64(stored, 3));
        if (!run)
            continue;

        bool is_during = of_failure && sqlite3_column_int(stored, 4);
        sqlite3_bind_int64(buckets, 1, sqlite3_column_int64(stored, 0));
        sqlite3_bind_text(buckets, 2, is_during ? HISTOGRAM_LATENCY_DURING : of_all, -1, SQLITE_STATIC);
        double deliveries = read_buckets(buckets, row->buckets[run - row->runs]);

        /* Before 1.1.0, the histogram of all publications left out the deliveries after a restart. */
        bool is_usable = deliveries == run->numerator || (!of_failure && deliveries > 0);
        latencies->has_other_cases |= deliveries != run->numerator;
        if (!is_usable || !(run->denominator > 0))
            return false;
    }
    return stored != NULL;
}

/* Returns the latency of a run if all its deliveries have the same; else -1. */
static SimTime only_latency(const Samples *samples, guint row, uint32_t replication)
{
    RunOfRow run = { samples, { row / samples->points->len, row % samples->points->len }, replication };
    double longest = metric_in_stored_run(&run, "latency_max_ms");
    return longest == metric_in_stored_run(&run, "latency_mean_ms") ? llround(longest * SIM_MS) : -1;
}

static bool all_times_are_known(const Samples *samples, const Latencies *latencies)
{
    for (guint i = 0; i < latencies->count; i++) {
        const RowLatencies *row = &latencies->rows[i];
        for (guint run = 0; run < row->count; run++) {
            guint buckets = row->buckets[run]->len;
            if (buckets > 1 || (buckets == 1 && only_latency(samples, i, row->runs[run].replication) < 0))
                return false;
        }
    }
    return true;
}

/* Known times replace the lower ends of the buckets in all rows or in none, so that rounding favors no row. */
static void pool_runs(const Samples *samples, Latencies *latencies, bool uses_known_times)
{
    for (guint i = 0; i < latencies->count; i++) {
        RowLatencies *row = &latencies->rows[i];
        for (guint run = 0; run < row->count; run++) {
            for (guint k = 0; k < row->buckets[run]->len; k++) {
                Bucket *bucket = &g_array_index(row->buckets[run], Bucket, k);
                if (uses_known_times)
                    bucket->low = only_latency(samples, i, row->runs[run].replication);
                histogram_add_times(&row->pooled, (uint64_t)bucket->low, bucket->count);
            }
        }
    }
}

static const Latencies *latencies_of(const Samples *samples, const char *ratio)
{
    Latencies *latencies = g_dataset_get_data(samples, ratio);
    if (latencies)
        return latencies;

    latencies = latencies_new(samples, ratio);
    latencies->is_complete = samples_find(samples->metrics, ratio) >= 0 && measure_is_built_in(ratio) &&
                             read_runs(samples, latencies, ratio);
    pool_runs(samples, latencies, !g_str_equal(ratio, WORK_COMPLETED) && all_times_are_known(samples, latencies));

    g_dataset_set_data_full(samples, ratio, latencies, latencies_free);
    return latencies;
}

static const RowLatencies *latencies_of_row(const Samples *samples, const char *ratio, RowId row)
{
    return &latencies_of(samples, ratio)->rows[row.variant * samples->points->len + row.point];
}

bool latencies_are_stored(const Samples *samples, const char *ratio)
{
    return latencies_of(samples, ratio)->is_complete;
}

bool latencies_match_ratio(const Samples *samples, const char *ratio)
{
    static const char *const with_histogram[] = { "delivery_ratio", HEADLINE_OF_FAILURE, WORK_COMPLETED, NULL };
    return g_strv_contains(with_histogram, ratio) && latencies_are_stored(samples, ratio) &&
           !latencies_of(samples, ratio)->has_other_cases;
}

const char *latencies_ratio(const Samples *samples)
{
    if (latencies_are_stored(samples, headline_metric(samples)))
        return headline_metric(samples);
    return latencies_are_stored(samples, "delivery_ratio") ? "delivery_ratio" : NULL;
}

SimTime row_deadline(const Samples *samples, RowId row)
{
    const char *text = settings_value(settings_of(samples, row.variant, row.point), "scenario", "deadline");
    SimTime deadline;
    return text && parse_duration(text, &deadline, NULL) ? deadline : SIM_NEVER;
}

/* ---- shares ---- */

static double count_within(const GArray *buckets, SimTime limit)
{
    uint64_t count = 0;
    for (guint i = 0; i < buckets->len; i++) {
        const Bucket *bucket = &g_array_index(buckets, Bucket, i);
        if (bucket->low <= limit)
            count += bucket->count;
    }
    return (double)count;
}

GArray *latencies_within(const Samples *samples, const char *ratio, RowId row, SimTime limit)
{
    const RowLatencies *latencies = latencies_of_row(samples, ratio, row);
    GArray *shares = g_array_sized_new(FALSE, FALSE, sizeof(Sample), latencies->count);

    for (guint i = 0; i < latencies->count; i++) {
        Sample run = latencies->runs[i];
        if (limit != SIM_NEVER) {
            run.numerator = fmin(run.numerator, count_within(latencies->buckets[i], limit));
            run.value = run.numerator / run.denominator;
        }
        g_array_append_val(shares, run);
    }
    return shares;
}

static bool reaches_share(const RowLatencies *latencies, double share, SimTime limit)
{
    double sum = 0;
    for (guint i = 0; i < latencies->count; i++)
        sum += count_within(latencies->buckets[i], limit) / latencies->runs[i].denominator;
    return latencies->count && sum >= share * latencies->count * (1 - 1e-12);
}

static SimTime bucket_end(uint32_t bucket)
{
    return (SimTime)(histogram_lower_limit(bucket + 1) - 1);
}

/* Of the times in a bucket, returns the one with the fewest digits.  So a latency of 50 ms is not printed as 49.8. */
static SimTime roundest_time(uint32_t bucket)
{
    SimTime end = bucket_end(bucket);
    SimTime step = 1000 * SIM_S;
    while (end - end % step < (SimTime)histogram_lower_limit(bucket))
        step /= 10;
    return end - end % step;
}

SimTime latencies_time_to(const Samples *samples, const char *ratio, RowId row, double share)
{
    const RowLatencies *latencies = latencies_of_row(samples, ratio, row);
    if (!reaches_share(latencies, share, SIM_NEVER))
        return SIM_NEVER;

    uint32_t last = histogram_position(latencies->pooled.most).bucket;
    uint32_t low = binary_search(bucket, 0, last, !reaches_share(latencies, share, bucket_end(bucket)));

    SimTime time = roundest_time(low);
    SimTime deadline = row_deadline(samples, row);
    return MIN(time, deadline);
}

SimTime latencies_quantile(const Samples *samples, const char *ratio, RowId row, double share)
{
    const Histogram *pooled = &latencies_of_row(samples, ratio, row)->pooled;
    return pooled->count ? (SimTime)histogram_quantile(pooled, share) : SIM_NEVER;
}

double latencies_percentile(const Samples *samples, const char *ratio, RowId row, const Sample *cases, double share)
{
    const RowLatencies *latencies = latencies_of_row(samples, ratio, row);
    const Sample *run = find_run(latencies->runs, latencies->count, cases->replication);
    double may_be_slower = cases->numerator - ceil(share * cases->denominator * (1 - 1e-12));
    if (!run || !(may_be_slower >= 0))
        return INFINITY;

    const GArray *buckets = latencies->buckets[run - latencies->runs];
    for (guint i = buckets->len; i-- > 0;) {
        const Bucket *bucket = &g_array_index(buckets, Bucket, i);
        may_be_slower -= (double)bucket->count;
        if (may_be_slower < 0)
            return (double)bucket->low;
    }
    return 0;
}

/* The shares of a row for a comparison with `rival`.  If the rival has the smaller deadline, that deadline divides a
 * bucket, of which only this row has the later part.  So that bucket can make up for a deficit, but gives no lead. */
static GArray *shares_against(const Samples *samples, const char *ratio, RowId row, RowId rival, SimTime limit)
{
    GArray *shares = latencies_within(samples, ratio, row, limit);
    SimTime deadline = row_deadline(samples, rival);
    SimTime divided = (SimTime)histogram_lower_limit(histogram_position((uint64_t)deadline).bucket);
    if (deadline >= row_deadline(samples, row) || limit < divided)
        return shares;

    g_autoptr(GArray) certain = latencies_within(samples, ratio, row, divided - 1);
    g_autoptr(GArray) partners = latencies_within(samples, ratio, rival, limit);
    for (guint i = 0; i < shares->len; i++) {
        Sample *run = &g_array_index(shares, Sample, i);
        const Sample *partner = find_run(partners->data, partners->len, run->replication);
        if (partner)
            run->value = CLAMP(partner->value, g_array_index(certain, Sample, i).value, run->value);
    }
    return shares;
}

Paired latencies_difference(const Samples *samples, const char *ratio, RowPair rows, SimTime limit)
{
    g_autoptr(GArray) runs = shares_against(samples, ratio, rows.other, rows.base, limit);
    g_autoptr(GArray) partners = shares_against(samples, ratio, rows.base, rows.other, limit);
    return row_pair_subtract(samples, rows, ratio, runs, partners, false);
}

Paired latencies_race(const Samples *samples, const char *ratio, RowPair rows, double share)
{
    SimTime own = latencies_time_to(samples, ratio, rows.other, share);
    SimTime base = latencies_time_to(samples, ratio, rows.base, share);
    SimTime earlier = bucket_end(histogram_position((uint64_t)MIN(own, base)).bucket);

    g_autoptr(GArray) runs = latencies_within(samples, ratio, rows.other, earlier);
    g_autoptr(GArray) partners = latencies_within(samples, ratio, rows.base, earlier);
    return row_pair_subtract(samples, rows, ratio, runs, partners, false);
}
