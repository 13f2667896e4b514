/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides from the account of load (account.h) which nodes are overloaded, and says so in notes.
 *
 * A link or processor is saturated if its utilization is at least 98 % in the second half and in the last quarter.  It
 * overflows if it also drops at least 1 % in the last quarter.  Otherwise it is overloaded if the deliveries fall
 * behind: a backlog keeps growing, or in the last quarter they are slower or fewer than in the first two, or most of
 * them are missing.  The summary and the analysis commands all use this verdict. */
#pragma once
#include "world/world_private.h"

/* Fills Observation.uses, and adds the notes.  A stream that is too short gets only a note.  Call
 * it after the last event, before the other remarks. */
void overload_judge(World *world);

/* The rule of report/judge/overload.h for a run that has no metrics yet.  Call overload_judge() first. */
bool overload_found(const World *world);
