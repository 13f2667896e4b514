/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the rules of protocol/structure.h, if the environment has BANYAN_STRUCTURE:
 *
 *     always    the rules that must hold at all times
 *     settled   also those that must hold once repairs have ended; the scenario must leave time for this
 *
 * A broken rule ends the run with an error.  The check wraps the protocol's callbacks, so other runs do not pay for it. */
#pragma once
#include "scenario/scenario.h"

/* Returns the protocol that a run calls: scenario_protocol(), or a copy that checks it.  It is never freed. */
const Protocol *structure_check_protocol(const Scenario *scenario);
