/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The least and the greatest of some numbers.  NaN does not count. */
#pragma once
#include <math.h>

typedef struct {
    double min, max;
} Range;

#define RANGE_EMPTY ((Range){ NAN, NAN })

static inline void range_add(Range *range, double value)
{
    range->min = fmin(range->min, value);
    range->max = fmax(range->max, value);
}
