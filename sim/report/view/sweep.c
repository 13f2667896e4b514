/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a metric as curves: against a swept key, or against another metric. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_parts.h"

static bool asks_for_sets(const PlotAsk *ask) { return g_strcmp0(ask->curves, "sets") == 0; }

static PlotRoles *roles_along(Samples *samples, const PlotAsk *ask, int key)
{
    RoleRules rules = { .x = { (guint)MAX(key, 0) }, .x_count = key >= 0, .all = true, .most_curves = PLOT_MOST_CURVES,
                        .most_panels = PLOT_MOST_PANELS, .most_parts = PLOT_MOST_PARTS,
                        .no_curves = asks_for_sets(ask) };
    return plot_roles(samples, ask, &rules);
}

/* Returns the indices of a metric and of this metric for each set of nodes, in the order of the results. */
static GArray *metrics_of_sets(const Samples *samples, const char *metric)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autofree char *start = g_strconcat(metric, "[nodes.", NULL);
    for (guint m = 0; m < samples->metrics->len; m++) {
        if (strcmp(samples_metric(samples, m), metric) == 0) g_array_prepend_val(found, m);
        else if (g_str_has_prefix(samples_metric(samples, m), start)) g_array_append_val(found, m);
    }
    return found;
}

bool plot_has_sets(const Samples *samples, const char *metric)
{
    g_autoptr(GArray) found = metrics_of_sets(samples, metric);
    return found->len > 1;
}

/* Replaces the only curve of each panel by one for each of the metrics `shown`. */
static void roles_split(PlotRoles *roles, const Samples *samples, GArray *shown)
{
    g_autoptr(GArray) cells = roles->cells;
    if (shown->len > PLOT_MOST_CURVES) {
        g_string_append_printf(roles->omitted, "%sOnly %d sets are shown.", roles->omitted->len ? " " : "",
                               PLOT_MOST_CURVES - 1);
        g_array_set_size(shown, PLOT_MOST_CURVES);
    }
    roles->cells = g_array_new(FALSE, FALSE, sizeof(PlotCell));
    roles->curves_are_keys = true;
    g_ptr_array_set_size(roles->names, 0);
    for (guint curve = 0; curve < shown->len; curve++) {
        g_autofree char *set = measure_object(samples_metric(samples, g_array_index(shown, guint, curve)));
        g_ptr_array_add(roles->names, g_strdup(set ? set + strlen("set ") : "all nodes"));
    }
    for (guint part = 0; part < roles->titles->len * shown->len; part++)
        for (guint i = 0; i < cells->len; i++) {
            PlotCell cell = g_array_index(cells, PlotCell, i);
            cell.curve = part % shown->len;
            if (cell.panel == part / shown->len) g_array_append_val(roles->cells, cell);
        }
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
    g_autoptr(GArray) shown = metrics_of_sets(samples, ask->y);
    if (asks_for_sets(ask) && (shown->len < 2 || plot_key_is_names(axis)))
        return query_fail(samples, SIM_ERROR_RESULT, "curves = sets needs a metric that exists for sets of nodes, "
                          "and a swept key with numbers; use other keys for 'y' or 'x'"), NULL;
    if (plot_key_is_names(axis)) return plot_names_of_key(samples, ask, (guint)key);
    g_autoptr(PlotRoles) roles = roles_along(samples, ask, key);
    if (!roles) return NULL;
    bool by_sets = asks_for_sets(ask) || (!ask->curves && roles->names->len == 1 && shown->len > 1);
    if (by_sets) roles_split(roles, samples, shown);
    g_autoptr(GPtrArray) curves = plot_curves_new();
    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        guint drawn = by_sets ? g_array_index(shown, guint, cell->curve) : (guint)metric;
        Estimate mean = samples_mean(samples, cell->variant, cell->point, drawn);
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
