/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Explains the misses that remain without disturbances.  Each numeric parameter of the protocol is doubled, then
 * quadrupled, and two new seeds confirm the most effective one.  If none helps, the same test is applied to the
 * limits and settings that are suspects for late deliveries. */

#include <math.h>

#include "core/compare.h"
#include "core/declared.h"
#include "world/why/late.h"

#define OWN_SHARE_MIN 0.25 /* with a smaller share of the misses, the disturbances are the answer */
#define SAVED_MIN 0.5      /* a cause must account for most misses of the protocol */

enum { CAUSES_MAX = 3, CONFIRMATIONS_MAX = 6 };

/* Doubling may not take an epidemic over its threshold, so a second round quadruples. */
static const double factors[] = { 2, 4 };

/* Returns NaN unless the parameter is a count, a number or a share. */
static double value_of(const Param *param, const void *field)
{
    if (param->type == PARAM_COUNT && *(const uint32_t *)field != PARAM_NO_COUNT)
        return *(const uint32_t *)field;
    return param->type == PARAM_NUMBER || param->type == PARAM_SHARE ? *(const double *)field : NAN;
}

/* Returns an array of LowParameter.  Capacities are left out, because they have been tried as disturbances. */
static GArray *candidates_of(const Ablation *ablation, double factor)
{
    GArray *candidates = g_array_new(FALSE, FALSE, sizeof(LowParameter));
    Subject subject = subject_unnamed(ablation->scenario, "protocol");

    for (const Param *param = subject.part->variant->params; param && param->type; param++) {
        if (key_is(param, KEY_CAPACITY) || key_is(param, KEY_NEVER_VARIED) || key_is(param, KEY_NODE) ||
            !setting_applies(&subject, param))
            continue;

        double value = value_of(param, subject_setting(&subject, param->name).field);
        double raised = fmin(factor * value, param->type == PARAM_SHARE ? 1 : INFINITY);
        if (param->max > 0)
            raised = fmin(raised, param->max);
        if (raised > value)
            g_array_append_vals(candidates, &(LowParameter){ param->name, value, raised, 0 }, 1);
    }
    return candidates;
}

/* Returns an array with the Edit that raises a parameter. */
static GArray *edits_of(const LowParameter *candidate)
{
    g_autofree char *value = format_number(candidate->raised);
    Edit edit = { "protocol", NULL, candidate->key, g_intern_string(value), false };
    return g_array_append_val(g_array_new(FALSE, FALSE, sizeof edit), edit);
}

/* Sets *best to the candidate with the fewest misses.  Its key is NULL if none could be run. */
static bool best_find(Ablation *ablation, double factor, LowParameter *best, GError **error)
{
    g_autoptr(GArray) candidates = candidates_of(ablation, factor);
    g_autoptr(GPtrArray) edits = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    g_autofree LateTrial *trials = g_new(LateTrial, candidates->len + 1);
    for (guint i = 0; i < candidates->len; i++) {
        g_ptr_array_add(edits, edits_of(&g_array_index(candidates, LowParameter, i)));
        trials[i] = (LateTrial){ .edits = edits->pdata[i], .selection.count = ablation->slow_count };
    }
    if (!ablation_time(ablation, trials, candidates->len, error))
        return false;

    *best = (LowParameter){ .missed = UINT64_MAX };
    for (guint i = 0; i < candidates->len; i++) {
        if (trials[i].missed >= best->missed)
            continue;
        *best = g_array_index(candidates, LowParameter, i);
        best->missed = trials[i].missed;
    }
    return true;
}

/* True if more than this share of the misses is saved. */
static bool saves(uint64_t before, uint64_t after, double share)
{
    return before != UINT64_MAX && (double)after < (1 - share) * (double)before;
}

/* Another value changes the random choices of a protocol, so it can save deliveries by chance. */
static bool confirm(Ablation *ablation, const GArray *edits, double share, bool *confirmed, GError **error)
{
    g_autoptr(GArray) no_edits = g_array_new(FALSE, FALSE, sizeof(Edit));
    LateTrial unchanged[NEW_SEEDS], raised[NEW_SEEDS];
    if (!late_reseed(ablation, no_edits, unchanged, error) || !late_reseed(ablation, edits, raised, error))
        return false;

    *confirmed = true;
    for (guint i = 0; i < NEW_SEEDS; i++)
        *confirmed &= saves(unchanged[i].missed, raised[i].missed, share);
    return true;
}

static uint64_t real_misses(const Ablation *ablation)
{
    return ablation_asked_misses(ablation, ablation_real_trial(ablation));
}

/* A cause must save more than `share` of the misses. */
static bool low_parameter_find(Ablation *ablation, double share, LowParameter *found, GError **error)
{
    for (size_t i = 0; i < G_N_ELEMENTS(factors) && !found->key; i++) {
        LowParameter best;
        if (!best_find(ablation, factors[i], &best, error))
            return false;
        if (!saves(real_misses(ablation), best.missed, share))
            continue;

        g_autoptr(GArray) edits = edits_of(&best);
        bool confirmed;
        if (!confirm(ablation, edits, share, &confirmed, error))
            return false;
        if (confirmed)
            *found = best;
    }
    return true;
}

/* ---- the suspects for delays ---- */

/* Of equally good changes, a stated value says more than a return to the default. */
static gint by_misses(gconstpointer a, gconstpointer b)
{
    const LateCause *x = &((const LateSuspect *)a)->cause, *y = &((const LateSuspect *)b)->cause;
    return COMPARE(x->missed, y->missed) ?: !x->edit.value - !y->edit.value;
}

/* Repeats the run without each suspect, and sorts them by the misses that remain. */
static bool suspects_try(Ablation *ablation, GArray *suspects, GError **error)
{
    g_autofree LateTrial *trials = g_new(LateTrial, suspects->len + 1);
    for (guint i = 0; i < suspects->len; i++)
        trials[i] = (LateTrial){ .edits = g_array_index(suspects, LateSuspect, i).edits,
                                 .name = g_array_index(suspects, LateSuspect, i).cause.name,
                                 .selection.count = ablation->slow_count };
    if (!ablation_time(ablation, trials, suspects->len, error))
        return false;

    for (guint i = 0; i < suspects->len; i++)
        g_array_index(suspects, LateSuspect, i).cause.missed = trials[i].missed;
    g_array_sort(suspects, by_misses);
    return true;
}

static bool causes_find(Ablation *ablation, double share, GArray *causes, GError **error)
{
    g_autoptr(GArray) suspects = late_suspects_new();
    for (LateRound round = ROUND_SETS; round < ROUNDS; round++)
        late_suspects_add(ablation, round, NULL, NULL, suspects);

    if (!suspects_try(ablation, suspects, error))
        return false;

    for (guint i = 0; i < MIN(suspects->len, CONFIRMATIONS_MAX) && causes->len < CAUSES_MAX; i++) {
        LateSuspect *suspect = &g_array_index(suspects, LateSuspect, i);
        if (!saves(real_misses(ablation), suspect->cause.missed, share) || late_is_listed(causes, &suspect->cause))
            continue;

        bool confirmed;
        if (!confirm(ablation, suspect->edits, share, &confirmed, error))
            return false;
        if (confirmed) {
            g_array_append_val(causes, suspect->cause);
            suspect->cause = (LateCause){ 0 };
        }
    }
    return true;
}

bool own_misses_explain(Ablation *ablation, Why *why, GError **error)
{
    uint64_t own = why->own[CAUSE_NEVER_SENT] - why->own_no_path;
    double own_share = (double)own / (double)MAX(real_misses(ablation), 1);
    if (!ablation->question->patient || own_share < OWN_SHARE_MIN)
        return true;
    if (!low_parameter_find(ablation, SAVED_MIN * own_share, &why->low_parameter, error))
        return false;

    /* A protocol that publishes by itself would seem cured by a timer with which it publishes less. */
    if (why->low_parameter.key || ablation->real->world.protocol->publishes)
        return true;
    return causes_find(ablation, SAVED_MIN * own_share, why->miss_causes, error);
}
