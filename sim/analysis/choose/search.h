/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The search for the best setting of one contender.
 *
 * Coordinate descent: first to meet the goals, then to lower the cost.  Then it confirms the setting with new
 * seeds.  If that fails, the worst of these seeds joins the search, and from then on each seed must meet the goals.
 * The last two attempts no longer lower the cost: they return to dearer settings that have met the goals before.
 * The prospective winner must also hold against rare failures, and carry the load of a longer stream.  Any setting
 * with a utilization above 100 % must do the latter.
 *
 * The search does no runs itself.  When it needs some that are missing, it lists them and returns; after they are done,
 * it begins again and comes further.  So all contenders share the workers, and their number changes no decision.
 *
 * The shortfall (goals.h) is the distance of some runs from the goals; it is 0 if they meet them. */
#pragma once
#include "analysis/choose/evidence.h"

enum { SEARCH_SEEDS = 2, SEARCH_CONFIRMATIONS = 4 };

/* Costs within this share of each other count as equal. */
#define CHOICE_TIE 0.02

typedef enum { VERDICT_MEETS, VERDICT_MISSES, VERDICT_OVERLOADED } ChoiceVerdict;

typedef struct {
    Contender *contender;
    bool decided;
    ChoiceVerdict verdict;
    Setup *setup;      /* its best setting */
    GPtrArray *runs;   /* array of MeasuredRun *: its last confirmation or search */
    Samples *samples;  /* these runs as results; the caller sets and frees it */
    double shortfall;  /* of these runs */
    bool is_too_close; /* a variant of the user misses only because its interval reaches beyond a goal */
    Evidence proof;    /* the doubts about a standing that meets the goals */

    bool finalist;           /* set by the caller for a prospective winner, which gets further tests */
    GPtrArray *further_runs; /* array of MeasuredRun *: those in which it held against rare failures */
    bool gives_way;          /* as a finalist, it could not prove the goals, but another standing does */
    bool held_longer;        /* it was not overloaded with Question.longer */
} Standing;

/* A run that the search waits for. */
typedef struct {
    const Contender *contender;
    const Setup *setup;
    MeasuredRun *run;
} PendingRun;

/* Continues the search.  Either decides the standing, or appends at least one PendingRun to `wanted`; its run has only
 * trial.name.replication.  A confirmation has `confirming` runs, and the first one begins with first-replication. */
void search_continue(Standing *standing, uint32_t confirming, GArray *wanted);
