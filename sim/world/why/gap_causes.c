/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says why restarted members never received the publications that they had missed while down. */
#include "scenario/effect/effects.h"
#include "world/observe/catch_up.h"
#include "world/observe/drain/patience.h"
#include "world/why/ablation.h"

/* What the nodes did with one publication. */
typedef struct {
    const SimTime *delivered; /* for each node, or -1 */
    SimTime stored_until;     /* the end of the run, if some node still had it then */
    bool was_dropped;         /* a node that had it was still up at that time */
} Holding;

static Holding holding_of(const World *world, uint32_t index)
{
    const PublicationState *publication = &world->publications[index];
    const PublicationTrace *trace = tracer_watched(world, index);
    Holding holding = { trace->delivered, publication->evaluated ? MIN(trace->evaluated, world->end) : world->end,
                        .was_dropped = false };

    for (NodeId v = 0; v < world->nodes && !holding.was_dropped; v++) {
        SimTime since = v == publication->public.source ? publication->public.published : trace->delivered[v];
        holding.was_dropped = since >= 0 && up_during(world, v, since, MAX(since, holding.stored_until));
    }
    return holding;
}

static GapCause cause_of(const World *world, const Holding *holding, NodeId member, SimTime restart, bool catches_up)
{
    if (holding->delivered[member] > world->end)
        return GAP_RUN_ENDED;
    if (holding->stored_until < restart)
        return holding->was_dropped ? GAP_NOT_STORED : GAP_HOLDERS_DOWN;
    if (!catches_up)
        return GAP_NOT_SENT;
    if (!up_at(world, member, holding->stored_until))
        return GAP_DOWN_AGAIN;

    bool had_no_time = world->end - up_since(world, member, world->end) < repair_patience(world);
    return holding->stored_until == world->end && had_no_time ? GAP_RUN_ENDED : GAP_NOT_SENT;
}

static void publication_add(GapCounts *sum, const World *world, uint32_t index, bool catches_up)
{
    const PublicationState *publication = &world->publications[index];
    Holding holding = holding_of(world, index);

    for (uint32_t word = 0; word < world->words; word++) {
        for (uint64_t left = audience_of(world, &publication->public, word).failing; left; left &= left - 1) {
            NodeId member = 64 * word + (NodeId)__builtin_ctzll(left);
            const Outage *outage = gap_outage(world, publication, member);
            if (!outage)
                continue;

            sum->all++;
            if (holding.delivered[member] < 0 || holding.delivered[member] > world->end)
                sum->open[cause_of(world, &holding, member, outage->end, catches_up)]++;
        }
    }
}

GapCounts gaps_classify(const Ablation *ablation)
{
    const World *world = &ablation->real->world;
    bool catches_up = protocol_has_trait(world->scenario, TRAIT_CATCHES_UP);

    GapCounts sum = { 0 };
    for (uint32_t i = 0; world->availability->last_return && i < world->publication_count; i++)
        if (ablation_is_asked(ablation, i))
            publication_add(&sum, world, i, catches_up);
    return sum;
}
