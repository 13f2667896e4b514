/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the table `histogram`. */
#pragma once
#include "core/histogram.h"
#include "world/result.h"

/* Stores the values as `name`, or as "name[part]" if `part` is not NULL. */
void histogram_store(RunResult *result, const char *name, const char *part, const Histogram *values);

/* Empties all tables of a result but its metrics, remarks and facts, the histograms of percentiles, and `also`. */
void result_keep_summary(RunResult *result, const GArray *also);
