/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the files of the protocol `gossip` share:
 *
 *     gossip.c            the keys, the rounds, push and pull
 *     gossip/exchange.c   mode = anti-entropy
 *     gossip/contacts.c   what later rounds can still deliver, for drain = auto */
#pragma once
#include <math.h>

#include "protocol/built_in.h"
#include "protocol/parts/site_neighbors.h"
#include "protocol/window.h"

typedef enum { MODE_PUSH, MODE_PULL, MODE_PUSH_PULL, MODE_ANTI_ENTROPY } Mode;
typedef enum { INFECT_DIE, INFECT_FOREVER } Infect;
typedef enum { CLOCK_POISSON, CLOCK_PERIODIC, CLOCK_SYNCHRONOUS } Clock;
enum { RUMOUR, REQUEST, DIGEST, WANT }; /* kinds of message */
enum { REQUEST_BYTES = 20, REQUEST_ENTRY_BYTES = 4 };

typedef struct {
    double fanout;
    bool distinct;
    bool has_rules; /* of a plug-in */
    int mode, infect, clock;
    Distribution interval;
    uint32_t rounds, keep, hop_limit;
    uint64_t round_bytes;
    SimTime forget_after;
    double other_sites; /* NaN: off */
} GossipConfig;

typedef struct {
    Window window; /* stored publications */
    bool ticking;
    bool serves; /* without rounds: it stores publications, because the nodes of another set pull */
    bool has_noted_lists;
    uint32_t oldest_due; /* no older publication has rounds left; PUBLICATION_NONE: none has */
    SimTime phase;       /* with a constant interval: round i of this node is at phase + i * interval */
    int64_t list_excess; /* bytes of the entries in the lists that it has sent, minus those of its publications */
} GossipState;

typedef struct {
    SiteIndex *sites; /* NULL unless the network has sites, and some nodes have `other-sites` */
} Shared;

/* True if a node sends publications without a request. */
static inline bool pushes(const GossipConfig *config)
{
    return config->mode == MODE_PUSH || config->mode == MODE_PUSH_PULL;
}

static inline bool has_rounds(const GossipConfig *config)
{
    return config->mode != MODE_PUSH || config->infect == INFECT_FOREVER;
}

static inline bool is_limited(const GossipConfig *config)
{
    return has_rounds(config) && config->round_bytes != UINT64_MAX;
}

/* True if this node may pass on a publication that it got after so many hops. */
static inline bool may_travel(const Node *self, const GossipConfig *config, uint16_t hops)
{
    return hops < config->hop_limit && (hops == 0 || !node_is_client(self));
}

/* With `round-bytes`, Piece.rounds counts the copies sent. */
static inline bool has_rounds_left(const GossipConfig *config, const Piece *piece)
{
    return piece->rounds < config->rounds * (is_limited(config) ? config->fanout : 1);
}

/* True if this round uses the publication.  Synchronous rounds use only publications that the node had at the start of
 * the round. */
static inline bool in_this_round(const Node *self, const Piece *piece)
{
    const GossipConfig *config = node_config(self);
    if (config->clock != CLOCK_SYNCHRONOUS)
        return true;

    SimTime now = node_now(self);
    SimTime interval = (SimTime)config->interval.a;
    SimTime round = now - (now - node_round_phase(self, interval) + interval) % interval;
    return piece->since < round || (!piece->hops && piece->since == round);
}

/* True if an answer would wait beyond the requester's next round, in which it asks again (answers.h). */
static inline bool outlasts_round(Node *self, SimTime backlog)
{
    return backlog && (double)backlog > distribution_mean(&((const GossipConfig *)node_config(self))->interval);
}

static inline const Window *window_of(Node *self)
{
    return &((const GossipState *)node_state(self))->window;
}

/* True if the store of this node is full of newer publications. */
static inline bool is_too_old(Node *self, uint32_t publication)
{
    const GossipConfig *config = node_config(self);
    const Window *window = window_of(self);
    return window->count == config->keep && window_before(self, publication, window->pieces[0].publication);
}

/* Returns false if all neighbors are equally likely. */
static inline bool preference_of(Node *self, const GossipConfig *config, SitePreference *preference)
{
    if (G_LIKELY(isnan(config->other_sites)))
        return false;

    *preference = (SitePreference){ ((const Shared *)node_shared(self))->sites, config->other_sites, config->distinct };
    return preference->index != NULL;
}

/* A message of limited size that is being filled. */
typedef struct {
    GArray *items; /* of BatchItem */
    uint64_t bytes;
} Load;

/* Adds a publication if it fits, or if it is the first. */
static inline bool load_add(Node *self, Load *load, const Piece *piece)
{
    const GossipConfig *config = node_config(self);
    uint32_t size = node_publication(self, piece->publication)->size;
    if (load->items->len && load->bytes + size > config->round_bytes)
        return false;

    g_array_append_vals(load->items, &(BatchItem){ piece->publication, piece->hops }, 1);
    load->bytes += size;
    return true;
}

static inline void load_send(Node *self, NodeId to, Load *load)
{
    Message message = { .kind = RUMOUR, .size = (uint32_t)load->bytes };
    if (load->items->len)
        node_send_batch(self, to, &message, (const void *)load->items->data, load->items->len);
    g_array_set_size(load->items, 0);
    load->bytes = 0;
}

/* Sends a requested piece at once, or with `round-bytes` adds it to the load.  Load.items is NULL without that key. */
static inline void answer_with(Node *self, NodeId to, Load *load, const Piece *piece)
{
    if (load->items) {
        (void)load_add(self, load, piece);
        return;
    }

    Message message = node_message(self, piece->publication, piece->hops, RUMOUR);
    node_send(self, to, &message);
}

/* ---- gossip/exchange.c ---- */

/* Returns the message with which this node begins an exchange.  Free its `data` after sending. */
Message digest_new(Node *self);

/* Returns the part of a digest that has the form of a pull request. */
Message digest_as_request(const Message *digest);

/* Asks the sender of a digest for the publications that it offers, and that this node lacks. */
void digest_ask(Node *self, NodeId from, const Message *digest);

/* Sends the publications for which digest_ask() has asked. */
void want_answer(Node *self, NodeId from, const Message *want);
