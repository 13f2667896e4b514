/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sentences that restate cells of the summary.  They name no winner. */
#pragma once
#include "report/stored/row_pair.h"
#include "web/page/page_private.h"

/* The words for a metric. */
typedef struct {
    const char *metric;
    const char *subject; /* follows "the" */
    const char *unit;    /* follows only the first value; NULL: each has the unit of the column */
} Wording;

/* A paragraph on the values of some rows, such as the ends of all curves. */
typedef struct {
    const Page *page;
    Passage *passage;
    const GArray *rows;  /* RowId */
    bool names_setting;  /* a sentence has named the swept values that the rows share */
    bool adds_misses;    /* to each share, because the figure shows these */
    guint sentences;     /* on values, in this paragraph */
    GPtrArray *reasons;  /* the footnotes (ResultNotice *, borrowed) on the marks of its values, in their order */
    guint known_reasons; /* so many of them have been printed */
} ValueText;

/* Returns the words for a metric in these rows (page_wording.c).  They are never freed. */
Wording wording_of(const ValueText *text, const char *metric);

/* Adds a sentence with the values of the rows, or with their extremes if they are many.  Adds nothing if a table lacks
 * one of them, or if the report has stated them all. */
void values_state(ValueText *text, Wording wording);

/* The same with other words in place of "is", for a few rows of a table without senders.  It may repeat a value. */
void values_state_as(ValueText *text, Wording wording, const char *verb);

/* Adds a sentence on all rows of the results, if the metric is equal in them. */
void values_state_if_equal(ValueText *text, Wording wording);

/* Explains the marks of the values so far. */
void values_give_reasons(ValueText *text);

/* True if a sentence has a value of this metric. */
bool values_are_stated(const Page *page, const char *metric);

/* True if the sentences cover each cell of its column. */
bool values_are_all_stated(const Page *page, const char *metric);
