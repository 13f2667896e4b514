/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the nodes for the chart of a protocol.
 *
 * The first is the hub: a busy node that the failure hits, or else the source.  The others should show the repair.
 * A repair consists of flows (sender, receiver and kind) that did not exist before the failure.  So a greedy search adds
 * the nodes whose new flows have the most kinds of the protocol that the chart still lacks, and then those with the
 * most new flows.  A flow weighs 1 / sqrt(messages of its kind), so that rare messages outweigh routine traffic.
 * Without new flows, the search adds the busiest peers of the hub.  Of several hubs, that with the most kinds wins. */
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/node.h"
#include "figure/sequence/chart.h"
#include "world/observe/messages/layer.h"

enum {
    LIFELINES = 4,
    MAX_HUBS = 32,
    MAX_KINDS = 64,        /* the bits of a KindSet */
    CASUAL_PEER_RATIO = 10 /* a peer with this many times fewer messages than the busiest does not depend on the hub */
};

typedef uint64_t KindSet; /* a bit for each message kind of the protocol */

/* The messages between two nodes, in both directions. */
typedef struct {
    guint ends[2];
    double messages;
    double novelty; /* sum of the weights of the new flows */
    KindSet kinds;  /* of the new flows */
} NodePair;

/* The criteria for a lifeline, the most important first. */
typedef struct {
    guint node;
    KindSet kinds;      /* that it would add to the selection */
    double novelty;     /* of its pairs with the selected nodes */
    double with_hub;    /* messages */
    double with_others; /* messages to and from the other selected nodes */
} Candidate;

typedef struct {
    guint nodes[LIFELINES]; /* the first is the hub */
    guint count;
    KindSet kinds; /* of the new flows between them */
} Selection;

static int kind_count(KindSet kinds)
{
    return __builtin_popcountll(kinds);
}

/* ---- reading ---- */

/* Returns the possible hubs (guint), the busiest first. */
static GArray *read_hubs(Samples *samples, gint64 run, SimTime failure)
{
    static const char failed[] =
        "WITH failed AS (SELECT node FROM event WHERE run = ?1 AND abs(time_s - ?2) < 1e-9 AND " CHART_IS_FAILURE ") "
        "SELECT node FROM (SELECT sender AS node FROM packet WHERE run = ?1 UNION ALL SELECT receiver FROM packet "
        "  WHERE run = ?1) WHERE node IN failed GROUP BY node ORDER BY count(*) DESC, node";
    static const char other[] =
        "SELECT coalesce("
        "(SELECT receiver FROM packet WHERE run = ?1 AND ?2 >= 0 AND sent_s >= ?2 AND fate = 'lost' ORDER BY number), "
        "(SELECT sender FROM packet WHERE run = ?1 ORDER BY label IS NULL, number))";
    const char *const queries[] = { failed, other };

    GArray *hubs = g_array_new(FALSE, FALSE, sizeof(guint));
    for (size_t i = 0; i < G_N_ELEMENTS(queries) && !hubs->len; i++) {
        g_autoptr(sqlite3_stmt) row =
            query_new(samples, queries[i], "id", run, failure < 0 ? -1.0 : (double)failure / SIM_S);
        for (guint hub; hubs->len < MAX_HUBS && query_next(samples, row);)
            if (query_index(row, 0, G_MAXINT32, &hub))
                g_array_append_val(hubs, hub);
    }
    return hubs;
}

/* Returns an array of NodePair, sorted by their ends.  The overlay's messages count only if the protocol has a single
 * kind, and so no repair of its own. */
static GArray *read_pairs(Samples *samples, gint64 run, SimTime failure)
{
    static const char sql[] =
        "SELECT min(sender, receiver), max(sender, receiver), count(*), min(sent_s), max(fate = 'arrived'), "
        "sum(count(*)) OVER (PARTITION BY model, kind), model = ?2, dense_rank() OVER (ORDER BY model <> ?2, kind) "
        "FROM packet WHERE run = ?1 AND (model <> ?3 OR "
        "  (SELECT count(DISTINCT kind) < 2 FROM packet WHERE run = ?1 AND model = ?2)) "
        "GROUP BY sender, receiver, model, kind ORDER BY 1, 2, 6";
    GArray *pairs = g_array_new(FALSE, FALSE, sizeof(NodePair));
    NodePair *pair = NULL;

    g_autoptr(sqlite3_stmt) flow =
        query_new(samples, sql, "iss", run, message_layer_names[LAYER_PROTOCOL], message_layer_names[LAYER_OVERLAY]);
    while (query_next(samples, flow)) {
        NodePair next = { 0 };
        if (!query_index(flow, 0, G_MAXINT32, &next.ends[0]) || !query_index(flow, 1, G_MAXINT32, &next.ends[1]))
            continue;
        if (!pair || pair->ends[0] != next.ends[0] || pair->ends[1] != next.ends[1]) {
            g_array_append_val(pairs, next);
            pair = &g_array_index(pairs, NodePair, pairs->len - 1);
        }

        pair->messages += query_number(flow, 2);
        bool is_new = failure >= 0 && query_time(flow, 3) >= failure && sqlite3_column_int(flow, 4);
        if (is_new)
            pair->novelty += 1 / sqrt(query_number(flow, 5));

        guint kind;
        if (is_new && sqlite3_column_int(flow, 6) && query_index(flow, 7, MAX_KINDS, &kind))
            pair->kinds |= (KindSet)1 << kind;
    }
    return pairs;
}

/* ---- selecting ---- */

static bool is_selected(const Selection *selection, guint node)
{
    return node_find(selection->nodes, selection->count, node) < selection->count;
}

/* Returns the peers of the selected nodes: a map from a node to its Candidate. */
static GHashTable *candidates_of(const GArray *pairs, const Selection *selection)
{
    GHashTable *candidates = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    for (guint i = 0; i < 2 * pairs->len; i++) {
        const NodePair *pair = &g_array_index(pairs, NodePair, i / 2);
        guint node = pair->ends[i % 2], peer = pair->ends[1 - i % 2];
        if (is_selected(selection, node) || !is_selected(selection, peer))
            continue;

        Candidate *candidate = g_hash_table_lookup(candidates, GUINT_TO_POINTER(node));
        if (!candidate) {
            candidate = g_new0(Candidate, 1);
            candidate->node = node;
            g_hash_table_insert(candidates, GUINT_TO_POINTER(node), candidate);
        }

        candidate->kinds |= pair->kinds & ~selection->kinds;
        candidate->novelty += pair->novelty;
        if (peer == selection->nodes[0])
            candidate->with_hub += pair->messages;
        else
            candidate->with_others += pair->messages;
    }
    return candidates;
}

/* The first peer has no partner yet.  So each regular peer of the hub gets the kinds and the novelty of its best pair. */
static void look_ahead(GHashTable *candidates, const GArray *pairs, guint hub)
{
    double busiest = 0;
    FOR_ITEMS (const NodePair, pair, pairs)
        if (pair->ends[0] == hub || pair->ends[1] == hub)
            busiest = fmax(busiest, pair->messages);

    for (guint i = 0; i < 2 * pairs->len; i++) {
        const NodePair *pair = &g_array_index(pairs, NodePair, i / 2);
        Candidate *candidate = g_hash_table_lookup(candidates, GUINT_TO_POINTER(pair->ends[i % 2]));
        if (!candidate || candidate->with_hub * CASUAL_PEER_RATIO < busiest)
            continue;

        candidate->novelty = fmax(candidate->novelty, pair->novelty);
        if (kind_count(pair->kinds) > kind_count(candidate->kinds))
            candidate->kinds = pair->kinds;
    }
}

static bool is_better(const Candidate *a, const Candidate *b)
{
    int by_repair = COMPARE(kind_count(a->kinds), kind_count(b->kinds)) ?: COMPARE(a->novelty, b->novelty);
    int by_traffic = COMPARE(a->with_hub, b->with_hub) ?: COMPARE(a->with_others, b->with_others);
    return (by_repair ?: by_traffic ?: COMPARE(b->node, a->node)) > 0;
}

/* Returns false if no further node has exchanged messages with the selected ones. */
static bool select_next(Selection *selection, const GArray *pairs)
{
    g_autoptr(GHashTable) candidates = candidates_of(pairs, selection);
    if (selection->count == 1)
        look_ahead(candidates, pairs, selection->nodes[0]);

    const Candidate *best = NULL;
    g_autoptr(GList) all = g_hash_table_get_values(candidates);
    for (const GList *item = all; item; item = item->next)
        if (!best || is_better(item->data, best))
            best = item->data;

    if (!best)
        return false;

    selection->nodes[selection->count++] = best->node;
    FOR_ITEMS (const NodePair, pair, pairs)
        if (is_selected(selection, pair->ends[0]) && is_selected(selection, pair->ends[1]))
            selection->kinds |= pair->kinds;
    return true;
}

static Selection select_around(guint hub, const GArray *pairs)
{
    Selection selection = { .nodes = { hub }, .count = 1 };
    while (selection.count < LIFELINES)
        if (!select_next(&selection, pairs))
            break;
    return selection;
}

void chart_add_lifelines(Chart *chart, Samples *samples, gint64 run, SimTime failure)
{
    g_autoptr(GArray) hubs = read_hubs(samples, run, failure), pairs = read_pairs(samples, run, failure);
    Selection selection = { 0 };
    for (guint i = 0; i < hubs->len; i++) {
        Selection other = select_around(g_array_index(hubs, guint, i), pairs);
        if (!i || kind_count(other.kinds) > kind_count(selection.kinds))
            selection = other;
    }

    qsort(selection.nodes, selection.count, sizeof *selection.nodes, compare_u32);
    for (guint i = 0; i < selection.count; i++)
        chart_column(chart, selection.nodes[i], true);
}
