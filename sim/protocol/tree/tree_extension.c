/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tree as the base of a plug-in (protocol/extensible.h).
 *
 * A copy that a rule pushes to a node other than its parent or child is a side copy.  Its receiver records the sequence
 * number, but neither asks nor prunes the sender.  The later copy of the tree will stop there as a duplicate.  So the
 * receiver forwards the side copy to its children, and also to its parent unless the source is the root. */
#include "core/message_kinds.h"
#include "protocol/fail.h"
#include "protocol/tree/tree.h"

static bool has_views(const Node *self)
{
    return tree_keeps_views(node_config(self));
}

static NodeId parent_of(Node *self, uint32_t tree)
{
    const TreeShared *shared = node_shared(self);
    return has_views(self) ? tree_view(self, tree)->parent : shared->parents[tree][node_id(self)];
}

/* Without views, the word is only the tree, and there may be more than TREES_MOST. */
static uint32_t tree_index(const Node *self, const Message *message)
{
    return has_views(self) ? tree_of(message) : (uint32_t)message->word;
}

static bool is_linked(Node *self, NodeId other, const Message *publication)
{
    const TreeShared *shared = node_shared(self);
    uint32_t tree = tree_index(self, publication);
    if (tree >= shared->trees)
        return false;
    if (other == parent_of(self, tree))
        return true;
    return has_views(self) ? tree_child(tree_view(self, tree), other) != NULL
                           : shared->parents[tree][other] == node_id(self);
}

static bool changes_links(const Node *self)
{
    return ((const TreeConfig *)node_config(self))->repair != REPAIR_NONE;
}

static bool is_leaf(Node *self)
{
    return tree_is_leaf(self, node_id(self));
}

static bool push(Node *self, NodeId to, const Message *publication)
{
    if (tree_index(self, publication) >= ((const TreeShared *)node_shared(self))->trees) {
        node_fail(self, "extension_push(): the `word` of the message has changed; pass it on as the rule has got it");
        return false;
    }

    Message copy = *publication;
    if (has_views(self))
        copy.word &= ~(uint64_t)TREE_COPY_FLAG;
    copy.kind = is_linked(self, to, &copy) ? tree_kind_of(self, &copy) : TREE_SIDE;
    return extension_send_copy(self, to, &copy);
}

/* Returns the link over which a side copy does not go on; NODE_NONE if it takes all. */
static NodeId side_copy_except(Node *self, const Message *copy)
{
    const TreeShared *shared = node_shared(self);
    uint32_t tree = tree_index(self, copy);
    NodeId root = has_views(self) ? tree_view(self, tree)->root : shared->roots[tree];
    bool stays_below = is_leaf(self) || node_publication(self, copy->publication)->source == root;
    return stays_below ? parent_of(self, tree) : NODE_NONE;
}

/* ---- nodes without state ---- */

static bool is_in_tree(Node *self, uint32_t i, const Message *publication)
{
    return is_linked(self, node_neighbor(self, i), publication);
}

/* On a complete overlay, the tree is a star, whose leaves need not look at all their neighbors. */
static void forward_by_rule(Node *self, NodeId from, NodeId except, const Message *message)
{
    const TreeShared *shared = node_shared(self);
    if (from != NODE_NONE && shared->by_source && !shared->links[message->word])
        extension_forward(self, message, from, NULL, 0);
    else
        extension_forward_among(self, message, from, except, is_in_tree);
}

static void begin(Node *self, Message message)
{
    forward_by_rule(self, NODE_NONE, NODE_NONE, &message);
}

static void publish(Node *self, const Message *publication)
{
    tree_each(self, publication, begin);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        forward_by_rule(self, from, message->kind == TREE_SIDE ? side_copy_except(self, message) : from, message);
    else
        extension_duplicate(self, message, from);
}

const Protocol tree_with_rules = {
    .shared_size = sizeof(TreeShared),
    .fixed_overlay = true,
    .counters = tree_counters,
    .copies = tree_copies,
    .prepare = tree_prepare,
    .release = tree_release,
    .publish = publish,
    .receive = receive,
};

/* ---- nodes with views ---- */

void tree_receive_side(Node *self, NodeId from, const Message *copy)
{
    NodeId source = node_publication(self, copy->publication)->source;
    const TreeStream *stream =
        tree_stream_find(tree_view(self, tree_of(copy)), source, tree_incarnation_of(copy->word));
    bool is_delivered = node_deliver(self, copy);

    /* To the stream, the copy comes from its usual neighbor, and the earlier publications are still on their way. */
    Message usual = *copy;
    usual.kind = TREE_AFTER_GAP;
    bool is_fresh = tree_take(self, stream ? stream->from : NODE_NONE, &usual);

    if (is_delivered || is_fresh)
        tree_push_by_rule(self, from, side_copy_except(self, copy), usual);
    else
        extension_duplicate(self, copy, from);
}

/* ---- the base ---- */

static void check_rules(const void *data, const Keys *keys)
{
    const TreeConfig *config = data;
    if (config->via_root)
        extension_refuse_key(keys, "via-root", "a publication passes some nodes twice", "use via-root = no");
    if (config->use == USE_ALL)
        extension_refuse_key(keys, "use", "a node forwards a publication once in each tree", "write use = turn");
}

static const Extensible base = {
    .protocol = &protocol_tree,
    .title = "tree",
    .counters = tree_pruning_counters,
    .first_kind = EXTENSION_KINDS,
    .has_rules = offsetof(TreeConfig, has_rules),
    .check_rules = check_rules,
    .push = push,
    .is_linked = is_linked,
    .changes_links = changes_links,
    .is_leaf = is_leaf,
};

KIND_EXTENSIBLE(base)
MESSAGE_KINDS(base, { TREE_SIDE, "side-copy" })
