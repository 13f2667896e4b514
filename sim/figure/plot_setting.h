/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects what a figure shows: all variants at one point of the sweep, or one variant at several points. */
#pragma once
#include "report/stored/query.h"

/* Of the sweep points `points` (an array of guint), keeps those that have rows in the database table `table`.  Keeps
 * all if none has such rows, or if `table` is NULL. */
void plot_keep_recorded(Samples *samples, GArray *points, const char *table);

/* Returns the one of `points` at which `variants` differ most in the main metric; the last one if they never differ. */
guint plot_telling_point(Samples *samples, const GArray *points, const GArray *variants);

/* Returns the one of `points` at which the main metric of the variant is worst. */
guint plot_worst_point(Samples *samples, const GArray *points, guint variant);

/* Returns the sweep point of the default figures and of a report: the telling one, or the worst of the only variant. */
guint plot_main_point(Samples *samples);

/* Returns the metrics of [scenario] answer that have values.  Free with g_strfreev(). */
char **plot_answer(Samples *samples);

/* Starts the query `sql`, which has three parameters: the variant, the sweep point, and `name`. */
sqlite3_stmt *plot_cell_query(Samples *samples, RowId row, const char *sql, const char *name);

/* Returns the index of a metric.  If no run has a value, returns -1 and sets samples->error. */
int plot_metric(Samples *samples, const char *name);

/* Returns the sorted names in the database table `table` (metric, histogram or series).  Free with g_strfreev(). */
char **plot_names(Samples *samples, const char *table);

/* Returns the id of a run of this variant at this point.  Selects the first replication that has rows in `table`, such
 * as "node" or "packet".  If no replication has such rows, selects the first one.  Returns -1 if there is no run. */
gint64 plot_recorded_run(Samples *samples, guint variant, guint point, const char *table);
