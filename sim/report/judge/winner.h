/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides which of two compared rows is better by one metric, or higher if the metric has no direction. */
#pragma once
#include "report/judge/comparison.h"

enum { MARKS_STARRED = MARKS_NOT_COMPARABLE | 1U << MARK_ABSENCE };

/* The reason why people are shown no difference.  CSV and JSON have one in the last two cases. */
typedef enum {
    OBSTACLE_NONE,
    OBSTACLE_UNFINISHED, /* a value is a lower bound, or has no end */
    OBSTACLE_NO_PAIR,
    OBSTACLE_STAR,      /* a value leaves out cases */
    OBSTACLE_LESS_WORK, /* the row with the higher rate completes less */
} Obstacle;

Obstacle finding_obstacle(const Samples *samples, const Finding *finding);

typedef enum {
    WINNER_UNCLEAR,
    WINNER_NEITHER, /* all pairs of runs are equal */
    WINNER_BASE,
    WINNER_OTHER,
} Winner;

/* For a finding without an obstacle. */
Winner finding_winner(const Finding *finding);
