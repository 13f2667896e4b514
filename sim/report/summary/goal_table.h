/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of goals, for `run`, `compare`, `plot` and the report.  It has a row for each variant:
 *
 *     Goals, each with the value of its worst case
 *       budget  inter-site traffic at most 5 MB, in case "quiet"
 *       tail    latency p99 at most 200 ms
 *
 *     variant   budget (MB)     tail (ms)             all goals
 *     ─────────────────────────────────────────────────────────
 *     cluster     4.93 met       95 met               met
 *     broker    217    missed   387 missed in burst   missed */
#pragma once
#include "report/document/document.h"
#include "report/goal/goals.h"

/* Adds the table with the label "goals". */
void goal_table_add(Document *document, const Goals *goals);

/* Returns the table alone, with the runs and the failures in its caption; NULL if there is none.  `goals` may be NULL. */
Document *goal_table_alone(const Goals *goals);
