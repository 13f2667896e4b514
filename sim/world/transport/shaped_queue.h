/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Applies `over-queue` to the messages of connections that wait for a token bucket.  The bucket comes before the send
 * queues of the connections, so these would otherwise never fill. */
#pragma once
#include "world/transport/access.h"

/* True if the bucket and the connection together hold as many messages for this neighbor and priority as allowed. */
bool shaped_queue_is_full(const World *world, NodeId node, const Waiting *waiting);

/* Counts a message that enters (`change` is 1) or leaves (-1) the queue of the bucket. */
void shaped_queue_count(World *world, NodeId node, const Waiting *waiting, int change);
