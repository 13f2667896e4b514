/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the operator of a cluster knows, for a protocol that keeps its own list of members. */
#pragma once
#include "protocol/protocol.h"

/* The founders are the nodes that are up when the run begins; the others join later. */
bool node_is_founder(const Node *self, NodeId node);
uint32_t node_founder_count(const Node *self);

/* Only for notes: true if a node is up now. */
bool node_is_up(const Node *self, NodeId node);

/* Returns the other node that has been up for longest, as the address to join; NODE_NONE if no other node is up. */
NodeId node_longest_up(const Node *self);
