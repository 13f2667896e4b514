/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/why_messaging.h"

#include "analysis/replay.h"
#include "analysis/why/shortfall.h"
#include "cli/question.h"
#include "core/temporary.h"
#include "experiment/numbering.h"
#include "report/judge/result_warnings.h"
#include "report/stored/account.h"
#include "report/summary/messaging.h"
#include "report/summary/blocks.h"
#include "scenario/place.h"

bool why_is_about_messaging(const Plan *plan, uint32_t variant)
{
    for (uint64_t group = 0; group < numbering_groups(plan); group++) {
        const Scenario *scenario = plan->scenarios[group];
        if (why_selects(plan, group, variant, POINT_ALL) &&
            (scenario->workloads->len || scenario_protocol(scenario)->publishes))
            return false;
    }
    return plan->has_models;
}

/* Stores the runs of the question in `directory`, and reads them. */
static Samples *simulate(const MessagingQuestion *question, const char *directory, GError **error)
{
    const Plan *plan = question->experiment->plan;
    g_autofree uint32_t *wanted = g_new0(uint32_t, numbering_groups(plan));
    for (uint64_t group = 0; group < numbering_groups(plan); group++)
        if (why_selects(plan, group, question->variant, question->point))
            wanted[group] = plan->replications;

    Experiment experiment = *question->experiment;
    experiment.directory = directory;
    experiment.wanted = wanted;

    g_auto(Outcome) outcome = { 0 };
    if (!experiment_run(&experiment, &outcome, error) || !outcome_check(&outcome, error))
        return NULL;
    return samples_read(directory, (SampleRange){ .last = UINT32_MAX, .finished = true }, error);
}

static void screen_print(const MessagingQuestion *question, const Shortfall *shortfall)
{
    g_autoptr(Document) document = document_new();
    setup_add_to_document(document, shortfall->samples);
    shortfall_add(document, shortfall);
    if (question->stored && question->stored != shortfall->samples)
        document_note(document, "",
                      "The stored results have no final states, so Banyan has simulated the scenario again.");

    g_autoptr(GPtrArray) advice = notices_new();
    messaging_advise(shortfall->samples, advice);
    document_add_notes(document, advice);
    print_screen(document);
}

/* The trials are compared with the stored runs, so this version must be able to repeat these. */
static bool confirm(const Shortfall *shortfall, Trials *trials, GError **error)
{
    FOR_ITEMS (const ShortfallRow, row, shortfall->rows) {
        if (!row->replications->len)
            continue;

        WhyRun run = { shortfall->plan, row->variant, row->point, g_array_index(row->replications, uint32_t, 0) };
        if (!replay_confirm(shortfall->samples, &run, trials, error))
            return false;
    }
    return true;
}

static bool answer(const MessagingQuestion *question, const Samples *samples, GError **error)
{
    const Plan *plan = question->experiment->plan;
    g_autofree char *files = plan_files_text(plan);
    if (!account_is_recorded(samples))
        return error_set(
            error, SIM_ERROR_RESULT,
            "%s: the runs have no publications, and no final states of calls or messages; add a [producer], "
            "[rpc-client] or [socket-client], and give no metric of your own the name of a state",
            files);

    g_autoptr(Shortfall) shortfall = shortfall_read(plan, samples, question->variant, question->point);
    trials_step(question->trials, STEP_CAUSES, 0);
    if (!confirm(shortfall, question->trials, error) || !shortfall_try(shortfall, question->trials, error))
        return false;

    trials_wipe(question->trials);
    if (question_wants_json())
        question_print(shortfall_json(shortfall));
    else
        screen_print(question, shortfall);

    g_autoptr(GPtrArray) remarks = remark_texts(samples);
    print_notes(remarks, NULL);
    return true;
}

bool why_messaging(const MessagingQuestion *question, GError **error)
{
    if (question->stored && account_is_recorded(question->stored))
        return answer(question, question->stored, error);

    g_autoptr(TemporaryDirectory) directory = temporary_directory_new(error);
    g_autoptr(Samples) samples = directory ? simulate(question, directory, error) : NULL;
    return samples && answer(question, samples, error);
}
