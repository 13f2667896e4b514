/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the runs of a standing as results, so that they have the values, marks and intervals of `run`. */
#include "analysis/choose/choice.h"
#include "analysis/trial_samples.h"
#include "report/judge/expectation.h"
#include "report/stored/final_losses.h"

/* `measured` is an array of MeasuredRun *.  Leaves *samples unchanged if no run has a result. */
static bool summarize_runs(const Choice *choice, const Standing *standing, const GPtrArray *measured, Samples **samples,
                           GError **error)
{
    g_autofree uint32_t *replications = g_new(uint32_t, measured->len + 1);
    g_autoptr(GPtrArray) results = g_ptr_array_new();
    for (guint i = 0; i < measured->len; i++) {
        const Trial *trial = &((const MeasuredRun *)measured->pdata[i])->trial;
        replications[results->len] = trial->name.replication;
        if (trial->result)
            g_ptr_array_add(results, trial->result);
    }
    if (!results->len)
        return true;

    const Contender *contender = standing->contender;
    g_autoptr(GArray) lines = setup_lines(standing->setup);
    TrialRuns runs = { contender->family ? choice->question->base : choice->question->written, contender->variant, 0,
                       replications, results->len };
    *samples = trial_samples_new(&runs, &(TrialVariant){ lines, standing->setup->edited->scenario, results }, 1, error);
    if (*samples)
        samples_add_zeros(*samples, choice->metric);
    return *samples != NULL;
}

/* The search has used only the variation between the runs, so that a failure which none has had rejects no setting. */
static bool check_interruption(const Choice *choice, Standing *standing, const Expect *goal, GError **error)
{
    g_autoptr(Samples) further = NULL;
    if (!summarize_runs(choice, standing, standing->further_runs, &further, error))
        return false;

    double high = samples_named(further ? further : standing->samples, 0, 0, goal->metric).high;
    if (high > 0 && !expectation_holds(goal, high)) {
        standing->too_few_runs = true;
        standing->possible_interruption = high;
    }
    return true;
}

bool standing_summarize(const Choice *choice, Standing *standing, GError **error)
{
    if (!summarize_runs(choice, standing, standing->runs, &standing->samples, error))
        return false;

    standing->possible_interruption = 0;
    standing->bound_goal = NULL;
    if (standing->verdict != VERDICT_MEETS)
        return true;

    const GPtrArray *goals = choice->question->base->expects;
    for (guint i = 0; i < goals->len; i++) {
        const Expect *goal = goals->pdata[i];
        if (standing->samples && expectation_rests_on_bound(goal, standing->samples, 0, 0))
            standing->bound_goal = goal;
        if (is_interruption(goal->metric) && !goal_is_exact(goal) && !check_interruption(choice, standing, goal, error))
            return false;
    }
    return true;
}
