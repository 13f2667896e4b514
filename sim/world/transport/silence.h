/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Silent crashes: [network] crashed-nodes = silent.
 *
 * A connection to a crashed node breaks one `connection-timeout` after its first unanswered message, or when the node
 * restarts.  This is modelled as a late reset; the retransmissions until then are not simulated. */
#pragma once
#include "world/world_private.h"

/* Call it when a message on a connection reaches the node `down`.  Returns how long its reset is delayed, ns; 0 unless
 * the node has crashed silently. */
SimTime silence_before_reset(World *world, NodeId sender, NodeId down);

/* True if the reset that reaches `sender` now comes from the restart of a silent node.  It is no false positive. */
bool silence_ended_by_restart(const World *world, NodeId sender, NodeId other);
