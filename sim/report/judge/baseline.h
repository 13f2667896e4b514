/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The baseline of a comparison: a variant, or a value of a swept key if there is only one variant. */
#pragma once
#include "report/stored/sweep.h"

typedef struct {
    guint variant;
    bool is_swept; /* the baseline is the values that `key` and the keys zipped with it have at `point` */
    guint key, point;
} Baseline;

/* Finds the variant or value with this name, or the first if `name` is NULL.  Fails with SIM_ERROR_RESULT if there is
 * nothing to compare. */
bool baseline_find(const Samples *samples, const char *name, Baseline *baseline, GError **error);

/* True if a row differs from its baseline in this swept key.  It agrees with it in all others. */
static inline bool baseline_compares_key(const Samples *samples, Baseline baseline, guint key)
{
    return baseline.is_swept && sweep_together(samples, baseline.key, key);
}

typedef struct {
    RowPair rows;
    guint group;         /* the first sweep point that has the same values of the keys that are not compared */
    guint setting;       /* the first that has the same values of the compared keys */
    guint original;      /* the first sweep point at which this variant is compared by the same runs */
    bool is_test;        /* false for a row that is paired with itself, and for a repetition */
    bool lacks_baseline; /* the results do not have that point, so the row is paired with itself */
} Pairing;

/* Pairs each row with a row of the baseline.  The index is variant × number of points + point.  Free the array. */
Pairing *baseline_pairings(const Samples *samples, Baseline baseline);

static inline bool row_pair_is_one_row(RowPair rows)
{
    return rows.other.variant == rows.base.variant && rows.other.point == rows.base.point;
}
