/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What GLib 2.68 lacks for arrays of strings. */
#pragma once
#include <glib.h>

/* Appends copies of the strings, which end with NULL. */
static inline void strv_builder_add_all(GStrvBuilder *builder, char *const *strings)
{
    for (; *strings; strings++)
        g_strv_builder_add(builder, *strings);
}
