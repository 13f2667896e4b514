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

void histograms_keep_times(GArray *histograms)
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
