/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For protocols that keep their own ids of the publications that they have seen, and forget them after some time. */
#pragma once
#include "core/node.h"

/* Delivers a publication that is new to the protocol; call it in place of node_deliver().  If the node has had the
 * publication before, the call counts only in the metric repeated_deliveries.  Set Protocol.repeats, and not `once`. */
void node_deliver_again(Node *self, const Message *publication);
