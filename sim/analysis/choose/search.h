/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The search for the best setting of one contender.
 *
 * It changes one key at a time: first to meet the goals, then to lower the cost.  Then it confirms the setting with new
 * seeds.  If that fails, the worst of these seeds joins the search, and from then on each seed must meet the goals.
 * The last two attempts no longer lower the cost: they return to dearer settings that have met the goals before.
 *
 * The search does no runs itself.  When it needs some that are missing, it lists them and returns; after they are done,
 * it begins again and comes further.  So all contenders share the workers, and their number changes no decision. */
#pragma once
#include "analysis/choose/contender.h"
#include "analysis/choose/goals.h"

enum { SEARCH_SEEDS = 2, SEARCH_CONFIRMATIONS = 4 };

typedef enum { VERDICT_MEETS, VERDICT_MISSES, VERDICT_OVERLOADED } ChoiceVerdict;

typedef struct {
    Contender *contender;
    bool decided;
    ChoiceVerdict verdict;
    Setup *setup;     /* its best setting */
    GPtrArray *runs;  /* array of Measured *: its last confirmation or search */
    double shortfall; /* of these runs */
} Standing;

/* A run that the search waits for. */
typedef struct {
    const Contender *contender;
    const Setup *setup;
    Measured *run;
} Wanted;

/* Continues the search.  Either decides the standing, or appends at least one Wanted to `wanted`; its run has only
 * trial.name.replication.  A confirmation has `confirming` runs, and the first one begins with first-replication. */
void search_continue(Standing *standing, uint32_t confirming, GArray *wanted);
