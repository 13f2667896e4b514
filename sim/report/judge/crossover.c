/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/comparison.h"

#include <string.h>

/* True if both points have the same values for all keys except the last one. */
static bool same_line(const Samples *samples, guint p, guint q)
{
    for (guint key = 0; key + 1 < samples->keys->len; key++)
        if (strcmp(sweep_value(samples, p, key)->text, sweep_value(samples, q, key)->text) != 0) return false;
    return true;
}

GArray *crossover_find(const Samples *samples, const Finding *findings)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(Crossover));
    int earlier = -1; /* previous point at which the variants differ; -1: none */
    g_autoptr(GArray) ties = g_array_new(FALSE, FALSE, sizeof(guint)); /* the points since then at which they are equal */

    for (guint i = 0; i < samples->points->len; i++) {
        guint p = samples->order[i];
        if (earlier >= 0 && !same_line(samples, (guint)earlier, p))
            earlier = -1;

        Estimate here = findings[p].paired.difference;
        if (findings[p].decision.obstacle != OBSTACLE_NONE)
            continue;
        if (here.value == 0) {
            g_array_append_val(ties, p);
            continue;
        }

        if (earlier >= 0 && (here.value > 0) != (findings[earlier].paired.difference.value > 0)) {
            bool certain = decision_is_certain(findings[earlier].decision) && decision_is_certain(findings[p].decision);
            Crossover crossover = { (guint)earlier, p, certain };
            if (ties->len) {
                crossover.before = g_array_index(ties, guint, 0);
                crossover.after = g_array_index(ties, guint, ties->len - 1);
            }
            g_array_append_val(found, crossover);
        }
        earlier = (int)p;
        g_array_set_size(ties, 0);
    }
    return found;
}

char *crossover_text(const Samples *samples, const Crossover *crossover)
{
    guint last = samples->keys->len - 1;
    const char *name = sweep_key(samples, last)->heading;
    const char *from = sweep_value(samples, crossover->before, last)->text;
    const char *to = sweep_value(samples, crossover->after, last)->text;
    const char *doubt = crossover->certain ? "" : "; on at least one side, the difference is not significant";

    if (crossover->before == crossover->after)
        return g_strdup_printf("at %s = %s%s", name, from, doubt);
    return g_strdup_printf("between %s = %s and %s%s", name, from, to, doubt);
}
