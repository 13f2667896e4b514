/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds a sweep over a size.  Its question is how a result grows, so the answer covers all sizes. */
#include "report/answer/answer_private.h"

int choice_size_key(const Samples *samples)
{
    int found = sweep_find(samples, "overlay.nodes");
    for (guint k = 0; found < 0 && k < samples->keys->len; k++)
        if (sweep_key(samples, k)->values[0].unit == UNIT_SIZE && g_str_has_suffix(sweep_key(samples, k)->key, ".size"))
            found = (int)k;
    return found >= 0 && sweep_key(samples, (guint)found)->count > 1 ? found : -1;
}

GArray *choice_sizes(const Samples *samples, guint point)
{
    GArray *sizes = g_array_new(FALSE, FALSE, sizeof(guint));
    int key = choice_size_key(samples);
    if (key < 0)
        return sizes;

    const SweepKey *size = sweep_key(samples, (guint)key);
    g_autofree guint *best = g_new0(guint, size->count), *shared = g_new0(guint, size->count);
    for (guint p = 0; p < samples->points->len; p++) { /* with `zip`, other keys change with the size */
        guint same = 1;
        for (guint k = 0; k < samples->keys->len; k++)
            same += sweep_key(samples, k)->places[p] == sweep_key(samples, k)->places[point];
        if (same > shared[size->places[p]]) {
            shared[size->places[p]] = same;
            best[size->places[p]] = p;
        }
    }
    return g_array_append_vals(sizes, best, size->count);
}
