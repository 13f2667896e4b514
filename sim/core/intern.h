/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For labels and other short texts that are built once, and never freed. */
#pragma once
#include <glib.h>

/* Like g_intern_string(), but frees `text`. */
static inline const char *intern_taken(char *text)
{
    const char *interned = g_intern_string(text);
    g_free(text);
    return interned;
}

/* Appends the interned text to an array of such texts, unless it has it already. */
static inline void intern_add_once(GPtrArray *texts, const char *text)
{
    gpointer interned = (gpointer)g_intern_string(text);
    if (!g_ptr_array_find(texts, interned, NULL))
        g_ptr_array_add(texts, interned);
}
