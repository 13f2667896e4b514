/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/evidence.h"

#include <math.h>

#include "analysis/trial_samples.h"

bool evidence_read(const Contender *contender, const Setup *setup, const GPtrArray *runs, Samples **samples,
                   GError **error)
{
    g_autofree uint32_t *replications = g_new(uint32_t, runs->len + 1);
    g_autoptr(GPtrArray) results = g_ptr_array_new();
    for (guint i = 0; i < runs->len; i++) {
        const Trial *trial = &((const MeasuredRun *)runs->pdata[i])->trial;
        replications[results->len] = trial->name.replication;
        if (trial->result)
            g_ptr_array_add(results, trial->result);
    }
    *samples = NULL;
    if (!results->len)
        return true;

    const Question *question = contender->question;
    TrialRuns trials = { contender->family ? question->base : question->written, contender->variant, 0, replications,
                         results->len };
    *samples = trial_samples_new(&trials, &(TrialVariant){ setup->lines, setup->edited->scenario, results }, 1, error);
    if (*samples)
        expectation_look_up(question->base, *samples);
    return *samples != NULL;
}

/* If the written workload is too short for a measure of load, the longer stream gives it. */
static Verdict judge_load(const Contender *contender, const Setup *setup, const GPtrArray *runs, const Expect *goal)
{
    g_autoptr(GPtrArray) longer = g_ptr_array_new();
    FOR_POINTERS (const MeasuredRun, run, runs)
        g_ptr_array_add(longer, (gpointer)(run->load ? run->load : run));

    g_autoptr(Samples) samples = NULL;
    if (!evidence_read(contender, setup, longer, &samples, NULL) || !samples)
        return (Verdict){ .deciding.judged.value = NAN };
    return goal_judge(goal, samples, (RowId){ 0, 0 });
}

static void evidence_add(Evidence *evidence, const Verdict *verdict)
{
    const GoalCondition *condition = &verdict->deciding;
    evidence->shortfall += goal_shortfall(&condition->goal, condition->lacks_end ? INFINITY : condition->judged.value);
    evidence->is_too_close |= verdict->is_too_close;
    if (verdict->doubt == DOUBT_BOUND)
        evidence->bound_goal = verdict->expect;

    bool is_first = evidence->unproven.doubt == DOUBT_NONE;
    if (verdict_lacks_runs(verdict) && (is_first || verdict->runs_needed > evidence->unproven.runs_needed))
        evidence->unproven = *verdict;
}

/* Runs that cannot be read miss the goals.  The error shows when the standing is read for the answer. */
static Evidence evidence_new(const Contender *contender, const Setup *setup, const GPtrArray *runs, double of_load)
{
    g_autoptr(Samples) samples = NULL;
    if (!evidence_read(contender, setup, runs, &samples, NULL) || !samples)
        return (Evidence){ .shortfall = INFINITY };

    Evidence evidence = { .shortfall = of_load };
    const GPtrArray *goals = contender->question->base->expects;
    FOR_POINTERS (const Expect, goal, goals) {
        Verdict verdict = goal_judge(goal, samples, (RowId){ 0, 0 });
        if (!verdict.deciding.judged.count && metric_is_of_load(goal->metric))
            verdict = judge_load(contender, setup, runs, goal);
        evidence_add(&evidence, &verdict);
    }
    return evidence;
}

Evidence evidence_of(const Contender *contender, Setup *setup, const GPtrArray *runs)
{
    double of_load = runs_load_shortfall((const MeasuredRun *const *)runs->pdata, runs->len);
    if (isinf(of_load))
        return (Evidence){ .shortfall = INFINITY };

    g_autoptr(GBytes) key = g_bytes_new(runs->pdata, runs->len * sizeof *runs->pdata);
    Evidence *known = g_hash_table_lookup(setup->evidence, key);
    if (!known) {
        known = g_new(Evidence, 1);
        *known = evidence_new(contender, setup, runs, of_load);
        g_hash_table_insert(setup->evidence, g_steal_pointer(&key), known);
    }
    return *known;
}
