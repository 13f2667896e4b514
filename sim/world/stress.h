/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Measures how well the overlay uses the network.
 *
 * The stretch of a delivery is its latency divided by the direct latency from the source.  The stress
 * of a physical link is the number of copies of one publication that it carries.  The mean
 * stress does not include links that carried no copy.
 */
#pragma once
#include "world/publications.h"

#define STRETCH_MEMORY ((uint64_t)32 << 20)     /* maximum size of the stored latencies from sources to nodes, bytes */

/* `when` (a RecordWhen) is the value of the key `stretch` or `stress` in [record].  Returns true if this value turns
 * the measurement on for the scenario. */
bool stress_recorded(const Scenario *scenario, int when);

void stress_prepare(World *world);
void stress_free(World *world);

/* Records the stretch of a delivery: `latency` divided by the direct latency from `source` to `node`. */
void stretch_count(World *world, Deliveries *part, NodeId source, NodeId node, SimTime latency);

/* Counts one copy of a publication on each physical link between the sender and the receiver of `message`. */
void stress_count(World *world, const Hop *hop, const Message *message);
/* Adds the counts of a publication in one shard, `own`, to its counts in the whole run. */
void stress_add(World *world, PublicationState *whole, PublicationState *own);
/* Adds the counts of a publication to the results of the run. */
void stress_count_publication(World *world, PublicationState *publication);
