/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the queue that fills the memory of an overloaded run. */
#pragma once
#include "world/world_private.h"

/* The sum of the counters of all threads.  `world` is that of the whole run, and its threads must wait. */
Counters counters_so_far(World *world);

/* If queued messages take a large part of the memory of this process, returns a sentence that names the longest queue;
 * free it.  Otherwise returns NULL.  Looks at every node.  The threads must wait. */
char *longest_queue_describe(World *world);
