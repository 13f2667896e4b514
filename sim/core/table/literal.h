/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Values in a cell as Python, NumPy, JSON and PostgreSQL print them: 'a', np.int64(1), ['a', 'b'], {a,b}, set(). */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Returns the first of `separators` outside quotes and brackets, or else the end of the text. */
const char *literal_end(const char *text, const char *separators);

/* Returns how deeply the brackets of the text are nested. */
unsigned literal_depth(const char *text);

/* Returns a single value without its type and its quotes.  Free it. */
char *literal_text(const char *literal);

/* For a list, tuple, set or dict, returns the text within its brackets, and sets *bracket to the opening one.  Otherwise
 * returns NULL.  Free the result. */
char *literal_inside(const char *literal, char *bracket);

/* Returns the colon if the text begins with the member of a dict, such as 'a': 5; else NULL. */
const char *literal_colon(const char *text);

/* True for NULL, None and the like, without quotes. */
bool literal_is_null(const char *literal);
