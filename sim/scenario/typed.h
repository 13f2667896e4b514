/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Scenarios as people type them.  These functions rewrite keys and values to their usual spelling, such as "Kind =
 * Random_Regular" to "kind = random-regular" and "10k" to "10000", so that all later steps see one form.
 *
 * A text that is valid as it stands is never changed, so the hash of its scenario stays the same.  If people can mean
 * something else by it, it gets a warning.
 */
#pragma once
#include "scenario/ini.h"

/* Rewrites all entries of a scenario. */
void typed_file(Ini *file, Faults *faults);

/* Rewrites an entry of --set, whose key has the form section.key.  The new texts are stored in `file`. */
void typed_override(const Ini *file, Entry *entry, Faults *faults);

/* Returns a word in lower case, with hyphens in place of underscores and blanks.  Free it. */
char *typed_word(const char *word);

/* ---- values (typed_value.c) ---- */

/* A value that is being rewritten. */
typedef struct {
    const Param *param;    /* its key; NULL: unknown */
    const Category *kinds; /* not NULL: the value is one of these kinds */
    bool latency;          /* the key is `latency` of [network] */
    Faults *faults;
    const char *title, *key; /* where errors and warnings are reported */
    int line;
} Typed;

/* These functions return the usual spelling of one value, or of the values of a key of [sweep].  Free the result.
 * `repeats` is true if a value may occur twice. */
char *typed_value(const Typed *typed, const char *text);
char *typed_sweep(const Typed *typed, const char *text, bool repeats);

/* Returns the kind of unit that the value has. */
Unit typed_unit(const Typed *typed);

/* True if the value is a number, with or without a unit. */
bool typed_is_numeric(const Typed *typed);

/* Returns the text with plain blanks and dashes, and without a comment and quotes.  Free it. */
char *typed_plain(const char *text);

/* Splits a list at its semicolons, or at the commas that do not stand between two digits.  Free the result. */
char **typed_split_loosely(const char *text);

/* Gives each bare number the unit of the next item that has one, or else of the last. */
void typed_share_units(char **items, Unit unit);
