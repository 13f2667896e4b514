/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the results for other programs, as CSV, JSON and tables (docs/results.md).
 *
 * Each number has enough digits, so that a program reads exactly the same value.  Unknown values are empty fields in
 * CSV and null in JSON. */
#pragma once
#include "report/judge/comparison.h"
#include "report/goal/goals.h"
#include "report/stored/samples.h"

/* The text of summary.csv: one line per variant, sweep point and metric (RFC 4180).  `chosen` has the metrics (guint);
 * NULL: all.  Free the text. */
char *export_csv(const Samples *samples, const GArray *chosen);

/* The same for summary.json.  It also contains the differences between all variants and the first one.  `goals` may
 * be NULL. */
char *export_json(const Samples *samples, const GArray *chosen, const Goals *goals);

/* Writes comparisons (a GArray of Finding) as CSV or JSON, one record for each.  `findings` has the differences of
 * the means, and `pooled` the same comparisons by DIFFERENCE_REPORTED; only costs get its fields.  Unless `baseline`
 * is NULL, JSON also has the deliveries in time, and the two times.  Free the text. */
char *export_findings_csv(const Samples *samples, const GArray *findings, const GArray *pooled);
char *export_findings_json(const Samples *samples, const GArray *findings, const GArray *pooled, const Baseline *baseline);

/* The text of runs.csv: one line per run.  The columns are the variant, each swept key, the replication, and each
 * metric except those that measure the speed of the machine.  Free it. */
char *export_runs(const Samples *samples);

/* The text of quantiles.csv: the quantiles 0.1, 0.5 and 0.9 of each metric over the runs, for each variant and sweep
 * point.  Their confidence intervals are empty if there are too few runs.  Free the text. */
char *export_quantiles(const Samples *samples);

/* Writes summary.csv, summary.json, runs.csv and quantiles.csv into the directory, and the verdicts into results.db.
 * Returns false and sets *error if a file cannot be written. */
bool export_write(const Samples *samples, const char *directory, const Goals *goals, GError **error);

/* Ends every command that stores runs: judges the goals, and writes the exports.  Returns the verdicts; NULL after a
 * failure. */
Goals *export_finish(const Plan *plan, Samples *samples, const char *directory, GError **error);

/* Writes the table `percentile`, from which the view `summary` takes the pooled percentiles.  SQL cannot compute them.
 * It covers all stored runs, even if `samples` does not.  Leaves the file alone if the table is up to date, or if its
 * schema is an earlier one. */
bool export_percentiles(const Samples *samples, const char *directory, GError **error);

/* The same for a new file at `path`, which is open as `db` and which no other program knows.  Needs no locks. */
bool export_percentiles_into(sqlite3 *db, const char *path, GError **error);
