/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which of two compared rows is better by one metric, or higher if the metric has no direction. */
#pragma once
#include "report/judge/comparison.h"

enum { MARKS_STARRED = MARKS_NOT_COMPARABLE | 1U << MARK_ABSENCE };

/* The reason why people are shown no difference.  CSV and JSON have one unless it is void or has no pair. */
typedef enum {
    OBSTACLE_NONE,
    OBSTACLE_UNFINISHED, /* a value is a lower bound, or has no end */
    OBSTACLE_NO_PAIR,
    OBSTACLE_STAR,           /* a value leaves out cases */
    OBSTACLE_LESS_WORK,      /* the row with the higher rate completes less */
    OBSTACLE_CATCH_UP,       /* departures are left out, but only one row serves the nodes that return */
    OBSTACLE_TOO_GOOD,       /* the worse value can only look too good, so the test still decides */
    OBSTACLE_LENIENT,        /* the smaller interruption may come only from a larger limit of lateness */
    OBSTACLE_SHORTER_STREAM, /* it is still growing, and has had less time to grow */
} Obstacle;

Obstacle finding_obstacle(const Samples *samples, const Finding *finding);

#define OBSTACLE_CATCH_UP_REASON "only one of the two also delivers to restarted nodes, which takes longer"
#define OBSTACLE_SHORTER_STREAM_REASON \
    "the smaller interruption is still growing, and its stream ends sooner after the failure"
#define OBSTACLE_TOO_GOOD_LEGEND \
    "A value that can only look too good can still lose to a smaller one without a mark, by an unknown amount."

/* True if a value is marked, and the whole value can only be higher: it is a lower bound, or a 99th percentile or maximum
 * that leaves out cases.  The omitted cases of a median or mean could also lower it. */
bool cell_can_only_rise(JudgedCell cell, const char *metric);

/* True if a search for the smallest value must rank this one after the unmarked ones. */
static inline bool cell_is_open_cost(JudgedCell cell, const char *metric)
{
    return cell_is_lower_bound(cell) || cell_can_only_rise(cell, metric);
}

typedef enum {
    WINNER_UNCLEAR,
    WINNER_NEITHER, /* all pairs of runs are equal */
    WINNER_BASE,
    WINNER_OTHER,
} Winner;

/* For a finding without an obstacle, or with OBSTACLE_TOO_GOOD. */
Winner finding_winner(const Finding *finding);

/* For a finding without an obstacle: true if it has a winner, whose interruption may overtake that of its rival. */
bool finding_is_provisional(const Samples *samples, const Finding *finding);

#define WINNER_SO_FAR "so far"
#define WINNER_SO_FAR_MEANING "the smaller interruption is still growing, so a longer stream may reverse the order."
