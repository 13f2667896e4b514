/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The failures that hold at the end of a run, and that a longer run would not outlast. */
#pragma once
#include "world/world_private.h"

typedef struct LastingFailures LastingFailures;

/* A node that churn has taken down within the last repair_patience() counts as lost, because no run waits for churn.
 * The run owns the result. */
const LastingFailures *lasting_failures_find(const World *world);

/* One bit per node: it is up or will restart, and is not paused for ever. */
const uint64_t *lasting_failures_spared(const LastingFailures *lasting);

/* True if such a message will never get from one node to the other. */
bool lasting_failures_block(const LastingFailures *lasting, NodeId from, NodeId to, const Message *message);

/* True if both nodes are spared, and messages will get through in both directions.  Either may be NODE_NONE. */
bool lasting_failures_connect(const LastingFailures *lasting, NodeId one, NodeId other);
