/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node of a tree restarts with its state.  It has its publications, but its links are as doubtful as after any
 * restart.  So it attaches again, without a verdict on its neighbors, and requests only what it has missed. */
#include "protocol/tree/tree.h"

static void view_resume(Node *self, uint32_t tree)
{
    const TreeConfig *config = node_config(self);
    TreeView *view = tree_view(self, tree);
    if (config->repair == REPAIR_NONE) {
        if (view->parent != NODE_NONE)
            tree_ask_rest(self, tree);
        return;
    }

    view->count = 0;
    view->lost = NODE_NONE;
    if (!tree_is_root(self, tree))
        tree_orphan(self, tree, true);
}

void tree_resume(Node *self)
{
    const TreeShared *shared = node_shared(self);
    for (uint32_t t = 0; t < shared->trees; t++)
        view_resume(self, t);
}
