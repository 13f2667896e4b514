/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws metrics as curves: against a swept key, or against another metric. */
#include <string.h>

#include "core/each.h"
#include "figure/view/curves.h"
#include "figure/view/front.h"
#include "figure/view/rows.h"
#include "report/stored/sweep_scope.h"

static RoleRules rules_along(int key)
{
    return (RoleRules){
        .x = { (guint)MAX(key, 0) }, .x_count = key >= 0, .all = true, .of_metrics = true, .all_nodes = true
    };
}

static void set_x(PlotCurves *chart, PlotSheet *sheet, const SweepKey *key)
{
    Extent x = curves_extent(chart, EXTENT_X, chart->x.scale.factor);
    marks_add(chart->guides, chart->samples, chart->ask, key->key, &chart->x, true, NULL);
    axis_fit_key(&chart->x, &x, sheet, chart->samples);
}

/* Makes the points hollow that leave out cases of y, or of the metric `x` unless that is NULL. */
static void mark_partial(PlotCurves *chart, PlotSheet *sheet, const char *x)
{
    FOR_POINTERS (const PlotCurve, curve, chart->curves) {
        for (guint i = 0; i < curve->points->len; i++) {
            const PlotCell *cell = curve->cell + i;
            const char *y = chart->roles->metrics[cell->y];
            PlotCurvePoint *point = &g_array_index(curve->points, PlotCurvePoint, i);
            point->hollow = view_mark_partial(sheet, PARTIAL_HOLLOW, chart->samples, cell, y);
            point->hollow |= x && view_mark_partial(sheet, PARTIAL_HOLLOW, chart->samples, cell, x);
        }
    }

    for (char **metric = chart->roles->metrics; *metric; metric++)
        view_remark_departures(sheet, PARTIAL_HOLLOW, chart->roles, *metric);
    if (x)
        view_remark_departures(sheet, PARTIAL_HOLLOW, chart->roles, x);
}

PlotSheet *plot_sweep(Samples *samples, const PlotAsk *ask)
{
    int key = sweep_find(samples, ask->x);
    if (!view_has_metrics(samples, ask))
        return NULL;

    const SweepKey *axis = sweep_key(samples, (guint)key);
    if (plot_key_is_names(axis) || ask->bars)
        return plot_names_of_key(samples, ask, (guint)key);

    g_auto(PlotCurves) chart = { .kind = CURVES_SWEEP };
    PlotAsk of_sets = *ask;
    of_sets.curves = "sets";
    RoleRules rules = rules_along(key);
    rules.own_keys = !ask->x_is_written && !ask->stacked;
    rules.references = true;
    if (!curves_begin(&chart, samples, ask, rules))
        return NULL;
    if (chart.roles->x_keys->len > 1)
        return plot_summary(samples, ask); /* its panels can have several x axes */

    if (!ask->curves && !chart.roles->has_sets && chart.roles->names->len == 1 && plot_has_sets(samples, ask->y)) {
        curves_clear(&chart);
        if (!curves_begin(&chart, samples, &of_sets, rules))
            return NULL;
    }

    FOR_ITEMS (const PlotCell, cell, chart.roles->cells) {
        Estimate mean = plot_cell_mean(samples, chart.roles, cell);
        double x = sweep_value(samples, cell->row.point, (guint)key)->at;
        PlotCurvePoint *point = curve_point(curves_of(&chart, cell), x, &mean);
        point->printed = view_quantity(chart.roles->metrics[cell->y], &mean);
    }

    chart.x = axis_of_key(axis, &ask->x_axis);
    chart.y = view_axis(samples, ask, chart.roles, curves_most(&chart), &ask->y_axis);
    PlotSheet *sheet = curves_of_metrics(&chart);
    set_x(&chart, sheet, axis);
    mark_partial(&chart, sheet, NULL);

    view_describe(sheet, chart.y.noun, chart.x.noun, chart.roles,
                  chart.y.missed ? NULL : view_only_metric(chart.roles));
    view_explain_stream(sheet, chart.roles);
    curves_finish(&chart, sheet);
    return sheet;
}

/* ---- one metric against another ---- */

/* The swept key along which lines join the points; -1 if there is none. */
static int key_along(Samples *samples, const PlotAsk *ask)
{
    int along = plot_default_x(samples, ask);
    g_autofree int *place = g_new0(int, samples->keys->len + 1);
    g_autofree bool *busy = g_new0(bool, samples->keys->len + 1);
    return along >= 0 && plot_at_read(samples, ask->at, busy, place) && place[along] >= 0 ? -1 : along;
}

/* Puts the key in front of the names of the curves, as the answer of `tune` writes it: "degree 6". */
static void name_curves(const Samples *samples, PlotRoles *roles)
{
    const char *key = NULL;
    for (guint k = 0; k < samples->keys->len; k++)
        if (strcmp(sweep_key(samples, k)->heading, roles->by) == 0)
            key = sweep_key(samples, k)->name;
    if (!key)
        return;

    for (guint i = 0; i < roles->names->len; i++) {
        g_autofree char *value = roles->names->pdata[i];
        roles->names->pdata[i] = g_strconcat(key, " ", value, NULL);
    }
    FOR_ITEMS (PlotCell, cell, roles->cells)
        cell->label = g_intern_string(roles->names->pdata[cell->curve]);
    roles->by = "";
}

#define LOG_MARGIN 1.05 /* a logarithmic axis extends beyond the marks of the variants by this factor */

/* Returns the key in which the marks of a curve differ, if its variant ignores the key along the curves; else -1. */
static int other_key_of(const PlotRoles *roles, const PlotCell *cell)
{
    const Samples *samples = roles->samples;
    FOR_ITEMS (const PlotCell, other, roles->cells)
        for (guint k = 0; other->panel == cell->panel && other->curve == cell->curve && k < samples->keys->len; k++)
            if (sweep_value(samples, cell->row.point, k) != sweep_value(samples, other->row.point, k) &&
                sweep_concerns_row(samples, cell->row, k))
                return (int)k;
    return -1;
}

/* Names a point of a variant that ignores the key along the curves: by a key that changes with it, or by its curve. */
static char *name_without_key(const PlotRoles *roles, const PlotCell *cell)
{
    int other = other_key_of(roles, cell);
    if (other < 0)
        return g_strdup(cell->label);

    const SweepKey *key = sweep_key(roles->samples, (guint)other);
    const SweepValue *value = sweep_value(roles->samples, cell->row.point, (guint)other);
    return g_strconcat(key->heading, ": ", plot_value_name(key, value), NULL);
}

static void explain_marks(PlotSheet *sheet, const PlotRoles *roles, guint along)
{
    const Samples *samples = roles->samples;
    plot_sheet_explain(sheet, "Each mark stands for one value of \"%s\".", sweep_key(samples, along)->heading);

    FOR_ITEMS (const PlotCell, cell, roles->cells) {
        int other = sweep_concerns_row(samples, cell->row, along) ? -1 : other_key_of(roles, cell);
        if (other >= 0)
            plot_sheet_explain(sheet, "For %s, it is one of \"%s\" instead.", samples_label(samples, cell->row.variant),
                               sweep_key(samples, (guint)other)->heading);
    }
}

static void name_point(PlotCurvePoint *point, const PlotRoles *roles, const PlotCell *cell, guint along, bool with_key)
{
    const SweepKey *key = sweep_key(roles->samples, along);
    const char *value = plot_value_name(key, sweep_value(roles->samples, cell->row.point, along));

    g_autofree char *name = NULL;
    if (!sweep_concerns_row(roles->samples, cell->row, along))
        name = name_without_key(roles, cell);
    else if (with_key)
        name = g_strconcat(key->name, " ", value, NULL);

    point->is_value = !name;
    point->name = name ? g_intern_string(name) : value;
}

static void add_points(PlotCurves *chart, int along, const PlotCell *best, bool with_keys)
{
    const Samples *samples = chart->samples;
    FOR_ITEMS (const PlotCell, cell, chart->roles->cells) {
        Estimate mean = plot_cell_mean(samples, chart->roles, cell);
        Estimate x = plot_cell_judge(samples, cell, chart->ask->x).estimate;
        PlotCurvePoint *point = curve_point(curves_of(chart, cell), x.value, &mean);

        if (along >= 0)
            name_point(point, chart->roles, cell, (guint)along, with_keys);
        point->x_bound = x.cut;
        point->ring = best && best->row.variant == cell->row.variant && best->row.point == cell->row.point;
    }
}

/* The x values of the points that the y axis shows; of all points if it shows none. */
static Extent visible_extent(const PlotCurves *chart)
{
    Extent extent = EXTENT_EMPTY;
    FOR_POINTERS (const PlotCurve, curve, chart->curves)
        for (guint i = 0; i < curve->points->len; i++)
            if (!axis_side(&chart->y, curve_at(curve, i)->value * chart->y.scale.factor))
                extent_add(&extent, curve_at(curve, i)->x * chart->x.scale.factor);
    return extent.least <= extent.most ? extent : curves_extent(chart, EXTENT_X, chart->x.scale.factor);
}

/* `best` gets a ring, and may be NULL.  With `with_keys`, labels name the swept key as well as its value. */
static PlotSheet *draw_tradeoff(Samples *samples, const PlotAsk *ask, const PlotCell *best, bool with_keys)
{
    int along = key_along(samples, ask);
    g_auto(PlotCurves) chart = { .kind = CURVES_TRADEOFF };
    if (plot_metric(samples, ask->x) < 0 || !view_has_metrics(samples, ask) ||
        !curves_begin(&chart, samples, ask, rules_along(along)))
        return NULL;

    bool plain = along < 0 && chart.roles->titles->len == 1 && !with_keys && !ask->stacked;
    if (plain && plot_front_suits(ask, chart.roles)) {
        bool named = true;
        PlotSheet *front = plot_front_of_roles(samples, ask, chart.roles, &named);
        if (named)
            return front;
        plot_sheet_free(front); /* a legend can name marks that crowd each other */
    }

    const PlotCell *winner = plain ? plot_front_winner(samples, chart.roles) : NULL;
    add_points(&chart, along, winner ? winner : best, with_keys);
    chart.x = view_metric_axis(samples, ask, ask->x, curves_extent(&chart, EXTENT_X, 1).most, &ask->x_axis);
    chart.y = view_axis(samples, ask, chart.roles, curves_most(&chart), &ask->y_axis);
    PlotSheet *sheet = curves_of_metrics(&chart);

    Extent extent = visible_extent(&chart), marked = extent;
    marks_add(chart.guides, samples, ask, ask->x, &chart.x, true, &marked);
    if (plain && chart.x.wish.scale == AXIS_LOG) /* whole decades would crowd the marks even more */
        axis_span(&chart.x, marked.least_positive / LOG_MARGIN, marked.most * LOG_MARGIN, true, &marked, sheet,
                  samples);
    else
        axis_fit_marks(&chart.x, &extent, &marked, extent.most > VIEW_LOG_SCALE_RATIO * extent.least, sheet, samples);

    g_autofree char *what = g_strdup_printf("%s versus %s", chart.y.noun, chart.x.noun);
    const char *key = along >= 0 ? sweep_key(samples, (guint)along)->heading : NULL;
    view_describe(sheet, what, NULL, chart.roles, NULL);
    view_explain_stream(sheet, chart.roles);
    if (key)
        explain_marks(sheet, chart.roles, (guint)along);
    view_caveat(sheet, chart.roles, ask->x);
    mark_partial(&chart, sheet, ask->x);
    if (winner)
        plot_front_explain_winner(sheet, chart.roles->names->pdata[winner->curve]);
    if (with_keys)
        name_curves(samples, chart.roles);

    chart.point_key = key;
    curves_finish(&chart, sheet);
    return sheet;
}

PlotSheet *plot_tradeoff(Samples *samples, const PlotAsk *ask)
{
    return draw_tradeoff(samples, ask, NULL, false);
}

PlotSheet *plot_tuned(Samples *samples, const PlotAsk *ask, const PlotCell *best)
{
    return draw_tradeoff(samples, ask, best, true);
}
