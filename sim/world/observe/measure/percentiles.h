/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Percentiles of finite numbers.  They are exact for up to PERCENTILES_EXACT_MOST numbers.  More are counted in
 * buckets that are narrower than 1 % of their values, so the memory is limited.  The order of the numbers never changes
 * a result. */
#pragma once
#include <glib.h>
#include <stdint.h>

enum { PERCENTILES_EXACT_MOST = 1000000 };

/* All zero: no numbers. */
typedef struct {
    uint64_t count;
    uint64_t sorted;             /* the value of `count` when `keys` were last sorted */
    GArray *keys;                /* the numbers, as uint64_t with the same order; NULL if they are in buckets */
    struct RankBucket **octaves; /* for each sign and exponent: its buckets, or NULL */
} Percentiles;

void percentiles_add(Percentiles *all, double value);
void percentiles_merge(Percentiles *into, const Percentiles *from);
void percentiles_clear(Percentiles *all);

/* Calls `visit` for each different number, or for each bucket with its mean, in ascending order. */
void percentiles_visit(Percentiles *all, void (*visit)(void *data, double value, uint64_t count), void *data);

/* For each of `count` shares, computes the value at position ceil(share × number of values) in ascending order.  There
 * must be at least one value. */
void percentiles_find(Percentiles *all, const double *shares, double *values, size_t count);
