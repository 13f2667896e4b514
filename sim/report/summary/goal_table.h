/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of goals, for `run`, `compare`, `plot` and the report.  It has a row for each variant:
 *
 *                     budget                  tail
 *               inter-site traffic        latency p99
 *                  at most 5 MB          at most 200 ms
 *                  in case quiet         in every case
 *               ───────────────────   ────────────────────
 *     variant       MB   verdict       ms   verdict           all goals
 *     ─────────────────────────────────────────────────────────────────
 *     cluster     4.93   met           95   met               met
 *     broker    217      missed       387   missed in burst   missed */
#pragma once
#include "report/document/document.h"
#include "report/goal/goals.h"

/* Adds the table with the label "goals". */
void goal_table_add(Document *document, const Goals *goals);

/* Returns the table alone, with the set-up in its caption; NULL if there is none.  `goals` may be NULL. */
Document *goal_table_alone(const Goals *goals);
