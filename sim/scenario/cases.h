/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections [case NAME].  A case is a condition in which every variant runs.
 *
 * The cases are the first swept key.  Its values are their names, in the order of the file. */
#pragma once
#include "scenario/layers.h"

#define CASE_KEY "case"
#define CASE_METRIC_CONFLICT "a metric '" CASE_KEY "' conflicts with the column of the cases; rename the metric"

extern const Param case_params[]; /* the keys of [case NAME] that change only its look */

/* Returns the name of the case at a sweep point with these values; NULL if the scenario has no cases. */
const char *case_at(const Layers *layers, char *const *values);

/* Returns the section [case NAME] of the file; NULL if there is none.  `name` may be NULL. */
const Section *case_section(const Layers *layers, const char *name);

/* Returns the lines of a case, each as a section with one entry; NULL if there is no such case.  `name` may be NULL. */
const Ini *case_lines(const Layers *layers, const char *name);

/* Returns the key `label` of a case, or else its name. */
const char *case_label(const Layers *layers, const char *name);

/* True if one of these layers (Ini *), such as Layers.of_cases, sets a key of the section.  `key` NULL: any key. */
bool any_layer_sets(const GPtrArray *layers, const char *title, const char *key);

/* True for a named section, such as "failure storm", that only cases have. */
bool cases_add_section(const Layers *layers, const char *title);

/* True if only a case can set a key, because some case sets it or adds its section. */
bool cases_own_key(const Layers *layers, const char *title, const char *key);

/* True if a line of a case belongs to a section that other variants add, but `setting` lacks. */
bool case_line_is_foreign(const Layers *layers, const Ini *lines, const Ini *setting, const Section *line);

/* Applies the last --set case=NAME: removes the other cases from the file, with their goals and plots. */
void cases_choose(Ini *file, const char *const *overrides, Faults *faults);

/* Reports a repeated label, a key that both a case and a variant set, and a metric with the name CASE_KEY. */
void cases_check(const Layers *layers, Faults *faults);

/* Reports an error if several cases would run.  `command` can judge only one. */
void cases_refuse_several(const Layers *layers, const char *command, Faults *faults);
