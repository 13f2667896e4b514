/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds a parent for a node, and decides which children the node accepts. */
#include "protocol/group_private.h"

enum { KEY_BYTES = 8, LISTED_MOST = 16 };

/* Number of bits that the number of a stripe needs.  A topic is one stripe of a group:
 * topic = group * stripes + stripe. */
static int stripe_bits(const GroupConfig *config) { return __builtin_ctz(config->stripes); }

static uint32_t stripe_of(const GroupConfig *config, uint32_t topic) { return topic & (config->stripes - 1); }

/* Returns the key of a topic.  The keys of a group's stripes differ only in their first bits.  The
 * other bits are a hash of the group number (last step of SplitMix64). */
uint64_t group_key(const Node *self, uint32_t topic)
{
    const GroupConfig *config = node_config(self);
    uint64_t x = random_hash((topic >> stripe_bits(config)) * RANDOM_STEP);
    if (config->stripes == 1) return x;
    return x >> stripe_bits(config) | (uint64_t)stripe_of(config, topic) << (64 - stripe_bits(config));
}

uint32_t group_prefix(Node *self, NodeId node) { return (uint32_t)(node_key(self, node) >> 32); }

/* True if a node should have children in the tree of `topic`, because its key starts with the number of the stripe.
 * `prefix` is the start of the key.  Always false if the number of children is not limited. */
bool group_is_inner(const Node *self, uint32_t prefix, uint32_t topic)
{
    const GroupConfig *config = node_config(self);
    if (config->out_degree == PARAM_NO_COUNT) return false;
    return config->stripes == 1 || prefix >> (32 - stripe_bits(config)) == stripe_of(config, topic);
}

/* Guesses which tree belongs to `topic`, without a search.  If a node is in all trees of a group, the guess is usually
 * right. */
GroupTree *group_likely(const GroupTrees *trees, uint32_t topic)
{
    return trees->count ? &trees->trees[topic % trees->count] : NULL;
}

GroupTree *group_find(const GroupTrees *trees, uint32_t topic)
{
    GroupTree *likely = group_likely(trees, topic);
    if (likely && likely->topic == topic) return likely;
    for (uint32_t i = 0; i < trees->count; i++)
        if (trees->trees[i].topic == topic) return &trees->trees[i];
    return NULL;
}

GroupTree *group_add(GroupTrees *trees, uint32_t topic)
{
    list_grow(trees->trees, trees->count, trees->capacity);
    GroupTree *tree = &trees->trees[trees->count++];
    *tree = (GroupTree){ .topic = topic, .parent = NODE_NONE, .former = NODE_NONE, .sent = -1 };
    return tree;
}

Message group_control(uint8_t kind, const GroupTree *tree)
{
    return (Message){ .word = tree->topic | (uint64_t)(uint32_t)(tree->fresh / tick_ns) << 32,
                      .publication = PUBLICATION_NONE, .size = CONTROL_BYTES + ENTRY_BYTES, .kind = kind };
}

void group_tell(Node *self, NodeId to, uint8_t kind, uint32_t topic)
{
    GroupTree about = { .topic = topic };
    Message message = group_control(kind, &about);
    if (to != node_id(self)) node_send(self, to, &message);
}

/* Routes a JOIN or IMPROVE message to the node that is responsible for the tree's key.  If this node is
 * responsible itself, it becomes the root. */
void group_ask(Node *self, GroupTree *tree, uint8_t kind)
{
    Message message = group_control(kind, tree);
    message.size += KEY_BYTES;
    tree->asked = node_now(self);
    tree->on_route = false;
    tree->root = !node_route(self, group_key(self, tree->topic), &message);
    if (!tree->root && kind == JOIN) node_counter_add(self, JOINS, 1);
    if (!tree->root) return;
    if (tree->parent != NODE_NONE) group_tell(self, tree->parent, LEAVE, tree->topic);
    tree->parent = NODE_NONE;
    tree->fresh = node_now(self);
}

uint32_t group_child_find(const GroupTree *tree, NodeId node)
{
    uint32_t i = 0;
    while (i < tree->count && tree->children[i].node != node) i++;
    return i;
}

void group_child_drop(GroupTrees *trees, GroupTree *tree, uint32_t at)
{
    tree->children[at] = tree->children[--tree->count];
    trees->children--;
}

static void child_add(Node *self, GroupTree *tree, NodeId node)
{
    GroupTrees *trees = node_state(self);
    uint32_t at = group_child_find(tree, node);
    if (at == tree->count) {
        list_grow(tree->children, tree->count, tree->capacity);
        tree->count++, trees->children++;
    }
    tree->children[at] = (GroupChild){ node, group_prefix(self, node), node_now(self) };
}

/* Refuses a child.  The message suggests other children of this node as parents. */
void group_reject(Node *self, const GroupTree *tree, NodeId child)
{
    NodeId list[LISTED_MOST];
    uint32_t count = 0, first = tree->count ? (uint32_t)random_below(node_random(self), tree->count) : 0;
    for (uint32_t i = 0; i < tree->count && count < LISTED_MOST; i++) {
        const GroupChild *other = &tree->children[(first + i) % tree->count];
        if (other->node != child && group_is_inner(self, other->prefix, tree->topic)) list[count++] = other->node;
    }
    Message message = group_control(REJECT, tree);
    message.size = CONTROL_BYTES + ENTRY_BYTES * count;
    message.data = list, message.data_size = count * (uint32_t)sizeof *list;
    node_send(self, child, &message);
}

/* True if this node is meant to have children in this tree: it is the root, or its key matches the stripe. */
bool group_is_meant_inner(Node *self, const GroupTree *tree)
{
    return tree->root || group_is_inner(self, group_prefix(self, node_id(self)), tree->topic);
}

/* Chooses a child to remove if this node has too many.  Prefers trees in which this node should be a leaf, and then the
 * child whose key differs most from the key of the tree.  Returns the tree, and sets *child to the index of the child.
 * Returns NULL if this node has no children. */
static GroupTree *least_fitting(Node *self, uint32_t *child)
{
    GroupTrees *trees = node_state(self);
    GroupTree *found = NULL;
    uint64_t worst = 0;
    for (uint32_t t = 0; t < trees->count; t++) {
        GroupTree *tree = &trees->trees[t];
        if (!tree->count) continue;
        bool inner = group_is_meant_inner(self, tree);
        uint32_t prefix = (uint32_t)(group_key(self, tree->topic) >> 32);
        for (uint32_t i = 0; i < tree->count; i++) {
            uint64_t differs = (tree->children[i].prefix ^ prefix) | (uint64_t)!inner << 32;
            if (found && differs < worst) continue;
            found = tree, *child = i, worst = differs;
        }
    }
    return found;
}

/* Accepts a child.  If this node then has too many children, it gives up one of them, possibly the new one. */
void group_adopt(Node *self, uint32_t topic, NodeId child)
{
    const GroupConfig *config = node_config(self);
    GroupTrees *trees = node_state(self);
    GroupTree *tree = group_find(trees, topic);
    if (child == tree->parent) {                    /* the parent asks to be a child: this would be a loop */
        tree->parent = NODE_NONE;
        group_ask(self, tree, JOIN);
    }
    child_add(self, tree, child);
    uint32_t at;
    GroupTree *full = trees->children > config->out_degree ? least_fitting(self, &at) : NULL;
    NodeId gone = full ? full->children[at].node : NODE_NONE;
    if (full) {
        group_child_drop(trees, full, at);
        group_reject(self, full, gone);
    }
    if (full == tree && gone == child) return;
    Message message = group_control(tree->root || tree->on_route ? ACCEPT_ON_ROUTE : ACCEPT, tree);
    node_send(self, child, &message);
}
