/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the delivery ratio versus the depth of the receivers, from the histograms of world/observe/breakdown.h. */
#include <math.h>

#include "core/each.h"
#include "figure/view/curves.h"
#include "report/stored/headline.h"

enum { MOST_SETTINGS = 8 };

#define X_MARGIN 0.02 /* keeps the first marks away from the numbers of the y axis */

/* Adds a point for each bin of depths: the mean of the runs that have a receiver in it.  Returns the lowest depth that
 * shares its bin with others; infinite if there is none. */
static double add_points(PlotCurves *chart, PlotCurve *curve)
{
    g_autoptr(sqlite3_stmt) rows =
        plot_cell_query(chart->samples, curve->cell->row,
                        "SELECT low, high, total(count * (name = ?3)) / total(count * (name <> ?3)) AS share "
                        "FROM run r CROSS JOIN histogram h ON h.run = r.id "
                        "WHERE r.variant = ?1 AND r.point = ?2 AND name IN (?3, 'expected_by_depth') "
                        "GROUP BY low, r.id HAVING share NOT NULL ORDER BY low, r.id",
                        "delivered_by_depth");

    double first_shared = INFINITY;
    for (bool has_row = query_next(chart->samples, rows); has_row;) {
        double low = query_number(rows, 0);
        double last = query_number(rows, 1) - 1;
        g_autoptr(GArray) shares = g_array_new(FALSE, FALSE, sizeof(double));
        do {
            g_array_append_vals(shares, &(double){ query_number(rows, 2) }, 1);
            has_row = query_next(chart->samples, rows);
        } while (has_row && query_number(rows, 0) == low);

        Estimate mean = statistics_mean(&g_array_index(shares, double, 0), shares->len, SAMPLES_CONFIDENCE);
        if (mean.least < mean.most) /* else a band would suggest that the runs differ */
            mean = estimate_of_share(mean, SAMPLES_CONFIDENCE);
        mean = estimate_as_shown(chart->samples, mean);
        curve_point(curve, (low + last) / 2, &mean)->printed = view_quantity("delivery_ratio", &mean);

        run_count_include(&chart->runs, shares->len);
        if (last > low)
            first_shared = fmin(first_shared, low);
    }
    return first_shared;
}

/* Names the curves without points. */
static void remark_missing(const PlotCurves *chart, PlotSheet *sheet)
{
    g_autoptr(GString) names = g_string_new("");
    FOR_POINTERS (const PlotCurve, curve, chart->curves) {
        g_autofree char *name = plot_picture_name(chart->roles, curve->cell);
        if (!curve->points->len)
            g_string_append_printf(names, "%s%s", names->len ? "; " : "", name);
    }
    if (!names->len)
        return;

    plot_sheet_remark(sheet, "No depths: %s.", names->str);
    plot_sheet_advise(sheet, "the runs of %s have no depths; they need " DEPTH_NEEDS, names->str);
}

static void describe(PlotCurves *chart, PlotSheet *sheet, double first_shared)
{
    view_describe(sheet, chart->y.noun, "depth", chart->roles, NULL);
    plot_sheet_explain(sheet,
                       "The depth is the fewest hops from the source in the overlay, before any failure or repair.");
    if (isfinite(first_shared))
        plot_sheet_explain(sheet, "From %.0f on, a point pools the depths between two powers of 2.", first_shared);
    if (headline_has_window(chart->samples)) {
        plot_sheet_explain(sheet, "The curves cover the whole stream, also before the failure.");
        chart->heading = "whole stream";
    }
    remark_missing(chart, sheet);
}

static void fit_x(PlotCurves *chart, PlotSheet *sheet, const Extent *depths)
{
    double margin = depths->most > depths->least ? X_MARGIN * (depths->most - depths->least) : 1;
    double right = depths->most > depths->least ? 0 : margin;
    axis_span(&chart->x, depths->least - margin, depths->most + right, false, depths, sheet, chart->samples);
    marks_add(chart->guides, chart->samples, chart->ask, "", &chart->x, true, NULL);
}

PlotSheet *plot_depth(Samples *samples, const PlotAsk *ask)
{
    g_auto(PlotCurves) chart = { .kind = CURVES_SWEEP };
    if (!curves_begin(&chart, samples, ask, (RoleRules){ .of_metrics = true, .most_settings = MOST_SETTINGS }))
        return NULL;

    double first_shared = INFINITY;
    for (guint i = 0; i < chart.roles->cells->len; i++)
        first_shared = fmin(first_shared, add_points(&chart, curves_of(&chart, plot_cell(chart.roles, i))));

    Extent depths = curves_extent(&chart, EXTENT_X, 1);
    if (isnan(depths.most)) {
        query_fail(samples, SIM_ERROR_RESULT, "no run has depths; they need " DEPTH_NEEDS);
        return NULL;
    }

    chart.x = axis_new("depth (hops from the source)", (Scale){ .factor = 1, .unit = "", .whole = true }, &ask->x_axis);
    chart.y = view_axis(samples, ask, chart.roles, 1, &ask->y_axis);
    PlotSheet *sheet = curves_of_metrics(&chart);
    fit_x(&chart, sheet, &depths);

    describe(&chart, sheet, first_shared);
    curves_finish(&chart, sheet);
    return sheet;
}
