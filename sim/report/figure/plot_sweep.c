/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a metric as curves: against a swept key, or against another metric. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_private.h"

static PlotRoles *roles_along(Samples *samples, const PlotAsk *ask, int key)
{
    RoleRules rules = { .x = { (guint)MAX(key, 0) }, .x_count = key >= 0, .all = true, .most_curves = PLOT_MOST_CURVES,
                        .most_panels = PLOT_MOST_PANELS, .most_parts = PLOT_MOST_PARTS };
    return plot_roles(samples, ask, &rules);
}

/* Sets the x axis, with a little room so that the first marks do not touch the numbers of the y axis. */
static void set_x(PlotCurves *chart, PlotSheet *sheet, const SweepKey *key)
{
    chart->x = axis_of_key(key, &chart->ask->x_axis);
    Extent x = plot_curves_extent(chart->curves, EXTENT_X, chart->x.scale.factor);
    AxisWish *wish = &chart->x.wish;
    bool log = wish->scale == AXIS_LOG || (wish->scale == AXIS_AUTO && key->logarithmic);
    double first = log ? x.least_positive : x.least, last = x.most;
    if (last > first) first = log ? first / pow(last / first, 0.02) : first - 0.02 * (last - first);
    else if (log) first /= 2, last *= 2;
    else first -= 1, last += 1;
    axis_span(&chart->x, first, last, log, &x, sheet, chart->samples);
}

PlotSheet *plot_sweep(Samples *samples, const PlotAsk *ask)
{
    int key = sweep_find(samples, ask->x), metric = plot_metric(samples, ask->y);
    if (metric < 0) return NULL;
    const SweepKey *axis = sweep_key(samples, (guint)key);
    if (plot_key_is_names(axis)) return plot_names_of_key(samples, ask, (guint)key);
    g_autoptr(PlotRoles) roles = roles_along(samples, ask, key);
    if (!roles) return NULL;
    g_autoptr(GPtrArray) curves = plot_curves_new();
    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        Estimate mean = samples_mean(samples, cell->variant, cell->point, (guint)metric);
        plot_curve_point(plot_curves_of(curves, cell), sweep_value(samples, cell->point, (guint)key)->at, &mean);
    }
    PlotCurves chart = { .samples = samples, .ask = ask, .roles = roles, .kind = CURVES_SWEEP, .curves = curves };
    PlotSheet *sheet = plot_curves_of_metric(&chart, ask->y, NULL);
    set_x(&chart, sheet, axis);
    plot_sheet_explain(sheet, "Straight lines join the points.");
    plot_curves_finish(&chart, sheet);
    return sheet;
}

const char *plot_value_name(const SweepKey *key, const SweepValue *value)
{
    g_autofree char *inner = NULL, *function = key->numeric ? parse_call(value->mark, &inner) : NULL;
    return g_intern_string(function ? inner : value->mark);
}

PlotSheet *plot_tradeoff(Samples *samples, const PlotAsk *ask)
{
    int x = plot_metric(samples, ask->x), y = plot_metric(samples, ask->y), along = plot_default_x(samples, ask);
    if (samples->error) return NULL;
    g_autofree int *place = g_new0(int, samples->keys->len + 1);
    g_autofree bool *busy = g_new0(bool, samples->keys->len + 1);
    if (along >= 0 && plot_at_read(samples, ask->at, busy, place) && place[along] >= 0) along = -1;
    g_autoptr(PlotRoles) roles = roles_along(samples, ask, along);
    if (!roles) return NULL;
    g_autoptr(GPtrArray) curves = plot_curves_new();
    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        Estimate mean = samples_mean(samples, cell->variant, cell->point, (guint)y);
        PlotCurvePoint *point = plot_curve_point(
            plot_curves_of(curves, cell), samples_mean(samples, cell->variant, cell->point, (guint)x).value, &mean);
        if (along >= 0) point->name = plot_value_name(sweep_key(samples, (guint)along),
                                                      sweep_value(samples, cell->point, (guint)along));
    }
    PlotCurves chart = { .samples = samples, .ask = ask, .roles = roles, .kind = CURVES_TRADEOFF, .curves = curves,
                         .points_by = along >= 0 ? sweep_key(samples, (guint)along)->heading : NULL };
    PlotSheet *sheet = plot_curves_of_metric(&chart, ask->y, NULL);
    chart.x = axis_of_metric(ask->x, plot_curves_extent(curves, EXTENT_X, 1).most, &ask->x_axis);
    Extent extent = plot_curves_extent(curves, EXTENT_X, chart.x.scale.factor);
    axis_fit_marks(&chart.x, &extent, &extent, extent.most > 20 * extent.least, sheet, samples);
    if (along >= 0) plot_sheet_explain(sheet, "Lines join the points in the order of %s.", chart.points_by);
    plot_curves_finish(&chart, sheet);
    return sheet;
}
