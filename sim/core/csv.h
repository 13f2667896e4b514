/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables in text files: CSV, TSV and columns separated by blanks, as spreadsheets, pandas,
 * Gephi and R write them.
 *
 * The first line determines the separator: TAB, semicolon, |, comma or blanks.  Fields can be
 * quoted ("" is one quote) and then contain separators and line ends.  Blank lines and
 * comments (#) are skipped.
 */
#pragma once
#include "core/text.h"

/* A text with rows and columns, which is read row by row.  csv_clear() frees `fields`, but not `text`. */
typedef struct {
    Text *text;
    char separator;             /* character between two fields; ' ' means any number of blanks and TABs */
    GPtrArray *fields;          /* fields of the current line; valid until the text is freed */
    unsigned points,            /* line of the first number with a decimal point; 0: none yet */
             commas;            /* line of the first number with a decimal comma; 0: none yet */
} Csv;

/* Starts to read a table at the current position of the text. */
void csv_start(Csv *table, Text *text);
void csv_clear(Csv *table);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Csv, csv_clear)

/* Reads the fields of the next line.  After the last line, `fields` is empty.  Returns false and sets *error if a
 * closing quote is missing. */
bool csv_next(Csv *table, GError **error);

/* Checks that the current line has `width` fields.  Pass the number of fields of the first line as `width`. */
bool csv_check_width(const Csv *table, guint width, GError **error);

static inline const char *csv_field(const Csv *table, guint i) { return table->fields->pdata[i]; }

/* True if the field is a finite number, also with a decimal comma. */
bool csv_is_number(const Csv *table, const char *field, double *out);

/* Parses a field as a number.  Returns false and sets *error if it is not a number, or if the table mixes decimal
 * points and decimal commas.  `what` describes the field in the error message. */
bool csv_number(Csv *table, const char *field, const char *what, double *out, GError **error);
