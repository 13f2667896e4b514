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
static double value_of(Setting setting)
{
    ParamType type = setting.param->type;
    if (type == PARAM_COUNT && *(const uint32_t *)setting.field != PARAM_NO_COUNT)
        return *(const uint32_t *)setting.field;
    return type == PARAM_NUMBER || type == PARAM_SHARE ? *(const double *)setting.field : NAN;
}

/* Adds a suspect for each parameter that can be raised.  Capacities have been tried as disturbances. */
static void raised_add(const Subject *protocol, double factor, GArray *suspects)
{
    for (const Param *param = protocol->part->variant->params; param && param->type; param++) {
        if (key_is(param, KEY_CAPACITY) || key_is(param, KEY_NEVER_VARIED) || key_is(param, KEY_NODE) ||
            !setting_applies(protocol, param))
            continue;

        double value = value_of(subject_setting(protocol, param->name));
        double raised = fmin(factor * value, param->type == PARAM_SHARE ? 1 : INFINITY);
        if (param->max > 0)
            raised = fmin(raised, param->max);
        if (!(raised > value))
            continue;

        g_autofree char *text = format_number(raised);
        (void)late_key_add(suspects, LATE_SETTING, (Edit){ "protocol", NULL, param->name, text, false });
    }
}

/* True if more than this share of the misses is saved. */
static bool saves(uint64_t before, uint64_t after, double share)
{
    return before != UINT64_MAX && (double)after < (1 - share) * (double)before;
}

/* Another value changes the random choices of a protocol, so it can save deliveries by chance. */
static bool confirm(Ablation *ablation, GArray *edits, double share, bool *confirmed, GError **error)
{
    LateTrial unchanged[NEW_SEEDS], raised[NEW_SEEDS];
    if (!late_reseed(ablation, NULL, unchanged, error) || !late_reseed(ablation, edits, raised, error))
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
    for (guint i = 0; i < suspects->len; i++) {
        const LateSuspect *suspect = &g_array_index(suspects, LateSuspect, i);
        trials[i] = (LateTrial){ suspect->removal, .name = suspect->cause.name };
    }
    if (!ablation_time(ablation, trials, suspects->len, error))
        return false;

    for (guint i = 0; i < suspects->len; i++)
        g_array_index(suspects, LateSuspect, i).cause.missed = trials[i].missed;
    g_array_sort(suspects, by_misses);
    return true;
}

/* Moves those of the `most` best suspects to `causes` that save more than `share` of the misses. */
static bool causes_find(Ablation *ablation, GArray *suspects, guint most, double share, GArray *causes, GError **error)
{
    if (!suspects_try(ablation, suspects, error))
        return false;

    for (guint i = 0; i < MIN(suspects->len, most) && causes->len < CAUSES_MAX; i++) {
        LateSuspect *suspect = &g_array_index(suspects, LateSuspect, i);
        if (!saves(real_misses(ablation), suspect->cause.missed, share) || late_is_listed(causes, &suspect->cause))
            continue;

        bool confirmed;
        if (!confirm(ablation, suspect->removal.edits, share, &confirmed, error))
            return false;
        if (confirmed)
            g_array_append_val(causes, suspect->cause);
    }
    return true;
}

static bool low_parameter_find(Ablation *ablation, double share, LowParameter *found, GError **error)
{
    Subject protocol = subject_unnamed(ablation->scenario, "protocol");
    g_autoptr(GArray) causes = g_array_new(FALSE, FALSE, sizeof(LateCause));
    for (size_t i = 0; i < G_N_ELEMENTS(factors) && !causes->len; i++) {
        g_autoptr(GArray) suspects = late_suspects_new();
        raised_add(&protocol, factors[i], suspects);
        if (!causes_find(ablation, suspects, 1, share, causes, error))
            return false;
    }

    if (causes->len) {
        const LateCause *best = &g_array_index(causes, LateCause, 0);
        *found = (LowParameter){ best->edit.key, value_of(subject_setting(&protocol, best->edit.key)),
                                 g_ascii_strtod(best->edit.value, NULL), best->missed };
    }
    return true;
}

bool own_misses_explain(Ablation *ablation, Why *why, GError **error)
{
    uint64_t own = why->own[CAUSE_NEVER_SENT] - why->own_no_path;
    double own_share = (double)own / (double)MAX(real_misses(ablation), 1);
    if (own_share < OWN_SHARE_MIN)
        return true;
    if (!low_parameter_find(ablation, SAVED_MIN * own_share, &why->low_parameter, error))
        return false;

    /* A protocol that publishes by itself would seem cured by a timer with which it publishes less. */
    if (why->low_parameter.key || ablation->real->world.protocol->publishes)
        return true;

    g_autoptr(GArray) suspects = late_suspects_new();
    for (LateRound round = ROUND_SETS; round < ROUNDS; round++)
        late_suspects_add(ablation, round, NULL, NULL, suspects);
    return causes_find(ablation, suspects, CONFIRMATIONS_MAX, SAVED_MIN * own_share, why->miss_causes, error);
}
