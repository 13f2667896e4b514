/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes that the floods with which a protocol builds its trees have caused most of the measured copies. */
#include "protocol/note.h"
#include "scenario/effect/effects.h"
#include "world/observe/remark/remarks.h"
#include "world/publications.h"

#define FLOOD_COPIES_MIN 1.5 /* per delivery; with fewer, the overlay is nearly a tree, and a flood costs little */

typedef struct {
    uint32_t publications;
    Traffic traffic;
} Cost;

static void cost_add(Cost *cost, const PublicationState *publication)
{
    cost->publications++;
    traffic_add(&cost->traffic, &publication->traffic);
}

/* Adds up the publications after the warm-up: all, and those that had no tree yet. */
static void costs_sum(const World *world, bool per_source, Cost *all, Cost *first)
{
    g_autofree uint64_t *has_tree = g_new0(uint64_t, world->words + 1);
    FOR_DUE (publication, world) {
        if (publication->skipped)
            continue;

        NodeId tree = per_source ? publication->public.source : 0;
        if (publication->counted)
            cost_add(all, publication);
        if (publication->counted && !bit_get(has_tree, tree))
            cost_add(first, publication);
        bit_set(has_tree, tree);
    }
}

void remark_first_floods(World *world)
{
    const Scenario *scenario = world->scenario;
    bool per_source = part_has_trait(scenario, &scenario->protocol, TRAIT_FLOODS_FIRST_OF_SOURCE);
    if (!per_source && !part_has_trait(scenario, &scenario->protocol, TRAIT_FLOODS_FIRST))
        return;

    Cost all = { 0 };
    Cost first = { 0 };
    costs_sum(world, per_source, &all, &first);

    double copies = (double)first.traffic.sent[MESSAGE_PAYLOAD];
    double total = (double)all.traffic.sent[MESSAGE_PAYLOAD];
    if (2 * copies <= total || copies < FLOOD_COPIES_MIN * (double)first.traffic.firsts)
        return;

    node_note(&world->self, "first floods",
              "%s floods the first publication%s to build a tree.  First publications were %.0f %% of all (%u of %u), "
              "and caused %.0f %% of the copies.  For the cost in the steady state, publish more, and exclude the "
              "first ones with warmup in [scenario].",
              scenario->protocol.variant->name, per_source ? " of each source" : "",
              100.0 * first.publications / all.publications, first.publications, all.publications,
              100 * copies / total);
}
