/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `choose`: finds the protocol, the overlay and the keys that meet the [expect] sections at the lowest cost. */
#include <stdio.h>

#include "cli/question.h"
#include "experiment/store.h"
#include "analysis/choose/choice.h"
#include "report/layout.h"
#include "figure/view/front.h"

static char *metric, *directory;
static gboolean fresh;

static const GOptionEntry options[] = { { "minimize", 0, 0, G_OPTION_ARG_STRING, &metric,
                                          "the cost that should be lowest (default: " CHOICE_COST ")", "METRIC" },
                                        { "output", 'o', 0, G_OPTION_ARG_FILENAME, &directory,
                                          "directory for the results (default: results/<scenario>-choose)", "DIR" },
                                        { "fresh", 0, 0, G_OPTION_ARG_NONE, &fresh,
                                          "delete earlier results of this directory first", NULL },
                                        QUESTION_OPTIONS,
                                        { 0 } };

static void print_next_steps(const char *place)
{
    g_autofree char *chosen = g_build_filename(place, CHOICE_FILE, NULL);
    g_autofree char *file = layout_shell_path(chosen), *results = layout_shell_path(place);
    g_autoptr(GString) plugins = g_string_new("");
    for (char **path = plugin_paths; path && *path; path++) {
        g_autofree char *quoted = layout_shell_path(*path);
        g_string_append_printf(plugins, " --plugin %s", quoted);
    }
    printf("All that meet the goal: banyan run %s%s\n", file, plugins->str);
    printf("Latency against cost:   banyan plot %s\n", results);
}

/* Searches, unless it is proved that nothing can meet the goal. */
static bool answer(Choice *choice, const Experiment *experiment, GError **error)
{
    const Limit *limit = &choice->limit;
    bool searches = !limit->proved || budget_forced;
    if (!chosen_may_replace(experiment, choice->question, error))
        return false;
    if (searches && limit->beyond)
        g_printerr("note: %s\n", limit->beyond);
    if (searches && !choice_search(choice, experiment, error))
        return false;
    if (!chosen_store(choice, experiment->directory, error))
        return false;
    return !choice->meeting ||
           store_set_meta(experiment->directory, FRONT_WINNER, choice->standings[0].contender->name, error);
}

static bool run(char **arguments, GError **error)
{
    Experiment experiment;
    g_auto(GStrv) overrides = NULL;
    if (!question_begin(&experiment, &overrides, error))
        return false;
    g_autoptr(Question) question = question_read(arguments[0], experiment.overrides, error);
    if (!question || !warnings_of_plan(question->written, error))
        return false;
    question_notes(question->written->notes, NULL);
    question_notes(question->notes, NULL);
    g_autofree char *place =
        directory ? g_strdup(directory) : g_strconcat("results/", question->written->stem, "-choose", NULL);
    experiment.plan = question->written;
    experiment.directory = place;
    experiment.fresh = fresh;
    g_auto(Choice) choice = { 0 };
    if (!budget_check(question->written, error) || !budget_check(question->base, error) ||
        !choice_prepare(&choice, question, metric ? metric : CHOICE_COST, error) ||
        !answer(&choice, &experiment, error))
        return false;
    question_print(question_wants_json() ? choice_json(&choice) : choice_text(&choice, print_width()));
    if (choice.meeting && !question_wants_json())
        print_next_steps(place);
    g_autoptr(GPtrArray) notes = choice_notes(&choice);
    question_notes(notes, NULL);
    return choice.meeting || error_set(error, SIM_ERROR_EXPECTATION, "%s; lower the goal, or improve the network",
                                       choice.runs ? "no protocol was found to meet the [expect] sections"
                                                   : "the [expect] sections lie beyond the physical limit");
}

const Command command_choose = {
    .name = "choose",
    .usage = "SCENARIO [--minimize METRIC] [options]",
    .summary = "find the protocol that meets the expectations at the lowest cost",
    .details = "The scenario has a network, workloads, failures, [expect] sections as the goal, and an [overlay] with "
               "only `nodes`.  A whole overlay stays as it is.  A [protocol] or [variant] sections, also from a "
               "plug-in, compete as they are written.\n\n"
               "Tries each family of protocols on overlays that suit it, searches its main keys, and confirms the best "
               "setting with new seeds.  A stream must not need more than 100 % of any link or processor.  Prints a "
               "row for each family, the physical limit, and the keys of the winner.  If the goal lies beyond that "
               "limit, nothing is searched, unless --force is given.\n\n"
               "Writes chosen.ini, a scenario with one variant for each family that meets the goal; `banyan plot` "
               "draws their latency against their cost.  The runs are stored, so the same command continues after "
               "Ctrl-C.\n\n"
               "Exit status: 0 a protocol was found; 3 none meets the goal; otherwise as for `run`.",
    .options = options,
    .least = 1,
    .most = 1,
    .run = run,
};
