/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names the user's files and lines in messages, also if the plan joins several files (join/join.h). */
#pragma once
#include "scenario/plan.h"

/* Returns the files that the plan joins, ended by NULL, but not those that they include.  NULL for a plan of one file
 * without `include`.  The plan owns them. */
const char *const *plan_joined_files(const Plan *plan);

/* Returns the path of the scenario, or those of all its files.  Free the text. */
char *plan_files_text(const Plan *plan);

/* Returns "FILE:LINE" for a line of plan->text.  If several files have the line, prefers that of `variant`.  Free it. */
char *plan_place(const Plan *plan, uint32_t variant, int line);

/* Names an element of Plan.scenarios by its variant and its sweep point.  Free the text. */
char *plan_row_text(const Plan *plan, uint32_t index);

/* Returns "expect NAME", with the name that the goal has in the user's file.  Free it. */
char *plan_goal_title(const Plan *plan, const Expect *goal);

/* Returns "FILE:LINE: [expect NAME]".  Free it. */
char *plan_goal_place(const Plan *plan, const Expect *goal);

/* Where the user has written a variant.  The layers own the texts. */
typedef struct {
    const char *file;    /* NULL unless files are joined */
    const char *variant; /* the name of its section there; NULL if the variant is the whole file */
} VariantOrigin;

VariantOrigin layers_origin(const Layers *layers, uint32_t variant);

/* `text` has two lines for each variant: its file, and its name there or nothing.  Any other text, or NULL, is ignored. */
void layers_set_origins(Layers *layers, const char *text);
