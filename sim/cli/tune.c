/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `tune`: finds the cheapest variant and sweep point that meets the [expect] sections. */
#include <stdio.h>

#include "cli/question.h"
#include "report/stored/headline.h"
#include "report/judge/causes.h"
#include "report/export.h"
#include "report/stored/absence.h"
#include "analysis/tune/tuning.h"
#include "scenario/own/requested.h"

static char *metric;

static const GOptionEntry options[] = { { "minimize", 0, 0, G_OPTION_ARG_STRING, &metric,
                                          "cost to minimize: a metric, or a key of [sweep] (default: messages)",
                                          "COST" },
                                        STORE_OPTIONS("tune"),
                                        SEARCH_STRICT_OPTION,
                                        QUESTION_OPTIONS_WITH_FORMATS("table (default), json or latex (tex)"),
                                        { 0 } };

static GPtrArray *notices_of(const Tuning *tuning)
{
    GPtrArray *notices = notices_new();
    causes_of_results(tuning->samples, NULL, notices);

    if (tuning->best && tuning->best->cut_goal) {
        g_autofree char *bound = goal_bound_note(tuning->best->cut_goal);
        notices_add(notices, NOTICE_NOTE, "%s", bound);
    }

    g_autofree char *lateness = goal_lateness_note(tuning->plan->expects, tuning->metric, tuning->plan->scenarios[0]);
    if (lateness)
        notices_add(notices, NOTICE_NOTE, "%s", lateness);

    if (headline_has_window(tuning->samples) && goals_have_windows(tuning->plan))
        notices_add(notices, NOTICE_NOTE, "a goal counts the %s if that is worse than the whole stream",
                    headline_window_words(tuning->samples));

    g_autofree char *absent = absence_sentence(tuning->samples);
    if (absent)
        notices_add(notices, NOTICE_NOTE, "%s", absent);
    return notices;
}

static const char *remedy_of(const Tuning *tuning)
{
    for (uint32_t i = 0; i < tuning->count; i++)
        if (!tuning->settings[i].absence)
            return "sweep more values, or lower the goal";
    return GOAL_WITHOUT_DELIVERIES;
}

static void print_latex(Document *document, const Plan *plan)
{
    document_table_label(document, "tune");
    document_fold_into_table(document);

    g_autofree char *text = document_latex(document, (DocumentFrame){ .form = FORM_FLOATS, .stem = plan->stem });
    fputs(text, stdout);
}

static bool run(char **arguments, GError **error)
{
    requested_by_option(&metric);
    question_options.offers_latex = true;
    bool is_latex = print_style(&(PrintOrder){ .format = question_options.format }) == TABLE_LATEX;
    Experiment experiment;

    g_autoptr(Plan) plan = question_plan(&experiment, arguments[0], "replications-max", error);
    if (!plan)
        return false;

    const char *place = question_directory(plan, "tune");
    experiment.directory = place;
    g_auto(Tuning) tuning = { 0 };
    if (!tuning_search(&experiment, plan, metric ? metric : "messages", &tuning, error))
        return false;

    g_autoptr(Goals) goals = export_finish(plan, tuning.samples, place, error);
    if (!goals)
        return false;

    g_autoptr(Document) document = question_wants_json() ? NULL : tuning_screen(&tuning);
    g_autoptr(GPtrArray) notices = notices_of(&tuning);

    g_clear_pointer(&tuning.samples, samples_free);
    if (!tuning_store(&tuning, place, error))
        return false;

    if (is_latex) {
        print_latex(document, plan);
    } else if (document) {
        g_autofree char *results = question_arguments(place, NULL);
        document_closing(document, "The results are in %s.", place);
        document_command(document, "draw the goal's metric against cost", "banyan plot %s", results);
        print_screen(document);
    } else {
        question_print(tuning_json(&tuning));
    }
    warnings_of_analysis(notices);

    if (!tuning.best)
        return error_set(error, SIM_ERROR_EXPECTATION, "no setting meets the [expect] sections; %s",
                         remedy_of(&tuning));
    return warnings_conclude_search(tuning.best != tuning.unproven, error);
}

const Command command_tune = {
    .name = "tune",
    .task = TASK_ANALYZE,
    .example = "goal.ini --minimize messages",
    .usage = "SCENARIO --minimize COST [options]",
    .summary = "find the cheapest setting that meets the expectations",
    .details = "Searches the variants and the [sweep].  A setting meets an [expect] section if its runs "
               "prove it, as in `run`.  A goal of exactly 0 or 100 % is met if no run misses it.  An [expect] with "
               "`of` or `where` applies only to the matching settings, and a setting without any goal cannot win.  A "
               "limit on a percentile counts a miss as never arriving.  Another goal on a metric that counts only some "
               "observations, such as a mean latency, also requires that it covers 90 % of them (99 % for a maximum), "
               "unless another [expect] sets that share.\n\n"
               "Each setting gets 3 runs; then only the cheapest that can still win get more, up to replications-max.  "
               "At least 400 runs with new seeds confirm the winner, unless its results are exact, or replications-max "
               "or a budget of 200 million events allows only fewer.  If no setting can prove a share of successes, "
               "the cheapest whose mean meets the goals is named as not proven.  The runs are stored, so the same "
               "command resumes after Ctrl-C, and `banyan plot` draws benefit versus cost.\n\n"
               "Exit status: 0 a setting was found; 3 no setting meets the goals, or with --strict, none is proven "
               "to; otherwise as for `run`.",
    .options = options,
    .least = 1,
    .most = 1,
    .run = run,
};
