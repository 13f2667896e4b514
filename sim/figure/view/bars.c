/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a total and its parts as stacked bars, such as the bytes of first copies, duplicates and control messages. */
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "figure/view/rows.h"
#include "report/outside_window.h"
#include "report/traffic.h"

#define NEARLY_COMPLETE 0.99 /* a higher delivery ratio does not shorten a bar visibly */

/* The numerator of a metric in one run, or its value if it is no ratio; NaN if the run does not have it.  It leaves out
 * the amount in `outside`, which may be NULL. */
static double amount_of(const Samples *samples, const PlotCell *cell, const OutsideWindow *outside, const char *name,
                        uint32_t replication)
{
    guint count;
    const Sample *list = samples_of_named(samples, cell->row, name, &count);
    const Sample *found = count ? bsearch(&replication, list, count, sizeof *list, compare_u32) : NULL;
    if (!found)
        return NAN;
    double amount = isnan(found->numerator) ? found->value : found->numerator;
    return amount - outside_window_amount(outside, replication, name);
}

/* Returns the total, and sets its parts.  A total per delivery is pooled; any other is the mean of the runs. */
static Estimate total_of(const Samples *samples, const PlotCell *cell, const MetricParts *total, double *parts)
{
    guint count, known = 0;
    const Sample *runs = samples_of_named(samples, cell->row, total->metric, &count);
    g_autofree double *amounts = g_new(double, count + 1);
    g_autofree double *divisors = g_new(double, count + 1);
    g_autoptr(OutsideWindow) outside = total->is_cost ? outside_window_read(samples, cell->row) : NULL;
    double sum = 0;

    for (const Sample *run = runs; runs && run < runs + count; run++) {
        double all = amount_of(samples, cell, outside, total->parts[METRIC_PARTS - 1].upto, run->replication),
               end = all;
        double divisor = total->per ? amount_of(samples, cell, outside, total->per, run->replication) : 1;
        if (!(divisor > 0) || !isfinite(all))
            continue;

        amounts[known] = all;
        divisors[known++] = divisor;
        sum += all;
        for (int k = METRIC_PARTS - 1; k >= 0; k--) {
            double start =
                k ? fmin(amount_of(samples, cell, outside, total->parts[k - 1].upto, run->replication), end) : 0;
            parts[k] += end - start;
            end = start;
        }
    }

    Estimate estimate = total->per ? statistics_ratio(amounts, divisors, known, SAMPLES_CONFIDENCE)
                                   : plot_cell_judge(samples, cell, total->metric).estimate;
    for (int k = 0; k < METRIC_PARTS && sum > 0; k++)
        parts[k] *= estimate.value / sum;
    return estimate;
}

static bool has_parts(const Samples *samples, const MetricParts *total)
{
    for (int k = 0; k < METRIC_PARTS; k++)
        if (samples_find(samples->metrics, total->parts[k].upto) < 0)
            return false;
    return true;
}

/* Names the row with the lowest delivery ratio, because missing deliveries make its bar look cheap. */
static void explain_lowest_ratio(const Rows *rows)
{
    const PlotCell *worst = NULL;
    double least = NEARLY_COMPLETE;
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        double reached = samples_named(rows->samples, cell->row, "delivery_ratio").value;
        if (reached < least) {
            least = reached;
            worst = cell;
        }
    }
    if (!worst || rows->roles->cells->len < 2)
        return;

    g_autofree char *name = plot_picture_name(rows->roles, worst);
    const char *share = view_quantity("delivery_ratio", &(Estimate){ .value = least });
    plot_sheet_caveat(rows->sheet, "The delivery ratio is lowest for %s: %s.", name, share);
}

/* The results do not say to which part the overhead of a segment belongs. */
static void explain_segments(const Rows *rows, const MetricParts *total)
{
    if (!g_str_equal(total->parts[METRIC_PARTS - 1].upto, "bytes"))
        return;

    bool has_segments = false;
    for (guint i = 0; i < rows->roles->cells->len && !has_segments; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        has_segments = traffic_segment_bytes(rows->samples, cell->row) > 0;
    }
    if (!has_segments)
        return;

    const char *treatment = g_str_equal(total->metric, "bytes")
                                ? "the bars leave them out, unlike the bytes sent per byte delivered"
                                : "they are divided among the parts in proportion to their sizes";
    plot_sheet_explain(rows->sheet, "Connections add 80\u00a0B per segment; %s.", treatment);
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
    for (guint i = 0; i < count; i++) {
        Estimate mean = g_array_index(means, Estimate, i);
        FrameRow row = rows_start(rows, i);
        row.value = mean.value * axis->scale.factor;
        row.low = row.high = NAN;
        for (int k = 0; k < METRIC_PARTS; k++)
            row.parts[k] = parts[i * METRIC_PARTS + k] * axis->scale.factor;

        widest = fmax(widest, fmax(mean.value - mean.low, mean.high - mean.value) / mean.value);
        row.words = rows_keep(rows, view_number(&mean, axis->scale));
        rows_add(rows, row);
    }

    for (int k = 0; k < METRIC_PARTS; k++)
        rows->frame.parts[k] = total->parts[k].name;
    rows->frame.heads[1] = "total";

    marks_add(rows->frame.guides, samples, rows->ask, total->per ? "" : total->metric, axis, true);
    marks_extend(rows->frame.guides, axis, true, &rows->extent);
    axis_fit(axis, &rows->extent, false, rows->sheet, samples);

    view_describe(rows->sheet, axis->noun, NULL, rows->roles, NULL);
    plot_sheet_explain(rows->sheet, "%s", total->about);
    explain_segments(rows, total);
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
