/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether a value is only a lower bound, and why.  Tables print such a value with `>`. */
#pragma once
#include "report/stored/samples.h"

/* If several reasons apply, the first counts. */
typedef enum {
    BOUND_NONE,
    BOUND_ROUNDS_LEFT, /* a cost lacks the last rounds of some run */
    BOUND_BACKLOG,     /* a time per call or message kept growing */
    BOUND_GROWING,     /* the mean interruption was still growing when the stream ended */
    BOUND_UNENDED,     /* a gap or outage had not ended in some run */
    BOUND_PENDING,     /* a delivery ratio or latency lacks the deliveries that were pending at the end of a run */
    BOUND_QUEUEING,    /* a latency kept growing under overload */
} Bound;

/* It reads only the runs, because the table of estimates takes `cut` from here. */
Bound row_bound(const Samples *samples, RowId row, const char *metric);

/* True if BOUND_QUEUEING applies, even if another reason comes first. */
bool latency_keeps_growing(const Samples *samples, RowId row, const char *metric);

#define ALL_RUNS UINT32_MAX

typedef struct {
    const Samples *samples;
    RowId row;
    uint32_t replication; /* or ALL_RUNS, for their mean */
} RunsOfRow;

/* True if the metric has METRIC_UNENDED, and a period had not ended in some run.  The value may leave that period out. */
bool time_lacks_end(const char *metric, RunsOfRow runs);
