/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the results of a scenario file, so that figures and reports can use the file as it is now. */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "experiment/drawing_lock.h"

typedef struct {
    char *results;    /* a directory of results, or its results.db */
    char *scenario;   /* text of the scenario file; NULL: use the text that is stored with the results */
    DrawingLock lock; /* keeps the results from being replaced; valid if `results` is set */
} ResultsSource;

/* `argument` names results, or a scenario file.  The results of a scenario file are in the directory `results`; if that
 * is NULL, they are where `banyan run` puts them by default.  Fails if the file has errors, if it has no results, or if
 * it differs from the stored scenario in anything that changes runs. */
bool source_find(ResultsSource *source, const char *argument, const char *results, GError **error);

/* Returns results/NAME in the current directory; or next to the scenario, if the results are only there.  Free it. */
char *source_default_results(const char *scenario);

/* True if source_find() finds the directory `results` from this scenario file alone. */
bool source_is_default(const char *scenario, const char *results);

void source_clear(ResultsSource *source);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ResultsSource, source_clear)
