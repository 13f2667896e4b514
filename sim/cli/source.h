/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Provides the results for `run`, `compare`, `plot` and `report`: it finds the stored ones, and simulates what is
 * missing.  docs/results.md says which results a command line means. */
#pragma once
#include "cli/plugin.h"
#include "cli/print.h"
#include "cli/simulate.h"
#include "experiment/workers/budget.h"

typedef struct {
    char **sets;
    char *seed, *replications, *jobs, *threads;
    gboolean update;
} SourceOptions;

extern SourceOptions source_options;

/* clang-format off */
#define SOURCE_OPTIONS \
    SET_OPTION(source_options.sets), \
    SEED_OPTION(source_options.seed), \
    { "replications", 0, 0, G_OPTION_ARG_STRING, &source_options.replications, \
      "number of runs of each variant and sweep point, or auto; sets scenario.replications", "N" }, \
    JOBS_OPTION(source_options.jobs), \
    { "threads", 0, 0, G_OPTION_ARG_STRING, &source_options.threads, \
      "number of threads for each run (default: 1); more threads make large runs faster, with the same results", "N" }, \
    UPDATE_OPTION(source_options.update), \
    FORCE_OPTION, \
    PLUGIN_OPTION
/* clang-format on */

typedef enum {
    PURPOSE_RUN,     /* goes on after failed runs */
    PURPOSE_COMPARE, /* reads the samples */
    PURPOSE_DRAW,    /* `plot` and `report`, which read the results themselves */
} ResultsPurpose;

typedef struct {
    char *results;       /* a directory of results, or its results.db */
    Plan *plan;          /* of the scenario files; NULL if the command has named results */
    char **overrides;    /* of the plan */
    char *files;         /* the scenario files and options, for a command to try next; NULL: it names `results` */
    const char *text;    /* for PURPOSE_DRAW: that of the plan; NULL: the stored one */
    char *without;       /* for PURPOSE_DRAW: see SampleRange */
    Simulated simulated; /* empty for PURPOSE_DRAW; only the samples without a plan; `run` reports failed runs */
    DrawingLock lock;    /* keeps the results from being replaced while they are read; valid if `results` is set */
} ResultsSource;

typedef struct {
    const char *command;
    ResultsPurpose purpose;
    char *const *arguments; /* scenario files or results, ended by NULL */
    const char *directory;  /* of the results; NULL: the default.  With one, PURPOSE_DRAW simulates nothing */
    const char *output;     /* the directory that the user has named for the figures or the report; may be NULL */
    char *const *metrics;   /* the values of --metric; may be NULL */
    Experiment experiment;  /* the options that only `run` has */

    /* (optional) Checks the command's own options before any run.  `source` has its plan and directory. */
    bool (*check)(const ResultsSource *source, GError **error);
} SourceOrder;

/* Loads the plug-ins, and provides the results.  An MPI rank other than 0 only does runs, and gets no results. */
bool source_find(ResultsSource *source, const SourceOrder *order, GError **error);
void source_clear(ResultsSource *source);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ResultsSource, source_clear)

/* Returns the arguments that lead another command to the same runs.  Free them. */
char *source_arguments(const ResultsSource *source);
