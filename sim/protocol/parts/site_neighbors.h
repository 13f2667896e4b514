/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws neighbors from two groups: those at the node's own site, and those at other sites.
 *
 * On a static overlay, a draw takes constant time.  On a dynamic one, it looks at all neighbors of the node.  On a
 * directed overlay, only the outgoing links count. */
#pragma once
#include "protocol/protocol.h"

typedef struct SiteIndex SiteIndex;

/* For prepare().  Returns NULL if the network has no sites. */
SiteIndex *site_index_new(const ProtocolScope *scope);
void site_index_free(SiteIndex *index); /* accepts NULL */

typedef struct {
    const SiteIndex *index;
    double other_sites; /* the probability that a contact goes to another site */
    bool distinct;      /* no neighbor is drawn twice */
} SitePreference;

/* Draws `wanted` neighbors, and writes their indices to `out`.  Returns their number, which is smaller if the node has
 * too few.  If the drawn group has no neighbor left, the other one serves. */
uint32_t site_neighbors_draw(Node *self, const SitePreference *preference, uint32_t wanted, uint32_t *out);

/* True if such a draw can choose `neighbor`. */
bool site_neighbors_may_draw(Node *self, const SitePreference *preference, uint32_t wanted, NodeId neighbor);
