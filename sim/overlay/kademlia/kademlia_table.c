/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "overlay/kademlia/kademlia_table.h"

#include "core/memory.h"

uint32_t kademlia_bucket(const Node *self, uint64_t key)
{
    uint64_t distance = key ^ identifiers_own(self);
    return distance ? KADEMLIA_BITS - 1 - (uint32_t)__builtin_clzll(distance) : KADEMLIA_BITS;
}

/* Returns bucket number i, or NULL if neither this bucket nor a lower one ever had a contact. */
static Bucket *bucket_at(const KademliaTable *table, uint32_t i)
{
    if (i < table->lowest || i >= KADEMLIA_BITS) return NULL;
    return (Bucket *)(table->buckets + (size_t)(KADEMLIA_BITS - 1 - i) * table->bucket_size);
}

/* Returns bucket number i, and allocates it if necessary. */
static Bucket *bucket_make(KademliaTable *table, uint32_t i)
{
    if (i < table->lowest) {
        size_t had = (size_t)(KADEMLIA_BITS - table->lowest) * table->bucket_size;
        size_t size = (size_t)(KADEMLIA_BITS - i) * table->bucket_size;
        table->buckets = g_realloc(table->buckets, size);
        memset(table->buckets + had, 0, size - had);
        table->lowest = i;
    }
    return bucket_at(table, i);
}

static bool is_silent(const Contact *contact) { return contact->failures == KADEMLIA_SILENT; }

static void append(Node *self, Bucket *bucket, NodeId node)
{
    bucket->list[bucket->count++] = (Contact){ .node = node };
    overlay_neighbor_add(self, node);
}

static void take_out(Node *self, Bucket *bucket, uint32_t at)
{
    NodeId node = bucket->list[at].node;
    list_remove(bucket->list, bucket->count, at);
    overlay_neighbor_remove(self, node);
}

static void spare_remove(Bucket *bucket, NodeId node)
{
    uint32_t at = node_find(bucket->spares, bucket->spare_count, node);
    if (at < bucket->spare_count) list_remove(bucket->spares, bucket->spare_count, at);
}

void kademlia_seen(Node *self, NodeId node)
{
    const KademliaConfig *config = overlay_config(self);
    if (node == node_id(self)) return;
    Bucket *bucket = bucket_make(overlay_state(self), kademlia_bucket(self, identifiers_of(self, node)));
    uint32_t at = list_find(bucket->list, bucket->count, node, node);
    if (at < bucket->count) {
        bool was_silent = is_silent(&bucket->list[at]);
        list_remove(bucket->list, bucket->count, at);
        bucket->list[bucket->count++] = (Contact){ .node = node };
        if (was_silent) overlay_neighbor_add(self, node);
        return;
    }
    uint32_t silent = list_find(bucket->list, bucket->count, failures, KADEMLIA_SILENT);
    if (bucket->count == config->k && silent < bucket->count) take_out(self, bucket, silent);
    spare_remove(bucket, node);
    if (bucket->count < config->k) {
        append(self, bucket, node);
        return;
    }
    if (bucket->spare_count == KADEMLIA_SPARES) list_remove(bucket->spares, bucket->spare_count, 0);
    bucket->spares[bucket->spare_count++] = node;
}

void kademlia_failed(Node *self, NodeId node, bool gone)
{
    const KademliaConfig *config = overlay_config(self);
    Bucket *bucket = bucket_at(overlay_state(self), kademlia_bucket(self, identifiers_of(self, node)));
    if (!bucket) return;
    spare_remove(bucket, node);
    uint32_t at = list_find(bucket->list, bucket->count, node, node);
    Contact *contact = &bucket->list[at];
    if (at == bucket->count || is_silent(contact)) return;
    if (!gone && ++contact->failures < config->failures) return;
    if (bucket->spare_count || gone) take_out(self, bucket, at);
    else contact->failures = KADEMLIA_SILENT, overlay_neighbor_remove(self, node);
    if (bucket->spare_count) append(self, bucket, bucket->spares[--bucket->spare_count]);
}

NodeId kademlia_silent(Node *self, uint32_t i)
{
    const Bucket *bucket = bucket_at(overlay_state(self), i);
    NodeId silent[KADEMLIA_MOST];
    uint32_t count = 0;
    for (uint32_t c = 0; bucket && c < bucket->count; c++)
        if (is_silent(&bucket->list[c]))
            silent[count++] = bucket->list[c].node;

    return count ? silent[random_below(overlay_random(self), count)] : NODE_NONE;
}

/* Returns the contact in a bucket that is closest to the key.  Ignores contacts that do not answer.
 * Returns NODE_NONE if no contact remains. */
static NodeId nearest_of(Node *self, const Bucket *bucket, uint64_t key)
{
    NodeId best = NODE_NONE;
    uint64_t least = UINT64_MAX;
    for (uint32_t i = 0; i < bucket->count; i++) {
        uint64_t distance = identifiers_of(self, bucket->list[i].node) ^ key;
        if (!is_silent(&bucket->list[i]) && distance < least) best = bucket->list[i].node, least = distance;
    }
    return best;
}

/* Chooses the next hop from the highest bucket whose nodes are closer to the key than this node.  The nodes in
 * bucket i are closer if bit i of the distance is set. */
NodeId kademlia_route(Node *self, uint64_t key)
{
    const KademliaTable *table = overlay_state(self);
    uint64_t distance = key ^ identifiers_own(self);
    if (!table->joined && table->contact != NODE_NONE) return table->contact;
    for (uint32_t i = KADEMLIA_BITS; i-- > table->lowest; ) {
        NodeId next = distance >> i & 1 ? nearest_of(self, bucket_at(table, i), key) : NODE_NONE;
        if (next != NODE_NONE) return next;
    }
    return node_id(self);
}

typedef struct { uint64_t distance; NodeId node; } Near;

/* Adds the contacts in a bucket to `near`, closest first.  These contacts must be further from the
 * key than all nodes that are already in `near`. */
static void collect(Node *self, uint32_t i, uint64_t key, Near *near, uint32_t *count)
{
    const Bucket *bucket = bucket_at(overlay_state(self), i);
    Near found[KADEMLIA_MOST];
    uint32_t found_count = 0;
    for (uint32_t c = 0; c < bucket->count; c++) {
        NodeId node = bucket->list[c].node;
        if (!is_silent(&bucket->list[c])) found[found_count++] = (Near){ identifiers_of(self, node) ^ key, node };
    }

    /* Sorts by counting the closer contacts, which needs no branch.  No two have the same identifier. */
    for (uint32_t c = 0; c < found_count; c++) {
        uint32_t closer = 0;
        for (uint32_t other = 0; other < found_count; other++) closer += found[other].distance < found[c].distance;
        near[*count + closer] = found[c];
    }
    *count += found_count;
}

/* First searches the buckets whose nodes are closer to the key than this node, then the other buckets. */
uint32_t kademlia_nearest(Node *self, uint64_t key, NodeId *list, uint32_t capacity)
{
    const KademliaTable *table = overlay_state(self);
    Near near[2 * KADEMLIA_MOST];
    uint32_t count = 0;
    uint64_t distance = key ^ identifiers_own(self);
    for (uint32_t i = KADEMLIA_BITS; i-- > table->lowest && count < capacity; )
        if (distance >> i & 1) collect(self, i, key, near, &count);
    for (uint32_t i = table->lowest; i < KADEMLIA_BITS && count < capacity; i++)
        if (!(distance >> i & 1)) collect(self, i, key, near, &count);
    count = MIN(count, capacity);
    for (uint32_t i = 0; i < count; i++) list[i] = near[i].node;
    return count;
}

/* Fills each bucket with random nodes.  In step i, the nodes ring[low .. high-1] agree with this node in all identifier
 * bits above bit i.  Those that differ in bit i belong to bucket i. */
void kademlia_ready(Node *self)
{
    const KademliaConfig *config = overlay_config(self);
    const Identifiers *identifiers = overlay_shared(self);
    KademliaTable *table = overlay_state(self);
    NodeId known[KADEMLIA_BITS * KADEMLIA_MOST];
    uint64_t me = identifiers_own(self);
    uint32_t low = 0, high = identifiers->count, known_count = 0, picks[KADEMLIA_MOST];
    table->joined = true;
    for (uint32_t i = KADEMLIA_BITS; i-- > 0 && high - low > 1; ) {
        uint32_t middle = identifiers_find(identifiers, low, high, (me >> i | 1) << i), first = low, last = high;
        if (me >> i & 1) last = low = middle;
        else first = high = middle;
        uint32_t count = MIN(last - first, config->k);
        if (!count) continue;
        random_sample(overlay_random(self), last - first, count, picks);
        Bucket *bucket = bucket_make(table, i);
        for (uint32_t c = 0; c < count; c++) {
            NodeId node = identifiers->ring[first + picks[c]];
            bucket->list[bucket->count++] = (Contact){ .node = node };
            known[known_count++] = node;
        }
    }
    overlay_neighbors_begin(self, known, known_count);
}
