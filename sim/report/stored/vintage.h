/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the results of earlier releases lack.  It is decided once, when they are read. */
#pragma once
#include "report/stored/samples.h"

typedef enum {
    SINCE_DEGREES_OF_LIVING, /* the distribution of the degrees leaves out the nodes that are down */
    SINCE_INTERRUPTION,
    SINCE_SAMPLED_COUNTS, /* series of messages and bytes count all, not only those of a step's publications */
    SINCE_SKIPPED_MISSED, /* a publication whose source is down counts as missed */
    SINCE_WORK_DRAIN,     /* calls and messages may finish after `duration` */
    SINCE_CATCH_UP,       /* its metrics, with times from the restart */
    SINCE_CURVE,          /* of the windows, and the times of departures */
    SINCE_LATE_COPIES,    /* those after the deadline count in latencies, hops and costs */
    SINCE_THIS_RELEASE,
} Since;

/* Returns the value for Samples.lacks. */
guint vintage_read(sqlite3 *db);

static inline bool results_lack(const Samples *samples, Since feature)
{
    return samples->lacks >> feature & 1;
}
