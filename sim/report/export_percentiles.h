/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the table `percentile`, from which the view `summary` takes the pooled percentiles.  SQL cannot compute them. */
#pragma once
#include "report/stored/samples.h"

/* The table covers all stored runs, even if `samples` does not.  Leaves the file alone if the table is up to date, or if
 * its schema is an earlier one. */
bool export_percentiles(const Samples *samples, const char *directory, GError **error);

/* The same for a new file at `path`, which is open as `db` and which no other program knows.  Needs no locks. */
bool export_percentiles_into(sqlite3 *db, const char *path, GError **error);
