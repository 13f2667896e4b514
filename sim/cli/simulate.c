/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/simulate.h"

#include <math.h>

#include "cli/stored.h"
#include "core/temporary.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "report/export.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "scenario/replications.h"

static double printed_imprecision(sqlite3 *db, const Plan *plan)
{
    const double with_too_few_runs = 1.2; /* rare failures that no run has sampled can lie outside the interval */
    g_autoptr(Samples) samples = samples_borrow(db, plan->text, SAMPLES_ALL, NULL);
    if (!samples)
        return NAN;

    /* Unless the scenario names a metric, it means the delivery ratio whose interval the summary prints. */
    const char *metric = plan->precision_metric;
    if (!settings_of_experiment(samples, "precision-metric") && headline_has(samples, headline_metric(samples)))
        metric = headline_metric(samples);

    samples_add_zeros(samples, metric);
    Estimate mean = samples_reported(samples, (RowId){ 0, 0 }, metric);
    double wanted = plan->precision * (measure_is_share(metric) ? 1 : fabs(mean.value));
    bool is_always_zero = wanted == 0 && mean.variance == 0; /* no number of runs gives it a relative precision */
    double width = estimate_half_width(&mean), excess = width == 0 || is_always_zero ? 0 : width / wanted;
    return mean.few_runs ? fmax(excess, with_too_few_runs) : excess;
}

static bool read_samples(Simulated *simulated, const Experiment *experiment, GError **error)
{
    const Outcome *outcome = &simulated->outcome;
    g_autofree char *place = error_text(experiment->directory);
    if (outcome->unused && !replications_are_auto(experiment->plan))
        g_printerr("note: %" G_GUINT64_FORMAT " stored runs are left out, because the scenario does not ask for their "
                   "replications; to include them, give compare, plot or report the directory %s\n",
                   outcome->unused, place);

    SampleRange range = { .first = outcome->first, .last = outcome->last, .without = outcome->surplus };
    simulated->samples = samples_read(experiment->directory, range, error);
    if (!simulated->samples)
        return false;
    if (!meta_has_hash(simulated->samples->db, experiment->plan))
        return error_set(error, SIM_ERROR_RESULT,
                         "%s: another command has just replaced these results; try again when it has ended",
                         experiment->directory);

    /* Another command may have stored its options meanwhile. */
    settings_load(simulated->samples, (char *const *)experiment->overrides);
    return true;
}

/* Returns the verdicts.  With many rows, writing the exports takes longer than all else, so current ones stay. */
static Goals *judge_and_export(const Simulated *simulated, const Experiment *experiment, GError **error)
{
    const Plan *plan = experiment->plan;
    g_autofree char *options = experiment->overrides ? g_strjoinv("\n", (char **)experiment->overrides) : g_strdup("");
    g_autofree char *view =
        g_strdup_printf("%u to %u\n%s\n%s", simulated->outcome.first, simulated->outcome.last, options, plan->text);
    if (outputs_have_exports(experiment->directory, view))
        return goals_judge(plan, simulated->samples);

    Goals *goals = export_finish(plan, simulated->samples, experiment->directory, error);
    if (goals)
        outputs_record_exports(experiment->directory, view);
    return goals;
}

bool simulate(Simulated *simulated, const Experiment *experiment, DrawingLock *lock, GError **error)
{
    Experiment judged = *experiment;
    judged.imprecision = printed_imprecision;
    if (!experiment_run(&judged, &simulated->outcome, error))
        return false;
    if (!drawing_lock_share(lock, experiment->directory, error) || !read_samples(simulated, experiment, error))
        return false;

    simulated->goals = judge_and_export(simulated, experiment, error);
    return simulated->goals != NULL;
}

void simulated_clear(Simulated *simulated)
{
    g_clear_pointer(&simulated->goals, goals_free);
    g_clear_pointer(&simulated->samples, samples_free);
    outcome_clear(&simulated->outcome);
}

bool simulated_conclude(Simulated *simulated, const Plan *plan, GError **error)
{
    Outcome *outcome = &simulated->outcome;
    if (outcome->one_thread)
        g_printerr("note: --threads: one thread was used, because %s\n", outcome->one_thread);
    if (outcome->capped)
        g_printerr("note: precision %g was not reached after %u replications; increase replications-max\n",
                   plan->precision, outcome->last - outcome->first + 1);
    return outcome_check(outcome, error);
}

static bool run_first_replications(Experiment experiment, const char *directory, GError **error)
{
    const Plan *plan = experiment.plan;
    g_autofree uint32_t *wanted = g_new(uint32_t, numbering_groups(plan));
    for (uint64_t group = 0; group < numbering_groups(plan); group++)
        wanted[group] = plan->replications;

    g_auto(Outcome) outcome = { 0 };
    experiment.directory = directory;
    experiment.wanted = wanted;
    return experiment_run(&experiment, &outcome, error);
}

bool simulate_replace_auto(Plan *plan, const Experiment *experiment, const char *results, GError **error)
{
    uint32_t count = replications_are_auto(plan) ? stored_replications(results, plan) : plan->replications;
    if (!count) {
        g_autoptr(TemporaryDirectory) directory = temporary_directory_new(error);
        if (!directory || !run_first_replications(*experiment, directory, error))
            return false;
        count = stored_replications(directory, plan);
    }

    replications_replace_auto(plan, MAX(count, plan->replications));
    return true;
}

Samples *simulate_to_samples(const Experiment *experiment, GError **error)
{
    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    g_auto(Simulated) simulated = { 0 };
    if (!simulate(&simulated, experiment, &lock, error) || !simulated_conclude(&simulated, experiment->plan, error))
        return NULL;
    return g_steal_pointer(&simulated.samples);
}
