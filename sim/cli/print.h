/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What several commands share: reading options, and printing results in the format that the user chose. */
#pragma once
#include "experiment/drawing_lock.h"
#include "experiment/experiment.h"
#include "report/judge/baseline.h"
#include "report/stored/samples.h"
#include "report/document/document.h"
#include "report/goal/goals.h"

typedef struct {
    const char *results;        /* their directory */
    const char *files;          /* their scenario files and options, for a shell; NULL: name the directory */
    const char *format;         /* table, json, csv, markdown, latex or none; NULL: table */
    char *const *metrics;       /* the names given with --metric, ended by NULL; NULL if there are none */
    gboolean all;               /* print every metric for every variant and sweep point */
    DrawingLock *lock;          /* of the results, released once the text is complete; may be NULL */
    gboolean details;
} PrintOrder;

/* The options of every command that prints tables. */
#define PRINT_OPTIONS(order) \
    { "format", 0, 0, G_OPTION_ARG_STRING, &(order).format, \
      "output format: table (default), json, csv, markdown (md), latex (tex) or none", "FORMAT" }, \
    { "all", 0, 0, G_OPTION_ARG_NONE, &(order).all, "print every metric for every variant and sweep point", NULL }, \
    { "metric", 0, 0, G_OPTION_ARG_STRING_ARRAY, &(order).metrics, \
      "print these metrics, separated by commas, or `all`; may be repeated", "NAME" }

/* The option of every command that stores runs. */
#define UPDATE_OPTION(flag) \
    { "update", 0, 0, G_OPTION_ARG_NONE, &(flag), \
      "move the results of another version or scenario file to earlier/", NULL }
#define FRESH_OPTION(flag) \
    { \
        "fresh", 0, 0, G_OPTION_ARG_NONE, &(flag), "first delete the results of this scenario file", NULL \
    }

/* The options for a scenario, with the variable that gets their value. */
/* clang-format off */
#define SET_OPTION(values) \
    { "set", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &(values), \
      "set a key of the scenario; may be repeated", "section.key=value" }
#define SEED_OPTION(value) { "seed", 0, 0, G_OPTION_ARG_STRING, &(value), "the same as --set scenario.seed=N", "N" }
#define JOBS_OPTION(value) \
    { "jobs", 'j', 0, G_OPTION_ARG_STRING, &(value), \
      "number of worker processes (default: one per core, fewer if memory is short)", "N" }
/* clang-format on */

/* Fails if the format is unknown. */
bool print_check(const PrintOrder *order, GError **error);

/* Returns the style of the tables; TABLE_PLAIN if the format has no tables. */
TableStyle print_style(const PrintOrder *order);

/* True if the format is json, csv or none; then print_findings() prints comparisons (report/export.h). */
bool print_is_data(const PrintOrder *order);

/* JSON also gets the field `in_time`, unless `baseline` is NULL. */
void print_findings(const Samples *samples, const GArray *findings, const GArray *pooled, const Baseline *baseline,
                    const PrintOrder *order);

/* Returns the settings of the command line, each as "section.key=value": `first`, then the values of --set, --seed and
 * --replications.  Each argument can be NULL.  Free the list with g_strfreev(). */
char **overrides_new(const char *first, char *const *sets, const char *seed, const char *replications);

/* Reads a number from `least` to `most`.  If the option was not given (`text` is NULL), *count does not change. */
bool option_count(const char *option, const char *text, unsigned least, unsigned most, unsigned *count, GError **error);

/* True if `path` is a directory or an SQLite database, not a scenario file. */
bool is_results(const char *path);

/* Returns the indices of the chosen metrics in `samples`, as a GArray of guint.  If a metric is unknown, returns
 * NULL and sets *error (SIM_ERROR_UNKNOWN). */
GArray *print_metrics(Samples *samples, const PrintOrder *order, GError **error);

/* Like print_results(), followed by the violations of guarantees and the warnings about expectations.  If one of
 * `goals` (may be NULL) has failed, returns false and sets *error (SIM_ERROR_EXPECTATION). */
bool print_judged(const Plan *plan, Samples *samples, const Goals *goals, const PrintOrder *order, GError **error);

/* Returns the width of the terminal in columns; 80 if standard output is not a terminal. */
guint print_width(void);
bool print_colored(void);

/* Prints a screen on standard output, in the width and with the colours of the terminal. */
void print_screen(const Document *document);

/* The same in the format that the user chose, which must be one for people. */
void print_document(Document *document, const PrintOrder *order, const Samples *samples, DocumentForm form);

/* Prints notes (char *) to standard error, each after `subject` unless that is NULL. */
void print_notes(const GPtrArray *notes, const char *subject);
