/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Functions for qsort() and g_array_sort() that sort numbers and strings in ascending order. */
#pragma once
#include <stdint.h>
#include <string.h>

/* -1, 0 or 1 as the number x is below, equal to or above y.  For several keys, write COMPARE(…) ?: COMPARE(…): a later
 * key then decides only if the earlier ones are equal. */
#define COMPARE(x, y) (((x) > (y)) - ((x) < (y)))

static inline int compare_u32(const void *a, const void *b)
{
    return COMPARE(*(const uint32_t *)a, *(const uint32_t *)b);
}

static inline int compare_u64(const void *a, const void *b)
{
    return COMPARE(*(const uint64_t *)a, *(const uint64_t *)b);
}

static inline int compare_doubles(const void *a, const void *b)
{
    return COMPARE(*(const double *)a, *(const double *)b);
}

static inline int compare_strings(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}
