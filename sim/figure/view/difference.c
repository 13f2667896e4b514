/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws how much the variants differ from the first one, in rows. */
#include <math.h>

#include "report/judge/comparison.h"
#include "figure/view/rows.h"
#include "report/judge/winner.h"

enum { FEW_ROWS = 12 };         /* up to this number of comparisons, all sweep points are shown */
enum { FEW_ROWS_OF_PAIR = 30 }; /* the same for two variants, whose rows need fewer headings */

#define AXIS_MARGIN 0.08 /* of the range, at each end */

/* Names the axis, and the sides left and right of zero, such as "mesh better" and "mesh worse". */
static void name_difference(Rows *rows)
{
    static const char *const words[][2] = {
        [BETTER_NEITHER] = { "lower", "higher" },
        [BETTER_HIGHER] = { "worse", "better" },
        [BETTER_LOWER] = { "better", "worse" },
    };
    const PlotRoles *roles = rows->roles;
    const MetricName *metric = measure_find(rows->ask->y);
    const char *const *sides = words[metric ? metric->better : BETTER_NEITHER];
    if (rows->frame.axis.missed)
        sides = words[BETTER_LOWER];

    guint variant = plot_cell(roles, 0)->variant;
    bool two = true;
    for (guint i = 0; i < roles->cells->len; i++)
        two = two && plot_cell(roles, i)->variant == variant;

    const char *base = samples_label(rows->samples, roles->first), *other = samples_label(rows->samples, variant);
    for (int i = 0; i < 2; i++)
        rows->frame.sides[i] = rows_keep(rows, g_strconcat(two ? other : "", two ? " " : "", sides[i], NULL));

    PlotAxis *axis = &rows->frame.axis;
    if (!axis->wish.label && axis->is_share)
        axis->title = rows_keep(rows, g_strconcat(axis->noun, " (percentage\u00a0points)", NULL));
    if (!axis->wish.label)
        axis->title = rows_keep(rows, two ? g_strdup_printf("%s minus %s, %s", other, base, axis->title)
                                          : g_strdup_printf("difference to %s, %s", base, axis->title));
}

static Estimate shown_difference(const Rows *rows, const Finding *finding)
{
    Estimate difference = finding->paired.difference;
    if (rows->frame.axis.missed) {
        difference.value = 0 - difference.value; /* never -0 */
        difference.low = 0 - finding->paired.difference.high;
        difference.high = 0 - finding->paired.difference.low;
    }
    return difference;
}

/* The line shows the interval, so only the data file has its text. */
static void set_texts(Rows *rows, FrameRow *row, const PlotCell *cell, const Finding *finding)
{
    const char *metric = plot_cell_metric(rows->roles, cell);
    double value = cell_judge(rows->samples, cell->variant, cell->point, metric).estimate.value;
    double base = cell_judge(rows->samples, rows->roles->first, cell->point, metric).estimate.value;

    if (rows->frame.axis.missed) {
        value = 1 - value;
        base = 1 - base;
    }

    Estimate difference = shown_difference(rows, finding);
    g_auto(CellText) text = value_difference(&difference, value, base, rows->frame.axis.scale);
    row->words = rows_keep(rows, g_strdup(text.value));
    row->printed = rows_keep(rows, g_strconcat(text.value, text.interval ? " (" : NULL, text.interval, ")", NULL));

    if (finding->decision.is_provisional) {
        row->words = rows_keep(rows, g_strconcat(text.value, " " WINNER_SO_FAR, NULL));
        plot_sheet_remark(rows->sheet, "So far: " WINNER_SO_FAR_MEANING);
    }
}

static const char *verdict_words(Rows *rows, const Finding *finding)
{
    Winner winner = finding->decision.winner;
    if (winner == WINNER_UNCLEAR)
        return "unclear";

    RowId row = winner == WINNER_BASE ? finding->rows.base : finding->rows.other;
    return rows_keep(rows, g_strconcat(samples_label(rows->samples, row.variant), " better", NULL));
}

/* Returns the words in place of a difference, and explains them. */
static const char *explain_obstacle(Rows *rows, const Finding *finding, Obstacle obstacle)
{
    if (obstacle == OBSTACLE_TOO_GOOD) {
        plot_sheet_caveat(rows->sheet, OBSTACLE_TOO_GOOD_LEGEND);
        return verdict_words(rows, finding);
    }
    if (obstacle == OBSTACLE_NO_PAIR)
        return "–";
    if (obstacle == OBSTACLE_UNFINISHED) {
        plot_sheet_caveat(rows->sheet, "%s", mark_meaning(rows->samples, MARK_NO_DIFFERENCE));
        return CELL_UNFINISHED;
    }

    const char *reason = obstacle_reason(obstacle);
    plot_sheet_caveat(rows->sheet, "\"Not comparable\" means that %s.", reason);
    plot_sheet_remark(rows->sheet, "Not comparable: %s.", reason);
    return "not comparable";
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
            findings = decided_findings(samples, (Baseline){ .variant = rows->roles->first }, (guint)metric);
            tested = metric;
        }
        of_cells[i] = findings[cell->variant * samples->points->len + cell->point];
    }
    return of_cells;
}

/* Adds a row for each difference.  Returns true if one may be due to chance, although its interval excludes 0. */
static bool add_rows(Rows *rows, RunCount *pairs)
{
    g_autofree Finding *findings = findings_of_cells(rows);
    bool doubtful = false;
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        if (!findings[i].metric)
            continue;

        FrameRow row = rows_start(rows, i);
        Obstacle obstacle = findings[i].decision.obstacle;
        if (obstacle != OBSTACLE_NONE) {
            row.value = row.low = row.high = NAN;
            row.words = explain_obstacle(rows, &findings[i], obstacle);
            rows_add(rows, row);
            continue;
        }

        Estimate mean = digits_scaled(shown_difference(rows, &findings[i]), rows->frame.axis.scale.factor);
        row.value = mean.value;
        row.low = mean.low;
        row.high = mean.high;
        row.hollow = !decision_is_certain(findings[i].decision);
        set_texts(rows, &row, plot_cell(rows->roles, i), &findings[i]);
        rows_add(rows, row);

        run_count_include(pairs, (guint)mean.count);
        doubtful |= row.hollow && finding_excludes_zero(&findings[i]);
    }
    return doubtful;
}

static void explain_significance(PlotSheet *sheet, guint tests, bool has_intervals)
{
    g_autofree char *correction = g_strdup_printf(", after Holm's correction for up to %u comparisons", tests);
    plot_sheet_remark(sheet, "Filled mark: significant at the 5\u00a0%% level.");
    plot_sheet_explain(sheet, "A mark is filled if the difference is significant at the 5\u00a0%% level%s.",
                       tests > 1 ? correction : "");
    if (tests > 1 && has_intervals)
        g_string_append(sheet->statistics, " The intervals have no such correction.");
}

PlotSheet *plot_differences(Samples *samples, const PlotAsk *ask)
{
    guint tests = samples->points->len * (samples->variants->len - 1);
    bool shows_all = tests <= (samples->variants->len == 2 ? FEW_ROWS_OF_PAIR : FEW_ROWS);
    RoleRules rules = { .without_first = true, .all = shows_all, .of_metrics = true, .all_nodes = true };
    g_auto(Rows) rows = { 0 };
    if (!view_has_metrics(samples, ask) || !rows_begin(&rows, samples, ask, rules))
        return NULL;

    g_autoptr(GArray) means = rows_means(&rows);
    rows_set_axis(&rows, means);
    if (cell_is_median(samples, ask->y)) /* differences are means, run by run */
        axis_rename(&rows.frame.axis, measure_find(ask->y)->label);
    RunCount pairs = { 0 };
    bool doubtful = add_rows(&rows, &pairs);
    name_difference(&rows);

    /* The caveats of the baseline also qualify the differences. */
    for (guint i = 0, drawn = rows.roles->cells->len; i < drawn; i++) {
        PlotCell base = *plot_cell(rows.roles, i);
        base.variant = rows.roles->first;
        g_array_append_val(rows.roles->cells, base);
    }

    g_autofree char *what = g_strdup_printf("difference in %s from \"%s\"", rows.frame.axis.noun,
                                            samples_label(samples, rows.roles->first));
    view_describe(rows.sheet, what, NULL, rows.roles, NULL);
    view_caveat(rows.sheet, rows.roles, ask->y);
    if (pairs.most)
        view_statistics(rows.sheet, pairs, rows.interval ? "horizontal lines" : NULL);

    marks_add(rows.frame.guides, samples, ask, "", &rows.frame.axis, true);
    marks_extend(rows.frame.guides, &rows.frame.axis, true, &rows.extent);

    if (pairs.most > 1)
        explain_significance(rows.sheet, tests, rows.interval);
    if (doubtful)
        plot_sheet_explain(rows.sheet, "Among so many comparisons, an interval can exclude 0 by chance.");

    double least = fmin(rows.extent.least, 0), most = fmax(rows.extent.most, 0);
    double room = most > least ? AXIS_MARGIN * (most - least) : 1;
    axis_span(&rows.frame.axis, least - room, most + room, false, &rows.extent, rows.sheet, samples);
    return rows_end(&rows);
}
