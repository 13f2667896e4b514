/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Options, scenario loading and output of the analysis commands, such as `why` and `tune`. */
#pragma once
#include "cli/plugin.h"
#include "cli/print.h"
#include "cli/warnings.h"
#include "experiment/workers/budget.h"

typedef struct {
    char **sets, *seed, *format, *jobs;
    char *directory;
    gboolean fresh, update;
    bool offers_latex; /* no option: the command has this format too */
} QuestionOptions;
extern QuestionOptions question_options;

#define QUESTION_OPTIONS QUESTION_OPTIONS_WITH_FORMATS("table (default) or json")
#define QUESTION_OPTIONS_WITH_FORMATS(formats) \
    SET_OPTION(question_options.sets), SEED_OPTION(question_options.seed), JOBS_OPTION(question_options.jobs), \
        { "format", 0, 0, G_OPTION_ARG_STRING, &question_options.format, "output format: " formats, "FORMAT" }, \
        FORCE_OPTION, PLUGIN_OPTION

/* For a command that stores its runs. */
/* clang-format off */
#define STORE_OPTIONS(command) \
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &question_options.directory, \
      "directory for the results (default: results/<scenario>-" command ")", "DIR" }, \
    FRESH_OPTION(question_options.fresh), UPDATE_OPTION(question_options.update)
/* clang-format on */

/* Checks the options, loads the plug-ins, and sets *experiment from them, without its plan and directory. */
bool question_begin(Experiment *experiment, GError **error);

/* Returns the directory for the results of a command.  It is never freed. */
const char *question_directory(const Plan *plan, const char *command);

/* Calls question_begin(), reads the scenario into experiment->plan, and prints its notes and warnings.  `key` is NULL, or a key
 * of [scenario] that the command uses even where `run` warns that it has no effect.  Free the plan. */
Plan *question_plan(Experiment *experiment, const char *path, const char *key, GError **error);

/* Only reads one or more files (files.h) in that way, and `replications = auto` stays. */
Plan *question_plan_of_files(Experiment *experiment, char *const *paths, const char *key, GError **error);

/* Refuses a scenario without publications, and one that runs on sockets. */
bool question_can_repeat(const Plan *plan, const Scenario *scenario, GError **error);

/* Returns the scenario with its values of --set and its plug-ins, for a command to try next.  Free the text. */
char *question_arguments(const char *path, const char *const *overrides);

bool question_wants_json(void);

/* Prints an answer in JSON, and frees it. */
void question_print(char *json);
