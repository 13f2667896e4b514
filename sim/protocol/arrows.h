/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For protocols with TRAIT_FOLLOWS_ARROWS.  With [overlay] directed = yes, a publication passes a link only along its
 * arrow.  Both ends are still neighbors, and other messages go both ways.  node_send_neighbors() obeys this itself. */
#pragma once
#include "protocol/protocol.h"

/* Element i is true if this node must send no publication to neighbor number i.  NULL if all links are two-way. */
const bool *node_against(const Node *self);

/* True if `from` may send publications to `to`.  In a directed overlay, they must be neighbors. */
bool node_link_leads(const Node *self, NodeId from, NodeId to);
