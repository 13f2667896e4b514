/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A command asks for more runs at most once, and for enough to remove all its doubts.  The request ends the first of these
 * notes that appears: on a rare outage, on a goal without a proof, on a wide interval or too few pairs. */
#pragma once
#include "report/stored/samples.h"

/* Notes that a row meets a goal.  `lacks_runs`: a note doubts that, and `runs` could prove it; 0 if that is not known. */
void more_runs_ask(Samples *samples, RowId row, bool lacks_runs, double runs);

/* True if the runs of a row can miss a rare outage, and that could change a conclusion: the row leads, meets a goal, or
 * is of the only variant. */
bool outage_matters(const Samples *samples, RowId row);

/* The runs that these rows need; 0 if there are none, and so no note on a rare outage. */
double outage_runs_needed(const Samples *samples);

bool goals_lack_runs(const Samples *samples);

/* Returns "use --replications auto" if that would add runs.  Otherwise the text has the largest number that a doubt
 * needs; `needed` is that of the caller's own, or 0.  Free it. */
char *more_runs_request(const Samples *samples, double needed);

/* The same for ResultNotice.advice. */
char *more_runs_advice(const Samples *samples, double needed);
