/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/histograms.h"

#include "scenario/own/time_metrics.h"

void histogram_store(RunResult *result, const char *name, const char *part, const Histogram *values)
{
    if (!values->count)
        return;

    g_autofree char *full = part ? g_strconcat(name, "[", part, "]", NULL) : NULL;
    HistogramRow row = { .name = result_text(result, full ? full : name) };
    for (uint32_t position = 0; histogram_next(values, &position, &row.low, &row.high, &row.count);)
        g_array_append_val(result->histograms, row);
}

/* Removes the rows that no percentile needs. */
static void keep_times(GArray *histograms)
{
    guint kept = 0;
    bool has_times = false;
    const char *name = NULL;
    for (guint i = 0; i < histograms->len; i++) {
        HistogramRow row = g_array_index(histograms, HistogramRow, i);
        if (row.name != name)
            has_times = histogram_has_times(row.name);
        name = row.name;

        if (has_times)
            g_array_index(histograms, HistogramRow, kept++) = row;
    }
    g_array_set_size(histograms, kept);
}

void result_keep_summary(RunResult *result, const GArray *also)
{
    for (const ResultTable *table = result_tables; table->name; table++) {
        GArray *rows = result_array(result, table);
        bool decides_marks = rows == result->remarks || rows == result->facts;
        if (rows == result->histograms)
            keep_times(rows);
        else if (rows != result->metrics && rows != also && !decides_marks)
            g_array_set_size(rows, 0);
    }
}
