/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The report of an experiment: one document with the blocks of `run`, `compare` and `why`, and the figures of `plot`.
 *
 * The HTML page is a single file with its styles, scripts and data.  Its content security policy forbids network
 * requests.  Without JavaScript it lacks only the replay.
 * Text from the results is escaped in every format.
 */
#pragma once
#include "report/format/json.h"
#include "report/stored/query.h"
#include "report/format/table.h"

typedef struct {
    const char *results;        /* a directory of results, or its results.db */
    const char *scenario;       /* text of the scenario as it is now (cli/source.h); NULL: the stored text */
    const char *directory;      /* where the report will stand; NULL: next to the results */
    TableStyle format;
    bool progress;              /* show the progress of the runs that are repeated */
    const char *without;        /* the runs to leave out; see SampleRange */
} PageOrder;

/* Returns a report.  Markdown and LaTeX refer to figures, which are written into plots/ next to the report; without
 * gnuplot, the report has a message instead.  On failure returns NULL and sets *error: SIM_ERROR_FILE or
 * SIM_ERROR_RESULT for unusable results, SIM_ERROR_MACHINE if a figure cannot be written.  Free the text. */
char *page_report(const PageOrder *order, GError **error);

/* Returns the HTML text of the live page, which connects to the server that sent it.  Free it. */
char *page_live(void);

/* Adds the member "charts" to the current JSON object: the sequence charts of all variants and sweep points.  Returns
 * false if there is none. */
bool page_charts(JsonBuilder *json, Samples *samples);
