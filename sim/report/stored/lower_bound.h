/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells whether the end of a run has cut off a time, so that its value is only a lower bound. */
#pragma once
#include "report/stored/row_pair.h"

/* Returns a metric of one run, or its mean over several runs; NaN if it has no value. */
typedef double MetricLookup(const void *runs, const char *metric);

typedef struct {
    const Samples *samples;
    RowId row;
    uint32_t replication;
} RunOfRow;

MetricLookup metric_in_result;     /* for one RunResult */
MetricLookup metric_in_stored_run; /* for one RunOfRow */

/* True for a time per call or message that kept growing in most runs. */
bool time_is_growing(const char *metric, MetricLookup *value_of, const void *runs);

/* True for a time that counts only the nodes that were reached, if those still waiting would raise it. */
bool time_omits_receivers(const char *metric, MetricLookup *value_of, const void *runs);

/* True for the length of a gap or outage that had not ended in some run. */
bool time_is_unended(const char *metric, MetricLookup *value_of, const void *runs);

/* True if the metric has METRIC_UNENDED, and a period had not ended in some run.  The value may leave that period out. */
bool time_lacks_end(const char *metric, MetricLookup *value_of, const void *runs);
