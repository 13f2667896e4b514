/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `merge`: joins results from several machines. */
#include <stdio.h>

#include "cli/cli.h"
#include "cli/print.h"
#include "cli/warnings.h"
#include "experiment/database/inventory.h"
#include "experiment/merge.h"
#include "experiment/numbering.h"
#include "report/export.h"
#include "report/stored/query.h"
#include "report/stored/repeat.h"

static char *directory;

static const GOptionEntry options[] = {
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory, "directory for the merged results; required", "DIR" },
    { "strict", 0, 0, G_OPTION_ARG_NONE, &warnings_strict,
      "exit with the status of `run --strict`, and with 2 if replications are missing", NULL },
    { 0 }
};

/* Returns an error that lists the first failed runs; NULL if there are none. */
static GError *failures_of(Samples *samples, const Plan *plan, const Inventory *inventory)
{
    if (!inventory->failed) return NULL;

    g_autoptr(GString) list = g_string_new("");
    g_autoptr(sqlite3_stmt) row = query_new(samples, "SELECT run, message FROM problem ORDER BY run LIMIT 10", "");
    for (bool traceback = false; !traceback && query_next(samples, row);) {
        g_autofree char *run = numbering_name(plan, (uint64_t)sqlite3_column_int64(row, 0));
        g_autofree char *text = g_strdup_printf("%s: %s", run, query_text(row, 1));
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        for (char **line = lines; *line; line++) {
            g_autofree char *clean = error_text(*line);
            g_string_append_printf(list, "\n  %s", clean);
        }
        traceback = lines[1] != NULL;
    }

    g_autofree char *system_error = database_meta(samples->db, META_SYSTEM_ERROR);
    return g_error_new(SIM_ERROR, system_error ? SIM_ERROR_MACHINE : SIM_ERROR_RESULT,
                       "%" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " runs failed, beginning with:%s",
                       inventory->failed, inventory->failed + inventory->finished, list->str);
}

/* With --strict, the first problem becomes the error of the command.  All others are printed.  Frees `problem`. */
static void tell(GError *problem, GError **error)
{
    if (!problem) return;
    if (warnings_strict && !*error) {
        g_propagate_error(error, problem);
        return;
    }

    (void)fflush(stdout);
    g_printerr("warning: %s\n", problem->message);
    g_error_free(problem);
}

/* Prints what `run` prints.  The problems have the order in which they decide the exit status of `run`. */
static bool conclude(Samples *samples, const Plan *plan, const Goals *goals, GError **error)
{
    GError *of_scenario = NULL, *of_expectations = NULL;
    g_auto(Inventory) inventory = inventory_read(samples->db);
    (void)warnings_of_plan(plan, &of_scenario);
    print_notes(plan->notes, NULL);
    if (inventory.first > plan->first_replication)
        g_printerr("note: the merged results begin with replication %" G_GUINT64_FORMAT ", not %u; is a directory "
                   "missing?\n", inventory.first, plan->first_replication);
    (void)print_judged(plan, samples, goals, &(PrintOrder){ .results = directory }, &of_expectations);

    tell(of_scenario, error);
    tell(failures_of(samples, plan, &inventory), error);
    if (warnings_strict && inventory.missing)
        tell(g_error_new(SIM_ERROR, SIM_ERROR_RESULT, "--strict: replications are missing: %s; run their tasks again, "
                         "and merge into a new directory", inventory.gaps), error);
    tell(of_expectations, error);
    return !*error && warnings_conclude(error);
}

static bool run(char **arguments, GError **error)
{
    if (!directory) return error_set(error, SIM_ERROR_SYNTAX, "merge: output directory missing; add -o DIR");
    if (!merge_results((const char *const *)arguments, directory, export_percentiles_into, error)) return false;
    g_autoptr(Samples) samples = samples_read(directory, SAMPLES_ALL, error);
    if (!samples) return false;

    g_autoptr(Plan) plan = repeat_plan(samples);
    if (!plan) return error_set(error, SIM_ERROR_RESULT, "%s: the stored scenario is damaged", arguments[0]);
    g_autoptr(Goals) goals = export_finish(plan, samples, directory, error);
    return goals && conclude(samples, plan, goals, error);
}

const Command command_merge = {
    .name = "merge",
    .task = TASK_MACHINES,
    .example = "part-1 part-2 -o whole",
    .usage = "RESULTS... -o DIR [--strict]",
    .summary = "merge replications from several machines",
    .details = "Each machine runs different replications of the same scenario, for example\n"
               "  banyan run SCENARIO --set scenario.first-replication=100 --replications 100\n"
               "The merged results are the same as if one machine had done all runs.  Results of different scenarios, "
               "and results that contain the same run, are rejected.  `banyan run SCENARIO -o DIR` adds replications "
               "to the merged results.  If the scenario sets `precision`, give each machine --set scenario.precision=off, "
               "or it runs into the replications of the next.\n\n"
               "Prints what `run` prints, with the expectations, failed runs and missing replications.  These change "
               "the exit status only with --strict.",
    .options = options, .least = 1, .most = -1, .run = run,
};
