/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hints for the unknown words of a scenario, and error recovery by typo correction, as in a compiler: after reporting a
 * word, the check goes on with the word that was probably meant.  So one pass also finds the errors behind it, and does
 * not report the meant word as missing.  The scenario remains invalid. */
#pragma once
#include "core/line_map.h"
#include "scenario/ini.h"

/* Hints search only this many sections, so that a generated file with an error in each is checked in linear time. */
enum { HINT_MAX_SECTIONS = 100 };

/* ---- unknown_key.c ---- */

/* Returns the error message for an unknown key; free it.  The other sections of `file` may have the key. */
char *unknown_key_text(const Ini *file, const Vocabulary *outer, const Entry *entry);

/* The same if the user has written no kind, and the key seems to be meant for another one; else NULL. */
char *implied_kind_text(const Ini *file, const Vocabulary *words, const char *key);

/* Returns the key of the same section that unknown_key_text() suggests; NULL if there is none. */
const Param *unknown_key_meant(const Ini *file, const Vocabulary *words, const char *key);

/* Returns the key that has this name, or else this synonym; NULL if there is none. */
const Param *vocabulary_match(const Vocabulary *words, const char *word);

/* ---- correction.c ---- */

/* Returns the error message for an unknown kind.  Free it. */
char *unknown_kind_text(const Category *category, const char *name);

/* True if the section names a kind that does not exist.  Then nothing can be said about its other keys. */
bool has_unknown_kind(const Section *section);

/* Reports and corrects the titles of sections, the key `kind`, and incomplete keys of variants and the sweep.  Leaves
 * errors without a probable correction to layers_read(). */
void correct_file(Ini *file, Faults *faults);

/* Does the same for the key of one entry section.key = value.  `title` is NULL for --set. */
void correct_path(const Ini *file, const char *title, Entry *entry, Faults *faults);

/* Corrects the unknown keys of a section, after they have been reported. */
void correct_keys(const Ini *file, const Section *section);

/* ---- model_guess.c ---- */

/* If a workload or protocol has a kind such as `rpc`, returns the error that leads to an example; else NULL.  Free it.
 * It replaces all other errors, because they ask for the parts of a multicast scenario.  `map` may be NULL. */
char *model_guess_error(const Layers *layers, const char *path, LineMap *map);

/* Returns the first section of the model that a word such as "zeromq" means; NULL if it means none. */
const SectionKind *model_guess_section(const char *word);

/* ---- defaults.c ---- */

/* Adds notes about surprising defaults to a plan without errors.  `settings` has the merged Ini of each scenario. */
void note_defaults(Plan *plan, const GPtrArray *settings);

/* ---- key_types.c ---- */

/* Returns a JSON list with one object per override; free it.  NULL only if the files cannot be read or joined.
 *
 *     "unit"      of a bare number: "s", "B", "bit/s", "/s" or ""
 *     "list"      true if the type allows a list as one value; if the value has a comma, also that it has no error
 *     "of_file"   true if the section of the file names a kind that has this key
 */
char *key_types_json(char *const *paths, const char *const *overrides, GError **error);
