/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/bursts.h"

#include <math.h>

#define MAX_TIME ((SimTime)1 << 62) /* times saturate here, well below the overflow of SimTime */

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

/* Returns how many of the times 0, gap, 2 gap, … are before `span`. */
static double count_before(SimTime span, double gap)
{
    /* Half a nanosecond absorbs the rounding error when `span` is a multiple of `gap`. */
    return span > 0 ? ceil(((double)span - 0.5) / gap) : 0;
}

double bursts_count_within(const Bursts *bursts, double gap, SimTime span)
{
    if (bursts->length == PARAM_NO_COUNT || bursts->every <= 0)
        return count_before(span, gap);

    SimTime whole_periods = span / bursts->every;
    double in_last_burst = fmin(count_before(span % bursts->every, gap), bursts->length);
    return (double)whole_periods * bursts->length + in_last_burst;
}

SimTime bursts_next(const Bursts *bursts, uint64_t index, SimTime before, SimTime gap)
{
    if (bursts->length == PARAM_NO_COUNT || index % bursts->length)
        return gap < MAX_TIME - before ? before + gap : MAX_TIME;

    SimTime burst = (SimTime)(index / bursts->length);
    return burst < MAX_TIME / bursts->every ? MAX(burst * bursts->every, before) : MAX_TIME;
}
