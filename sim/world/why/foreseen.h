/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An uplink without events (transport/uplink.h) reports a drop as soon as the copy enters its queue.  The real run may
 * stop at any time after its end, and the copy is then still in flight.  So drops after the end wait here. */
#pragma once
#include "world/why/tracer.h"

/* Takes the arguments of tracer_drop_foreseen(). */
void foreseen_add(World *world, const Hop *hop, const Message *message, int reason, SimTime time);

/* Enters the drops that are due by `time` into the trace. */
void foreseen_enter(World *world, SimTime time);

/* At the end of the real run: true if its uplinks have foreseen something that the metrics of a run would count, or that
 * would change its drain.  An untraced run foresees nothing beyond its end. */
bool foreseen_changes_result(const World *world);
