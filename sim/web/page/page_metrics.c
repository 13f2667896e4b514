/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the metrics of the HTML page and their axes, as JSON for report.js.
 *
 * "shown":   [variant, …]                                  the variants that the charts show, in their order
 * "metrics": [{ "label", "unit", "scale": { "low", "high", "log", "zero", "cut" }, "cells": [cell, …],
 *               "missing": [words in place of a cell, …], "hollow": [1 if the cell leaves out cases, …],
 *               "runs": a sentence, "notes": [footnote, …] }]
 * "runs": N, "dots": [[value, …], …]                       the value of each run, for the first metric
 *
 * The metric of the answer is first.  "zero": the low end of a logarithmic axis stands for 0; "cut": some means are
 * outside the axis.  "cells" and "dots" have the index variant * points + point.  A cell is null or
 * [mean, low, high, "45 %"].  If there are two variants, the cells of the second also have a text about the difference.
 */
#include <math.h>
#include <string.h>

#include "report/judge/comparison.h"
#include "figure/view/view.h"
#include "web/page/page_private.h"

enum { MOST_DOTS = 100 }; /* maximum number of runs that are drawn as single dots */

typedef struct {
    const Page *page;
    const GArray *variants; /* array of guint: those that the charts show */
    const bool *shown;      /* for each sweep point */
} View;

static guint metric_at(const Page *page, guint i)
{
    return g_array_index(page->chosen, guint, i);
}

const PlotAsk *page_plot_of(const Page *page, const GPtrArray *asked, guint i)
{
    static const PlotAsk none = { .x = "" };
    const char *metric = samples_metric(page->samples, metric_at(page, i));
    for (guint k = 0; k < asked->len; k++) {
        const PlotAsk *ask = asked->pdata[k];
        if ((ask->make == plot_sweep || ask->make == plot_variants) && strcmp(ask->y, metric) == 0)
            return ask;
    }
    return &none;
}

/* Returns the axis that `banyan plot` gives to the metric with these cells.  Sets *cut if a mean is outside it. */
static PlotAxis axis_of(const View *view, const char *name, const JudgedCell *cells, const PlotAsk *ask, bool *cut)
{
    Samples *samples = view->page->samples;
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(Estimate));
    g_autoptr(GArray) shares = g_array_new(FALSE, FALSE, sizeof(double));
    Extent sizes = EXTENT_EMPTY, means = EXTENT_EMPTY, bands = EXTENT_EMPTY;
    bool has_bound = false;
    for (guint i = 0, points = samples->points->len; i < view->variants->len * points; i++) {
        Estimate mean = cells[g_array_index(view->variants, guint, i / points) * points + i % points].estimate;
        if (!view->shown[i % points] || !mean.count)
            continue;

        g_array_append_val(all, mean);
        g_array_append_val(shares, mean.value);
        extent_add(&sizes, fabs(mean.value));
        has_bound |= mean.cut;
    }

    AxisWish wish = ask->y_axis;
    if (ask->make == plot_variants && !wish.range_key) { /* rows take the range of either axis */
        wish.range_key = ask->x_axis.range_key;
        wish.range = ask->x_axis.range;
    }
    PlotAxis axis = view_metric_axis(samples, &(PlotAsk){ 0 }, name, sizes.most, &wish);
    if (!has_bound)
        axis_show_missed(&axis, name, shares);

    for (guint i = 0; i < all->len; i++) {
        Estimate mean = digits_scaled(axis_estimate(&axis, g_array_index(all, Estimate, i)), axis.scale.factor);
        extent_add(&means, mean.value);
        extent_add(&bands, mean.value);
        extent_add(&bands, mean.value >= 0 && mean.low < 0 ? 0 : mean.low);
        extent_add(&bands, axis.is_share && mean.value <= 100 && mean.high > 100 ? 100 : mean.high);
    }

    bool fine = !samples->error;
    axis_fit_marks(&axis, &means, &bands, means.most > 20 * means.least, NULL, samples);
    if (fine)
        g_clear_error(&samples->error); /* the section of the figures reports it */

    const double rounding_error = 1e-6;
    *cut = axis_share(&axis, means.least) < -rounding_error || axis_share(&axis, means.most) > 1 + rounding_error;
    return axis;
}

/* Returns the texts of the means of all variants at a sweep point, with the same unit and digits.  Free them. */
static char **compared_texts(const Samples *samples, guint point, guint metric, const JudgedCell *cells)
{
    g_autofree Estimate *means = g_new(Estimate, samples->variants->len);
    for (guint v = 0; v < samples->variants->len; v++) {
        Estimate mean = cells[v * samples->points->len + point].estimate;
        means[v] = (Estimate){ .count = 1, .value = mean.count ? mean.value : 0, .low = NAN, .high = NAN };
    }
    return measure_texts(samples_metric(samples, metric), means, samples->variants->len);
}

/* The mean with its unit: `text`, unless it is a share on an axis near 100 %.  Such shares have the digits that tell
 * them apart.  Free the result. */
static char *shown_text(const char *text, const PlotAxis *axis, double value)
{
    g_autofree char *interval = NULL, *number = NULL;
    if (axis->missed)
        number = measure_number(value, (Scale){ 100, "", false });
    else if (axis_places(axis))
        number = measure_aligned(&(Estimate){ .value = value, .low = NAN, .high = NAN }, axis->scale, axis_places(axis),
                                 &interval);
    if (number)
        return g_strconcat(number, "\u00a0%", NULL);

    /* A share just below 100 % is a bound, and small figures have no room to say so in words. */
    number = measure_number(value, axis->scale);
    return *number == '>' ? g_strconcat(number, "\u00a0%", NULL) : g_strdup(text);
}

/* `compared` is its text from compared_texts().  `finding` may be NULL. */
static void add_cell(JsonBuilder *json, const JudgedCell *cell, const char *symbols, const PlotAxis *axis,
                     const Finding *finding, const char *compared)
{
    Estimate mean = axis_estimate(axis, cell->estimate);
    if (!mean.count) {
        json_builder_add_null_value(json);
        return;
    }

    bool is_alone = !isfinite(mean.low) || mean.cut;
    double low = is_alone ? mean.value : mean.low, high = is_alone ? mean.value : mean.high, f = axis->scale.factor;
    if (mean.value >= 0 && !(mean.least < 0))
        low = fmax(low, 0);

    g_autofree char *number = shown_text(compared, axis, mean.value);
    g_autofree char *text = g_strconcat(mean.cut && *number != '>' ? ">" : "", number, symbols, NULL);
    g_autofree char *verdict = finding ? finding_verdict(finding) : NULL;
    json_add(json, verdict ? "[%f, %f, %f, %s, %s]" : "[%f, %f, %f, %s]", mean.value * f, low * f, high * f, text,
             verdict);
}

/* Adds a metric, and returns its axis. */
static PlotAxis add_metric(JsonBuilder *json, const View *view, guint metric, const PlotAsk *ask)
{
    const Samples *samples = view->page->samples;
    const char *name = samples_metric(samples, metric);
    guint points = samples->points->len, count = samples->variants->len * points, marks = 0;
    g_autofree JudgedCell *cells = g_new0(JudgedCell, count + 1);
    json_add(json, "{ missing: [");
    for (guint i = 0; i < count; i++) {
        cells[i] = cell_judge(samples, i / points, i % points, name);
        json_add(json, "%s", cells[i].missing ? cells[i].missing : "");
    }

    json_add(json, "], hollow: [");
    const char *why_hollow = NULL;
    for (guint i = 0; i < count; i++) {
        PlotCell cell = { .variant = i / points, .point = i % points, .set = "" };
        const char *reason = view_why_partial(samples, &cell, name);
        json_add(json, "%d", reason != NULL);
        why_hollow = why_hollow ? why_hollow : reason;
    }

    bool cut;
    PlotAxis axis = axis_of(view, name, cells, ask, &cut);
    json_add(json, "], label: %s, unit: %s, scale: { low: %f, high: %f, log: %d, zero: %d, cut: %d }, cells: [",
             axis.title, axis.scale.unit, axis.low, axis.high, axis.log, axis.zero, cut);

    g_autofree Finding *findings = samples->variants->len == 2 ? comparison_findings(samples, 0, metric) : NULL;
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    for (guint p = 0; p < points; p++)
        g_ptr_array_add(texts, compared_texts(samples, p, metric, cells));
    for (guint i = 0; i < count; i++)
        add_cell(json, &cells[i], cell_symbols(samples, i / points, i % points, &cells[i], &marks), &axis,
                 findings && i >= points ? &findings[i] : NULL, ((char **)texts->pdata[i % points])[i / points]);

    RunCount runs = run_count_of_all(samples, name);
    g_autofree char *of_runs = g_strconcat(runs.are_medians ? "Median of " : "Mean of ", run_count_text(runs),
                                           runs.are_medians ? "." : " with 95\u00a0% CI.", NULL);
    json_add(json, "], runs: %s, notes: [", runs.most > 1 ? of_runs : "");
    g_autoptr(GPtrArray) footnotes = notices_new();
    marks_explain(samples, marks, footnotes);
    if (why_hollow)
        notices_add(footnotes, NOTICE_FOOTNOTE, "Hollow: %s.", why_hollow);
    if (runs.are_medians && findings)
        json_add(json, "%s", "Differences compare means, also beside medians.");
    for (guint i = 0; i < footnotes->len; i++) {
        g_autofree char *line = notice_line(footnotes->pdata[i]);
        json_add(json, "%s", line);
    }
    json_add(json, "]}");
    return axis;
}

static void add_runs(JsonBuilder *json, const Samples *samples, guint metric, const PlotAxis *axis)
{
    json_add(json, "runs: %d, dots: [", samples->replications);
    for (guint cell = 0, points = samples->points->len; cell < samples->variants->len * points; cell++) {
        guint count;
        const Sample *list = samples_of(samples, cell / points, cell % points, metric, &count);
        json_add(json, "[");
        for (guint i = 0; i < MIN(count, MOST_DOTS); i++)
            json_add(json, "%f", axis_estimate(axis, (Estimate){ .value = list[i].value }).value * axis->scale.factor);
        json_add(json, "]");
    }
    json_add(json, "]");
}

void page_metrics(JsonBuilder *json, const Page *page, const GPtrArray *asked, const bool *shown)
{
    Samples *samples = page->samples;
    bool fine = !samples->error;
    g_autoptr(GArray) variants = plot_variants_of(samples, page_plot_of(page, asked, 0));
    if (fine)
        g_clear_error(&samples->error); /* the section of the figures reports it */
    if (!variants)
        variants = plot_variants_of(samples, &(PlotAsk){ 0 });

    json_add(json, "shown: [");
    for (guint i = 0; i < variants->len; i++)
        json_add(json, "%d", g_array_index(variants, guint, i));
    json_add(json, "], metrics: [");

    PlotAxis first = { 0 };
    for (guint i = 0; i < page->chosen->len; i++) {
        PlotAxis axis =
            add_metric(json, &(View){ page, variants, shown }, metric_at(page, i), page_plot_of(page, asked, i));
        if (!i)
            first = axis;
    }
    json_add(json, "]");
    add_runs(json, samples, metric_at(page, 0), &first);
}
