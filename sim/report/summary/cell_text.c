/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/cell_text.h"

#include <math.h>
#include <string.h>

#include "core/metric_text.h"
#include "registry.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/work.h"
#include "scenario/own/time_metrics.h"
#include "scenario/rare_counts.h"

/* ---- units ---- */

/* Columns that stand under one heading share the unit of one metric, which this returns. */
static const char *unit_leader(const Samples *samples, const char *metric)
{
    static const char *const latencies[] = { "latency_p50_ms", "latency_p99_ms", "latency_max_ms", NULL };
    g_autofree char *base = measure_base(metric);
    if (g_strv_contains(latencies, base) && headline_has(samples, "latency_p99_ms"))
        return "latency_p99_ms";
    if (g_str_equal(base, HEADLINE_LATENCY) && headline_has(samples, HEADLINE_LATENCY))
        return HEADLINE_LATENCY;
    return g_str_equal(metric, "first_delivery_max_ms") ? "first_delivery_mean_ms" : metric;
}

typedef struct {
    Range sizes; /* of those above 0 */
    bool has_fraction;
} Extent;

static void extent_include(Extent *extent, const Samples *samples, const char *metric)
{
    FOR_ROWS (row, samples) {
        double size = fabs(cell_judge(samples, row, metric).estimate.value);
        if (size == 0 || !isfinite(size))
            continue;

        range_add(&extent->sizes, size);
        extent->has_fraction |= size != round(size);
    }
}

/* Counts keep the unit of summary.csv.  Times get the unit of the figures, and sizes a prefix that suits them. */
Scale cell_scale(const Samples *samples, const char *metric)
{
    const char *leader = unit_leader(samples, metric);
    g_autofree char *total = measure_base(leader);
    Scale scale = measure_scale(metric, 0);

    /* The sections share the unit of their total, because they can be the rows of one column. */
    Extent extent = { RANGE_EMPTY, false };
    if (*scale.unit && samples_find(samples->metrics, total) >= 0)
        extent_include(&extent, samples, total);
    if (isnan(extent.sizes.max))
        extent_include(&extent, samples, leader);

    if (*scale.unit)
        return measure_scale(metric, measure_typical(leader, extent.sizes.min, extent.sizes.max));

    /* Counts that add up keep a decimal, so that the printed ones do too. */
    bool is_summand = metric_text(measure_find(metric), METRIC_PART_OF) != NULL;
    scale.whole = is_summand || (!extent.has_fraction && !measure_is_pooled(metric) && !g_str_equal(total, WORK_RATE));
    return scale;
}

/* ---- headings ---- */

/* All communication models have counters such as "dropped".  Returns the prefix that tells this one from those of the
 * other models in the results; NULL if it needs none. */
static const char *model_prefix(const Samples *samples, const char *metric)
{
    const MetricName *declared = measure_find(metric);
    const char *prefix = NULL;
    bool has_others = false;
    for (guint i = 0; declared && models[i]; i++) {
        if (!models[i]->books)
            continue;

        g_autofree char *name = g_strconcat(models[i]->books, "_", declared->name, NULL);
        if (strcmp(name, metric) == 0)
            prefix = models[i]->books;
        else
            has_others |= samples_find(samples->metrics, name) >= 0;
    }
    return has_others ? prefix : NULL;
}

char *cell_heading(const Samples *samples, const char *metric, Scale scale)
{
    g_autofree char *base = measure_base(metric);
    g_autofree char *total = rare_count_companion(metric);
    const char *model = model_prefix(samples, total ? total : metric);
    g_autofree char *object = model ? g_strdup(model) : measure_object(metric);
    g_autofree char *label = time_metric_find(metric) ? g_strdup(measure_find(metric)->label) : measure_label(base);
    const char *own_heading = work_heading(samples, metric);
    if (!own_heading)
        own_heading = metric_text(measure_find(metric), METRIC_HEADING);

    g_autoptr(GString) heading = g_string_new("");
    if (object)
        g_string_printf(heading, "%s: ", object);
    g_string_append(heading, account_words(samples, own_heading ? own_heading : label));
    if (*scale.unit)
        g_string_append_printf(heading, " (%s)", scale.unit);
    return table_clean(heading->str);
}

const char *cell_period(const Samples *samples, const char *metric)
{
    bool is_like_cost = measure_is_pooled(metric) || g_str_equal(metric, "late_ratio");
    return headline_covers_more(samples, metric) || (is_like_cost && headline_has_window(samples)) ? HEADLINE_STREAM
                                                                                                   : NULL;
}

const char *cell_interval_heading(const Samples *samples)
{
    return cells_show_ranges(samples) ? RANGE_HEADING : INTERVAL_HEADING;
}

/* ---- values ---- */

void table_explain_symbols(Table *table, guint marks)
{
    for (SummaryMark mark = 0; mark < MARK_COUNT; mark++) {
        const char *symbol = summary_symbols(marks & 1U << mark);
        if (*symbol)
            table_note(table, symbol, "%s", mark_meaning(mark));
    }
}

CellText cell_text(const Samples *samples, RowId row, const char *metric, Scale scale)
{
    JudgedCell cell = cell_as_shown(samples, row, metric);
    if (cell.marks & 1U << MARK_NO_VALUE)
        return value_missing(cell_why_empty(samples, row, metric));

    return value_cell(&cell.estimate, scale, summary_symbols(cell.marks & MARKS_STARRED));
}
