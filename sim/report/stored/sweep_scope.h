/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says which swept keys concern which rows.  A row is a variant at a sweep point.
 *
 * A row ignores a key that its settings lack, as a tree lacks `degree`.  It also ignores a key that applies only under
 * a condition, if all values of that key gave it the same runs.  A key that no row would have concerns all rows. */
#pragma once
#include "report/stored/sweep.h"

bool sweep_concerns_row(const Samples *samples, RowId row, guint key);

/* True if the key concerns the variant at some sweep point. */
bool sweep_concerns_variant(const Samples *samples, guint variant, guint key);

/* Returns the first sweep point at which the variant has the same runs, because it ignores the keys that differ.  That
 * is `point` itself unless the row repeats another. */
guint sweep_original(const Samples *samples, RowId row);

/* Returns the key whose values are the cases; NULL if the results have none. */
const SweepKey *sweep_cases(const Samples *samples);

/* Returns the number of the case at a sweep point; 0 if the results have no cases. */
guint sweep_case(const Samples *samples, guint point);

/* What tables and figures write in place of the value of an ignored key. */
#define SWEEP_ANY_VALUE "any"
