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

enum { BITS = 64, REDUNDANCY_MOST = 8, NEAR_MOST = 24 };

typedef struct { uint32_t redundancy; } Config;

static const Param params[] = {
    { "redundancy", PARAM_COUNT, FIELD(redundancy), "1", 1, REDUNDANCY_MOST,
      "neighbors in each bucket to which a publication is sent", NULL },
    PARAM_END
};

KEY_FACTS(params, { "redundancy", KEY_REDUNDANCY, NULL })

/* Most nodes get a low height, which only a few of their neighbors are below.  So a node remembers these neighbors, in
 * their order, for the greatest height at which they have fitted. */
typedef struct {
    bool has_published;
    uint8_t height;                     /* the list has all neighbors in lower buckets */
    uint8_t count;
    uint8_t buckets[NEAR_MOST];
    uint32_t neighbors[NEAR_MOST];
} State;

typedef struct {
    uint32_t picks[REDUNDANCY_MOST];    /* up to `redundancy` random neighbors in the bucket */
    uint32_t count;                     /* number of all neighbors in the bucket */
} Bucket;

typedef struct {
    uint32_t redundancy;
    uint64_t used;                      /* one bit per bucket; the other buckets are not initialized */
    Bucket buckets[BITS];
} Choice;

static void pick(Node *self, Choice *choice, uint32_t number, uint32_t neighbor)
{
    Bucket *bucket = &choice->buckets[number];
    if (!(choice->used >> number & 1)) bucket->count = 0;
    choice->used |= UINT64_C(1) << number;

    uint32_t at = bucket->count++;
    if (at >= choice->redundancy) at = (uint32_t)random_below(node_random(self), bucket->count);
    if (at < choice->redundancy) bucket->picks[at] = neighbor;
}

static void pick_among_near(Node *self, Choice *choice, uint32_t height)
{
    const State *state = node_state(self);
    for (uint32_t i = 0; i < state->count; i++)
        if (state->buckets[i] < height) pick(self, choice, state->buckets[i], state->neighbors[i]);
}

/* Also remembers the neighbors below this height, if they fit. */
static void pick_among_all(Node *self, Choice *choice, uint32_t height)
{
    State *state = node_state(self);
    State near = { .has_published = state->has_published, .height = (uint8_t)height };
    uint64_t me = node_key(self, node_id(self));
    uint32_t count = 0;
    for (uint32_t i = 0, degree = node_degree(self); i < degree; i++) {
        uint64_t distance = node_key(self, node_neighbor(self, i)) ^ me;
        uint32_t bucket = distance ? BITS - 1 - (uint32_t)__builtin_clzll(distance) : BITS;
        if (bucket >= height) continue;

        pick(self, choice, bucket, i);
        if (count < NEAR_MOST) {
            near.buckets[count] = (uint8_t)bucket;
            near.neighbors[count] = i;
        }
        count++;
    }

    near.count = (uint8_t)count;
    if (count <= NEAR_MOST) *state = near;
}

/* Sends a publication to random neighbors in each of the buckets 0 to `height` - 1. */
static void pass_on(Node *self, const Message *publication, uint32_t height)
{
    const Config *config = node_config(self);
    const State *state = node_state(self);
    Choice choice;
    choice.redundancy = config->redundancy;
    choice.used = 0;
    if (height <= state->height) pick_among_near(self, &choice, height);
    else pick_among_all(self, &choice, height);

    Message message = *publication;
    while (choice.used) {
        message.word = BITS - 1 - (uint32_t)__builtin_clzll(choice.used);
        choice.used ^= UINT64_C(1) << message.word;

        const Bucket *bucket = &choice.buckets[message.word];
        for (uint32_t p = 0; p < MIN(bucket->count, config->redundancy); p++)
            node_send_neighbor(self, bucket->picks[p], &message);
    }
}

/* Any change shifts the numbers of the neighbors. */
static void forget_near(Node *self, NodeId neighbor)
{
    State *state = node_state(self);
    state->height = 0;
    state->count = 0;
}

static void publish(Node *self, const Message *publication)
{
    State *state = node_state(self);
    if (!state->has_published && node_scenario_meets(self, "overlay.kind = chord"))
        node_note(self, "buckets", "the fingers of chord leave many buckets empty, so bucket-broadcast can miss nodes "
                  "without any failure.  Use kademlia or pastry in [overlay].");
    state->has_published = true;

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
    .state_size = sizeof(State), .once = true, .routed = true, .copies = copies,
    .publish = publish, .receive = receive, .neighbor_up = forget_near, .neighbor_down = forget_near,
};

KIND_PHRASE(protocol_bucket_broadcast,
    "a node forwards into each bucket, and the receiver covers that range of identifiers")

KEY_PHRASES(params, { "redundancy", "copies per bucket: {redundancy}", NULL })

MESSAGE_KINDS(protocol_bucket_broadcast, { 0, "publication" })
