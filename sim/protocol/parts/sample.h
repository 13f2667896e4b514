/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A few random numbers from a range, or from a list. */
#pragma once
#include <stdbool.h>

#include "protocol/protocol.h"

/* Writes `count` numbers below `range` to `out`.  With `distinct`, Floyd's sampling algorithm draws no number twice,
 * so `count` must not exceed `range`. */
static inline void sample_draw(Random *random, uint32_t range, uint32_t count, bool distinct, uint32_t *out)
{
    for (uint32_t n = 0; n < count; n++) {
        uint32_t bound = distinct ? range - count + n + 1 : range;
        uint32_t pick = (uint32_t)random_below(random, bound);
        bool taken = false;
        for (uint32_t i = 0; distinct && i < n; i++)
            taken |= out[i] == pick;
        out[n] = taken ? bound - 1 : pick;
    }
}

/* Moves `take` random items to the start of the list (Fisher-Yates), and returns their number.  A list that has no more
 * stays as it is. */
static inline uint32_t sample_to_front(Node *self, uint32_t *list, uint32_t count, uint32_t take)
{
    if (take >= count)
        return count;

    for (uint32_t i = 0; i < take; i++) {
        uint32_t at = i + (uint32_t)random_below(node_random(self), count - i), chosen = list[at];
        list[at] = list[i];
        list[i] = chosen;
    }
    return take;
}
