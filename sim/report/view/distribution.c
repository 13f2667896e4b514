/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws distributions as curves: for each x, the share of the values that are at most x, above x, or equal to x. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_parts.h"

enum { MOST_SETTINGS = 8, MOST_BINS = 40 };

#define VISIBLE 0.25            /* smallest change of a curve that a reader can see, % */
#define MUCH 30                 /* the axis is logarithmic if its end is more than MUCH times the smallest median */
#define TAIL 0.998              /* the x axis ends at this quantile if outliers would make it twice as long */

/* ---- histograms ---- */

/* Returns rows with a value and its count, in ascending order.  A bin ends before `high`. */
static sqlite3_stmt *counts_query(Samples *samples, const PlotCell *cell, const char *name)
{
    const LookColumn *column = look_column(name);
    g_autofree char *of_nodes = !column ? NULL : g_strdup_printf(
        "SELECT n.%s AS value, count(*) FROM node_result n JOIN run r ON r.id = n.run WHERE r.variant = ? AND "
        "r.point = ? AND ? IS NOT NULL AND value IS NOT NULL GROUP BY value ORDER BY value", column->name);
    return plot_cell_query(samples, cell->variant, cell->point, column ? of_nodes :
                           "SELECT h.high - 1, sum(h.count) FROM histogram h JOIN run r ON r.id = h.run "
                           "WHERE r.variant = ? AND r.point = ? AND h.name = ? GROUP BY h.high ORDER BY h.high", name);
}

PlotAxis plot_histogram_axis(const char *name, double most, const AxisWish *wish)
{
    const LookColumn *column = look_column(name);
    if (!column) return axis_of_metric(name, most, wish);
    Scale scale = measure_scale(column->like, most);
    g_autofree char *title = *scale.unit ? g_strdup_printf("%s (%s)", column->label, scale.unit) : NULL;
    return axis_new(title ? title : column->label, scale, wish);
}

PlotHistogram *plot_histogram_read(Samples *samples, const PlotCell *cell, const char *name)
{
    g_autoptr(sqlite3_stmt) rows = counts_query(samples, cell, name);
    PlotHistogram *histogram = g_new0(PlotHistogram, 1);
    histogram->steps = g_array_new(FALSE, FALSE, sizeof(PlotStep));
    double factor = strcmp(name, "latency") == 0 ? 1e-6 : look_column(name) ? look_column(name)->factor : 1;
    while (query_next(samples, rows)) {
        PlotStep step = { factor * sqlite3_column_double(rows, 0), sqlite3_column_double(rows, 1) };
        if (!(step.value >= 0 && isfinite(step.value) && step.count > 0 && isfinite(step.count))) continue;
        g_array_append_val(histogram->steps, step);
        histogram->total += step.count;
    }
    histogram->expected = histogram->total;
    if (strcmp(name, "latency") != 0 && strcmp(name, "hops") != 0) return histogram;
    /* The number of expected deliveries is the denominator of the metric delivery_ratio. */
    g_autoptr(sqlite3_stmt) expected = plot_cell_query(
        samples, cell->variant, cell->point,
        "SELECT sum(m.denominator) FROM metric m JOIN run r ON r.id = m.run "
        "WHERE r.variant = ? AND r.point = ? AND m.name = ?", "delivery_ratio");
    if (query_next(samples, expected))
        histogram->expected = fmax(histogram->total, sqlite3_column_double(expected, 0));
    return histogram;
}

void plot_histogram_free(PlotHistogram *histogram)
{
    g_array_unref(histogram->steps);
    g_free(histogram);
}

double plot_histogram_quantile(const PlotHistogram *histogram, double share)
{
    double below = 0;
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        below += step->count;
        if (below >= share * histogram->total) return step->value;
    }
    return NAN;
}

/* ---- curves ---- */

static void add_point(PlotCurve *curve, double x, double share)
{
    plot_curve_point(curve, x, &(Estimate){ .value = share, .low = NAN, .high = NAN });
}

/* Adds a cumulative curve, which rises in steps, from `start` to `end`. */
static void add_cumulative(PlotCurve *curve, const PlotHistogram *histogram, double start, double end)
{
    double below = 0, shown = 0;
    add_point(curve, start, 0);
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        if (step->value > end) break;
        below += 100 * step->count / histogram->expected;
        if (below - shown >= VISIBLE) add_point(curve, fmax(step->value, start), shown = below);
    }
    add_point(curve, end, fmin(below, 100));
}

static void add_tail(PlotCurve *curve, const PlotHistogram *histogram, double start)
{
    double above = histogram->total, shown = 100;
    add_point(curve, start, 100);
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        above -= step->count;
        double share = 100 * above / histogram->total;
        if (share < 1e-9) add_point(curve, step->value, shown);
        else if (share <= 0.99 * shown) add_point(curve, fmax(step->value, start), shown = share);
    }
}

/* Adds the share of the values in each bin.  The bins are the same for all curves. */
static void add_bins(PlotCurve *curve, const PlotHistogram *histogram, double end, bool whole)
{
    double width = whole || end >= MOST_BINS ? ceil(end / MOST_BINS) : end / MOST_BINS, bins[MOST_BINS + 2] = { 0 };
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        if (step->value <= end)
            bins[(guint)fmin(step->value / width, MOST_BINS)] += 100 * step->count / histogram->total;
    }
    for (guint i = 0; i <= MOST_BINS + 1 && i * width <= end + width; i++)
        add_point(curve, i * width - (whole ? 0.5 : 0), bins[i]);
}

/* The label of the y axis, such as "nodes reached (%)". */
static const char *share_words(const PlotAsk *ask)
{
    bool of_nodes = strcmp(ask->x, "load") == 0 || strcmp(ask->x, "degree") == 0 || look_column(ask->x);
    if (ask->form == PLOT_CCDF) return of_nodes ? "nodes above this value (%)" : "deliveries that took longer (%)";
    if (ask->form == PLOT_HISTOGRAM) return of_nodes ? "nodes (%)" : "deliveries (%)";
    return of_nodes ? "nodes up to this value (%)" : "nodes reached (%)";
}

/* Sets the x axis, and says if it leaves out the greatest values.  The axis is logarithmic if one variant is much
 * faster than another, because a linear axis would show the fast one as a vertical line. */
static void set_x(PlotCurves *chart, PlotSheet *sheet, const GPtrArray *histograms)
{
    const PlotAsk *ask = chart->ask;
    double median = INFINITY, tail = 0;
    Extent all = EXTENT_EMPTY;
    for (guint i = 0; i < histograms->len; i++) {
        median = fmin(median, plot_histogram_quantile(histograms->pdata[i], 0.5));
        tail = fmax(tail, plot_histogram_quantile(histograms->pdata[i], TAIL));
        extent_add(&all, plot_histogram_quantile(histograms->pdata[i], 0));
        extent_add(&all, plot_histogram_quantile(histograms->pdata[i], 1));
    }
    bool cut = ask->form != PLOT_CCDF && all.most > 2 * tail && tail > 0 && !ask->x_axis.range_key;
    double last = cut ? tail : all.most;
    chart->x = plot_histogram_axis(ask->x, last, &ask->x_axis);
    double f = chart->x.scale.factor, end = last > 0 ? last * f * 1.05 : 1;
    bool whole = look_column(ask->x) ? look_column(ask->x)->whole : strcmp(ask->x, "latency") != 0;
    bool log = ask->x_axis.scale == AXIS_LOG ||
               (ask->form == PLOT_CDF && !whole && all.least > 0 && last > MUCH * median);
    chart->x.scale.whole = whole;
    all = (Extent){ all.least * f, all.most * f, all.least_positive * f };
    double start = log ? pow(10, floor(log10(all.least_positive))) : ask->form == PLOT_HISTOGRAM && whole ? -0.5 : 0;
    if (ask->x_axis.scale == AXIS_LINEAR) start = fmin(start, 0);
    axis_span(&chart->x, start, ask->form == PLOT_HISTOGRAM && whole ? end + 0.5 : end, log, &all, sheet,
              chart->samples);
    if (!cut) return;
    g_autofree char *most = measure_number(all.most / f, chart->x.scale);
    plot_sheet_explain(sheet, "At most 0.2\u00a0%% of the values lie beyond the axis; the greatest is %s %s.", most,
                       chart->x.scale.unit);
}

static void explain_degree(PlotSheet *sheet, const Samples *samples)
{
    g_autofree char *version = database_meta(samples->db, "version");
    plot_sheet_explain(sheet, version && strverscmp(version, "0.4") < 0
                       ? "These results of an earlier version also count the nodes that are down."
                       : "In a live overlay, only the nodes that are up at the end of a run count.");
}

PlotSheet *plot_distribution(Samples *samples, const PlotAsk *ask)
{
    bool bins = ask->form == PLOT_HISTOGRAM, found = false;
    g_autoptr(PlotRoles) roles = plot_roles(samples, ask, &(RoleRules){ .most_curves = PLOT_MOST_CURVES,
        .most_panels = PLOT_MOST_PANELS, .most_parts = bins ? 2 * PLOT_MOST_PANELS : PLOT_MOST_PARTS,
        .most_settings = MOST_SETTINGS });
    if (!roles) return NULL;
    g_autoptr(GPtrArray) histograms = g_ptr_array_new_with_free_func((GDestroyNotify)plot_histogram_free);
    g_autoptr(GPtrArray) curves = plot_curves_new();
    for (guint i = 0; i < roles->cells->len; i++) {
        PlotHistogram *histogram = plot_histogram_read(samples, plot_cell(roles, i), ask->x);
        g_ptr_array_add(histograms, histogram);
        plot_curves_of(curves, plot_cell(roles, i));
        found = found || histogram->steps->len;
    }
    if (!found) return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the histogram '%s'", ask->x), NULL;
    PlotCurves chart = { .samples = samples, .ask = ask, .roles = roles, .curves = curves,
                         .kind = bins ? CURVES_HISTOGRAM : CURVES_SPREAD,
                         .y = axis_new(share_words(ask), (Scale){ .factor = 1, .unit = "%" }, &ask->y_axis) };
    PlotSheet *sheet = plot_curves_sheet(&chart);
    if (ask->form == PLOT_CDF && strcmp(ask->x, "latency") == 0)
        plot_sheet_explain(
            sheet, "Each curve shows which share of the nodes that are up has received the message by a given time.");
    if (strcmp(ask->x, "degree") == 0) explain_degree(sheet, samples);
    if (look_column(ask->x)) plot_sheet_explain(sheet, "Each node that has a value counts once in each run.");
    if (samples->replications > 1) plot_sheet_explain(sheet, "All %u runs together.", samples->replications);
    set_x(&chart, sheet, histograms);
    double start = chart.x.low / chart.x.scale.factor, end = chart.x.high / chart.x.scale.factor;
    for (guint i = 0; i < curves->len && end > 0; i++) {
        const PlotHistogram *histogram = histograms->pdata[i];
        if (!(histogram->expected > 0)) add_point(curves->pdata[i], end, NAN);
        else if (bins) add_bins(curves->pdata[i], histogram, end, chart.x.scale.whole);
        else if (ask->form == PLOT_CCDF) add_tail(curves->pdata[i], histogram, start);
        else add_cumulative(curves->pdata[i], histogram, start, end);
    }
    Extent shares = plot_curves_extent(curves, EXTENT_MEANS, 1);
    if (chart.y.wish.scale == AXIS_LOG) shares.least = shares.least_positive;
    chart.y.is_share = !bins;
    if (ask->form != PLOT_CCDF || chart.y.wish.scale == AXIS_LINEAR) axis_fit(&chart.y, &shares, false, sheet, samples);
    else axis_span(&chart.y, pow(10, floor(log10(fmin(shares.least, 10)))), 100, true, &shares, sheet, samples);
    chart.y.is_share = true;
    plot_curves_finish(&chart, sheet);
    return sheet;
}
