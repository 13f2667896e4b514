/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What nodes could fetch if lost heartbeats made them change their parents (protocol/contacts.h). */
#include "protocol/contacts.h"
#include "protocol/tree/tree.h"

/* A node without a path to the root accepts no child, so its buffer does not count. */
static bool find_piece(Node *self, uint32_t publication, Piece *piece)
{
    for (uint32_t tree = 0; tree < ((const TreeShared *)node_shared(self))->trees; tree++) {
        const HeldOne *kept = held_find(&tree_view(self, tree)->kept, publication);
        if (kept && tree_is_tied(self, tree)) {
            *piece = (Piece){ .publication = publication, .hops = kept->hops };
            return true;
        }
    }
    return false;
}

/* A node and its new parent send each other what they lack. */
static TransferMode transfer(const Encounter *encounter)
{
    return TRANSFER_ON_REQUEST;
}

const ContactRules tree_contact_rules = { &protocol_tree, find_piece, NULL, transfer, NULL };

ParentWatch tree_parent_watch(Node *self)
{
    const TreeConfig *config = node_config(self);
    return (ParentWatch){ tree_view(self, 0)->parent, config->heartbeat, config->timeout };
}
