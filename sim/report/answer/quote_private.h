/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the answer.  A group is one of Overview.groups.  Free all returned texts and arrays. */
#pragma once
#include "report/answer/quote.h"

enum { MAX_QUOTED = 6 }; /* variants in one line */
enum { MARKS_GROWING = 1U << MARK_GROWING | 1U << MARK_BACKLOG | 1U << MARK_QUEUEING };

#define STILL_GROWING "still growing"
#define NOTABLE_FACTOR 0.05 /* by which two times or costs must differ to matter */

/* ---- ranking.c ---- */

/* In the order of a line. */
typedef enum { STANDING_RANKED, STANDING_NOT_RANKED, STANDING_NOT_REACHED, STANDING_NO_VALUE } RankState;

typedef struct {
    RowId row;
    RankState standing;
    const char *reason; /* static words on why it is not ranked; else NULL */
    double score;       /* lower is better */
    guint marks;        /* of its cell; a cost can also have MARK_PENDING_TIME */
} Placing;

/* True if the rows of a group are conditions, such as rates of loss, and no designs.  They get no order. */
bool ranking_is_of_conditions(const Overview *overview);

/* Returns a Placing for each row of the group, the best first.  Conditions keep their order. */
GArray *ranking_new(const Overview *overview, const OverviewColumn *column, const GArray *group);

static inline Placing *ranking_at(const GArray *ranking, guint index)
{
    return &g_array_index(ranking, Placing, index);
}

typedef enum { ORDER_SHOWN, ORDER_UNTESTED, ORDER_MAY_BE_CHANCE } OrderEvidence;

OrderEvidence ranking_test(const Overview *overview, const OverviewColumn *column, RowId ahead, RowId behind);

/* ---- quote_words.c ---- */

typedef struct {
    const char *singular, *plural;
} Verb;

/* The first value reads: topic, names, verb, object, preposition, value, rest.  The others keep only the preposition. */
typedef struct {
    const char *label;
    const char *topic;
    Verb verb;
    const char *object, *preposition, *rest;
} Wording;

Wording answer_wording(const Samples *samples, const OverviewColumn *column, const GArray *group);

/* The number of rows whose leading share covers only the publications of a failure. */
guint group_count_periods(const Samples *samples, const GArray *group);

/* The label of a variant, or else a swept value with its key: "fanout = 4". */
char *answer_name(const Overview *overview, RowId row);

/* True if a variant is called so.  A word such as "both" would then be taken for its name. */
bool answer_word_is_name(const Overview *overview, const char *word);

/* The headings of the swept keys that differ within a group, or else of those that tell the groups apart. */
char *answer_headings(const Overview *overview, bool are_compared);

void answer_sort(GPtrArray *texts);

/* Lists at most MAX_QUOTED texts, and then "others". */
char *answer_list(const GPtrArray *texts);

/* ---- quote_line.c ---- */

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

/* Says where which variant leads in the first column, or else in the second; NULL if the lead changes in neither. */
char *answer_lead_sentence(const Overview *overview);
