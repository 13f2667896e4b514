/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A step of a series averages the publications that were made, and so hides a shorter time without a source. */
#include <math.h>

#include "figure/view/curves.h"

/* Selects the times at which a source fails or returns in some run, and whether all runs then lack one. */
static const char changes[] =
    "WITH runs AS (SELECT id FROM run WHERE variant = ?1 AND point = ?2 AND status = 'done') "
    "SELECT time_s, sum(sum(2 * value - 1)) OVER (ORDER BY time_s) = (SELECT count(*) FROM runs) "
    "FROM runs CROSS JOIN series ON run = id WHERE name = ?3 GROUP BY time_s ORDER BY time_s";

static void add_stair(GArray *points, PlotCurvePoint level, double from, double until)
{
    if (until <= from)
        return;

    PlotCurvePoint ends[] = { level, level };
    ends[0].x = from;
    ends[1].x = until;
    g_array_append_vals(points, ends, G_N_ELEMENTS(ends));
}

/* Gives the stairs the level `none` between two times. */
static void replace_period(PlotCurve *curve, PlotCurvePoint none, double from, double until)
{
    g_autoptr(GArray) stairs = g_array_copy(curve->points);
    g_array_set_size(curve->points, 0);

    for (guint i = 0; i + 1 < stairs->len; i += 2) {
        const PlotCurvePoint *stair = &g_array_index(stairs, PlotCurvePoint, i);
        double start = stair[0].x;
        double end = stair[1].x;
        add_stair(curve->points, *stair, start, fmin(end, from));
        add_stair(curve->points, none, fmax(start, from), fmin(end, until));
        add_stair(curve->points, *stair, fmax(start, until), end);
    }
}

void curves_break_without_source(PlotCurves *chart, PlotCurve *curve)
{
    const PlotCell *cell = curve->cell;
    bool has_skipped = samples_value(chart->samples, cell->variant, cell->point, "publications_skipped") > 0;
    if (!has_skipped || !quantity_has_source_series())
        return;

    PlotCurvePoint none = { .value = chart->ask->counts_skipped ? 0 : NAN, .low = NAN, .high = NAN };
    g_autoptr(sqlite3_stmt) rows =
        plot_cell_query(chart->samples, cell->variant, cell->point, changes, SERIES_SOURCE_DOWN);
    double from = NAN;
    while (query_next(chart->samples, rows)) {
        double time = query_number(rows, 0);
        if (!isnan(from)) {
            replace_period(curve, none, from, time);
            chart->roles->counts_skipped = chart->ask->counts_skipped;
        }
        from = sqlite3_column_int(rows, 1) ? time : NAN;
    }
}
