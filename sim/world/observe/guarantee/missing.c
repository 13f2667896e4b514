/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The guarantees that depend on which publications a node misses: FIFO and causal order at each delivery, and agreement
 * at the end of the run.
 *
 * A node misses the publications of its groups since its last start, until it delivers them.  This set only shrinks.
 * The predecessors of a publication are a prefix of its source's log.  So each node needs only one position for each
 * source: the length of the prefix of which it misses nothing. */
#include <string.h>

#include "world/availability.h"
#include "world/features/sets.h"
#include "world/observe/guarantee/history.h"

/* Up to 64 publications: the bits of one word of a set of ranks. */
typedef struct {
    uint64_t bits;
    uint32_t word;
} Piece;

/* The predecessors of all publications, for FIFO or for causal order. */
typedef struct {
    GArray *pieces; /* array of Piece: the logs of all sources */
    GArray *first;  /* array of uint32_t: for each source, its first piece */
    struct Before {
        uint32_t source, end;
    } * of;            /* for each rank: index in `first`, and the end of its pieces */
    uint32_t *reached; /* for each source: its first piece of which the present node may miss something */
} Predecessors;

/* The earliest delivery of a publication among some nodes. */
typedef struct {
    SimTime time;
    NodeId node;
    bool exists;
} Earliest;

typedef struct {
    History *history;
    uint32_t words;          /* length of a set of ranks */
    Predecessors before[2];  /* for FIFO and CAUSAL */
    uint64_t *missing;       /* what the present node misses */
    uint64_t *missed;        /* for the run and each set of nodes: what a member that stayed up has missed */
    NodeId *missed_by;       /* for each rank: the first such member */
    Earliest (*earliest)[2]; /* for each rank: among the nodes that stayed up, and among all */
} Walk;

/* Records the predecessors of each publication in one node's log: the node's earlier publications and, with
 * `with_deliveries`, its earlier deliveries.  `pending` is a scratch set of ranks, empty before and after the call. */
static void source_add(Predecessors *before, const NodeLog *log, bool with_deliveries, uint64_t *pending)
{
    uint32_t end = log->count, source = before->first->len;
    while (end && log->entries[end - 1].kind != LOG_PUBLISHED)
        end--;
    if (!end)
        return;

    g_autoptr(GArray) words = g_array_new(FALSE, FALSE, sizeof(uint32_t)); /* those of `pending` that are not 0 */
    g_array_append_val(before->first, before->pieces->len);
    for (uint32_t i = 0; i < end; i++) {
        uint32_t kind = log->entries[i].kind, rank = log->entries[i].publication, word = rank / 64;
        if (kind == LOG_RESTARTED || (kind == LOG_DELIVERED && !with_deliveries))
            continue;

        if (kind == LOG_PUBLISHED) {
            for (guint w = 0; w < words->len; w++) {
                Piece piece = { pending[g_array_index(words, uint32_t, w)], g_array_index(words, uint32_t, w) };
                g_array_append_val(before->pieces, piece);
                pending[piece.word] = 0;
            }
            g_array_set_size(words, 0);
            before->of[rank] = (struct Before){ source, before->pieces->len };
        }

        if (!pending[word])
            g_array_append_val(words, word);
        if (i + 1 < end)
            bit_set(pending, rank);
    }
}

static Predecessors predecessors_new(const Walk *walk, bool with_deliveries)
{
    const History *history = walk->history;
    const World *world = history->world;
    Predecessors before = { world_array_new(world, Piece), world_own(world, g_array_new(TRUE, FALSE, sizeof(uint32_t))),
                            world_new(world, struct Before, history->count + 1), NULL };
    g_autofree uint64_t *pending = g_new0(uint64_t, walk->words);
    for (NodeId v = 0; v < world->nodes; v++)
        source_add(&before, &history->logs[v], with_deliveries, pending);
    before.reached = world_new(world, uint32_t, before.first->len + 1);
    return before;
}

/* Returns the rank of a predecessor that is missing; PUBLICATION_NONE if there is none. */
static inline uint32_t missing_before(Predecessors *before, uint32_t rank, const uint64_t *missing)
{
    const Piece *pieces = (const Piece *)(void *)before->pieces->data;
    struct Before own = before->of[rank];
    uint32_t at = before->reached[own.source];
    while (at < own.end && !(pieces[at].bits & missing[pieces[at].word]))
        at++;
    before->reached[own.source] = at;
    if (at >= own.end)
        return PUBLICATION_NONE;
    return pieces[at].word * 64 + (uint32_t)__builtin_ctzll(pieces[at].bits & missing[pieces[at].word]);
}

/* Returns the first entry of a log from `from` on that has this publication; NULL if there is none. */
static const LogEntry *entry_of(const NodeLog *log, uint32_t from, uint32_t rank)
{
    for (uint32_t i = from; i < log->count; i++)
        if (log->entries[i].kind != LOG_RESTARTED && log->entries[i].publication == rank)
            return &log->entries[i];
    return NULL;
}

/* Describes a violation: the node made the delivery at `position` in its log without the predecessor of rank
 * `missed`. */
static void order_describe(History *history, Guarantee guarantee, NodeId node, uint32_t position, uint32_t missed)
{
    const LogEntry *entry = &history->logs[node].entries[position];
    const PublicationState *publication = history->ranked[entry->publication];
    NodeId source = publication->public.source;
    const LogEntry *cause = entry_of(&history->logs[source], 0, missed);
    const LogEntry *later = entry_of(&history->logs[node], position, missed);
    g_autofree char *when = later ? g_strconcat("delivers at ", history_time(history, later->time), NULL) : NULL;

    violation_describe(history, guarantee, entry->time, node,
                       "At %s, node %lu delivers %s without %s, which it %s.  Node %lu had %s that one at %s, "
                       "before it published the other at %s.",
                       history_time(history, entry->time), history_node(history, node),
                       history_name(history, publication), history_name(history, history->ranked[missed]),
                       when ? when : "never delivers", history_node(history, source),
                       cause->kind == LOG_PUBLISHED ? "published" : "delivered", history_time(history, cause->time),
                       history_time(history, publication->public.published));
}

/* Resets the walk for a node, which at first misses all publications of its groups. */
static void missing_begin(Walk *walk, NodeId node)
{
    const History *history = walk->history;
    const World *world = history->world;
    memset(walk->missing, 0xff, walk->words * sizeof *walk->missing);
    walk->missing[walk->words - 1] = (1ull << history->count % 64) - 1;
    for (uint32_t rank = 0; world->group_count > 1 && rank < history->count; rank++) {
        const uint64_t *members = world->groups[history->ranked[rank]->public.group].is_member;
        if (members && !bit_get(members, node))
            bit_clear(walk->missing, rank);
    }

    for (Guarantee g = FIFO; g <= CAUSAL; g++)
        memcpy(walk->before[g].reached, walk->before[g].first->data, walk->before[g].first->len * sizeof(uint32_t));
}

static void check_order(Walk *walk, NodeId node)
{
    const NodeLog *log = &walk->history->logs[node];
    uint64_t counts[2] = { 0 };
    for (uint32_t i = 0, excused = 0; i < log->count; i++) {
        LogEntry entry = log->entries[i];
        if (entry.kind == LOG_RESTARTED) {
            while (excused < entry.publication)
                bit_clear(walk->missing, excused++);
            continue;
        }

        for (Guarantee g = FIFO; entry.kind == LOG_DELIVERED && g <= CAUSAL; g++) {
            uint32_t missed = missing_before(&walk->before[g], entry.publication, walk->missing);
            if (missed != PUBLICATION_NONE && !counts[g]++ && violation_is_first(walk->history, g, entry.time))
                order_describe(walk->history, g, node, i, missed);
        }
        bit_clear(walk->missing, entry.publication);
    }

    for (Guarantee g = FIFO; g <= CAUSAL; g++)
        violations_add(walk->history, g, node, counts[g]);
}

static void earliest_update(Earliest *earliest, SimTime time, NodeId node)
{
    if (!earliest->exists || time < earliest->time)
        *earliest = (Earliest){ time, node, true };
}

/* Notes what a node has delivered, and what it misses at the end. */
static void agreement_add(Walk *walk, NodeId node)
{
    const History *history = walk->history;
    const NodeLog *log = &history->logs[node];
    bool is_up = bit_get(history->world->up, node);

    /* A restart that keeps the state is not in the log. */
    uint32_t stayed_from = is_up ? rank_from(history, up_since(history->world, node, history->world->end)) : 0;
    for (uint32_t rank = 0; rank < stayed_from; rank++)
        bit_clear(walk->missing, rank);

    for (uint32_t i = 0; i < log->count; i++) {
        LogEntry entry = log->entries[i];
        if (entry.kind != LOG_DELIVERED)
            continue;
        if (is_up && entry.publication >= stayed_from)
            earliest_update(&walk->earliest[entry.publication][0], entry.time, node);
        earliest_update(&walk->earliest[entry.publication][1], entry.time, node);
    }

    for (uint32_t w = 0; is_up && w < walk->words; w++) {
        for (uint64_t first = walk->missing[w] & ~walk->missed[w]; first; first &= first - 1)
            walk->missed_by[w * 64 + (uint32_t)__builtin_ctzll(first)] = node;
        walk->missed[w] |= walk->missing[w];
        FOR_SETS_OF (in, history->world, node)
            walk->missed[(size_t)(1 + in->set) * walk->words + w] |= walk->missing[w];
    }
}

static void check_agreement(const Walk *walk, Guarantee guarantee)
{
    History *history = walk->history;
    for (uint32_t rank = 0; rank < history->count; rank++) {
        const Earliest *earliest = &walk->earliest[rank][guarantee == UNIFORM_AGREEMENT];
        if (!earliest->exists || !bit_get(walk->missed, rank))
            continue;
        for (uint32_t part = 0; part <= sets_count(history->world); part++)
            history->found[guarantee].counts[part] += bit_get(&walk->missed[(size_t)part * walk->words], rank);

        if (history->found[guarantee].text)
            continue;
        const Publication *publication = &history->ranked[rank]->public;
        const Earliest *stayed = &walk->earliest[rank][0], *told = stayed->exists ? stayed : earliest;
        violation_describe(
            history, guarantee, told->time, walk->missed_by[rank],
            "Node %lu stays up, and never delivers %s, which node %lu published at %s.  Node %lu delivers "
            "it at %s, and %s.",
            history_node(history, walk->missed_by[rank]), history_name(history, history->ranked[rank]),
            history_node(history, publication->source), history_time(history, publication->published),
            history_node(history, told->node), history_time(history, told->time),
            stayed->exists ? "stays up too" : "does not stay up");
    }
}

void check_missing(History *history)
{
    const World *world = history->world;
    Walk walk = { .history = history, .words = history->count / 64 + 1 };
    for (Guarantee g = FIFO; g <= CAUSAL; g++)
        walk.before[g] = predecessors_new(&walk, g == CAUSAL);
    walk.missing = world_new(world, uint64_t, walk.words);
    walk.missed = world_new(world, uint64_t, (size_t)walk.words * (1 + sets_count(world)));
    walk.missed_by = world_new(world, NodeId, (size_t)walk.words * 64);
    walk.earliest = world_big_new(world, history->count + 1, sizeof *walk.earliest);

    for (NodeId v = 0; v < world->nodes; v++) {
        missing_begin(&walk, v);
        check_order(&walk, v);
        agreement_add(&walk, v);
    }

    check_agreement(&walk, AGREEMENT);
    check_agreement(&walk, UNIFORM_AGREEMENT);
}
