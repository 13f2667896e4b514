/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One run on several threads, with the same results.
 *
 * The nodes are divided into shards (shard.h), one per thread.  All threads handle the same window of time.  The window
 * is not longer than the smallest latency of the network.  So a message to another shard always arrives in a later
 * window (mail.h).
 *
 * Between two windows, while the other threads wait, the first thread handles what concerns all nodes: samples of
 * the series, the start and end of publications, and failures that concern several nodes.
 *
 * Source: conservative synchronous windows; R. M. Fujimoto, "Parallel discrete event simulation", CACM 33(10), 1990.
 */
#pragma once
#include "world/world_private.h"

void threads_prepare(World *world, uint32_t count);     /* assigns the nodes to threads; call it after all set-up */
void threads_run(World *world);

/* For tests.  A time window runs in parallel only if one thread has at least `threads_busy_from` events in it. */
extern uint32_t threads_busy_from;
extern uint64_t threads_parallel_windows;               /* number of such windows in all runs of this process */
