/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Divides a long loop among threads. */
#pragma once
#include <stddef.h>
#include <stdint.h>

#include "core/random.h"

extern uint64_t parallel_least_steps; /* a thread gets at least this many steps; tests lower it */

/* Sets how many threads the loops of the calling thread may use; at first, this is 1.  Returns the earlier number. */
uint32_t parallel_allow(uint32_t threads);

/* Returns how many threads are allowed and useful for a loop of `steps` short steps; at least 1. */
uint32_t parallel_threads(uint64_t steps);

/* Divides the numbers from 0 to count - 1 into `threads` ranges, and calls part() for all ranges at the same time.  A
 * range includes `begin`, but not `end`, and can be empty.  Returns when all calls have ended. */
void parallel_run(uint32_t threads, uint32_t count, void (*part)(void *data, uint32_t begin, uint32_t end), void *data);

/* Fills `count` items of `size` bytes with zeroes.  The threads also share the page faults of unused memory. */
void parallel_clear(void *items, uint32_t count, size_t size);

/* Leaves the items and the stream as random_shuffle() does, but uses the threads of parallel_allow(). */
void parallel_shuffle(Random *random, uint32_t *items, uint32_t count);
