/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the figure `interruption`: a strip for each row, whose area shows the row's interruption per receiver. */
#include "core/duration.h"
#include "core/each.h"
#include "figure/frame/strips.h"
#include "figure/view/affected.h"
#include "figure/view/formulas.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/latencies.h"
#include "report/summary/cell_text.h"
#include "report/summary/summary.h"

#define NEAR_END 0.98       /* of the x axis */
#define AREA_TOLERANCE 0.05 /* of the interruption; an area within it is called the interruption */

enum { MOST_BY_DEFAULT = 8 };                        /* strips */
enum { MISSED_RGB = 0x8a2b2b, LATE_RGB = 0xf0b85a }; /* dark and light, for print in greyscale */

typedef struct {
    PlotCurves *chart;
    PlotSheet *sheet;
    bool uneven;         /* some lack a value of some runs */
    bool areas_differ;   /* the area of some strip is not the value beside it */
    guint with_deadline; /* strips */
} Figure;

/* ---- which results have the figure ---- */

static bool has_value(const Samples *samples, RowId row)
{
    return samples_named(samples, row, HEADLINE_INTERRUPTION).count > 0;
}

void plot_choice_interruption(GPtrArray *requests, Samples *samples, bool is_listed)
{
    if (!headline_has(samples, HEADLINE_INTERRUPTION) || !quantity_has_interruption_series() ||
        summary_distinct_rows(samples) > MOST_BY_DEFAULT || plot_is_requested(requests, "interruption"))
        return;

    FOR_ROWS (row, samples)
        if (!has_value(samples, row) || !affected_is_recorded(samples, row))
            return;

    PlotAsk *ask = plot_choice_add(requests, "interruption", plot_interruption, HEADLINE_INTERRUPTION, "time");
    ask->width = PLOT_TWO_COLUMNS;
    ask->optional = true;
    ask->unlisted = !is_listed || samples_range(samples, HEADLINE_INTERRUPTION).max == 0;
}

/* Sets samples->error if it returns false. */
static bool can_draw(const PlotCurves *chart)
{
    Samples *samples = chart->samples;
    if (!quantity_has_interruption_series())
        return query_fail(samples, SIM_ERROR_RESULT,
                          "your own metric replaces the series " SERIES_MISSED " or " SERIES_LATE
                          "; rename it, and run the scenario again");

    bool has_any = false;
    FOR_ITEMS (const PlotCell, cell, chart->roles->cells) {
        has_any |= has_value(samples, cell->row);
        if (!affected_is_recorded(samples, cell->row))
            return query_fail(samples, SIM_ERROR_RESULT,
                              "the runs have not recorded the interruption over time; run the scenario again with "
                              "--update, and with series = yes in [record]");
    }
    return has_any || query_fail(samples, SIM_ERROR_RESULT,
                                 "no run has a value of '" HEADLINE_INTERRUPTION "'; let a failure begin in a working "
                                 "stream, or use y = delivery_ratio");
}

/* ---- the texts of a strip; all are interned ---- */

static const char *name_of(const PlotCurves *chart, const PlotCell *cell)
{
    return g_intern_string(chart->roles->cells->len > 1 ? chart->roles->titles->pdata[cell->panel] : "");
}

/* A wrapped name keeps each number in one line with its unit. */
static const char *with_bound_units(const char *name)
{
    g_autoptr(GRegex) blank = g_regex_new("(?<=[0-9]) ", 0, 0, NULL);
    g_autofree char *valid = g_utf8_make_valid(name, -1);
    return intern_taken(g_regex_replace_literal(blank, valid, -1, 0, "\u00a0", 0, NULL));
}

/* The cell of the table. */
static const char *value_of(const Figure *figure, const PlotCell *cell)
{
    const Samples *samples = figure->chart->samples;
    Scale scale = cell_scale(samples, HEADLINE_INTERRUPTION);
    g_auto(CellText) text = cell_text(samples, cell->row, HEADLINE_INTERRUPTION, scale);
    if (text.is_empty)
        return g_intern_string(text.value);

    view_mark_partial(figure->sheet, PARTIAL_STAR, samples, cell, HEADLINE_INTERRUPTION);
    g_autofree char *quantity = value_with_unit(text.value, scale);
    return intern_taken(g_strconcat(quantity, text.mark, NULL));
}

/* NaN if a user's metric has replaced the built-in one. */
static double mean_of(const Samples *samples, const PlotCell *cell, const char *metric)
{
    return measure_is_built_in(metric) ? samples_named(samples, cell->row, metric).value : NAN;
}

static const char *final_loss_of(const Samples *samples, const PlotCell *cell)
{
    double loss = mean_of(samples, cell, INTERRUPTION_FINAL_LOSS);
    if (!view_is_bound(samples, cell, HEADLINE_INTERRUPTION) || !(loss > 0))
        return "";

    g_autofree char *number = value_brief(loss, measure_scale(INTERRUPTION_FINAL_LOSS, loss));
    return intern_taken(g_strdup_printf("%s\u00a0%% still affected", number));
}

static bool has_deadline(const Samples *samples, const PlotCell *cell)
{
    return row_deadline(samples, cell->row) != SIM_NEVER;
}

static bool has_late(const PlotCurve *curve)
{
    for (guint i = 0; i < curve->points->len; i++)
        if (curve_at(curve, i)->late > 0)
            return true;
    return false;
}

static const char *limit_of(const Samples *samples, const PlotCurve *curve)
{
    double limit = mean_of(samples, curve->cell, INTERRUPTION_LIMIT);
    if (isnan(limit) || !(has_late(curve) || has_deadline(samples, curve->cell)))
        return "";

    g_autofree char *time = duration_text(limit / 1e3);
    return intern_taken(g_strconcat(has_late(curve) ? "late: after " : "deadline: ", time, NULL));
}

/* The end of a shorter stream would look like a recovery, and an empty strip like no damage. */
static const char *missing_time_of(const PlotCurves *chart, const PlotCurve *curve)
{
    if (!curve->points->len)
        return "not drawn";

    const PlotCurvePoint *last = curve_at(curve, curve->points->len - 1);
    if (last->value == 0 || axis_share(&chart->x, last->x * chart->x.scale.factor) > NEAR_END)
        return "";

    g_autofree char *time = duration_text(last->x);
    return intern_taken(g_strconcat("stream ends at ", time, NULL));
}

/* ---- the figure ---- */

/* Only a failure in mid-stream causes an interruption.  The empty strip of another row would look like no damage. */
static bool hides_misses(const Samples *samples, const PlotCell *cell)
{
    return !has_value(samples, cell->row) && mean_of(samples, cell, "delivery_ratio") < 1;
}

static void read_curves(Figure *figure)
{
    PlotCurves *chart = figure->chart;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        if (hides_misses(chart->samples, plot_cell(chart->roles, i))) {
            plot_sheet_caveat(figure->sheet, "\"%s\" has misses, but no interruption, and so no strip.",
                              name_of(chart, plot_cell(chart->roles, i)));
            continue;
        }

        PlotCurve *curve = curves_of(chart, plot_cell(chart->roles, i));
        curves_read_failures(chart, curve);
        figure->with_deadline += has_deadline(chart->samples, curve->cell);

        AffectedSteps steps = affected_read(chart->samples, curve);
        run_count_include(&chart->runs, steps.runs);
        figure->uneven |= steps.uneven;

        double value = mean_of(chart->samples, curve->cell, HEADLINE_INTERRUPTION) / 1e3;
        figure->areas_differ |= curve->points->len && fabs(steps.area - value) > AREA_TOLERANCE * value;

        PlotExtreme peak = affected_peak(curve, steps.step);
        peak.name = name_of(chart, curve->cell);
        if (mean_of(chart->samples, curve->cell, HEADLINE_INTERRUPTION) > 0)
            g_array_append_val(figure->sheet->extremes, peak);
    }
}

/* A round end with a round half, because a low strip has room for only three ticks. */
static double axis_end(double most)
{
    if (!(most > 0))
        return 100;

    double step = 2 * pow(10, floor(log10(most) - 1e-9));
    return step * ceil(most / step - 1e-9);
}

static void set_axes(PlotCurves *chart, PlotSheet *sheet)
{
    chart->y = axis_new("receivers that miss a publication or get it late", measure_scale("delivery_ratio", 1),
                        &chart->ask->y_axis);
    Extent shares = curves_extent(chart, EXTENT_MEANS, chart->y.scale.factor);
    marks_add(chart->guides, chart->samples, chart->ask, "", &chart->y, false, &shares);
    axis_span(&chart->y, 0, axis_end(shares.most), false, &shares, sheet, chart->samples);
    if (!chart->y.wish.range_key && !chart->y.log)
        chart->y.step = chart->y.high / 2;

    Extent times = curves_extent(chart, EXTENT_X, 1);
    curves_set_time_axis(chart, sheet, "publication time", &times);
    double end = times.most * chart->x.scale.factor;
    double digit = pow(10, floor(log10(end - chart->x.low)) - 2);
    if (!chart->x.wish.range_key && end > chart->x.low)
        chart->x.high = digit * ceil(end / digit - 1e-6); /* a rounder end would look like a recovery */
    axis_name_scale(&chart->x);
    axis_name_scale(&chart->y);
}

/* False if the user's ranges cut the areas, or a logarithmic axis distorts them. */
static bool shows_true_areas(const PlotCurves *chart)
{
    FOR_POINTERS (const PlotCurve, curve, chart->curves) {
        FOR_ITEMS (const PlotCurvePoint, point, curve->points) {
            double share = point->value * chart->y.scale.factor;
            if (share > 0 && (axis_side(&chart->x, point->x * chart->x.scale.factor) || axis_side(&chart->y, share)))
                return false;
        }
    }
    return !chart->x.log && chart->y.low == 0;
}

static void describe(const Figure *figure)
{
    const PlotCurves *chart = figure->chart;
    PlotSheet *sheet = figure->sheet;
    view_describe(sheet, axis_noun_or(&chart->y, "share of the receivers that miss a publication or get it late"), NULL,
                  chart->roles, NULL);
    if (figure->areas_differ)
        plot_sheet_explain(sheet, "The areas differ from the interruptions beside them, so compare the numbers.");
    else if (shows_true_areas(chart))
        plot_sheet_explain(sheet, "The coloured area is the interruption per receiver.");
    plot_sheet_explain(sheet, VIEW_EARLY_DAMAGE);
    view_caveat(sheet, chart->roles, HEADLINE_INTERRUPTION);
    view_remark_overload(sheet, chart->roles);

    view_statistics(sheet, chart->runs, NULL);
    g_string_append(sheet->statistics, " A peak that is shorter than a step looks lower and wider.");
    if (figure->uneven)
        g_string_append(sheet->statistics, " A step averages the runs that have a value in it.");
}

static void explain_final_loss(const Figure *figure, const PlotCurve *curve)
{
    plot_sheet_explain(figure->sheet,
                       "\"Still affected\" is the share of the usual on-time deliveries that is missing at the end.");

    if (curve->points->len && curve_at(curve, curve->points->len - 1)->value == 0)
        plot_sheet_explain(figure->sheet,
                           "With several workloads or groups, it can come from one that the strip does not show.");
}

static Strip write_strip(const Figure *figure, const PlotCurve *curve)
{
    const PlotCurves *chart = figure->chart;
    PlotSheet *sheet = figure->sheet;
    Paint paint = plot_cell_paint(chart->samples, chart->roles, curve->cell);
    const char *name = name_of(chart, curve->cell);
    Strip strip = { .name = with_bound_units(name), .look = frame_look(sheet, &paint, 0) };
    strip.value = value_of(figure, curve->cell);
    strip.notes[0] = final_loss_of(chart->samples, curve->cell);
    strip.notes[1] = limit_of(chart->samples, curve);
    strip.notes[2] = missing_time_of(chart, curve);
    if (*strip.notes[0])
        explain_final_loss(figure, curve);
    if (marks_of_row(chart->samples, curve->cell->row) & 1U << MARK_OVERLOADED)
        plot_sheet_caveat(sheet, "A copy that is still queued when the run ends counts as missed.");

    frame_block(sheet, strip.look, !curve->points->len);
    plot_sheet_number(sheet, "has_late", has_late(curve));
    FOR_ITEMS (const PlotCurvePoint, point, curve->points) {
        double factor = chart->y.scale.factor;
        plot_sheet_row(sheet, "snnn", *name ? name : "-", point->x * chart->x.scale.factor,
                       factor * (point->value - point->late), factor * point->late);
    }
    return strip;
}

static void write_strips(const Figure *figure)
{
    const PlotCurves *chart = figure->chart;
    g_autofree Strip *strips = g_new(Strip, chart->curves->len);
    for (guint c = 0; c < chart->curves->len; c++)
        strips[c] = write_strip(figure, chart->curves->pdata[c]);

    const FrameSwatch legend[] = { { figure->with_deadline ? "missed or too late" : "missed", MISSED_RGB },
                                   { figure->with_deadline ? "delivered late, without a deadline" : "delivered late",
                                     LATE_RGB } };
    plot_sheet_number(figure->sheet, "missed", MISSED_RGB);
    plot_sheet_number(figure->sheet, "late", LATE_RGB);

    g_autoptr(GArray) formulas = g_array_new(FALSE, FALSE, sizeof(FrameName));
    formulas_draw(figure->sheet, chart->ask, &chart->x, &chart->y, chart->curves->len, formulas);

    strips_place(figure->sheet,
                 &(Strips){ .x = &chart->x,
                            .y = &chart->y,
                            .where = summary_distinct_rows(chart->samples) > 1 ? chart->roles->where : "",
                            .heading = "interruption per receiver",
                            .strips = strips,
                            .count = chart->curves->len,
                            .failures = chart->failures,
                            .guides = chart->guides,
                            .formulas = formulas,
                            .legend = legend,
                            .colours = figure->with_deadline == chart->curves->len ? 1 : 2 });
}

PlotSheet *plot_interruption(Samples *samples, const PlotAsk *ask)
{
    g_auto(PlotCurves) chart = { .kind = CURVES_TIME, .split = true };
    RoleRules rules = { .of_metrics = true, .all = true, .no_curves = true, .x_names_rows = true };
    if (!curves_begin(&chart, samples, ask, rules) || !can_draw(&chart))
        return NULL;

    PlotSheet *sheet = plot_sheet_new("strips.gp", view_width(ask, true), ask->height, "curve\tx\tmissed\tlate");
    if (ask->curves)
        plot_sheet_advise(sheet, "curves has no effect, because each row has its own strip; remove it");

    Figure figure = { .chart = &chart, .sheet = sheet };
    read_curves(&figure);
    set_axes(&chart, sheet);
    describe(&figure);
    if (marks_are_automatic(ask))
        curves_add_failures(&chart, sheet, chart.x.high / chart.x.scale.factor);
    marks_finish(chart.guides, ask, &chart.x, &chart.y, sheet);
    write_strips(&figure);
    return sheet;
}
