/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of `compare` before they get a format. */
#pragma once
#include "report/summary/differences.h"

typedef struct {
    char *title;
    const char *metric;    /* NULL if the table has no differences */
    Table *table;          /* whoever prints it takes it */
    GPtrArray *crossovers; /* sentences (char *) */
    guint marks;           /* of its values */
    guint tests;           /* that Holm's correction counts */
    bool has_partial_difference;
} DifferenceTable;

/* Each member says whether some row is like that. */
typedef struct {
    bool has_difference;
    bool is_tested;
    bool is_exact;         /* nothing in it is random */
    bool is_single;        /* it is random, but has only one pair of runs */
    size_t constant_pairs; /* it is random, but has the same difference in all of so many pairs; else 0 */
    bool needs_more_pairs; /* that difference is not 0, and yet not significant */
    bool may_be_chance;    /* its interval excludes 0, but it is not significant */
    bool omits_values;     /* it leaves out values whose partner has none */
    bool is_median;
    bool is_delivery;
    bool ignores_key; /* a swept key concerns neither of its variants */
} DifferenceFacts;

typedef struct {
    const Comparison *comparison;
    bool on_screen;
    GPtrArray *tables;  /* DifferenceTable * */
    GPtrArray *reasons; /* the words (char *) that stand in place of values, each once */
    DifferenceFacts some_row;
} Differences;

Differences differences_build(const Comparison *comparison, bool on_screen);
void differences_clear(Differences *differences);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Differences, differences_clear)

/* ---- differences_notes.c; both append ResultNotice * ---- */

void differences_explain(const Differences *differences, GPtrArray *notes);

/* Explains the marks of the tables from `first` to before `end`. */
void differences_explain_marks(const Differences *differences, guint first, guint end, GPtrArray *notes);
