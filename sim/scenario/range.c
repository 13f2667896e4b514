/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/range.h"

#include <glib.h>
#include <stdbool.h>

#include "core/strv.h"

/* Returns what follows the number with which `text` begins; NULL if it begins with none. */
static const char *after_number(const char *text)
{
    char *rest;
    (void)g_ascii_strtod(text, &rest);
    return rest > text ? rest : NULL;
}

char **range_ends(const char *text)
{
    char **ends = g_strsplit(text, "..", -1);
    for (char **end = ends; *end; end++)
        g_strstrip(*end);

    for (int i = 0; i < 2 && g_strv_length(ends) == 2; i++) {
        const char *own = after_number(ends[i]);
        const char *other = after_number(ends[1 - i]);
        if (!own || *own || !other)
            continue;

        bool would_reverse = i == 1 && g_ascii_strtod(ends[1], NULL) < g_ascii_strtod(ends[0], NULL);
        if (would_reverse) /* "90 % .. 1" ends at 100 % */
            continue;

        string_reset(&ends[i], g_strconcat(ends[i], other, NULL));
    }
    return ends;
}
