/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes that take part in a run, for the protocols and overlays that count nodes or choose them by number.
 *
 * If a group has its own overlay (`overlay` in [group]), the nodes outside it keep their numbers, but never start.
 * Otherwise, participant i is node i.  This header is not part of the contract for plug-ins. */
#pragma once
#include "core/node.h"

uint32_t node_participant_count(const Node *self);

/* Returns participant number i, in ascending order. */
NodeId node_participant(const Node *self, uint32_t i);

/* Returns the i for which node_participant() gives this node itself. */
uint32_t node_participant_index(const Node *self);
