/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws series over the time of a run.
 *
 * A step is one of the STEPS equal intervals of a run.  `readings` collects the SeriesSample values, of all runs, that
 * become one point of a curve. */
#include <math.h>
#include <string.h>

#include "core/duration.h"
#include "figure/view/curves.h"

#define ROUNDING 0.08 /* the axis grows by at most this share to end at a round time */

#define NOISY 5.0 /* a curve is averaged if it goes up and down by so many heights of the figure */

enum { STEPS = 100, SMOOTHED_STEPS = 24 }; /* of a series; of an averaged curve */

#define START_MARGIN 0.02 /* of the range; keeps the first point off the y axis */

/* Selects the values of a series, sorted by their step on the time axis, with the span that these steps divide and the
 * time that a value covers.  The span is the length of the run, unless drain = auto has chosen this length. */
static const char in_steps[] =
    "SELECT round(100 * s.time_s / e.span) AS step, s.time_s, s.value, e.span, s.run, e.span / 100 "
    "FROM run r CROSS JOIN temp.run_end e ON e.run = r.id CROSS JOIN series s ON s.run = r.id "
    "WHERE r.variant = ?1 AND r.point = ?2 AND s.name = ?3 AND step BETWEEN 0 AND 100 ORDER BY step, s.run, s.rowid";

/* The same for a series over time in runs with drain = auto.  They have different steps, and all use the coarsest.  The
 * last step of a run can be cut short.  Times are rounded to nanoseconds, hence the small subtrahends. */
static const char in_coarsest_steps[] =
    "WITH own AS (SELECT l.* FROM run r CROSS JOIN run_length l ON l.run = r.id WHERE variant = ?1 AND point = ?2), "
    "stretch AS (SELECT max(100 * step_s / first_length_s) AS factor FROM own) "
    "SELECT CAST(100 * s.time_s / (first_length_s * factor) - 1e-6 AS INTEGER) + 1 AS step, s.time_s, s.value, "
    "first_length_s * factor, s.run, s.time_s - step_s * CAST(s.time_s / step_s - 1e-6 AS INTEGER) "
    "FROM stretch CROSS JOIN own CROSS JOIN series s ON s.run = own.run "
    "WHERE s.name = ?3 AND step BETWEEN 0 AND 100 ORDER BY step, s.run, s.rowid";

/* True if drain = auto has given some run of the cell another length than that of its first try. */
static bool has_repeated_runs(Samples *samples, const PlotCell *cell)
{
    static const char sql[] = "SELECT 1 FROM run r CROSS JOIN run_length l ON l.run = r.id "
                              "WHERE variant = ?1 AND point = ?2 AND length_s <> first_length_s LIMIT 1";
    g_autoptr(sqlite3_stmt) row = plot_cell_query(samples, cell->variant, cell->point, sql, "");
    return query_next(samples, row);
}

/* The span of a run is found only once, because that can unpack all its series. */
static sqlite3_stmt *steps_query(Samples *samples, const PlotCell *cell, const char *name)
{
    static const char *const before[] = {
        "CREATE TEMP TABLE IF NOT EXISTS run_end(run INTEGER PRIMARY KEY, span REAL)",
        "INSERT INTO temp.run_end SELECT id, coalesce((SELECT first_length_s FROM run_length WHERE run = r.id), "
        "(SELECT max(time_s) FROM series WHERE run = r.id)) FROM run r "
        "WHERE variant = ?1 AND point = ?2 AND id NOT IN (SELECT run FROM temp.run_end)",
    };
    for (guint i = 0; i < G_N_ELEMENTS(before); i++) {
        g_autoptr(sqlite3_stmt) statement = plot_cell_query(samples, cell->variant, cell->point, before[i], name);
        (void)query_next(samples, statement);
    }
    return plot_cell_query(samples, cell->variant, cell->point, in_steps, name);
}

typedef struct {
    TimeSeries series;
    bool stairs;     /* a value holds from the start of its step to the next value */
    bool uneven;     /* the runs of a curve can end at different steps */
    int joined;      /* so many steps are averaged */
    GArray *cuts;    /* times at which averaged steps end, s (double); NULL: none */
    GArray *changes; /* starts and ends of the failures of a curve by publication time, s (double); else NULL */
    double last;     /* the end of the last step with a value, s */
    Extent lengths;  /* of the steps, s */
} Binning;

/* One value of a series, for the step that ends at `end`. */
typedef struct {
    gint64 run;
    int step;
    double end, length, value;
} SeriesSample;

static int by_run(gconstpointer a, gconstpointer b)
{
    gint64 x = ((const SeriesSample *)a)->run, y = ((const SeriesSample *)b)->run;
    return (x > y) - (x < y);
}

/* Returns the mean over the runs, of which each counts once.  Few runs give intervals far wider than a curve moves, so
 * the interval ends at the lowest and the highest run. */
static Estimate mean_of(GArray *readings, bool share)
{
    g_autofree double *values = g_new(double, readings->len);
    guint runs = 0;
    g_array_sort(readings, by_run);
    const SeriesSample *reading = (const SeriesSample *)(void *)readings->data;
    for (guint first = 0, end = 0; first < readings->len; first = end) {
        double sum = 0;
        while (end < readings->len && reading[end].run == reading[first].run)
            sum += reading[end++].value;
        values[runs++] = sum / (end - first);
    }

    Estimate mean = statistics_mean(values, runs, SAMPLES_CONFIDENCE);
    if (share)
        mean = estimate_of_share(mean, SAMPLES_CONFIDENCE);
    mean.low = fmax(mean.low, mean.least);
    mean.high = fmin(mean.high, mean.most);
    return mean;
}

/* Returns the first start or end of a failure between two times, or else `from`.  The series does not say when in a step
 * its value changed, and the curve must not show an effect before its cause. */
static double first_change(const Binning *binning, double from, double to)
{
    double first = to;
    for (guint i = 0; binning->changes && i < binning->changes->len; i++)
        if (g_array_index(binning->changes, double, i) >= from)
            first = fmin(first, g_array_index(binning->changes, double, i));
    return first < to ? first : from;
}

/* Keeps a line at its last value until a failure starts or ends, if this happens before its next point. */
static void hold_until_change(PlotCurve *curve, const Binning *binning, double next)
{
    PlotCurvePoint held = *curve_at(curve, curve->points->len - 1);
    double change = first_change(binning, held.x, next);
    if (change == held.x)
        return;

    held.x = change;
    g_array_append_val(curve->points, held);
}

/* Adds the point of some successive steps, and empties `readings`. */
static void add_steps(PlotCurve *curve, Binning *binning, GArray *readings)
{
    g_assert(readings->len > 0);

    const SeriesSample *reading = (const SeriesSample *)(void *)readings->data;
    double length = 0;
    for (guint i = 0; i < readings->len; i++)
        length += reading[i].length / readings->len;
    double start = fmax(reading[0].step - 1, 0) * length, end = reading[readings->len - 1].step * length;

    Estimate mean = mean_of(readings, measure_is_share(binning->series.like));
    g_array_set_size(readings, 0);

    binning->last = fmax(binning->last, end);
    extent_add(&binning->lengths, length);

    if (binning->stairs) {
        if (curve->points->len) {
            start = first_change(binning, start, start + length);
            g_array_index(curve->points, PlotCurvePoint, curve->points->len - 1).x = start;
        }
        curve_point(curve, start, &mean);
    } else if (curve->points->len) {
        hold_until_change(curve, binning, end);
    }
    curve_point(curve, end, &mean);
}

/* True if `next` is not averaged with the readings from `first` on. */
static bool is_apart(const Binning *binning, const SeriesSample *first, const SeriesSample *next)
{
    if (next->step - first->step >= binning->joined)
        return true;
    for (guint i = 0; binning->cuts && i < binning->cuts->len && next->step != first->step; i++) {
        double cut = g_array_index(binning->cuts, double, i);
        if (first->end <= cut && cut < next->end)
            return true;
    }
    return false;
}

/* Sets lengths[step], in s, for the steps that have publications. */
static void find_sending(Samples *samples, const PlotCell *cell, const char *metric, double lengths[STEPS + 1])
{
    g_autofree char *reach = g_strconcat("delivery_ratio", strchr(metric, '['), NULL);
    g_autoptr(sqlite3_stmt) rows = steps_query(samples, cell, reach);
    while (query_next(samples, rows))
        lengths[sqlite3_column_int(rows, 0)] = sqlite3_column_double(rows, 3) / STEPS;
}

/* Interrupts the curve if steps between the readings and the step `next` have publications but no value, for example
 * because all copies were late.  `sending` comes from find_sending(). */
static void add_gap(PlotCurve *curve, Binning *binning, GArray *readings, const double *sending, int next)
{
    int first = readings->len ? g_array_index(readings, SeriesSample, readings->len - 1).step + 1 : next,
        last = next - 1;
    while (first <= last && sending[first] == 0)
        first++;
    while (first <= last && sending[last] == 0)
        last--;
    if (first > last)
        return;

    add_steps(curve, binning, readings);
    g_array_index(curve->points, PlotCurvePoint, curve->points->len - 1).x =
        first_change(binning, (first - 1) * sending[first], first * sending[first]);
    curve_point(curve, last * sending[last], &(Estimate){ .value = NAN, .low = NAN, .high = NAN });
    binning->last = fmax(binning->last, last * sending[last]);
}

static void add_curve(PlotCurves *chart, Binning *binning, const PlotCell *cell)
{
    Samples *samples = chart->samples;
    const char *name = plot_cell_metric(chart->roles, cell);
    double sending[STEPS + 1] = { 0 };
    bool by_sending = binning->series.kind == SERIES_BY_SENDING;
    if (binning->stairs && by_sending)
        find_sending(samples, cell, name, sending);
    binning->changes = by_sending ? curves_failure_times_of(chart, cell) : NULL;

    bool uneven = !by_sending && has_repeated_runs(samples, cell);
    binning->uneven |= uneven;
    g_autoptr(sqlite3_stmt) rows = uneven
                                       ? plot_cell_query(samples, cell->variant, cell->point, in_coarsest_steps, name)
                                       : steps_query(samples, cell, name);
    g_autoptr(GArray) readings = g_array_new(FALSE, FALSE, sizeof(SeriesSample));
    PlotCurve *curve = curves_of(chart, cell);

    while (query_next(samples, rows)) {
        SeriesSample next = { sqlite3_column_int64(rows, 4), sqlite3_column_int(rows, 0),
                              sqlite3_column_double(rows, 1), sqlite3_column_double(rows, 3) / STEPS,
                              query_number(rows, 2) };
        if (binning->series.kind == SERIES_COUNTED)
            next.value /= sqlite3_column_double(rows, 5);
        if (!isfinite(next.value))
            continue;

        add_gap(curve, binning, readings, sending, next.step);
        if (readings->len && is_apart(binning, &g_array_index(readings, SeriesSample, 0), &next))
            add_steps(curve, binning, readings);
        g_array_append_val(readings, next);
    }

    add_gap(curve, binning, readings, sending, STEPS + 1);
    if (readings->len)
        add_steps(curve, binning, readings);
    g_clear_pointer(&binning->changes, g_array_unref);
}

/* Returns how many steps to average so that the curves can be read. */
static int steps_to_join(const PlotCurves *chart, const Binning *binning)
{
    Extent means = curves_extent(chart, EXTENT_MEANS, 1), times = curves_extent(chart, EXTENT_X, 1);
    double height = means.most - (measure_is_share(binning->series.like) ? means.least : fmin(means.least, 0)),
           total_variation = 0;
    guint points = 0;
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = chart->curves->pdata[c];
        double own = 0;
        for (guint i = 1; i < curve->points->len; i++)
            own += fmax(fabs(curve_at(curve, i)->value - curve_at(curve, i - 1)->value), 0); /* a gap is NaN */
        total_variation = fmax(total_variation, own);
        points = MAX(points, curve->points->len / (binning->stairs ? 2 : 1));
    }

    bool noisy = total_variation > NOISY * height && points > SMOOTHED_STEPS && binning->series.kind != SERIES_SAMPLED;
    return noisy ? (int)fmin(ceil((times.most - times.least) / binning->lengths.most / SMOOTHED_STEPS), STEPS) : 1;
}

static void add_curves(PlotCurves *chart, Binning *binning)
{
    for (guint i = 0; i < chart->roles->cells->len; i++)
        add_curve(chart, binning, plot_cell(chart->roles, i));

    binning->joined = steps_to_join(chart, binning);
    if (binning->joined < 2)
        return;

    g_autoptr(GArray) cuts = curves_failure_times(chart);
    binning->cuts = cuts;
    binning->stairs = true;
    chart->noisy = true;
    g_ptr_array_set_size(chart->curves, 0);
    for (guint i = 0; i < chart->roles->cells->len; i++)
        add_curve(chart, binning, plot_cell(chart->roles, i));
    binning->cuts = NULL;
}

void plot_time_ends(const Extent *times, double *first, double *last)
{
    double range = times->most > times->least ? times->most - times->least : times->most / 10, step = axis_step(range);
    double before = floor(times->least / step) * step, after = ceil(times->most / step) * step;
    *first = times->least - before <= ROUNDING * range ? before : times->least - START_MARGIN * range;
    *last = after - times->most <= ROUNDING * range ? after : times->most;
}

static void set_y(PlotCurves *chart, const TimeSeries *series)
{
    const PlotAsk *ask = chart->ask;
    chart->y = view_axis(chart->samples, ask, chart->roles, curves_most(chart), &ask->y_axis);

    g_autofree char *object = measure_object(chart->roles->metrics[0]);
    g_autofree char *noun = series->label && !chart->roles->subject ? g_strjoin(", ", series->label, object, NULL)
                                                                    : g_strdup(chart->y.noun);
    g_autofree char *rate = g_strconcat(noun, series->kind == SERIES_COUNTED ? " per second" : NULL, NULL);
    chart->y = axis_new(rate, measure_scale(series->like, curves_most(chart)), &ask->y_axis);
}

static void describe(const PlotCurves *chart, PlotSheet *sheet, const Binning *binning)
{
    const TimeSeries *series = &binning->series;
    const char *metric = series->label || series->kind == SERIES_COUNTED ? NULL : view_only_metric(chart->roles);
    g_autofree char *what = g_strconcat(chart->y.noun, series->kind == SERIES_BY_SENDING ? NULL : " over time", NULL);
    view_describe(sheet, what, series->kind == SERIES_BY_SENDING ? "publication time" : NULL, chart->roles,
                  series->kind == SERIES_BY_SENDING ? metric : NULL);
    if (series->about)
        plot_sheet_explain(sheet, "%s", series->about);

    g_autofree char *shortest = duration_text(binning->lengths.least);
    g_autofree char *longest = duration_text(binning->joined * binning->lengths.most);
    bool same = strcmp(shortest, longest) == 0;
    g_autoptr(GString) steps = g_string_new("");
    if (binning->joined > 1)
        g_string_printf(steps, " Each step is a mean over up to %s.", longest);
    else
        g_string_printf(steps, " Time steps of %s%s%s.", shortest, same ? "" : " to ", same ? "" : longest);
    if (binning->uneven && chart->samples->replications > 1)
        g_string_append(steps, " A run counts only until it ends.");

    if (curves_have_bands(chart) && chart->samples->replications > 1)
        g_string_append(sheet->statistics,
                        " Bands are clipped to the range of the runs, and allow for no unseen case.");
    if (!strstr(sheet->statistics->str, steps->str))
        g_string_append(sheet->statistics, steps->str);
}

PlotSheet *plot_time(Samples *samples, const PlotAsk *ask)
{
    g_auto(PlotCurves) chart = { .kind = CURVES_TIME };
    RoleRules rules = { .of_metrics = true, .most_settings = PLOT_MOST_SETTINGS };
    if (!curves_begin(&chart, samples, ask, rules))
        return NULL;

    g_autofree char *base = measure_base(*chart.roles->metrics ? chart.roles->metrics[0] : "");
    Binning binning = { .series = quantity_series(base), .joined = 1, .lengths = EXTENT_EMPTY };
    bool by_sending = binning.series.kind == SERIES_BY_SENDING;
    binning.stairs = by_sending && !measure_is_share(base);
    if (*base)
        add_curves(&chart, &binning);
    if (binning.last <= 0) {
        query_fail(samples, SIM_ERROR_RESULT, "no run recorded the series '%s'%s", ask->y,
                   chart.roles->has_sets ? " for sets of nodes" : "");
        return NULL;
    }

    set_y(&chart, &binning.series);
    PlotSheet *sheet = curves_of_metrics(&chart);

    chart.x = axis_new(by_sending ? "publication time" : "time", (Scale){ .factor = 1, .unit = "s" }, &ask->x_axis);
    Extent times = curves_extent(&chart, EXTENT_X, chart.x.scale.factor);
    double first, end;
    plot_time_ends(&times, &first, &end);
    if (ask->stacked) {
        first = 0;
        end = STEPS * binning.lengths.most * chart.x.scale.factor; /* the same in all parts */
    }
    axis_span(&chart.x, first, end, false, &times, sheet, samples);
    marks_add(chart.guides, samples, ask, "", &chart.x, true);

    describe(&chart, sheet, &binning);
    if (marks_are_automatic(ask))
        curves_add_failures(&chart, sheet, binning.last);
    curves_finish(&chart, sheet);
    return sheet;
}
