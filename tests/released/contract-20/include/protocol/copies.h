/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For a protocol that keeps copies of a publication, or watches their number. */
#pragma once
#include "core/node.h"

/* Like node_deliver(), for a copy that arrived in an earlier call.  The results name `from` as its sender. */
bool node_deliver_from(Node *self, NodeId from, const Message *publication);

/* Only to find mistakes: returns how many messages about a publication are in transit; for PUBLICATION_NONE, about any.
 * It looks at each message, so call it seldom.  The protocol must set `one_thread`. */
uint64_t node_copies_in_transit(const Node *self, uint32_t publication);
