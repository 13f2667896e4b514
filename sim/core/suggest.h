/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Suggestions for error messages about an unknown name. */
#pragma once
#include <glib.h>

/* Returns the end of an error message: "; did you mean 'fanout'?" if one of the NULL-terminated `names` is similar,
 * else "; use one of: a, b, c" (at most 24 names).  Free it. */
char *suggest(const char *name, const char *const *names);
/* Like suggest(), for an array of char * without a NULL at the end. */
char *suggest_from(const char *name, const GPtrArray *names);

/* Returns the row of `table` with this name.  Each row has `row_size` bytes and starts with its name, which is NULL in
 * the last row.  If no row matches, returns NULL and sets *error to "unknown WHAT 'NAME'" with a suggestion. */
const void *find_named(const void *table, size_t row_size, const char *what, const char *name, GError **error);
