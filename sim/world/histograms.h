/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the table `histogram`. */
#pragma once
#include "core/histogram.h"
#include "world/result.h"

/* Stores the values as `name`, or as "name[part]" if `part` is not NULL. */
static inline void histogram_store(RunResult *result, const char *name, const char *part, const Histogram *values)
{
    if (!values->count)
        return;

    g_autofree char *full = part ? g_strconcat(name, "[", part, "]", NULL) : NULL;
    HistogramRow row = { .name = result_text(result, full ? full : name) };
    for (uint32_t position = 0; histogram_next(values, &position, &row.low, &row.high, &row.count);)
        g_array_append_val(result->histograms, row);
}
