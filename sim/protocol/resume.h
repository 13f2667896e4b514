/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For built-in protocols that act when a node restarts with `keep-state`.  Not part of the contract for plug-ins. */
#pragma once
#include "protocol/protocol.h"

/* Call it in start().  At each restart with its state, the node then calls `resume`, before its overdue timers.  On a
 * static overlay this replaces neighbor_down() and neighbor_up(), and may send at once, as start() may. */
void node_on_resume(Node *self, void (*resume)(Node *self));
