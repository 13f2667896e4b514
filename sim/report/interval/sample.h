/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value of a metric in one run. */
#pragma once
#include <stdint.h>

typedef struct {
    uint32_t replication;                 /* must be the first member, because compare_u32() reads it */
    double value, numerator, denominator; /* numerator, denominator: NaN if the metric is not a ratio */
} Sample;
