/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two rows whose runs are subtracted replication by replication.  A row is a variant at a sweep point. */
#pragma once
#include "report/stored/samples.h"

typedef struct {
    RowId other, base;
} RowPair;

/* Returns the index of `base` for the same workload, group or set as `metric`, or else for the whole run; or -1. */
int samples_find_for_part(const Samples *samples, const char *base, const char *metric);

/* The rows may be at different sweep points. */
Difference row_pair_difference(const Samples *samples, DifferenceKind kind, RowPair rows, guint metric);

/* Subtracts any values (Sample) of the runs of two rows in that way.  Removes the runs that it does not use. */
Paired row_pair_subtract(const Samples *samples, RowPair rows, const char *metric, GArray *runs, GArray *base,
                         bool pooled);
