/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Threats to the validity of a mean that its confidence interval does not show: rare failures that the runs have not
 * sampled, and runs that end too early (docs/statistics.md). */
#pragma once
#include "report/interval/delivery_interval.h"
#include "report/stored/samples.h"

typedef struct Validity {
    Exposure exposure;         /* without `receivers`; use samples_exposure() */
    Exposure with_late;        /* the same for the shares that count late copies */
    double runs_needed;        /* the replications to use if rare failures could change the result noticeably; else 0 */
    bool has_drawn_victims;    /* as in RunSet */
    bool ended_early;          /* a run ended while publications were in flight */
    bool lacks_rounds;         /* a run ended while nodes repeated publications */
    bool restart_cuts_cost;    /* a restart closed the cost window of a run while they did */
    bool load_unchecked;       /* the stream was too short for a check of the load */
    bool load_exceeds_briefly; /* but while it lasted, most runs needed more capacity than they had */
    bool starts_with_crash;    /* most runs have the remark REMARK_START, */
    bool starts_unformed;      /* REMARK_FORMING, */
    bool repairs_too_late;     /* or REMARK_LATE_REPAIR */

    /* What conclusions ask of the runs (report/judge/more_runs.h). */
    bool is_relied_on;     /* one rests on this row, */
    bool is_doubted;       /* more runs could prove it, */
    double runs_for_proof; /* so many; 0 if that is not known */
} Validity;

/* The validity of a variant at a sweep point; it belongs to `samples`. */
const Validity *validity_of(const Samples *samples, RowId row);

/* True if the protocol recovers what an outage costs, and the runs have needed that several times. */
bool validity_shows_recovery(const Samples *samples, RowId row);

/* A rare run can be many times as slow as the others, by a factor that they do not show.  So the interval of a time
 * cannot allow for it.  Returns the replications that an upper limit on a time then needs; 0 if the runs are enough. */
double validity_runs_for_time(const Samples *samples, RowId row, const char *metric, double limit);

/* True if the runs have sampled too few random crashes to show their cost. */
bool validity_lacks_crashes(const Samples *samples, RowId row);
