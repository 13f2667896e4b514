/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a protocol tells `banyan why` that it has dropped a message itself. */
#pragma once
#include "protocol/protocol.h"

typedef enum {
    DROPPED_BY_SEND_QUEUE, /* a send queue of this node was full; the cause is queue_full */
    DROPPED_BY_LIMIT,      /* any other limit was reached; the cause is limit */
} DroppedBy;

/* Reports that this node does not send `message` to `to`.  If `to` is this node, reports that it discards a message
 * which it has received.  `key` is the key of [protocol] that sets the limit; if it is declared as KEY_CAPACITY
 * (core/facts.h), `why` also repeats the run without the limit.  The call changes no result. */
void node_report_drop(Node *self, NodeId to, const Message *message, DroppedBy by, const char *key);
