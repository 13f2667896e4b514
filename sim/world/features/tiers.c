/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/features/tiers.h"

#include "core/error.h"
#include "protocol/built_in.h"
#include "protocol/roles.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/tiers.h"
#include "world/features/sets.h"
#include "world/features/sites.h"
#include "world/setup/start.h"

/* ---- the choice of the core ---- */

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

static void spread_over_sites(const World *world, uint32_t size, uint64_t *is_core)
{
    g_autofree uint64_t *sources = g_new0(uint64_t, world->nodes / 64 + 1);
    (void)sources_preview(world, NULL, sources);
    g_autofree bool *is_source = g_new(bool, world->nodes);
    for (NodeId v = 0; v < world->nodes; v++)
        is_source[v] = bit_get(sources, v);

    const uint32_t *site_of = has_independent_sites(world) ? world->sites->site_of : NULL;
    g_autofree NodeId *core = core_spread(world->nodes, size, is_source, site_of);
    for (uint32_t i = 0; i < size; i++)
        bit_set(is_core, core[i]);
}

void tier_choose(const World *world, Tier tier, uint64_t *is_member)
{
    const Nodes *core = scenario_core(written_scenario(world));
    g_autofree uint64_t *is_core = g_new0(uint64_t, world->nodes / 64 + 1);
    if (core->kind == NODES_SET)
        set_draw(world, node_set_named(written_scenario(world)->sets, core->group), is_core);
    else if (core->kind == NODES_LISTED)
        nodes_choose(world, core, NULL, is_core);
    else
        spread_over_sites(world, nodes_count(core, world->nodes), is_core);

    for (NodeId v = 0; v < world->nodes; v++)
        if (bit_get(is_core, v) == (tier == TIER_CORE))
            bit_set(is_member, v);
}

bool tiers_draw(World *world, GError **error)
{
    const Nodes *core = scenario_core(world->scenario);
    if (!core)
        return true;

    world->is_client = world_new(world, uint64_t, world->nodes / 64 + 1);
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

bool node_in_core(const Node *self, NodeId node)
{
    const World *world = self->world;
    return node < world->nodes && !(world->is_client && bit_get(world->is_client, node));
}

/* ---- the overlay ---- */

Topology *tiers_overlay_build(const World *world, const Part *part, const OverlayScope *scope, GError **error)
{
    g_autofree void *config = g_memdup2(part->config, part->variant->config_size);
    Nodes *core = G_STRUCT_MEMBER_P(config, core_key(part->variant)->offset);
    *core = (Nodes){ 0 };
    for (NodeId v = 0; v < world->nodes; v++)
        if (!bit_get(world->is_client, v))
            nodes_append(core, v);

    const Overlay *overlay = (const Overlay *)part->variant;
    bool is_by_latency = part_has_trait(world->scenario, part, TRAIT_LINKS_BY_LATENCY);
    Topology *topology = is_by_latency ? overlay->build_by_latency(config, scope, world_latency_of, world) : NULL;
    if (!topology) /* only this function tells an error */
        topology = overlay_new(overlay, config, scope, error);

    nodes_clear(core);
    return topology;
}
