/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A text file in memory, read line by line and field by field.  Error messages contain the file name and the line
 * number. */
#pragma once
#include <stdbool.h>

#include "core/error.h"
#include "core/units.h"

/* A text and the position of the next line to read.  Free the members with text_clear(). */
typedef struct {
    char *file;                 /* path of the file, for error messages */
    char *data;                 /* the whole text, with a NUL at its end */
    gsize size;                 /* size of the text in bytes, without the NUL */
    char *next;                 /* start of the next line; NULL after the last */
    unsigned line;              /* number of the current line, from 1 */
    bool was_yaml;              /* `data` is JSON made from YAML, in which a merge key can repeat members */
} Text;

#define TEXT_NOT_UTF8 \
    "not UTF-8 text; save the file as UTF-8 (in Excel: CSV UTF-8), or convert it, as in 'iconv -f UTF-16 -t UTF-8' " \
    "or 'iconv -f WINDOWS-1252 -t UTF-8'"

/* Reads a file with file_read() and text_mend().  Returns true, or returns false and sets *error (SIM_ERROR_FILE,
 * or SYNTAX for a byte that is not UTF-8). */
bool text_open(Text *text, const char *path, GError **error);
void text_clear(Text *text);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Text, text_clear)

/* Replaces a CR that ends a line alone by LF.  Returns the first byte that is not UTF-8; NULL if there is none. */
const char *text_mend(Text *text);

/* Returns the next line that is not blank, without its line end.  Returns NULL at the end of the text.  Writes a NUL
 * after the line, so it changes the text. */
char *text_filled_line(Text *text);

/* Like text_filled_line(), but also skips comments (lines that begin with #), and removes blanks at both ends of the
 * line. */
char *text_data_line(Text *text);

/* Splits a line at blanks and TABs and stores at most `room` fields.  Returns the number of
 * fields, which can be more than `room`. */
unsigned text_fields(char *line, char **fields, unsigned room);

/* Sets *error to an error with this code and the text "FILE:LINE: …".  Returns false. */
bool text_fault(const Text *text, SimError code, GError **error, const char *format, ...) G_GNUC_PRINTF(4, 5);

/* Adds "; REMARK" to the message of *error.  Does nothing if one of them is NULL. */
void error_append(GError **error, const char *remark);

/* Parses a field as a whole number up to `most`.  On failure, returns false and sets *error.  `what` describes the
 * field in the error message. */
bool text_count(const Text *text, const char *field, const char *what, uint64_t most, uint64_t *out, GError **error);
/* Like text_count(), but parses a finite decimal number. */
bool text_number(const Text *text, const char *field, const char *what, double *out, GError **error);

/* True if the whole field is a finite decimal number. */
bool text_is_number(const char *field, double *out);
