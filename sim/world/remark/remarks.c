/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/remarks.h"

#include <string.h>

void run_remark(World *world, const char *topic, const char *format, ...)
{
    enum { MOST = 20 };
    GArray *remarks = world->result->remarks;
    if (remarks->len >= MOST) return;
    for (guint i = 0; i < remarks->len; i++)
        if (strcmp(g_array_index(remarks, RemarkRow, i).topic, topic) == 0) return;
    va_list values;
    va_start(values, format);
    g_autofree char *text = g_strdup_vprintf(format, values);
    va_end(values);
    RemarkRow row = { result_text(world->result, topic), result_text(world->result, text) };
    g_array_append_val(remarks, row);
}
