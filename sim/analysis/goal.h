/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `tune` and `choose` say about goals, which are [expect] sections. */
#pragma once
#include "report/goal/sentences.h"
#include "scenario/plan.h"

/* The remedy if a search fails for this reason. */
#define GOAL_WITHOUT_DELIVERIES "no replication of the scenario has a delivery to count, so keep a receiver up"

/* Refuses a plan that has a run on sockets.  `command` is "tune" or "choose". */
bool goal_refuse_sockets(const Plan *plan, const char *command, GError **error);

/* Returns "Not proven: 18 runs support …", for a judgement with a doubt.  Free it. */
char *goal_unproven_text(const Verdict *verdict);

/* Returns the note on a goal that only a lower bound meets.  Free it. */
char *goal_bound_note(const Expect *goal);

#define GOAL_BOUND_LEGEND "A goal is \"not proven\" if only a lower bound meets it."

/* Returns the note that a search by the interruption favours slow settings; NULL if there is a deadline, or if neither
 * a goal (Expect *) nor the cost is the interruption.  Free it. */
char *goal_lateness_note(const GPtrArray *goals, const char *cost, const Scenario *scenario);

/* True if some goal must hold in every window. */
bool goals_have_windows(const Plan *plan);
