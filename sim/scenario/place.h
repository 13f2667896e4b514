/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the user's files and lines in messages, also if the plan joins several files (join/join.h). */
#pragma once
#include "scenario/plan.h"

/* Returns the files that the plan joins, ended by NULL; NULL for a plan of one file.  The plan owns them. */
const char *const *plan_joined_files(const Plan *plan);

/* Returns the path of the scenario, or those of all its files.  Free the text. */
char *plan_files_text(const Plan *plan);

/* Returns "FILE:LINE" for a line of plan->text.  If several files have the line, prefers that of `variant`.  Free it. */
char *plan_place(const Plan *plan, uint32_t variant, int line);

/* Returns "FILE:LINE: [expect NAME]".  Free it. */
char *plan_goal_place(const Plan *plan, const Expect *goal);
