/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include <glib.h>

#include "overlay/nice/nice_cluster.h"

void nice_cluster_clear(NiceCluster *cluster)
{
    g_free(cluster->members);
    *cluster = (NiceCluster){ 0 };
}

uint32_t nice_cluster_find(const NiceCluster *cluster, NodeId node)
{
    return node_find(cluster->members, cluster->count, node);
}

bool nice_cluster_has(const NiceCluster *cluster, NodeId node)
{
    return nice_cluster_find(cluster, node) < cluster->count;
}

static uint8_t hash_of(NodeId node) { return (uint8_t)(node * 0x9e3779b1u >> 24); }

/* Finds the nodes in a hash table of the members.  After a hash collision, searches the list of members instead. */
void nice_cluster_locate(const NiceCluster *cluster, const NiceEntry *entries, uint32_t count, uint8_t *indices)
{
    uint8_t table[256];
    const NodeId *members = cluster->members;
    const uint32_t absent = cluster->count;
    memset(table, (int)absent, sizeof table);
    for (uint32_t i = 0; i < absent; i++) table[hash_of(members[i])] = (uint8_t)i;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t at = table[hash_of(entries[i].node)];
        bool collides = members[MIN(at, absent - 1)] != entries[i].node && at != absent;
        indices[i] = (uint8_t)(G_UNLIKELY(collides) ? node_find(members, absent, entries[i].node) : at);
    }
}

/* Gives a cluster space for `capacity` members. */
static void resize(NiceCluster *cluster, uint32_t capacity)
{
    const NiceCluster old = *cluster;
    cluster->capacity = capacity;
    cluster->members = g_malloc(capacity * (sizeof(NodeId) + sizeof(NiceHeard) + capacity * sizeof(uint32_t)));
    for (uint32_t i = 0; i < old.count; i++) {
        cluster->members[i] = old.members[i];
        nice_cluster_heard(cluster)[i] = nice_cluster_heard(&old)[i];
        memcpy(nice_cluster_row(cluster, i), nice_cluster_row(&old, i), old.count * sizeof(uint32_t));
    }
    g_free(old.members);
}

static void contents_forget(NiceCluster *cluster)
{
    for (uint32_t i = 0; i < cluster->count; i++) nice_cluster_heard(cluster)[i].content = 0;
}

bool nice_cluster_add(NiceCluster *cluster, NodeId node, SimTime now)
{
    if (cluster->count == NICE_MOST) return false;
    if (cluster->count == cluster->capacity) resize(cluster, cluster->capacity + 8);
    uint32_t new = cluster->count++;
    cluster->members[new] = node;
    nice_cluster_heard(cluster)[new].time = now;
    contents_forget(cluster);
    for (uint32_t i = 0; i < cluster->count; i++)
        nice_cluster_row(cluster, i)[new] = nice_cluster_row(cluster, new)[i] = NICE_UNKNOWN;
    return true;
}

bool nice_cluster_remove(NiceCluster *cluster, NodeId node)
{
    uint32_t at = nice_cluster_find(cluster, node);
    if (at == cluster->count) return false;
    uint32_t last = --cluster->count;
    cluster->members[at] = cluster->members[last];
    nice_cluster_heard(cluster)[at] = nice_cluster_heard(cluster)[last];
    contents_forget(cluster);
    memmove(nice_cluster_row(cluster, at), nice_cluster_row(cluster, last), (last + 1) * sizeof(uint32_t));
    for (uint32_t i = 0; i < last; i++) nice_cluster_row(cluster, i)[at] = nice_cluster_row(cluster, i)[last];
    return true;
}

NiceCluster nice_cluster_part(const NiceCluster *cluster, const bool part[NICE_MOST], bool side)
{
    NiceCluster made = { 0 };
    uint32_t indices[NICE_MOST];
    for (uint32_t i = 0; i < cluster->count; i++) {
        if (part[i] != side) continue;
        indices[made.count] = i;
        nice_cluster_add(&made, cluster->members[i], nice_cluster_heard(cluster)[i].time);
    }
    for (uint32_t i = 0; i < made.count; i++)
        for (uint32_t j = 0; j < made.count; j++)
            nice_cluster_row(&made, i)[j] = nice_cluster_row(cluster, indices[i])[indices[j]];
    return made;
}

void nice_cluster_report(NiceCluster *cluster, uint32_t from, const NiceEntry *entries, uint32_t count)
{
    uint8_t indices[NICE_MOST];
    uint32_t *row = nice_cluster_row(cluster, from), members = cluster->count, unused;
    nice_cluster_locate(cluster, entries, count, indices);
    for (uint32_t i = 0; i < count; i++) {
        bool valid = (indices[i] < members) & (entries[i].us != NICE_UNKNOWN);
        uint32_t *const targets[] = { &unused, &row[indices[i]] };      /* invalid entries are written to `unused` */
        *targets[valid] = entries[i].us;
    }
}

uint32_t nice_cluster_distance(const NiceCluster *cluster, uint32_t i, uint32_t j)
{
    if (i == j) return 0;
    uint32_t there = nice_cluster_row(cluster, i)[j];
    return there != NICE_UNKNOWN ? there : nice_cluster_row(cluster, j)[i];
}

/* Returns the distance from member i to the most distant member other than `except`. */
static uint32_t radius_without(const NiceCluster *cluster, uint32_t i, uint32_t except)
{
    uint32_t radius = 0;
    for (uint32_t j = 0; j < cluster->count; j++)
        if (j != except) radius = MAX(radius, nice_cluster_distance(cluster, i, j));
    return radius;
}

uint32_t nice_cluster_radius(const NiceCluster *cluster, uint32_t i) { return radius_without(cluster, i, i); }

uint32_t nice_cluster_centre(const NiceCluster *cluster, uint32_t except, Ties ties)
{
    uint32_t best = cluster->count, best_radius = 0;
    for (uint32_t i = 0; i < cluster->count; i++) {
        if (i == except) continue;
        uint32_t radius = radius_without(cluster, i, except);
        bool lower = best == cluster->count || radius < best_radius ||
                     (radius == best_radius && ties_before(ties, cluster->members[i], cluster->members[best]));
        if (lower) best = i, best_radius = radius;
    }
    return best;
}

/* State of the search for the best split of a cluster into two halves. */
typedef struct {
    uint32_t count, least;      /* number of all members, and minimum size of a half */
    uint32_t distances[NICE_MOST][NICE_MOST];
    uint32_t radius;            /* larger radius of the two halves in the best split so far; NICE_UNKNOWN: none yet */
    bool away[NICE_MOST];
} Halving;

static void fill(Halving *halving, const NiceCluster *cluster, uint32_t hub)
{
    for (uint32_t i = 0; i < cluster->count; i++)
        for (uint32_t j = 0; j < cluster->count; j++) {
            uint32_t known = nice_cluster_distance(cluster, i, j);
            uint32_t a = nice_cluster_distance(cluster, i, hub), b = nice_cluster_distance(cluster, hub, j);
            if (known == NICE_UNKNOWN && a < NICE_UNKNOWN / 4 && b < NICE_UNKNOWN / 4) known = a + b;
            halving->distances[i][j] = MIN(known, NICE_UNKNOWN / 2);
        }
}

/* A member that fits into both halves.  `pull` is its distance to centre a minus its distance to centre b. */
typedef struct { int64_t pull; uint32_t index; } Pull;

/* Tests whether the cluster can be split into two halves with the centres `a` and `b` and at most this radius.  Sets
 * *only_a and *only_b to the numbers of members that fit only into the half of `a`, or only into that of `b`. */
static bool fits(const Halving *halving, uint32_t a, uint32_t b, uint32_t radius, uint32_t *only_a, uint32_t *only_b)
{
    *only_a = *only_b = 0;
    for (uint32_t v = 0; v < halving->count; v++) {
        bool near_a = v != b && halving->distances[a][v] <= radius,
             near_b = v != a && halving->distances[b][v] <= radius;
        if (!near_a && !near_b) return false;
        *only_a += !near_b;
        *only_b += !near_a;
    }
    return *only_a <= halving->count - halving->least && *only_b <= halving->count - halving->least;
}

/* Assigns each member to the nearer one of the centres `a` and `b`.  If a half would be too small, it also gets members
 * of the other half, but only those within `radius` of its centre. */
static void share_out(Halving *halving, uint32_t a, uint32_t b, uint32_t radius)
{
    Pull pulls[NICE_MOST];              /* in ascending order of `pull` */
    uint32_t only_a, only_b, count = 0, nearer = 0;
    fits(halving, a, b, radius, &only_a, &only_b);
    for (uint32_t v = 0; v < halving->count; v++) {
        bool near_a = v != b && halving->distances[a][v] <= radius,
             near_b = v != a && halving->distances[b][v] <= radius;
        halving->away[v] = !near_a;
        if (!near_a || !near_b) continue;
        Pull new = { (int64_t)halving->distances[a][v] - halving->distances[b][v], v };
        uint32_t at = count++;
        for (; at && pulls[at - 1].pull > new.pull; at--) pulls[at] = pulls[at - 1];
        pulls[at] = new;
        nearer += halving->distances[a][v] <= halving->distances[b][v];
    }
    uint32_t fewest = halving->least > only_a ? halving->least - only_a : 0;
    uint32_t most = halving->count - halving->least - only_a;
    nearer = CLAMP(nearer, fewest, MIN(most, count));
    for (uint32_t i = 0; i < count; i++) halving->away[pulls[i].index] = i >= nearer;
}

/* Tries the members a and b as centres of the two halves.  Stores these halves if they are the best so far. */
static void try_centres(Halving *halving, uint32_t a, uint32_t b)
{
    uint32_t best = halving->radius, only_a, only_b;
    if (!fits(halving, a, b, best - 1, &only_a, &only_b)) return;       /* no smaller radius is possible */
    for (uint32_t v = 0; v < halving->count; v++) {
        uint32_t tried[] = { halving->distances[a][v], halving->distances[b][v] };
        for (int i = 0; i < 2; i++)
            if (tried[i] < best && fits(halving, a, b, tried[i], &only_a, &only_b)) best = tried[i];
    }
    if (best == halving->radius) return;
    halving->radius = best;
    share_out(halving, a, b, best);
}

void nice_cluster_split(const NiceCluster *cluster, uint32_t hub, uint32_t least, bool away[NICE_MOST])
{
    g_assert(2 * least <= cluster->count && cluster->count <= NICE_MOST);
    Halving halving = { .count = cluster->count, .least = least, .radius = NICE_UNKNOWN };
    fill(&halving, cluster, hub);
    for (uint32_t a = 0; a < cluster->count; a++)
        for (uint32_t b = a + 1; b < cluster->count; b++) try_centres(&halving, a, b);
    for (uint32_t v = 0; v < cluster->count; v++) away[v] = halving.away[v] != halving.away[hub];
}
