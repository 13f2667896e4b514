/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The document of `run`, and its blocks, which other documents share. */
#pragma once
#include "report/document/document.h"
#include "report/summary/summary.h"

typedef struct Goals Goals; /* report/goal/goals.h */

/* Adds the labelled set-up: Scenario, Network, Workload, Failures and Variants.  The terminal prints its brief form. */
void setup_add_to_document(Document *document, const Samples *samples);

/* The same with another function of report/setup/setup.h. */
typedef GPtrArray *SetupFields(const Samples *samples, bool is_brief);
void setup_add_fields(Document *document, const Samples *samples, SetupFields *fields_of);

/* Makes a table with the labels of the summary's rows, and these columns (SummaryColumn *). */
Table *summary_make_table(const Summary *summary, const GPtrArray *columns);

/* Adds the table of `answer` with its notes, or else all tables of the summary. */
void summary_add_tables(Document *document, const Summary *summary, bool have_titles);

/* Adds the tables that `answer` has replaced. */
void summary_add_details(Document *document, const Summary *summary);

/* Gives the table that was added last a caption with the runs and the failures. */
void summary_add_caption(Document *document, const Samples *samples);

/* Returns the main table alone, with the runs and the failures in its caption, for the user's own paper. */
Document *summary_main_table(const Samples *samples);

/* Describes all of the summary but its notices.  `goals` may be NULL.  `files` names the scenario for a shell,
 * if that is enough to find `directory`; otherwise it is NULL. */
Document *summary_document(const Summary *summary, const Goals *goals, const char *directory, const char *files);
