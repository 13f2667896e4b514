/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/why/shortfall.h"

#include <math.h>

#include "analysis/known_mean.h"
#include "analysis/replay.h"
#include "core/metric_text.h"
#include "experiment/workers/budget.h"
#include "registry.h"
#include "report/stored/account.h"
#include "report/stored/planned.h"
#include "report/stored/work.h"
#include "report/summary/messaging.h"

/* ---- the stored runs ---- */

double shortfall_count(const Shortfall *shortfall, const ShortfallRow *row, const char *metric, const char *sender)
{
    return account_count(shortfall->samples, row->stored, metric, sender);
}

/* Sets the place of a row.  Returns false if the variant plans no item at any point. */
static bool find_worst_point(const Shortfall *shortfall, uint32_t variant, ShortfallRow *worst)
{
    const Plan *plan = shortfall->plan;
    double lowest = INFINITY;

    for (uint32_t point = 0; point < plan->point_count; point++) {
        RowId stored;
        if (!plan_find_row(plan, variant, point, shortfall->samples, &stored) ||
            (shortfall->point != POINT_ALL && point != shortfall->point))
            continue;

        ShortfallRow row = { variant, point, .stored = stored };
        double items = shortfall_count(shortfall, &row, ACCOUNT_PLANNED, NULL) +
                       shortfall_count(shortfall, &row, ACCOUNT_EXTRA, NULL);
        double share = items > 0 ? shortfall_count(shortfall, &row, ACCOUNT_COMPLETED, NULL) / items : NAN;
        if (share < lowest) {
            lowest = share;
            *worst = row;
        }
    }
    return isfinite(lowest);
}

static void row_read(const Samples *samples, ShortfallRow *row, Owner *owner)
{
    row->senders = owner_take(owner, account_senders(samples, row->stored));
    row->replications = owner_array(owner, uint32_t);
    row->trials = owner_array(owner, ShortfallTrial);

    guint metric = (guint)samples_find(samples->metrics, ACCOUNT_PLANNED);
    const Sample *planned = samples_of(samples, row->stored, metric, &row->runs);
    bool has_shortfall = false;
    for (guint i = 0; i < row->runs; i++) {
        uint32_t replication = planned[i].replication;
        double items = planned[i].value + samples_named_at(samples, row->stored, ACCOUNT_EXTRA, replication);
        has_shortfall |= samples_named_at(samples, row->stored, ACCOUNT_COMPLETED, replication) < items;
    }

    for (guint i = 0; has_shortfall && i < row->runs; i++)
        g_array_append_val(row->replications, planned[i].replication);
}

Shortfall *shortfall_read(const Plan *plan, const Samples *samples, uint32_t variant, uint32_t point)
{
    Owner *owner = owner_new();
    Shortfall *shortfall = owner_alloc(owner, Shortfall, 1);
    *shortfall = (Shortfall){ .owner = owner,
                              .plan = plan,
                              .samples = samples,
                              .point = point,
                              .rows = owner_array(owner, ShortfallRow),
                              .states = owner_take(owner, account_states(samples)),
                              .drops = owner_take(owner, messaging_leftovers(samples)) };

    for (uint32_t v = 0; v < plan->variant_count; v++) {
        ShortfallRow row = { 0 };
        if ((variant != VARIANT_ALL && v != variant) || !find_worst_point(shortfall, v, &row))
            continue;

        row_read(samples, &row, owner);
        g_array_append_val(shortfall->rows, row);
    }
    return shortfall;
}

void shortfall_free(Shortfall *shortfall)
{
    owner_free(shortfall->owner);
}

/* ---- the trials ---- */

const Scenario *shortfall_scenario(const Plan *plan, const ShortfallRow *row)
{
    return plan->scenarios[row->variant * plan->point_count + row->point];
}

/* Appends an Edit for each key of a section that has acted: a limit at which it has refused items, or another cause. */
static void add_acting_keys(const Shortfall *shortfall, const ShortfallRow *row, const Part *section, GArray *removals)
{
    const Variant *kind;
    for (const MetricName *metric = model_of(section->variant->name, &kind)->metrics; metric && metric->name;
         metric++) {
        const char *limit = metric_text(metric, METRIC_REFUSED_AT);
        const char *key = limit ? limit : metric_text(metric, METRIC_CAUSED_BY);
        if (key && params_find(kind->params, key) && shortfall_count(shortfall, row, metric->name, section->name) > 0)
            g_array_append_vals(removals, &(Edit){ kind->name, section->name, key, limit ? "0" : NULL, false }, 1);
    }
}

/* Returns an Edit for each failure, each loss and each key that has acted. */
static GArray *removals_of(const Shortfall *shortfall, const ShortfallRow *row)
{
    const Scenario *scenario = shortfall_scenario(shortfall->plan, row);
    GArray *removals = g_array_new(FALSE, FALSE, sizeof(Edit));
    FOR_PARTS (failure, scenario->failures)
        g_array_append_vals(removals, &(Edit){ .section = "failure", .name = failure->name }, 1);

    suspect_add_losses(scenario, removals);
    for (guint i = 0; i < scenario->models->len; i++)
        add_acting_keys(shortfall, row, scenario->models->pdata[i], removals);
    return removals;
}

static ShortfallTrial *trial_add(Owner *owner, ShortfallRow *row, const Edit *removed, guint count)
{
    ShortfallTrial trial = { .removed = owner_array(owner, Edit),
                             .completed = owner_alloc(owner, double, row->senders->len + 1) };
    g_array_append_vals(trial.removed, removed, count);
    g_array_append_val(row->trials, trial);
    return &g_array_index(row->trials, ShortfallTrial, row->trials->len - 1);
}

static const char *ratio_of(const ShortfallRow *row, guint sender)
{
    return account_metric(WORK_COMPLETED, row->senders->pdata[sender]);
}

/* Lists the trials of a row, and keeps as many of its runs as `affordable` simulations allow.  The unchanged runs are
 * stored, so only they have their result. */
static void trials_plan(const Shortfall *shortfall, ShortfallRow *row, double affordable)
{
    g_autoptr(GArray) removals = removals_of(shortfall, row);
    if (!row->replications->len || !removals->len)
        return;

    guint changes = removals->len + (removals->len > 1);
    guint runs = (guint)fmax(fmin(row->replications->len, affordable / changes), 1);
    g_array_set_size(row->replications, runs);

    double *completed = trial_add(shortfall->owner, row, NULL, 0)->completed;
    for (guint s = 0; s < row->senders->len; s++) {
        KnownMean share = { 0 };
        for (guint r = 0; r < runs; r++)
            known_mean_add(&share, samples_named_at(shortfall->samples, row->stored, ratio_of(row, s),
                                                    g_array_index(row->replications, uint32_t, r)));
        completed[s] = known_mean(share);
    }

    for (guint i = 0; i < removals->len; i++)
        (void)trial_add(shortfall->owner, row, &g_array_index(removals, Edit, i), 1);
    if (removals->len > 1)
        (void)trial_add(shortfall->owner, row, &g_array_index(removals, Edit, 0), removals->len);
}

static Edited *scenario_without(const Plan *plan, const ShortfallRow *row, const GArray *removed)
{
    g_autoptr(GArray) edits = why_clock_edits(shortfall_scenario(plan, row));
    g_array_append_vals(edits, removed->data, removed->len);
    return plan_edit(plan, row->variant, row->point, &g_array_index(edits, Edit, 0), edits->len);
}

static void results_take(const ShortfallRow *row, const Trial *list, guint runs, ShortfallTrial *trial)
{
    for (guint r = 0; r < runs && !trial->problem; r++)
        if (list[r].problem)
            trial->problem = g_intern_string(list[r].problem->message);

    for (guint s = 0; s < row->senders->len; s++) {
        KnownMean share = { 0 };
        for (guint r = 0; r < runs; r++)
            known_mean_add(&share, list[r].result ? result_metric(list[r].result, ratio_of(row, s)) : NAN);
        trial->completed[s] = known_mean(share);
    }
}

static bool trial_run(const Shortfall *shortfall, const ShortfallRow *row, ShortfallTrial *trial, Trials *trials,
                      WhyBudget *budget, GError **error)
{
    const Plan *plan = shortfall->plan;
    guint runs = row->replications->len;
    uint64_t events = (uint64_t)shortfall_count(shortfall, row, "events", NULL);
    if (!budget_forced && (double)events * runs > why_budget_left(budget, events)) {
        trial->problem = "too large without --force";
        return true;
    }

    g_autoptr(Edited) edited = scenario_without(plan, row, trial->removed);
    g_autoptr(GError) fault = NULL;
    if (!edited_check(edited, &fault)) {
        trial->problem = g_intern_string(fault->message);
        return true;
    }

    /* The results do not say how much memory a run has needed. */
    RunBudget limit = { .events = trial_budget((RunBudget){ .events = events }).events };
    g_autofree Trial *list = g_new(Trial, runs);
    for (guint r = 0; r < runs; r++) {
        uint64_t seed = random_replication_seed(plan->seed, g_array_index(row->replications, uint32_t, r));
        list[r] = (Trial){ edited->scenario, seed, .recording.budget = limit, .work = replay_metrics };
    }

    bool done = trials_run(trials, list, runs, error);
    results_take(row, list, runs, trial);
    for (guint r = 0; r < runs; r++) {
        why_budget_charge(budget, &list[r]);
        trial_clear(&list[r]);
    }
    return done;
}

bool shortfall_try(Shortfall *shortfall, Trials *trials, GError **error)
{
    const Plan *plan = shortfall->plan;
    uint64_t study_runs = (uint64_t)plan->variant_count * plan->point_count * plan->replications;
    WhyBudget budget = { .study_runs = study_runs };

    for (guint i = 0; i < shortfall->rows->len; i++) {
        ShortfallRow *row = &g_array_index(shortfall->rows, ShortfallRow, i);
        double events = shortfall_count(shortfall, row, "events", NULL);
        double left = why_budget_left(budget_forced ? NULL : &budget, (uint64_t)events);
        trials_plan(shortfall, row, left / (shortfall->rows->len - i) / fmax(events, 1));

        for (guint t = 1; t < row->trials->len; t++)
            if (!trial_run(shortfall, row, &g_array_index(row->trials, ShortfallTrial, t), trials, &budget, error))
                return false;
    }
    return true;
}
