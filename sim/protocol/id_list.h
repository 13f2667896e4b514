/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An id list: a control message that names publications, such as an announcement or a request.  Like a batch, it keeps
 * them in memory while it is in flight.  So a node can answer a request without storing what it has announced.
 *
 * This is not part of the contract for plug-ins. */
#pragma once
#include "protocol/batch.h"

/* Sends a control message with the `kind`, `word` and `size` of `message`.  `count` must not be 0.  A list of one
 * publication is an ordinary message about it. */
void node_send_ids(Node *self, NodeId to, const Message *message, const BatchItem *items, uint32_t count);

/* Returns the number of publications that a control message names. */
uint32_t id_list_length(const Message *message);

/* Returns item number i as its sender has given it. */
BatchItem id_list_item(const Message *message, uint32_t i);
