/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Search for a nearby parent: nodes build the tree themselves (HMTP).
 *
 * A joining node asks a member, first the root, for its children, and measures its distance to all of them.  It
 * continues with the closest child until no child is closer than the present member, and asks this member to be its
 * parent.  The search skips members without free capacity.  If a member and all its children are full, the search
 * returns to the member above.  If it finds no parent at all, the root redirects the node to one of its children.  An
 * orphan starts its search at the ancestor that `repair` selects.  At intervals of `improve`, a member starts a search
 * at a random ancestor and changes to a closer parent.
 *
 * If all nodes join at the same time, they find only the root; spread the joins with [overlay] join.
 *
 * Source: B. Zhang, S. Jamin, L. Zhang, "Host Multicast: a framework for delivering multicast to end users", INFOCOM
 * 2002. */
#include "core/each.h"
#include "protocol/tree/tree.h"

enum { STEPS_MOST = 256, TIED_BIT = TREE_BITS };

typedef struct { NodeId node; SimTime distance; } Near;         /* distance: round-trip time, ns; -1: unknown */

typedef enum { LOOKING, PROBING, ASKING } Phase;

struct TreeSearch {
    NodeId at;                  /* node of the tree that the search is examining */
    SimTime distance;           /* round-trip time to `at`, ns */
    SimTime sent;               /* time at which the last requests were sent */
    Phase phase;
    bool improving;
    uint32_t steps;
    uint32_t waiting;           /* number of children that have not answered yet */
    GArray *near;               /* array of Near: the children of the member `at` */
    GArray *above;              /* array of NodeId: the members that the search visited before `at` */
    GArray *refused;            /* array of NodeId: the members that have no room for another child */
};

void tree_seek_end(Node *self, TreeView *view)
{
    TreeSearch *search = view->search;
    view->moving = NODE_NONE;
    if (!search) return;
    tree_step_end(self, view);
    g_array_unref(search->near);
    g_array_unref(search->above);
    g_array_unref(search->refused);
    g_free(search);
    view->search = NULL;
}

static bool is_refused(const TreeSearch *search, NodeId node)
{
    return node_find((const NodeId *)search->refused->data, search->refused->len, node) < search->refused->len;
}

/* Ends a search that found no parent.  If this node has no parent, it asks its next candidate.  If the search failed
 * because no node had room for a child (`full` is true), it asks the root instead. */
static void seek_fail(Node *self, uint32_t tree, bool full)
{
    TreeView *view = tree_view(self, tree);
    bool improving = view->search->improving;
    tree_seek_end(self, view);
    if (improving) return;
    if (full) tree_ask(self, tree, view->root);
    else tree_ask_next(self, tree, false);
}

static void look(Node *self, uint32_t tree, NodeId at)
{
    TreeSearch *search = tree_view(self, tree)->search;
    if (search->steps++ == STEPS_MOST) {
        seek_fail(self, tree, true);
        return;
    }
    search->at = at;
    search->phase = LOOKING;
    search->sent = node_now(self);
    g_array_set_size(search->near, 0);
    tree_tell(self, at, TREE_LOOK, tree);
    tree_step_begin(self, tree, TREE_SEEKING);
}

void tree_seek(Node *self, uint32_t tree, NodeId from, bool improving)
{
    TreeView *view = tree_view(self, tree);
    tree_seek_end(self, view);
    view->search = g_new0(TreeSearch, 1);
    view->search->improving = improving;
    view->search->near = g_array_new(FALSE, FALSE, sizeof(Near));
    view->search->above = g_array_new(FALSE, FALSE, sizeof(NodeId));
    view->search->refused = g_array_new(FALSE, FALSE, sizeof(NodeId));
    look(self, tree, from);
}

/* Asks search->at, the closest node found, to become the parent.  Keeps the present parent if that is at least as
 * close. */
static void settle(Node *self, uint32_t tree)
{
    TreeView *view = tree_view(self, tree);
    TreeSearch *search = view->search;
    search->phase = ASKING;
    if (!search->improving) {
        tree_ask(self, tree, search->at);
    } else if (search->at == view->parent || view->distance < 0 || search->distance >= view->distance) {
        tree_seek_end(self, view);
    } else {
        view->moving = search->at;
        tree_tell_room(self, search->at, TREE_ATTACH, tree);
        tree_step_begin(self, tree, TREE_SEEKING);
    }
}

/* Chooses the next step of the search.  If a child of search->at is closer than search->at, continues at this child.
 * Otherwise asks search->at to become the parent.  If all these nodes have refused, goes back one level. */
static void decide(Node *self, uint32_t tree)
{
    TreeSearch *search = tree_view(self, tree)->search;
    bool here = !is_refused(search, search->at);
    NodeId best = here ? search->at : NODE_NONE;
    SimTime distance = here ? search->distance : SIM_NEVER;
    FOR_ITEMS (const Near, near, search->near)
        if (near->distance >= 0 && near->distance < distance) best = near->node, distance = near->distance;
    if (best == search->at) {
        settle(self, tree);
    } else if (best != NODE_NONE) {
        g_array_append_val(search->above, search->at);
        look(self, tree, best);
    } else if (search->above->len) {
        NodeId up = g_array_index(search->above, NodeId, search->above->len - 1);
        g_array_set_size(search->above, search->above->len - 1);
        look(self, tree, up);
    } else {
        seek_fail(self, tree, true);
    }
}

void tree_seek_refused(Node *self, uint32_t tree, NodeId from)
{
    TreeView *view = tree_view(self, tree);
    TreeSearch *search = view->search;
    if (search->phase != ASKING || search->at != from) return;
    view->moving = NODE_NONE;
    g_array_append_val(search->refused, from);
    decide(self, tree);
}

/* Sends the list of the children of this node, and whether this node is connected to the root. */
static void show(Node *self, NodeId to, uint32_t tree)
{
    const TreeView *view = tree_view(self, tree);
    g_autofree NodeId *ids = g_new(NodeId, view->count + 1);
    uint32_t count = 0;
    for (uint32_t i = 0; i < view->count; i++)
        if (view->children[i].node != to && !tree_is_leaf(self, view->children[i].node))
            ids[count++] = view->children[i].node;
    Message message = message_list(TREE_SHOWN, tree | (uint64_t)tree_is_tied(self, tree) << TIED_BIT,
                                   TREE_CONTROL_BYTES + TREE_ID_BYTES * count, ids, count * sizeof *ids);
    node_send(self, to, &message);
}

static void receive_shown(Node *self, NodeId from, const Message *message)
{
    uint32_t tree = tree_of(message);
    TreeSearch *search = tree_view(self, tree)->search;
    if (!search || search->phase != LOOKING || search->at != from) {
        tree_back_off(tree_view(self, tree));
        return;
    }
    if (!(message->word >> TIED_BIT & 1)) {
        seek_fail(self, tree, false);
        return;
    }
    const NodeId *ids = message->data;
    search->distance = node_now(self) - search->sent;
    search->phase = PROBING;
    search->sent = node_now(self);
    search->waiting = 0;
    for (uint32_t i = 0; i < message->data_size / sizeof *ids; i++) {
        Near near = { ids[i], -1 };
        if (is_refused(search, ids[i])) continue;
        g_array_append_val(search->near, near);
        tree_tell(self, ids[i], TREE_PROBE, tree);
        search->waiting++;
    }
    if (search->waiting) tree_step_begin(self, tree, TREE_SEEKING);
    else decide(self, tree);
}

static void receive_probed(Node *self, NodeId from, uint32_t tree)
{
    TreeView *view = tree_view(self, tree);
    TreeSearch *search = view->search;
    if (from == view->parent && view->probed >= 0) {
        view->distance = node_now(self) - view->probed;
        view->probed = -1;
        return;
    }
    if (!search || search->phase != PROBING) return;
    FOR_ITEMS (Near, near, search->near) {
        if (near->node != from || near->distance >= 0) continue;
        near->distance = node_now(self) - search->sent;
        if (--search->waiting == 0) decide(self, tree);
        return;
    }
}

void tree_join_receive(Node *self, NodeId from, const Message *message)
{
    switch (message->kind) {
    case TREE_LOOK: show(self, from, tree_of(message)); break;
    case TREE_SHOWN: receive_shown(self, from, message); break;
    case TREE_PROBE: tree_tell(self, from, TREE_PROBED, tree_of(message)); break;
    case TREE_PROBED: receive_probed(self, from, tree_of(message)); break;
    }
}

/* Handles a timeout of the search.  Skips the children that did not answer.  If the member search->at did not answer,
 * the search fails. */
void tree_seek_on(Node *self, uint32_t tree)
{
    TreeSearch *search = tree_view(self, tree)->search;
    if (!search) return;
    tree_view(self, tree)->retry = 0;
    if (search->phase == PROBING) decide(self, tree);
    else seek_fail(self, tree, false);
}

void tree_seek_broken(Node *self, uint32_t tree, NodeId other)
{
    TreeSearch *search = tree_view(self, tree)->search;
    if (search->phase != PROBING) {
        if (search->at == other)
            seek_fail(self, tree, false);
        return;
    }

    for (guint i = 0; i < search->near->len; i++) {
        const Near *near = &g_array_index(search->near, Near, i);
        if (near->node != other || near->distance >= 0)
            continue;

        g_array_remove_index(search->near, i);
        if (--search->waiting == 0)
            decide(self, tree);
        return;
    }
}

void tree_improve(Node *self, uint32_t tree)
{
    const TreeConfig *config = node_config(self);
    TreeView *view = tree_view(self, tree);
    node_after(self, config->improve, tree * TREE_TAGS + TREE_IMPROVE);
    if (view->parent == NODE_NONE || !view->rooted || view->search) return;
    view->probed = node_now(self);
    view->distance = -1;
    tree_tell(self, view->parent, TREE_PROBE, tree);
    NodeId from = view->path[random_below(node_random(self), view->path_count)];
    tree_seek(self, tree, from, true);
}
