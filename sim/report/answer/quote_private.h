/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the answer.  A group is a GArray of RowId.  Free all returned texts and arrays. */
#pragma once
#include "report/answer/doubts.h"
#include "report/answer/quote.h"

enum { MAX_QUOTED = 6 };  /* variants in one line */
enum { MAX_SERIES = 12 }; /* lines that a reader can still compare */
enum { MARKS_GROWING = 1U << MARK_GROWING | 1U << MARK_BACKLOG | 1U << MARK_QUEUEING };

#define NOTABLE_RATIO (4.0 / 3) /* by which values must differ to get a line that nobody has asked for */

#define STILL_GROWING "still growing"
#define COMPLETES_LESS "completes less"
#define OMITS_TRAFFIC "headers and retransmissions left out"

/* ---- ranking.c ---- */

/* In the order of a line. */
typedef enum { STANDING_RANKED, STANDING_NOT_RANKED, STANDING_NOT_REACHED, STANDING_NO_VALUE } RankState;

typedef struct {
    RowId row;
    RankState standing;
    const char *reason; /* static words on why it is not ranked; else NULL */
    double score;       /* lower is better */
    double tie_break;   /* decides between equal scores, in the same way */
    guint marks;        /* of its cell; a cost can also have MARK_PENDING_TIME */
    bool misses_goals;  /* only in a line without a sweep, in which others meet them */
} Placing;

/* Returns 1 if lower values are better, -1 if higher ones are, and else 0. */
int ranking_direction(const OverviewColumn *column);

/* Returns a Placing for each row of the group, the best first. */
GArray *ranking_new(const Overview *overview, const OverviewColumn *column, const GArray *group);

static inline Placing *ranking_at(const GArray *ranking, guint index)
{
    return &g_array_index(ranking, Placing, index);
}

bool ranking_has_rank(const GArray *ranking, RowId row);

typedef enum {
    ORDER_SHOWN,
    ORDER_UNTESTED,
    ORDER_MAY_BE_CHANCE,
    ORDER_MAY_LACK_OUTAGE, /* it is significant, but an outage that no run had could turn it */
} OrderEvidence;

/* Both rows must have a number. */
OrderEvidence ranking_test(const Overview *overview, const OverviewColumn *column, RowId ahead, RowId behind);

/* True if `ahead`, which has a rank, has a better printed value, and the test confirms this. */
bool ranking_beats(const Overview *overview, const OverviewColumn *column, RowId ahead, RowId behind);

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

/* With `follows_share`, the line above names the receivers or calls. */
Wording answer_wording(const Samples *samples, const OverviewColumn *column, bool follows_share);

/* True for the ratio of the whole stream beside that of a window, unless the scenario names it. */
bool column_is_stream(const Samples *samples, const OverviewColumn *column);

bool column_is_success(const OverviewColumn *column); /* a share of which more is better */
bool column_is_latency(const OverviewColumn *column); /* a metric, as opposed to the time of a share */

/* The heading of a column at the start of a sentence, with the publications that it covers. */
char *answer_subject_name(const Overview *overview, const OverviewColumn *column);

/* The cell with its marks and its unit, or words that say why it has no number. */
char *answer_value(const Overview *overview, const OverviewColumn *column, RowId row);

/* The label of the variant. */
char *answer_name(const Overview *overview, RowId row);

/* True if a variant is called so.  A word such as "both" would then be taken for its name. */
bool answer_word_is_name(const Overview *overview, const char *word);

/* Lists at most MAX_QUOTED texts, and then "others". */
char *answer_list(const GPtrArray *texts);

/* ---- burdens.c ---- */

/* Returns a new OverviewColumn for each burden in which the rows differ, if the table does not show that. */
GPtrArray *burdens_select(const Overview *overview, const GArray *rows);

Wording burden_wording(const OverviewColumn *column);

/* ---- consumers.c ---- */

/* Names the worst consumer, if one completes clearly less than another. */
void consumers_add_line(Document *document, const Overview *overview);

/* ---- quote_line.c ---- */

/* Returns the line of a column for the variants at one point.  Its doubts get the label of `words`. */
char *answer_line(const Overview *overview, const OverviewColumn *column, Wording words, const GArray *group,
                  Doubts *doubts);

/* ---- reversal.c ---- */

/* Returns a sentence, which begins with a space, on where two of these variants have the proven reverse order; or "". */
char *reversal_sentence(const Overview *overview, const OverviewColumn *column, const GArray *group);

/* ---- quote_conditions.c ---- */

typedef struct {
    const char *label;
    char *(*describe)(const Overview *overview); /* returns NULL if it does not apply */
} AnswerCondition;

extern const AnswerCondition answer_conditions[]; /* ended by a NULL label */

/* ---- quote_point.c ---- */

/* Returns the row of each Series * at one place of the axis. */
GArray *rivals_rows(const GPtrArray *rivals, guint place);

typedef struct {
    const GPtrArray *rivals; /* one of Study.rivals */
    GArray *rows;            /* a RowId for each of them; the overview owns it */
} QuotedPoint;

QuotedPoint answer_select_point(const Overview *overview);

/* ---- course.c and lead.c ---- */

void course_add(Document *document, const Overview *overview, const OverviewColumn *column, Doubts *doubts);

/* True if some series has values in this column that differ by a third, or by less but not by chance. */
bool course_changes(const Overview *overview, const OverviewColumn *column);

/* Returns a short course of the only series, with the value of the row `quoted`, if this is not at an end. */
char *course_in_brief(const Overview *overview, const OverviewColumn *column, const RowId *quoted, Doubts *doubts);

/* Returns the first place with the best value; -1 if no row has a rank, or all are equal. */
int course_best(const Overview *overview, const OverviewColumn *column, const Series *series);

/* Returns NULL if no design is proven to lead anywhere. */
char *lead_sentence(const Overview *overview, const OverviewColumn *column);
