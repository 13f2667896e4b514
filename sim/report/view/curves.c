/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns curves into the data and the layout of a figure. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_parts.h"

#define SMALL_STEP 0.012        /* a share of the length of an axis that is about as wide as a line */

enum {
    MOST_TOGETHER = 8,          /* greatest number of curves with bands in one picture */
    MOST_BANDS = 2,             /* a time series shows confidence bands only up to this number of curves */
    MOST_MARKED = 15,           /* a curve shows symbols at its points only up to this number of points */
    WIDE_RANGE = 20,            /* an axis is logarithmic if its values differ by more than this factor */
};

static void curve_free(gpointer data)
{
    PlotCurve *curve = data;
    g_array_unref(curve->points);
    g_free(curve);
}

GPtrArray *plot_curves_new(void)
{
    return g_ptr_array_new_with_free_func(curve_free);
}

PlotCurve *plot_curves_of(GPtrArray *curves, const PlotCell *cell)
{
    PlotCurve *curve = curves->len ? curves->pdata[curves->len - 1] : NULL;
    if (curve && curve->cell->panel == cell->panel && curve->cell->curve == cell->curve) return curve;
    curve = g_new(PlotCurve, 1);
    *curve = (PlotCurve){ cell, g_array_new(FALSE, FALSE, sizeof(PlotCurvePoint)) };
    g_ptr_array_add(curves, curve);
    return curve;
}

PlotCurvePoint *plot_curve_point(PlotCurve *curve, double x, const Estimate *mean)
{
    PlotCurvePoint point = { x, mean->value, isfinite(mean->low) ? mean->low : mean->value,
                             isfinite(mean->high) ? mean->high : mean->value, NULL };
    if (point.value >= 0 && !(mean->least < 0)) point.low = fmax(point.low, 0);         /* no run is below 0 */
    g_array_append_val(curve->points, point);
    return &g_array_index(curve->points, PlotCurvePoint, curve->points->len - 1);
}

static const PlotCurvePoint *point_at(const PlotCurve *curve, guint i)
{
    return &g_array_index(curve->points, PlotCurvePoint, i);
}

Extent plot_curves_extent(const GPtrArray *curves, ExtentOf what, double factor)
{
    Extent extent = EXTENT_EMPTY;
    for (guint c = 0; c < curves->len; c++) {
        const PlotCurve *curve = curves->pdata[c];
        for (guint i = 0; i < curve->points->len; i++) {
            const PlotCurvePoint *point = point_at(curve, i);
            extent_add(&extent, factor * (what == EXTENT_X ? point->x : point->value));
            if (what == EXTENT_BANDS)
                extent_add(&extent, factor * point->low), extent_add(&extent, factor * point->high);
        }
    }
    return extent;
}

/* ---- one panel or many ---- */

/* True if the two curves look the same at every point. */
static bool covers(const PlotCurve *a, const PlotCurve *b, const PlotAxis *y)
{
    if (!a->points->len || a->points->len != b->points->len) return false;
    for (guint i = 0; i < a->points->len; i++) {
        double apart = axis_share(y, point_at(a, i)->value * y->scale.factor) -
                       axis_share(y, point_at(b, i)->value * y->scale.factor);
        if (point_at(a, i)->x != point_at(b, i)->x || !(fabs(apart) <= 0.01)) return false;
    }
    return true;
}

/* True if each curve needs a panel of its own, because the curves would hide each other on the y axis. */
static bool needs_split(const PlotCurves *chart)
{
    const GPtrArray *curves = chart->curves;
    if (chart->kind == CURVES_HISTOGRAM) return true;
    if (chart->roles->titles->len > 1 || chart->ask->curves || chart->kind == CURVES_TRADEOFF) return false;
    if (chart->kind == CURVES_SPREAD) return curves->len > PAINTS;
    if (curves->len > MOST_TOGETHER) return true;
    for (guint a = 0; a < curves->len && curves->len > 2 && !chart->ask->at; a++)
        for (guint b = a + 1; b < curves->len; b++)
            if (covers(curves->pdata[a], curves->pdata[b], &chart->y)) return true;
    return false;
}

static bool has_bands(const PlotCurves *chart)
{
    return chart->kind == CURVES_SWEEP ||
           (chart->kind == CURVES_TIME && (chart->split || chart->roles->names->len <= MOST_BANDS));
}

PlotSheet *plot_curves_sheet(PlotCurves *chart)
{
    static const char *const scripts[] = { "sweep.gp", "time.gp", "spread.gp", "panels.gp", "tradeoff.gp" };
    chart->split = needs_split(chart);
    bool wide = chart->split ? chart->curves->len > 2 : chart->roles->titles->len > 1;
    double width = chart->ask->width > 0 ? chart->ask->width : wide ? PLOT_TWO_COLUMNS : PLOT_ONE_COLUMN;
    return plot_sheet_new(chart->split ? "panels.gp" : scripts[chart->kind], width, chart->ask->height,
                          "curve\tx\tmean\tlow\thigh\tpanel");
}

/* If the shares differ only in their nines, replaces them by the shares missed. */
static void show_missed(PlotCurves *chart, const char *metric)
{
    g_autoptr(GArray) shares = g_array_new(FALSE, FALSE, sizeof(double));
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = chart->curves->pdata[c];
        for (guint i = 0; i < curve->points->len; i++) g_array_append_vals(shares, &point_at(curve, i)->value, 1);
    }
    if (!axis_show_missed(&chart->y, metric, shares)) return;
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = chart->curves->pdata[c];
        for (guint i = 0; i < curve->points->len; i++) {
            PlotCurvePoint *at = &g_array_index(curve->points, PlotCurvePoint, i);
            Estimate mean = axis_estimate(&chart->y, (Estimate){ .value = at->value, .low = at->low, .high = at->high });
            *at = (PlotCurvePoint){ at->x, mean.value, mean.low, mean.high, at->name };
        }
    }
}

/* Sets the ends of the y axis.  `sheet` may be NULL. */
static void fit_y(PlotCurves *chart, PlotSheet *sheet)
{
    double factor = chart->y.scale.factor;
    Extent means = plot_curves_extent(chart->curves, EXTENT_MEANS, factor);
    Extent all = plot_curves_extent(chart->curves, has_bands(chart) ? EXTENT_BANDS : EXTENT_MEANS, factor);
    for (int i = 0; chart->ask->guides && chart->y.is_share && i < 2; i++)
        extent_add(&all, chart->ask->guides->y[i] * factor);
    if (chart->y.is_share && means.most <= 100) all.most = fmin(all.most, 100);
    bool wide = means.least > 0 && means.most > WIDE_RANGE * means.least;
    if (means.least > 0 && all.least <= 0 && chart->ask->y_axis.scale == AXIS_LOG) {
        if (sheet) plot_sheet_explain(sheet, "A band that reaches the lower edge goes down to 0.");
        all.least = all.least_positive;
    }
    axis_fit_marks(&chart->y, &means, &all, wide, sheet, chart->samples);
}

PlotSheet *plot_curves_of_metric(PlotCurves *chart, const char *metric, const char *title)
{
    Extent raw = plot_curves_extent(chart->curves, EXTENT_MEANS, 1);
    chart->y = axis_of_metric(metric, fmax(fabs(raw.least), fabs(raw.most)), &chart->ask->y_axis);
    if (title && !chart->ask->y_axis.label) chart->y.title = title;
    if (chart->kind != CURVES_TIME && !chart->ask->guides) show_missed(chart, metric);
    fit_y(chart, NULL);         /* the axis decides whether the curves stay together, and this whether they have bands */
    PlotSheet *sheet = plot_curves_sheet(chart);
    plot_explain(sheet, chart->samples, metric, chart->kind == CURVES_TIME ? "Line" : "Point",
                 has_bands(chart) ? "band" : NULL);
    fit_y(chart, sheet);
    return sheet;
}

/* ---- data and layout ---- */

static bool is_drawn(const PlotCurves *chart, const PlotCurvePoint *point)
{
    return isfinite(point->x) && isfinite(point->value) && !(chart->x.log && point->x <= 0) &&
           !(chart->y.log && !chart->y.zero && point->value <= 0);
}

static bool has_points(const PlotCurves *chart, const PlotCurve *curve)
{
    for (guint i = 0; i < curve->points->len; i++)
        if (is_drawn(chart, point_at(curve, i))) return true;
    return false;
}

/* Writes the points of a curve, and returns the last value; NaN if it has none.  Sets *gaps if values are missing. */
static double write_points(PlotSheet *sheet, const PlotCurves *chart, guint c, Grid *grid, bool *gaps)
{
    const PlotCurve *curve = chart->curves->pdata[c];
    const char *name = chart->roles->names->pdata[curve->cell->curve];
    const char *title = chart->roles->titles->pdata[curve->cell->panel];
    double f = chart->y.scale.factor, last = NAN, lowest = chart->y.log && !chart->y.zero ? chart->y.low : -INFINITY;
    bool joined = false;
    for (guint i = 0; i < curve->points->len; i++) {
        const PlotCurvePoint *point = point_at(curve, i);
        double x = point->x * chart->x.scale.factor, y = point->value * f;
        *gaps = *gaps || !isfinite(y);
        if (!is_drawn(chart, point)) {
            joined = false;
            continue;
        }
        if (!joined && !sheet->block_empty) g_string_append_c(sheet->data, '\n');       /* interrupts the line */
        double high = chart->y.is_share && y <= 100 ? fmin(point->high * f, 100) : point->high * f;
        plot_sheet_row(sheet, "snnnns", *name ? name : "-", x, y, fmax(point->low * f, fmin(lowest, y)), high, title);
        if (point->name) g_array_append_vals(grid->points, &(GridPoint){ x, y, point->name, c + 1, joined }, 1);
        grid->lines = grid->lines || joined;
        joined = true;
        if (x <= chart->x.high * (1 + 1e-9)) last = y;
    }
    return last;
}

/* True if a curve has a step that a reader could see.  Smaller steps are drawn as a slope, which keeps its dashes. */
static bool jumps(const PlotCurves *chart)
{
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = chart->curves->pdata[c];
        for (guint i = 1; i < curve->points->len; i++) {
            const PlotCurvePoint *a = point_at(curve, i - 1), *b = point_at(curve, i);
            double f = chart->x.scale.factor;
            if (fabs(axis_share(&chart->y, b->value) - axis_share(&chart->y, a->value)) > SMALL_STEP &&
                axis_share(&chart->x, b->x * f) - axis_share(&chart->x, a->x * f) > SMALL_STEP) return true;
        }
    }
    return false;
}

static void add_panel(Grid *grid, GPtrArray *texts, const PlotCurves *chart, guint c, int look)
{
    const PlotCell *cell = ((const PlotCurve *)chart->curves->pdata[c])->cell;
    const PlotRoles *roles = chart->roles;
    if (!chart->split && c && ((const PlotCurve *)chart->curves->pdata[c - 1])->cell->panel == cell->panel) {
        g_array_index(grid->panels, GridPanel, grid->panels->len - 1).last = c + 1;
        return;
    }
    char *title = chart->split ? plot_picture_name(roles, cell) : g_strdup(roles->titles->pdata[cell->panel]);
    bool coloured = chart->split || (roles->panels_are_variants && !roles->curves_are_keys);
    GridPanel panel = { title, coloured ? look : FRAME_INK, c + 1, c + 1 };
    g_ptr_array_add(texts, title);
    g_array_append_val(grid->panels, panel);
}

static char *heading_of(const PlotCurves *chart)
{
    g_autofree char *roles = plot_roles_heading(chart->roles);
    if (!chart->points_by) return g_steal_pointer(&roles);
    return g_strconcat("at the points: ", chart->points_by, *roles ? "; " : "", roles, NULL);
}

void plot_curves_finish(PlotCurves *chart, PlotSheet *sheet)
{
    const PlotRoles *roles = chart->roles;
    g_autoptr(GArray) panels = g_array_new(FALSE, FALSE, sizeof(GridPanel));
    g_autoptr(GArray) names = g_array_new(FALSE, TRUE, sizeof(FrameName));
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(GridPoint));
    g_autofree char *heading = heading_of(chart);
    Grid grid = { .x = &chart->x, .y = &chart->y, .where = heading, .panels = panels, .names = names,
                  .failures = chart->failures, .points = points };
    g_array_set_size(names, roles->names->len);
    bool gaps = false, few = true;
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = chart->curves->pdata[c];
        Paint paint = plot_cell_paint(chart->samples, roles, curve->cell);
        int look = frame_look(sheet, &paint);
        frame_block(sheet, look, !has_points(chart, curve));
        double last = write_points(sheet, chart, c, &grid, &gaps);
        bool ends = curve->cell->panel + 1 == roles->titles->len && chart->kind != CURVES_TRADEOFF;
        g_array_index(names, FrameName, curve->cell->curve) =
            (FrameName){ roles->names->pdata[curve->cell->curve], look, ends ? last : NAN };
        few = few && curve->points->len <= MOST_MARKED;
        add_panel(&grid, texts, chart, c, look);
    }
    if (sheet->block_empty) g_string_append(sheet->data, "NaN\n");
    for (guint i = names->len; i-- > 0;) {
        const char *text = g_array_index(names, FrameName, i).text;
        if (chart->split || !text || !*text) g_array_remove_index(names, i);
    }
    grid.marks = chart->kind == CURVES_TRADEOFF || (chart->kind == CURVES_SWEEP && (few || gaps));
    plot_sheet_number(sheet, "marked", grid.marks);
    plot_sheet_number(sheet, "bands", has_bands(chart));
    plot_sheet_number(sheet, "steps",
                      chart->kind == CURVES_HISTOGRAM ? 1 : chart->kind == CURVES_SPREAD && jumps(chart) ? 2 : 0);
    plot_describe(sheet, chart->y.title, chart->x.title, roles);
    if (gaps) plot_sheet_explain(sheet, "A curve is missing where no run has a value.");
    if (chart->split && chart->kind != CURVES_HISTOGRAM) {
        plot_sheet_explain(sheet, "Grey: the curves of the other panels.");
        if (!*heading) grid.where = "grey: other curves";
    }
    const PlotGuides *guides = chart->ask->guides;
    g_autofree char *noted = guides ? g_strconcat(heading, *heading ? "; " : "", guides->note, NULL) : NULL;
    double lines[3];
    for (int i = 0; guides && i < 3; i++)
        lines[i] = i ? guides->y[i - 1] * chart->y.scale.factor : guides->x * chart->x.scale.factor;
    if (guides) grid.guides = lines, grid.where = noted;
    grid_place(sheet, &grid);
}
