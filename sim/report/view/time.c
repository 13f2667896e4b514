/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws series over the time of a run. */
#include <math.h>
#include <string.h>

#include "report/view/curves.h"

#define ROUNDING 0.08           /* the axis grows by at most this share to end at a round time */

enum { STEPS = 100 };           /* of a series */

/* Selects the values of a series and the length of their run, sorted by their step on the time axis. */
static const char in_steps[] =
    "SELECT round(100 * s.time_s / e.last) AS step, s.time_s, s.value, e.last FROM series s JOIN run r ON r.id = s.run "
    "JOIN (SELECT run, max(time_s) AS last FROM series WHERE run IN "
    "  (SELECT id FROM run WHERE variant = ?1 AND point = ?2) GROUP BY run) e ON e.run = s.run "
    "WHERE r.variant = ?1 AND r.point = ?2 AND s.name = ?3 AND step BETWEEN 0 AND 100 ORDER BY step, s.run, s.rowid";

typedef struct {
    Course course;
    bool stairs;                /* a value holds from the start of its step to the next value */
    double last;                /* the end of the last step with a value, s */
    Extent lengths;             /* of the steps, s */
} Timing;

static void add_step(PlotCurve *curve, Timing *timing, double end, double length, const Estimate *mean)
{
    timing->last = fmax(timing->last, end);
    extent_add(&timing->lengths, length);
    if (timing->stairs) {
        double start = fmax(end - length, 0);
        if (curve->points->len) g_array_index(curve->points, PlotCurvePoint, curve->points->len - 1).x = start;
        curve_point(curve, start, mean);
    }
    curve_point(curve, end, mean);
}

/* Adds the curve of a cell: the mean of all runs in each step. */
static void add_curve(PlotCurves *chart, Timing *timing, const PlotCell *cell)
{
    Samples *samples = chart->samples;
    const char *name = plot_cell_metric(chart->roles, cell);
    g_autoptr(sqlite3_stmt) rows = plot_cell_query(samples, cell->variant, cell->point, in_steps, name);
    g_autoptr(GArray) values = g_array_new(FALSE, FALSE, sizeof(double));
    double step = 0, times = 0, lengths = 0;
    PlotCurve *curve = curves_of(chart, cell);
    for (bool more = true; more;) {
        more = query_next(samples, rows);
        double next = more ? sqlite3_column_double(rows, 0) : -1, value = more ? query_number(rows, 2) : NAN;
        if (next != step && values->len) {
            Estimate mean = statistics_mean((double *)(void *)values->data, values->len, SAMPLES_CONFIDENCE);
            if (measure_is_share(timing->course.like)) mean = estimate_of_share(mean, SAMPLES_CONFIDENCE);
            add_step(curve, timing, times / values->len, lengths / values->len, &mean);
            g_array_set_size(values, 0);
            times = lengths = 0;
        }
        step = next;
        double length = more ? sqlite3_column_double(rows, 3) / STEPS : NAN;
        if (timing->course.kind == COURSE_COUNTED) value /= length;
        if (!isfinite(value)) continue;
        times += sqlite3_column_double(rows, 1);
        lengths += length;
        g_array_append_val(values, value);
    }
}

void plot_time_ends(const Extent *times, double *first, double *last)
{
    double range = times->most > times->least ? times->most - times->least : times->most / 10, step = axis_step(range);
    double before = floor(times->least / step) * step, after = ceil(times->most / step) * step;
    *first = times->least - before <= ROUNDING * range ? before : times->least - 0.02 * range;
    *last = after - times->most <= ROUNDING * range ? after : times->most;
}

static void set_y(PlotCurves *chart, const Course *course)
{
    const PlotAsk *ask = chart->ask;
    chart->y = view_axis(chart->samples, ask, chart->roles, curves_most(chart), &ask->y_axis);
    g_autofree char *object = measure_object(chart->roles->metrics[0]);
    g_autofree char *noun = course->label && !chart->roles->subject
                            ? g_strconcat(course->label, object ? ", " : NULL, object, NULL) : g_strdup(chart->y.noun);
    g_autofree char *rate = g_strconcat(noun, course->kind == COURSE_COUNTED ? " per second" : NULL, NULL);
    chart->y = axis_new(rate, measure_scale(course->like, curves_most(chart)), &ask->y_axis);
}

static void describe(const PlotCurves *chart, PlotSheet *sheet, const Timing *timing)
{
    const Course *course = &timing->course;
    const char *metric = course->label || course->kind == COURSE_COUNTED ? NULL : view_only_metric(chart->roles);
    g_autofree char *what = g_strconcat(chart->y.noun, course->kind == COURSE_BY_SENDING ? NULL : " over time", NULL);
    view_describe(sheet, what, course->kind == COURSE_BY_SENDING ? "the time at which a message was sent" : NULL,
                  chart->roles, course->kind == COURSE_BY_SENDING ? metric : NULL);
    if (course->about) plot_sheet_explain(sheet, "%s", course->about);
    g_autofree char *shortest = measure_duration(timing->lengths.least), *longest = measure_duration(timing->lengths.most);
    bool same = strcmp(shortest, longest) == 0;
    g_autofree char *steps = g_strdup_printf(" Time steps of %s%s%s.", shortest, same ? "" : " to ", same ? "" : longest);
    if (!strstr(sheet->statistics->str, steps)) g_string_append(sheet->statistics, steps);
}

PlotSheet *plot_time(Samples *samples, const PlotAsk *ask)
{
    g_auto(PlotCurves) chart = { .kind = CURVES_TIME };
    RoleRules rules = { .of_metrics = true, .most_settings = PLOT_MOST_SETTINGS };
    if (!curves_begin(&chart, samples, ask, rules)) return NULL;
    g_autofree char *base = measure_base(*chart.roles->metrics ? chart.roles->metrics[0] : "");
    Timing timing = { .course = quantity_course(base), .lengths = EXTENT_EMPTY };
    bool by_sending = timing.course.kind == COURSE_BY_SENDING;
    timing.stairs = by_sending && !measure_is_share(base);
    for (guint i = 0; *base && i < chart.roles->cells->len; i++) add_curve(&chart, &timing, plot_cell(chart.roles, i));
    if (timing.last <= 0)
        return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the series '%s'%s", ask->y,
                          chart.roles->has_sets ? " for sets of nodes" : ""), NULL;
    set_y(&chart, &timing.course);
    PlotSheet *sheet = curves_of_metrics(&chart);
    chart.x = axis_new(by_sending ? "time at which a message was sent" : "time", (Scale){ .factor = 1, .unit = "s" },
                       &ask->x_axis);
    Extent times = curves_extent(&chart, EXTENT_X, chart.x.scale.factor);
    double first, end;
    plot_time_ends(&times, &first, &end);
    if (ask->stacked) first = 0, end = STEPS * timing.lengths.most * chart.x.scale.factor;      /* the same in all parts */
    axis_span(&chart.x, first, end, false, &times, sheet, samples);
    marks_add(chart.guides, samples, ask, "", &chart.x, true);
    describe(&chart, sheet, &timing);
    if (marks_are_automatic(ask)) curves_add_failures(&chart, sheet, timing.last);
    curves_finish(&chart, sheet);
    return sheet;
}
