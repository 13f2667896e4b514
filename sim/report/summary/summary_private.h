/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts from which summary.c builds the summary. */
#pragma once
#include "report/summary/summary.h"

static inline guint row_count(const Samples *samples)
{
    return samples->variants->len * samples->points->len;
}

/* The index of a row among all rows, including those that the tables omit. */
static inline guint row_index(const Samples *samples, guint variant, guint point)
{
    return point * samples->variants->len + variant;
}

/* ---- timeline.c ---- */

/* The course of the runs of one row.  Times are in seconds, and come from one of its runs.  NaN: not recorded. */
typedef struct {
    guint runs;
    double nodes, duration;
    double settle; /* NaN if the nodes settled without sending anything */
    double first_publication, last_publication;
    bool is_estimate;     /* the last is only as precise as the series */
    bool fails_in_stream; /* a failure has a constant `at` between them */
} Timeline;

/* Returns a timeline for each row_index().  Free the array. */
Timeline *timelines_read(const Samples *samples);

/* ---- setup.c; free the texts ---- */

char *setup_runs(const Samples *samples, const Timeline *timelines);

/* True if the scenario has a failure of a kind that takes nodes down repeatedly, even if only for a part of the run. */
bool setup_has_churn(const Samples *samples);

/* ---- column.c ---- */

typedef enum {
    COLUMN_INTERVALS = 1,
    COLUMN_DECIMALS = 2,   /* three significant digits even if all means are integers */
    COLUMN_SHORT_PART = 4, /* the heading says "video" for "workload video" */
    COLUMN_WORST_RUN = 8,  /* the maximum in place of the mean */
} ColumnOption;

SummaryColumn *column_of_metric(const Summary *summary, const Timeline *timelines, const char *metric, guint options);
void column_free(gpointer data);

/* The unit of a column, and a column without cells. */
Scale column_scale(const Summary *summary, const char *metric, guint options);
SummaryColumn *column_new(const Samples *samples, const char *metric, Scale scale, guint options);

/* ---- marks.c ---- */

guint marks_of_row(const Samples *samples, guint variant, guint point);

/* The marks of a mean in a row with so many runs. */
guint marks_of_cell(const Samples *samples, const SummaryRow *row, const char *metric, guint runs);

/* The marks of all rows, and of these columns (SummaryColumn *). */
guint marks_of_table(const Summary *summary, const GPtrArray *columns);

/* Appends a footnote for each mark. */
void marks_explain(const Samples *samples, guint marks, GPtrArray *footnotes);

/* ---- terminal.c ---- */

/* Appends a blank line, a table and its footnotes, with the colour marks of report/layout.h. */
void summary_write_table(GString *out, const Summary *summary, const SummaryTable *table);

/* ---- notes.c ---- */

/* Appends the footnotes of the main table that belong to no mark. */
void notes_on_main_table(const Samples *samples, GPtrArray *footnotes);

/* Prepends the footnote that defines the columns of the failure table. */
void notes_on_failure_table(const Samples *samples, bool has_phases, bool has_gap, GPtrArray *footnotes);

/* Appends notes on publications that were not made, and on a disconnected overlay. */
void notes_on_runs(const Samples *samples, GPtrArray *notices);
