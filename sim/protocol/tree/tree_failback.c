/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The return to the initial parent (`failback`).
 *
 * A node with a substitute parent asks its initial parent periodically, and keeps the substitute until it is accepted.
 * This is an ordinary change of parent, so the rules against loops apply (tree_repair.c).  An initial parent that is
 * below its child therefore refuses until it has returned itself, and the tree regains its shape from the root down.
 * A full parent makes room for its initial children (tree_room.c). */
#include "protocol/tree/tree.h"

NodeId tree_failback_parent(Node *self, uint32_t tree, NodeId node)
{
    const TreeConfig *config = node_config_of(self, node);
    const TreeShared *shared = node_shared(self);
    if (config->failback <= 0 || config->join != TREE_JOIN_GIVEN)
        return NODE_NONE;
    return shared->rules ? shared->rules->initial_parent(self, node) : shared->parents[tree][node];
}

void tree_failback_schedule(Node *self, uint32_t tree)
{
    const TreeConfig *config = node_config(self);
    TreeView *view = tree_view(self, tree);
    if (view->failback)
        (void)node_cancel(self, view->failback);
    view->failback = 0;

    NodeId initial = tree_failback_parent(self, tree, node_id(self));
    if (initial != NODE_NONE && initial != view->parent)
        view->failback = node_after(self, config->failback, tree * TREE_TAGS + TREE_FAILBACK);
}

void tree_failback_ask(Node *self, uint32_t tree)
{
    TreeView *view = tree_view(self, tree);
    view->failback = 0;
    if (view->parent == NODE_NONE) /* the next adoption starts the timer again */
        return;

    view->moving = tree_failback_parent(self, tree, node_id(self));
    tree_tell_room(self, view->moving, TREE_ATTACH, tree);
    tree_failback_schedule(self, tree);
}
