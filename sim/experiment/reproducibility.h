/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks that this version computes the same results as the version that wrote the stored runs. */
#pragma once
#include "experiment/workers/pool.h"
#include "experiment/store.h"
#include "experiment/supplement.h"

/* A job with this bit repeats the run whose id is in the other bits. */
#define JOB_REPEAT ((uint64_t)1 << 62)

/* Repeats all stored runs, beginning with one of each variant and point, and compares the metrics that both versions
 * record.  `pool` provides the workers and work().  At the first difference, returns false and sets *error
 * (SIM_ERROR_RESULT).  Stores nothing, but gives the repeated runs to `supplement`. */
bool agreement_check(Store *store, const Plan *plan, const Pool *pool, Supplement *supplement, GError **error);
