/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/parts/site_neighbors.h"

#include "core/owner.h"
#include "protocol/built_in.h"
#include "protocol/parts/sample.h"
#include "protocol/parts/star.h"

typedef enum { OWN_SITE, OTHER_SITES, GROUPS } SiteGroup;

/* The neighbors of one node.  `sorted` has their indices, those of the own site first.  In a complete overlay it is
 * NULL, because all nodes share one list. */
typedef struct {
    const uint32_t *sorted;
    uint32_t count[GROUPS];
} Groups;

struct SiteIndex {
    const uint32_t *site_of; /* for each node */

    /* A graph. */
    uint32_t *sorted; /* like Graph.links */
    Groups *groups;   /* for each node */

    /* A complete overlay.  The rank of a node is its position among those that take part. */
    uint32_t *ranks;    /* sorted by site */
    uint32_t *first;    /* for each site, and one more: where it begins in `ranks` */
    uint32_t *position; /* for each node: where it is in `ranks` */
    uint32_t size;      /* of `ranks` */
    Owner *owner;       /* of the index and its arrays */
};

static SiteGroup group_of(const SiteIndex *index, NodeId node, NodeId neighbor)
{
    return index->site_of[node] == index->site_of[neighbor] ? OWN_SITE : OTHER_SITES;
}

/* ---- the index ---- */

static void graph_index(SiteIndex *index, const Topology *overlay)
{
    const Graph *graph = overlay->graph;
    index->sorted = owner_alloc(index->owner, uint32_t, (size_t)graph->first[graph->nodes] + 1);
    index->groups = owner_alloc(index->owner, Groups, graph->nodes);

    for (NodeId v = 0; v < graph->nodes; v++) {
        uint32_t first = graph->first[v];
        uint32_t next = first;
        index->groups[v].sorted = index->sorted + first;
        for (SiteGroup group = OWN_SITE; group < GROUPS; group++) {
            for (uint32_t link = first; link < graph->first[v + 1]; link++) {
                if (group_of(index, v, graph->links[link].to) != group || (overlay->against && overlay->against[link]))
                    continue;
                index->sorted[next++] = link - first;
                index->groups[v].count[group]++;
            }
        }
    }
}

/* A counting sort. */
static void complete_index(SiteIndex *index, const ProtocolScope *scope, const ScopeSites *sites)
{
    index->first = owner_alloc(index->owner, uint32_t, (size_t)sites->count + 1);
    for (NodeId v = 0; v < sites->nodes; v++)
        index->first[sites->site_of[v] + 1] += scope_takes_part(scope, v);
    for (uint32_t site = 0; site < sites->count; site++)
        index->first[site + 1] += index->first[site];

    g_autofree uint32_t *next = g_memdup2(index->first, sites->count * sizeof *next);
    index->ranks = owner_alloc(index->owner, uint32_t, sites->nodes);
    index->position = owner_alloc(index->owner, uint32_t, sites->nodes);
    for (NodeId v = 0; v < sites->nodes; v++) {
        if (!scope_takes_part(scope, v))
            continue;
        index->position[v] = next[sites->site_of[v]]++;
        index->ranks[index->position[v]] = index->size++;
    }
}

SiteIndex *site_index_new(const ProtocolScope *scope)
{
    ScopeSites sites = scope_sites(scope);
    if (!sites.count)
        return NULL;

    Owner *owner = owner_new();
    SiteIndex *index = owner_alloc(owner, SiteIndex, 1);
    index->owner = owner;
    index->site_of = sites.site_of;
    if (scope->overlay->graph)
        graph_index(index, scope->overlay);
    else if (!scope->overlay->live)
        complete_index(index, scope, &sites);
    return index;
}

void site_index_free(SiteIndex *index)
{
    if (index)
        owner_free(index->owner);
}

/* ---- the neighbors of a node ---- */

/* For a dynamic overlay, sets *memory to a list that the caller must free. */
static Groups groups_of(Node *self, const SiteIndex *index, uint32_t **memory)
{
    NodeId node = node_id(self);
    if (index->groups)
        return index->groups[node];

    if (index->ranks) {
        uint32_t site = index->site_of[node];
        uint32_t at_site = index->first[site + 1] - index->first[site];
        return (Groups){ .count = { at_site - 1, index->size - at_site } };
    }

    uint32_t degree = node_degree(self);
    uint32_t *sorted = *memory = g_new(uint32_t, degree + 1);
    Groups groups = { .sorted = sorted };
    for (uint32_t i = 0; i < degree; i++) {
        SiteGroup group = group_of(index, node, node_neighbor(self, i));
        uint32_t before = groups.count[group]++;
        sorted[group == OWN_SITE ? before : degree - 1 - before] = i;
    }
    return groups;
}

/* Returns the index among all neighbors of number `pick` of a group. */
static uint32_t neighbor_at(const SiteIndex *index, NodeId node, const Groups *groups, SiteGroup group, uint32_t pick)
{
    if (groups->sorted)
        return groups->sorted[group == OWN_SITE ? pick : groups->count[OWN_SITE] + pick];

    uint32_t own = index->position[node];
    uint32_t first = index->first[index->site_of[node]];
    uint32_t position;
    if (group == OWN_SITE)
        position = first + pick + (first + pick >= own);
    else
        position = pick < first ? pick : pick + groups->count[OWN_SITE] + 1;

    uint32_t rank = index->ranks[position];
    return rank - (rank > index->ranks[own]);
}

static SiteGroup opposite(SiteGroup group)
{
    return group == OWN_SITE ? OTHER_SITES : OWN_SITE;
}

/* True if a group has a neighbor left after `taken` contacts. */
static bool has_room(const SitePreference *preference, const Groups *groups, SiteGroup group, uint32_t taken)
{
    return groups->count[group] > (preference->distinct ? taken : 0);
}

uint32_t site_neighbors_draw(Node *self, const SitePreference *preference, uint32_t wanted, uint32_t *out)
{
    Random *random = node_random(self);
    g_autofree uint32_t *memory = NULL;
    Groups groups = groups_of(self, preference->index, &memory);

    uint32_t taken[GROUPS] = { 0, 0 };
    for (uint32_t contact = 0; contact < wanted; contact++) {
        SiteGroup group = random_unit(random) < preference->other_sites ? OTHER_SITES : OWN_SITE;
        if (!has_room(preference, &groups, group, taken[group]))
            group = opposite(group);
        if (!has_room(preference, &groups, group, taken[group]))
            break;
        taken[group]++;
    }

    uint32_t count = 0;
    for (SiteGroup group = OWN_SITE; group < GROUPS; group++) {
        sample_draw(random, groups.count[group], taken[group], preference->distinct, out + count);
        for (uint32_t i = 0; i < taken[group]; i++, count++)
            out[count] = neighbor_at(preference->index, node_id(self), &groups, group, out[count]);
    }
    return count;
}

bool site_neighbors_may_draw(Node *self, const SitePreference *preference, uint32_t wanted, NodeId neighbor)
{
    SiteGroup group = group_of(preference->index, node_id(self), neighbor);
    bool has_chance = group == OTHER_SITES ? preference->other_sites > 0 : preference->other_sites < 1;
    if (!wanted || has_chance)
        return wanted > 0;

    g_autofree uint32_t *memory = NULL;
    Groups groups = groups_of(self, preference->index, &memory);
    return !has_room(preference, &groups, opposite(group), wanted - 1);
}
