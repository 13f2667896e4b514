/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the values of a quantity by their rank, the greatest first. */
#include <math.h>

#include "core/each.h"
#include "figure/view/curves.h"
#include "figure/view/empirical.h"
#include "figure/view/formulas.h"
#include "figure/view/over_runs.h"

enum { MOST_SETTINGS = 8, EVEN_RANKS = 300, MOST_TOLD = 3 };

#define RANK_MAX 1e15       /* a double still counts exactly */
#define SMALL_SHARES 40     /* percent; an axis up to 100 % would leave most of the panel empty */
#define LOG_SCALE_RATIO 100 /* with a wider range, a linear axis would squeeze the small values */
#define ZERO_MARGIN 0.02    /* of the y axis; keeps values of 0 off the x axis */

/* Adds the mean over the runs of the greatest value, of the second greatest, and so on.  Of many ranks, the first ones
 * all get a point, because a few values may be far above the others. */
static void add_ranks(PlotCurve *curve, const GArray *runs)
{
    g_autofree guint *used = g_new0(guint, runs->len + 1);      /* steps of each run, from its end */
    g_autofree double *counted = g_new0(double, runs->len + 1); /* the values in these steps */
    double last = 0;
    for (guint r = 0; r < runs->len; r++)
        last = fmax(last, fmin(g_array_index(runs, EmpiricalValues, r).total, RANK_MAX));

    for (uint64_t rank = 1; (double)rank <= last;) {
        double sum = 0, count = 0;
        for (guint r = 0; r < runs->len; r++) {
            const GArray *steps = g_array_index(runs, EmpiricalValues, r).steps;
            while (counted[r] < (double)rank && used[r] < steps->len)
                counted[r] += g_array_index(steps, EmpiricalStep, steps->len - ++used[r]).count;
            if (counted[r] < (double)rank)
                continue;
            sum += g_array_index(steps, EmpiricalStep, steps->len - used[r]).value;
            count++;
        }

        Estimate mean = { .value = sum / count, .low = NAN, .high = NAN, .least = -1 };
        curve_point(curve, (double)rank, &mean)->mark = rank == 1;
        uint64_t stride = MAX(MIN(rank / 10, (uint64_t)last / EVEN_RANKS), 1);
        rank = rank < (uint64_t)last ? MIN(rank + stride, (uint64_t)last) : rank + 1;
    }
}

/* The least and the greatest number of values above the limit in one run. */
static Extent count_above(const Empirical *spread, double limit)
{
    Extent counts = EXTENT_EMPTY;
    FOR_ITEMS (const EmpiricalValues, run, spread->runs) {
        double above = 0;
        FOR_ITEMS (const EmpiricalStep, step, run->steps)
            if (step->value > limit)
                above += step->count;
        extent_add(&counts, above);
    }
    return counts;
}

/* Says how many values are above the limit: in the caption, and for few curves in the figure.  Returns a text for the
 * heading if there is only one curve and nothing else stands there; else NULL.  Free it. */
static char *explain_above_limit(const PlotCurves *chart, PlotSheet *sheet, const Quantity *quantity,
                                 const GPtrArray *spreads)
{
    g_autoptr(GString) text = g_string_new("");
    guint told = 0;
    for (guint i = 0; i < spreads->len && quantity->limit > 0; i++) {
        Extent above = count_above(spreads->pdata[i], quantity->limit);
        if (!(above.most > 0))
            continue;

        g_autofree char *name = plot_picture_name(chart->roles, plot_cell(chart->roles, i));
        g_autofree char *least = measure_count(above.least), *most = measure_count(above.most);
        g_string_append_printf(text, "%s%s", told++ ? ", " : "", least);
        if (above.least < above.most)
            g_string_append_printf(text, " to %s per run", most);
        if (spreads->len > 1)
            g_string_append_printf(text, " (%s)", name);
    }
    if (!told)
        return NULL;

    if (spreads->len == 1 && !*chart->roles->where)
        return g_strconcat("nodes above the limit: ", text->str, NULL);
    if (told <= MOST_TOLD)
        plot_sheet_remark(sheet, "Nodes above the limit: %s.", text->str);
    else
        plot_sheet_explain(sheet, "Nodes above the limit: %s.", text->str);
    return NULL;
}

PlotSheet *plot_rank(Samples *samples, const PlotAsk *ask)
{
    Quantity quantity = spread_quantity(samples, ask->x);
    g_auto(PlotCurves) chart = { .kind = CURVES_RANK };
    if (!curves_begin(&chart, samples, ask, (RoleRules){ .most_settings = MOST_SETTINGS, .metric = quantity.like }))
        return NULL;

    const GPtrArray *spreads = empirical_of_cells(chart.owner, samples, chart.roles, &quantity);
    if (!spreads)
        return NULL;

    for (guint i = 0; i < spreads->len; i++)
        add_ranks(curves_of(&chart, plot_cell(chart.roles, i)), ((Empirical *)spreads->pdata[i])->runs);
    PlotSheet *sheet = curves_sheet(&chart);

    chart.y = empirical_axis(&quantity, quantity.label, curves_most(&chart), &ask->y_axis);
    g_autofree char *noun =
        g_strdup_printf("%s, the %s first", quantity_population(&quantity), quantity.limit > 0 ? "busiest" : "highest");
    chart.x = axis_new(noun, (Scale){ .factor = 1, .unit = "", .whole = true }, &ask->x_axis);

    Extent values = curves_extent(&chart, EXTENT_MEANS, chart.y.scale.factor),
           ranks = curves_extent(&chart, EXTENT_X, 1);
    marks_add(chart.guides, samples, ask, quantity_metric(&quantity), &chart.y, false, &values);
    marks_add(chart.guides, samples, ask, "", &chart.x, true, NULL);
    formulas_extend(ask, &chart.x, ranks, &chart.y, values.most > LOG_SCALE_RATIO * values.least, &values);

    if (chart.y.is_share && values.most <= SMALL_SHARES)
        axis_fit_marks(&chart.y, &values, &values, false, sheet, samples);
    else /* a logarithmic axis would hide by how much a limit is exceeded */
        axis_fit(&chart.y, &values, !(quantity.limit > 0) && values.most > LOG_SCALE_RATIO * values.least, sheet,
                 samples);
    if (!chart.y.log && !chart.y.wish.range_key && values.least == 0)
        chart.y.low = -ZERO_MARGIN * chart.y.high;
    axis_span(&chart.x, 0, ranks.most, false, &ranks, sheet, samples);
    axis_round_ends(&chart.x);

    g_autofree char *what = g_strdup_printf("%s, with the %s sorted from the highest to the lowest", chart.y.noun,
                                            quantity_population(&quantity));
    view_describe(sheet, what, NULL, chart.roles, NULL);
    view_name_partial(sheet, chart.roles, quantity_metric(&quantity));
    if (!(quantity.limit > 0) || values.most > quantity.limit * chart.y.scale.factor)
        empirical_explain(sheet, samples, &quantity);
    empirical_remark_down(sheet, chart.roles, &quantity);
    if (quantity.per == PER_ITEM)
        view_caveat(sheet, chart.roles, quantity.p99);
    plot_sheet_explain(sheet, "A mark shows the highest value.");
    g_autofree char *above = explain_above_limit(&chart, sheet, &quantity, spreads);
    chart.heading = above;
    if (quantity.limit > 0 && values.most > quantity.limit * chart.y.scale.factor && !chart.y.wish.label)
        chart.y.title = intern_taken(g_strconcat(chart.y.noun, " (offered load, %)", NULL));
    RunCount runs = view_runs(chart.roles, NULL);
    g_string_assign(sheet->statistics, "One run.");
    if (quantity.per == PER_RUN)
        over_runs_explain(sheet, chart.roles, &quantity, ask->form);
    else if (runs.most > 1)
        g_string_printf(sheet->statistics, "Means of %s, each sorted separately.", run_count_text(runs));

    curves_finish(&chart, sheet);
    return sheet;
}
