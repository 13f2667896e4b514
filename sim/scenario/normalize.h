/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Normalizes scenarios.  These functions rewrite keys and values to their usual spelling, such as "Kind =
 * Random_Regular" to "kind = random-regular" and "10k" to "10000", so that all later steps see one form.
 *
 * A text that is valid as it stands is never changed, so the hash of its scenario stays the same.  If people can mean
 * something else by it, it gets a warning.
 */
#pragma once
#include "scenario/ini.h"

/* Normalizes all entries of a scenario.  In these names, "typed" means as entered by the user. */
void typed_file(Ini *file, Faults *faults);

/* Rewrites an entry of --set, whose key has the form section.key.  The new texts are stored in `file`. */
void typed_override(const Ini *file, Entry *entry, Faults *faults);

/* Returns a word in lower case, with hyphens in place of underscores and blanks.  Free it. */
char *typed_word(const char *word);

/* ---- values (normalize_value.c) ---- */

/* The key of the value that is being normalized, and its location for messages. */
typedef struct {
    const Param *param;    /* its key; NULL: unknown */
    const Category *kinds; /* not NULL: the value is one of these kinds */
    bool latency;          /* the key is `latency` of [network] */
    Faults *faults;
    const char *title, *key; /* where errors and warnings are reported */
    int line;
} ValueContext;

/* These functions return the usual spelling of one value, or of the values of a key of [sweep].  Free the result.
 * `repeats` is true if a value may occur twice. */
char *normalize_value(const ValueContext *context, const char *text);
char *normalize_sweep(const ValueContext *context, const char *text, bool repeats);

/* Returns the kind of unit that the value has. */
Unit context_unit(const ValueContext *context);

/* True if the value is a number, with or without a unit. */
bool context_is_numeric(const ValueContext *context);

/* Returns the text with plain blanks and dashes, and without a comment and quotes.  Free it. */
char *normalize_punctuation(const char *text);

/* Splits a list at its semicolons, or at the commas that do not stand between two digits.  Free the result. */
char **list_split_loosely(const char *text);

/* Gives each bare number the unit of the next item that has one, or else of the last. */
void list_fill_units(char **items, Unit unit);
