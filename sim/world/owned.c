/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/owned.h"

#include <stdlib.h>

#include "core/memory.h"
#include "world/world_private.h"

typedef struct {
    void *item;
    GDestroyNotify destroy; /* NULL: the item is from big_new() */
    size_t big_bytes;
} Owned;

void *world_own_with(const World *world, void *item, GDestroyNotify destroy)
{
    g_assert(world->owned && destroy);
    if (item)
        g_array_append_vals(world->owned, &(Owned){ item, destroy, 0 }, 1);
    return item;
}

void *world_big_new(const World *world, size_t count, size_t size)
{
    Owned big = { big_new(count, size), NULL, count * size };
    g_array_append_val(world->owned, big);
    return big.item;
}

void *world_lines_new(const World *world, size_t size)
{
    return world_own_with(world, own_lines_new(size), free);
}

void owned_begin(World *world)
{
    world->owned = g_array_new(FALSE, FALSE, sizeof(Owned));
}

void owned_free(World *world)
{
    g_autoptr(GArray) all = g_steal_pointer(&world->owned);
    for (guint i = all ? all->len : 0; i-- > 0;) {
        const Owned *owned = &g_array_index(all, Owned, i);
        if (owned->destroy)
            owned->destroy(owned->item);
        else
            big_free(owned->item, 1, owned->big_bytes);
    }
}
