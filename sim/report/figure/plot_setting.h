/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects what a figure shows: all variants at one point of the sweep, or one variant at several points. */
#pragma once
#include "report/query.h"
#include "report/sweep.h"

/* All runs of a variant at one point of the sweep. */
typedef struct {
    guint variant, point;
    char *name;                 /* label in the figure; "" if no label is needed */
} PlotSlice;

/* Returns the index of the sweep point with the values in `at`, such as "20 %" or "8, 20 %".  If there is no such
 * point, returns -1 and sets samples->error.
 * If `at` is NULL or "", returns the point at which the variants differ most.  Prefers points that have rows in the
 * database table `table`, unless `table` is NULL. */
int plot_setting_find(Samples *samples, const char *at, const char *table);

/* Chooses what a figure compares; returns an array of at most `most` PlotSlice, or NULL if `at` is unknown.  Usually
 * there is one slice per variant, at the sweep point from plot_setting_find(). With only one variant and no `at`, there
 * is one slice per sweep point.  Sets *where to a label such as "nodes crashed: 20 %"; free it. */
GArray *plot_slices(Samples *samples, const char *at, const char *table, guint most, char **where);

/* Starts the query `sql`, which has three parameters: the variant and the sweep point of `slice`, and `name`. */
sqlite3_stmt *plot_slice_query(Samples *samples, const PlotSlice *slice, const char *sql, const char *name);

/* Returns the index of a metric.  If no run has a value, returns -1 and sets samples->error. */
int plot_metric(Samples *samples, const char *name);

/* Returns the sorted names in the database table `table` (metric, histogram or series).  Free with g_strfreev(). */
char **plot_names(Samples *samples, const char *table);

/* Returns the id of a run of this variant at this point.  Selects the first replication that has rows in `table`, such
 * as "node" or "packet".  If no replication has such rows, selects the first one.  Returns -1 if there is no run. */
gint64 plot_recorded_run(Samples *samples, guint variant, guint point, const char *table);
