/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The baseline of a comparison: a variant, or a value of a swept key if there is only one variant. */
#pragma once
#include "report/stored/row_pair.h"

typedef struct {
    guint variant;
    bool is_swept; /* the baseline is the value that `key` has at `point` */
    guint key, point;
} Baseline;

/* Finds the variant or value with this name, or the first if `name` is NULL.  Fails with SIM_ERROR_RESULT if there is
 * nothing to compare. */
bool baseline_find(const Samples *samples, const char *name, Baseline *baseline, GError **error);

typedef struct {
    RowPair rows;
    guint original; /* the first sweep point at which this variant is compared by the same runs */
    bool is_test;   /* false for a row of the baseline, and for a repetition */
} Pairing;

/* Pairs each row with a row of the baseline.  The index is variant × number of points + point.  Free the array. */
Pairing *baseline_pairings(const Samples *samples, Baseline baseline);

static inline bool row_pair_is_one_row(RowPair rows)
{
    return rows.other.variant == rows.base.variant && rows.other.point == rows.base.point;
}
