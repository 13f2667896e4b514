/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives new names to the tables, views and indexes of users, if Banyan needs the old ones. */
#pragma once
#include "experiment/database/database.h"

/* Frees a name, which must be a plain word in lower case.  An object that has it gets the prefix own_, with a note, and
 * the views that use the object follow.  Call it in a transaction. */
bool own_object_rename(sqlite3 *db, const char *path, const char *name, GError **error);

/* Renames the table `stored`, which has the user's columns of Banyan's `table`, to own_TABLE, with a note. */
bool own_table_keep(sqlite3 *db, const char *path, const char *stored, const char *table, GError **error);
