/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/figure/plot_private.h"

#include <math.h>
#include <string.h>

/* Axis labels of histograms and time series.  The axis gets the unit of the metric `unit_from`. */
static const struct { const char *name, *unit_from, *label; } others[] = {
    { "latency", "latency_mean_ms", "time since a message was sent" }, { "hops", "hops_mean", "hops" },
    { "degree", "load_mean", "neighbors per node" }, { "load", "load_mean", "messages sent per node" },
    { "available", "available_mean", "nodes up" },
};

PlotScale plot_scale(const char *name, double most)
{
    size_t i = 0;
    while (i < G_N_ELEMENTS(others) && strcmp(others[i].name, name) != 0) i++;
    const char *label = i < G_N_ELEMENTS(others) ? others[i].label : NULL;
    Scale scale = measure_scale(label ? others[i].unit_from : name, most);
    g_autofree char *title = !label ? measure_heading(name, scale)
                             : *scale.unit ? g_strdup_printf("%s (%s)", label, scale.unit) : g_strdup(label);
    return (PlotScale){ g_intern_string(title), scale, strcmp(scale.unit, "%") == 0 };
}

void plot_explain(PlotSheet *sheet, const char *metric, const char *mean, const char *interval, guint runs)
{
    const MetricName *known = metric ? measure_find(metric) : NULL;
    if (known) plot_sheet_explain(sheet, "%c%s: %s.", g_ascii_toupper(*known->label), known->label + 1, known->help);
    if (runs > 1) plot_sheet_explain(sheet, "%s: mean of %u runs%s%s%s.", mean, runs, interval ? "; " : "",
                                     interval ? interval : "", interval ? ": 95\u00a0% confidence interval" : "");
}

/* The distance between ticks: 1, 2 or 5 times a power of ten, so that about `steps` of them cover `range`. */
static double step_of(double range, double steps)
{
    double power = pow(10, floor(log10(range / steps))), factor = range / steps / power;
    return power * (factor < 1.5 ? 1 : factor < 3.5 ? 2 : factor < 7.5 ? 5 : 10);
}

void plot_scale_axis(PlotSheet *sheet, char axis, const PlotScale *scale, double least, double most, bool may_be_log)
{
    double low = 0, high = 100, step = 20;
    bool is_share = scale->is_share && least >= 0 && most <= 100.001;
    if (!is_share && may_be_log && least > 0 && most > 20 * least) {
        plot_sheet_axis(sheet, axis, pow(10, floor(log10(least))), pow(10, ceil(log10(most))), 0);
        return;
    }
    if (!is_share) {
        low = fmin(least, 0), high = fmax(most, 0), step = step_of(high > low ? high - low : 1, 5);
        if (scale->scale.whole) step = fmax(step, 1);
        low = floor(low / step) * step;
        high = ceil(high / step) * step;
        if (!(high > low)) high = low + step;
    }
    if (axis == 'x') plot_sheet_x(sheet, low, high, !is_share && scale->scale.whole);
    else plot_sheet_axis(sheet, axis, low, high, step);
}
