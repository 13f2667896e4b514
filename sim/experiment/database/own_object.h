/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables, views and indexes that users have added to their results. */
#pragma once
#include "experiment/database/database.h"

/* Frees a name, which must be a plain word in lower case.  An object that has it gets the prefix own_, with a note, and
 * the views that use the object follow.  Call it in a transaction. */
bool own_object_rename(sqlite3 *db, const char *path, const char *name, GError **error);
