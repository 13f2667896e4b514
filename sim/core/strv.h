/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What GLib 2.68 lacks for strings and arrays of strings. */
#pragma once
#include <glib.h>

/* Puts `text` in the place of an allocated string or NULL, and frees that.  Takes over `text`, which may be made from
 * the old string. */
static inline void string_reset(char **place, char *text)
{
    g_free(*place);
    *place = text;
}

/* Appends copies of the strings, which end with NULL. */
static inline void strv_builder_add_all(GStrvBuilder *builder, char *const *strings)
{
    for (; *strings; strings++)
        g_strv_builder_add(builder, *strings);
}

/* Joins an array of strings, as in "a, b or c".  Free the result. */
static inline char *strings_join(const GPtrArray *strings, const char *between, const char *before_last)
{
    GString *out = g_string_new("");
    for (guint i = 0; i < strings->len; i++) {
        const char *separator = i + 1 < strings->len ? between : before_last;
        g_string_append_printf(out, "%s%s", i ? separator : "", (char *)strings->pdata[i]);
    }
    return g_string_free(out, FALSE);
}
