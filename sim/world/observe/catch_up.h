/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the gaps of restarted members.  A gap is a publication that was sent while a subscribed member was down, in an
 * outage with Outage.opens_gaps.  It is filled if the member ever receives it, even after another crash, and is open
 * otherwise. */
#pragma once
#include "world/observe/deliveries.h"

/* Returns the outage in which a member has missed the publication; NULL if this is no gap. */
const Outage *gap_outage(const World *world, const PublicationState *publication, NodeId member);

/* Of the nodes from 64 * word on, returns the members for which a publication is an open gap; one bit each. */
uint64_t open_gaps_of(const World *world, const PublicationState *publication, uint32_t word);

/* Call it for the first delivery of a counted publication at a member that was not expected. */
void catch_up_delivered(World *world, const PublicationState *publication, NodeId member);

/* Call it when a counted publication can reach no more members. */
void catch_up_evaluate(World *world, const PublicationState *publication);

/* `wait` is the time from the restart to the arrival, or SIM_NEVER. */
static inline void gap_add(Deliveries *part, SimTime wait)
{
    if (wait == SIM_NEVER)
        part->open_gaps++;
    else
        histogram_add(&part->catch_up, (uint64_t)wait);
}
