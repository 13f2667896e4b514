/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sets of nodes for which a metric exists besides the whole run.  A scenario cannot define any yet. */
#pragma once
#include "world/world_private.h"

static inline uint32_t sets_count(const World *world) { return 0; }
static inline uint64_t sets_of(const World *world, NodeId node) { return 0; }
static inline const char *sets_part(const World *world, uint32_t set) { return ""; }
