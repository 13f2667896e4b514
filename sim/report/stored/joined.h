/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Results of several scenario files.  Their stored path, such as tree+mesh.ini, is that of no file. */
#pragma once
#include <sqlite3.h>

#include "scenario/join/join.h"

/* Returns the absolute paths of the scenario files; NULL for the results of one file.  Free them with g_strfreev(). */
char **joined_paths(sqlite3 *db);

/* Makes messages about the stored scenario name the lines of JOINED_FILE.  Does nothing for the results of one file. */
void joined_name_lines(sqlite3 *db, Faults *faults);

/* Makes advice on the stored scenario name the user's files. */
void joined_read_origins(sqlite3 *db, Layers *layers);
