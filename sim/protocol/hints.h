/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hints with which built-in protocols save the simulator a search or a wait for memory.  They change only the speed,
 * and may be wrong: `i` can be any number.  They are not part of the contract for plug-ins. */
#pragma once
#include "protocol/protocol.h"

/* The next calls with the id of a node, such as node_send(), probably concern neighbor number i. */
void node_hint_neighbor(Node *self, uint32_t i);

/* The node will soon send to neighbor number i. */
void node_fetch_neighbor(const Node *self, uint32_t i);
