/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Repair of a tree that is built by site: each site keeps one gateway, below the same site as in the initial tree.
 *
 * A seeker knows the sites on its initial path to the root.  A node of another site redirects it to the child that is
 * furthest along this path, and accepts it only if there is no such child.  So the first orphan of a site becomes its
 * gateway, and the others attach below it.  If such a child comes later, the node hands the seeker over to it.
 *
 * A seeker that these redirects have not given a parent within `timeout` is accepted in any site. */
#include "protocol/built_in.h"
#include "protocol/tree/tree.h"

bool tree_is_remote(const Node *self, NodeId node)
{
    return node_overlay_is_by_site(self) && node_site_of(self, node) != node_site_of(self, node_id(self));
}

/* True if the child has room below it, and its heartbeat is not overdue: it may be the parent that a seeker has lost. */
static bool can_adopt(const Node *self, const TreeChild *child)
{
    SimTime heartbeat = ((const TreeConfig *)node_config_of(self, child->node))->heartbeat;
    return child->room != ROOM_NONE && node_now(self) - child->heard - heartbeat <= heartbeat / 2;
}

/* Returns a child in the site that can adopt `seeker`, or NODE_NONE.  The search begins at the index `first`. */
static NodeId child_in_site(const Node *self, const TreeView *view, uint32_t site, NodeId seeker, uint32_t first)
{
    for (uint32_t i = 0; i < view->count; i++) {
        const TreeChild *child = &view->children[(first + i) % view->count];
        if (child->node != seeker && node_site_of(self, child->node) == site && can_adopt(self, child))
            return child->node;
    }
    return NODE_NONE;
}

NodeId tree_sites_branch(Node *self, uint32_t tree, NodeId seeker)
{
    NodeId *const *parents = ((const TreeShared *)node_shared(self))->parents;
    NodeId found = NODE_NONE;
    for (NodeId v = seeker; found == NODE_NONE && v != NODE_NONE && tree_is_remote(self, v); v = parents[tree][v])
        found = child_in_site(self, tree_view(self, tree), node_site_of(self, v), seeker, 0);
    return found;
}

NodeId tree_sites_local_child(Node *self, uint32_t tree, NodeId seeker)
{
    if (!node_overlay_is_by_site(self))
        return NODE_NONE;

    /* Remote seekers all take the same way, so that those of one site meet.  The others take turns. */
    TreeView *view = tree_view(self, tree);
    bool remote = tree_is_remote(self, seeker);
    NodeId found = child_in_site(self, view, node_site_of(self, node_id(self)), seeker, remote ? 0 : view->turn);
    if (found != NODE_NONE && !remote)
        view->turn = (uint32_t)(tree_child(view, found) - view->children) + 1;
    return found;
}

bool tree_sites_displace(Node *self, uint32_t tree, NodeId seeker)
{
    if (!node_overlay_is_by_site(self))
        return false;

    const TreeView *view = tree_view(self, tree);
    uint32_t site = node_site_of(self, node_id(self));
    NodeId local = child_in_site(self, view, site, seeker, 0);

    /* Links to other sites stay near the gateway, where later seekers find them. */
    if (tree_is_remote(self, seeker)) {
        NodeId second = child_in_site(self, view, site, local, 0);
        if (second != NODE_NONE)
            tree_hand_over(self, tree, second, local);
        return second != NODE_NONE;
    }

    /* But one place is for the node's own site. */
    for (uint32_t i = 0; local == NODE_NONE && i < view->count; i++) {
        if (tree_is_remote(self, view->children[i].node) && !view->children[i].pinned) {
            tree_hand_over(self, tree, view->children[i].node, seeker);
            return true;
        }
    }
    return false;
}

void tree_sites_regroup(Node *self, uint32_t tree)
{
    if (!node_overlay_is_by_site(self) || tree_keeps_to_links(self))
        return;

    const NodeId *parents = ((const TreeShared *)node_shared(self))->parents[tree];
    const TreeView *view = tree_view(self, tree);
    for (uint32_t i = view->count; i-- > 0;) {
        const TreeChild *child = &view->children[i];
        if (child->pinned || parents[child->node] == node_id(self))
            continue;

        NodeId branch = tree_sites_branch(self, tree, child->node);
        if (branch != NODE_NONE)
            tree_hand_over(self, tree, child->node, branch);
    }
}

/* The initial ancestors in other sites may no longer be gateways.  The root leads to the present ones. */
void tree_sites_trim_path(Node *self, TreeView *view)
{
    uint32_t local = 0;
    while (local < view->path_count && !tree_is_remote(self, view->path[local]))
        local++;
    view->path_count = local;
}
