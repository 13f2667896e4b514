/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes of the protocol `broker`.
 *
 * Each broker is a root, whose children are its clients and the other brokers, its peers.  So the tree's heartbeats,
 * timeouts and requests serve all links.  Only these rules differ:
 *
 * - An orphan asks the brokers in the order of their distance.
 * - A broker forwards what comes from a peer only to its clients, and only to the members of the publication's group.
 *   So a source numbers the publications of each group separately.  tree_interest.c chooses the peers that get them.
 * - With each heartbeat, a broker asks the peers that it has lost to take it back.
 * - Only brokers and sources store publications, and for a time instead of up to a number.
 * - A client that restarts still knows what it has received. */
#include <stdlib.h>

#include "core/compare.h"
#include "graph/hubs.h"
#include "protocol/connection.h"
#include "protocol/parts/brokers.h"
#include "protocol/tree/tree.h"

enum { BROKER_EXPIRY = TREE_TAGS }; /* the tag of a further timer */

static bool is_broker(Node *self, NodeId node)
{
    return !tree_is_leaf(self, node);
}

/* ---- the choice of a broker ---- */

typedef struct {
    double round_trip; /* the first member, so that compare_doubles() orders by it */
    NodeId node;
} Candidate;

/* Returns all brokers: the client's first one, then the others by distance.  The clients of one broker take equally
 * near ones in turn.  Free the array. */
static NodeId *candidates_new(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    uint32_t home = shared->home[node_id(self)], turn = shared->turn[node_id(self)];
    g_autoptr(GArray) sorted = g_array_set_size(g_array_new(FALSE, FALSE, sizeof(Candidate)), shared->count);
    Candidate *all = &g_array_index(sorted, Candidate, 0);
    for (uint32_t i = 0; i < shared->count; i++)
        all[i] = (Candidate){ i == home ? -1 : (double)node_round_trip(self, shared->brokers[i]), shared->brokers[i] };
    g_array_sort(sorted, compare_doubles); /* stable */

    NodeId *candidates = g_new(NodeId, shared->count);
    for (uint32_t first = 0, end = 0; first < shared->count; first = end) {
        while (end < shared->count && all[end].round_trip == all[first].round_trip)
            end++;
        for (uint32_t i = first; i < end; i++)
            candidates[i] = all[first + (i - first + turn) % (end - first)].node;
    }
    return candidates;
}

/* The former broker comes first if it is known to be up, and otherwise last. */
static bool candidate_at(Node *self, uint32_t i, NodeId *node)
{
    const BrokerShared *shared = node_shared(self);
    BrokerState *state = node_state(self);
    const TreeView *view = tree_view(self, 0);
    NodeId former = view->path_count ? view->path[0] : NODE_NONE;
    if (!state->candidates)
        state->candidates = candidates_new(self);

    *node = NODE_NONE;
    if (i == (view->parent_answers ? 0 : shared->count + 1))
        *node = former;
    else if (i >= 1 && i <= shared->count && state->candidates[i - 1] != former)
        *node = state->candidates[i - 1];
    return i <= shared->count + 1;
}

static NodeId first_broker(Node *self, NodeId node)
{
    const BrokerShared *shared = node_shared(self);
    NodeId broker = shared->brokers[shared->home[node]];
    return broker == node || node_is_unused(self, broker) ? NODE_NONE : broker;
}

/* ---- publications ---- */

static bool has_expired(Node *self, uint32_t publication)
{
    const BrokerConfig *config = node_config(self);
    return node_now(self) - node_publication(self, publication)->published > config->retain;
}

static bool may_request(Node *self, NodeId neighbor, uint32_t publication)
{
    return !has_expired(self, publication) &&
           (is_broker(self, neighbor) ||
            node_is_subscribed(self, neighbor, node_publication(self, publication)->group));
}

/* A client asks for all that it lacks as soon as it is accepted, and a restarted broker as soon as it has a peer. */
static bool awaits_history(Node *self)
{
    const TreeView *view = tree_view(self, 0);
    const BrokerState *state = node_state(self);
    return view->is_root ? node_now(self) < state->refill_end : view->parent == NODE_NONE;
}

/* The next part of the history is due within a round trip; a second one is the margin. */
static void refill_expect(Node *self, NodeId peer)
{
    BrokerState *state = node_state(self);
    state->refill_end = node_now(self) + 2 * node_round_trip(self, peer) + 1;
}

/* Frees the publications that have expired, and starts a timer for the next one. */
static void expire(Node *self)
{
    const BrokerConfig *config = node_config(self);
    BrokerState *state = node_state(self);
    Held *kept = &tree_view(self, 0)->kept;
    while (kept->count && has_expired(self, held_at(kept, 0)->publication))
        held_drop(self, kept);

    state->awaits_expiry = kept->count > 0;
    if (state->awaits_expiry) {
        SimTime age = node_now(self) - node_publication(self, held_at(kept, 0)->publication)->published;
        node_after(self, config->retain - age + 1, BROKER_EXPIRY);
    }
}

static void retain(Node *self, const Message *message)
{
    const BrokerState *state = node_state(self);
    tree_keep(self, &tree_view(self, 0)->kept, message);
    if (!state->awaits_expiry)
        expire(self);
}

/* Gives up a gap when the backoff of its requests exceeds the retention. */
static void gaps_expire(Node *self)
{
    const BrokerConfig *config = node_config(self);
    TreeView *view = tree_view(self, 0);
    for (TreeStream *stream = view->streams; stream < view->streams + view->stream_count; stream++)
        if (stream->tries && stream->due - node_now(self) > config->retain)
            stream->missing_count = 0;
}

/* A broker also sends to a peer that has timed out, because it may be back. */
static void broker_forward(Node *self, NodeId from, Message message)
{
    const BrokerShared *shared = node_shared(self);
    const TreeView *view = tree_view(self, 0);
    uint32_t group = node_publication(self, message.publication)->group;
    g_autofree NodeId *receivers = g_new(NodeId, shared->count + view->count);
    uint32_t count = 0;

    bool is_from_peer = from != NODE_NONE && is_broker(self, from);
    for (uint32_t i = 0; !is_from_peer && i < shared->count; i++)
        if (shared->brokers[i] != node_id(self) && interest_holds(self, i, group))
            receivers[count++] = shared->brokers[i];

    /* A source that has just moved is still a client of its former broker too. */
    NodeId source = node_publication(self, message.publication)->source;
    for (uint32_t i = 0; i < view->count; i++) {
        NodeId child = view->children[i].node;
        if (child != from && child != source && !is_broker(self, child) && node_is_subscribed(self, child, group))
            receivers[count++] = child;
    }

    message.kind = tree_kind_of(self, &message);
    if (count)
        node_send_each(self, receivers, count, &message);
}

/* Returns Message.word for a new publication.  Each group has its own stream, which counts as an incarnation. */
static uint64_t next_word(Node *self, uint32_t group)
{
    const TreeState *state = node_state(self);
    uint32_t group_count;
    const uint32_t *groups = node_groups(self, &group_count);
    uint32_t index =
        (uint32_t)((const uint32_t *)bsearch(&group, groups, group_count, sizeof group, compare_u32) - groups);
    uint32_t incarnation = (state->incarnation * group_count + index) & TREE_INCARNATION_MASK;

    const TreeStream *stream = tree_stream_find(tree_view(self, 0), node_id(self), incarnation);
    return (uint64_t)incarnation << TREE_INCARNATION_SHIFT | (uint64_t)(stream ? stream->end : 0) << TREE_NUMBER_SHIFT;
}

void brokers_publish(Node *self, const Message *publication)
{
    TreeView *view = tree_view(self, 0);
    Message message = *publication;
    message.kind = TREE_DOWN;
    message.word = next_word(self, node_publication(self, message.publication)->group);
    (void)tree_take(self, NODE_NONE, &message);
    retain(self, &message);

    if (view->is_root)
        broker_forward(self, NODE_NONE, message);
    else if (view->parent != NODE_NONE)
        node_send(self, view->parent, &message);
}

static bool fills_gap(Node *self, const Message *message)
{
    NodeId source = node_publication(self, message->publication)->source;
    const TreeStream *stream = tree_stream_find(tree_view(self, 0), source, tree_incarnation_of(message->word));
    return stream && tree_stream_misses(stream, tree_number_of(message->word));
}

/* True if the message answers a request that is about to be repeated.  Under loss, the answers to later requests never
 * end, so they must not put off the repetition. */
static bool is_awaited(Node *self, const Message *message)
{
    const BrokerConfig *config = node_config(self);
    const TreeView *view = tree_view(self, 0);
    SimTime requested = MAX(view->ask_due - config->tree.retry, view->asked_rest);
    return view->ask && node_publication(self, message->publication)->published <= requested &&
           (message->kind == TREE_RECOVERED || fills_gap(self, message));
}

static void receive_publication(Node *self, NodeId from, Message message)
{
    BrokerState *state = node_state(self);
    TreeView *view = tree_view(self, 0);
    if (from == view->parent)
        view->heard = node_now(self);
    if (is_awaited(self, &message))
        state->answered = node_now(self);

    bool is_delivered = node_deliver(self, &message), is_fresh = tree_take(self, from, &message);
    if (!view->is_root || !(is_delivered || is_fresh))
        return;

    message.word &= ~(uint64_t)TREE_COPY_FLAG;
    retain(self, &message);

    /* Most nodes have what a restarted broker fetches.  Its heartbeats tell the others. */
    bool refills =
        message.kind == TREE_RECOVERED && node_publication(self, message.publication)->published < state->started;
    if (!refills)
        broker_forward(self, from, message);
    else if (is_broker(self, from))
        refill_expect(self, from);
}

/* ---- the links between brokers ---- */

static void peers_ask(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    for (uint32_t i = 0; i < shared->count; i++) {
        NodeId peer = shared->brokers[i];
        if (peer != node_id(self) && !tree_child(tree_view(self, 0), peer) && !node_is_unused(self, peer))
            tree_tell(self, peer, TREE_ATTACH, 0);
    }
}

static uint32_t count_peers(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    uint32_t count = 0;
    for (uint32_t i = 0; i < shared->count; i++)
        count += tree_child(tree_view(self, 0), shared->brokers[i]) != NULL;
    return count;
}

/* All peers store the same, so a broker that was alone asks only the first for what it has missed.  A peer that has
 * attached on its own may have restarted too, and does not count. */
static void peer_accepts(Node *self, NodeId peer)
{
    const BrokerShared *shared = node_shared(self);
    TreeView *view = tree_view(self, 0);
    BrokerState *state = node_state(self);
    bool lacks_history = state->started > 0 && view->asked_rest < 0;
    if (tree_child(view, peer)) {
        if (lacks_history && count_peers(self) == shared->count - 1)
            state->refill_end = 0; /* no peer is left to be the first, so it asks for its gaps */
        return;
    }

    bool was_alone = lacks_history || count_peers(self) == 0;
    tree_latest_reset(view, peer, &tree_child_take(self, view, peer)->told);
    tree_watch_children(self, 0);
    if (!was_alone)
        return;

    tree_ask_rest(self, 0, peer);
    refill_expect(self, peer);
}

static void peer_beats(Node *self, NodeId peer, const Message *heartbeat)
{
    TreeChild *child = tree_child(tree_view(self, 0), peer);
    if (child)
        child->heard = node_now(self);
    if (heartbeat->word & TREE_LATEST_FLAG)
        (void)tree_latest_take(self, peer, heartbeat);
}

/* ---- events ---- */

void brokers_receive(Node *self, NodeId from, const Message *message)
{
    bool is_root = tree_is_root(self, 0);
    if (message->kind < TREE_HEARTBEAT)
        receive_publication(self, from, *message);
    else if (is_root && message->kind == TREE_HEARTBEAT)
        peer_beats(self, from, message);
    else if (is_root && message->kind == TREE_ACCEPT)
        peer_accepts(self, from);
    else if (message->kind == BROKER_CLIENTS)
        interest_receive(self, from, message);
    else
        tree_receive_control(self, from, message);

    if (is_root && (message->kind == TREE_ATTACH || message->kind == TREE_ACCEPT))
        interest_link_begins(self, from);
}

/* While answers still arrive, a repeated request would fetch those twice that are on their way. */
static bool request_waits(Node *self)
{
    const BrokerConfig *config = node_config(self);
    const BrokerState *state = node_state(self);
    TreeView *view = tree_view(self, 0);
    SimTime wait = config->tree.retry - (node_now(self) - state->answered);
    if (!state->answered || wait <= 0)
        return false;

    view->ask = node_after(self, wait, TREE_ASKING);
    return true;
}

void brokers_timer(Node *self, uint32_t tag)
{
    if (tag == BROKER_EXPIRY) {
        expire(self);
        return;
    }

    if (tag == TREE_ASKING && request_waits(self))
        return;

    if (tag == TREE_TICK)
        gaps_expire(self);
    if (tag == TREE_TICK && tree_is_root(self, 0)) {
        peers_ask(self);
        interest_tick(self);
    }
    tree_timer(self, tag);
}

/* ---- the start ---- */

static void broker_begin(Node *self, uint32_t index)
{
    const BrokerShared *shared = node_shared(self);
    if (node_now(self) > 0) {
        peers_ask(self);
        if (shared->count > 1)
            ((BrokerState *)node_state(self))->refill_end =
                node_now(self) + ((const BrokerConfig *)node_config(self))->tree.retry;
        return;
    }

    for (const NodeId *node = shared->order; node < shared->order + shared->nodes; node++) {
        bool is_linked = is_broker(self, *node) ? *node != node_id(self) : shared->home[*node] == index;
        if (is_linked && !node_is_unused(self, *node))
            tree_child_take(self, tree_view(self, 0), *node)->kept = UINT64_MAX;
    }
    ((BrokerState *)node_state(self))->listed = tree_view(self, 0)->count;
}

/* Exchanges what the client knows of the streams with its stored position. */
static void position_swap(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    if (!shared->positions)
        return;

    TreeView *view = tree_view(self, 0);
    ClientPosition *stored = &shared->positions[node_id(self)];
    ClientPosition own = { view->streams, view->stream_count, view->stream_capacity, view->version };
    view->streams = stored->streams;
    view->stream_count = stored->count;
    view->stream_capacity = stored->capacity;
    view->version = stored->version;
    *stored = own;
}

/* After a restart with keep-state.  The new request to the broker marks where the live copies begin. */
static void client_resume(Node *self)
{
    tree_view(self, 0)->lost = NODE_NONE;
    tree_orphan(self, 0, true);
}

static void client_begin(Node *self, NodeId broker)
{
    TreeView *view = tree_view(self, 0);
    view->path = g_memdup2(&broker, sizeof broker);
    view->path_count = view->path_capacity = 1;
    view->rooted = true;
    position_swap(self);
    if (((const BrokerConfig *)node_config(self))->retain > 0)
        node_on_resume(self, client_resume);

    if (node_now(self) > 0 || node_is_unused(self, broker)) {
        tree_orphan(self, 0, true);
        return;
    }

    view->parent = broker;
    tree_watch(self, 0);
}

void brokers_start(Node *self)
{
    const BrokerShared *shared = node_shared(self);
    BrokerState *state = node_state(self);
    uint32_t home = shared->home[node_id(self)];
    state->started = node_now(self);
    tree_state_begin(self);
    tree_view_reset(self, 0, shared->brokers[home]);

    if (tree_is_root(self, 0))
        broker_begin(self, home);
    else
        client_begin(self, shared->brokers[home]);
    tree_heartbeats_start(self);
}

void brokers_stop(Node *self)
{
    g_free(((BrokerState *)node_state(self))->candidates);
    if (tree_is_root(self, 0))
        interest_free(self);
    else
        position_swap(self);
    tree_with_repair.stop(self);
}

static SimTime latency_in(const void *scope, NodeId from, NodeId to)
{
    return scope_latency(scope, from, to);
}

bool brokers_prepare(const void *config, const ProtocolScope *scope, void *data, GError **error)
{
    static const TreeRules rules = { candidate_at, may_request, first_broker, awaits_history };
    BrokerShared *shared = data;
    uint32_t nodes = scope->overlay->nodes;
    Owner *owner = owner_new();
    shared->tree = (TreeShared){ .owner = owner, .trees = 1, .rules = &rules };
    shared->tree.is_leaf = owner_take_with(owner, g_memdup2(scope->is_leaf, nodes * sizeof(bool)), g_free);
    shared->nodes = nodes;
    shared->brokers = owner_alloc(owner, NodeId, nodes);
    shared->home = owner_alloc(owner, uint32_t, nodes);
    shared->turn = owner_alloc(owner, uint32_t, nodes);
    if (((const BrokerConfig *)config)->retain > 0)
        shared->positions = owner_alloc(owner, ClientPosition, nodes);

    const NodeId *order = shared->order = owner_take_with(owner, ties_order(scope->ties, nodes), g_free);
    for (const NodeId *node = order; node < order + nodes; node++) {
        if (scope->is_leaf && scope->is_leaf[*node])
            continue;
        shared->home[*node] = shared->count;
        shared->brokers[shared->count++] = *node;
    }

    shared->clients = owner_alloc(owner, GArray *, shared->count);
    for (uint32_t i = 0; i < shared->count; i++)
        shared->clients[i] = owner_array(owner, NodeId);

    g_autofree uint32_t *counts = g_new0(uint32_t, shared->count);
    Hubs hubs = { shared->brokers, counts, shared->count, latency_in, scope };
    for (const NodeId *node = order; scope->is_leaf && node < order + nodes; node++) {
        if (!scope->is_leaf[*node])
            continue;
        hubs_assign(&hubs, *node, 1, &shared->home[*node]);
        shared->turn[*node] = counts[shared->home[*node]] - 1;
        g_array_append_vals(shared->clients[shared->home[*node]], node, 1);
    }
    return true;
}

void brokers_release(void *data)
{
    BrokerShared *shared = data;
    for (uint32_t v = 0; shared->positions && v < shared->nodes; v++)
        tree_streams_free(shared->positions[v].streams, shared->positions[v].count);
    tree_release(&shared->tree);
}
