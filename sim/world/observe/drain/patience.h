/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long nodes can pause and then go on spreading a publication.  This follows from the timers that the kinds declare
 * (core/facts.h), and is at least PATIENCE_TIMERS seconds. */
#pragma once
#include "world/world_private.h"

enum { PATIENCE_TIMERS = 8 }; /* the patience is so many times the slowest timer */

#define PATIENCE_MAX (SIM_S * 365 * 86400)

/* From the timers for which the protocol's messages wait. */
SimTime protocol_patience(const World *world);

/* From all timers of the protocol, the overlay and the connections, because a repair can wait for any of them. */
SimTime repair_patience(const World *world);

/* After a restart.  A protocol that does not catch up gives the node only what is still spreading, so it does not wait
 * for the overlay. */
SimTime catch_up_patience(const World *world);

/* True for the built-in protocol `tree` with `repair` and `recover`. */
bool tree_fetches_from_new_parents(const Scenario *scenario);

/* The time in which the present orphans of a tree can ask all their candidates twice; 0 unless they would then fetch
 * what they have missed.  Call it after the run. */
SimTime orphans_patience(World *world);

/* Like repair_patience(), before a run, without the timeout of the connections. */
SimTime timers_patience(const Scenario *scenario);
