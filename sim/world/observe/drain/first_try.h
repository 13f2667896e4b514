/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Gives up a first try of drain = auto whose length is wrong.  Such a try has no result.
 *
 * A drain of 100 uploads is far too long for most transfers.  So the try is watched, and given up for a shorter one
 * once its deliveries have ended.  That choice depends only on facts that all threads and shortcuts agree on.
 *
 * If publications are rarer than the drain is long, the cost window asks for a longer try.  So that one comes first.
 * It stands in for both if it confirms that the first try would have asked for it. */
#pragma once
#include "world/world_private.h"

typedef struct FirstTry {
    SimTime shorter; /* the try was given up for one with this drain; else 0 */
    SimTime longer;  /* the same, before its first event */

    /* While the try is watched. */
    SimTime failures_drain; /* a drain that includes the written failures, their repairs, and the patience after them */
    bool has_churn;         /* failures or subscriptions go on without an end */
    SimTime churn_drain;    /* the drain of the try, if nodes fail or restart after `failures_drain`; else 0 */
    SimTime checked;        /* the previous checkpoint; engine time */
    bool moves;             /* payload was sent before it, or in flight at it */
    SimTime still_since;    /* the checkpoint after the last one with `moves`, or the present one */
    uint64_t payload, work; /* counts at the previous checkpoint */

    /* For the longer try. */
    SimTime end;       /* of the first try; engine time */
    SimTime length;    /* of the first try; ns */
    uint64_t events;   /* budget_events() until `end` */
    bool is_confirmed; /* the first try would have asked for `longer` */
} FirstTry;

/* Call it after the set-up.  Returns false if the try is given up. */
bool first_try_plan(World *world);

/* Call it at CHECKPOINT_FIRST_TRY.  Returns false if the try is given up. */
bool first_try_check(World *world);

/* Call it when the cost window is known. */
void first_try_confirm(const World *world);

bool first_try_is_given_up(const World *world);
