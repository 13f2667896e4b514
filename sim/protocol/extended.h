/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a built-in protocol needs from the simulator so that plug-ins can extend it.  This header is not installed. */
#pragma once
#include "protocol/protocol.h"

/* Returns the address after the node's state.  A plug-in's state is at node_state(), so that of the built-in protocol
 * comes last. */
void *node_state_end(Node *self);

/* Returns the kind that [protocol] names. */
const Variant *node_protocol_kind(const Node *self);

bool node_overlay_is_dynamic(const Node *self);
