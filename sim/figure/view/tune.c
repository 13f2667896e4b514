/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The figure for the results of `banyan tune`: benefit against cost, with the goal and the cheapest setting marked. */
#include <math.h>

#include "figure/view/curves.h"

enum { COST, BENEFIT, GOAL_LOW, GOAL_HIGH, BEST_COST, BEST_NAME, LINES };

/* Returns the lines of the key `tune` in the table `meta`; NULL if the results are not from `tune`. */
static char **tune_lines(Samples *samples)
{
    g_autofree char *stored = database_meta(samples->db, "tune");
    g_autofree char *text = stored ? g_utf8_make_valid(stored, -1) : NULL;
    g_auto(GStrv) lines = text ? g_strsplit(text, "\n", LINES) : NULL;
    return lines && g_strv_length(lines) == LINES ? g_steal_pointer(&lines) : NULL;
}

static double number_of(const char *text)
{
    double number;
    return parse_number(text, &number, NULL) ? number : NAN;
}

static PlotCell cell_with_nearest_cost(const Samples *samples, const char *metric, double cost)
{
    PlotCell best = { 0 };
    double nearest = INFINITY;
    FOR_ROWS (row, samples) {
        double apart = fabs(samples_named(samples, row, metric).value - cost);
        if (apart < nearest) {
            nearest = apart;
            best = (PlotCell){ .row = row };
        }
    }
    return best;
}

/* Results before schema 8 identify the best setting only by its cost, which other settings can share. */
static PlotCell best_cell(const Samples *samples, const char *metric, double cost)
{
    g_autofree char *variant_name = database_meta(samples->db, "tune_variant");
    g_autofree char *point_name = database_meta(samples->db, "tune_point");
    RowId row;
    if (!point_name || !samples_find_row(samples, variant_name, point_name, &row))
        return cell_with_nearest_cost(samples, metric, cost);
    return (PlotCell){ .row = row };
}

static PlotSheet *plot_tune(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) lines = tune_lines(samples);
    double goal = number_of(lines[GOAL_LOW]), cost = number_of(lines[BEST_COST]);
    bool of_key = sweep_find(samples, ask->x) >= 0;
    PlotLine goals[] = { { ask->y, goal, "goal", false },
                         { ask->y, number_of(lines[GOAL_HIGH]), "goal", false },
                         { of_key ? ask->x : NULL, cost, "cheapest", false },
                         { 0 } };

    PlotAsk guided = *ask;
    guided.lines = goals;
    guided.x_axis.scale = AXIS_LINEAR;

    /* On an axis from 0 to 100 %, a goal of 99 % would touch the top. */
    if (measure_is_share(ask->y) && goal >= 0.9 && goal < 1)
        guided.y_axis = (AxisWish){ .range_key = "y-range", .range = { .low = 100 - 800 * (1 - goal), .high = 100 } };

    PlotCell best = best_cell(samples, ask->x, cost);
    const PlotCell *ringed = isnan(cost) ? NULL : &best;
    PlotSheet *sheet = of_key ? plot_sweep(samples, &guided) : plot_tuned(samples, &guided, ringed);

    if (sheet && isnan(cost))
        plot_sheet_explain(sheet, "No setting meets the goal.");
    else if (sheet)
        plot_sheet_explain(sheet, "The cheapest setting that meets the goal%s: %s.", of_key ? "" : " (ring)",
                           lines[BEST_NAME]);
    return sheet;
}

void plot_choice_tune(GPtrArray *requests, Samples *samples)
{
    g_auto(GStrv) lines = tune_lines(samples);
    if (lines)
        plot_choice_add(requests, "tune", plot_tune, lines[BENEFIT], lines[COST]);
}
