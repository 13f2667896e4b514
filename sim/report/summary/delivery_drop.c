/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/delivery_drop.h"

#include <math.h>

#include "report/query.h"

#define TOLERANCE 1e-7   /* for times in seconds, which a series rounds to nanoseconds, and for ratios */
#define VISIBLE 0.0005   /* a smaller difference does not show in a percentage with one decimal */
#define BIN_MARGIN 0.001 /* in steps; keeps a sample at the end of a bin inside it */
#define PAUSE_STEPS 1.5  /* a longer time without a publication is a pause */

enum { MAX_DILUTED_STEPS = 2, TAIL_FRACTION = 10 };

/* It covers the publications of the step that ends at `time`. */
typedef struct {
    double time, ratio;
} CurvePoint;

/* The samples of all runs of a row. */
typedef struct {
    GArray *points; /* CurvePoint */
    GArray *steps;  /* double: the shortest time between two samples of each run */
} RowSeries;

/* Also sorts CurvePoint, by time. */
static gint by_value(gconstpointer a, gconstpointer b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

/* Sorts the values, of which there must be one. */
static double median_of(GArray *values)
{
    g_array_sort(values, by_value);
    return (g_array_index(values, double, (values->len - 1) / 2) + g_array_index(values, double, values->len / 2)) / 2;
}

/* ---- reading ---- */

static void read_run(sqlite3_stmt *query, gint64 run, RowSeries *series)
{
    sqlite3_reset(query);
    sqlite3_bind_int64(query, 1, run);

    double previous = NAN, step = NAN;
    while (sqlite3_step(query) == SQLITE_ROW) {
        CurvePoint point = { query_number(query, 0), query_number(query, 1) };
        if (!isfinite(point.time) || !isfinite(point.ratio))
            continue;

        g_array_append_val(series->points, point);
        if (point.time > previous)
            step = fmin(step, point.time - previous);
        previous = point.time;
    }
    if (step > 0)
        g_array_append_val(series->steps, step);
}

static void read_rows(const Summary *summary, RowSeries *series)
{
    const Samples *samples = summary->samples;
    g_autofree RowSeries **of_row = g_new0(RowSeries *, row_count(samples));
    for (guint i = 0; i < summary->rows->len; i++)
        of_row[row_index(samples, summary_row(summary, i)->variant, summary_row(summary, i)->point)] = &series[i];

    static const char sql[] = "SELECT time_s, value FROM series WHERE run = ?1 AND name = 'delivery_ratio' ORDER BY 1";
    g_autoptr(sqlite3_stmt) query = NULL;
    if (sqlite3_prepare_v2(samples->db, sql, -1, &query, NULL) != SQLITE_OK)
        return;

    g_autoptr(sqlite3_stmt) runs = query_of_runs(
        samples, "SELECT id, variant, point FROM run WHERE " QUERY_RUNS " ORDER BY replication, id", NULL);
    while (runs && sqlite3_step(runs) == SQLITE_ROW) {
        int variant = samples_find(samples->variants, query_text(runs, 1));
        int point = samples_find(samples->points, query_text(runs, 2));
        RowSeries *row = variant >= 0 && point >= 0 ? of_row[row_index(samples, (guint)variant, (guint)point)] : NULL;
        if (row)
            read_run(query, sqlite3_column_int64(runs, 0), row);
    }
}

/* Returns the mean curve (CurvePoint).  Runs of different lengths have different steps, so their samples are binned. */
static GArray *mean_curve(RowSeries *series)
{
    double width = series->steps->len ? median_of(series->steps) : INFINITY;
    g_array_sort(series->points, by_value);
    const CurvePoint *points = (const CurvePoint *)(void *)series->points->data;

    GArray *curve = g_array_new(FALSE, FALSE, sizeof(CurvePoint));
    for (guint first = 0, end = 0; first < series->points->len; first = end) {
        double bin = floor(points[first].time / width - BIN_MARGIN);
        CurvePoint sum = { 0, 0 };
        do {
            sum.time += points[end].time;
            sum.ratio += points[end].ratio;
            end++;
        } while (end < series->points->len && floor(points[end].time / width - BIN_MARGIN) == bin);

        CurvePoint mean = { sum.time / (end - first), sum.ratio / (end - first) };
        g_array_append_val(curve, mean);
    }
    return curve;
}

/* ---- one row ---- */

/* What the runs of a row have counted for each publication.  NaN: not measured. */
typedef struct {
    double before, during; /* the delivery ratios of these phases */
    double publications, repairs;
} Counts;

static double mean_of(const Samples *samples, const SummaryRow *row, const char *metric)
{
    Estimate mean = samples_named(samples, row->variant, row->point, metric);
    return mean.count && measure_is_built_in(metric) ? mean.value : NAN;
}

/* The step in which the failure begins also has later publications, so it does not count. */
static double ratio_before(const GArray *curve, double failure, const Counts *counts)
{
    g_autoptr(GArray) ratios = g_array_new(FALSE, FALSE, sizeof(double));
    for (guint i = 0; i < curve->len && g_array_index(curve, CurvePoint, i).time <= failure + TOLERANCE; i++)
        g_array_append_val(ratios, g_array_index(curve, CurvePoint, i).ratio);

    if (ratios->len)
        return median_of(ratios);
    return isnan(counts->before) ? g_array_index(curve, CurvePoint, 0).ratio : counts->before;
}

static bool is_in_drop(const DeliveryDrop *drop, double ratio)
{
    return ratio < drop->before - DROP_DEPTH - TOLERANCE;
}

/* If the stream pauses before the first good point, the drop can have ended at any time in the pause. */
static DropKind kind_of_ended(const DeliveryDrop *drop, const CurvePoint *good)
{
    return good[0].time - good[-1].time > PAUSE_STEPS * drop->step ? DROP_SHORTER : DROP_ENDED;
}

/* Sets the kind and the length of the longest drop of the curve.  Returns the number of steps of the deepest one. */
static guint find_drops(const GArray *curve, DeliveryDrop *drop)
{
    const CurvePoint *points = (const CurvePoint *)(void *)curve->data;
    guint tail = (curve->len + TAIL_FRACTION - 1) / TAIL_FRACTION, deepest = 0;
    for (guint first = 0; first < curve->len; first++) {
        guint end = first;
        bool has_lowest = false;
        for (; end < curve->len && is_in_drop(drop, points[end].ratio); end++)
            has_lowest |= points[end].ratio <= drop->lowest + TOLERANCE;
        if (end == first)
            continue;

        if (has_lowest)
            deepest = MAX(deepest, end - first);
        double length = points[MIN(end, curve->len - 1)].time - points[first].time;
        if (length >= drop->length) {
            drop->length = length;
            drop->kind = end < curve->len ? kind_of_ended(drop, &points[end]) : DROP_UNENDED;
        }
        if (end == curve->len && end - first >= tail)
            drop->kind = DROP_TO_THE_END;
        first = end;
    }
    return deepest;
}

/* A step averages its publications, so it dilutes a short drop.  The delivery ratio during the failure does not, unless
 * a repair has ended the drop before the failure was over. */
static void correct_dilution(DeliveryDrop *drop, const Counts *counts, guint drop_steps, double per_step)
{
    bool during_is_higher = !(counts->during <= drop->lowest + VISIBLE);
    bool during_is_lower = counts->during < drop->lowest - DROP_DEPTH;
    bool is_short = drop_steps <= MAX_DILUTED_STEPS && drop->kind != DROP_TO_THE_END;
    drop->lowest = fmin(drop->lowest, counts->during);

    if (drop->kind == DROP_ABSENT && is_in_drop(drop, drop->lowest)) {
        drop->kind = DROP_SHORTER;
        drop->length = drop->step;
    } else if (drop->kind == DROP_ENDED && is_short && during_is_lower) {
        drop->kind = DROP_SHORTER;
    }

    bool may_hide_drop = (drop->before - drop->lowest) * per_step > DROP_DEPTH;
    bool during_is_diluted = during_is_higher || (counts->repairs > 0 && per_step > 1);
    drop->is_diluted = is_short && during_is_diluted && (drop_steps > 0 || may_hide_drop);
}

static DeliveryDrop delivery_drop_of(const GArray *curve, const Timeline *timeline, const Counts *counts)
{
    if (!curve->len || (isnan(timeline->first_failure) && isnan(counts->before)))
        return (DeliveryDrop){ .is_known = false };

    const CurvePoint *points = (const CurvePoint *)(void *)curve->data;
    DeliveryDrop drop = { .is_known = true,
                          .before = ratio_before(curve, timeline->first_failure, counts),
                          .lowest = INFINITY,
                          .step = timeline->last_publication - timeline->first_publication };
    if (curve->len > 1)
        drop.step = (points[curve->len - 1].time - points[0].time) / (curve->len - 1);

    guint tail = (curve->len + TAIL_FRACTION - 1) / TAIL_FRACTION;
    for (guint i = 0; i < curve->len; i++)
        drop.lowest = fmin(drop.lowest, points[i].ratio);
    for (guint i = curve->len - tail; i < curve->len; i++)
        drop.at_end += points[i].ratio;
    drop.at_end /= tail;

    guint drop_steps = find_drops(curve, &drop);
    correct_dilution(&drop, counts, drop_steps, counts->publications / curve->len);
    return drop;
}

DeliveryDrop *delivery_drops_read(const Summary *summary, const Timeline *timelines)
{
    const Samples *samples = summary->samples;
    g_autofree RowSeries *series = g_new(RowSeries, summary->rows->len);
    for (guint i = 0; i < summary->rows->len; i++)
        series[i] =
            (RowSeries){ g_array_new(FALSE, FALSE, sizeof(CurvePoint)), g_array_new(FALSE, FALSE, sizeof(double)) };
    read_rows(summary, series);

    DeliveryDrop *drops = g_new(DeliveryDrop, summary->rows->len);
    for (guint i = 0; i < summary->rows->len; i++) {
        const SummaryRow *row = summary_row(summary, i);
        Counts counts = { mean_of(samples, row, "delivery_ratio_before"),
                          mean_of(samples, row, "delivery_ratio_during"), mean_of(samples, row, "publications"),
                          mean_of(samples, row, "repairs") };
        g_autoptr(GArray) curve = mean_curve(&series[i]);
        drops[i] = delivery_drop_of(curve, &timelines[row_index(samples, row->variant, row->point)], &counts);

        g_array_unref(series[i].points);
        g_array_unref(series[i].steps);
    }
    return drops;
}
