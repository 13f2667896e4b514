/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What chance can do to a run (docs/details/statistics.md).  It is judged from the effective values of the keys and
 * from stored results, so it also applies to the runs of earlier releases. */
#pragma once
#include "report/interval/delivery_interval.h"
#include "report/stored/lower_bound.h"

typedef struct Ini Ini; /* scenario/ini.h */

/* What the runs of a setting have shown. */
typedef struct {
    guint count;
    guint harmed, unharmed; /* those in which a failure has hit something, or nothing; old results have neither */
    bool sends_control;     /* so the protocol has a state, which one loss can change for long */
    double longest_latency; /* in ns */
    double missed_while_up; /* deliveries per run, without those that a receiver's own crash has cost */
} RunEvidence;

/* Returns the evidence in the means of some runs.  The caller sets the numbers of runs. */
RunEvidence evidence_of_means(MetricLookup *mean_of, const void *runs);

/* Returns the part of the exposure that follows from the merged sections of a scenario. */
Exposure exposure_of_setting(const Ini *setting, RunEvidence runs);
