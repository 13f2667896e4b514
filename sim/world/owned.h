/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Memory that lasts as long as a run.  World.owner has it, and frees it after all modules, the latest first.
 *
 * While threads run, each must pass its own World.  What that owns is freed before the modules of the whole run. */
#pragma once
#include "core/memory.h"
#include "core/owner.h"

#define world_own_with(world, item, destroy) owner_take_with((world)->owner, item, destroy)
#define world_own(world, container) owner_take((world)->owner, container)
#define world_new(world, Type, count) owner_alloc((world)->owner, Type, count)
#define world_array_new(world, Type) owner_array((world)->owner, Type)
#define world_big_new(world, count, size) owner_big_new((world)->owner, count, size)

/* Like g_memdup2() for one item, and own_lines_new() in core/memory.h. */
#define world_copy(world, item) world_own_with(world, g_memdup2(item, sizeof *(item)), g_free)
#define world_lines_new(world, size) world_own_with(world, own_lines_new(size), free)
