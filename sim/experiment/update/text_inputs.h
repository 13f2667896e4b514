/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The files that plug-ins name in their text keys or in their code.
 *
 * A plug-in opens such a file itself, to read data or to write a log.  The file is an input if the runs leave it
 * unchanged, or absent.  It is looked for in the working directory, next to the scenario and next to each plug-in.
 * Lists of inputs have the format of Plan.inputs.  An input that was edited during the runs has a word in place of its
 * checksum, so that no content matches these runs. */
#pragma once
#include "scenario/plan.h"

#define META_TEXT_INPUTS "text_inputs" /* the key in `meta`; missing if there are none, and before 0.8.0 */

typedef struct TextInputs TextInputs;

/* Notes the state of the files.  Call it before the runs. */
TextInputs *text_inputs_new(const Plan *plan);
void text_inputs_free(TextInputs *inputs);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(TextInputs, text_inputs_free)

/* Call it when each variant and sweep point has had a run.  A file that is still unchanged then is hardly a log. */
void text_inputs_confirm(TextInputs *inputs);

/* Lists the files that are not outputs of the runs, as text_inputs_new() found them; NULL if there are none.  Free the
 * text. */
char *text_inputs_list(TextInputs *inputs);

/* Prints a note for each file of which the runs may have read several contents, as far as text_inputs_list() has seen. */
void text_inputs_note_edits(const TextInputs *inputs);

/* Like settings_replaced_files(), for the present files.  `stored` may be NULL.  Free the text. */
char *text_inputs_replaced(const char *stored, const Plan *plan);

/* Returns the list of the files in either list; each of the three may be NULL.  Free it. */
char *text_inputs_join(const char *one, const char *other);
