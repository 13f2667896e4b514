/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repair along the links of the overlay (`repair = neighbor`).
 *
 * A node without a path to the root asks all its neighbors at once, every `retry`, and takes the first acceptance.
 * An orphan starts immediately.  Its descendants start after `retry`, and keep their parents until they are accepted.
 * So a subtree stays whole if its top finds a parent, and turns around if only a descendant finds one.
 *
 * A neighbor without a path to the root stays silent.  A full one refuses, but does not redirect, since its children
 * need not be neighbors of the seeker.  Loops are prevented and broken as in tree_repair.c.
 *
 * If a part of a directed overlay is cut off, its nodes can pass a path that no longer exists round in circles, as in
 * counting to infinity, and each move sends heartbeats down a whole subtree.  So there, a node that has just got a new
 * path accepts no child for a moment (hold-down).  A dead path is withdrawn within about one heartbeat, and each move
 * uses up a part of that time.
 *
 * The hold-down lasts a quarter of `heartbeat`. */
#include "core/send_order.h"
#include "protocol/note.h"
#include "protocol/tree/tree.h"

static void note_no_spare_links(Node *self)
{
    const TreeShared *shared = node_shared(self);
    TreeState *state = node_state(self);
    if (shared->has_spare_links || state->noted_spare)
        return;

    state->noted_spare = true;
    const char *remedy =
        "Add extra-links to [overlay], or use a kary-tree with parents = 2, or repair = grandparent, which adds links";
    if (node_against(self)) /* no other repair follows arrows */
        remedy = shared->by_source ? "Add links to the file" : "Use more relays";
    node_note(self, "spare-links",
              "the overlay is a tree, so repair = neighbor has no spare links, and an orphan can only return to its "
              "parent.  %s.",
              remedy);
}

void tree_ask_neighbors(Node *self, uint32_t tree)
{
    const TreeView *view = tree_view(self, tree);
    note_no_spare_links(self);
    tree_ask(self, tree, NODE_NONE);

    const uint32_t *order = node_send_order(self);
    for (uint32_t turn = 0; turn < node_degree(self); turn++) {
        uint32_t i = send_order_at(order, turn);
        NodeId other = node_neighbor(self, i);
        if (other != view->parent && !tree_child(view, other) && node_link_leads(self, other, node_id(self)))
            tree_tell_room(self, other, TREE_ATTACH, tree);
    }
}

void tree_hold_down(Node *self, TreeView *view)
{
    enum { HOLDS_PER_HEARTBEAT = 4 };
    if (node_against(self))
        view->accepts_from = node_now(self) + ((const TreeConfig *)node_config(self))->heartbeat / HOLDS_PER_HEARTBEAT;
}
