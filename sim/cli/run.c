/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `run`: runs a scenario, stores the results and prints a table. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/files.h"
#include "cli/plugin.h"
#include "cli/print.h"
#include "cli/source.h"
#include "cli/warnings.h"
#include "core/error.h"
#include "experiment/workers/budget.h"
#include "experiment/merge.h"
#include "experiment/numbering.h"
#include "experiment/workers/ranks.h"
#include "analysis/choose/question.h"
#include "report/export.h"
#include "report/format/layout.h"
#include "report/stored/plugins.h"
#include "report/stored/settings.h"
#include "scenario/nodes/selectors.h"

static char **sets, *seed, *replications, *directory, *only, *trace, *jobs, *threads;
static gboolean trace_drops;
static gboolean fresh, update;
static PrintOrder order;

static const GOptionEntry options[] = {
    { "set", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &sets,
      "set a key of the scenario; may be repeated", "section.key=value" },
    { "seed", 0, 0, G_OPTION_ARG_STRING, &seed, "the same as --set scenario.seed=N", "N" },
    { "replications", 0, 0, G_OPTION_ARG_STRING, &replications, "the same as --set scenario.replications=N", "N" },
    { "jobs", 'j', 0, G_OPTION_ARG_STRING, &jobs,
      "number of worker processes (default: one per core, fewer if memory is short)", "N" },
    { "threads", 0, 0, G_OPTION_ARG_STRING, &threads,
      "number of threads for each run (default: 1); more threads make large runs faster, with the same results", "N" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory,
      "directory for the results (default: results/<scenario>)", "DIR" },
    PRINT_OPTIONS(order),
    { "update", 0, 0, G_OPTION_ARG_NONE, &update,
      "if the stored results have other settings, simulate only what differs, and move them to earlier/", NULL },
    { "fresh", 0, 0, G_OPTION_ARG_NONE, &fresh,
      "delete the stored results, and their traces and unedited figures and reports", NULL },
    { "only", 0, 0, G_OPTION_ARG_STRING, &only, "repeat one run; points and replications are numbered from 0",
      "VARIANT:POINT:REPLICATION" },
    STRICT_OPTION,
    FORCE_OPTION,
    PLUGIN_OPTION,
    { "trace", 0, 0, G_OPTION_ARG_FILENAME, &trace, "with --only: write one line per event to FILE", "FILE" },
    { "trace-drops", 0, 0, G_OPTION_ARG_NONE, &trace_drops,
      "give each trace a header, and a line with the reason for each dropped message", NULL },
    { 0 }
};

static bool check_options(Experiment *experiment, GError **error)
{
    if (!print_check(&order, error)) return false;
    if (update && (fresh || only))
        return error_set(error, SIM_ERROR_SYNTAX, "--update: conflicts with %s; remove one of them",
                         fresh ? "--fresh" : "--only");
    if (trace && !only)
        return error_set(error, SIM_ERROR_SYNTAX, "--trace: no run selected; add --only VARIANT:POINT:REPLICATION");
    return option_count("-j", jobs, 1, 4096, &experiment->workers, error) &&
           option_count("--threads", threads, 1, THREADS_MOST, &experiment->threads, error);
}

static bool has_trace_for_drops(const Plan *plan, GError **error)
{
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

/* Exports and prints all results; with --only, prints only the selected run. */
static bool report(const Plan *plan, const char *place, const Outcome *outcome, GError **error)
{
    SampleRange range = { .first = outcome->first, .last = outcome->last };
    g_autoptr(Samples) samples = outcome_samples(outcome, place, error);
    if (!samples) return false;
    settings_load(samples, sets);
    g_autoptr(GArray) verdicts = export_finish(plan, samples, place, error);
    if (!verdicts) return false;
    if (only) {
        uint64_t run;
        if (!numbering_find(plan, only, &run, error)) return false;
        range.run = numbering_key(plan, run).id;
        g_autoptr(Samples) alone = samples_read(place, range, error);
        if (!alone) return false;
        settings_load(alone, sets);
        return print_judged(plan, alone, NULL, &order, error);
    }
    return print_judged(plan, samples, verdicts, &order, error);
}

/* Prints the results.  Failed runs come first in *error: a failed expectation or a missing metric may follow from
 * them. */
static bool conclude(const Plan *plan, const char *place, Outcome *outcome, GError **error)
{
    bool done = report(plan, place, outcome, error);
    bool may_follow = !done && outcome->problem && g_error_matches(*error, SIM_ERROR, SIM_ERROR_UNKNOWN);
    if (!done && !may_follow && !g_error_matches(*error, SIM_ERROR, SIM_ERROR_EXPECTATION)) return false;
    print_effort(outcome, place);
    if (outcome->one_thread) g_printerr("note: --threads: one thread was used, because %s\n", outcome->one_thread);
    if (outcome->capped)
        g_printerr("note: precision %g was not reached after %u replications; increase replications-max\n",
                   plan->precision, outcome->last - outcome->first + 1);
    if (!outcome->problem) return done;
    g_clear_error(error);
    g_propagate_error(error, g_steal_pointer(&outcome->problem));
    return false;
}

/* Adds a line to the errors of a scenario that leaves the protocol open. */
static void hint_at_choose(const char *path, const char *const *overrides, GError *failure)
{
    if (!question_is_open(path, overrides)) return;
    g_autofree char *errors = failure->message, *quoted = layout_shell_path(path);
    g_autofree char *plugins = plugin_options_here(NULL);
    failure->message = g_strdup_printf("%s\nTo find a protocol that meets the goal: banyan choose %s%s", errors, quoted,
                                       plugins);
}

/* Reading results prints the note on their version, which names the page that explains changed values. */
static void print_corrections(const char *place)
{
    g_autoptr(GError) ignored = NULL;
    g_autoptr(Samples) samples = samples_read(place, SAMPLES_ALL, &ignored);
    (void)samples;
}

static bool run(char **arguments, GError **error)
{
    g_autoptr(GError) failure = NULL;
    if (!ranks_begin(error)) return false;
    g_auto(GStrv) overrides = overrides_new(NULL, sets, seed, replications);
    Experiment experiment = {
        .overrides = (const char *const *)overrides, .plugins = (const char *const *)plugin_paths,
        .fresh = fresh, .only = only, .trace = trace, .trace_drops = trace_drops, .imprecision = printed_imprecision,
        .update = update, .update_hint = only ? "without --only, --update" : "--update",
        .follows_edits = !sets && !seed && !replications && !directory && !only,
        .progress = isatty(STDERR_FILENO) && !(only && plugin_paths),       /* a debugger may need the terminal */
    };
    bool ready = check_options(&experiment, &failure) && plugins_load(&failure) &&
                 files_check(arguments, "run", &failure);
    g_autoptr(Plan) plan = ready ? files_plan(arguments, experiment.overrides, &failure) : NULL;
    if (plan && (warnings_strict || ranks_number() == 0) && !warnings_of_plan(plan, &failure))
        g_clear_pointer(&plan, plan_free);
    if (plan && !has_trace_for_drops(plan, &failure)) g_clear_pointer(&plan, plan_free);
    experiment.plan = plan;
    g_autofree char *place = directory ? g_strdup(directory)
                           : plan ? g_build_filename("results", plan->stem, NULL) : NULL;
    experiment.directory = place;
    if (ranks_number() > 0) {           /* with MPI, only rank 0 prints the results; the other ranks only do runs */
        experiment_serve(&experiment, failure);
        return true;
    }
    if (!plan) {
        if (ready && !arguments[1]) hint_at_choose(arguments[0], experiment.overrides, failure);
        g_propagate_error(error, g_steal_pointer(&failure));
        return false;
    }
    for (guint i = 0; i < plan->notes->len; i++) g_printerr("note: %s\n", (char *)plan->notes->pdata[i]);
    g_autoptr(GPtrArray) sites = plan_selector_lines(plan, SELECTORS_SITES_OF_NAMED_NODES);
    for (guint i = 0; i < sites->len; i++) g_printerr("note: %s\n", (char *)sites->pdata[i]);
    if (!fresh) merge_keep_replications(plan, &experiment);
    g_auto(Outcome) outcome = { 0 };
    if (!experiment_run(&experiment, &outcome, error)) {
        if (outcome.disagrees) print_corrections(place);
        return false;
    }

    bool is_default = source_is_default(arguments, place);
    g_autofree char *files = is_default ? files_arguments(arguments) : NULL;
    g_autofree char *results = is_default ? source_default_results(arguments) : g_strdup(place);
    order.files = files;
    order.results = results;
    return conclude(plan, place, &outcome, error) && warnings_conclude(error);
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
               "the delivery ratio, latency and cost of each variant and sweep point; --all and --metric print other "
               "metrics.  `banyan compare` prints the differences between variants, and `banyan plot` writes the main "
               "table for LaTeX and Markdown.\n\n"
               FILES_HELP "  The results are then in a directory such as results/tree+mesh, with the joined scenario "
               "as joined.ini.\n\n"
               "Runs that are already stored are not repeated, so the same command resumes after Ctrl-C or a crash, "
               "and you can add replications later.  After you edit the scenario, the runs of all unchanged variants and "
               "sweep points are reused, and the previous results move to earlier/1, earlier/2 and so on.  Figures and "
               "reports move there too, also when runs are only added.  This needs --update with -o, --set, --seed or "
               "--replications, if another scenario file or version made the results, or if only an input file has "
               "changed.  Only --fresh deletes runs.  If you undo an edit, its runs are taken from earlier/.  After an "
               "upgrade, --update repeats all runs, and says which metrics have changed.\n\n"
               "Each worker process (-j) executes one run at a time.  --threads N divides each run among N threads, "
               "with exactly the same results.  Threads help only in large runs.  If a feature needs one thread, a "
               "note names it; the manual's page Limits lists these features.\n\n"
               "With an MPI launcher, as in `mpirun -n 64 banyan run SCENARIO`, rank 0 stores the results and every "
               "other rank executes one run at a time; -j has no effect.  The results are the same.\n\n"
               "Exit status: 0 success; 1 system error; 2 invalid input; 3 an expectation failed; 130 stopped by "
               "Ctrl-C, with all finished runs stored.",
    .options = options, .least = 1, .most = -1, .run = run,
};
