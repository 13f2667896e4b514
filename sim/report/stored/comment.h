/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the comments of a scenario file, which figures and report pages show. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* A part of a comment: a paragraph as one line of text, or a table (indented lines) with its line breaks. */
typedef struct { GString *text; bool is_table; } CommentBlock;

/* Splits the comment at the top of the scenario into paragraphs and tables (a GArray of CommentBlock).  `scenario` is
 * the text of the file.  A new paragraph or table begins after an empty line, before a line that begins with "Expect",
 * and where the indentation begins or ends. */
GArray *comment_blocks(const char *scenario);

/* Returns the question of the experiment, which is the first paragraph of the comment at the top of the scenario.
 * Returns "" if there is none.  Free the text. */
char *comment_question(const char *scenario);

/* Returns the comment directly above the heading of a section, as one line of text.  `section` is the heading without
 * its brackets.  Returns "" if there is no comment.  Free the text. */
char *comment_above(const char *scenario, const char *section);
