/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/parts/seen.h"

typedef struct {
    SimTime until;
    uint32_t publication;
} Sight;

bool seen_add(const Node *self, Seen *seen, uint32_t publication, SimTime memory)
{
    if (!seen->known)
        seen->known = g_hash_table_new(NULL, NULL);
    if (!g_hash_table_add(seen->known, GUINT_TO_POINTER(publication)))
        return false;

    Sight *sight = ring_push(&seen->sights, sizeof *sight);
    *sight = (Sight){ node_now(self) + memory, publication };
    return true;
}

uint32_t seen_forget(const Node *self, Seen *seen)
{
    const Sight *oldest = ring_count(&seen->sights) ? ring_at(&seen->sights, seen->sights.first, sizeof *oldest) : NULL;
    if (!oldest || oldest->until > node_now(self))
        return PUBLICATION_NONE;

    seen->sights.first++;
    g_hash_table_remove(seen->known, GUINT_TO_POINTER(oldest->publication));
    return oldest->publication;
}

void seen_clear(Seen *seen)
{
    g_clear_pointer(&seen->known, g_hash_table_unref);
    g_free(seen->sights.items);
    *seen = (Seen){ 0 };
}
