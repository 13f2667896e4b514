/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Threats to the validity of a mean that its confidence interval does not show: rare failures that the runs have not
 * sampled, and runs that end too early (docs/statistics.md). */
#pragma once
#include "report/interval/delivery_interval.h"
#include "report/stored/samples.h"

/* The replications that would sample the rare failures; 0 if those of the delivery ratio `reached` are enough. */
double risks_runs_needed(const Risks *risks, const Estimate *reached);

/* By how much the rare failures lower the mean delivery ratio. */
double risks_possible_loss(const Risks *risks, const Estimate *reached);

typedef struct Doubt {
    Exposure exposure;         /* without `receivers`; use samples_exposure() */
    double runs_needed;        /* the replications to use if rare failures could change the result noticeably; else 0 */
    bool ended_early;          /* a run ended while publications were in flight */
    bool lacks_rounds;         /* a run ended while nodes repeated publications */
    bool restart_cuts_cost;    /* a restart closed the cost window of a run while they did */
    bool load_unchecked;       /* the stream was too short for a check of the load */
    bool load_exceeds_briefly; /* but while it lasted, most runs needed more capacity than they had */
    bool starts_with_crash;    /* most runs have the remark REMARK_START, */
    bool starts_unformed;      /* REMARK_FORMING, */
    bool repairs_too_late;     /* or REMARK_LATE_REPAIR */
} Validity;

/* The validity of a variant at a sweep point; it belongs to `samples`. */
const Validity *validity_of(const Samples *samples, guint variant, guint point);

/* The maximum of `runs_needed` over all variants and sweep points. */
double validity_runs_needed(const Samples *samples);

/* False if no row has a failure, so that only lost messages can make the runs too few. */
bool validity_has_failures(const Samples *samples);

/* True if the runs have sampled too few random crashes to show their cost. */
bool validity_lacks_crashes(const Samples *samples, guint variant, guint point);

/* True for the length of a gap or outage that had not ended in some run, and for a mean interruption that still grows. */
bool validity_is_unended(const Samples *samples, guint variant, guint point, const char *metric);

/* Returns the number of runs with time_lacks_end(). */
guint validity_unended_runs(const Samples *samples, guint variant, guint point, const char *metric);

/* True for a cost per delivery that lacks the last rounds of some run. */
bool validity_cuts_cost(const Samples *samples, guint variant, guint point, const char *metric);

/* Sets `few_runs` and `cut` in the mean of a metric. */
void doubt_mark(const Samples *samples, guint variant, guint point, guint metric, Estimate *mean);

/* True for a time per call or message that a longer stream would raise. */
bool validity_has_backlog(const Samples *samples, guint variant, guint point, const char *metric);
