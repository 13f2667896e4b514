/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sends one message to several nodes.  This is not part of the contract for plug-ins. */
#pragma once
#include "protocol/protocol.h"

/* Like node_send() for each receiver in turn, but the message is stored and counted only once. */
void node_send_each(Node *self, const NodeId *receivers, uint32_t count, const Message *message);
