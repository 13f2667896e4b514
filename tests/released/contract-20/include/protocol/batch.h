/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A batch: one message that carries several publications. */
#pragma once
#include "protocol/protocol.h"

/* One publication in a batch. */
typedef struct {
    uint32_t publication;
    uint32_t hops; /* number of hops from its source to the node that sends the batch */
} BatchItem;

/* Sends one message that carries `count` publications, which this node has and holds.  The message has the `kind`,
 * `word`, `data` and `size` of `message`; `size` is that of the whole batch.
 *
 * The batch is one payload message: it is lost or arrives as a whole, and keeps its publications in memory.  Each
 * publication in it counts as a copy, so it can be a duplicate.  In the metrics of groups and workloads, the message
 * counts for its first publication, and its bytes are divided by the sizes of the publications. */
void node_send_batch(Node *self, NodeId to, const Message *message, const BatchItem *items, uint32_t count);

/* Returns the message that node_send_batch() would send, for the other functions that send.  Free its `data` with
 * g_free() after sending.  `count` must not be 0. */
Message batch_message(const Message *message, const BatchItem *items, uint32_t count);

/* Returns the number of publications in a batch; 0 if the message is not a batch.  The member `publication` of a batch
 * is PUBLICATION_NONE.  Its `data` begins with the sender's data; the list of publications follows. */
uint32_t batch_length(const Message *message);

/* Returns the number of bytes of the sender's own data in a message. */
uint32_t batch_data_size(const Message *message);

/* Returns publication number i of a batch as a message of its own, with its hops, for node_deliver() or to send it. */
Message batch_item(const Node *self, const Message *batch, uint32_t i);
