/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Kademlia: k-buckets and the XOR distance between identifiers.
 *
 * A lookup searches for the k nodes that are closest to an identifier.  It asks the `alpha` closest known nodes for
 * even closer nodes.  Then it asks the closest nodes from all answers, until the k closest have answered.  Nodes
 * that do not answer within `timeout` are skipped.  A joining node looks up its own identifier through its contact, and
 * then one identifier in each bucket beyond its closest neighbor.  Every `refresh`, a node looks up an identifier in
 * each bucket without a recent lookup.  Every received message can add its sender to a bucket.
 *
 * The neighbors of a node are the contacts in all its buckets.  A message goes hop by hop to
 * the contact closest to its key (recursive routing; only lookups are iterative).  By
 * default, nodes that are up from the start have buckets with random nodes of the right
 * range (`begin` = ready); nodes that start later join.
 *
 * All messages are datagrams.  A full bucket keeps spare nodes, which replace failed
 * contacts, as in section 4.1 of the paper; it does not ping its oldest contact.
 *
 * Identifiers have 64 bits.  Message size: 28 bytes, and 14 for each node in its list.
 *
 * Source: P. Maymounkov, D. Mazieres, "Kademlia: a peer-to-peer information system based on
 * the XOR metric", IPTPS 2002.
 */
#include <math.h>

#include "core/facts.h"
#include "core/memory.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "overlay/built_in.h"
#include "overlay/kademlia/kademlia_table.h"

enum { FIND, NODES };                                   /* messages */
/* Timer tags.  Any other tag is the number of a node whose answer is awaited. */
enum { TICK_JOIN = (1 << 30) - 2, TICK_REFRESH };
enum { MESSAGE_BYTES = 28, ENTRY_BYTES = 14, CANDIDATES_PER_K = 3 };

static const Param params[] = {
    { "k", PARAM_COUNT, offsetof(KademliaConfig, k), "20", 1, KADEMLIA_MOST,
      "contacts per bucket, and nodes per reply", NULL },
    { "alpha", PARAM_COUNT, offsetof(KademliaConfig, alpha), "3", 1, KADEMLIA_MOST,
      "parallel requests per lookup", NULL },
    { "failures", PARAM_COUNT, offsetof(KademliaConfig, failures), "5", 1, 1000,
      "consecutive timeouts after which a contact is replaced", NULL },
    { "refresh", PARAM_DURATION, offsetof(KademliaConfig, refresh), "1 h", 1, 9e17,
      "interval after which a bucket without a lookup is refreshed", NULL },
    { "timeout", PARAM_DURATION, offsetof(KademliaConfig, timeout), "1 s", 1, 9e17,
      "timeout for the reply to a lookup request", NULL },
    IDENTIFIERS_PARAMS,
    PARAM_END
};

KEY_FACTS(params, { "refresh", KEY_PERIOD, NULL }, { "refresh", KEY_EVICTS_DEAD, "10 s" })

typedef enum { NEW, ASKED, ANSWERED, SILENT } Status;

typedef struct { uint64_t distance, timer; NodeId node; Status status; } Candidate;

struct Lookup {
    uint64_t target;
    Candidate list[CANDIDATES_PER_K * KADEMLIA_MOST];   /* closest first */
    uint32_t count;                     /* number of candidates in `list` */
    uint32_t asked;                     /* number of requests that are not answered yet */
};

static void lookup_start(Node *self, uint64_t target);

static void candidate_add(Node *self, Lookup *lookup, NodeId node)
{
    const KademliaConfig *config = overlay_config(self);
    uint64_t distance = identifiers_of(self, node) ^ lookup->target;
    uint32_t at = list_place(lookup->list, lookup->count, distance, distance), capacity = CANDIDATES_PER_K * config->k;
    if (node == node_id(self) || (at < lookup->count && lookup->list[at].node == node)) return;
    if (lookup->count == capacity) {
        if (at == capacity || lookup->list[capacity - 1].status == ASKED) return;
        lookup->count--;                                /* removes the most distant candidate */
    }
    memmove(&lookup->list[at + 1], &lookup->list[at], (lookup->count++ - at) * sizeof(Candidate));
    lookup->list[at] = (Candidate){ .distance = distance, .node = node };
}

/* Ends the request to `node` with this status.  Returns false if the lookup has no open request to this node. */
static bool request_end(Node *self, Lookup *lookup, NodeId node, Status status)
{
    uint32_t at = list_find(lookup->list, lookup->count, node, node);
    if (at == lookup->count || lookup->list[at].status != ASKED) return false;
    overlay_cancel(self, lookup->list[at].timer);
    lookup->list[at].status = status;
    lookup->asked--;
    return true;
}

/* Looks up a random identifier in the next bucket that needs a refresh. */
static void refresh_next(Node *self)
{
    KademliaTable *table = overlay_state(self);
    if (!table->due || table->lookup) return;
    uint32_t i = KADEMLIA_BITS - 1 - (uint32_t)__builtin_clzll(table->due);
    table->due &= ~(1ull << i);
    uint64_t low = random_bits(overlay_random(self)) & ((1ull << i) - 1);
    lookup_start(self, identifiers_own(self) ^ (1ull << i | low));
}

/* Returns a bit mask of buckets.  If the closest neighbor is in bucket b, the mask has all buckets from b + `skipped`
 * upwards. */
static uint64_t far_buckets(Node *self, uint32_t skipped)
{
    NodeId nearest;
    if (!kademlia_nearest(self, identifiers_own(self), &nearest, 1)) return 0;
    uint32_t from = kademlia_bucket(self, identifiers_of(self, nearest)) + skipped;
    return from < KADEMLIA_BITS ? UINT64_MAX << from : 0;
}

static void join(Node *self)
{
    KademliaTable *table = overlay_state(self);
    table->contact = overlay_contact(self);
    table->joined = table->contact == NODE_NONE;
    if (table->joined) return;
    kademlia_seen(self, table->contact);
    lookup_start(self, identifiers_own(self));
}

static void lookup_end(Node *self)
{
    KademliaTable *table = overlay_state(self);
    Lookup *lookup = g_steal_pointer(&table->lookup);
    bool any = false;
    for (uint32_t i = 0; i < lookup->count; i++) any |= lookup->list[i].status == ANSWERED;
    g_free(lookup);
    if (!table->joined && !any) {
        overlay_after(self, join_again, TICK_JOIN);
        return;
    }
    if (!table->joined) table->due = table->looked = far_buckets(self, 1);
    table->joined = true;
    refresh_next(self);
}

static void ask(Node *self, Lookup *lookup, Candidate *candidate)
{
    const KademliaConfig *config = overlay_config(self);
    Message message = message_list(FIND, lookup->target, MESSAGE_BYTES, NULL, 0);
    candidate->status = ASKED;
    lookup->asked++;
    overlay_send(self, candidate->node, &message);
    candidate->timer = overlay_after(self, config->timeout, candidate->node);
}

/* Continues a lookup.  Considers the k closest candidates that are not silent, and asks those that were not asked yet.
 * At most `alpha` requests can be unanswered at the same time. */
static void lookup_go_on(Node *self)
{
    const KademliaConfig *config = overlay_config(self);
    Lookup *lookup = ((KademliaTable *)overlay_state(self))->lookup;
    uint32_t heard = 0;
    for (uint32_t i = 0; i < lookup->count && heard < config->k && lookup->asked < config->alpha; i++) {
        if (lookup->list[i].status == SILENT) continue;
        if (lookup->list[i].status == NEW) ask(self, lookup, &lookup->list[i]);
        heard++;
    }
    if (!lookup->asked) lookup_end(self);
}

static void lookup_start(Node *self, uint64_t target)
{
    const KademliaConfig *config = overlay_config(self);
    KademliaTable *table = overlay_state(self);
    NodeId list[KADEMLIA_MOST];
    uint32_t count = kademlia_nearest(self, target, list, config->k);
    table->lookup = g_new0(Lookup, 1);
    table->lookup->target = target;
    for (uint32_t i = 0; i < count; i++) candidate_add(self, table->lookup, list[i]);
    lookup_go_on(self);
}

static void receive_find(Node *self, NodeId from, uint64_t target)
{
    const KademliaConfig *config = overlay_config(self);
    NodeId list[KADEMLIA_MOST];
    uint32_t count = kademlia_nearest(self, target, list, config->k);
    Message message = message_list(NODES, target, MESSAGE_BYTES + ENTRY_BYTES * count, list, count * sizeof *list);
    overlay_send(self, from, &message);
}

static void receive_nodes(Node *self, NodeId from, const Message *message)
{
    Lookup *lookup = ((KademliaTable *)overlay_state(self))->lookup;
    const NodeId *list = message->data;
    if (!lookup || lookup->target != message->word || !request_end(self, lookup, from, ANSWERED)) return;
    for (uint32_t i = 0; i < message->data_size / sizeof *list; i++) candidate_add(self, lookup, list[i]);
    lookup_go_on(self);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    kademlia_seen(self, from);
    if (message->kind == FIND) receive_find(self, from, message->word);
    else receive_nodes(self, from, message);
}

static void rejoin_if_alone(Node *self)
{
    KademliaTable *table = overlay_state(self);
    if (!table->joined || table->lookup || overlay_degree(self))
        return;

    table->joined = false;
    table->contact = NODE_NONE;
    table->due = 0;
    overlay_after(self, join_again, TICK_JOIN);
}

/* After a partition, both sides consider each other silent, so one must ask.  Any reply revives the contact. */
static void ask_silent(Node *self)
{
    const KademliaTable *table = overlay_state(self);
    Message message = message_list(FIND, identifiers_own(self), MESSAGE_BYTES, NULL, 0);
    for (uint32_t i = table->lowest; i < KADEMLIA_BITS; i++) {
        NodeId node = kademlia_silent(self, i);
        if (node != NODE_NONE)
            overlay_send(self, node, &message);
    }
}

/* Handles a node that did not answer in time or, if `gone` is true, whose connection broke. */
static void give_up(Node *self, NodeId node, bool gone)
{
    Lookup *lookup = ((KademliaTable *)overlay_state(self))->lookup;
    kademlia_failed(self, node, gone);
    if (lookup && request_end(self, lookup, node, SILENT)) lookup_go_on(self);
    rejoin_if_alone(self);
}

static void unreachable(Node *self, NodeId to, const Message *message) { give_up(self, to, true); }

static void timer(Node *self, uint32_t tag)
{
    const KademliaConfig *config = overlay_config(self);
    KademliaTable *table = overlay_state(self);
    if (tag == TICK_JOIN) {
        if (!table->joined) join(self);
    } else if (tag == TICK_REFRESH) {
        if (table->joined) table->due |= far_buckets(self, 0) & ~table->looked;
        table->looked = 0;
        ask_silent(self);
        refresh_next(self);
        overlay_after(self, config->refresh, TICK_REFRESH);
    } else {
        give_up(self, tag, false);
    }
}

/* Joins through its own table.  The requests of these lookups tell the contacts that this node is back. */
static void resume(Node *self, SimTime absence)
{
    KademliaTable *table = overlay_state(self);
    if (!table->joined || table->lookup)
        return;

    table->joined = false;
    lookup_start(self, identifiers_own(self));
}

static void start(Node *self)
{
    const KademliaConfig *config = overlay_config(self);
    KademliaTable *table = overlay_state(self);
    uint32_t at;
    table->lowest = KADEMLIA_BITS;
    table->bucket_size = (uint32_t)(sizeof(Bucket) + config->k * sizeof(Contact));
    table->contact = NODE_NONE;
    if (identifiers_ready(self, node_id(self), &at)) kademlia_ready(self);
    else join(self);
    overlay_after_random(self, config->refresh, TICK_REFRESH);
    overlay_on_resume(self, resume);
}

static void stop(Node *self)
{
    KademliaTable *table = overlay_state(self);
    g_free(table->lookup);
    g_free(table->buckets);
}

static double control(const void *data, double nodes, double seconds)
{
    const KademliaConfig *config = data;
    return 5 * config->k * config->alpha * seconds * SIM_S / (double)config->refresh;
}

static const LiveOverlay live = {
    .state_size = sizeof(KademliaTable), .control = control,
    .shared_size = sizeof(Identifiers), .prepare = identifiers_prepare, .release = identifiers_release,
    .start = start, .receive = receive, .timer = timer, .unreachable = unreachable,
    .stop = stop, .route = kademlia_route, .key = identifiers_key,
};

static double degree(const void *data, double nodes)
{
    const KademliaConfig *config = data;
    return fmin(nodes - 1, config->k * (1 + log2(1 + nodes / config->k)));
}

const Overlay overlay_kademlia = {
    .variant = {
        .name = "kademlia",
        .summary = "k-buckets by XOR distance, maintained by lookups; routes by key",
        .source = "P. Maymounkov, D. Mazieres, IPTPS 2002",
        .omits = "data storage; buckets that split further (b > 1)",
        .note = "Banyan's own rules: each refresh also asks one stale contact per bucket, and a node without a usable "
                "contact joins again",
        .params = params, .config_size = sizeof(KademliaConfig),
    },
    .live = &live, .degree = degree,
};

KIND_PHRASE(overlay_kademlia,
    "Kademlia" TERSELY(": each node knows", " with") " up to {k} [node/nodes] "
    TERSELY("in each range of identifiers (bucket)", "per bucket")
    "|Kademlia: each node knows some nodes in each range of identifiers (bucket)")

MESSAGE_KINDS(overlay_kademlia, { FIND, "FIND_NODE" }, { NODES, "NODES" })
