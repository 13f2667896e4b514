/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The content of the tables of `compare`. */
#pragma once
#include "report/judge/winner.h"
#include "report/summary/differences.h"

/* A quantity that a table compares. */
typedef struct {
    const char *metric;
    char *heading;
    Scale scale;
    Finding *findings; /* from baseline_findings(); NULL if only the values are shown */
    bool shows_counts; /* the values are the counts behind a ratio, such as "14 of 15" */
    guint number;      /* its position among all quantities, from 1 */
} ComparedQuantity;

/* A table has a row for each quantity and pair. */
typedef struct {
    const Samples *samples;
    Baseline baseline;
    const GArray *pairs;         /* RowPair; not empty */
    const GPtrArray *quantities; /* ComparedQuantity *; either all have findings, or none */
    bool is_wide;                /* it is for a report, and need not fit a terminal */
} DifferenceTable;

static inline RowPair differences_pair(const DifferenceTable *content, guint index)
{
    return g_array_index(content->pairs, RowPair, index);
}

static inline const Finding *differences_finding(const DifferenceTable *content, const ComparedQuantity *quantity,
                                                 guint pair)
{
    RowId row = differences_pair(content, pair).other;
    return &quantity->findings[row.variant * content->samples->points->len + row.point];
}

/* ---- differences_table.c ---- */

/* Makes the table without its notes. */
Table *differences_make_table(const DifferenceTable *content);

/* The name of a row's variant, or its value of the compared key.  Free it. */
char *differences_name(const DifferenceTable *content, RowId row);

/* False if the headings say only "baseline", so that the title has to name it. */
bool differences_headings_have_names(const DifferenceTable *content);

bool differences_key_concerns(const Samples *samples, RowPair rows, guint key);
bool quantity_has_direction(const ComparedQuantity *quantity);

/* ---- differences_equal.c ---- */

/* True if a quantity has one value in all rows of the results, and no run differs from its partner.  Ignores
 * content->quantities. */
bool differences_are_absent(const DifferenceTable *content, const ComparedQuantity *quantity);

/* Returns "no difference in …", with that value.  Free the text. */
char *differences_equal_words(const Samples *samples, const ComparedQuantity *quantity);

/* Adds the notes on the marks of all rows. */
void differences_explain_rows(const Samples *samples, Table *table);

/* ---- differences_notes.c ---- */

/* Adds the notes on the marks, words and verdicts of a table. */
void differences_explain(const DifferenceTable *content, Table *table);

/* Adds the notes of `run` that concern all values. */
void differences_explain_study(const Samples *samples, Table *table);
