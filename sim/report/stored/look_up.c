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

bool look_up_metric(Samples *samples, const char *name, GArray *found)
{
    if (look_up_stored(samples, name, found))
        return true;

    samples_add_zeros(samples, name);
    return look_up_stored(samples, name, found);
}
