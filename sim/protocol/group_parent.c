/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds a parent for a node, and decides which children the node accepts. */
#include "core/plain.h"
#include "protocol/note.h"
#include "protocol/group_tree.h"

enum { CONTROL_BYTES = 20, ENTRY_BYTES = 6, KEY_BYTES = 8, LISTED_MOST = 16 };
enum { JOINS };                                     /* index in group_counters[] */

/* A node asks at most TRIES_MOST other nodes per heartbeat to be its parent.  The first TRIES_INNER attempts prefer
 * nodes for which is_inner() is true. */
enum { TRIES_INNER = 12, TRIES_MOST = 20 };

/* Returns log2(stripes).  Each group has `stripes` trees.  The number of a tree is called its topic:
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

static uint32_t prefix_of(Node *self, NodeId node) { return (uint32_t)(node_key(self, node) >> 32); }

/* True if a node should have children in the tree of `topic`, because its key starts with the number of the stripe.
 * `prefix` is the start of the key.  Always false if the number of children is not limited. */
static bool is_inner(const Node *self, uint32_t prefix, uint32_t topic)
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
    if (trees->places) {
        uint32_t place = GPOINTER_TO_UINT(map_find(trees->places, topic));
        return place ? &trees->trees[place - 1] : NULL;
    }

    uint32_t at = list_find(trees->trees, trees->count, topic, topic);
    return at < trees->count ? &trees->trees[at] : NULL;
}

/* Returns a control message.  Its `word` contains the topic, and in the upper half the time tree->fresh in ms. */
Message group_control(uint8_t kind, const GroupTree *tree)
{
    uint64_t word = tree->topic | (uint64_t)(tree->fresh / SIM_MS) << 32;
    return message_list(kind, word, CONTROL_BYTES + ENTRY_BYTES, NULL, 0);
}

void group_tell(Node *self, NodeId to, uint8_t kind, uint32_t topic)
{
    GroupTree about = { .topic = topic };
    Message message = group_control(kind, &about);
    if (to != node_id(self)) node_send(self, to, &message);
}

void group_leave_parent(Node *self, GroupTree *tree)
{
    if (tree->parent != NODE_NONE) group_tell(self, tree->parent, LEAVE, tree->topic);
    tree->parent = NODE_NONE;
    tree->fresh = node_now(self);
}

/* SplitStream has no `improve`, so each change of the root would add a level to the tree.  Instead, all nodes below the
 * former root join again. */
void group_dissolve(Node *self, GroupTree *tree)
{
    if (((const GroupConfig *)node_config(self))->out_degree == PARAM_NO_COUNT) return;
    while (tree->count) {
        group_tell(self, tree->children[0].node, REJOIN, tree->topic);
        group_child_drop(node_state(self), tree, 0);
    }
}

/* Routes a JOIN or IMPROVE message to the node that is responsible for the tree's key.  If this node is
 * responsible itself, it becomes the root. */
void group_ask(Node *self, GroupTree *tree, uint8_t kind)
{
    Message message = group_control(kind, tree);
    GroupRequest request = group_limit_request(self, tree, kind);
    message.word = tree->topic | (uint64_t)node_id(self) << 32;
    message.size += KEY_BYTES;
    if (group_is_limited(self)) message.data = &request, message.data_size = sizeof request;
    tree->asked = node_now(self);
    tree->on_route = false;
    bool was_root = tree->root;
    tree->root = !node_route(self, group_key(self, tree->topic), &message);
    if (was_root && !tree->root) group_dissolve(self, tree);
    if (tree->root) group_leave_parent(self, tree);
    else if (kind != IMPROVE) node_counter_add(self, JOINS, 1);
    if (group_is_limited(self)) group_limit_keep(self, tree);
}

static void place_note(GroupTrees *trees, uint32_t at)
{
    map_set(trees->places, trees->trees[at].topic, GUINT_TO_POINTER(at + 1));
}

/* Call it when a tree has been appended. */
static void places_extend(GroupTrees *trees)
{
    enum { FEW = 16 };
    if (trees->count > FEW && !trees->places && !plain_path)
        trees->places = g_new0(Map, 1);
    while (trees->places && trees->places->count < trees->count)
        place_note(trees, trees->places->count);
}

void group_remove(GroupTrees *trees, GroupTree *tree)
{
    uint32_t at = (uint32_t)(tree - trees->trees);
    if (trees->places)
        map_remove(trees->places, tree->topic);

    g_free(tree->children);
    *tree = trees->trees[--trees->count];
    if (trees->places && at < trees->count)
        place_note(trees, at);
}

/* Returns the tree of a topic.  If this node is not in the tree yet, it starts to join. */
GroupTree *group_join(Node *self, uint32_t topic)
{
    GroupTrees *trees = node_state(self);
    GroupTree *tree = group_find(trees, topic);
    if (tree) return tree;
    list_grow(trees->trees, trees->count, trees->capacity);
    tree = &trees->trees[trees->count++];
    *tree = (GroupTree){ .topic = topic, .parent = NODE_NONE, .former = NODE_NONE, .sent = -1 };
    tree->fresh = node_now(self);
    places_extend(trees);
    group_ask(self, tree, JOIN);
    return tree;
}

void group_child_drop(GroupTrees *trees, GroupTree *tree, uint32_t at)
{
    tree->children[at] = tree->children[--tree->count];
    trees->children--;
}

void group_child_add(Node *self, GroupTree *tree, NodeId node)
{
    GroupTrees *trees = node_state(self);
    uint32_t at = list_find(tree->children, tree->count, node, node);
    if (at == tree->count) {
        list_grow(tree->children, tree->count, tree->capacity);
        tree->count++, trees->children++;
    }
    tree->children[at] = (GroupChild){ node, prefix_of(self, node), node_now(self) };
}

/* Refuses a child.  The message suggests other children of this node as parents. */
static void reject(Node *self, const GroupTree *tree, NodeId child)
{
    NodeId list[LISTED_MOST];
    uint32_t count = 0, first = tree->count ? (uint32_t)random_below(node_random(self), tree->count) : 0;
    for (uint32_t i = 0; i < tree->count && count < LISTED_MOST; i++) {
        const GroupChild *other = &tree->children[(first + i) % tree->count];
        if (other->node != child && is_inner(self, other->prefix, tree->topic)) list[count++] = other->node;
    }
    /* In place of the spare capacity group: any sibling, because it receives the stripe and is not below the child. */
    for (uint32_t i = 0; !count && i < tree->count; i++) {
        NodeId other = tree->children[(first + i) % tree->count].node;
        if (other != child) list[count++] = other;
    }
    Message message = group_control(REJECT, tree);
    message.size = CONTROL_BYTES + ENTRY_BYTES * count;
    message.data = list, message.data_size = count * (uint32_t)sizeof *list;
    node_send(self, child, &message);
}

/* True if this node should have children in this tree: it is the root, or is_inner() is true for it. */
static bool is_meant_inner(Node *self, const GroupTree *tree)
{
    return tree->root || is_inner(self, prefix_of(self, node_id(self)), tree->topic);
}

/* Chooses a child to remove.  Returns its tree (NULL if this node has no children), and sets *child to its index.
 * Prefers trees in which this node should be a leaf, and then the child whose key differs most from the tree's key. */
static GroupTree *least_fitting(Node *self, uint32_t *child)
{
    GroupTrees *trees = node_state(self);
    GroupTree *found = NULL;
    uint64_t worst = 0;
    for (uint32_t t = 0; t < trees->count; t++) {
        GroupTree *tree = &trees->trees[t];
        if (tree->count <= tree->root) continue;        /* without its last child, a root would serve nobody */
        bool inner = is_meant_inner(self, tree);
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
static void adopt(Node *self, GroupTree *tree, NodeId child)
{
    const GroupConfig *config = node_config(self);
    GroupTrees *trees = node_state(self);
    if (child == tree->parent) {                    /* the parent asks to be a child: this would be a loop */
        tree->parent = NODE_NONE;
        group_ask(self, tree, JOIN);
    }
    group_child_add(self, tree, child);
    uint32_t at;
    GroupTree *full = trees->children > config->out_degree ? least_fitting(self, &at) : NULL;
    NodeId gone = full ? full->children[at].node : NODE_NONE;
    if (full) {
        group_child_drop(trees, full, at);
        reject(self, full, gone);
    }
    if (full == tree && gone == child) return;
    Message message = group_control(tree->root || tree->on_route ? ACCEPT_ON_ROUTE : ACCEPT, tree);
    node_send(self, child, &message);
}

/* Handles a message that was routed to this node or through it.  The sender of a JOIN has no parent; the sender of an
 * IMPROVE wants this node as a better parent.  Returns false if the message must not travel further. */
bool group_forward(Node *self, NodeId from, const Message *message)
{
    uint32_t topic = (uint32_t)message->word;
    if (group_is_limited(self) && message->kind != PUBLISH) return group_limit_forward(self, message);
    if (message->kind == JOIN) {
        /* A node gets its own JOIN if it has become responsible for the key.  The next heartbeat makes it the root. */
        if (from != node_id(self)) adopt(self, group_join(self, topic), from);
        return false;
    }
    GroupTree *tree = message->kind == IMPROVE ? group_find(node_state(self), topic) : NULL;
    if (!tree || group_origin(message) == node_id(self)) return true;
    if (tree->root || tree->on_route) adopt(self, tree, group_origin(message));
    return false;
}

/* Handles an ATTACH message.  Another node refused to be the parent of `from`, so `from` now asks this node. */
void group_receive_attach(Node *self, GroupTree *tree, NodeId from, uint32_t topic)
{
    const GroupConfig *config = node_config(self);
    const GroupTrees *trees = node_state(self);
    bool attached = tree && (tree->root || (tree->parent != NODE_NONE && tree->parent != from));
    if (attached && (trees->children < config->out_degree || is_meant_inner(self, tree))) adopt(self, tree, from);
    else reject(self, tree ? tree : &(GroupTree){ .topic = topic }, from);
}

/* Chooses a random neighbor to ask as parent.  The first attempts prefer nodes for which is_inner() is true. */
static NodeId other_parent(Node *self, const GroupTree *tree)
{
    uint32_t degree = node_degree(self), first = degree ? (uint32_t)random_below(node_random(self), degree) : 0;
    for (uint32_t i = 0; tree->tries <= TRIES_INNER && i < degree; i++) {
        NodeId node = node_neighbor(self, (first + i) % degree);
        if (is_inner(self, prefix_of(self, node), tree->topic)) return node;
    }
    return degree ? node_neighbor(self, first) : NODE_NONE;
}

void group_note_orphans(Node *self)
{
    const GroupTrees *trees = node_state(self);
    for (uint32_t t = 0; t < trees->count; t++) {
        const GroupTree *tree = &trees->trees[t];
        if (tree->wanted && !tree->root && tree->parent == NODE_NONE && tree->tries > TRIES_MOST)
            node_note(self, "out-degree", "some nodes found no parent for a stripe, because all nodes that they asked "
                      "were full.  Set a larger out-degree in [protocol].");
    }
}

/* After a refusal, asks another node to become the parent: one of the nodes that the message suggests, or a neighbor if
 * the message suggests none. */
void group_receive_reject(Node *self, GroupTree *tree, NodeId from, const Message *message)
{
    const NodeId *list = message->data;
    uint32_t count = message->data_size / sizeof *list;
    if (!tree || tree->root || (tree->parent != NODE_NONE && tree->parent != from)) return;
    tree->parent = NODE_NONE;
    if (++tree->tries > TRIES_MOST) return;
    NodeId next = count ? list[random_below(node_random(self), count)] : other_parent(self, tree);
    if (next == NODE_NONE || list_find(tree->children, tree->count, node, next) < tree->count) return;
    node_counter_add(self, JOINS, 1);
    group_tell(self, next, ATTACH, tree->topic);
}
