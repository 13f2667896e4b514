/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For a protocol that keeps its own list of all nodes. */
#pragma once
#include "core/node.h"

/* Call it in at_end() with the number of nodes that this node considers alive, itself included.  If some are missing
 * long after the last failure, the run gets a note that names the protocol's key with KEY_HEALS_SPLIT. */
void node_check_membership(Node *self, uint32_t alive);
