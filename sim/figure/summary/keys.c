/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the swept keys that the default summary shows. */
#include "figure/summary/chart.h"

#include "report/stored/sweep_scope.h"

enum { MAX_LINES = 4 };   /* of panels; more would not fit on a page */
enum { MAX_NUMBERS = 4 }; /* more curves hide each other's bands */

/* True if a key has more values than a key that is zipped with it, and determines its values. */
static bool tells_more_points_apart(const Samples *samples, guint key, guint other)
{
    g_autofree bool *leads = g_new0(bool, samples->keys->len);
    leads[key] = true;
    return sweep_key(samples, key)->count > sweep_key(samples, other)->count && sweep_follows(samples, other, leads);
}

/* Returns the first swept key that has several values, which are names or else numbers; -1 if there is none.  Passes over
 * the key `taken`, which may be -1, and those that are zipped with it. */
static int first_varying_key(const Samples *samples, int taken, bool of_names)
{
    int found = -1;
    for (guint k = 0; k < samples->keys->len; k++) {
        const SweepKey *key = sweep_key(samples, k);
        bool is_taken = taken >= 0 && sweep_together(samples, (guint)taken, k);
        if (is_taken || key->count < 2 || plot_key_is_names(key) != of_names)
            continue;

        if (found < 0 || tells_more_points_apart(samples, k, (guint)found))
            found = (int)k;
    }
    return found;
}

SummaryKeys summary_first_keys(const Samples *samples)
{
    int names = first_varying_key(samples, -1, true), numbers = first_varying_key(samples, -1, false);
    if (numbers < 0)
        return (SummaryKeys){ names, -1, -1 };

    /* Variants are compared within a case. */
    const SweepKey *cases = sweep_cases(samples);
    if (cases && cases->count > 1 && cases->count <= MAX_LINES && samples->variants->len > 1)
        return (SummaryKeys){ numbers, -1, names };

    int second = names >= 0 || samples->variants->len == 1 ? first_varying_key(samples, numbers, names >= 0) : -1;
    if (second >= 0 && samples->variants->len <= MAX_LINES &&
        sweep_key(samples, (guint)second)->count <= (names >= 0 ? PAINTS : MAX_NUMBERS))
        return (SummaryKeys){ numbers, second, -1 };
    return (SummaryKeys){ names >= 0 && names < numbers ? names : numbers, -1, -1 };
}

/* Returns the first key of which the figure shows only one of several values; -1 if there is none. */
static int first_held_key(const PlotRoles *roles)
{
    if (plot_points_shown(roles) == roles->samples->points->len)
        return -1;

    for (guint k = 0; k < roles->samples->keys->len; k++) {
        const SweepKey *key = sweep_key(roles->samples, k);
        bool is_held = key->count > 1;
        for (guint i = 1; is_held && i < roles->cells->len; i++)
            is_held = key->places[plot_cell(roles, i)->row.point] == key->places[plot_cell(roles, 0)->row.point];
        if (is_held)
            return (int)k;
    }
    return -1;
}

static bool is_better_axis(const SweepKey *key, const SweepKey *other)
{
    if (plot_key_is_names(key))
        return false;
    if (plot_key_is_names(other))
        return true;
    if (MAX(key->count, other->count) > MAX_NUMBERS && key->count != other->count)
        return key->count > other->count;
    return key->of_failure && !other->of_failure;
}

bool summary_add_held_key(SummaryKeys *keys, const PlotRoles *roles, bool is_narrow)
{
    const Samples *samples = roles->samples;
    int second = keys->curves < 0 ? first_held_key(roles) : -1;
    if (second < 0 || second == keys->x)
        return false;

    int first = keys->x;
    if (roles->x_keys->len == 1 &&
        is_better_axis(sweep_key(samples, (guint)second), sweep_key(samples, (guint)first))) {
        keys->x = second;
        second = first;
    }

    /* Variants are compared best within a panel, unless that needs too many lines of panels. */
    guint variants = samples->variants->len;
    guint max_lines = is_narrow || variants == 1 ? variants : MAX(variants, MAX_LINES);
    if (plot_key_is_names(sweep_key(samples, (guint)keys->x)) || sweep_key(samples, (guint)second)->count <= max_lines)
        keys->groups = second;
    else
        keys->curves = second;
    return true;
}
