/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the errors and notes say about verdicts.  Free all texts, except the constant ones. */
#pragma once
#include "report/goal/goals.h"

#define ONLY_LOWER_BOUND "is only a lower bound, because the measurement ended first"

/* Says which part of the stream a condition is about: " in the worst 10 s", " in the whole stream", or "" if the results
 * lead with the whole stream. */
const char *condition_scope(const Samples *samples, const GoalCondition *condition);

/* Returns a text such as "90.4 % arrive within 400 ms", or "30.5 % arrive" for a condition on the cases.  Returns NULL if
 * the condition has no such share. */
char *goal_share_text(const Expect *goal, const GoalCondition *condition);

/* The same for a cell, if condition_needs_share(): "90.4 % in time". */
char *condition_share_cell(const GoalCondition *condition);

/* Says why a condition fails although its value may meet the limit, such as "4 of 10 runs never recover".  Returns NULL if
 * that is not the reason. */
char *expectation_unended_text(const Expect *expect, const Samples *samples, const GoalCondition *condition);

/* For a verdict with `misses_only_window`: gives the value of the whole stream, and names the key `period`.  `setting` is
 * empty, or begins with a space. */
char *verdict_window_text(const Verdict *verdict, const Samples *samples, const char *setting);

/* Returns the reason for a doubt, such as "18 runs support 97 %, not 99 %". */
char *verdict_reason(const Verdict *verdict, bool names_runs_needed);

/* Returns notes (char *) on goals that are met without a proof or with too few cases, and on named metrics without a
 * value. */
GPtrArray *goals_notes(const Goals *goals);

/* Returns NULL if all goals hold.  Otherwise returns the error SIM_ERROR_EXPECTATION; its message has one line for each
 * goal that fails.  With `follows_table`, those that the table of goals explains share one. */
GError *goals_error(const Goals *goals, bool follows_table);
