/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a document says about the [expect] sections.  `goals` may be NULL. */
#pragma once
#include "report/document/document.h"

typedef struct Goals Goals; /* report/goal/goals.h */

/* Says which rows meet the goals (goal_table.h, goal_sentence.h), and then how many other expectations are met, and which fail.
 * Without `counts_met_claims`, it mentions these others only if one fails. */
void goals_add_sentence(Document *document, const Goals *goals, bool counts_met_claims);

/* Lists each with its limit, and the value that decides it. */
void goals_add_table(Document *document, const Goals *goals);
