/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/look_up.h"

bool look_up_stored(const Samples *samples, const char *name, GArray *found)
{
    int index = samples_find(samples->metrics, name);
    if (index >= 0) {
        g_array_append_val(found, index);
        return true;
    }

    guint before = found->len;
    g_autofree char *prefix = g_strconcat(name, "[", NULL);
    for (guint m = 0; m < samples->metrics->len; m++)
        if (g_str_has_prefix(samples_metric(samples, m), prefix))
            g_array_append_val(found, m);
    return found->len > before;
}

static bool variant_has(const Samples *samples, guint variant, guint metric)
{
    for (guint point = 0; point < samples->points->len; point++)
        if (samples_sums(samples, (RowId){ variant, point }, samples_metric(samples, metric)).count)
            return true;
    return false;
}

bool look_up_in_variant(const Samples *samples, guint variant, const char *name, GArray *found)
{
    guint before = found->len;
    (void)look_up_stored(samples, name, found);
    for (guint i = found->len; i-- > before;)
        if (!variant_has(samples, variant, g_array_index(found, guint, i)))
            g_array_remove_index(found, i);
    return found->len > before;
}

bool look_up_metric(Samples *samples, const char *name, GArray *found)
{
    if (look_up_stored(samples, name, found))
        return true;

    samples_add_zeros(samples, name);
    return look_up_stored(samples, name, found);
}
