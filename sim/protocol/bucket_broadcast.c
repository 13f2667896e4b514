/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Broadcast over the buckets of a structured overlay: each node covers one part of the
 * identifier space.
 *
 * A node receives a publication with a height h.  It is responsible for all identifiers that
 * differ from its own only in the last h bits.  These identifiers form one bucket for each
 * position of the first different bit.  In each bucket, the node sends the publication to
 * `redundancy` random neighbors, with this position as the new height.  The source starts
 * with height 64.  If every non-empty bucket has a neighbor and no message is lost, each
 * node receives the publication once.
 *
 * Without redundancy, one lost message cuts off a whole part of the nodes.  A node forwards only its
 * first copy.  If it also forwarded later copies with a greater height, the number of messages
 * would double, but deliveries would increase by at most 1 % (measured).
 *
 * The protocol was designed for Kademlia, which has these buckets.  Pastry has most of these
 * buckets, Chord only a few.
 *
 * Source: Z. Czirkos, G. Hosszu, "Solution for the broadcasting in the Kademlia peer-to-peer
 * overlay", Computer Networks 57(8), 2013; A. D. Peris, J. M. Hernandez, E. Huedo,
 * "Evaluation of the broadcast operation in Kademlia", HPCC 2012.
 */
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "protocol/built_in.h"
#include "protocol/note.h"

enum { BITS = 64, REDUNDANCY_MOST = 8 };

typedef struct { uint32_t redundancy; } Config;

static const Param params[] = {
    { "redundancy", PARAM_COUNT, FIELD(redundancy), "1", 1, REDUNDANCY_MOST,
      "neighbors in each bucket to which a publication is sent", NULL },
    PARAM_END
};

typedef struct {
    uint32_t picks[REDUNDANCY_MOST];    /* up to `redundancy` random neighbors in the bucket */
    uint32_t count;                     /* number of all neighbors in the bucket */
} Bucket;

static void pick(Node *self, Bucket *bucket, uint32_t redundancy, uint32_t neighbor)
{
    uint32_t at = bucket->count++;
    if (at >= redundancy) at = (uint32_t)random_below(node_random(self), bucket->count);
    if (at < redundancy) bucket->picks[at] = neighbor;
}

/* Sends a publication to random neighbors in each of the buckets 0 to `height` - 1. */
static void pass_on(Node *self, const Message *publication, uint32_t height)
{
    const Config *config = node_config(self);
    Bucket buckets[BITS] = { 0 };
    uint64_t me = node_key(self, node_id(self));
    Message message = *publication;
    for (uint32_t i = 0; i < node_degree(self); i++) {
        uint64_t distance = node_key(self, node_neighbor(self, i)) ^ me;
        uint32_t bucket = distance ? BITS - 1 - (uint32_t)__builtin_clzll(distance) : BITS;
        if (bucket < height) pick(self, &buckets[bucket], config->redundancy, i);
    }
    for (uint32_t b = height; b-- > 0; ) {
        message.word = b;
        for (uint32_t p = 0; p < MIN(buckets[b].count, config->redundancy); p++)
            node_send_neighbor(self, buckets[b].picks[p], &message);
    }
}

static void publish(Node *self, const Message *publication)
{
    bool *has_published = node_state(self);
    if (!*has_published && node_scenario_meets(self, "overlay.kind = chord"))
        node_note(self, "buckets", "the fingers of chord leave many buckets empty, so bucket-broadcast can miss nodes "
                  "without any failure.  Use kademlia or pastry in [overlay].");
    *has_published = true;

    pass_on(self, publication, BITS);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message)) pass_on(self, message, (uint32_t)message->word);
}

/* Estimates the number of messages per node and publication.  The formula agrees with measurements for a redundancy of
 * 1 to 3. */
static double copies(const void *config, const RunSize *run) { return 2.0 * ((const Config *)config)->redundancy - 1; }

const Protocol protocol_bucket_broadcast = {
    .variant = {
        .name = "bucket-broadcast",
        .summary = "broadcast over Kademlia buckets: each node covers one part of the identifier space",
        .source = "Z. Czirkos, G. Hosszu, Computer Networks 57(8), 2013",
        .omits = "failure detection by the sender, which then tries another neighbor",
        .note = "it needs a neighbor in each bucket that has a node; chord does not provide this",
        .params = params, .config_size = sizeof(Config),
    },
    .state_size = sizeof(bool), .once = true, .routed = true, .copies = copies,
    .publish = publish, .receive = receive,
};

KIND_PHRASE(protocol_bucket_broadcast,
    "a node forwards into each bucket, and the receiver covers that range of identifiers")

KEY_PHRASES(params, { "redundancy", "copies per bucket: {redundancy}", NULL })

MESSAGE_KINDS(protocol_bucket_broadcast, { 0, "publication" })
