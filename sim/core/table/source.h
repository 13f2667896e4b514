/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A file with the choices of the user: table(FILE, weight = total_stake, unit = ms).  Another word can stand for
 * `table`, as in cities(…).  A path alone has no choices. */
#pragma once

#include <glib.h>
#include <stdbool.h>

typedef struct {
    char *call; /* the word before the parenthesis */
    char *path;
    GPtrArray *keys, *values; /* the choices, as texts */
} TableSource;

/* Splits a text.  The name of a file that exists is always a path. */
void table_source_parse(TableSource *source, const char *text);
void table_source_clear(TableSource *source);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(TableSource, table_source_clear)

/* Replaces *text, which it frees, by its path without the choices. */
void table_source_strip(char **text);

/* Returns what the user has chosen for this key, or NULL. */
const char *table_source_value(const TableSource *source, const char *key);

/* Fails if a choice is repeated, or if its key is not among `known`, which ends with NULL. */
bool table_source_check(const TableSource *source, const char *const *known, GError **error);

/* Like path_typed(), but a text with choices keeps them.  Free the result. */
char *table_source_typed(const char *text, const char *directory);

/* Returns "CALL(PATH, KEY = VALUE, …)"; free it.  `choices` has keys and values in turn, up to the key NULL.  Keys with
 * the value NULL are left out. */
char *table_source_text(const char *call, const char *path, const char *const *choices);
