/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a total and its parts as stacked bars, such as the bytes of first copies, duplicates and control messages. */
#include <math.h>

#include "core/compare.h"
#include "core/each.h"
#include "figure/view/rows.h"
#include "report/outside_window.h"
#include "report/stored/late_copies.h"

#define NEARLY_COMPLETE 0.99 /* a higher delivery ratio does not shorten a bar visibly */

enum { HEADERS = METRIC_PARTS - 1 };

/* For each of the runs, the numerator of a metric, or its value if it is no ratio; NaN if the run does not have it.  It
 * counts late copies, and leaves out the amount in `outside`, which may be NULL.  Free the array. */
static double *amounts_of(const Samples *samples, RowId row, const GArray *runs, const OutsideWindow *outside,
                          const char *name)
{
    g_autoptr(GArray) own = samples_runs(samples, row, ratio_with_late(samples, name));
    double *amounts = g_new(double, runs->len + 1);
    for (guint i = 0, at; i < runs->len; i++) {
        uint32_t replication = g_array_index(runs, Sample, i).replication;
        amounts[i] = NAN;
        if (!g_array_binary_search(own, &replication, compare_u32, &at))
            continue;

        const Sample *found = &g_array_index(own, Sample, at);
        double amount = isnan(found->numerator) ? found->value : found->numerator;
        amounts[i] = amount - outside_window_amount(outside, replication, name);
    }
    return amounts;
}

/* Returns the total, and sets its parts.  A total per delivery is pooled; any other is the mean of the runs. */
static Estimate total_of(const Samples *samples, const PlotCell *cell, const MetricParts *total, double *parts)
{
    g_autoptr(GArray) runs = samples_runs(samples, cell->row, total->metric);
    g_autoptr(OutsideWindow) outside = total->is_cost ? outside_window_read(samples, cell->row) : NULL;
    g_autoptr(GPtrArray) lists = g_ptr_array_new_with_free_func(g_free);
    for (int k = 0; k < METRIC_PARTS; k++)
        g_ptr_array_add(lists, amounts_of(samples, cell->row, runs, outside, total->parts[k].upto));

    double **ends = (double **)lists->pdata, *all = ends[HEADERS], sum = 0;
    for (guint i = 0; i < runs->len; i++) {
        double end = all[i] = fmax(all[i], ends[HEADERS - 1][i]);
        sum += end;
        for (int k = HEADERS; k >= 0; k--) {
            double start = k ? fmin(ends[k - 1][i], end) : 0;
            parts[k] += end - start;
            end = start;
        }
    }

    g_autofree double *divisors = total->per ? amounts_of(samples, cell->row, runs, outside, total->per) : NULL;
    Estimate estimate = divisors ? statistics_ratio(all, divisors, runs->len, SAMPLES_CONFIDENCE)
                                 : plot_cell_judge(samples, cell, total->metric).estimate;
    for (int k = 0; k < METRIC_PARTS && sum > 0; k++)
        parts[k] *= estimate.value / sum;
    return estimate;
}

static bool has_parts(const Samples *samples, const MetricParts *total)
{
    for (int k = 0; k < HEADERS; k++)
        if (samples_find(samples->metrics, total->parts[k].upto) < 0)
            return false;
    return true;
}

/* Names the row with the lowest delivery ratio, because missing deliveries make its bar look cheap. */
static void explain_lowest_ratio(const Rows *rows)
{
    const char *ratio = ratio_with_late(rows->samples, "delivery_ratio");
    const PlotCell *worst = NULL;
    double least = NEARLY_COMPLETE;
    FOR_ITEMS (const PlotCell, cell, rows->roles->cells) {
        double reached = samples_named(rows->samples, cell->row, ratio).value;
        if (reached < least) {
            least = reached;
            worst = cell;
        }
    }
    if (!worst || rows->roles->cells->len < 2)
        return;

    g_autofree char *name = plot_picture_name(rows->roles, worst), *label = measure_label(ratio);
    const char *share = view_quantity("delivery_ratio", &(Estimate){ .value = least });
    plot_sheet_caveat(rows->sheet, "The %s is lowest for %s: %s.", label, name, share);
}

PlotSheet *rows_of_parts(Rows *rows)
{
    Samples *samples = rows->samples;
    const MetricParts *total = rows->roles->subject || rows->roles->has_sets ? NULL : metric_parts(rows->ask->y);
    if (!total || !has_parts(samples, total))
        return NULL;

    guint count = rows->roles->cells->len;
    g_autoptr(GArray) means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    g_autofree double *parts = g_new0(double, (size_t)count *METRIC_PARTS);
    for (guint i = 0; i < count; i++) {
        Estimate mean = total_of(samples, plot_cell(rows->roles, i), total, &parts[(size_t)i * METRIC_PARTS]);
        g_array_append_val(means, mean);
    }

    rows_set_axis(rows, means);
    PlotAxis *axis = &rows->frame.axis;
    if (total->label)
        axis_rename(axis, total->label);

    double widest = 0;
    bool has_headers = false;
    for (guint i = 0; i < count; i++) {
        Estimate mean = g_array_index(means, Estimate, i);
        FrameRow row = rows_start(rows, i);
        row.value = mean.value * axis->scale.factor;
        row.low = row.high = NAN;
        for (int k = 0; k < METRIC_PARTS; k++)
            row.parts[k] = parts[i * METRIC_PARTS + k] * axis->scale.factor;

        has_headers |= row.parts[HEADERS] > 0;
        widest = fmax(widest, fmax(mean.value - mean.low, mean.high - mean.value) / mean.value);
        row.words = rows_keep(rows, view_number(&mean, axis->scale));
        rows_add(rows, row);
    }

    for (int k = 0; k < HEADERS + has_headers; k++)
        rows->frame.parts[k] = total->parts[k].name;
    rows->frame.heads[1] = "total";

    marks_add(rows->frame.guides, samples, rows->ask, total->per ? "" : total->metric, axis, true, &rows->extent);
    axis_fit(axis, &rows->extent, false, rows->sheet, samples);

    view_describe(rows->sheet, axis->noun, NULL, rows->roles, NULL);
    plot_sheet_explain(rows->sheet, "%s", total->about);
    if (has_headers)
        plot_sheet_explain(rows->sheet, "The headers are the 80\u00a0B per segment that connections add.");
    explain_lowest_ratio(rows);
    view_caveat(rows->sheet, rows->roles, total->metric);
    view_statistics(rows->sheet, view_runs(rows->roles, total->metric), NULL);
    if (widest > 0 && !cells_show_ranges(samples))
        g_string_append_printf(rows->sheet->statistics,
                               " The 95\u00a0%% confidence intervals of the totals lie within "
                               "%.0f\u00a0%% of their means.",
                               ceil(100 * widest));
    return rows_end(rows);
}
