/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/cut.h"

#include "world/transport/channel.h"
#include "world/transport/flap.h"
#include "world/transport/pair_table.h"

void link_cuts_prepare(World *world)
{
    if (world->cuts.links) return;
    world->cuts.links = world_new(world, LinkCuts, 1);
    world->cuts.links->holds = world_own(world, pair_table_new());
    world->cuts.links->of_sets = world_array_new(world, SetCut);
    if (world->graph) world->cuts.links->links = world_big_new(world, world_links(world) / 64 + 1, sizeof(uint64_t));
}

uint32_t set_cut_add(World *world, SetCut cut)
{
    link_cuts_prepare(world);
    world_own_with(world, cut.ends, g_free);
    g_array_append_val(world->cuts.links->of_sets, cut);
    return world->cuts.links->of_sets->len - 1;
}

bool change_concerns_link(const World *world, const Change *change, NodeId a, NodeId b)
{
    if (change_is_of_sets(change))
        return set_cut_separates(set_cut(world, change->index), a, b);
    return change_is_of_pair(change) && MIN(change->node, change->other) == MIN(a, b) &&
           MAX(change->node, change->other) == MAX(a, b);
}

void link_cut_change(World *world, const Change *change)
{
    if (change_is_of_sets(change)) {
        g_array_index(world->cuts.links->of_sets, SetCut, change->index).active = !change->up;
        world->link_changes++;
        return;
    }

    NodeId a = MIN(change->node, change->other), b = MAX(change->node, change->other);
    uint32_t *holds = pair_table_get(world->cuts.links->holds, a, b, sizeof *holds);
    if (change->up && !*holds) return;
    *holds += change->up ? -1u : 1;
    world->link_changes++;
    uint32_t there = world->graph ? graph_find(world->graph, a, b) : LINK_NONE;
    if (there == LINK_NONE) return;
    void (*set)(uint64_t *bits, uint32_t i) = *holds ? bit_set : bit_clear;
    set(world->cuts.links->links, there);
    set(world->cuts.links->links, graph_find(world->graph, b, a));
}

bool sets_are_cut(const World *world, NodeId from, NodeId to)
{
    const SetCut *cut;
    for (guint i = 0; (cut = set_cut(world, i)); i++)
        if (cut->active && set_cut_separates(cut, from, to))
            return true;
    return false;
}

bool link_is_cut(const World *world, NodeId from, NodeId to, uint32_t link)
{
    const LinkCuts *cuts = world->cuts.links;
    if (world->cuts.flaps && flap_failure(world, from, to, world->now)) return true;
    if (!cuts) return false;
    if (sets_are_cut(world, from, to)) return true;

    if (cuts->links && link != LINK_NONE) return bit_get(cuts->links, link);
    const uint32_t *holds = pair_table_find(cuts->holds, MIN(from, to), MAX(from, to));
    return holds && *holds;
}

uint32_t partition_add(World *world, const uint32_t *part, uint32_t from, uint32_t to, FailurePeriod period)
{
    Partition partition = { .part = world_own_with(world, g_memdup2(part, world->nodes * sizeof *part), g_free),
                            .from = from, .to = to, .period = period };
    if (!world->cuts.partitions) world->cuts.partitions = world_array_new(world, Partition);
    g_array_append_val(world->cuts.partitions, partition);
    return world->cuts.partitions->len - 1;
}

void partition_change(World *world, const Change *change)
{
    g_array_index(world->cuts.partitions, Partition, change->index).active = !change->up;
    world->link_changes++;
}

bool partition_divides(const World *world, NodeId from, NodeId to)
{
    for (guint i = 0; world->cuts.partitions && i < world->cuts.partitions->len; i++)
        if (partition_holds(&g_array_index(world->cuts.partitions, Partition, i), from, to)) return true;
    return false;
}

bool partition_foresee(World *world, NodeId from, NodeId to, uint32_t body, SimTime leaves)
{
    FOR_ITEMS (const Partition, partition, world->cuts.partitions) {
        if (!partition_separates(partition, from, to))
            continue;

        /* A queue lets a message go after the failures of that instant.  A node can also send before them. */
        if (leaves == world->now ? partition->active : partition_is_planned(partition, leaves)) {
            channel_foresee_drop(world, from, to, body, leaves, DROP_PARTITION);
            return true;
        }
    }
    return false;
}
