/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules for the state of a tree with repair (protocol/structure.h).
 *
 * While messages are in transit, two nodes may disagree, and a loop may exist.  So the rules for all times concern
 * one node alone.  Those for the end of the repairs need a network in which every node can find a parent. */
#include "protocol/parts/neighbor_search.h"
#include "protocol/tree/tree.h"

static bool repairs(const Node *self)
{
    return ((const TreeConfig *)node_config(self))->repair != REPAIR_NONE;
}

/* ---- at all times ---- */

static const char *parent_fault(Node *self, const TreeView *view)
{
    if (view->parent == NODE_NONE)
        return view->is_root || view->retry ? NULL : "is an orphan, but does not search for a parent";

    if (view->is_root)
        return "is a root, but has a parent";
    if (!view->path_count || view->path[0] != view->parent)
        return "has a path that does not begin with its parent";
    if (node_find(view->path, view->path_count, node_id(self)) < view->path_count)
        return "is its own ancestor";
    if (!view->watch)
        return "does not watch its parent";
    if (tree_keeps_to_links(self) && !node_has_neighbor(self, view->parent))
        return "has a parent that is not its neighbor";
    return NULL;
}

static uint32_t initial_children(Node *self, uint32_t tree)
{
    const NodeId *parents = ((const TreeShared *)node_shared(self))->parents[tree];
    uint32_t count = 0;
    for (NodeId v = 0; v < node_count(self); v++)
        count += parents[v] == node_id(self);
    return count;
}

static const char *children_fault(Node *self, uint32_t tree)
{
    const TreeView *view = tree_view(self, tree);
    for (uint32_t i = 0; i < view->count; i++) {
        const TreeChild *child = &view->children[i];
        if (child->node == node_id(self) || child->node == view->parent)
            return "has itself or its parent as a child";
        if (i > 0 && view->children[i - 1].rank >= child->rank)
            return "has a child twice, or out of order";
    }

    if (view->count && !view->watch_children)
        return "does not watch its children";

    /* A root takes at least one child, and the initial tree may exceed the limit. */
    uint32_t limit = MAX(((const TreeState *)node_state(self))->limit, view->is_root);
    if (view->count > limit && view->count > initial_children(self, tree))
        return "has more children than max-degree allows";
    return NULL;
}

static const char *always(Node *self)
{
    const char *fault = NULL;
    for (uint32_t t = 0; repairs(self) && !fault && t < ((const TreeShared *)node_shared(self))->trees; t++) {
        fault = parent_fault(self, tree_view(self, t));
        if (!fault)
            fault = children_fault(self, t);
    }
    return fault;
}

/* ---- once repairs have ended ---- */

/* Returns the initial root if it is up, else the first node that has taken its place, else NODE_NONE. */
static NodeId rightful_root(Node *self, Node *const *nodes, uint32_t tree)
{
    NodeId initial = ((const TreeShared *)node_shared(self))->roots[tree];
    if (nodes[initial])
        return initial;

    for (NodeId v = 0; v < node_count(self); v++)
        if (nodes[v] && tree_is_root(nodes[v], tree))
            return v;
    return NODE_NONE;
}

static const char *links_fault(Node *self, Node *const *nodes, uint32_t tree)
{
    const TreeView *view = tree_view(self, tree);
    for (uint32_t i = 0; i < view->count; i++) {
        Node *child = nodes[view->children[i].node];
        if (!child || tree_view(child, tree)->parent != node_id(self))
            return "has a child that is down, or has another parent";
    }

    if (view->is_root)
        return NULL;
    if (view->parent == NODE_NONE || !nodes[view->parent])
        return "has no parent that is up";
    return tree_child(tree_view(nodes[view->parent], tree), node_id(self)) ? NULL : "is not a child of its parent";
}

/* The path is finite, so this also excludes loops. */
static const char *path_fault(Node *self, Node *const *nodes, uint32_t tree, NodeId root)
{
    const TreeView *view = tree_view(self, tree);
    if (view->is_root)
        return node_id(self) == root ? NULL : "is a second root";

    NodeId ancestor = node_id(self);
    for (uint32_t i = 0; i < view->path_count; i++) {
        if (!nodes[ancestor] || tree_view(nodes[ancestor], tree)->parent != view->path[i])
            return "has a path that differs from its ancestors";
        ancestor = view->path[i];
    }
    return ancestor == root && view->rooted && view->root == root ? NULL : "has no path to the root";
}

static const char *settled(Node *self, Node *const *nodes)
{
    const char *fault = NULL;
    for (uint32_t t = 0; repairs(self) && !fault && t < ((const TreeShared *)node_shared(self))->trees; t++) {
        NodeId root = rightful_root(self, nodes, t);
        if (root == NODE_NONE && !((const TreeConfig *)node_config(self))->new_root)
            continue;

        fault = links_fault(self, nodes, t);
        if (!fault)
            fault = path_fault(self, nodes, t, root);
    }
    return fault;
}

const StructureRules tree_structure = { always, settled };
