/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/bursts.h"

#define LATEST ((SimTime)1 << 62)

void bursts_check(const Bursts *bursts, const Distribution *gap, const char *gap_key, const Keys *keys)
{
    bool counted = bursts->length != PARAM_NO_COUNT, timed = bursts->every >= 0;
    if (counted && !timed)
        keys_fault(keys, "burst", "'burst-every' is missing; add the time between two bursts");
    if (timed && !counted)
        keys_fault(keys, "burst-every", "'burst' is missing; add the length of a burst");
    if (counted && timed && distribution_mean(gap) * (bursts->length - 1.0) > (double)bursts->every)
        keys_fault(keys, "burst-every", "a burst of %u takes longer than this; use a longer time, or a shorter '%s'",
                   bursts->length, gap_key);
}

SimTime bursts_next(const Bursts *bursts, uint64_t index, SimTime before, SimTime gap)
{
    if (bursts->length == PARAM_NO_COUNT || index % bursts->length)
        return gap < LATEST - before ? before + gap : LATEST;
    SimTime burst = (SimTime)(index / bursts->length);
    return burst < LATEST / bursts->every ? MAX(burst * bursts->every, before) : LATEST;
}
