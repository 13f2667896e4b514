/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The paths that Banyan adds to the table `meta`, one in each line.  They are stored relative to the results, so that
 * results can move with their scenario, and reveal no user name.  A copy in earlier/N has those of the original.
 * meta_set() and database_meta() convert them, so their callers see absolute paths. */
#pragma once
#include <stdbool.h>

/* True for the keys of `meta` that have such paths. */
bool paths_are_in(const char *key);

/* `file` is the database.  Free the results. */
char *paths_relative(const char *lines, const char *file);
char *paths_absolute(const char *lines, const char *file);
