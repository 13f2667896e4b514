/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The ways in which people and programs spell numbers, units and names.  Scenarios, --set and the cells of tables all
 * use these functions. */
#pragma once
#include "core/units.h"

/* A number as it is written, such as "1,5", "1 200.5" or "−3e2". */
typedef struct {
    char plain[64];   /* the number for g_ascii_strtod(): no groups, and a point as decimal mark */
    const char *rest; /* the text after the number and the blanks that follow it, such as a unit */
    char mark;        /* the decimal mark: '.', ',' or 0 */
    bool doubtful;    /* the mark could also separate thousands, as in 1,200 */
} Numeral;

/* Reads the number at the start of `text`.  False if there is none, or if its groups do not have three digits. */
bool numeral_read(const char *text, Numeral *out);

/* Chooses the other reading of a doubtful number: 1,200 becomes 1200. */
void numeral_as_thousands(Numeral *numeral);

/* Returns the usual name of a unit, such as "us" for "µs" or "Mbit/s" for "Mbps"; NULL if `word` is no unit of this
 * kind or has two meanings. */
const char *unit_spelled(const char *word, Unit unit);

/* True if `word` is a unit of any kind. */
bool unit_is_known(const char *word);

/* Returns the number of bytes of the blank at `text`, or 0.  No-break spaces and invisible spaces are blanks, too. */
size_t blank_length(const char *text);

/* Removes the blanks at both ends.  Changes `text`, and returns a pointer into it. */
char *blanks_trim(char *text);

/* Returns a name with single spaces between its words and with composed accents; free it.  Returns NULL if the name
 * already has this form. */
char *name_tidy(const char *name);

/* Like name_tidy(), but also in lower case, and never NULL. */
char *name_folded(const char *name);

/* Returns a note about two names that may be one, such as Oslo and oslo.  NULL: none.  Free it. */
char *names_similar_note(char *const *names, size_t count);

/* The same, or else a note about a word such as NaN among numbers. */
char *names_doubt_note(char *const *names, size_t count);

/* Returns the text without the quotes around it, if it has any.  Free it. */
char *quotes_removed(const char *text);

/* Returns the absolute path of the file that a user means; free it.  If no file has exactly this name, tries the name
 * without quotes and comment, with / for \, and with the home directory for ~. */
char *path_typed(const char *text, const char *directory);
