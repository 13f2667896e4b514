/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the table `histogram`. */
#pragma once
#include "core/histogram.h"
#include "world/result.h"

/* Stores the values as `name`, or as "name[part]" if `part` is not NULL. */
void histogram_store(RunResult *result, const char *name, const char *part, const Histogram *values);

/* Removes the rows (HistogramRow) that no percentile needs. */
void histograms_keep_times(GArray *histograms);
