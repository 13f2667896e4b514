/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Replaces a panel whose curves would be one flat line by a sentence. */
#include "figure/summary/chart.h"
#include "report/format/layout.h"
#include "report/summary/cell_text.h"

#define ROUNDING_ERROR 1e-9 /* relative */

/* True if all runs of all cells have the same value, and none has a mark. */
static bool is_flat(const SummaryChart *chart, const char *metric)
{
    Extent values = EXTENT_EMPTY;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        Estimate mean = plot_cell_judge(chart->samples, cell, metric).estimate;
        if (!isfinite(mean.value) || mean.cut || view_why_partial(chart->samples, cell, metric))
            return false;

        extent_add(&values, mean.least);
        extent_add(&values, mean.most);
    }
    return values.most - values.least <= ROUNDING_ERROR * fabs(values.most);
}

/* Returns a text such as "delivery ratio (100.0 %)".  Free it. */
static char *name_with_value(const SummaryChart *chart, const char *metric)
{
    Estimate mean = plot_cell_judge(chart->samples, plot_cell(chart->roles, 0), metric).estimate;
    PlotAxis axis = view_metric_axis(chart->samples, chart->ask, metric, fabs(mean.value), &(AxisWish){ 0 });
    Scale scale = cell_scale(chart->samples, metric);

    g_autofree char *number = view_number(&mean, scale);
    g_autofree char *value = value_with_unit(number, scale);
    return g_strdup_printf("%s (%s)", axis.noun, value);
}

void summary_omit_flat(const SummaryChart *chart, GPtrArray *metrics, guint kept)
{
    g_autoptr(GPtrArray) flat = g_ptr_array_new();
    for (guint i = 0; i < metrics->len; i++)
        if (is_flat(chart, metrics->pdata[i]))
            g_ptr_array_add(flat, metrics->pdata[i]);
    if (flat->len == metrics->len)
        return;

    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < flat->len; i++) {
        guint place;
        if (g_ptr_array_find(metrics, flat->pdata[i], &place) && place < kept)
            continue;

        g_ptr_array_add(names, name_with_value(chart, flat->pdata[i]));
        g_ptr_array_remove(metrics, flat->pdata[i]);
    }
    if (!names->len)
        return;

    g_autofree char *list = layout_list(names);
    plot_sheet_remark(chart->sheet, "The same in all runs shown: %s.", list);
}
