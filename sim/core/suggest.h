/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Suggestions for error messages about an unknown name. */
#pragma once
#include <glib.h>

enum { SUGGEST_LISTED = 24 }; /* a longer list of names is cut */

/* Returns a hint for an unknown name; free it.  The hint is "; did you mean 'fanout'?" if one of the `names` is
 * similar, else "; use one of: a, b, c".  `names` ends with NULL. */
char *suggest(const char *name, const char *const *names);
/* Like suggest(), for arrays of names without a NULL at the end. */
char *suggest_among(const char *name, char *const *names, size_t count);
char *suggest_from(const char *name, const GPtrArray *names);

/* Returns the name with the most similar spelling; NULL if none is similar. */
const char *suggest_nearest(const char *name, char *const *names, size_t count);

/* Returns "; did you mean 'MEANT'?".  Free it. */
char *suggest_name(const char *meant);

/* Searches an array of structs whose first member is a name.  The last struct has the name NULL. Returns the struct
 * with the given name.  If there is none, returns NULL and sets *error to a text such as "unknown format 'x'", where
 * "format" is `what`. */
const void *find_named(const void *table, size_t row_size, const char *what, const char *name, GError **error);
