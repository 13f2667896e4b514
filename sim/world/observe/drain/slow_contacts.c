/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/slow_contacts.h"

#include <string.h>

#include "graph/edges.h"
#include "protocol/built_in.h"
#include "protocol/contacts.h"
#include "protocol/extensible.h"
#include "scenario/effect/effects.h"
#include "world/availability.h"
#include "world/kept.h"
#include "world/live/live_overlay.h"
#include "world/observe/drain/lasting_failures.h"
#include "world/observe/drain/patience.h"
#include "world/observe/forest.h"
#include "world/publications.h"
#include "world/transport/disturbance.h"

/* A complete overlay that has fallen apart has too many pairs to try them all.  So the search tries only so many in
 * vain, and per publication so many more for each node. */
enum { FUTILE_PAIRS = 1000000, FUTILE_PAIRS_PER_NODE = 4 };

/* False suspicions are ignored if not even one is expected in this time, which the tries of drain = auto can reach. */
#define ACCIDENTS_HORIZON (SIM_S * 3 * 3600)

/* A node that has the publication, or would get it. */
typedef struct {
    NodeId node;
    Piece piece;
    bool is_new;
} Sender;

/* The place of a node in the tree through which nodes learn of their contacts (ContactRules.parent). */
typedef struct {
    NodeId root;         /* NODE_NONE if lasting failures leave it no path to a root */
    uint32_t first, end; /* the preorder numbers of its subtree; its own is `first` */
} TreePlace;

typedef struct {
    World *world;
    const ContactRules *rules;
    const LastingFailures *failures;
    const Graph *graph;    /* NULL if any two nodes can be contacts */
    const TreePlace *tree; /* unless it is NULL, it decides which of them can */
    uint64_t *present;     /* one bit per node: it takes part in later contacts */
    int64_t futile_pairs_left;

    /* The search for one publication, or one of its packets. */
    GArray *senders;   /* of Sender; the queue of the search */
    GArray *lacking;   /* of NodeId; in a complete overlay, only those that the search has not reached */
    uint64_t *unseen;  /* one bit per node: it lacks the publication, and the search has not reached it */
    uint64_t *awaited; /* one bit per node: a member that counts, and that the search has not reached */
    uint64_t awaited_count;
} Search;

static const ContactRules *rules_of(const World *world)
{
    static const ContactRules *const all[] = { &gossip_contact_rules, &rumour_contact_rules, &tree_mesh_contact_rules };
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++)
        if (&all[i]->protocol->variant == extension_acts_as(world->scenario->protocol.variant))
            return all[i];
    return NULL;
}

/* Returns the present links of a dynamic overlay, each in both directions. */
static Graph *views_as_graph(const World *world)
{
    Edges edges = { 0 };
    for (NodeId v = 0; v < world->nodes; v++) {
        const View *view = &world->live_nodes->views[v];
        for (uint32_t i = 0; i < view->count; i++)
            edges_add(&edges, v, view->links[i].to);
    }
    return edges_graph(&edges, world->nodes);
}

/* Returns the place of each node.  Free the array. */
static TreePlace *contact_tree(World *world, const ContactRules *rules, const LastingFailures *lasting)
{
    TreePlace *places = g_new(TreePlace, world->nodes);
    g_autofree NodeId *senders = g_new(NodeId, world->nodes);
    for (NodeId v = 0; v < world->nodes; v++) {
        NodeId parent = rules->parent(&(Node){ world, v });
        bool connects = lasting_failures_connect(lasting, v, parent);
        places[v] = (TreePlace){ .root = connects && parent == v ? v : NODE_NONE };
        senders[v] = connects && parent != v ? parent + 1 : 0;
    }

    g_autofree uint32_t *below = nodes_below(senders, world->nodes);
    g_autoptr(GArray) order = depth_first_order(senders, below, world->nodes);
    for (guint i = 0; i < order->len; i++) {
        NodeId v = g_array_index(order, NodeId, i);
        places[v] = (TreePlace){ places[senders[v] ? senders[v] - 1 : v].root, i, i + below[v] + 1 };
    }
    return places;
}

/* True if `learner` can learn of `other`.  Both must have a root.  Only a root learns of its own descendants. */
static bool tree_introduces(const TreePlace *tree, NodeId learner, NodeId other)
{
    bool is_descendant = tree[learner].first < tree[other].first && tree[other].first < tree[learner].end;
    return tree[learner].root == tree[other].root && (tree[learner].root == learner || !is_descendant);
}

/* ---- one link ---- */

static TransferMode transfer_find(const Search *search, const Sender *sender, NodeId to)
{
    World *world = search->world;
    NodeId from = sender->node;
    Node sending = { world, from };
    Node receiving = { world, to };
    Message payload = node_message(&sending, sender->piece.publication, sender->piece.hops, 0);
    if (lasting_failures_block(search->failures, from, to, &payload) || !node_link_leads(&sending, from, to))
        return TRANSFER_NEVER;
    if (search->tree && !tree_introduces(search->tree, to, from))
        return TRANSFER_NEVER;

    Encounter encounter = { .sender = &sending,
                            .receiver = &receiving,
                            .piece = &sender->piece,
                            .is_new = sender->is_new,
                            .sender_knows = !world->live || live_is_neighbor(world, from, to),
                            .receiver_knows = !world->live || live_is_neighbor(world, to, from) };
    TransferMode transfer = search->rules->transfer(&encounter);
    bool needs_reply = transfer == TRANSFER_ON_REQUEST;
    return needs_reply && lasting_failures_block(search->failures, to, from, &bare_packet) ? TRANSFER_NEVER : transfer;
}

static void sender_add(Search *search, const Sender *sender)
{
    if (!search->rules->offers || search->rules->offers(&(Node){ search->world, sender->node }, &sender->piece))
        g_array_append_vals(search->senders, sender, 1);
}

/* Returns true if the search goes on from the node. */
static bool visit(Search *search, const Sender *sender, NodeId node)
{
    TransferMode transfer = transfer_find(search, sender, node);
    if (transfer == TRANSFER_NEVER)
        return false;

    bit_clear(search->unseen, node);
    search->awaited_count -= bit_get(search->awaited, node);
    bit_clear(search->awaited, node);

    Piece piece = { .publication = sender->piece.publication, .hops = (uint16_t)(sender->piece.hops + 1) };
    sender_add(search, &(Sender){ node, piece, .is_new = true });
    return true;
}

/* ---- one publication ---- */

static void neighbors_visit(Search *search, const Sender *sender)
{
    const Graph *graph = search->graph;
    for (uint32_t link = graph->first[sender->node]; link < graph->first[sender->node + 1]; link++)
        if (bit_get(search->unseen, graph->links[link].to))
            (void)visit(search, sender, graph->links[link].to);
}

static void all_visit(Search *search, const Sender *sender)
{
    for (guint i = search->lacking->len; search->futile_pairs_left > 0 && i-- > 0;) {
        if (visit(search, sender, g_array_index(search->lacking, NodeId, i)))
            g_array_remove_index_fast(search->lacking, i);
        else
            search->futile_pairs_left--;
    }
}

/* Divides the nodes into those that offer a publication, and those that lack it.  The others have had it, and would
 * ignore another copy. */
static void search_begin(Search *search, uint32_t index)
{
    World *world = search->world;
    const PublicationState *publication = &world->publications[index];
    g_array_set_size(search->senders, 0);
    g_array_set_size(search->lacking, 0);
    memset(search->unseen, 0, world->words * sizeof *search->unseen);

    for (NodeId v = 0; v < world->nodes; v++) {
        if (!bit_get(search->present, v))
            continue;

        Sender sender = { .node = v };
        bool has_had = bit_get(publication->had, v);
        bool has_state = bit_get(world->up, v) || kept_is_stored(world, v);
        if (has_had && has_state && search->rules->find(&(Node){ world, v }, index, &sender.piece)) {
            sender_add(search, &sender);
        } else if (!has_had || !up_during(world, v, publication->public.published, world->end)) {
            bit_set(search->unseen, v);
            g_array_append_val(search->lacking, v);
        }
    }
}

static void search_run(Search *search, uint32_t index)
{
    if (!search->world->publications[index].had)
        return;

    search_begin(search, index);
    search->futile_pairs_left += (int64_t)FUTILE_PAIRS_PER_NODE * search->world->nodes;
    for (guint next = 0; next < search->senders->len && search->awaited_count; next++) {
        Sender sender = g_array_index(search->senders, Sender, next); /* a copy, because the queue grows */
        if (search->graph)
            neighbors_visit(search, &sender);
        else
            all_visit(search, &sender);
    }
}

/* Returns the number of members that would get the publication, or a packet of it that they lack. */
static uint64_t members_reached(Search *search, const PublicationState *publication)
{
    const World *world = search->world;
    uint64_t open = members_open(world, publication, search->present, search->awaited);
    uint32_t first = publication->packets ? publication->first : (uint32_t)(publication - world->publications);

    search->awaited_count = open;
    for (uint32_t i = 0; i < MAX(publication->packets, 1) && search->awaited_count; i++)
        search_run(search, first + i);
    return open - search->awaited_count;
}

/* ---- all publications ---- */

static uint64_t *present_nodes(const Search *search)
{
    const World *world = search->world;
    uint64_t *present = g_memdup2(lasting_failures_spared(search->failures), world->words * sizeof *present);
    for (NodeId v = 0; search->tree && v < world->nodes; v++)
        if (search->tree[v].root == NODE_NONE)
            bit_clear(present, v);
    return present;
}

/* `search` has only its first five members. */
static Awaited search_all(Search search, const Outstanding *left, AwaitedTest *is_enough)
{
    World *world = search.world;
    g_autofree uint64_t *present = search.present = present_nodes(&search);
    g_autoptr(GArray) senders = search.senders = g_array_new(FALSE, FALSE, sizeof(Sender));
    g_autoptr(GArray) lacking = search.lacking = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autofree uint64_t *unseen = search.unseen = g_new(uint64_t, world->words);
    g_autofree uint64_t *awaited = search.awaited = g_new(uint64_t, world->words);
    search.futile_pairs_left = FUTILE_PAIRS;

    Awaited found = { 0 };
    for (guint i = 0; i < world->publishing->due->len && !is_enough(left, &found); i++) {
        const PublicationState *publication = publication_due(world, i);
        if (may_gain_deliveries(publication))
            awaited_add(&found, publication, members_reached(&search, publication));
    }
    return found;
}

Awaited slow_contacts_find(World *world, const Outstanding *left, AwaitedTest *is_enough)
{
    const ContactRules *rules = rules_of(world);
    if (!rules || !world->protocol->state_size || !left->open.members)
        return (Awaited){ 0 };

    const LastingFailures *lasting = lasting_failures_find(world);
    g_autofree TreePlace *tree = rules->parent ? contact_tree(world, rules, lasting) : NULL;
    g_autoptr(Graph) views = !tree && world->live ? views_as_graph(world) : NULL;
    const Graph *links = views ? views : world->graph;
    Search search = { .world = world, .rules = rules, .failures = lasting, .graph = tree ? NULL : links, .tree = tree };
    return search_all(search, left, is_enough);
}

Awaited accidental_contacts_find(World *world, const Outstanding *left, AwaitedTest *is_enough)
{
    if (!tree_fetches_from_new_parents(world->scenario) || !left->open.members)
        return (Awaited){ 0 };
    if (false_suspicions_rate(world) * (double)ACCIDENTS_HORIZON < 1)
        return (Awaited){ 0 };

    const LastingFailures *lasting = lasting_failures_find(world);
    const Graph *graph = protocol_has_trait(world->scenario, TRAIT_KEEPS_TO_LINKS) ? world->graph : NULL;
    Search search = { .world = world, .rules = &tree_contact_rules, .failures = lasting, .graph = graph };
    return search_all(search, left, is_enough);
}
