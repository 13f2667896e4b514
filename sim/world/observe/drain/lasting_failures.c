/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/lasting_failures.h"

#include "world/features/participants.h"
#include "world/observe/drain/patience.h"
#include "world/transport/link_rules.h"
#include "world/transport/pair_table.h"
#include "world/transport/pause.h"

struct LastingFailures {
    const World *world;
    GHashTable *healing;   /* the names of the sections of which a failure ends after the run */
    GHashTable *cuts;      /* for a pair of nodes, lower number first: how many lasting failures cut it, as int */
    GPtrArray *partitions; /* of Partition */
    uint64_t *spared;
};

static bool heals(const LastingFailures *lasting, const char *section)
{
    return g_hash_table_contains(lasting->healing, section);
}

static void healings_read(LastingFailures *lasting, SimTime patience)
{
    const World *world = lasting->world;
    g_autofree uint64_t *churned = g_new0(uint64_t, world->words);

    FOR_ITEMS (const Healing, healing, world->changes->healings) {
        if (healing->begin > world->end)
            continue;

        bool is_pending = healing->end > world->end;
        if (healing->node == NODE_NONE && is_pending)
            g_hash_table_add(lasting->healing, (gpointer)healing->failure);
        else if (healing->node != NODE_NONE && healing->recurs && healing->end > world->end - patience)
            bit_set(churned, healing->node);
        else if (healing->node != NODE_NONE && is_pending && takes_part(world, healing->node))
            bit_set(lasting->spared, healing->node);
    }

    for (uint32_t word = 0; word < world->words; word++)
        lasting->spared[word] &= ~churned[word];
}

static void pauses_read(LastingFailures *lasting)
{
    const World *world = lasting->world;
    const Disturbances *all = world->disturbances;
    for (guint i = 0; world->pauses && i < all->active->len; i++) {
        uint32_t index = g_array_index(all->active, uint32_t, i);
        const ActiveDisturbance *active = &g_array_index(all->list, ActiveDisturbance, index);
        if (g_strcmp0(active->what.kind, PAUSE_KIND) != 0 || heals(lasting, active->failure))
            continue;

        for (uint32_t word = 0; word < world->words; word++)
            lasting->spared[word] &= active->nodes ? ~active->nodes[word] : 0;
    }
}

static void cuts_read(LastingFailures *lasting)
{
    const World *world = lasting->world;
    FOR_CHANGES (change, world) {
        bool separates = change_is_of_pair(change) || (change->type == CHANGE_PARTITION && !change->up);
        if (!separates || heals(lasting, change->failure))
            continue;

        if (change->type == CHANGE_PARTITION) {
            g_ptr_array_add(lasting->partitions, &g_array_index(world->cuts.partitions, Partition, change->index));
            continue;
        }

        NodeId low = MIN(change->node, change->other);
        NodeId high = MAX(change->node, change->other);
        int *cuts = pair_table_get(lasting->cuts, low, high, sizeof *cuts);
        *cuts += change->up ? -1 : 1;
    }
}

const LastingFailures *lasting_failures_find(const World *world)
{
    LastingFailures *lasting = world_new(world, LastingFailures, 1);
    lasting->world = world;
    lasting->healing = world_own(world, g_hash_table_new(g_str_hash, g_str_equal));
    lasting->cuts = world_own(world, pair_table_new());
    lasting->partitions = world_own(world, g_ptr_array_new());
    lasting->spared = world_own_with(world, g_memdup2(world->up, world->words * sizeof(uint64_t)), g_free);

    healings_read(lasting, repair_patience(world));
    pauses_read(lasting);
    cuts_read(lasting);
    return lasting;
}

const uint64_t *lasting_failures_spared(const LastingFailures *lasting)
{
    return lasting->spared;
}

static bool is_partitioned(const LastingFailures *lasting, NodeId from, NodeId to)
{
    for (guint i = 0; i < lasting->partitions->len; i++)
        if (partition_holds(lasting->partitions->pdata[i], from, to))
            return true;

    const SetCut *cut;
    for (guint i = 0; (cut = set_cut(lasting->world, i)); i++)
        if (cut->active && set_cut_separates(cut, from, to) &&
            !heals(lasting, failure_record(lasting->world, cut->section)->section->name))
            return true;
    return false;
}

bool lasting_failures_block(const LastingFailures *lasting, NodeId from, NodeId to, const Message *message)
{
    const World *world = lasting->world;
    if (is_partitioned(lasting, from, to) || loss_is_total(link_rule_loss(world, from, to)))
        return true;

    const ActiveDisturbance *active;
    for (guint next = 0; (active = disturbance_next(world, &(Hop){ .from = from, .to = to }, message, &next));)
        if (disturbance_blocks(&active->what) && !heals(lasting, active->failure))
            return true;

    const int *cuts = pair_table_find(lasting->cuts, MIN(from, to), MAX(from, to));
    return cuts && *cuts > 0;
}

static bool is_spared(const LastingFailures *lasting, NodeId node)
{
    return node < lasting->world->nodes && bit_get(lasting->spared, node);
}

bool lasting_failures_connect(const LastingFailures *lasting, NodeId one, NodeId other)
{
    if (!is_spared(lasting, one) || !is_spared(lasting, other))
        return false;
    return one == other || (!lasting_failures_block(lasting, one, other, &bare_packet) &&
                            !lasting_failures_block(lasting, other, one, &bare_packet));
}
