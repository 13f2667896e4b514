/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws distributions as boxes, in rows. */
#include <math.h>

#include "core/each.h"
#include "figure/view/rows.h"
#include "figure/view/empirical.h"
#include "figure/view/over_runs.h"
#include "report/stored/account.h"

#define OUTLIER_RATIO 3.0   /* a whisker becomes an arrow if it is so many times as long as all that remains */
#define LOG_SCALE_RATIO 5.0 /* the axis is logarithmic if the medians differ by more than this factor */
#define AXIS_MARGIN 1.1
#define LOG_AXIS_MARGIN 1.2

enum { LOW, LOWER_QUARTILE, MEDIAN, UPPER_QUARTILE, HIGH, QUANTILES };

/* Sets the ends of the axis.  One whisker that would squeeze all boxes ends at the axis; its number is beside it. */
static void fit_axis(Rows *rows, const Quantity *quantity)
{
    PlotAxis *axis = &rows->frame.axis;
    Extent medians = EXTENT_EMPTY, shown = rows->extent;
    double second_longest = NAN; /* the greatest value without the longest whisker */
    FOR_ITEMS (const FrameRow, row, rows->frame.rows) {
        if (!row->words)
            continue;
        extent_add(&medians, row->value);
        extent_add(&shown, row->inner_low); /* a quartile can be the smallest value above 0 */
        extent_add(&shown, row->inner_high);
        second_longest = fmax(second_longest, row->high < shown.most ? row->high : row->inner_high);
    }

    bool wide = medians.most > LOG_SCALE_RATIO * medians.least && shown.least > 0 && !axis->is_share;
    bool log = axis->wish.scale == AXIS_AUTO ? wide && !axis->wish.range_key : axis->wish.scale == AXIS_LOG;

    bool has_outlier = second_longest > 0 && shown.most > OUTLIER_RATIO * second_longest && rows->roles->cells->len > 1;
    if (has_outlier && !log && !axis->wish.range_key) {
        shown.most = AXIS_MARGIN * second_longest;
        plot_sheet_explain(rows->sheet, "An arrow marks a whisker that extends beyond the axis.");
    }

    marks_add(rows->frame.guides, rows->samples, rows->ask, quantity_metric(quantity), axis, true, &shown);

    double start = shown.least / LOG_AXIS_MARGIN;
    axis->zero = log && shown.least == 0 && shown.most > 0 && !axis->wish.range_key;
    if (axis->zero) {
        shown.least = shown.least_positive;
        start = pow(10, floor(log10(shown.least))) / EMPIRICAL_ZERO_ROOM;
    }

    if (log && shown.least > 0)
        axis_span(axis, start, shown.most * LOG_AXIS_MARGIN, true, &shown, rows->sheet, rows->samples);
    else if (quantity->per == PER_RUN)
        axis_fit_marks(axis, &shown, &shown, false, rows->sheet, rows->samples);
    else
        axis_fit(axis, &shown, false, rows->sheet, rows->samples);
    if (axis->log) {
        axis_round_ends(axis);
        plot_sheet_explain(rows->sheet, "The axis is logarithmic.");
    }
}

PlotSheet *plot_box(Samples *samples, const PlotAsk *ask)
{
    g_auto(Rows) rows = { 0 };
    Quantity quantity = spread_quantity(samples, ask->x);
    if (!rows_begin(&rows, samples, ask, (RoleRules){ .metric = quantity.like }))
        return NULL;

    const GPtrArray *spreads = empirical_of_cells(rows.owner, samples, rows.roles, &quantity);
    if (!spreads)
        return NULL;

    /* A single node, link or run can be the one that matters, so none is left out. */
    bool all = quantity.per == PER_NODE || quantity.per == PER_LINK || quantity.per == PER_RUN;
    const double shares[QUANTILES] = { all ? 0 : 0.01, 0.25, 0.5, 0.75, all ? 1 : 0.99 };
    g_autofree double *values = g_new0(double, (size_t)spreads->len *QUANTILES);
    Extent medians = EXTENT_EMPTY;
    for (guint i = 0; i < spreads->len * QUANTILES; i++) {
        values[i] = empirical_mean_quantile(samples, plot_cell(rows.roles, i / QUANTILES), &quantity,
                                            spreads->pdata[i / QUANTILES], shares[i % QUANTILES]);
        if (i % QUANTILES == MEDIAN)
            extent_add(&medians, fabs(values[i]));
    }

    AxisWish wish = rows_axis_options(&rows, true);
    double typical = measure_typical(quantity.like, medians.least_positive, medians.most);
    rows.frame.axis = empirical_axis(&quantity, quantity.label, typical, &wish);
    Scale scale = rows.frame.axis.scale;

    for (guint i = 0; i < spreads->len; i++) {
        const double *value = &values[(size_t)i * QUANTILES];
        FrameRow row = rows_start(&rows, i);
        bool is_bound = view_is_bound(samples, plot_cell(rows.roles, i), quantity.p99);
        g_autofree char *median = view_number(&(Estimate){ .value = value[MEDIAN], .cut = is_bound }, scale);
        g_autofree char *high = view_number(&(Estimate){ .value = value[HIGH], .cut = is_bound }, scale);
        bool is_partial =
            view_mark_partial(rows.sheet, PARTIAL_STAR, samples, plot_cell(rows.roles, i), quantity_metric(&quantity));
        row.more = rows_keep(&rows, g_strconcat(median, is_partial ? "*" : "", NULL));
        row.words = rows_keep(&rows, g_strconcat(high, is_partial ? "*" : "", NULL));

        row.value = scale.factor * value[MEDIAN];
        row.low = scale.factor * fmin(value[LOW], value[MEDIAN]); /* bins are rounded up, and metrics are not */
        row.inner_low = scale.factor * fmin(value[LOWER_QUARTILE], value[MEDIAN]);
        row.inner_high = scale.factor * fmin(value[UPPER_QUARTILE], value[HIGH]);
        row.high = scale.factor * value[HIGH];
        rows_add(&rows, row);
    }

    if (quantity.per == PER_RUN && !*rows.frame.heading)
        rows.frame.heading = run_count_text(view_runs(rows.roles, NULL));
    rows.frame.form = ROWS_BOXES;
    rows.frame.heads[0] = "median";
    rows.frame.heads[1] = all ? "largest" : "p99";

    g_autofree char *what = g_strconcat("quartiles of the ", axis_noun_or(&rows.frame.axis, quantity.label),
                                        quantity.per == PER_RUN ? " over the runs" : "", NULL);
    view_describe(rows.sheet, what, NULL, rows.roles, NULL);
    plot_sheet_explain(
        rows.sheet,
        "A box holds the middle half of the %s, and its black line is the median. Whiskers reach from the %s.",
        account_words(samples, quantity_population(&quantity)),
        all ? "minimum to the maximum" : "1st to the 99th percentile");
    empirical_explain(rows.sheet, samples, &quantity);
    empirical_remark_down(rows.sheet, rows.roles, &quantity);
    if (quantity.per == PER_DELIVERY || quantity.per == PER_ITEM) {
        view_caveat(rows.sheet, rows.roles, quantity_metric(&quantity));
        view_remark_departures(rows.sheet, PARTIAL_STAR, rows.roles, quantity_metric(&quantity));
    }

    fit_axis(&rows, &quantity);
    RunCount runs = view_runs(rows.roles, quantity.median);
    if (quantity.per == PER_RUN)
        over_runs_explain(rows.sheet, rows.roles, &quantity, ask->form);
    else if (runs.most < 2)
        g_string_assign(rows.sheet->statistics, "One run.");
    else
        g_string_printf(rows.sheet->statistics,
                        runs.is_pooled ? "Pooled over %s." : "Each percentile is the mean of %s.",
                        run_count_text(runs));
    return rows_end(&rows);
}
