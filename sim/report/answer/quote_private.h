/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the answer.  A group is one of Overview.groups.  Free all returned texts and arrays. */
#pragma once
#include "report/answer/quote.h"

enum { MAX_QUOTED = 6 }; /* variants in one line */

/* ---- ranking.c ---- */

/* In the order of a line. */
typedef enum { STANDING_RANKED, STANDING_NOT_RANKED, STANDING_NOT_REACHED, STANDING_NO_VALUE } RankState;

typedef struct {
    RowId row;
    RankState standing;
    const char *reason; /* static words on why it is not ranked; else NULL */
    double score;       /* lower is better */
} Placing;

/* Returns a Placing for each row of the group, the best first. */
GArray *ranking_new(const Overview *overview, const OverviewColumn *column, const GArray *group);

static inline Placing *ranking_at(const GArray *ranking, guint index)
{
    return &g_array_index(ranking, Placing, index);
}

typedef enum { ORDER_SHOWN, ORDER_UNTESTED, ORDER_MAY_BE_CHANCE } OrderEvidence;

OrderEvidence ranking_test(const Overview *overview, const OverviewColumn *column, RowId ahead, RowId behind);

/* ---- quote_line.c ---- */

/* The number of rows whose leading share covers only the publications of a failure. */
guint group_count_periods(const Samples *samples, const GArray *group);

/* The label of a variant, or else a swept value with its key: "fanout 4". */
char *answer_name(const Overview *overview, RowId row);

void answer_sort(GPtrArray *texts);

/* Lists at most MAX_QUOTED texts, and then "others". */
char *answer_list(const GPtrArray *texts);

/* Adds the line of a column.  If its order needs more runs for a test, returns its static label; else NULL. */
const char *answer_add_line(Document *document, const Overview *overview, const OverviewColumn *column,
                            const GArray *group);

/* ---- quote_conditions.c ---- */

typedef struct {
    const char *label;
    char *(*describe)(const Overview *overview, const GArray *group); /* returns NULL if it does not apply */
} AnswerCondition;

extern const AnswerCondition answer_conditions[]; /* ended by a NULL label */

/* ---- quote_sweep.c ---- */

/* Returns the one or two groups that the answer quotes. */
GPtrArray *answer_select_groups(const Overview *overview);

/* Says where which variant has the highest share; NULL if one does throughout. */
char *answer_lead_sentence(const Overview *overview);
