/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Compares the speed of rows that miss deliveries, by the share of the expected deliveries that arrive within a time.
 *
 * A miss is never in time, so missing the far receivers gains nothing.  Three tests at times of its own decide whether a
 * pair of rows differs, so that a third row cannot hide a difference.  If it does, the printed limits take part in the
 * verdict. */
#pragma once
#include "report/judge/baseline.h"
#include "report/judge/decision.h"

typedef struct {
    RowPair rows;
    Decision decision; /* none for a row of the baseline */
    bool is_exact;     /* nothing random affects the verdict */
    bool lacks_baseline;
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

/* The mean over the runs.  NaN if the row has no delivery ratio. */
double in_time_share(const InTime *in_time, RowId row, SimTime limit);
