/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in report/answer/. */
#pragma once
#include "report/answer/answer.h"

/* ---- the templates of the sentences (fact.c) ---- */

/* A mean, and what it belongs to: a variant, a sweep point or a section. */
typedef struct {
    char *name;
    Estimate mean;
    char *cases;                /* the result of proviso_cases() */
    bool best;                  /* a value inside a sweep that is better than those at both ends */
} FactValue;

/* One metric, and the values that a sentence compares. */
typedef struct {
    const char *metric;
    const char *opening;        /* a clause that the sentence continues, such as "All nodes are reached"; may be NULL */
    bool again;                 /* the opening has named the metric */
    bool goes_on;               /* the text will be the opening of another */
    const char *phase;          /* such as "After the failure"; may be NULL */
    bool during;                /* the metric counts the publications that were sent during a failure */
    const char *condition;      /* such as "fanout = 1", to follow "with"; "" if there is none */
    const char *receivers;      /* such as "nodes that are up" */
    const char *deadline;       /* the result of proviso_deadline() */
    bool reversed;              /* the order of the values is not that of the sentence before */
    bool ended_early;           /* the end of a run has cut a value */
    enum { FACT_VARIANTS, FACT_SETTINGS, FACT_SECTIONS } of;
    GArray *values;             /* FactValue; their names are NULL if there is nothing to compare */
} Fact;

/* Returns the sentence, without its full stop.  Sorts the values.  Free the text. */
char *fact_text(const Fact *fact);

/* True if the sentence names the deadline. */
bool fact_has_deadline(const Fact *fact);

/* ---- answer.c ---- */

/* Like answer_text().  Appends the sweep points that the text quotes to `points` (a GArray of guint). */
char *answer_quoting(const Samples *samples, const GArray *chosen, const AnswerFocus *focus, GArray *points);

/* ---- focus.c ---- */

bool answer_contains(const GArray *indices, guint index);       /* `indices`: array of guint */
bool answer_is(const Samples *samples, guint metric, const char *name);

/* Returns PHASE_BEFORE, PHASE_DURING or PHASE_AFTER if this is the metric; else NULL. */
const char *answer_phase(const Samples *samples, guint metric);

/* True if the only variant has its best value of the subject inside the sweep, and both ends are significantly worse. */
bool focus_has_optimum(const Samples *samples, const AnswerFocus *focus);

/* ---- parts.c ---- */

/* If a set of nodes or another part differs clearly from the whole in one of the `facts`, or with `also_latency` in its
 * latency, appends the metric of this part. */
void parts_add(const Samples *samples, guint point, bool also_latency, GArray *facts);

/* ---- turn.c ---- */

/* A second sweep point at which the answer compares the variants. */
typedef struct {
    guint point;                /* ANSWER_NO_POINT: there is none */
    guint metric;
    bool reversed;              /* true: the two `variants` have the other order there */
    guint variants[2];
} OtherPoint;

OtherPoint turn_find(const Samples *samples, const AnswerFocus *focus, const GArray *facts);

/* If the lead passes from variant to variant more than once along the sweep, returns a sentence that says where each
 * one leads, and adds these points to the array of guint.  Else returns NULL.  Free it. */
char *turn_leaders(const Samples *samples, guint metric, GArray *points);

/* ---- threshold.c ---- */

#define THRESHOLD_NEARLY_ALL 0.99
#define THRESHOLD_MOST 0.9

/* The values of a swept key with which nearly all nodes are reached, or else most. */
typedef struct {
    char *text;                 /* the sentence, without its full stop; NULL: there is no such threshold */
    guint inside, outside;      /* the sweep points on both sides of the first threshold of the sentence */
    guint farthest;             /* the end of the sweep beyond `outside` */
} Threshold;

/* `metric` is the delivery ratio.  Free the text. */
Threshold threshold_find(const Samples *samples, guint metric);

/* ---- chance.c ---- */

/* Returns a sentence if the differences in a metric may be chance, else NULL.  `compared`: a sentence has compared the
 * variants in it.  Free the text. */
char *chance_text(const Samples *samples, guint point, guint metric, bool compared);

/* ---- proviso.c.  A `point` may be ANSWER_NO_POINT, for all points.  Free the texts that are not const. ---- */

/* Returns words such as "nodes that are up". */
const char *proviso_receivers(const Samples *samples, guint point);

/* Returns "all nodes", or words such as "at least 98.6 % of the nodes", for all sweep points. */
char *proviso_least(const Samples *samples, double least);

/* Returns words to follow "reached", such as " within the deadline of 2 s"; "" if there is no deadline. */
char *proviso_deadline(const Samples *samples, guint point);

/* Returns words such as "of the 45 % reached" if a metric counts too few cases; else NULL. */
char *proviso_cases(const Samples *samples, guint variant, guint point, guint metric, const char *deadline);

/* Returns the end of a sentence about these sweep points, such as ", but tree is overloaded"; or "". */
char *proviso_overload(const Samples *samples, const guint *points, guint count);

/* ---- choice.c ---- */

/* Returns the metrics of `[scenario] answer` that the results have (a GArray of guint); free it. */
GArray *choice_answer(const Samples *samples);

/* Gives the copies a place in `chosen`, where a count of messages would be read as one of copies. */
void choice_add_copies(const Samples *samples, GArray *chosen);

/* True if the variant that sends the fewest messages at this sweep point sends clearly more bytes than another. */
bool choice_needs_bytes(const Samples *samples, guint point);

/* True if the metric is not 0 in at least one run. */
bool choice_any_value(const Samples *samples, guint metric);

/* The index of the swept key that sets a size: the number of nodes, or else a number of bytes; -1 if there is none. */
int choice_size_key(const Samples *samples);

/* Returns the sweep points that differ from `point` only in the size, the smallest first (a GArray of guint).  It is
 * empty if no size is swept.  Free it. */
GArray *choice_sizes(const Samples *samples, guint point);

/* ---- the table below the answer ---- */

typedef struct {
    const Samples *samples;
    const GArray *chosen;       /* indices of the metrics (guint), the most important first */
    AnswerFocus focus;
    const GArray *quoted;       /* the sweep points that the sentences quote (guint); they get their rows */
    guint width;                /* maximum width, in columns of the terminal */
} TableOrder;

/* Print the texts with layout_print(), because invisible characters in them mark the colours of the variants. */
typedef struct {
    char *text;
    char *more;                 /* further tables, for the metrics of `answer` that `text` has no room for; or "" */
    char *omitted;              /* a sentence about the sweep points and variants that are left out; or "" */
    bool lacks_rows;            /* with more lines, the table would have more rows */
    guint shown;                /* number of metrics at the start of `chosen` that the tables show */
} AnswerTable;

/* Makes the table, in at most `lines` lines (at least 4) unless it needs more for the rows that it must have. */
AnswerTable answer_table(const TableOrder *order, guint lines);

void answer_table_clear(AnswerTable *table);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(AnswerTable, answer_table_clear)
