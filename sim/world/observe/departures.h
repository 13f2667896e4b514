/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the deliveries that were missed because the member itself went down or unsubscribed soon after the publication.
 *
 * "Soon" is the run's 99th percentile of the latency, which is known only at the end.  Until then, a histogram keeps
 * the time from each publication to the departure of each member that left without a copy.  A Histogram would cost a
 * tree under churn 2 % more instructions, so this one has only counts. */
#pragma once
#include <string.h>

#include "world/publications.h"

/* An octave has 32 buckets, so a bucket is at most 3.2 % wide. */
enum { DEPARTURE_STEP_BITS = 5, DEPARTURE_BUCKETS = 64 << DEPARTURE_STEP_BITS };

typedef struct {
    uint64_t counts[DEPARTURE_BUCKETS];
} DepartureTimes;

/* The bucket of a time of at least 1 ns: its exponent as a double, and the first bits of its mantissa. */
static inline uint64_t departure_bucket(double time)
{
    enum { MANTISSA_BITS = 52, EXPONENT_BIAS = 1023 };
    uint64_t bits;
    memcpy(&bits, &time, sizeof bits);
    return (bits >> (MANTISSA_BITS - DEPARTURE_STEP_BITS)) - (EXPONENT_BIAS << DEPARTURE_STEP_BITS);
}

/* Adds a member that leaves without a copy, this long after a publication.  The time must be above 0. */
static inline void departures_add(DepartureTimes *departures, SimTime time)
{
    departures->counts[departure_bucket((double)time)]++;
}

void departures_merge(DepartureTimes *into, const DepartureTimes *from);

/* ---- the departures of the publication that is being evaluated, for goals on percentiles ---- */

/* Begins with the members that got a copy only after they had departed. */
void departures_begin(const World *world, const PublicationState *publication);

/* Adds an expected member that departs without a copy at this time, which can be after the run. */
void departures_note(const World *world, const PublicationState *publication, NodeId member, SimTime time);

/* Reports missed_by_departure, if members can depart. */
void departures_report(const World *world, Report *report);
