/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plumtree as the base of a plug-in (protocol/extensible.h).
 *
 * A copy that a rule pushes outside the eager links is a side copy.  It overtakes the tree, so its duplicates would
 * prune good links, and its early announcements would graft others.  Therefore all that follows from it is marked: the
 * copies that its receiver forwards, their announcements, and the requests and answers after these.  Marked messages
 * change no link, and a node whose first copy was marked prunes no duplicate. */
#include "core/about.h"
#include "core/message_kinds.h"
#include "protocol/parts/neighbor_search.h"
#include "protocol/plumtree/state.h"

/* A publication that has left the store counts as marked, because its copy is late. */
static bool is_marked(Node *self, uint32_t publication)
{
    const HeldOne *held = held_find(&((const PlumtreeState *)node_state(self))->held, publication);
    return !held || held->is_marked;
}

bool plumtree_is_eager(Node *self, uint32_t i, const Message *publication)
{
    return !lazy_get(plumtree_lazy_bits(self, node_publication(self, publication->publication)->source), i);
}

static bool push(Node *self, NodeId to, const Message *publication)
{
    uint32_t i;
    bool is_eager = neighbor_find(self, to, &i) && plumtree_is_eager(self, i, publication);

    Message copy = *publication;
    copy.kind = is_eager && !is_marked(self, copy.publication) ? GOSSIP : SIDE_GOSSIP;
    return extension_send_copy(self, to, &copy);
}

static const Extensible base = {
    .protocol = &protocol_plumtree,
    .title = "Plumtree",
    .counters = plumtree_counters,
    .first_kind = EXTENSION_KINDS,
    .has_rules = offsetof(PlumtreeConfig, has_rules),
    .push = push,
};

KIND_EXTENSIBLE(base)
MESSAGE_KINDS(base, { SIDE_GOSSIP, "SIDE_GOSSIP" }, { SIDE_REQUEST | ABOUT_PUBLICATIONS, "SIDE_REQUEST" })
