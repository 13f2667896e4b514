/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/messages/counts.h"

#include <string.h>

#include "world/modules.h"

void kind_counts_reset(World *world)
{
    if (world->observers.kind_counts)
        memset(world->observers.kind_counts, 0, MESSAGE_SLOTS * sizeof(KindCount));
}

/* Returns the row of a slot, which is added if it is new.  Slots with the same name share one row. */
static TrafficRow *row_of_slot(World *world, uint32_t slot)
{
    GArray *rows = world->result->traffic;
    TrafficRow wanted = { .layer = slot_layer_name(world, slot), .kind = slot_kind_name(world, slot) };
    FOR_ITEMS (TrafficRow, row, rows)
        if (row->layer == wanted.layer && row->kind == wanted.kind)
            return row;

    g_array_append_val(rows, wanted);
    return &g_array_index(rows, TrafficRow, rows->len - 1);
}

void kind_counts_report(World *world)
{
    for (uint32_t slot = 0; world->observers.kind_counts && slot < MESSAGE_SLOTS; slot++) {
        const KindCount *count = &world->observers.kind_counts[slot];
        if (!count->messages && !count->bytes)
            continue;

        TrafficRow *row = row_of_slot(world, slot);
        row->messages += count->messages;
        row->bytes += count->bytes;
    }
}

static void counts_prepare(World *world)
{
    if (!world->scenario->record.messages)
        return;
    world->observers.kind_counts = world_new(world, KindCount, MESSAGE_SLOTS);
    world->watched.counts = true;
}

static void counts_add(World *whole, World *shard)
{
    for (uint32_t slot = 0; whole->observers.kind_counts && slot < MESSAGE_SLOTS; slot++) {
        whole->observers.kind_counts[slot].messages += shard->observers.kind_counts[slot].messages;
        whole->observers.kind_counts[slot].bytes += shard->observers.kind_counts[slot].bytes;
    }
    kind_counts_reset(shard);
}

const Module module_kind_counts = { .prepare = counts_prepare, .prepare_shard = counts_prepare, .add = counts_add };
