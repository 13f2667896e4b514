/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A sum of floating-point numbers without rounding.  It does not depend on the order of the numbers, so threads can
 * add their parts in any order.
 *
 * Source: the long accumulator of U. Kulisch, with room for the carries in each digit. */
#pragma once
#include <stdint.h>

enum { SUM_DIGIT_BITS = 32, SUM_DIGITS = 64 };

/* All zero: the sum is 0.  Digit i counts units of 2^(32 i - 1075).  There is room for 2^43 numbers. */
typedef struct {
    __int128 digits[SUM_DIGITS];
} ExactSum;

void exact_sum_add(ExactSum *sum, double value); /* `value` must be finite */
void exact_sum_merge(ExactSum *into, const ExactSum *from);
long double exact_sum_value(const ExactSum *sum);
