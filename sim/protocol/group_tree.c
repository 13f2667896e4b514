/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/group_tree.h"

#include <stdlib.h>
#include <string.h>

#include "protocol/group_private.h"
#include "protocol/measured.h"

enum { TICK, TAG_LEAVE };                           /* timer tags; the topic is added to TAG_LEAVE */
enum { STALE_TIMEOUTS = 4 };
enum { TRIES_INNER = 12, TRIES_MOST = 20 };         /* maximum attempts per heartbeat to find a parent; the first
                                                     * TRIES_INNER attempts prefer inner nodes */

static const SimTime overlap = SIM_S;               /* time for which a node has both its old and its new parent */

const MetricName group_counters[] = { METRIC_JOINS, METRIC_END };
const MetricName group_values[] = { METRIC_FORWARDING_SHARE, METRIC_END };

double group_value(Node *self, uint32_t i)
{
    (void)i;
    return ((const GroupTrees *)node_state(self))->children > 0;
}

static void join(Node *self, uint32_t topic)
{
    GroupTrees *trees = node_state(self);
    GroupTree *tree = group_find(trees, topic);
    if (!tree) {
        tree = group_add(trees, topic);
        tree->fresh = node_now(self);
        group_ask(self, tree, JOIN);
    }
    tree->wanted = true;
}

/* Handles a join message that was routed to this node or through it. */
static void receive_join(Node *self, NodeId from, uint32_t topic)
{
    GroupTrees *trees = node_state(self);
    if (from == node_id(self)) return;              /* this node became responsible for the key; the next tick()
                                                     * makes it the root */
    if (!group_find(trees, topic)) {
        GroupTree *tree = group_add(trees, topic);
        tree->fresh = node_now(self);
        group_ask(self, tree, JOIN);
    }
    group_adopt(self, topic, from);
}

/* Handles an IMPROVE message.  The sender `from` already has a parent.  It asks this node, the next one on its route to
 * the root, to become its new parent.  Returns false if the message must not travel further. */
static bool receive_improve(Node *self, NodeId from, uint32_t topic)
{
    const GroupTree *tree = group_find(node_state(self), topic);
    if (!tree || from == node_id(self)) return true;
    if (tree->root || tree->on_route) group_adopt(self, topic, from);
    return false;
}

/* Handles an ATTACH message.  Another node refused to be the parent of `from`, so `from` now asks this node. */
static void receive_attach(Node *self, NodeId from, uint32_t topic)
{
    const GroupConfig *config = node_config(self);
    GroupTrees *trees = node_state(self);
    GroupTree *tree = group_find(trees, topic), none = { .topic = topic };
    bool attached = tree && (tree->root || (tree->parent != NODE_NONE && tree->parent != from));
    bool capacity = trees->children < config->out_degree || (tree && group_is_meant_inner(self, tree));
    if (attached && capacity) group_adopt(self, topic, from);
    else group_reject(self, tree ? tree : &none, from);
}

/* Leaves the present parent after a delay.  Until then, this parent still sends publications that the new parent
 * forwarded before it accepted this node. */
static void leave_later(Node *self, GroupTree *tree)
{
    if (tree->former != NODE_NONE) group_tell(self, tree->former, LEAVE, tree->topic);
    else node_after(self, overlap, TAG_LEAVE + tree->topic);
    tree->former = tree->parent;
}

static void leave_now(Node *self, GroupTree *tree)
{
    if (tree && tree->former != NODE_NONE && tree->former != tree->parent)
        group_tell(self, tree->former, LEAVE, tree->topic);
    if (tree) tree->former = NODE_NONE;
}

static void receive_accept(Node *self, GroupTree *tree, NodeId from, const Message *message)
{
    if (!tree) {
        group_tell(self, from, LEAVE, (uint32_t)message->word);
        return;
    }
    if (tree->parent != NODE_NONE && tree->parent != from) leave_later(self, tree);
    tree->parent = from;
    tree->root = false;
    tree->on_route = message->kind == ACCEPT_ON_ROUTE;
    tree->heard = node_now(self);
    tree->fresh = MAX(tree->fresh, (SimTime)(message->word >> 32) * tick_ns);
}

/* Chooses a random neighbor to ask as parent; the first attempts prefer inner nodes. */
static NodeId other_parent(Node *self, const GroupTree *tree)
{
    uint32_t degree = node_degree(self), first = degree ? (uint32_t)random_below(node_random(self), degree) : 0;
    for (uint32_t i = 0; tree->tries <= TRIES_INNER && i < degree; i++) {
        NodeId node = node_neighbor(self, (first + i) % degree);
        if (group_is_inner(self, group_prefix(self, node), tree->topic)) return node;
    }
    return degree ? node_neighbor(self, first) : NODE_NONE;
}

/* After a refusal, asks another node to become the parent: one of the nodes that the message suggests, or a neighbor if
 * the message suggests none. */
static void receive_reject(Node *self, GroupTree *tree, NodeId from, const Message *message)
{
    const NodeId *list = message->data;
    uint32_t count = message->data_size / sizeof *list;
    if (!tree || tree->root || (tree->parent != NODE_NONE && tree->parent != from)) return;
    tree->parent = NODE_NONE;
    if (++tree->tries > TRIES_MOST) return;
    NodeId next = count ? list[random_below(node_random(self), count)] : other_parent(self, tree);
    if (next == NODE_NONE || group_child_find(tree, next) < tree->count) return;
    node_counter_add(self, JOINS, 1);
    group_tell(self, next, ATTACH, tree->topic);
}

static void receive_heartbeat(Node *self, GroupTree *tree, NodeId from, const Message *message)
{
    if (!tree || tree->parent != from) {
        if (!tree || tree->former != from) group_tell(self, from, LEAVE, (uint32_t)message->word);
        return;
    }
    tree->heard = node_now(self);
    tree->fresh = MAX(tree->fresh, (SimTime)(message->word >> 32) * tick_ns);
}

/* A publication travels from its source to the root, and then down the tree.  Returns true if this node is the source
 * and receives the publication on its way down for the first time. */
static bool own_returns(Node *self, GroupTrees *trees, uint32_t publication)
{
    if (node_publication(self, publication)->source != node_id(self)) return false;
    for (uint32_t i = 0; i < GROUP_OWN; i++)
        if (trees->own[i] == publication + 1) return false;
    trees->own[trees->own_next++ % GROUP_OWN] = publication + 1;
    return true;
}

static void pass_down(Node *self, GroupTrees *trees, GroupTree *tree, NodeId from, const Message *message)
{
    bool fresh = node_deliver(self, message) || own_returns(self, trees, message->publication);
    if (!tree || !fresh) return;
    Message down = *message;
    down.kind = DATA;
    for (uint32_t i = 0; i < tree->count; i++)
        if (tree->children[i].node != from) node_send(self, tree->children[i].node, &down);
    tree->sent = node_now(self);
}

static void receive_data(Node *self, GroupTrees *trees, NodeId from, const Message *message)
{
    GroupTree *tree = group_find(trees, (uint32_t)message->word);
    if (tree && tree->parent == from) tree->heard = tree->fresh = node_now(self);
    else if (!tree || tree->former != from) group_tell(self, from, LEAVE, (uint32_t)message->word);
    pass_down(self, trees, tree, from, message);
}

static void publish_on(Node *self, uint32_t topic, const Message *publication)
{
    Message message = *publication;
    message.word = topic;
    message.kind = PUBLISH;
    if (node_route(self, group_key(self, topic), &message)) return;
    GroupTrees *trees = node_state(self);
    pass_down(self, trees, group_find(trees, topic), NODE_NONE, &message);
}

static void receive_refresh(Node *self, GroupTree *tree, NodeId from, uint32_t topic)
{
    uint32_t at = tree ? group_child_find(tree, from) : 0;
    if (tree && at < tree->count) tree->children[at].heard = node_now(self);
    else group_tell(self, from, GONE, topic);
}

unsigned group_fetch(const Upcoming *event)
{
    enum { TREES = 16, CHILDREN = 20 };             /* maximum numbers of trees and children that are prefetched */
    const GroupTrees *trees = event->state;
    const Message *message = event->message;
    if (!message) {
        if (event->tag == TICK) memory_fetch(trees->trees, MIN(trees->count, TREES) * sizeof(GroupTree));
        return FETCH_SENDS;
    }
    const GroupTree *tree = group_likely(trees, (uint32_t)message->word);
    if (!event->again) line_fetch(tree);
    else if (tree) memory_fetch(tree->children, MIN(tree->count, CHILDREN) * sizeof(GroupChild));
    switch (message->kind) {
    case HEARTBEAT: case ACCEPT: case ACCEPT_ON_ROUTE: return 0;
    case REFRESH: case LEAVE: return FETCH_AGAIN;
    case DATA: return FETCH_AGAIN | FETCH_SENDS;
    case REJECT: return FETCH_AGAIN | (message->data_size ? FETCH_SENDS | FETCH_RANDOM : FETCH_RANDOM_SENDS);
    default: return FETCH_AGAIN | FETCH_SENDS | FETCH_RANDOM;
    }
}

void group_receive(Node *self, NodeId from, const Message *message)
{
    GroupTrees *trees = node_state(self);
    uint32_t topic = (uint32_t)message->word;
    GroupTree *tree = group_find(trees, topic);
    switch (message->kind) {
    case JOIN: receive_join(self, from, topic); break;
    case ATTACH: receive_attach(self, from, topic); break;
    case IMPROVE: receive_improve(self, from, topic); break;
    case ACCEPT: case ACCEPT_ON_ROUTE: receive_accept(self, tree, from, message); break;
    case REJECT: receive_reject(self, tree, from, message); break;
    case HEARTBEAT: receive_heartbeat(self, tree, from, message); break;
    case REFRESH: receive_refresh(self, tree, from, topic); break;
    case PUBLISH: pass_down(self, trees, tree, NODE_NONE, message); break;
    case DATA: receive_data(self, trees, from, message); break;
    case LEAVE:
        if (tree && group_child_find(tree, from) < tree->count)
            group_child_drop(trees, tree, group_child_find(tree, from));
        break;
    case GONE:
        if (!tree || tree->parent != from) break;
        tree->parent = NODE_NONE;
        group_ask(self, tree, JOIN);
        break;
    default: break;
    }
}

bool group_forward(Node *self, NodeId from, const Message *message)
{
    if (message->kind == IMPROVE) return receive_improve(self, from, (uint32_t)message->word);
    if (message->kind != JOIN) return true;
    receive_join(self, from, (uint32_t)message->word);
    return false;
}

/* Removes children and the parent if they have been silent for `timeout`.  Without a parent, joins again. */
static void tree_check(Node *self, GroupTrees *trees, GroupTree *tree)
{
    const GroupConfig *config = node_config(self);
    SimTime now = node_now(self);
    for (uint32_t i = tree->count; i--; )
        if (tree->children[i].heard + config->timeout < now) group_child_drop(trees, tree, i);
    bool silent = tree->parent != NODE_NONE && tree->heard + config->timeout < now;
    bool stale = tree->fresh + STALE_TIMEOUTS * config->timeout < now;
    if (silent || stale) {
        if (tree->parent != NODE_NONE) group_tell(self, tree->parent, LEAVE, tree->topic);
        tree->parent = NODE_NONE;
        tree->fresh = now;
    }
    tree->tries = 0;
    bool improve = config->improve && tree->asked + config->improve <= now;
    if (tree->parent == NODE_NONE) group_ask(self, tree, JOIN);
    else if (improve) group_ask(self, tree, IMPROVE);
    if (tree->root) tree->fresh = now;
}

static void tick(Node *self)
{
    const GroupConfig *config = node_config(self);
    GroupTrees *trees = node_state(self);
    for (uint32_t t = trees->count; t--; ) {
        GroupTree *tree = &trees->trees[t];
        tree_check(self, trees, tree);
        if (!tree->wanted && !tree->count) {
            if (tree->parent != NODE_NONE) group_tell(self, tree->parent, LEAVE, tree->topic);
            g_free(tree->children);
            *tree = trees->trees[--trees->count];
            continue;
        }
        Message alive = group_control(HEARTBEAT, tree), here = group_control(REFRESH, tree);
        bool told = tree->sent >= 0 && tree->sent + config->heartbeat > node_now(self);
        for (uint32_t i = 0; !told && i < tree->count; i++) node_send(self, tree->children[i].node, &alive);
        if (tree->parent != NODE_NONE) node_send(self, tree->parent, &here);
    }
}

void group_stop(Node *self)
{
    GroupTrees *trees = node_state(self);
    for (uint32_t t = 0; t < trees->count; t++) g_free(trees->trees[t].children);
    g_free(trees->trees);
    memset(trees, 0, sizeof *trees);
}

void group_timer(Node *self, uint32_t tag)
{
    const GroupConfig *config = node_config(self);
    if (tag >= TAG_LEAVE) {
        leave_now(self, group_find(node_state(self), tag - TAG_LEAVE));
        return;
    }
    tick(self);
    node_after(self, config->heartbeat, TICK);
}

/* Allocates the trees of all groups of a node.  Each tree fills one cache line. */
static void trees_reserve(Node *self, const uint32_t *groups, uint32_t count)
{
    const GroupConfig *config = node_config(self);
    GroupTrees *trees = node_state(self);
    uint32_t joined = 0;
    for (uint32_t i = 0; i < count; i++) joined += node_in_group(self, node_id(self), groups[i]);
    if (!joined) return;
    trees->trees = aligned_alloc(CACHE_LINE, joined * config->stripes * sizeof *trees->trees);
    if (trees->trees) trees->capacity = joined * config->stripes;
}

void group_start(Node *self)
{
    const GroupConfig *config = node_config(self);
    uint32_t count;
    const uint32_t *groups = node_groups(self, &count);
    trees_reserve(self, groups, count);
    for (uint32_t i = 0; i < count; i++) {
        if (!node_in_group(self, node_id(self), groups[i])) continue;
        for (uint32_t stripe = 0; stripe < config->stripes; stripe++)
            join(self, groups[i] * config->stripes + stripe);
    }
    node_after(self, (SimTime)random_below(node_random(self), (uint64_t)config->heartbeat), TICK);
}

void group_publish(Node *self, const Message *publication)
{
    const GroupConfig *config = node_config(self);
    const Publication *public = node_publication(self, publication->publication);
    publish_on(self, public->group * config->stripes + public->number % config->stripes, publication);
}

void group_check(const GroupConfig *config, const Keys *keys)
{
    if (config->timeout <= config->heartbeat)
        keys_fault(keys, "timeout", "must be longer than 'heartbeat'; otherwise every parent would be "
                                    "declared failed");
}

/* Estimates two messages per heartbeat and tree: one from the parent and one to the parent. */
double group_idle(const void *data, const RunSize *run)
{
    (void)run;
    const GroupConfig *config = data;
    return 2 * MAX(config->stripes, 1) * (double)SIM_S / (double)config->heartbeat;
}
