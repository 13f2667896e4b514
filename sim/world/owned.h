/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Memory that lasts as long as a run.  Its World owns it, and frees it after all modules, the latest first.
 *
 * While threads run, each must pass its own World.  What that owns is freed before the modules of the whole run. */
#pragma once
#include <glib.h>

struct World;

/* Passes `item` to the World, and returns it.  It may be NULL. */
void *world_own_with(const struct World *world, void *item, GDestroyNotify destroy);

/* The same for a GArray, GPtrArray or GHashTable. */
/* clang-format off */
#define world_own(world, container) \
    world_own_with(world, container, (GDestroyNotify)_Generic(container, \
        GArray *: g_array_unref, GPtrArray *: g_ptr_array_unref, GHashTable *: g_hash_table_unref))
/* clang-format on */

/* Like g_new0(), g_memdup2() for one item, and g_array_new(). */
#define world_new(world, Type, count) ((Type *)world_own_with(world, g_new0(Type, count), g_free))
#define world_copy(world, item) world_own_with(world, g_memdup2(item, sizeof *(item)), g_free)
#define world_array_new(world, Type) ((GArray *)world_own(world, g_array_new(FALSE, FALSE, sizeof(Type))))

/* Like big_new() and own_lines_new() in core/memory.h. */
void *world_big_new(const struct World *world, size_t count, size_t size);
void *world_lines_new(const struct World *world, size_t size);

void owned_begin(struct World *world); /* call it before the functions above */
void owned_free(struct World *world);  /* also without owned_begin() */
