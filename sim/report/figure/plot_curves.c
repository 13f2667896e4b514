/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_private.h"

#include <math.h>
#include <string.h>

enum {
    MOST_TOGETHER = 8,          /* greatest number of curves in one picture: the number of colours */
    MOST_BANDS = 2,             /* a time series shows confidence bands only up to this number of curves */
    MOST_MARKED = 15,           /* a curve shows symbols at its points only up to this number of points */
    NARROW = 23,                /* greatest width of a curve name if three panels are next to each other, mm */
};

static void curve_free(gpointer data)
{
    PlotCurve *curve = data;
    g_free(curve->name);
    g_array_unref(curve->points);
    g_free(curve);
}

GPtrArray *plot_curves_new(void)
{
    return g_ptr_array_new_with_free_func(curve_free);
}

PlotCurve *plot_curves_add(GPtrArray *curves, const char *name, guint colour)
{
    PlotCurve *curve = g_new0(PlotCurve, 1);
    curve->name = g_strdup(name);
    curve->colour = colour;
    curve->points = g_array_new(FALSE, FALSE, sizeof(PlotCurvePoint));
    g_ptr_array_add(curves, curve);
    return curve;
}

void plot_curve_point(PlotCurve *curve, double x, const Estimate *mean)
{
    PlotCurvePoint point = { x, mean->value, isnan(mean->low) ? mean->value : mean->low,
                             isnan(mean->high) ? mean->value : mean->high };
    if (isfinite(point.value)) g_array_append_val(curve->points, point);
    curve->runs = MAX(curve->runs, (guint)mean->count);
}

static const PlotCurvePoint *point_at(const PlotCurve *curve, guint i)
{
    return &g_array_index(curve->points, PlotCurvePoint, i);
}

typedef struct { double least, most; } Range;

static Range range_of(const GPtrArray *curves)
{
    Range range = { NAN, NAN };
    for (guint c = 0; c < curves->len; c++) {
        const PlotCurve *curve = curves->pdata[c];
        for (guint i = 0; i < curve->points->len; i++) {
            range.least = fmin(range.least, point_at(curve, i)->value);
            range.most = fmax(range.most, point_at(curve, i)->value);
        }
    }
    return range;
}

/* True if the two curves look the same at every point. */
static bool covers(const PlotCurve *a, const PlotCurve *b, double range)
{
    if (!a->points->len || a->points->len != b->points->len) return false;
    for (guint i = 0; i < a->points->len; i++)
        if (point_at(a, i)->x != point_at(b, i)->x ||
            fabs(point_at(a, i)->value - point_at(b, i)->value) > 0.01 * range)
            return false;
    return true;
}

static bool needs_panels(const GPtrArray *curves, double range)
{
    if (curves->len > MOST_TOGETHER) return true;
    for (guint a = 0; a < curves->len && curves->len > 2; a++)
        for (guint b = a + 1; b < curves->len; b++)
            if (covers(curves->pdata[a], curves->pdata[b], range)) return true;
    return false;
}

PlotSheet *plot_curves_sheet(const GPtrArray *curves, const char *script, const char *metric, const char *where,
                             unsigned columns)
{
    Range range = range_of(curves);
    PlotScale scale = plot_scale(metric, fmax(fabs(range.least), fabs(range.most)));
    bool in_time = strcmp(script, "time.gp") == 0;
    bool panels = needs_panels(curves, scale.is_share ? 1 : range.most - fmin(range.least, 0));
    PlotSheet *sheet = plot_sheet_new(panels ? "panels.gp" : script, columns, "curve\tx\tmean\tlow\thigh");
    /* Draw no bands if there are many curves over time, because the bands would overlap. */
    bool bands = !in_time || curves->len <= MOST_BANDS;
    guint runs = 0;
    double lowest = scale.is_share ? 0 : -INFINITY, highest = scale.is_share ? 100 : INFINITY;
    for (guint c = 0; c < curves->len; c++) {
        const PlotCurve *curve = curves->pdata[c];
        if (!curve->points->len) continue;
        runs = MAX(runs, curve->runs);
        plot_sheet_block(sheet);
        plot_sheet_mark(sheet, "curve", curve->name, curve->colour + 1.0);
        for (guint i = 0; i < curve->points->len; i++) {
            const PlotCurvePoint *point = point_at(curve, i);
            double low = bands ? point->low : point->value, high = bands ? point->high : point->value;
            double f = scale.scale.factor;
            plot_sheet_row(sheet, "snnnn", curve->name, point->x, point->value * f, CLAMP(low * f, lowest, highest),
                           CLAMP(high * f, lowest, highest));
        }
    }
    guint across = curves->len == 4 || sheet->names > NARROW ? 2 : 3, down = (curves->len + across - 1) / across;
    if (panels && sheet->columns == 1 && down > 2) plot_sheet_number(sheet, "height", 18 + 19 * down);      /* in mm */
    guint points = curves->len ? ((const PlotCurve *)curves->pdata[0])->points->len : 0;
    plot_sheet_number(sheet, "marked", points <= MOST_MARKED);
    plot_scale_axis(sheet, 'y', &scale, range.least * scale.scale.factor, range.most * scale.scale.factor, true);
    g_autofree char *most = measure_number(range.most, scale.scale);
    /* In a figure over time, "delivery_ratio" includes late deliveries, so it needs another title. */
    bool late = in_time && strcmp(metric, "delivery_ratio") == 0;
    g_autofree char *whole = g_strconcat(late ? "nodes reached, even if late (%)" : scale.title, *where ? ", " : "",
                                         where, NULL);
    plot_sheet_text(sheet, "ylabel", whole);
    plot_sheet_text(sheet, "yticks", scale.is_share ? "100" : most);
    if (panels) plot_sheet_explain(sheet, "Grey: the curves of the other panels.");
    plot_explain(sheet, metric, "Line", bands ? "band" : NULL, runs);
    return sheet;
}
