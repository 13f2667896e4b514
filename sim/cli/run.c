/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `run`: runs a scenario, stores the results and prints a table. */
#include <unistd.h>

#include "cli/files.h"
#include "cli/print.h"
#include "cli/source.h"
#include "cli/warnings.h"
#include "core/error.h"
#include "experiment/numbering.h"
#include "experiment/workers/ranks.h"
#include "report/stored/settings.h"

static char *directory, *only, *trace;
static gboolean trace_drops;
static gboolean fresh;
static PrintOrder order;

static const GOptionEntry options[] = {
    SOURCE_OPTIONS,
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory,
      "directory for the results (default: results/<scenario>)", "DIR" },
    PRINT_OPTIONS(order),
    { "details", 0, 0, G_OPTION_ARG_NONE, &order.details, "also print the columns and tables that the summary leaves out",
      NULL },
    { "fresh", 0, 0, G_OPTION_ARG_NONE, &fresh,
      "delete the stored results of this file, and their traces and unedited figures and reports", NULL },
    { "only", 0, 0, G_OPTION_ARG_STRING, &only, "repeat one run; points and replications are numbered from 0",
      "VARIANT:POINT:REPLICATION" },
    STRICT_OPTION,
    { "trace", 0, 0, G_OPTION_ARG_FILENAME, &trace, "with --only: write one line per event to FILE", "FILE" },
    { "trace-drops", 0, 0, G_OPTION_ARG_NONE, &trace_drops,
      "give each trace a header, and a line with the reason for each dropped message", NULL },
    { 0 }
};

static bool check_options(GError **error)
{
    if (!print_check(&order, error)) return false;
    if (source_options.update && fresh)
        return error_set(error, SIM_ERROR_SYNTAX, "--update: conflicts with --fresh; remove one of them");
    if (trace && !only)
        return error_set(error, SIM_ERROR_SYNTAX, "--trace: no run selected; add --only VARIANT:POINT:REPLICATION");
    return true;
}

static bool has_trace_for_drops(const ResultsSource *source, GError **error)
{
    const Plan *plan = source->plan;
    bool traced = trace != NULL;
    for (uint64_t i = 0; i < numbering_groups(plan); i++) traced |= plan->scenarios[i]->record.trace != NULL;
    return !trace_drops || traced ||
           error_set(error, SIM_ERROR_SYNTAX, "--trace-drops: there is no trace; add --trace FILE and --only");
}

/* Prints the number of runs and their time.  This goes to standard error, so that standard output is reproducible. */
static void print_effort(const Outcome *outcome, const char *place)
{
    if (!isatty(STDERR_FILENO)) return;
    g_printerr("\n%" G_GUINT64_FORMAT " runs", outcome->runs);
    if (outcome->resumed) g_printerr(", %" G_GUINT64_FORMAT " of them already stored", outcome->resumed);
    g_printerr(" in %s: %.1f s", place, outcome->seconds);
    if (outcome->events) g_printerr(", %.3g M events/s", (double)outcome->events / 1e6 / outcome->seconds);
    g_printerr("\n");
}

/* Prints all results; with --only, only the selected run. */
static bool report(const ResultsSource *source, GError **error)
{
    const Simulated *simulated = &source->simulated;
    if (!only) return print_judged(source->plan, simulated->samples, simulated->goals, &order, error);

    uint64_t run;
    if (!numbering_find(source->plan, only, &run, error)) return false;
    SampleRange range = { .first = simulated->outcome.first, .last = simulated->outcome.last,
                          .run = numbering_key(source->plan, run).id };
    g_autoptr(Samples) alone = samples_read(source->results, range, error);
    if (!alone) return false;
    settings_load(alone, source->overrides);
    return print_judged(source->plan, alone, NULL, &order, error);
}

/* Prints the results.  Failed runs come first in *error: a failed expectation or a missing metric may follow from
 * them. */
static bool conclude(ResultsSource *source, GError **error)
{
    const Outcome *outcome = &source->simulated.outcome;
    bool done = report(source, error);
    bool may_follow = !done && outcome->problem && g_error_matches(*error, SIM_ERROR, SIM_ERROR_UNKNOWN);
    if (!done && !may_follow && !g_error_matches(*error, SIM_ERROR, SIM_ERROR_EXPECTATION)) return false;

    print_effort(outcome, source->results);
    if (outcome->problem) g_clear_error(error);
    return simulated_conclude(&source->simulated, source->plan, error) && done;
}

static bool run(char **arguments, GError **error)
{
    if (!ranks_begin(error)) return false;

    SourceOrder wanted = {
        "run", PURPOSE_RUN, arguments, directory, .metrics = order.all ? NULL : order.metrics, .check = has_trace_for_drops,
        .experiment = { .fresh = fresh, .only = only, .trace = trace, .trace_drops = trace_drops },
    };
    g_auto(ResultsSource) source = { 0 };
    bool found = check_options(error) && source_find(&source, &wanted, error);
    if (ranks_number() > 0) {           /* with MPI, only rank 0 prints results and errors */
        if (!found) experiment_serve(NULL, *error);
        g_clear_error(error);
        return true;
    }
    if (!found) return false;

    order.lock = &source.lock;
    order.files = source.files;
    order.results = source.results;
    return conclude(&source, error) && warnings_conclude(error);
}

const Command command_run = {
    .name = "run",
    .task = TASK_SIMULATE,
    .leads = true,
    .synonyms = "simulate start exec",
    .example = "first.ini --set overlay.nodes=500",
    .usage = "SCENARIO... [--set section.key=value]... [options]",
    .summary = "run a scenario: all variants, points and replications",
    .details = "Writes results.db, summary.csv, summary.json, runs.csv (one line per run) and quantiles.csv.  Prints "
               "the delivery ratio, latency and cost of each variant and sweep point, or the metrics of `answer`, and then "
               "the verdicts on the goals; --all and --metric print other metrics.  `banyan compare` prints the differences between variants, and `banyan plot` writes the main "
               "table for LaTeX and Markdown.\n\n"
               FILES_HELP "  The results are then in a directory such as results/tree+mesh, with the joined scenario "
               "as joined.ini.\n\n"
               "Stored runs that match are reused, so the same command resumes after Ctrl-C or a crash, and you can add "
               "replications later.  After an edit, or with other values of --set or --seed, the previous results move to "
               "earlier/1, earlier/2 and so on, with their figures and reports.  If you go back, their runs are reused too.  "
               "No command remembers options, and only --fresh deletes runs.  The results of another version or scenario "
               "file move only with --update; after an upgrade, it says which metrics have changed.\n\n"
               "Each worker process (-j) executes one run at a time.  --threads N divides each run among N threads, "
               "with exactly the same results.  Threads help only in large runs.  If a feature needs one thread, a "
               "note names it; the manual's page Limits lists these features.\n\n"
               "With an MPI launcher, as in `mpirun -n 64 banyan run SCENARIO`, rank 0 stores the results and every "
               "other rank executes one run at a time; -j has no effect.  The results are the same.\n\n"
               "Exit status: 0 success; 1 system error; 2 invalid input; 3 an expectation failed; 130 stopped by "
               "Ctrl-C, with all finished runs stored.",
    .options = options, .least = 1, .most = -1, .run = run,
};
