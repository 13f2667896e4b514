/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws how much the variants differ from the first one, in rows.  Each row ends with the verdict of `compare`. */
#include <math.h>

#include "figure/view/rows.h"
#include "report/judge/in_time.h"
#include "report/judge/winner.h"
#include "report/summary/differences.h"

enum { MOST_LINES = 48 }; /* rows and their headings; with more, the figure shows one sweep point */

#define IN_TIME_LEGEND "the verdict compares the deliveries in time."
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
    const char *const *sides = words[rows->frame.axis.missed ? BETTER_LOWER : measure_better(rows->ask->y)];

    rows->frame.heads[1] = sides == words[BETTER_NEITHER] ? "higher" : "better";

    guint variant = plot_cell(roles, 0)->row.variant;
    bool two = true;
    for (guint i = 0; i < roles->cells->len; i++)
        two = two && plot_cell(roles, i)->row.variant == variant;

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

/* A lower bound that loses has no difference in `compare`, but the figure shows by how much it loses at least. */
static Estimate difference_of(const Finding *finding)
{
    bool has_losing_bound = finding->is_void && finding->decision.obstacle == OBSTACLE_TOO_GOOD;
    return (has_losing_bound ? finding->of_bounds : finding->paired).difference;
}

/* Never gives -0. */
static Estimate negated(Estimate difference)
{
    Estimate opposite = difference;
    opposite.value = 0 - difference.value;
    opposite.low = 0 - difference.high;
    opposite.high = 0 - difference.low;
    return opposite;
}

/* ---- what `compare` says about the metric ---- */

typedef struct {
    Finding *findings; /* the index is variant × number of points + point; NULL if the results lack the metric */
    InTime *in_time;   /* NULL unless `compare` prints the deliveries in time in place of the metric */
} Verdicts;

static Verdicts verdicts_of(const Rows *rows, const char *name)
{
    Verdicts verdicts = { 0 };
    Baseline baseline = { .variant = rows->roles->first };
    int metric = samples_find(rows->samples->metrics, name);
    if (metric < 0)
        return verdicts;

    verdicts.findings = owner_take_with(rows->owner, decided_findings(rows->samples, baseline, (guint)metric), g_free);
    if (differences_replace_by_in_time(rows->samples, baseline, (guint)metric))
        verdicts.in_time =
            owner_take_with(rows->owner, in_time_new(rows->samples, baseline), (GDestroyNotify)in_time_free);
    return verdicts;
}

/* ---- a row ---- */

static Estimate estimate_of(const Rows *rows, const Finding *finding, RowId row)
{
    return cell_judge(rows->samples, row, finding->metric).estimate;
}

/* Draws the difference, with a star if `compare` does not print it.  Only the data file has the text of the interval. */
static void set_difference(Rows *rows, FrameRow *row, const Finding *finding)
{
    double value = estimate_of(rows, finding, finding->rows.other).value;
    double base = estimate_of(rows, finding, finding->rows.base).value;
    Estimate difference = difference_of(finding);
    if (rows->frame.axis.missed) {
        value = 1 - value;
        base = 1 - base;
        difference = negated(difference);
    }

    Estimate drawn = digits_scaled(difference, rows->frame.axis.scale.factor);
    row->value = drawn.value;
    row->low = drawn.low;
    row->high = drawn.high;

    g_auto(CellText) text = value_difference(&difference, value, base, rows->frame.axis.scale);
    row->more = rows_keep(rows, g_strconcat(text.value, finding->decision.obstacle ? "*" : "", NULL));
    row->printed = rows_keep(rows, g_strconcat(row->more, text.interval ? " (" : NULL, text.interval, ")", NULL));
}

/* Says why a difference has a star, or is missing. */
static void explain_obstacle(Rows *rows, const Finding *finding, bool is_drawn)
{
    PlotSheet *sheet = rows->sheet;
    Obstacle obstacle = finding->decision.obstacle;
    if (obstacle == OBSTACLE_TOO_GOOD) {
        bool has_bound =
            estimate_of(rows, finding, finding->rows.base).cut || estimate_of(rows, finding, finding->rows.other).cut;
        obstacle = has_bound ? OBSTACLE_UNFINISHED : OBSTACLE_STAR;
    }

    const char *reason = obstacle_reason(obstacle);
    if (is_drawn)
        view_remark_partial(sheet, PARTIAL_STAR, reason);
    else
        plot_sheet_remark(sheet, "No mark: %s.", reason);
}

static void set_verdict(Rows *rows, FrameRow *row, RowPair pair, Decision decision)
{
    const char *base = samples_label(rows->samples, pair.base.variant);
    row->words = rows_keep(rows, decision_text(decision, base, samples_label(rows->samples, pair.other.variant)));

    if (decision.is_provisional)
        plot_sheet_remark(rows->sheet, "So far: " WINNER_SO_FAR_MEANING);
    if (decision.is_probable)
        plot_sheet_explain(rows->sheet, "\"Probably\" means that " PROBABLY_MEANING);
}

/* Adds the row of cell number `i`, and counts its pairs of runs. */
static void add_row(Rows *rows, guint i, const Verdicts *verdicts, RunCount *pairs)
{
    const PlotCell *cell = plot_cell(rows->roles, i);
    guint index = row_index(rows->samples, cell->row);
    const Finding *finding = &verdicts->findings[index];
    guint count = (guint)difference_of(finding).count;
    bool is_drawn = count > 0;

    FrameRow row = rows_start(rows, i);
    row.value = row.low = row.high = NAN;
    if (is_drawn) {
        set_difference(rows, &row, finding);
        run_count_include(pairs, count);
    }

    Decision decision = finding->decision;
    if (decision.obstacle != OBSTACLE_NONE)
        explain_obstacle(rows, finding, is_drawn);
    if (decision.obstacle != OBSTACLE_NONE && verdicts->in_time) {
        decision = verdicts->in_time->rows[index].decision;
        const char *legend = is_drawn ? "Beside *, " IN_TIME_LEGEND : "Without a mark, " IN_TIME_LEGEND;
        plot_sheet_remark(rows->sheet, "%s", legend);
    }
    set_verdict(rows, &row, finding->rows, decision);

    /* A winner in time can lie on the other side of 0, so the difference itself must name it too. */
    row.hollow = !decision_is_certain(finding->decision) || decision.winner != finding->decision.winner;
    if (is_drawn && decision.winner == WINNER_UNCLEAR && !finding->decision.obstacle && finding_excludes_zero(finding))
        plot_sheet_explain(rows->sheet, "Among so many comparisons, an interval can exclude 0 by chance.");
    rows_add(rows, row);
}

/* ---- the figure ---- */

static RunCount add_rows(Rows *rows)
{
    RunCount pairs = { 0 };
    Verdicts verdicts = { 0 };
    const char *judged = NULL; /* interned: the metric of the verdicts, which can be that of a node set */
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const char *metric = plot_cell_metric(rows->roles, plot_cell(rows->roles, i));
        if (metric != judged) {
            verdicts = verdicts_of(rows, metric);
            judged = metric;
        }
        if (verdicts.findings)
            add_row(rows, i, &verdicts, &pairs);
    }
    return pairs;
}

static void explain_marks(PlotSheet *sheet, guint tests, bool has_intervals)
{
    g_autofree char *correction = g_strdup_printf(", after Holm's correction for up to %u comparisons", tests);
    plot_sheet_remark(sheet, "Filled mark: the difference itself shows the winner.");
    plot_sheet_explain(sheet, "A filled mark is exact, or significant at the 5\u00a0%% level%s.",
                       tests > 1 ? correction : "");
    if (tests > 1 && has_intervals)
        g_string_append(sheet->statistics, " The intervals have no such correction.");
}

/* With more than two variants, each sweep point has a heading. */
static bool all_points_fit(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(GArray) variants = plot_variants_of(samples, ask);
    return variants && samples->points->len * (variants->len > 2 ? variants->len : 1) <= MOST_LINES;
}

PlotSheet *plot_differences(Samples *samples, const PlotAsk *ask)
{
    guint tests = samples->points->len * (samples->variants->len - 1);
    bool shows_all = all_points_fit(samples, ask);
    RoleRules rules = { .without_first = true, .all = shows_all, .of_metrics = true, .all_nodes = true };
    g_auto(Rows) rows = { 0 };
    if (!view_has_metrics(samples, ask) || !rows_begin(&rows, samples, ask, rules))
        return NULL;

    g_autoptr(GArray) means = rows_means(&rows);
    rows_set_axis(&rows, means);
    RunCount pairs = add_rows(&rows);
    name_difference(&rows);

    /* The caveats of the baseline also qualify the differences. */
    for (guint i = 0, drawn = rows.roles->cells->len; i < drawn; i++) {
        PlotCell base = *plot_cell(rows.roles, i);
        base.row.variant = rows.roles->first;
        g_array_append_val(rows.roles->cells, base);
    }

    g_autofree char *what = g_strdup_printf("difference in %s from \"%s\"", rows.frame.axis.noun,
                                            samples_label(samples, rows.roles->first));
    view_describe(rows.sheet, what, NULL, rows.roles, NULL);
    view_caveat(rows.sheet, rows.roles, ask->y);
    if (pairs.most)
        view_statistics(rows.sheet, pairs, rows.interval ? "horizontal lines" : NULL);

    marks_add(rows.frame.guides, samples, ask, "", &rows.frame.axis, true, &rows.extent);

    if (pairs.most > 1)
        explain_marks(rows.sheet, tests, rows.interval);

    double least = fmin(rows.extent.least, 0), most = fmax(rows.extent.most, 0);
    double room = most > least ? AXIS_MARGIN * (most - least) : 1;
    axis_span(&rows.frame.axis, least - room, most + room, false, &rows.extent, rows.sheet, samples);
    axis_round_ends(&rows.frame.axis);
    return rows_end(&rows);
}
