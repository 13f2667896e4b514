/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Formats text for a terminal: its width, line breaks, and the colours of the variants.
 *
 * Invisible characters (marks) in a text show where a colour begins and ends.  The marks do not count as part of the
 * width.  layout_print() replaces them with the escape sequences of the terminal, or removes them. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#define NO_BREAK "\xc2\xa0"             /* a space at which no line break is allowed */
#define LINE_BREAK "\u2028" /* as a word of its own, it ends a line in the heading of a table */

/* Returns the number of terminal columns that the text needs.  Colour marks and combining characters need none. */
guint layout_width(const char *text);

/* Returns the greatest width in an array of char *. */
guint layout_widest(const GPtrArray *texts);

/* Appends the text, padded with spaces to `width` columns.  It is aligned left if `left` is true, else right.
 * For columns, use report/format/table.h. */
void layout_pad(GString *out, const char *text, guint width, bool left);

/* Removes the spaces at the end, and appends a line feed. */
void layout_end_line(GString *out);

/* Splits the text at spaces into lines of at most `width` columns.  A longer word gets a line of its own.  Returns an
 * array of char *; free it with g_ptr_array_unref(). */
GPtrArray *layout_wrap(const char *text, guint width);

/* Like layout_wrap(), but also breaks a word that is too long, if possible after a hyphen.  Each line ends its own
 * colour, because other cells follow it. */
GPtrArray *layout_wrap_cell(const char *text, guint width);

/* Appends the text to `out`, in lines of at most `width` columns. */
void layout_paragraph(GString *out, const char *text, guint width);

/* Joins an array of char *, as in "a, b and c".  Free the result. */
char *layout_list(const GPtrArray *texts);

/* Returns a copy of `text` for a shell command, in quotes if it has special characters.  It has no control
 * characters.  Free it. */
char *layout_shell(const char *text);

/* The same for the path of a file, which must not look like an option. */
char *layout_shell_path(const char *path);

/* Marks `text` with the colour of variant number `variant`, and replaces control characters in it.  Free the result. */
char *layout_variant(const char *text, guint variant);

/* Marks `text` as bold.  Free the result. */
char *layout_bold(const char *text);

/* Replaces the marks for colours and bold text with escape sequences for the terminal.  If `colored` is false, removes
 * the marks.  Free the result. */
char *layout_print(const char *text, bool colored);

/* Removes these marks, and keeps the no-break spaces.  Free the result. */
char *layout_without_marks(const char *text);

/* Replaces control characters, and keeps a percent sign on the line of its number.  Free the result. */
char *layout_prose(const char *text);
/* Returns a copy of `text` with `new` in place of each `old`.  Free it. */
char *layout_replace(const char *text, const char *old, const char *new);
