/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `choose`: finds the protocol, the overlay and the keys that meet the [expect] sections at the lowest cost. */
#include "cli/question.h"
#include "analysis/choose/choice.h"
#include "core/duration.h"
#include "report/judge/causes.h"
#include "report/format/layout.h"
#include "scenario/own/requested.h"

#define LONG_SEARCH_S 30.0 /* a longer search is announced with its estimate */

static char *metric;

static const GOptionEntry options[] = { { "minimize", 0, 0, G_OPTION_ARG_STRING, &metric,
                                          "cost to minimize (default: " CHOICE_COST ")", "METRIC" },
                                        STORE_OPTIONS("choose"),
                                        SEARCH_STRICT_OPTION,
                                        QUESTION_OPTIONS,
                                        { 0 } };

static void print_answer(const Choice *choice, const char *place)
{
    g_autoptr(Document) document = choice_screen(choice);
    if (choice->meeting) {
        g_autofree char *chosen = g_build_filename(place, CHOICE_FILE, NULL);
        g_autofree char *scenario = question_arguments(chosen, NULL);
        g_autofree char *results = layout_shell_path(place);

        document_closing(document, "The results are in %s.", place);
        document_command(document, "draw latency against cost", "banyan plot %s", results);
        document_command(document, "run all that meet the goal", "banyan run %s", scenario);
    }
    print_screen(document);
}

static void announce(const Choice *choice, unsigned workers)
{
    ChoiceEffort effort = choice_effort(choice);
    double seconds = effort.seconds / MAX(workers, 1);
    if (seconds < LONG_SEARCH_S)
        return;

    g_autofree char *time = duration_estimate(seconds);
    g_printerr("note: the search is expected to take %s, and about %.0f MB of memory per worker.  After Ctrl-C, the "
               "same command%s continues.\n",
               time, (double)effort.bytes / 1e6 + 1, question_options.fresh ? " without --fresh" : "");
}

/* Searches, unless it is proved that nothing can meet the goal. */
static bool answer(Choice *choice, Question *question, const Experiment *experiment, GError **error)
{
    unsigned workers;
    if (!choice_prepare(choice, question, metric ? metric : CHOICE_COST, error) ||
        !chosen_may_replace(experiment, question, error) || !experiment_workers(experiment, &workers, error) ||
        !choice_find_limit(choice, error))
        return false;
    if (choice->limit.proved && !budget_forced)
        return true;
    if (experiment->fresh && !chosen_begin_afresh(experiment, question, error))
        return false;

    if (choice->limit.proved)
        g_printerr("note: %s\n", choice->limit.beyond);
    announce(choice, workers);
    return choice_search(choice, experiment, error);
}

/* The notes have told the remarks of the winner's first run.  With --strict, some of them are also warnings. */
static bool conclude_strictly(const Choice *choice, GError **error)
{
    const Standing *best = choice->standings;
    g_autoptr(GPtrArray) notices = notices_new();
    causes_of_run(((const MeasuredRun *)best->runs->pdata[0])->trial.result, choice_settled_remark(choice), notices);
    for (guint i = notices->len; i-- > 0;)
        if (!warnings_strict || ((const ResultNotice *)notices->pdata[i])->kind != NOTICE_WARNING)
            g_ptr_array_remove_index(notices, i);

    warnings_of_analysis(notices);
    return warnings_conclude_search(!evidence_lacks_runs(best->proof) && !best->proof.bound_goal, error);
}

/* Stores and prints the result.  Fails with SIM_ERROR_EXPECTATION if no protocol meets the goal. */
static bool conclude(const Choice *choice, const Experiment *experiment, GError **error)
{
    g_autoptr(GPtrArray) notes = choice_notes(choice);
    if (!chosen_store(choice, experiment, error))
        return false;

    if (question_wants_json())
        question_print(choice_json(choice));
    else
        print_answer(choice, experiment->directory);
    print_notes(notes, NULL);
    if (choice->meeting)
        return conclude_strictly(choice, error);

    g_autofree char *remedy = choice_remedy(choice);
    return error_set(error, SIM_ERROR_EXPECTATION, "%s; %s",
                     choice->runs ? "no protocol was found to meet the [expect] sections"
                                  : "the [expect] sections lie beyond the physical limit",
                     remedy);
}

/* Repeats an unsuccessful search with the workload as a single burst instead of a continuous stream, and reports one of
 * the two results. */
static bool retry_as_burst(const char *path, const Choice *as_stream, const Experiment *experiment, GError **error)
{
    Experiment retry = *experiment;
    retry.fresh = experiment->fresh && !as_stream->runs;

    g_autoptr(Question) question = stream_question_read(path, experiment->overrides, SHORT_IS_BURST, error);
    g_auto(Choice) choice = { 0 };
    if (!question || !answer(&choice, question, &retry, error))
        return false;

    /* A limit that holds only for the longer stream proves nothing about the workload as written. */
    if (!choice.meeting && (as_stream->runs || !choice.runs))
        return conclude(as_stream, experiment, error);

    g_printerr("note: no protocol was found to meet the goal as a continuous stream, so this answer is for the "
               "workload as written, as a single burst.  For a stream, set `duration`.  " STREAM_ADVICE "\n");
    return conclude(&choice, experiment, error);
}

static bool run(char **arguments, GError **error)
{
    requested_by_option(&metric);
    Experiment experiment;
    if (!question_begin(&experiment, error))
        return false;

    g_autoptr(Question) question = stream_question_read(arguments[0], experiment.overrides, SHORT_IS_STREAM, error);
    if (!question || !warnings_of_plan(question->written, error))
        return false;
    print_notes(question->written->notes, NULL);
    print_notes(question->notes, NULL);

    experiment.plan = question->written;
    experiment.directory = question_directory(question->written, "choose");

    g_auto(Choice) choice = { 0 };
    if (!answer(&choice, question, &experiment, error))
        return false;
    if (!choice.meeting && question->may_be_burst)
        return retry_as_burst(arguments[0], &choice, &experiment, error);
    return conclude(&choice, &experiment, error);
}

const Command command_choose = {
    .name = "choose",
    .task = TASK_ANALYZE,
    .example = "goal.ini",
    .usage = "SCENARIO [--minimize METRIC] [options]",
    .summary = "find the protocol that meets the expectations at the lowest cost",
    .details =
        "The scenario has a network, workloads, failures, [expect] sections as the goal, and an [overlay] with only "
        "`nodes`.  A fully specified overlay is kept.  Any [protocol] or [variant] sections, including those that use "
        "a plug-in, compete unchanged.\n\n"
        "Tries each protocol family on suitable overlays, tunes its main parameters, and confirms the best setting "
        "with new seeds.  A stream must not exceed the capacity of any link or processor.  Prints a row for each "
        "family, the physical limit, and the parameters of the winner.  If the goal lies beyond that limit, the search "
        "is skipped unless --force is given.\n\n"
        "Writes chosen.ini, a scenario with one variant for each family that meets the goal; `banyan plot` draws their "
        "latency versus their cost.  The runs are stored, so the same command resumes after Ctrl-C.\n\n"
        "Exit status: 0 a protocol was found; 3 none meets the goal, or with --strict, the winner is not "
        "proven to; otherwise as for `run`.",
    .options = options,
    .least = 1,
    .most = 1,
    .run = run,
};
