/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/worst_parts.h"

#include <math.h>

/* The worst value of a part in any row; a larger result is worse. */
static double harm_of(const Samples *samples, const char *metric, const char *part)
{
    double sign = measure_better(metric) == BETTER_HIGHER ? -1 : 1;
    g_autofree char *name = g_strconcat(metric, part, NULL);

    double harm = -INFINITY;
    FOR_ROWS (row, samples)
        harm = fmax(harm, sign * samples_value(samples, row, name));
    return harm;
}

void parts_keep_worst(GPtrArray *parts, const Samples *samples, const char *metric, guint most)
{
    if (parts->len <= most)
        return;

    g_autoptr(GArray) harms = g_array_new(FALSE, FALSE, sizeof(double));
    for (guint i = 0; i < parts->len; i++)
        g_array_append_vals(harms, &(double){ harm_of(samples, metric, parts->pdata[i]) }, 1);

    while (parts->len > most) {
        guint best = 0;
        for (guint i = 1; i < parts->len; i++)
            if (g_array_index(harms, double, i) <= g_array_index(harms, double, best))
                best = i;

        g_ptr_array_remove_index(parts, best);
        g_array_remove_index(harms, best);
    }
}
