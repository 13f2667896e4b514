/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Latencies between many places of which only few pairs were measured.  No matrix is stored: the latencies from a place
 * are computed when they are first needed.
 *
 * A pair without a value takes its shortest path of two hops; if there is none, its shortest path. */
#pragma once
#include "dataset/latencies.h"

typedef struct Detours Detours;

/* `latencies` must have `pairs`; its notes say what is estimated.  With `reverse`, a value is first used for the other
 * direction, if that has none.  Returns NULL and sets *error (SIM_ERROR_TOPOLOGY) if a pair has no path. */
Detours *detours_new(Latencies *latencies, bool reverse, GError **error);
void detours_free(Detours *detours);

/* Returns the latency in the unit of the file.  From a place to itself it is NaN, unless the file has this pair.
 * Several threads may call this function at once. */
double detours_latency(Detours *detours, uint32_t from, uint32_t to);

double detours_least(const Detours *detours); /* the lowest latency between two different places */
double detours_bound(const Detours *detours); /* no latency is higher */
