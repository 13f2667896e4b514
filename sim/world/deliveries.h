/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts deliveries and messages per workload, group and class of nodes. */
#pragma once
#include "world/publications.h"

typedef struct Subtotals {
    Deliveries **cells;         /* counts for each pair of workload and group; NULL for a pair without publications */
    uint32_t workloads;         /* number of workloads in the scenario, plus 1 if the protocol creates publications */
    Deliveries *classes;        /* counts for each class of nodes; NULL if the network has no classes */
    Histogram completion;       /* for each publication that reached all expected members: its largest latency, ns */
} Subtotals;

/* The counts of the publication's workload and group. */
Deliveries *deliveries_part(const World *world, const PublicationState *publication);

/* Adds the results of a publication to the counts of its workload and group.  Call it when the publication can reach no
 * more members. */
void deliveries_evaluate(World *world, const PublicationState *publication);

/* Adds up the deliveries of the whole run in world->seen.all.  Call it after world->seen.counters is set. */
void deliveries_end(World *world);

void deliveries_report(World *world);                       /* adds the metrics of each group, workload and class */

/* Adds sent messages to the counters of the sender's class of nodes. */
void class_count_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes);

/* Adds a received payload message to the counters of the receiver's class of nodes. */
void class_count_arrived(World *world, NodeId to, const PublicationState *publication, bool duplicate);

/* Counts the copies of a message that a node sends.  A negative `copies` undoes an earlier count. */
static ALWAYS_INLINE void count_sent(World *world, NodeId from, const Message *message, int copies)
{
    uint32_t payload = message->flags & MESSAGE_PAYLOAD;
    uint64_t bytes = (uint64_t)copies * (message->size + world->scenario->network.header);
    if (G_UNLIKELY(message->flags & MESSAGE_IPC)) {
        world->packets.sent += copies;
        world->packets.bytes += bytes;
        return;
    }
    NodeLoad *load = &world->load[from];
    world->counters.sent[payload] += copies;
    world->counters.bytes[payload] += bytes;
    load->messages += copies;
    load->payload += payload ? copies : 0;
    load->bytes += bytes;
    if (message->publication != PUBLICATION_NONE) {
        PublicationState *publication = &world->publications[message->publication];
        publication->traffic.sent[payload] += copies;
        publication->traffic.bytes[payload] += bytes;
    } else if (may_be_batch(message)) {
        batch_count_sent(world, from, message, copies, bytes);
    }
    if (G_UNLIKELY(world->class_of != NULL)) class_count_sent(world, from, message, copies, bytes);
}

/* Counts a payload message that arrives at a node that is up. */
static inline void count_payload(World *world, NodeId to, PublicationState *publication, bool duplicate)
{
    world->counters.arrived[MESSAGE_PAYLOAD]++;
    world->counters.duplicates += duplicate;
    publication->traffic.firsts += !duplicate;
    publication->traffic.duplicates += duplicate;
    if (G_UNLIKELY(world->class_of != NULL)) class_count_arrived(world, to, publication, duplicate);
}

/* Counts any message that arrives at a node that is up. */
static inline void count_arrived(World *world, NodeId to, const Message *message)
{
    if (!(message->flags & MESSAGE_PAYLOAD) || message->publication == PUBLICATION_NONE) {
        world->counters.arrived[message->flags & MESSAGE_PAYLOAD]++;
        if (may_be_batch(message)) batch_count_arrived(world, to, message);
        return;
    }
    PublicationState *publication = &world->publications[message->publication];
    bool duplicate = publication_is_known(world, message->publication, to);
    if (G_UNLIKELY(publication->block)) duplicate |= publication_is_known(world, publication->block - 1, to);
    count_payload(world, to, publication, duplicate);
}
