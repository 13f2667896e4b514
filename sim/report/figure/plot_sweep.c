/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a metric against one swept key, as curves, or over two swept keys, as coloured cells. */
#include <math.h>
#include <string.h>

#include "report/figure/font.h"
#include "report/figure/plot_private.h"

enum { MOST_CURVES = 16, MOST_PANELS = 4, MOST_TICKS = 10 };

/* Returns a label (char *) for each sweep point, such as "neighbors per node: 8".  `a` and `b` are the indices of swept
 * keys that the labels leave out. */
static GPtrArray *labels_of(const Samples *samples, guint a, guint b)
{
    GPtrArray *labels = g_ptr_array_new_with_free_func(g_free);
    for (guint p = 0; p < samples->points->len; p++) g_ptr_array_add(labels, sweep_label(samples, p, a, b));
    return labels;
}

/* Adds a curve of a variant.  It connects the sweep points that have `label` as their element of `labels`. */
static void add_curve(GPtrArray *curves, const Samples *samples, guint metric, guint variant, const SweepKey *axis,
                      const GPtrArray *labels, const char *label)
{
    const char *own = samples_variant(samples, variant);
    bool alone = samples->variants->len == 1 && strcmp(own, "default") == 0;
    g_autofree char *name = g_strdup_printf("%s%s%s", alone ? "" : own, !alone && *label ? ", " : "", label);
    PlotCurve *curve = plot_curves_add(curves, name, samples->variants->len > 1 ? variant : curves->len);
    for (guint i = 0; i < axis->count; i++)
        for (guint p = 0; p < labels->len; p++) {
            if (axis->places[p] != i || strcmp(labels->pdata[p], label) != 0) continue;
            Estimate mean = samples_mean(samples, variant, p, metric);
            if (mean.count) plot_curve_point(curve, axis->values[i].at, &mean);
        }
}

/* Sets the x axis.  If there are only a few swept values, each of them has a tick. */
static void set_x(PlotSheet *sheet, const SweepKey *axis)
{
    double first = axis->values[0].at, last = axis->values[axis->count - 1].at;
    double room = axis->numeric ? 0.02 * (last - first) : 0.3;
    plot_sheet_text(sheet, "xlabel", axis->label);
    if (axis->logarithmic) plot_sheet_axis(sheet, 'x', first / pow(last / first, 0.02), last, 0);
    else plot_sheet_x(sheet, first - room, last > first ? last + (axis->numeric ? 0 : room) : first + 1, false);
    if (axis->count <= MOST_TICKS || axis->logarithmic) plot_sheet_x_ticks(sheet, axis);
}

PlotSheet *plot_sweep(Samples *samples, const PlotAsk *ask)
{
    guint key = (guint)sweep_find(samples, ask->x);
    int metric = plot_metric(samples, ask->y);
    if (metric < 0) return NULL;
    const SweepKey *axis = sweep_key(samples, key);
    g_autoptr(GPtrArray) labels = labels_of(samples, key, key), others = g_ptr_array_new(), curves = plot_curves_new();
    for (guint p = 0; p < labels->len; p++)
        if (samples_find(others, labels->pdata[p]) < 0) g_ptr_array_add(others, labels->pdata[p]);
    bool all = others->len * samples->variants->len <= MOST_CURVES;
    for (guint v = 0; v < MIN(samples->variants->len, MOST_CURVES); v++)
        for (guint i = 0; i < (all ? others->len : 1); i++)
            add_curve(curves, samples, (guint)metric, v, axis, labels, others->pdata[i]);
    PlotSheet *sheet = plot_curves_sheet(curves, "sweep.gp", ask->y, all ? "" : others->pdata[0], ask->columns);
    set_x(sheet, axis);
    return sheet;
}

/* ---- heat maps ---- */

/* The data of a heat map, which has one cell for each pair of values of the keys `x` and `y`.  If the sweep has
 * other keys too, the map shows only the sweep points at which the other keys have their first values. */
typedef struct {
    const Samples *samples;
    const SweepKey *x, *y;
    const GPtrArray *labels;    /* for each sweep point, the values of all keys except `x` and `y` as text */
    guint metric;
    PlotScale scale;
} Heat;

static void add_cells(PlotSheet *sheet, const Heat *heat, guint variant)
{
    const Samples *samples = heat->samples;
    plot_sheet_block(sheet);
    const char *name = samples->variants->len == 1 ? "" : samples_variant(samples, variant);
    plot_sheet_mark(sheet, "curve", name, variant + 1.0);
    for (guint p = 0; p < samples->points->len; p++) {
        double mean = samples_mean(samples, variant, p, heat->metric).value, shown = mean * heat->scale.scale.factor;
        if (strcmp(heat->labels->pdata[p], heat->labels->pdata[0]) != 0 || isnan(mean)) continue;
        /* Shorten numbers near 0 and 100 % to "<1" and ">99", because the cells are small. */
        bool nearly = heat->scale.is_share && ((shown > 99 && shown < 100) || (shown > 0 && shown < 1));
        g_autofree char *text = nearly ? g_strdup(shown > 50 ? ">99" : "<1") : measure_number(mean, heat->scale.scale);
        plot_sheet_row(sheet, "nnns", heat->x->places[p] + 1.0, heat->y->places[p] + 1.0, shown, text);
    }
}

static void set_ticks(PlotSheet *sheet, const char *tick, const SweepKey *key)
{
    for (guint i = 0; i < key->count; i++) {
        g_autofree char *number = sweep_tick(key, &key->values[i]);
        plot_sheet_mark(sheet, tick, number, i + 1);
    }
}

PlotSheet *plot_heat(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) keys = parse_list(ask->x);
    guint a = (guint)sweep_find(samples, keys[0]), b = (guint)sweep_find(samples, keys[1]);
    int metric = plot_metric(samples, ask->y);
    if (metric < 0) return NULL;
    double least, most;
    samples_extremes(samples, (guint)metric, &least, &most);
    /* Show the key with more values on the x axis, because this axis is longer. */
    bool swap = sweep_key(samples, a)->count < sweep_key(samples, b)->count;
    g_autoptr(GPtrArray) labels = labels_of(samples, a, b);
    const Heat heat = { samples, sweep_key(samples, swap ? b : a), sweep_key(samples, swap ? a : b), labels,
                        (guint)metric, plot_scale(ask->y, most) };
    const PlotScale *scale = &heat.scale;
    PlotSheet *sheet = plot_sheet_new("heat.gp", ask->columns, "x\ty\tvalue\twords");
    guint panels = MIN(samples->variants->len, MOST_PANELS);
    for (guint v = 0; v < panels; v++) add_cells(sheet, &heat, v);
    plot_sheet_text(sheet, "xlabel", heat.x->label);
    plot_sheet_text(sheet, "ylabel", heat.y->label);
    set_ticks(sheet, "xtick", heat.x);
    set_ticks(sheet, "ytick", heat.y);
    plot_sheet_number(sheet, "cmin", scale->is_share ? 0 : least * scale->scale.factor);
    plot_sheet_number(sheet, "cmax", scale->is_share ? 100 : most * scale->scale.factor);
    if (!ask->columns && panels * heat.x->count > 12) sheet->columns = 2;
    double room = (sheet->columns == 2 ? 170 : 80) - font_width(heat.y->label, PLOT_FONT, false);
    g_autofree char *marks = g_strconcat("in the cells: ", scale->title, NULL);
    plot_sheet_text(sheet, "marks", font_width(marks, PLOT_FONT, false) < room ? marks : scale->title);
    plot_sheet_number(sheet, "height", CLAMP(20.0 + 7 * heat.y->count + (panels > 1 ? 4 : 0), 34, 68));
    plot_explain(sheet, ask->y, "Cell", NULL, samples->replications);
    return sheet;
}
