/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The plug-ins with which results were made, for the commands that Banyan suggests.  Nothing here loads one. */
#pragma once
#include <glib.h>
#include <sqlite3.h>
#include <stdbool.h>

/* Returns " --plugin FILE" for each plug-in of the results, as a shell in `directory` needs it; free it. */
char *plugin_options_in(sqlite3 *db, const char *directory);

/* The same for the current directory.  If this command has plug-ins, returns those: the files may have moved.  `db`
 * may be NULL. */
char *plugin_options_here(sqlite3 *db);

/* Returns false and sets *error if the results were made with plug-ins, and this command has none. */
bool plugins_are_named(sqlite3 *db, const char *results, GError **error);
