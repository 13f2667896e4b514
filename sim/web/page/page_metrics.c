/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the chart beside the replay, as JSON for report.js.
 *
 * "shown":  [variant, …]                                  the variants that the chart shows, in their order
 * "metric": { "label", "unit", "scale": { "low", "high", "log", "zero", "cut" }, "cells": [cell, …],
 *             "missing": [words in place of a cell, …], "hollow": [1 if the cell leaves out cases, …],
 *             "runs": a sentence, "notes": [footnote, …] }
 * "runs": N, "dots": [[value, …], …]                      the value of each run
 *
 * "zero": the low end of a logarithmic axis stands for 0; "cut": some means are outside the axis.  "cells" and "dots" have
 * the index variant * points + point.  A cell is null or [mean, low, high, "45.0 %"], with the text of `run`.
 */
#include <math.h>

#include "figure/view/view.h"
#include "web/page/page_private.h"

enum { MOST_DOTS = 100 }; /* maximum number of runs that are drawn as single dots */

typedef struct {
    Samples *samples;
    const char *metric;
    PlotAxis axis;
    bool cuts_means;
    bool has_intervals;
} MetricChart;

/* The axis has the unit of the tables, unless the scenario gives it a label. */
static PlotAxis axis_of(Samples *samples, const char *metric, const PlotAsk *ask)
{
    AxisWish wish = ask->y_axis;
    if (wish.of_misses) /* its label is about the misses, which this chart does not draw */
        wish = (AxisWish){ 0 };
    if (ask->make == plot_variants && !wish.range_key) { /* rows take the range of either axis */
        wish.range_key = ask->x_axis.range_key;
        wish.range = ask->x_axis.range;
    }

    PlotAxis axis = view_metric_axis(samples, &(PlotAsk){ 0 }, metric, 0, &wish);
    if (!wish.label) {
        axis.scale = cell_scale(samples, metric);
        axis.title = axis.noun;
    }
    return axis;
}

/* Sets the ends of the axis as `banyan plot` does, for these variants (guint) at the shown sweep points. */
static void fit_axis(MetricChart *chart, const GArray *variants, const bool *shown)
{
    PlotAxis *axis = &chart->axis;
    Extent means = EXTENT_EMPTY, bands = EXTENT_EMPTY;
    for (guint i = 0, points = chart->samples->points->len; i < variants->len * points; i++) {
        JudgedCell cell = cell_as_shown(
            chart->samples, (RowId){ g_array_index(variants, guint, i / points), i % points }, chart->metric);
        if (!shown[i % points] || !cell.estimate.count)
            continue;

        Estimate mean = digits_scaled(cell.estimate, axis->scale.factor);
        chart->has_intervals |= isfinite(mean.low) && mean.low < mean.high && !mean.cut;
        extent_add(&means, mean.value);
        extent_add(&bands, mean.value);
        extent_add(&bands, mean.value >= 0 && mean.low < 0 ? 0 : mean.low);
        extent_add(&bands, axis->is_share && mean.value <= 100 && mean.high > 100 ? 100 : mean.high);
    }
    axis_fit_marks(axis, &means, &bands, means.most > 20 * means.least, NULL, chart->samples);

    const double rounding_error = 1e-6;
    chart->cuts_means =
        axis_share(axis, means.least) < -rounding_error || axis_share(axis, means.most) > 1 + rounding_error;
}

/* Adds the marks of the cell to *marks. */
static void add_cell(JsonBuilder *json, const MetricChart *chart, RowId row, guint *marks)
{
    Scale scale = chart->axis.scale;
    JudgedCell cell = cell_as_shown(chart->samples, row, chart->metric);
    g_auto(CellText) text = cell_text(chart->samples, row, chart->metric, scale);
    if (text.is_empty) {
        json_builder_add_null_value(json);
        return;
    }

    Estimate mean = digits_scaled(cell.estimate, scale.factor);
    if (!isfinite(mean.low) || mean.cut)
        mean.low = mean.high = mean.value;
    if (mean.value >= 0 && !(mean.least < 0))
        mean.low = fmax(mean.low, 0);

    g_autofree char *value = value_with_unit(text.value, scale);
    g_autofree char *marked = g_strconcat(value, cell_symbols(chart->samples, row, &cell, marks), NULL);
    json_add(json, "[%f, %f, %f, %s]", mean.value, mean.low, mean.high, marked);
}

/* Appends the notes on the cells to `footnotes`. */
static void add_cells(JsonBuilder *json, const MetricChart *chart, GPtrArray *footnotes)
{
    const Samples *samples = chart->samples;
    guint marks = 0;
    json_add(json, "cells: [");
    FOR_ROWS (row, samples)
        add_cell(json, chart, row, &marks);
    marks_explain(samples, marks, footnotes);

    json_add(json, "], missing: [");
    FOR_ROWS (row, samples) {
        const char *missing = cell_as_shown(samples, row, chart->metric).missing;
        json_add(json, "%s", missing ? missing : "");
    }

    json_add(json, "], hollow: [");
    const char *why_hollow = NULL;
    FOR_ROWS (row, samples) {
        PlotCell cell = { .row = row, .set = "" };
        const char *reason = view_why_partial(samples, &cell, chart->metric);
        json_add(json, "%d", reason != NULL);
        why_hollow = why_hollow ? why_hollow : reason;
    }
    json_add(json, "]");

    if (why_hollow)
        notices_add(footnotes, NOTICE_FOOTNOTE, "Hollow: %s.", why_hollow);
}

static void add_metric(JsonBuilder *json, const MetricChart *chart)
{
    const PlotAxis *axis = &chart->axis;
    json_add(json, "metric: { label: %s, unit: %s, scale: { low: %f, high: %f, log: %d, zero: %d, cut: %d }",
             axis->title, axis->scale.unit, axis->low, axis->high, axis->log, axis->zero, chart->cuts_means);

    g_autoptr(GPtrArray) footnotes = notices_new();
    add_cells(json, chart, footnotes);

    RunCount runs = run_count_of_all(chart->samples, chart->metric);
    const char *spread = runs.shows_range ? " with their range" : " with its 95\u00a0% confidence interval";
    const char *interval = chart->has_intervals ? spread : "";
    g_autofree char *of_runs =
        g_strdup_printf("%s %s%s.", runs.is_pooled ? "Pooled over" : "Mean of", run_count_text(runs), interval);
    json_add(json, "runs: %s, notes: [", runs.most > 1 ? of_runs : "");
    for (guint i = 0; i < footnotes->len; i++) {
        g_autofree char *line = notice_line(footnotes->pdata[i]);
        json_add(json, "%s", line);
    }
    json_add(json, "]}");
}

static void add_runs(JsonBuilder *json, const Samples *samples, guint metric, Scale scale)
{
    json_add(json, "runs: %d, dots: [", samples->replications);
    FOR_ROWS (row, samples) {
        guint count;
        const Sample *list = samples_of(samples, row, metric, &count);
        json_add(json, "[");
        for (guint i = 0; i < MIN(count, MOST_DOTS); i++)
            json_add(json, "%f", list[i].value * scale.factor);
        json_add(json, "]");
    }
    json_add(json, "]");
}

void page_metric(JsonBuilder *json, const Page *page, const PlotAsk *ask, const bool *shown)
{
    Samples *samples = page->samples;
    guint metric = g_array_index(page->chosen, guint, 0);
    const char *name = samples_metric(samples, metric);

    bool was_fine = !samples->error;
    g_autoptr(GArray) variants = plot_variants_of(samples, ask);
    if (!variants)
        variants = plot_variants_of(samples, &(PlotAsk){ 0 });
    MetricChart chart = { .samples = samples, .metric = name, .axis = axis_of(samples, name, ask) };
    fit_axis(&chart, variants, shown);
    if (was_fine)
        g_clear_error(&samples->error); /* the figure of the faulty [plot] section reports it */

    json_add(json, "shown: [");
    for (guint i = 0; i < variants->len; i++)
        json_add(json, "%d", g_array_index(variants, guint, i));
    json_add(json, "]");

    add_metric(json, &chart);
    add_runs(json, samples, metric, chart.axis.scale);
}
