/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws how much the variants differ from the first one, in rows. */
#include <math.h>

#include "report/judge/comparison.h"
#include "figure/view/rows.h"

enum { FEW_ROWS = 12 }; /* up to this number of comparisons, all sweep points are shown */

#define AXIS_MARGIN 0.08 /* of the range, at each end */

/* Names the axis, and the sides left and right of zero, such as "mesh better" and "mesh worse".  A mean that leaves
 * out cases is neither: a tree that loses its far nodes has a lower latency. */
static void name_difference(Rows *rows, bool is_partial)
{
    static const char *const words[][2] = {
        [BETTER_NEITHER] = { "lower", "higher" },
        [BETTER_HIGHER] = { "worse", "better" },
        [BETTER_LOWER] = { "better", "worse" },
    };
    const PlotRoles *roles = rows->roles;
    const MetricName *metric = measure_find(rows->ask->y);
    const char *const *sides = words[metric && !is_partial ? metric->better : BETTER_NEITHER];
    guint variant = plot_cell(roles, 0)->variant;
    bool two = true;
    for (guint i = 0; i < roles->cells->len; i++)
        two = two && plot_cell(roles, i)->variant == variant;

    const char *base = samples_label(rows->samples, roles->first), *other = samples_label(rows->samples, variant);
    for (int i = 0; i < 2; i++)
        rows->frame.sides[i] = rows_keep(rows, g_strconcat(two ? other : "", two ? " " : "", sides[i], NULL));

    PlotAxis *axis = &rows->frame.axis;
    if (!axis->wish.label)
        axis->title = rows_keep(rows, two ? g_strdup_printf("%s minus %s, %s", other, base, axis->title)
                                          : g_strdup_printf("difference to %s, %s", base, axis->title));
}

/* Formats a difference as "+4.0 ± 3.5 sig.", or with a range if `range` is true.  Free the text. */
static char *difference_text(const Finding *finding, double factor, bool range, bool is_partial)
{
    if (finding->is_void)
        return g_strdup(CELL_UNFINISHED);

    Estimate mean = digits_scaled(finding->paired.difference, factor);
    bool exact = mean.count && !(estimate_half_width(&mean) > 0) && mean.value != round(mean.value);
    g_auto(Printed) printed = digits_signed(&mean, exact ? MAX(2 - (int)floor(log10(fabs(mean.value))), 0) : -1);
    g_autofree char *text = printed_text(&printed, range);
    return g_strconcat(text, is_partial ? "*" : "", *finding_mark(finding) ? " " : "", finding_mark(finding), NULL);
}

/* Returns the finding of each cell; its metric is NULL if the results lack it.  Free the array. */
static Finding *findings_of_cells(const Rows *rows)
{
    const Samples *samples = rows->samples;
    Finding *of_cells = g_new0(Finding, rows->roles->cells->len + 1);
    g_autofree Finding *findings = NULL;
    int tested = -1; /* the metric of the findings */
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        int metric = samples_find(samples->metrics, plot_cell_metric(rows->roles, cell));
        if (metric < 0)
            continue;

        if (metric != tested) {
            g_free(findings);
            findings = comparison_findings(samples, rows->roles->first, (guint)metric);
            tested = metric;
        }
        of_cells[i] = findings[cell->variant * samples->points->len + cell->point];
    }
    return of_cells;
}

/* True if one of the two means of difference number `i` leaves out cases. */
static bool mark_partial(const Rows *rows, guint i)
{
    const PlotCell *cell = plot_cell(rows->roles, i);
    PlotCell base = *cell;
    base.variant = rows->roles->first;

    return view_mark_partial(rows->sheet, PARTIAL_STAR, rows->samples, cell, rows->ask->y) ||
           view_mark_partial(rows->sheet, PARTIAL_STAR, rows->samples, &base, rows->ask->y);
}

/* Adds a row for each difference.  Returns true if one may be due to chance, although its interval excludes 0. */
static bool add_rows(Rows *rows, RunCount *pairs, bool *has_partial)
{
    g_autofree Finding *findings = findings_of_cells(rows);
    double factor = rows->frame.axis.scale.factor;
    bool doubtful = false, range = false;
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        Estimate mean = digits_scaled(findings[i].paired.difference, factor);
        g_auto(Printed) printed = digits_signed(&mean, -1);
        range |= !printed.around;
        doubtful |= finding_may_be_chance(&findings[i]);
    }

    for (guint i = 0; i < rows->roles->cells->len; i++) {
        if (!findings[i].metric)
            continue;

        Estimate mean = digits_scaled(findings[i].paired.difference, factor);
        bool is_partial = !findings[i].is_void && mean.count && mark_partial(rows, i);
        *has_partial |= is_partial;

        FrameRow row = rows_start(rows, i);
        row.value = mean.value;
        row.low = mean.low;
        row.high = mean.high;
        row.hollow = finding_kind(&findings[i]) != FINDING_DIFFERENT;
        row.words = rows_keep(rows, difference_text(&findings[i], factor, range, is_partial));
        rows_add(rows, row);
        run_count_include(pairs, (guint)mean.count);
        if (findings[i].is_void)
            plot_sheet_explain(rows->sheet, "%s", mark_meaning(rows->roles->samples, MARK_NO_DIFFERENCE));
    }
    return doubtful;
}

static void explain_significance(PlotSheet *sheet, guint tests)
{
    g_autofree char *correction = g_strdup_printf(", after Holm's correction for up to %u comparisons", tests);
    plot_sheet_remark(sheet, "Filled mark, sig.: significant at the 5\u00a0%% level%s.", tests > 1 ? correction : "");
    if (tests > 1)
        g_string_append(sheet->statistics, " Intervals are not Holm-corrected.");
}

PlotSheet *plot_differences(Samples *samples, const PlotAsk *ask)
{
    guint tests = samples->points->len * (samples->variants->len - 1);
    RoleRules rules = { .without_first = true, .all = tests <= FEW_ROWS, .of_metrics = true, .all_nodes = true };
    g_auto(Rows) rows = { 0 };
    if (!view_has_metrics(samples, ask) || !rows_begin(&rows, samples, ask, rules))
        return NULL;

    g_autoptr(GArray) means = rows_means(&rows);
    rows_set_axis(&rows, means);
    if (cell_is_median(samples, ask->y)) /* differences are means, run by run */
        axis_rename(&rows.frame.axis, measure_find(ask->y)->label);
    RunCount pairs = { 0 };
    bool has_partial = false;
    bool doubtful = add_rows(&rows, &pairs, &has_partial);
    name_difference(&rows, has_partial);

    /* The caveats of the baseline also qualify the differences. */
    for (guint i = 0, drawn = rows.roles->cells->len; i < drawn; i++) {
        PlotCell base = *plot_cell(rows.roles, i);
        base.variant = rows.roles->first;
        g_array_append_val(rows.roles->cells, base);
    }

    g_autofree char *what =
        g_strdup_printf("difference to %s in %s", samples_label(samples, rows.roles->first), rows.frame.axis.noun);
    view_describe(rows.sheet, what, NULL, rows.roles, NULL);
    view_caveat(rows.sheet, rows.roles, ask->y);
    if (pairs.most)
        view_statistics(rows.sheet, pairs, "lines");

    marks_add(rows.frame.guides, samples, ask, "", &rows.frame.axis, true);
    marks_extend(rows.frame.guides, &rows.frame.axis, true, &rows.extent);

    explain_significance(rows.sheet, tests);
    if (doubtful)
        plot_sheet_explain(rows.sheet, FINDING_CHANCE_LEGEND);

    double least = fmin(rows.extent.least, 0), most = fmax(rows.extent.most, 0);
    double room = most > least ? AXIS_MARGIN * (most - least) : 1;
    axis_span(&rows.frame.axis, least - room, most + room, false, &rows.extent, rows.sheet, samples);
    return rows_end(&rows);
}
