/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes how far a plotted curve of deliveries or completions falls after a failure, and when it recovers. */
#include <math.h>

#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/latencies.h"
#include "report/stored/lower_bound.h"
#include "report/stored/query.h"
#include "report/stored/work.h"
#include "scenario/look.h"

enum {
    STEADY_STEPS = 5, /* a recovery must last so long, and a rate is averaged over so many */
    DEVIATIONS = 4,   /* of the curve before the failure; a smaller fall is noise */
};
#define SMALLEST_FALL 0.01 /* of the level before the failure */
#define LARGEST_NOISE 0.2  /* of that level; a noisier curve cannot show when it recovers */
#define RATE_SCALE ((Scale){ 1, "/s", false })

typedef struct {
    double start, time; /* of a step and of its end, in seconds */
    double value, smoothed;
} Step;

static Step *step_at(const GArray *curve, guint index)
{
    return &g_array_index(curve, Step, index);
}

/* ---- the curve ---- */

#define RUNS_OF_ROW "variant = ?1 AND point = ?2 AND status = 'done' AND replication BETWEEN ?3 AND ?4"

/* `sql` has RUNS_OF_ROW. */
static sqlite3_stmt *query_row(Samples *samples, RowId row, const char *sql)
{
    return query_new(samples, sql, "ssii", samples_variant(samples, row.variant), samples_point(samples, row.point),
                     (gint64)samples->range.first, (gint64)samples->range.last);
}

/* Returns NaN unless exactly one failure begins in mid-stream at the same time in all runs; infinity if none occurs. */
static double failure_start(Samples *samples, RowId row)
{
    g_autoptr(sqlite3_stmt) found = query_row(
        samples, row,
        "WITH starts AS (SELECT failure, min(time_s) AS start FROM run CROSS JOIN event ON event.run = run.id "
        "  WHERE " RUNS_OF_ROW " GROUP BY run.id, failure), "
        "fixed AS (SELECT min(start) AS start FROM starts GROUP BY failure HAVING min(start) = max(start)) "
        "SELECT CASE WHEN NOT EXISTS (SELECT 1 FROM starts) THEN 9e999 "
        "  WHEN min(start) = max(start) THEN min(start) END FROM fixed WHERE start > 0");
    return query_next(samples, found) ? query_number(found, 0) : NAN;
}

/* The end of a run cuts off the work that is in progress, which is no fall.  Returns the last step without such work,
 * but goes back by at most twice the time that 99 % need: older work is stuck.  Infinity if no step has such work. */
static double last_finished_step(Samples *samples, gint64 run)
{
    g_autoptr(sqlite3_stmt) found = query_new(
        samples,
        "WITH steps AS (SELECT time_s, max(time_s) OVER () - time_s AS rest, total(due.value * (1 - share.value)) "
        "    OVER (ORDER BY time_s ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING) AS missed_later "
        "  FROM series share JOIN series due USING (run, time_s) "
        "  WHERE run = ?1 AND share.name = '" WORK_COMPLETED "' AND due.name = '" ACCOUNT_PLANNED "') "
        "SELECT iif(min(rest) > 0, max(time_s), 9e999) FROM steps "
        "WHERE missed_later + 0.5 > (SELECT value FROM metric WHERE run = ?1 AND name = '" ACCOUNT_UNFINISHED "') "
        "  OR rest > 2 * (SELECT value / 1000 FROM metric WHERE run = ?1 AND name = 'completion_p99_ms')",
        "i", run);
    return query_next(samples, found) ? query_number(found, 0) : INFINITY;
}

/* Steps without a publication are not stored, so a step can start long after the end of the previous one. */
static double step_length(Samples *samples, gint64 run, const char *name)
{
    g_autoptr(sqlite3_stmt) found =
        query_new(samples,
                  "SELECT coalesce((SELECT iif(?2 = 'delivery_ratio', first_length_s / 100, step_s) FROM run_length "
                  "  WHERE run = ?1), (SELECT min(time_s) FROM series WHERE run = ?1 AND time_s > 0))",
                  "is", run, name);
    return query_next(samples, found) ? query_number(found, 0) : NAN;
}

/* A rate ends with the work. */
static GArray *curve_of_run(Samples *samples, gint64 run, const char *name)
{
    double until = g_str_equal(name, WORK_RATE) ? work_last_step(samples, run, name) : INFINITY;
    g_autoptr(sqlite3_stmt) rows = query_new(
        samples,
        "SELECT time_s, value FROM series WHERE run = ?1 AND name = ?2 AND value NOTNULL AND time_s <= ?3 ORDER BY 1",
        "isd", run, name, until);

    double length = step_length(samples, run, name);
    GArray *curve = g_array_new(FALSE, FALSE, sizeof(Step));
    while (query_next(samples, rows)) {
        Step step = { .time = query_number(rows, 0), .value = query_number(rows, 1) };
        step.start = step.time - length;
        if (isfinite(step.time) && isfinite(step.value))
            g_array_append_val(curve, step);
    }
    return curve;
}

/* Adds the curve of a run to the mean of `count` others.  Runs can have steps of different lengths. */
static void include_run(GArray *mean, guint count, const GArray *curve)
{
    guint own = 0;
    for (guint i = 0; i < mean->len; i++) {
        while (own + 1 < curve->len && step_at(curve, own)->time < step_at(mean, i)->time)
            own++;
        step_at(mean, i)->value += (step_at(curve, own)->value - step_at(mean, i)->value) / (count + 1);
    }
}

/* Returns the mean of the runs, at the times of the first. */
static GArray *mean_curve(Samples *samples, RowId row, const char *name)
{
    g_autoptr(sqlite3_stmt) runs =
        query_row(samples, row, "SELECT id FROM run WHERE " RUNS_OF_ROW " ORDER BY replication");
    GArray *mean = g_array_new(FALSE, FALSE, sizeof(Step));
    double until = INFINITY;
    for (guint count = 0; query_next(samples, runs);) {
        g_autoptr(GArray) curve = curve_of_run(samples, sqlite3_column_int64(runs, 0), name);
        if (!count)
            g_array_append_vals(mean, curve->data, curve->len);
        if (curve->len)
            include_run(mean, count++, curve);
        if (g_str_equal(name, WORK_COMPLETED))
            until = fmin(until, last_finished_step(samples, sqlite3_column_int64(runs, 0)));
    }

    while (mean->len && step_at(mean, mean->len - 1)->time > until)
        g_array_set_size(mean, mean->len - 1);
    return mean;
}

/* Gives each step the mean of the `width` steps from it on, and removes those that have too few. */
static void smooth(GArray *curve, guint width)
{
    guint kept = curve->len < width ? 0 : curve->len - width + 1;
    for (guint i = 0; i < kept; i++)
        for (guint k = 0; k < width; k++)
            step_at(curve, i)->smoothed += step_at(curve, i + k)->value / width;
    g_array_set_size(curve, kept);
}

/* ---- the dip ---- */

typedef struct {
    double level;    /* the mean before the failure; NaN if the curve has too few steps on one side */
    double lowest;   /* after the failure, as the plot shows it */
    double last;     /* of a noisy curve: the mean of the last quarter after the failure */
    bool is_noisy;   /* it then has only `level` and `last` */
    bool falls;      /* by more than noise */
    double recovery; /* the time from the failure until the curve is back at its level; NaN if it never is */
} Dip;

/* Returns the start of the first steady step after the lowest.  Single steps must reach `floor`, and the mean of all
 * later ones `settled`, so that neither noise nor a pause between two falls counts as a recovery. */
static double recovery_time(const GArray *curve, guint lowest, double floor, double settled)
{
    double time = NAN;
    double sum = 0;
    guint steady = STEADY_STEPS;
    for (guint i = curve->len - 1; i > lowest; i--) {
        const Step *step = step_at(curve, i);
        sum += step->smoothed;
        steady = step->smoothed < floor ? 0 : steady + 1;
        if (steady >= STEADY_STEPS && step->value >= floor && sum / (curve->len - i) >= settled)
            time = fmax(step->start, step_at(curve, i - 1)->time);
    }
    return time;
}

static double mean_of_steps(const GArray *curve, guint first, guint count)
{
    double sum = 0;
    for (guint i = first; i < first + count; i++)
        sum += step_at(curve, i)->smoothed;
    return sum / count;
}

/* The level leaves out the first step, and those that the failure hits in flight. */
static Dip dip_of(const GArray *curve, double start)
{
    guint after = 0;
    while (after < curve->len && step_at(curve, after)->time <= start)
        after++;
    if (after <= STEADY_STEPS || after == curve->len)
        return (Dip){ .level = NAN };

    guint count = after - STEADY_STEPS;
    double level = mean_of_steps(curve, 1, count);
    double squares = 0;
    for (guint i = 1; i <= count; i++)
        squares += pow(step_at(curve, i)->smoothed, 2);

    guint quarter = (curve->len - after + 3) / 4;
    double noise = DEVIATIONS * sqrt(fmax(squares / count - level * level, 0));
    if (noise > LARGEST_NOISE * level)
        return (Dip){ level, .last = mean_of_steps(curve, curve->len - quarter, quarter), .is_noisy = true };

    Dip dip = { level, .lowest = INFINITY, .last = step_at(curve, curve->len - 1)->smoothed };
    guint lowest = after;
    for (guint i = after; i < curve->len; i++) {
        dip.lowest = fmin(dip.lowest, step_at(curve, i)->value);
        if (step_at(curve, i)->smoothed < step_at(curve, lowest)->smoothed)
            lowest = i;
    }

    double floor = level - fmax(SMALLEST_FALL * level, noise);
    double settled = level - fmax(SMALLEST_FALL * level, noise / 2);
    dip.falls = step_at(curve, lowest)->smoothed < floor;
    dip.recovery = recovery_time(curve, lowest, floor, settled) - start;
    return dip;
}

/* ---- the text ---- */

static char *quantity_text(double value, Scale scale)
{
    g_autofree char *number = value_text(value, scale);
    return value_with_unit(number, scale);
}

static char *dip_text(Dip dip, Scale scale, bool counts_late)
{
    g_autofree char *level = quantity_text(dip.level, scale);
    g_autofree char *lowest = quantity_text(dip.lowest, scale);
    g_autofree char *last = quantity_text(dip.last, scale);
    if (dip.is_noisy)
        return g_strdup_printf("has a mean of %s in its last quarter, against %s before the failure", last, level);
    if (!dip.falls)
        return g_strdup_printf("does not fall below %s%s", lowest, counts_late ? " (late deliveries count)" : "");
    if (isnan(dip.recovery))
        return g_strdup_printf("falls from %s to %s, and does not recover (%s at the end)", level, lowest, last);

    g_autofree char *time = digits_format("%.2g", dip.recovery);
    g_autofree char *seconds = digits_number(g_ascii_strtod(time, NULL));
    return g_strdup_printf("falls from %s to %s, and recovers after %s" NO_BREAK "s", level, lowest, seconds);
}

char *dip_of_rate(Samples *samples, RowId row)
{
    g_autoptr(sqlite3_stmt) first = query_row(
        samples, row, "SELECT min(time_s) FROM run JOIN event ON event.run = run.id WHERE time_s > 0 AND " RUNS_OF_ROW);
    double start = query_next(samples, first) ? query_number(first, 0) : NAN;

    /* The level counts from the first completion. */
    g_autoptr(GArray) curve = mean_curve(samples, row, WORK_RATE);
    while (curve->len && step_at(curve, 0)->value == 0)
        g_array_remove_index(curve, 0);

    smooth(curve, STEADY_STEPS);
    Dip dip = dip_of(curve, start);
    return isnan(dip.level) ? NULL : dip_text(dip, RATE_SCALE, false);
}

/* Returns the series that the first [plot] draws over time, if it is one of deliveries or completions; else NULL. */
static const char *plotted_series(const Samples *samples)
{
    static const char *const known[] = { "delivery_ratio", WORK_COMPLETED, WORK_RATE, NULL };
    const char *y = study_plot_value(samples, "y");
    if (!y || g_strcmp0(study_plot_value(samples, "x"), "time") != 0)
        return NULL;

    g_auto(GStrv) names = look_metrics(y, &(bool){ false });
    return *names && g_strv_contains(known, *names) ? g_intern_string(*names) : NULL;
}

static char *row_name(const Overview *overview, RowId row)
{
    g_autofree char *variant = overview->samples->variants->len > 1 ? answer_name(overview, row) : g_strdup("");
    g_autofree char *point = study_row_phrase(overview->samples, row);
    return g_strconcat(variant, *variant && *point ? " with " : "", point, NULL);
}

bool dip_add(Document *document, const Overview *overview)
{
    Samples *samples = (Samples *)overview->samples;
    const char *name = plotted_series(samples);
    const GArray *rows = overview->rows;
    if (!name || rows->len > MAX_SERIES)
        return false;

    double earliest = INFINITY; /* a row without a failure is described from then on, if it does not fall */
    for (guint i = 0; i < rows->len; i++)
        earliest = fmin(earliest, failure_start(samples, group_row(rows, i)));

    bool is_rate = g_str_equal(name, WORK_RATE);
    bool is_delivery = g_str_equal(name, "delivery_ratio");
    Scale scale = is_rate ? RATE_SCALE : measure_scale(name, 0);
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    bool falls = false;
    for (guint i = 0; i < rows->len; i++) {
        RowId row = group_row(rows, i);
        g_autoptr(GArray) curve = mean_curve(samples, row, name);
        smooth(curve, is_rate ? STEADY_STEPS : 1);
        double start = failure_start(samples, row);
        Dip dip = dip_of(curve, isinf(start) ? earliest : start);

        /* Behind a growing queue, a failure also hits the publications that were sent long before it.  Deliveries
         * that are pending at the end look like a fall. */
        bool is_blurred =
            is_delivery && (row_is_overloaded(samples, row) || row_bound(samples, row, name) == BOUND_PENDING);
        if (isnan(dip.level) || dip.is_noisy || is_blurred || (isinf(start) && dip.falls))
            return false;

        /* The steps of unfinished work are missing, and the fall may have gone on in them. */
        if (g_str_equal(name, WORK_COMPLETED) && isnan(dip.recovery) &&
            step_at(curve, curve->len - STEADY_STEPS)->time <= start && isfinite(start))
            return false;

        falls |= dip.falls;
        g_ptr_array_add(texts, dip_text(dip, scale, is_delivery && row_deadline(samples, row) == SIM_NEVER));
    }
    if (!falls)
        return false;

    document_lead_in(document, "%s over time, from the start of the failure:", is_delivery ? "Delivered" : "Completed");
    for (guint i = 0; i < texts->len; i++) {
        g_autofree char *label = row_name(overview, group_row(rows, i));
        document_item(document, label, texts->pdata[i]);
    }
    return true;
}
