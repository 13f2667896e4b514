/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `compare` shows to people: a table for each metric, with a row for each comparison of a variant with the
 * baseline. */
#pragma once
#include "report/document/document.h"
#include "report/stored/samples.h"

typedef struct {
    const Samples *samples;
    guint against;         /* the baseline */
    const GArray *metrics; /* indices (guint) in samples->metrics */
    bool are_named;        /* the user has chosen the metrics */
} Comparison;

/* The screen without its closing lines. */
Document *differences_screen(const Comparison *comparison);

/* The same tables as Markdown or LaTeX.  Free the text. */
char *differences_document(const Comparison *comparison, TableStyle style);
