/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reservoir sampling of one item, for choices whose released results depend on its use of random numbers.  New code
 * needs only random_below(). */
#pragma once
#include "core/random.h"

/* Returns the last i in [1, count) for which random_below(random, i + 1), called for each i in turn, gives 0; or else 0.
 * The stream advances by count - 1 numbers.  Unlike random_below(), it never rejects a number, which that function does
 * with a probability below count / 2^64.  `count` is above 0.  It is defined in random.c. */
uint32_t random_reservoir(Random *random, uint32_t count);
