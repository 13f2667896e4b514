/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says where the user must write an edit, so that it takes effect as it does in plan_edit().
 *
 * That is --set or [sweep] if one of them has the key, because they override the file.  Next comes the case, if
 * cases set the key or add its section.  Otherwise it is the section of the
 * variant, which leaves the other variants alone.  Only a file without variants gets it in the key's own section,
 * or with --set if the kind that is written there lacks the key. */
#pragma once
#include "scenario/edit.h"

bool edits_have_same_key(const Edit *one, const Edit *other);

Layer advice_layer(const Layers *layers, const Edit *edit);

/* The same within the user's file, which differs if the variant is one of several joined files. */
Layer advice_written_layer(const Layers *layers, uint32_t variant, const Edit *edit);

/* True if a line in the key's own section would not reach the variant. */
bool advice_is_overridden(const Layers *layers, uint32_t variant, const Edit *edit);

/* Returns "in [variant tree]", "in [sweep]", "with --set" or "in [protocol]".  Free it, like the texts below. */
char *advice_place(Layer layer, const char *variant, const Edit *edit);

/* Returns the place of advice_written_layer(); with joined files, for example "in [protocol] of tree.ini". */
char *advice_written_place(const Layers *layers, uint32_t variant, const Edit *edit);

/* Returns the name of the key outside its own section, such as "failure.storm.at". */
char *advice_path(const Edit *edit);

/* Returns the edit as a value for --set: "overlay.degree=6". */
char *advice_override(const Edit *edit);

/* Returns what to write there: "protocol.fanout = 4", "--set protocol.fanout=4" or "fanout = 4". */
char *advice_line(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit);

/* For a key that is swept with `zip`, returns the one value of its list that the edit replaces; else NULL.  The plan owns it. */
const char *advice_replaced(const Plan *plan, uint32_t point, const Edit *edit);

/* Returns the line with its place, for a sentence. */
char *advice_text(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit);

/* Appends to `lines` an Edit for each line that `edit` stands for: with Edit.in_sets, also those of [nodes]. */
void advice_spell_out(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit, GArray *lines);

/* Returns the title of the first [expect] whose `where` needs the value that the line replaces, or NULL.  Free it. */
char *advice_orphaned_goal(const Plan *plan, uint32_t point, const Edit *edit);

/* Names the first other sweep point or variant that these lines would make invalid; NULL if there is none. */
char *advice_conflict(const Plan *plan, uint32_t variant, uint32_t point, const GArray *lines);
