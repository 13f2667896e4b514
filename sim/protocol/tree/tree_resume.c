/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node of a tree restarts with its state.  It keeps its publications, and requests only what it has missed.  It also
 * keeps its links, unless their timeout has passed or their connection has broken. */
#include "protocol/connection.h"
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

/* Returns false if the neighbor has ended the link.  Its timeout began up to one heartbeat after it was last heard.
 * The silence during the own downtime is no reason for a verdict, so a link that remains gets a whole timeout. */
static bool link_resume(Node *self, SimTime *heard)
{
    const TreeConfig *config = node_config(self);
    if (node_has_connections(self) || node_now(self) - *heard - config->heartbeat >= config->timeout)
        return false;

    *heard = node_now(self);
    return true;
}

static void children_resume(Node *self, TreeView *view)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < view->count; i++)
        if (link_resume(self, &view->children[i].heard))
            view->children[kept++] = view->children[i];

    view->count = kept;
    view->changes |= TREE_CHILDREN_CHANGED;
}

static void view_resume(Node *self, uint32_t tree)
{
    const TreeConfig *config = node_config(self);
    TreeView *view = tree_view(self, tree);
    if (config->repair == REPAIR_NONE) {
        tree_catch_up(self, tree);
        return;
    }

    children_resume(self, view);
    for (uint32_t i = 0; i < view->count; i++)
        tree_ask_rest(self, tree, view->children[i].node);

    view->lost = NODE_NONE;
    if (view->parent != NODE_NONE && link_resume(self, &view->heard)) {
        tree_climb_again(self, tree);
        tree_ask_rest(self, tree, view->parent);
    } else if (!view->is_root) {
        tree_orphan(self, tree, true);
    }
}

void tree_resume(Node *self)
{
    const TreeShared *shared = node_shared(self);
    for (uint32_t t = 0; t < shared->trees; t++)
        view_resume(self, t);
}
