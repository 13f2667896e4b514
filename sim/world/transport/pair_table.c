/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/pair_table.h"

#include "core/hash.h"

typedef struct { gint64 pair; max_align_t value[]; } Entry;

static gint64 pair_of(NodeId from, NodeId to) { return (gint64)((guint64)from << 32 | to); }

GHashTable *pair_table_new(void) { return g_hash_table_new_full(hash_u64, g_int64_equal, g_free, NULL); }

void *pair_table_find(GHashTable *table, NodeId from, NodeId to)
{
    gint64 pair = pair_of(from, to);
    Entry *entry = g_hash_table_lookup(table, &pair);
    return entry ? entry->value : NULL;
}

void *pair_table_get(GHashTable *table, NodeId from, NodeId to, size_t size)
{
    void *value = pair_table_find(table, from, to);
    if (value) return value;
    Entry *entry = g_malloc0(sizeof *entry + size);
    entry->pair = pair_of(from, to);
    g_hash_table_add(table, entry);
    return entry->value;
}
