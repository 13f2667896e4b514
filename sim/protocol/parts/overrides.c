/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/parts/overrides.h"

#include "core/binary_search.h"
#include "core/memory.h"

/* A piece is unsent only once, so it has at most one swap. */
typedef struct OwnPiece {
    uint32_t publication;
    NodeId swapped_to; /* has got it in place of `owed`; NODE_NONE: no swap is open */
    uint32_t owed;
} OwnPiece;

/* Returns the index of the first piece that is not older than a publication.  Most requests are for new pieces, so the
 * binary search begins at the end. */
static uint32_t place_of(const Node *self, const Overrides *overrides, uint32_t publication)
{
    const OwnPiece *pieces = overrides->pieces;
    uint32_t end = overrides->count;
    if (end == overrides->first || window_before(self, pieces[end - 1].publication, publication))
        return end;
    return binary_search(i, overrides->first, end - 1, window_before(self, pieces[i].publication, publication));
}

void overrides_add(const Node *self, Overrides *overrides, Piece *piece)
{
    uint32_t at = place_of(self, overrides, piece->publication);
    list_insert(overrides->pieces, overrides->count, overrides->capacity, at);
    overrides->pieces[at] = (OwnPiece){ .publication = piece->publication, .swapped_to = NODE_NONE };

    overrides->unsent = MIN(overrides->unsent, at);
    piece->unsent = true;
}

void overrides_expire(const Node *self, Overrides *overrides, const Window *window)
{
    while (overrides->first < overrides->count &&
           window_before(self, overrides->pieces[overrides->first].publication, window->pieces->publication))
        overrides->first++;
    overrides->unsent = MAX(overrides->unsent, overrides->first);

    /* Moving the rest only now and then takes constant time per piece. */
    if (overrides->first > overrides->count / 2) {
        overrides->count -= overrides->first;
        memmove(overrides->pieces, overrides->pieces + overrides->first, overrides->count * sizeof(OwnPiece));
        overrides->unsent -= overrides->first;
        overrides->first = 0;
    }
}

Piece *overrides_swap(const Node *self, Overrides *overrides, const Window *window, NodeId to, uint32_t requested)
{
    while (overrides->unsent < overrides->count) {
        OwnPiece *own = &overrides->pieces[overrides->unsent++];
        Piece *piece = window_find(self, window, own->publication);
        if (piece && piece->unsent) {
            own->swapped_to = to;
            own->owed = requested;
            return piece;
        }
    }
    return NULL;
}

uint32_t overrides_settle(const Node *self, Overrides *overrides, NodeId to, uint32_t requested)
{
    uint32_t at = place_of(self, overrides, requested);
    if (at == overrides->count)
        return requested;

    OwnPiece *own = &overrides->pieces[at];
    if (own->publication != requested || own->swapped_to != to)
        return requested;

    own->swapped_to = NODE_NONE;
    return own->owed;
}

void overrides_stop(Overrides *overrides)
{
    g_free(overrides->pieces);
}
