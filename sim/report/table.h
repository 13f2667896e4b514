/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes tables as HTML, Markdown, LaTeX or aligned text. */
#pragma once
#include <glib.h>

typedef enum { TABLE_HTML, TABLE_MARKDOWN, TABLE_LATEX, TABLE_PLAIN } TableStyle;

typedef struct Table Table;

/* Makes an empty table.  `columns` has one letter per column: "l" aligns the column left, "r" right. */
Table *table_new(const char *columns);
void table_free(Table *table);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Table, table_free)

/* Adds a cell with a copy of the text.  The cells of the first row come first; they are the headings. */
void table_add(Table *table, const char *text);

/* Like table_add(), but also frees `text`. */
void table_take(Table *table, char *text);

/* Adds several cells; the last argument is NULL. */
void table_row(Table *table, ...) G_GNUC_NULL_TERMINATED;

/* Appends the table to `out`, and frees it. */
void table_end(Table *table, TableStyle style, GString *out);

/* Returns a copy of `text` in which the special characters of HTML, Markdown or LaTeX are escaped.  Free it. */
char *table_escape(const char *text, TableStyle style);

/* Returns a copy of `text` that cannot send commands to the terminal: "?" replaces control characters and invalid
 * UTF-8.  Also replaces no-break spaces with normal ones.  Free the result. */
char *table_clean(const char *text);
