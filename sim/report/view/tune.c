/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The figure for the results of `banyan tune`: benefit against cost, with the goal and the cheapest setting marked. */
#include <math.h>

#include "report/figure/plot_parts.h"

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

static PlotSheet *plot_tune(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) lines = tune_lines(samples);
    PlotGuides guides = { .x = number_of(lines[BEST_COST]),
                          .y = { number_of(lines[GOAL_LOW]), number_of(lines[GOAL_HIGH]) } };
    g_autofree char *note = g_strconcat(isnan(guides.y[0]) ? "" : "dashed: the goal; ", isnan(guides.x)
                                        ? "no setting meets it" : "vertical line: ", lines[BEST_NAME], NULL);
    PlotAsk guided = *ask;
    guides.note = note;
    guided.guides = &guides;
    guided.x_axis.scale = AXIS_LINEAR;
    /* On an axis from 0 to 100 %, a goal of 99 % would touch the top. */
    double goal = guides.y[0];
    if (measure_is_share(ask->y) && goal >= 0.9 && goal < 1)
        guided.y_axis = (AxisWish){ .range_key = "y-range", .range = { .low = 100 - 800 * (1 - goal), .high = 100 } };
    return sweep_find(samples, ask->x) >= 0 ? plot_sweep(samples, &guided) : plot_tradeoff(samples, &guided);
}

void plot_choice_tune(GPtrArray *requests, Samples *samples)
{
    g_auto(GStrv) lines = tune_lines(samples);
    if (lines) plot_choice_add(requests, "tune", plot_tune, lines[BENEFIT], lines[COST]);
}
