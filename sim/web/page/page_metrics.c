/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the metrics of the HTML page and their axes, as JSON for report.js.
 *
 * "shown":   [variant, …]                                  the variants that the charts show, in their order
 * "metrics": [{ "label", "unit", "scale": { "low", "high", "log", "zero", "cut" }, "cells": [cell, …] }]
 * "runs": N, "dots": [[value, …], …]                       the value of each run, for the first metric
 *
 * The metric of the answer is first.  "zero": the low end of a logarithmic axis stands for 0; "cut": some means are
 * outside the axis.  "cells" and "dots" have the index variant * points + point.  A cell is null or
 * [mean, low, high, "45 %"].  If there are two variants, the cells of the second also have a text about the difference.
 */
#include <math.h>
#include <string.h>

#include "report/judge/comparison.h"
#include "figure/plot_parts.h"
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

/* Returns the means that the charts show (an array of Estimate). */
static GArray *means_of(const View *view, guint metric)
{
    const Samples *samples = view->page->samples;
    GArray *means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    for (guint i = 0; i < view->variants->len; i++)
        for (guint p = 0; p < samples->points->len; p++) {
            Estimate mean =
                samples_reported(samples, g_array_index(view->variants, guint, i), p, samples_metric(samples, metric));
            if (view->shown[p] && mean.count)
                g_array_append_val(means, mean);
        }
    return means;
}

/* Returns the axis that `banyan plot` gives to the metric.  Sets *cut if a mean is outside it. */
static PlotAxis axis_of(const View *view, guint metric, const PlotAsk *ask, bool *cut)
{
    Samples *samples = view->page->samples;
    const char *name = samples_metric(samples, metric);
    g_autoptr(GArray) all = means_of(view, metric), shares = g_array_new(FALSE, FALSE, sizeof(double));
    Extent sizes = EXTENT_EMPTY, means = EXTENT_EMPTY, bands = EXTENT_EMPTY;
    for (guint i = 0; i < all->len; i++) {
        g_array_append_val(shares, g_array_index(all, Estimate, i).value);
        extent_add(&sizes, fabs(g_array_index(all, Estimate, i).value));
    }

    AxisWish wish = ask->y_axis;
    if (ask->make == plot_variants && !wish.range_key) { /* rows take the range of either axis */
        wish.range_key = ask->x_axis.range_key;
        wish.range = ask->x_axis.range;
    }
    g_autofree char *label = measure_noun(name);
    PlotAxis axis = axis_new(label, measure_scale(name, sizes.most), &wish);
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
static char **compared_texts(const Samples *samples, guint point, guint metric)
{
    g_autofree Estimate *means = g_new(Estimate, samples->variants->len);
    for (guint v = 0; v < samples->variants->len; v++) {
        Estimate mean = samples_reported(samples, v, point, samples_metric(samples, metric));
        means[v] = (Estimate){ .count = 1, .value = mean.count ? mean.value : 0, .low = NAN, .high = NAN };
    }
    return measure_texts(samples_metric(samples, metric), means, samples->variants->len);
}

/* The mean with its unit: `text`, unless it is a share on an axis near 100 %.  Such shares have the digits that tell
 * them apart.  Free the result. */
static char *value_text(const char *text, const PlotAxis *axis, double value)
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

/* `compared` is this cell's text from compared_texts().  `findings` is NULL unless there are two variants. */
static void add_cell(JsonBuilder *json, const Samples *samples, guint cell, guint metric, const PlotAxis *axis,
                     const Finding *findings, const char *compared)
{
    guint variant = cell / samples->points->len, point = cell % samples->points->len;
    Estimate mean = axis_estimate(axis, samples_reported(samples, variant, point, samples_metric(samples, metric)));
    if (!mean.count) {
        json_builder_add_null_value(json);
        return;
    }

    bool exact = !isfinite(mean.low);
    double low = exact ? mean.value : mean.low, high = exact ? mean.value : mean.high, f = axis->scale.factor;
    g_autofree char *text = value_text(compared, axis, mean.value);
    if (mean.value >= 0 && !(mean.least < 0))
        low = fmax(low, 0);

    json_add(json, "[%f, %f, %f, %s", mean.value * f, low * f, high * f, text);
    if (variant && findings) {
        g_autofree char *verdict = finding_verdict(&findings[cell]);
        json_add(json, "%s", verdict);
    }
    json_add(json, "]");
}

static void add_metric(JsonBuilder *json, const Samples *samples, guint metric, const PlotAxis *axis, bool cut)
{
    json_add(json, "{ label: %s, unit: %s, scale: { low: %f, high: %f, log: %d, zero: %d, cut: %d }, cells: [",
             axis->title, axis->scale.unit, axis->low, axis->high, axis->log, axis->zero, cut);

    g_autofree Finding *findings = samples->variants->len == 2 ? comparison_findings(samples, 0, metric) : NULL;
    guint points = samples->points->len;
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    for (guint p = 0; p < points; p++)
        g_ptr_array_add(texts, compared_texts(samples, p, metric));

    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < points; p++)
            add_cell(json, samples, v * points + p, metric, axis, findings, ((char **)texts->pdata[p])[v]);
    json_add(json, "]}");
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
        bool cut;
        PlotAxis axis =
            axis_of(&(View){ page, variants, shown }, metric_at(page, i), page_plot_of(page, asked, i), &cut);
        add_metric(json, samples, metric_at(page, i), &axis, cut);
        if (!i)
            first = axis;
    }
    json_add(json, "]");
    add_runs(json, samples, metric_at(page, 0), &first);
}
