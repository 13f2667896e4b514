/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/layout.h"
#include "report/judge/baseline.h"

#include "core/error.h"
#include "core/suggest.h"
#include "report/format/table.h"
#include "report/stored/settings.h"
#include "report/stored/sweep_scope.h"
#include "scenario/layers.h"

/* ---- finding the baseline ---- */

static bool find_variant(const Samples *samples, const char *name, Baseline *baseline, GError **error)
{
    int variant = samples_find(samples->variants, name);
    if (variant < 0) {
        g_autofree char *hint = suggest_from(name, samples->variants);
        return error_set(error, SIM_ERROR_UNKNOWN, "unknown variant '%s'%s", name, hint);
    }

    baseline->variant = (guint)variant;
    return true;
}

static char *without_blanks(const char *text)
{
    g_autofree char *clean = table_clean(text);
    return layout_replace(clean, " ", "");
}

static bool find_value(const Samples *samples, const char *name, Baseline *baseline, GError **error)
{
    const SweepKey *key = sweep_key(samples, baseline->key);
    g_autofree char *wanted = without_blanks(name);
    g_autoptr(GPtrArray) known = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; i < key->count; i++) {
        g_autofree char *shown = without_blanks(key->values[i].text);
        g_autofree char *stored = without_blanks(key->values[i].raw);
        if (g_str_equal(wanted, shown) || g_str_equal(wanted, stored)) {
            baseline->point = key->values[i].first;
            return true;
        }
        g_ptr_array_add(known, table_clean(key->values[i].text));
    }

    g_autofree char *hint = suggest_from(name, known);
    return error_set(error, SIM_ERROR_UNKNOWN, "--against: unknown value '%s' of %s%s", name, key->key, hint);
}

static bool plans_several_rows(const Samples *samples)
{
    const struct Layers *layers = settings_layers(samples);
    for (const Axis *axis = layers->axes; axis->key; axis++)
        if (g_strv_length(axis->values) > 1)
            return true;
    return g_strv_length(layers->variants) > 1;
}

static bool refuse_single_row(const Samples *samples, GError **error)
{
    if (plans_several_rows(samples))
        return error_set(error, SIM_ERROR_RESULT,
                         "nothing to compare: the other variants or sweep points have no runs; run the whole scenario");
    return error_set(error, SIM_ERROR_RESULT,
                     "nothing to compare: only one variant; add [variant NAME] sections or a [sweep]");
}

static bool has_pair(const Samples *samples, Baseline baseline)
{
    g_autofree Pairing *pairings = baseline_pairings(samples, baseline);
    for (guint point = 0; point < samples->points->len; point++)
        if (pairings[point].is_test)
            return true;
    return false;
}

bool baseline_find(const Samples *samples, const char *name, Baseline *baseline, GError **error)
{
    *baseline = (Baseline){ .is_swept = samples->variants->len == 1 };
    if (!samples->variants->len)
        return error_set(error, SIM_ERROR_RESULT, "nothing to compare: no runs");
    if (!baseline->is_swept)
        return !name || find_variant(samples, name, baseline, error);

    while (baseline->key < samples->keys->len && sweep_key(samples, baseline->key)->count < 2)
        baseline->key++;
    if (baseline->key == samples->keys->len)
        return refuse_single_row(samples, error);
    if (name && !find_value(samples, name, baseline, error))
        return false;
    return has_pair(samples, *baseline) || refuse_single_row(samples, error);
}

/* ---- pairs ---- */

/* Returns for each point the first that agrees with it in the compared keys, or else in the others.  Free the array. */
static guint *first_alike(const Samples *samples, Baseline baseline, bool in_compared_keys)
{
    g_autofree bool *selected = g_new0(bool, samples->keys->len + 1);
    for (guint key = 0; key < samples->keys->len; key++)
        selected[key] = baseline_compares_key(samples, baseline, key) == in_compared_keys;
    return sweep_first_alike(samples, selected);
}

static void pair_sweep_points(const Samples *samples, Baseline baseline, Pairing *pairings)
{
    guint points = samples->points->len;
    g_autofree guint *groups = first_alike(samples, baseline, false);
    g_autofree guint *settings = first_alike(samples, baseline, true);

    g_autofree const Pairing **of_groups = g_new0(const Pairing *, points);
    for (guint point = 0; point < points; point++)
        if (settings[point] == settings[baseline.point])
            of_groups[groups[point]] = &pairings[point];

    for (guint point = 0; point < points; point++) {
        const Pairing *base = of_groups[groups[point]];
        pairings[point].group = groups[point];
        pairings[point].setting = settings[point];
        pairings[point].lacks_baseline = !base;
        pairings[point].rows.base.point = base ? base->rows.other.point : point;
    }
}

/* `pairings` are those of one variant. */
static void find_repetitions(const Samples *samples, Pairing *pairings)
{
    guint points = samples->points->len;
    g_autoptr(GHashTable) first = g_hash_table_new(NULL, NULL);

    for (guint point = 0; point < points; point++) {
        Pairing *pairing = &pairings[point];
        RowPair rows = pairing->rows;
        pairing->original = point;
        if (row_pair_is_one_row(rows))
            continue;

        gsize runs = (gsize)sweep_original(samples, (RowId){ rows.other.variant, point }) * points +
                     sweep_original(samples, rows.base);
        const Pairing *earlier = g_hash_table_lookup(first, GSIZE_TO_POINTER(runs));
        pairing->is_test = !earlier;
        if (earlier)
            pairing->original = earlier->original;
        else
            g_hash_table_insert(first, GSIZE_TO_POINTER(runs), pairing);
    }
}

Pairing *baseline_pairings(const Samples *samples, Baseline baseline)
{
    guint points = samples->points->len;
    Pairing *pairings = g_new0(Pairing, (gsize)samples->variants->len * points + 1);

    for (guint variant = 0; variant < samples->variants->len; variant++) {
        Pairing *of_variant = &pairings[(gsize)variant * points];
        for (guint point = 0; point < points; point++)
            of_variant[point] = (Pairing){ { { variant, point }, { baseline.variant, point } }, .group = point };

        if (baseline.is_swept)
            pair_sweep_points(samples, baseline, of_variant);
        find_repetitions(samples, of_variant);
    }
    return pairings;
}
