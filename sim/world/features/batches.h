/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a run counts and keeps for a batch (protocol/batch.h).
 *
 * A batch is a payload message whose `publication` is PUBLICATION_NONE.  Its list of publications is at the end of its
 * data, so queues, threads and sockets carry it like any other message.  Each function does nothing for a message that
 * is not a batch.
 *
 * An id list (protocol/built_in.h) has the same form without payload.  It only keeps its publications in memory. */
#pragma once
#include <string.h>

#include "protocol/batch.h"

#define ID_LIST_MARK UINT64_C(0x1d715e0c84b9f263) /* the last bytes of the data of an id list */

struct World;

/* A fast test: false for all usual messages. */
static inline bool may_be_batch(const Message *message)
{
    return G_UNLIKELY(message->publication == PUBLICATION_NONE && message->flags & MESSAGE_PAYLOAD);
}

/* The same for a batch or an id list. */
static inline bool may_list_publications(const Message *message)
{
    uint64_t mark = 0;
    if (G_LIKELY(message->publication != PUBLICATION_NONE))
        return false;
    if (message->data && message->data_size >= sizeof mark)
        memcpy(&mark, (const char *)message->data + message->data_size - sizeof mark, sizeof mark);
    return G_UNLIKELY(mark == ID_LIST_MARK || message->flags & MESSAGE_PAYLOAD);
}

/* Returns the number of publication i of a batch. */
uint32_t batch_publication(const Message *batch, uint32_t i);

/* publication_use() and publication_release() for each publication of a batch or an id list. */
void batch_use(struct World *world, const Message *message);
void batch_release(struct World *world, const Message *message);

/* The bytes of a batch are divided among its publications in proportion to their sizes; equally if all are empty. */
typedef struct {
    uint64_t total;
    bool are_equal;
} BatchWeights;

BatchWeights batch_weights(const struct World *world, const Message *batch);

static inline uint64_t batch_weight(BatchWeights weights, uint32_t size)
{
    return weights.are_equal ? 1 : size;
}

/* Adds to the counts of the publications; `bytes` is the size of all copies together. */
void batch_count_sent(struct World *world, NodeId from, const Message *message, int copies, uint64_t bytes);
void batch_count_arrived(struct World *world, NodeId to, const Message *message);

/* True if the batch has a publication whose source is not `from`. */
bool batch_is_forwarded(const struct World *world, NodeId from, const Message *message);

/* Sends the sender's own publications from a batch that it has withheld.  A batch that also has data of the protocol
 * cannot be divided. */
void batch_send_own(Node *self, NodeId to, const Message *message);

/* Returns the time of the newest publication in a batch or an id list, 0 for another message; -1 if a publication does
 * not exist. */
SimTime batch_published(const struct World *world, const Message *message);
