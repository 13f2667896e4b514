/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The content of the tables of `compare`. */
#pragma once
#include "report/format/value.h"
#include "report/judge/in_time.h"
#include "report/judge/winner.h"
#include "report/summary/differences.h"

/* A quantity that a table compares. */
typedef struct {
    const char *metric;
    char *heading;
    Scale scale;
    Finding *findings; /* from decided_findings(); NULL if only the values are shown */
    bool shows_counts; /* the values are the counts behind a ratio, such as "14 of 15" */
    guint number;      /* its position among all quantities, from 1; 0 for an additional table in time */
    InTime *in_time;   /* for the deliveries in time; else NULL */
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
    return &quantity->findings[row_index(content->samples, differences_pair(content, pair).other)];
}

/* ---- differences_table.c ---- */

/* Makes the table without its notes. */
Table *differences_make_table(const DifferenceTable *content);

/* The name of a row's variant, or its value of the compared key.  Free it. */
char *differences_colored_name(const DifferenceTable *content, RowId row);

/* The difference with its interval; empty if the decision has an obstacle. */
CellText differences_cell(const Samples *samples, const Finding *finding, Scale scale);

/* False if the headings say only "baseline", so that the title has to name it. */
bool differences_headings_have_names(const DifferenceTable *content);

/* For a table in which each row names its variant or setting: add these columns, and the cells of the swept keys. */
void differences_add_label_columns(Table *table, const DifferenceTable *content);
void differences_add_point(Table *table, const DifferenceTable *content, RowPair rows);

/* The cell of the last column.  Free it. */
char *differences_verdict_text(const DifferenceTable *content, RowPair rows, Decision decision);

/* Brings together the pairs that the same keys concern, and then those with the same baseline. */
int differences_order(const Samples *samples, RowPair one, RowPair other);

bool differences_key_concerns(const Samples *samples, RowPair rows, guint key);

/* ---- differences_in_time.c ---- */

typedef enum { IN_TIME_NOT_NEEDED, IN_TIME_BESIDE, IN_TIME_INSTEAD } InTimeUse;

/* Says whether the verdicts of a quantity call for the deliveries in time.  `is_named`: the user has chosen it. */
InTimeUse differences_need_in_time(const Samples *samples, const ComparedQuantity *quantity, bool is_named);

char *differences_in_time_heading(const InTime *in_time);
Table *differences_make_in_time(const DifferenceTable *content, const InTime *in_time);
void differences_explain_in_time(const DifferenceTable *content, const InTime *in_time, Table *table);

/* ---- differences_equal.c ---- */

/* True if a quantity has one value in all rows of the results, and no run differs from its partner.  Ignores
 * content->quantities. */
bool differences_are_absent(const DifferenceTable *content, const ComparedQuantity *quantity);

/* Returns "no difference in …", with that value, and with its interval if more runs may differ.  Free the text. */
char *differences_equal_words(const Samples *samples, const ComparedQuantity *quantity);

/* ---- differences_notes.c ---- */

/* Adds the notes on the marks, words and verdicts of a table. */
void differences_explain(const DifferenceTable *content, Table *table);

/* Add only those on the values of one metric, or on the runs that its differences leave out. */
void differences_explain_values(const DifferenceTable *content, const char *metric, const char *heading, Table *table);

/* Only the stars of a column. */
void differences_explain_stars(const Samples *samples, const char *metric, MarkedColumn column, Table *table);
void differences_explain_pairing(const DifferenceTable *content, const char *metric, Table *table);

/* Adds only those on the row labels, and on the marks and words of one metric. */
void differences_explain_cells(const DifferenceTable *content, const char *metric, Table *table);

/* Adds the notes of `run` that concern all values. */
void differences_explain_study(const Samples *samples, Table *table);
