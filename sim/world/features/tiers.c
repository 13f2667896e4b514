/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/features/tiers.h"

#include <stdlib.h>

#include "core/error.h"
#include "protocol/built_in.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/tiers.h"
#include "world/features/sets.h"
#include "world/features/sites.h"
#include "world/features/ties.h"
#include "world/modules.h"

/* ---- the choice of the core ---- */

typedef struct {
    uint32_t round; /* the number of nodes of its site that are taken before it */
    bool is_source;
    uint32_t rank;
    NodeId node;
} Candidate;

static int first_taken_first(const void *a, const void *b)
{
    const Candidate *x = a, *y = b;
    if (x->round != y->round)
        return x->round < y->round ? -1 : 1;
    if (x->is_source != y->is_source)
        return x->is_source ? 1 : -1;
    return (x->rank > y->rank) - (x->rank < y->rank);
}

/* False also if a tier is a site, because the sites then follow from the core. */
static bool has_independent_sites(const World *world)
{
    const SiteLayout *layout = world->scenario->sites;
    const NodeSets *sets = world->scenario->sets;
    for (uint32_t site = 0; layout && layout->kind == SITES_SETS && site < layout->count; site++)
        if (layout->sets[site] < sets->count && sets->list[layout->sets[site]].tier)
            return false;
    return world->sites != NULL;
}

/* Takes one node of each site in turn, so a larger core includes the nodes of a smaller one. */
static void spread_over_sites(const World *world, uint32_t size, uint64_t *is_core)
{
    g_autofree uint64_t *is_source = g_new0(uint64_t, world->nodes / 64 + 1);
    sources_preview_all(world, is_source);

    Ties ties = overlay_ties(world);
    g_autofree Candidate *all = g_new(Candidate, world->nodes);
    for (NodeId v = 0; v < world->nodes; v++)
        all[v] = (Candidate){ 0, bit_get(is_source, v), ties_rank(ties, v), v };
    qsort(all, world->nodes, sizeof *all, first_taken_first);

    if (has_independent_sites(world)) {
        g_autofree uint32_t *taken = g_new0(uint32_t, world->sites->count);
        for (uint32_t i = 0; i < world->nodes; i++)
            all[i].round = taken[site_of(world, all[i].node)]++;
        qsort(all, world->nodes, sizeof *all, first_taken_first);
    }

    for (uint32_t i = 0; i < size; i++)
        bit_set(is_core, all[i].node);
}

static void core_choose(const World *world, uint64_t *is_core)
{
    const Scenario *written = world->sets ? world->sets->written : world->scenario;
    const Nodes *core = scenario_core(written);
    if (core->kind == NODES_SET) {
        set_preview(world, core->group, is_core);
    } else if (core->kind == NODES_LISTED) {
        uint32_t count;
        g_autofree NodeId *list = nodes_resolve(core, world->nodes, NULL, 0, NULL, &count);
        for (uint32_t i = 0; i < count; i++)
            bit_set(is_core, list[i]);
    } else {
        spread_over_sites(world, node_set_size(&(NodeSet){ .members = *core }, world->nodes), is_core);
    }
}

void tier_choose(const World *world, Tier tier, uint64_t *is_member)
{
    g_autofree uint64_t *is_core = g_new0(uint64_t, world->nodes / 64 + 1);
    core_choose(world, is_core);
    for (NodeId v = 0; v < world->nodes; v++)
        if (bit_get(is_core, v) == (tier == TIER_CORE))
            bit_set(is_member, v);
}

static void tiers_free(World *world)
{
    g_clear_pointer(&world->is_client, g_free);
}

bool tiers_draw(World *world, GError **error)
{
    tiers_free(world);
    const Nodes *core = scenario_core(world->scenario);
    if (!core)
        return true;

    world->is_client = g_new0(uint64_t, world->nodes / 64 + 1);
    tier_choose(world, TIER_CLIENTS, world->is_client);
    for (NodeId v = 0; v < world->nodes; v++)
        if (!bit_get(world->is_client, v))
            return true;
    return error_set(error, SIM_ERROR_RANGE,
                     "the set '%s' has no nodes in this run, so nothing would relay; use a "
                     "larger set",
                     core->group ? core->group : "core");
}

bool node_is_client(const Node *self)
{
    const uint64_t *is_client = self->world->is_client;
    return G_UNLIKELY(is_client != NULL) && bit_get(is_client, self->id);
}

/* ---- the overlay ---- */

static SimTime latency_in(const void *world, NodeId from, NodeId to)
{
    return world_latency(world, from, to);
}

Topology *tiers_overlay_build(const World *world, const Part *part, const OverlayScope *scope, GError **error)
{
    g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(NodeRange));
    for (NodeId v = 0; v < world->nodes; v++)
        if (!bit_get(world->is_client, v))
            g_array_append_val(ranges, ((NodeRange){ v, v }));

    const Param *key = core_key(part->variant);
    g_autofree void *config = g_memdup2(part->config, part->variant->config_size);
    G_STRUCT_MEMBER(Nodes, config, key->offset) =
        (Nodes){ .kind = NODES_LISTED, .count = ranges->len, .ranges = (NodeRange *)(void *)ranges->data };

    const Overlay *overlay = (const Overlay *)part->variant;
    if (!part_has_trait(world->scenario, part, TRAIT_LINKS_BY_LATENCY))
        return overlay_new(overlay, config, scope, error);

    Topology *topology = overlay->build_by_latency(config, scope, latency_in, world);
    return topology ? topology : overlay_new(overlay, config, scope, error); /* which tells the error */
}

const Module module_tiers = { .free = tiers_free };
