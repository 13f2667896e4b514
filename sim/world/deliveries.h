/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts deliveries and messages per workload and group.  sets/tallies.h counts them by node. */
#pragma once
#include "world/coding.h"
#include "world/host/models.h"
#include "world/messages/counts.h"
#include "world/publications.h"
#include "world/sets/tallies.h"
#include "world/stress.h"

typedef struct Subtotals {
    Deliveries **cells;         /* counts for each pair of workload and group; NULL for a pair without publications */
    uint32_t workloads;         /* number of workloads in the scenario, plus 1 if the protocol creates publications */
    struct Breakdown *breakdown;        /* deliveries by hop count and by uptime of the node; may be NULL */
    Histogram completion;       /* for each publication that reached all expected members: its largest latency, ns */
} Subtotals;

/* The counts of the publication's workload and group. */
Deliveries *deliveries_part(const World *world, const PublicationState *publication);

/* Adds the results of a publication to the counts of its workload and group.  Call it when the publication can reach no
 * more members. */
void deliveries_evaluate(World *world, const PublicationState *publication);

/* Adds up the deliveries of the whole run in world->seen.all.  Call it after world->seen.counters is set. */
void deliveries_end(World *world);

void deliveries_report(World *world);                       /* adds the metrics of each group and workload */

void costs_add(Deliveries *part, const Traffic *traffic);   /* adds the message counts of a publication */
void deliveries_sum(Deliveries *to, const Deliveries *from);
void deliveries_clear(Deliveries *part);                    /* frees the histograms */

/* How far one publication has come among some of its members.  The counts mean the same as in Deliveries. */
typedef struct {
    uint64_t members, expected, delivered, stayed, reached;
    const SparseHistogram *latency;   /* two histograms, as in PublicationState */
} PublicationOutcome;

/* Adds the publication to `part`.  If it has reached all expected members, adds this time to `completion`. */
void outcome_add(Deliveries *part, Histogram *completion, const PublicationOutcome *outcome);

/* Returns the time until which a member must be up to count as one that stayed. */
static inline SimTime publication_until(const World *world, const PublicationState *publication)
{
    SimTime deadline = world->scenario->settings.deadline;
    return deadline >= 0 ? MIN(publication->public.published + deadline, world->end) : world->end;
}

static ALWAYS_INLINE void delivery_add(Deliveries *part, const PublicationState *publication, const Delivery *delivery)
{
    part->deliveries++;
    part->delivered += delivery->expected;
    part->out_of_order += delivery->overtaken;
    part->useful += publication_bytes(publication);
    histogram_add_inline(&part->hops, delivery->hops);
    if (delivery->stretch >= 0) histogram_add_inline(&part->stretch, (uint64_t)delivery->stretch);
    if (delivery->stayed) return;
    part->caught_up++;
    part->catch_up_time += (uint64_t)delivery->latency;
}

/* Counts the copies of a message that a node sends.  A negative `copies` undoes an earlier count. */
static ALWAYS_INLINE void count_sent(World *world, NodeId from, const Message *message, int copies)
{
    uint32_t payload = message->flags & MESSAGE_PAYLOAD;
    uint64_t bytes = (uint64_t)copies * (message->size + world->scenario->network.header);
    if (G_UNLIKELY(message->flags & MESSAGE_IPC)) {
        world->models->packets.sent += copies;
        world->models->packets.bytes += bytes;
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
    if (G_LIKELY(!world->itemizes_sent)) return;
    if (world->tallies) tally_sent(world, from, message, copies, bytes);
    if (world->kind_counts) kind_counts_add(world, message, copies, bytes);
}

/* Counts a payload message that arrives at a node that is up. */
static inline void count_payload(World *world, NodeId to, PublicationState *publication, bool duplicate)
{
    world->counters.arrived[MESSAGE_PAYLOAD]++;
    world->counters.duplicates += duplicate;
    publication->traffic.firsts += !duplicate;
    publication->traffic.duplicates += duplicate;
    if (G_UNLIKELY(world->tallies != NULL)) tally_arrived(world, to, publication, duplicate);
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
    if (G_UNLIKELY(publication->block)) duplicate = duplicate || coding_is_surplus(world, publication, to);
    count_payload(world, to, publication, duplicate);
}
