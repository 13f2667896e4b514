/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Request overriding, as in Chainsaw: a source answers a request for a piece that it has sent before with its oldest
 * unsent piece.  It remembers that swap, because the requester may have asked for the unsent piece too. */
#pragma once
#include "protocol/window.h"

/* All zeros is the state of a node that has not published. */
typedef struct {
    struct OwnPiece *pieces; /* those that this source has published, in the order of its window; owned */
    uint32_t count, capacity;
    uint32_t first;  /* the earlier pieces are forgotten */
    uint32_t unsent; /* no earlier piece is unsent */
} Overrides;

/* Marks a piece that this node has just published as unsent. */
void overrides_add(const Node *self, Overrides *overrides, Piece *piece);

/* Forgets the pieces that have left the window, with their swaps. */
void overrides_expire(const Node *self, Overrides *overrides, const Window *window);

/* Returns the oldest unsent piece, which the caller must send to `to` in place of `requested`; NULL if there is none. */
Piece *overrides_swap(const Node *self, Overrides *overrides, const Window *window, NodeId to, uint32_t requested);

/* Returns the piece to send for a request, usually `requested`.  But `to` may already have got that one in place of a
 * piece that it requested earlier.  Then it now gets that earlier piece. */
uint32_t overrides_settle(const Node *self, Overrides *overrides, NodeId to, uint32_t requested);

void overrides_stop(Overrides *overrides);
