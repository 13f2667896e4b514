/* SPDX-License-Identifier: GPL-3.0-or-later */
/* With sections [nodes NAME], nodes can have different configurations. */
#pragma once
#include "protocol/protocol.h"

/* Returns what node_config() returns at another node.  Use it only where the model leaves out the messages that would
 * tell this. */
const void *node_config_of(const Node *self, NodeId node);
