/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the runs do not prove.  The lines of the answer collect it, and one sentence states it at the end. */
#pragma once
#include "report/answer/series.h"

typedef struct Goals Goals; /* report/goal/goals.h */

typedef struct Doubts Doubts;

/* Begins with the verdicts on the goals, if `goals` is not NULL. */
Doubts *doubts_new(const Study *study, const Goals *goals);

/* `what` continues "Not proven:".  If it has been added before, it only gets the further `line`, which may be NULL. */
void doubts_add(Doubts *doubts, const char *what, const char *line);

/* The same for an order of variants.  Of many, only the number is given, unless the sentence `lists_all`. */
void doubts_add_order(Doubts *doubts, const char *what, const char *line);

/* Adds the sentence with its remedy, if there is any doubt. */
void doubts_conclude(Doubts *doubts, Document *document, bool lists_all);

/* The sentence for goals that no answer follows.  A note has its remedy. */
void doubts_state_of_goals(Document *document, const Goals *goals);
