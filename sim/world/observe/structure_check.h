/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the rules of protocol/structure.h, if the environment has BANYAN_STRUCTURE:
 *
 *     always    the rules that must hold at all times
 *     settled   also those that must hold once repairs have ended; the scenario must leave time for this
 *
 * A broken rule ends the run with an error.  The check wraps the protocol's callbacks, so other runs do not pay for it. */
#pragma once
#include "world/world_private.h"

/* If the protocol has rules, replaces World.protocol by a copy that checks them.  Call it before modules_prepare(). */
void structure_check_watch(World *world);
