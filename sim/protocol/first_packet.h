/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For built-in protocols that build a structure while the nodes settle.  Not part of the contract for plug-ins. */
#pragma once
#include "protocol/protocol.h"

/* Returns the size of the first message with a publication that a workload has planned for this source, bytes. */
uint32_t node_first_packet_size(const Node *self);
