/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Published data sets that are too large for the repository, or may not be copied.  TEST_DATA names their directory,
 * and tests/README.md lists their sources. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#define DATA "$TEST_DATA/"
#define NO_PUBLISHED_DATA "TEST_DATA does not name a directory with the published data sets"

static inline bool has_published_data(void)
{
    const char *directory = g_getenv("TEST_DATA");
    return directory && *directory;
}

/* Marks the test as skipped if it returns true. */
static inline bool skipped_without_data(void)
{
    if (!has_published_data())
        g_test_skip(NO_PUBLISHED_DATA);
    return !has_published_data();
}

/* Replaces DATA in the text by the absolute path of the directory.  The result is never freed. */
static inline const char *with_data(const char *text)
{
    if (!has_published_data())
        return text;

    g_autofree char *directory = g_canonicalize_filename(g_getenv("TEST_DATA"), NULL);
    g_autoptr(GString) expanded = g_string_new(text);
    g_string_replace(expanded, "$TEST_DATA", directory, 0);
    return g_intern_string(expanded->str);
}
