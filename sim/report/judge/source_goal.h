/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A stream that dies meets no goal on its deliveries.  Ratios and latencies leave out the skipped publications, so each
 * run must also have a source for the share of the publications that the goal asks for. */
#pragma once
#include "report/stored/row_pair.h"
#include "scenario/plan.h"

/* Returns the name of source_up_ratio for the workload that the goal is about, or else for all.  It is never freed. */
const char *goal_source_metric(const Expect *goal);

/* True if a run with this value of that metric refutes the goal; false for NaN. */
bool goal_lacks_source(const Expect *goal, double source_up);

/* The lowest value of that metric in the runs of a row; NaN if they have none. */
double goal_source_up(const Expect *goal, const Samples *samples, RowId row);

/* Returns a text such as "no source was up for 65 % of the publications".  Free it. */
char *goal_source_text(const Expect *goal, const Samples *samples, RowId row);
