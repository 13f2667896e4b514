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

typedef struct Stress {
    /* direct[s][v]: latency from source s to node v, ns; 0 or NULL: not computed yet.  NULL: no stretch is measured. */
    SimTime **direct;
    uint32_t free;              /* number of arrays direct[s] that may still be allocated (see STRETCH_MEMORY) */
    uint32_t physical_links;    /* number of physical links on which copies are counted; may be 0 */
    Histogram copies;           /* of each publication on each physical link that it used */
} Stress;

/* The latency from a source to a node.  It is stored, because some networks take long to compute it. */
SimTime stretch_direct_latency(const World *world, NodeId source, NodeId node);

/* Returns the stretch of a delivery in units of 1e-9: `latency` divided by the direct latency from `source` to `node`.
 * Returns -1 if stretch is not measured, or if the direct latency is 0. */
static ALWAYS_INLINE int64_t stretch_of(const World *world, NodeId source, NodeId node, SimTime latency)
{
    if (!world->observers.stress->direct)
        return -1;

    const SimTime *known = world->observers.stress->direct[source];
    SimTime direct = G_LIKELY(known && known[node]) ? known[node] : stretch_direct_latency(world, source, node);
    if (direct <= 0)
        return -1;

    double stretch = (double)latency * 1e9 / (double)direct + 0.5;
    return (int64_t)MIN(stretch, 0x1p62);
}

/* Counts one copy of a publication on each physical link between the sender and the receiver of `message`. */
void stress_count(World *world, const Hop *hop, const Message *message);
/* Moves the copies per physical link that one thread has counted (`own`) to the total (`whole`). */
void stress_add(World *world, PublicationState *whole, PublicationState *own);
/* Adds a publication's copies per physical link to the stress metrics of the run. */
void stress_count_publication(World *world, PublicationState *publication);
