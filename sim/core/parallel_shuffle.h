/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shuffles a long array on several threads. */
#pragma once
#include "core/random.h"

/* Leaves the items and the stream as random_shuffle() does, but uses the threads of parallel_allow(). */
void parallel_shuffle(Random *random, uint32_t *items, uint32_t count);
