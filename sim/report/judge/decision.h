/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict on two rows as a code, and the words for it.  winner.h and in_time.h make these codes. */
#pragma once
#include "core/units.h"

/* The reason why people are shown no difference.  CSV and JSON have one unless it is void or has no pair. */
typedef enum {
    OBSTACLE_NONE,
    OBSTACLE_TOO_GOOD, /* the worse value can only look too good, so the test still decides */
    OBSTACLE_UNFINISHED,
    OBSTACLE_NO_PAIR,
    OBSTACLE_STAR,
    OBSTACLE_LESS_WORK,
    OBSTACLE_MISSES,
    OBSTACLE_FEWER_CASES,
    OBSTACLE_LENIENT,
    OBSTACLE_SHORTER_STREAM,
    OBSTACLE_OMITS_TRAFFIC,
} Obstacle;

typedef enum {
    WINNER_NONE, /* the rows are not comparable */
    WINNER_UNCLEAR,
    WINNER_NEITHER, /* all pairs of runs are equal */
    WINNER_BASE,
    WINNER_OTHER,   /* it is better, or higher if the metric has no direction */
    WINNER_DEPENDS, /* on the limit of the deliveries in time */
} Winner;

typedef struct {
    Winner winner;
    Obstacle obstacle;
    bool is_probable;    /* the winner's lead is significant only without Holm's correction */
    bool is_provisional; /* the winner's interruption may overtake that of its rival */

    /* With WINNER_DEPENDS: `early` leads at least up to this time, and `late` afterwards.  One of them may be
     * WINNER_UNCLEAR.  Both are WINNER_NONE if the lead changes more often. */
    Winner early, late;
    SimTime up_to;
} Decision;

static inline bool winner_is_row(Winner winner)
{
    return winner == WINNER_BASE || winner == WINNER_OTHER;
}

static inline bool decision_is_certain(Decision decision)
{
    return winner_is_row(decision.winner) && !decision.is_probable;
}

/* Returns the words of the last column, with these names of the two rows.  Free the text. */
char *decision_text(Decision decision, const char *base, const char *other);

/* A limit without zeros after the point, and without a line break.  Free the text. */
char *decision_time_text(SimTime time);

/* Continues "Values are not compared where"; NULL for the obstacles that leave a verdict. */
const char *obstacle_reason(Obstacle obstacle);

#define OBSTACLE_TOO_GOOD_LEGEND \
    "A value that can only look too good can still lose to a smaller one without a mark, by an unknown amount."

#define WINNER_SO_FAR "so far"
#define WINNER_SO_FAR_MEANING "the smaller interruption is still growing, so a longer stream may reverse the order."

#define PROBABLY "probably"
#define PROBABLY_MEANING \
    "the interval excludes 0, as does that of another row, but the difference is not significant after the " \
    "correction for many comparisons."
