/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For built-in protocols that replace the links of a static overlay.  Not part of the contract for plug-ins. */
#pragma once
#include "protocol/protocol.h"

/* Like node_found_down(), for a broken connection to a node that was last heard at the time `heard`.  If this node has
 * restarted since then, the verdict is not a false positive. */
void node_found_broken(Node *self, NodeId other, SimTime heard);

bool node_overlay_is_by_site(const Node *self);

/* The site of any node, which a real node would tell from its address.  Needs node_overlay_is_by_site(). */
uint32_t node_site_of(const Node *self, NodeId node);
