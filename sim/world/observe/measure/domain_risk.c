/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/compare.h"
#include "world/observe/measure/risk_parts.h"

#include <math.h>

#include "world/availability.h"
#include "world/changes.h"
#include "world/observe/forest.h"
#include "world/observe/measure/planned_damage.h"

/* One search follows so many failures at once, each in one bit of a word.  The last bit stands for no failure. */
enum { SEARCHED_DOMAINS = 63 };
#define WITHOUT_FAILURE (1ull << SEARCHED_DOMAINS)

/* The nodes of a domain that the section can hit. */
typedef struct {
    uint32_t domain;
    uint32_t size;
    uint32_t dependents; /* the other nodes that got their first copy through one of them */
} DomainWeight;

static bool can_hit(const FailureRecord *record, NodeId node)
{
    return !record->candidates || bit_get(record->candidates, node);
}

/* Returns a DomainWeight for each domain.  Free the array. */
static DomainWeight *weigh_domains(const World *world, const FailureRecord *record, const NodeId *senders,
                                   const uint32_t *below)
{
    const Domains *domains = record->domains;
    DomainWeight *weights = g_new0(DomainWeight, domains->count + 1);
    for (uint32_t d = 0; d < domains->count; d++)
        weights[d].domain = d;
    for (NodeId v = 0; v < world->nodes; v++)
        weights[domains->of_node[v]].size += can_hit(record, v);

    /* A subtree is a range of this order.  A node within a range that its domain has counted is no dependent. */
    g_autoptr(GArray) order = depth_first_order(senders, below, world->nodes);
    g_autofree uint32_t *counted_until = g_new0(uint32_t, domains->count + 1);
    for (guint i = 0; i < order->len; i++) {
        NodeId v = g_array_index(order, NodeId, i);
        uint32_t d = domains->of_node[v];
        if (!senders[v] || !can_hit(record, v))
            continue;

        if (i < counted_until[d]) {
            weights[d].dependents--;
        } else {
            weights[d].dependents += below[v];
            counted_until[d] = i + below[v] + 1;
        }
    }
    return weights;
}

static int by_falling_weight(const void *a, const void *b)
{
    const DomainWeight *x = a, *y = b;
    return COMPARE(y->size + y->dependents, x->size + x->dependents) ?: COMPARE(x->domain, y->domain);
}

/* Returns for each node the failures in which it has a path from the source.  `hits` has for each domain the bit of its
 * failure, or 0.  Free the array. */
static uint64_t *search_paths(const World *world, const FailureRecord *record, NodeId source, const uint64_t *hits)
{
    const Graph *graph = world->graph;
    PlannedDamage others = planned_damage(world, record);
    uint64_t *reached = g_new0(uint64_t, world->nodes);
    g_autofree bool *is_queued = g_new0(bool, world->nodes);
    g_autofree NodeId *queue = g_new(NodeId, world->nodes);

    reached[source] = UINT64_MAX;
    queue[0] = source;
    for (uint64_t head = 0, tail = 1; head < tail; head++) {
        NodeId v = queue[head % world->nodes];
        is_queued[v] = false;
        if (v != source && bit_get(others.stopping, v))
            continue;

        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            NodeId to = graph->links[i].to;
            uint64_t found =
                reached[v] & ~reached[to] & ~(can_hit(record, to) ? hits[record->domains->of_node[to]] : 0);
            if (!found || bit_get(others.cut, i) || bit_get(others.down, to))
                continue;

            reached[to] |= found;
            if (!is_queued[to])
                queue[tail++ % world->nodes] = to;
            is_queued[to] = true;
        }
    }
    return reached;
}

/* Returns the most nodes that lose all paths from the source with one domain.  Only those that got their first copy
 * through it can, so the search takes the domains of the largest weight. */
static double largest_cut(const World *world, const FailureRecord *record, NodeId source, const DomainWeight *sorted)
{
    g_autofree uint64_t *hits = g_new0(uint64_t, record->domains->count);
    uint32_t searched = MIN(record->domains->count, SEARCHED_DOMAINS);
    for (uint32_t i = 0; i < searched; i++)
        hits[sorted[i].domain] = 1ull << i;

    g_autofree uint64_t *reached = search_paths(world, record, source, hits);
    uint32_t lost[SEARCHED_DOMAINS] = { 0 };
    uint32_t largest = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        for (uint64_t bits = reached[v] & WITHOUT_FAILURE ? ~reached[v] : 0; bits; bits &= bits - 1) {
            int failure = __builtin_ctzll(bits);
            lost[failure]++;
            largest = MAX(largest, lost[failure]);
        }
    }
    return largest;
}

double domain_risk_behind(const World *world, const FailureRecord *record, FirstCopies copies)
{
    g_autofree DomainWeight *weights = weigh_domains(world, record, copies.senders, copies.below);
    double size = 0;
    for (uint32_t d = 0; d < record->domains->count; d++)
        size = fmax(size, weights[d].size);
    if (size < 2)
        return NAN;

    qsort(weights, record->domains->count, sizeof *weights, by_falling_weight);
    if (!copies.has_spare_paths)
        return weights[0].size + weights[0].dependents - 1;
    return fmax(size, world->graph ? largest_cut(world, record, copies.source, weights) : 0) - 1;
}

/* Returns 1 if the domain of the node was not marked yet, else 0. */
static uint32_t mark_domain(const FailureRecord *record, NodeId node, bool *is_marked)
{
    uint32_t domain = record->domains->of_node[node];
    bool was_marked = is_marked[domain];
    is_marked[domain] = true;
    return !was_marked;
}

static uint32_t count_offered(const World *world, const FailureRecord *record)
{
    g_autofree bool *is_marked = g_new0(bool, record->domains->count);
    uint32_t count = 0;
    for (NodeId v = 0; v < world->nodes; v++)
        if (can_hit(record, v))
            count += mark_domain(record, v, is_marked);
    return count;
}

/* Counts the domains that went down by `until`; if the failure recurs, only those that are down then. */
static uint32_t count_down(const World *world, const FailureRecord *record, SimTime until)
{
    g_autofree bool *is_marked = g_new0(bool, record->domains->count);
    uint32_t count = 0;
    for (guint i = 0; i < changes_count(world->changes); i++) {
        const Change *change = change_at(world->changes, i);
        bool is_own = change->type == CHANGE_NODE && record_of_change(world, change) == record;
        if (is_own && (record->recurs ? !up_at(world, change->node, until) : !change->up && change->time <= until))
            count += mark_domain(record, change->node, is_marked);
    }
    return count;
}

double domain_risk_of_isolation(const World *world, const FailureRecord *record, NodeId node, SimTime until)
{
    const Graph *graph = world->graph;
    if (!graph || !graph_degree(graph, node))
        return 0;

    g_autofree bool *is_marked = g_new0(bool, record->domains->count);
    PlannedDamage others = planned_damage(world, record);
    uint32_t needed = 0;
    for (uint32_t i = graph->first[node]; i < graph->first[node + 1]; i++) {
        NodeId to = graph->links[i].to;
        if (bit_get(others.stopping, to) || (bit_get(others.down, to) && !up_at(world, to, until)))
            continue;
        if (!can_hit(record, to))
            return 0;
        needed += mark_domain(record, to, is_marked);
    }

    uint32_t offered = count_offered(world, record);
    uint32_t down = count_down(world, record, until);
    if (!needed || needed > down)
        return 0;

    double chance = 1;
    for (uint32_t i = 0; i < needed; i++)
        chance *= (double)(down - i) / (offered - i);
    return chance;
}

void domain_risk_pool(const World *world, const FailureRecord *record, const NodeId *senders, uint32_t *below)
{
    g_autofree DomainWeight *weights = weigh_domains(world, record, senders, below);
    for (NodeId v = 0; v < world->nodes; v++) {
        if (!senders[v] || !can_hit(record, v))
            continue;

        DomainWeight *weight = &weights[record->domains->of_node[v]];
        below[v] = weight->dependents;
        weight->dependents = 0;
    }
}
