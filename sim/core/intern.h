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
