/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds or simulates the results of scenario files, so that figures and reports can use the files as they are now.  All
 * lists of paths end with NULL. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "experiment/drawing_lock.h"

typedef struct {
    char *results;    /* a directory of results, or its results.db */
    char *scenario;   /* text of the scenario; NULL: use the text that is stored with the results */
    DrawingLock lock; /* keeps the results from being replaced; valid if `results` is set */
} ResultsSource;

/* `arguments` name results, or scenario files.  The results of these are in the directory `results`.  If that is NULL,
 * they are where `banyan run` puts them by default, and missing runs are simulated.  Fails if a file has errors, or if
 * the results remain those of other settings. */
bool source_find(ResultsSource *source, char *const *arguments, const char *results, GError **error);

/* Returns results/NAME in the current directory; or next to the first file, if the results are only there.  Free it. */
char *source_default_results(char *const *paths);

/* True if source_find() finds the directory `results` from these scenario files alone. */
bool source_is_default(char *const *paths, const char *results);

void source_clear(ResultsSource *source);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ResultsSource, source_clear)
