/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node of a tree restarts.  With its state, it has its publications, but its links are as doubtful as after any
 * restart.  So it attaches again, without a verdict on its neighbors, and requests only what it has missed. */
#include "protocol/tree/tree.h"

bool *tree_sources_below(const TreeShared *shared, const ProtocolScope *scope)
{
    size_t nodes = scope->overlay->nodes;
    bool *below = g_new0(bool, shared->trees *nodes);
    for (uint32_t t = 0; t < shared->trees; t++)
        for (uint32_t i = 0; i < scope->source_count; i++)
            for (NodeId v = scope->sources[i]; v != NODE_NONE && !below[t * nodes + v]; v = shared->parents[t][v])
                below[t * nodes + v] = true;
    return below;
}

/* Without repair, no neighbor notices a restart.  So the node asks each one from whose side publications can come. */
void tree_catch_up(Node *self, uint32_t tree)
{
    const TreeShared *shared = node_shared(self);
    const TreeView *view = tree_view(self, tree);
    if (view->parent != NODE_NONE)
        tree_ask_rest(self, tree, view->parent);

    for (uint32_t i = 0; shared->has_source_below && i < view->count; i++) {
        NodeId child = view->children[i].node;
        if (shared->has_source_below[(size_t)tree * node_count(self) + child])
            tree_ask_rest(self, tree, child);
    }
}

static void view_resume(Node *self, uint32_t tree)
{
    const TreeConfig *config = node_config(self);
    TreeView *view = tree_view(self, tree);
    if (config->repair == REPAIR_NONE) {
        tree_catch_up(self, tree);
        return;
    }

    view->count = 0;
    view->changes |= TREE_CHILDREN_CHANGED;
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
