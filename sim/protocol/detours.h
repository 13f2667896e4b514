/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A protocol takes detours if its nodes learn of a publication over any link of the overlay, and fetch it there.  It
 * sends as few duplicates as a tree, but a node that fails does not cut off the nodes behind it.  A tree that first has
 * to notice the failure takes none.  This header is not installed.
 *
 *     KIND_TAKES_DETOURS(protocol_gossip, "mode != push") */
#pragma once
#include "core/declared.h"

typedef struct {
    const char *when; /* a condition as in core/condition.h; NULL: always */
} Detours;

#define KIND_TAKES_DETOURS(kind, when) FACTS_DECLARE(Detours, detours_add, &(kind).variant, { when })

static inline void detours_add(const Variant *kind, const Detours *rows, size_t count)
{
    g_assert(count == 1);
    declared_add(DECLARED_DETOUR, kind, rows);
}

/* Returns NULL if the kind declares none. */
static inline const Detours *kind_detours(const Variant *kind)
{
    return declared_row(DECLARED_DETOUR, kind, 0);
}
