/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in report/answer/. */
#pragma once
#include "report/answer/answer.h"

/* ---- the templates of the sentences (fact.c) ---- */

/* A mean, and what it belongs to: a variant, a sweep point or a section. */
typedef struct { char *name; Estimate mean; } FactValue;

/* One metric, and the values that a sentence compares. */
typedef struct {
    const char *metric;
    const char *condition;      /* such as "fanout = 1", to follow "With"; "" if there is none */
    const char *receivers;      /* such as "nodes that are up" */
    enum { FACT_VARIANTS, FACT_SETTINGS, FACT_SECTIONS } of;
    GArray *values;             /* FactValue; their names are NULL if there is nothing to compare */
} Fact;

/* Returns the sentence, with its full stop.  Sorts the values.  Free the text. */
char *fact_sentence(const Fact *fact);

/* ---- choice.c ---- */

/* Returns the metrics of `[scenario] answer` that the results have (a GArray of guint); free it. */
GArray *choice_answer(const Samples *samples);

/* True if the metric is not 0 in at least one run. */
bool choice_any_value(const Samples *samples, guint metric);

/* The index of the swept key that sets a size: the number of nodes, or else a number of bytes; -1 if there is none. */
int choice_size_key(const Samples *samples);

/* Returns the sweep points that differ from `point` only in the size, the smallest first (a GArray of guint).  It is
 * empty if no size is swept.  Free it. */
GArray *choice_sizes(const Samples *samples, guint point);

bool answer_contains(const GArray *indices, guint index);       /* `indices`: array of guint */

/* ---- the table below the answer ---- */

typedef struct {
    guint width;                /* maximum width, in columns of the terminal */
    guint lines;                /* maximum number of lines, with headings; at least 4 */
} TableRoom;

/* Makes the table.  `chosen` holds the indices of the metrics, the most important first (a GArray of guint).  If the
 * table leaves out sweep points or variants, sets *omitted to a sentence about them, else to "".  Free both texts.
 * Sets *shown to the number of metrics at the start of `chosen` that the table shows.
 * Print the table with layout_print(), because invisible characters in it mark the colours of the variants. */
char *answer_table(const Samples *samples, const GArray *chosen, TableRoom room, char **omitted, guint *shown);
