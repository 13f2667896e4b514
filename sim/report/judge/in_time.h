/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares the speed of rows that miss deliveries, by the share of the expected deliveries that arrive within a time.
 *
 * A miss is never in time, so missing the far receivers gains nothing.  The limits only serve to show the shares.  A pair
 * of rows is tested at times of its own, so that a third row cannot hide a difference. */
#pragma once
#include "core/units.h"
#include "report/judge/baseline.h"

/* How a row compares with its baseline. */
typedef enum {
    IN_TIME_BASELINE,
    IN_TIME_NOT_COMPARABLE, /* no pair of runs has a delivery ratio */
    IN_TIME_NEITHER,        /* all pairs of runs are equal at the tested times */
    IN_TIME_UNCLEAR,
    IN_TIME_BETTER,
    IN_TIME_WORSE,
    IN_TIME_BETTER_THEN_WORSE,
    IN_TIME_WORSE_THEN_BETTER,
    IN_TIME_DEPENDS, /* the lead changes twice */
} InTimeVerdict;

typedef struct {
    RowPair rows;
    InTimeVerdict verdict;
    SimTime up_to; /* if the lead changes once: the first lead lasts at least so long; else SIM_NEVER */
    bool is_exact; /* nothing random affects the verdict */
} InTimeRow;

typedef struct {
    const Samples *samples;
    const char *ratio; /* the delivery ratio whose deliveries count */
    GArray *limits;    /* SimTime, ascending; empty if nothing was delivered */
    InTimeRow *rows;   /* the index is variant × number of points + point */
} InTime;

/* Returns NULL if the results have no delivery ratio, or lack the latencies. */
InTime *in_time_new(const Samples *samples, Baseline baseline);
void in_time_free(InTime *in_time);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(InTime, in_time_free)

/* The mean over the runs.  NaN beyond the row's deadline, or if the row has no delivery ratio. */
double in_time_share(const InTime *in_time, RowId row, SimTime limit);
