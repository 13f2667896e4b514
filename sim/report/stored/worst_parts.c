/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/worst_parts.h"

#include <math.h>

typedef struct {
    const char *part;
    double harm;
} RankedPart;

static int by_harm(gconstpointer a, gconstpointer b)
{
    const RankedPart *x = a, *y = b;
    return (x->harm < y->harm) - (x->harm > y->harm);
}

/* The worst value of a part in any row; a larger result is worse. */
static double harm_of(const Samples *samples, const char *metric, const char *part)
{
    double sign = measure_better(metric) == BETTER_HIGHER ? -1 : 1;
    g_autofree char *name = g_strconcat(metric, part, NULL);

    double harm = -INFINITY;
    FOR_ROWS (row, samples)
        harm = fmax(harm, sign * samples_value(samples, row.variant, row.point, name));
    return harm;
}

void parts_keep_worst(GPtrArray *parts, const Samples *samples, const char *metric, guint most)
{
    if (parts->len <= most)
        return;

    g_autoptr(GArray) ranked = g_array_new(FALSE, FALSE, sizeof(RankedPart));
    for (guint i = 0; i < parts->len; i++)
        g_array_append_vals(ranked, &(RankedPart){ parts->pdata[i], harm_of(samples, metric, parts->pdata[i]) }, 1);

    g_array_sort(ranked, by_harm);
    for (guint i = most; i < ranked->len; i++)
        g_ptr_array_remove(parts, (gpointer)g_array_index(ranked, RankedPart, i).part);
}
