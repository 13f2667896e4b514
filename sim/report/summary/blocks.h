/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The screen of `run`, and the parts of it that other screens share. */
#pragma once
#include "report/document/document.h"
#include "report/summary/summary.h"

/* Adds the labelled set-up: Scenario, Network, Workload, Failures and Variants. */
void setup_add_to_document(Document *document, const Samples *samples);

/* Begins a table with the columns that label a row: the swept keys, and the variant if there are several. */
Table *table_with_row_labels(const Samples *samples);

/* Makes a table with the labels of the summary's rows, and these columns (SummaryColumn *). */
Table *summary_make_table(const Summary *summary, const GPtrArray *columns);

/* Adds the footnotes (ResultNotice *) as notes, without those of the kind NOTICE_DEFINITION. */
void notices_add_to_document(Document *document, const GPtrArray *footnotes);

/* Describes all of the summary but its notices.  `verdicts` may be NULL.  `results` is the directory, or the scenario
 * file if source_is_default(). */
Document *summary_document(const Summary *summary, const GArray *verdicts, const char *results);
