/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The topic of a note on a small store ends with the size that its run needs, as in "note: store buffer=921".  So the
 * note of the most demanding run can stand for all.  Results from before 1.5.0 lack the size. */
#pragma once
#include "world/features/note_topics.h"

/* Free the result. */
static inline char *topic_with_size(const char *topic, double size)
{
    return g_strdup_printf("%s=%.0f", topic, size);
}

/* Returns any topic without its size, as an interned text.  Sets *size, to 0 if there is none. */
static inline const char *topic_without_size(const char *topic, double *size)
{
    const char *sign = g_str_has_prefix(topic, REMARK_NOTE REMARK_STORE) ? strchr(topic, '=') : NULL;
    *size = sign ? g_ascii_strtod(sign + 1, NULL) : 0;

    g_autofree char *plain = sign ? g_strndup(topic, (gsize)(sign - topic)) : g_strdup(topic);
    return g_intern_string(plain);
}
