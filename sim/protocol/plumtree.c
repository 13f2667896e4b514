/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plumtree: a spanning tree in a mesh.  The publications themselves build and repair the tree.
 *
 * A node sends a publication to its eager neighbors, and only an announcement (IHAVE) to its lazy ones.  A duplicate
 * makes the link on which it arrived lazy (PRUNE); so the eager links become a tree.  If an announced publication does
 * not arrive in time, the node requests it from the neighbors that announced it, one after the other.  The request
 * makes the link eager again (GRAFT).
 *
 * All sources share one tree.  If publications of many sources are in transit at the same time, the tree does not
 * recover from a failure, nor from a start under load: links change between eager and lazy all the time.
 *
 * Source: J. Leitao, J. Pereira, L. Rodrigues, "Epidemic broadcast trees", SRDS 2007. */
#include "core/facts.h"
#include "core/memory.h"
#include "protocol/held.h"
#include "protocol/measured.h"

typedef struct {
    SimTime timeout1, timeout2, batch, keep;
    uint32_t threshold;
} Config;

enum { GOSSIP, IHAVE, IHAVE_LIST, GRAFT, PRUNE };       /* kinds of message */
enum { GRAFTS, PRUNES, REQUESTS };                      /* indices in counters[] */
enum { TAG_BATCH = (1 << 30) - 1 };                     /* timer tag; other tags are numbers of missing publications */
enum { CONTROL_BYTES = 20, ENTRY_BYTES = 6, WORD_BITS = 64 };

static const Param params[] = {
    { "timeout1", PARAM_DURATION, FIELD(timeout1), "1 s", 0, 0,
      "time from the first announcement until a missing publication is requested", NULL },
    { "timeout2", PARAM_DURATION, FIELD(timeout2), "500 ms", 1, 9e18,
      "time without an answer after which the next neighbor is asked", NULL },
    { "batch", PARAM_DURATION, FIELD(batch), "0 s", 0, 0,
      "collect announcements for this time and send them in one message; 0: send each immediately", NULL },
    { "threshold", PARAM_COUNT, FIELD(threshold), "off", 1, 65535,
      "replace a link of the tree if an announcement arrived over a path that is at least this many hops shorter; off: "
      "never", NULL },
    { "keep", PARAM_DURATION, FIELD(keep), "10 s", 0, 0,
      "time for which a node stores a publication for others", NULL },
    PARAM_END
};

KEY_FACTS(params, { "keep", KEY_CAPACITY, "1 h" })

static const MetricName counters[] = { METRIC_GRAFTS, METRIC_PRUNES, METRIC_REQUESTS, METRIC_END };

/* A missing publication and a neighbor that announced it.  If `timed` is true, `timer` is running.  When this timer
 * expires, the node requests the publication from the neighbor. */
typedef struct { uint64_t timer; uint32_t publication; NodeId from; uint16_t hops; bool timed; } Missing;

/* An announcement for the next batch.  It is not sent to `except`. */
typedef struct { uint32_t publication; NodeId except; uint16_t hops; } Waiting;

/* One announcement in a batch. */
typedef struct { uint32_t publication, hops; } Entry;

typedef struct {
    Held held;                  /* stored publications */
    uint64_t *lazy;             /* one bit per neighbor: 1 if it gets only announcements; NULL: `few` is used */
    uint64_t few;               /* holds the bits of `lazy` if there are at most 64 neighbors */
    Missing *missing;           /* announcements of missing publications, oldest first */
    uint32_t degree;            /* number of neighbors for which `lazy` has space */
    uint32_t missing_count, missing_capacity, waiting_count, waiting_capacity;
    Waiting *waiting;
} State;

static uint64_t *lazy_bits(State *state) { return state->lazy ? state->lazy : &state->few; }

static bool is_lazy(State *state, uint32_t i) { return lazy_bits(state)[i / WORD_BITS] >> (i % WORD_BITS) & 1; }

static void set_lazy(State *state, uint32_t i, bool lazy)
{
    uint64_t bit = 1ull << (i % WORD_BITS), *word = &lazy_bits(state)[i / WORD_BITS];
    *word = lazy ? *word | bit : *word & ~bit;
}

/* Makes space for the `lazy` bits of `degree` neighbors. */
static void lazy_grow(State *state, uint32_t degree)
{
    uint32_t words = (degree + WORD_BITS - 1) / WORD_BITS, had = (state->degree + WORD_BITS - 1) / WORD_BITS;
    state->degree = degree;
    if (degree <= WORD_BITS || (state->lazy && words <= had)) return;
    uint64_t *more = g_new0(uint64_t, words);
    memcpy(more, lazy_bits(state), MAX(had, 1) * sizeof *more);
    g_free(state->lazy);
    state->lazy = more;
}

/* Returns true if `node` is a neighbor, and sets *index to its index.  If it is not a neighbor, sets *index to the
 * index that it would have. */
static bool neighbor_find(const Node *self, NodeId node, uint32_t *index)
{
    uint32_t low = 0, high = node_degree(self);
    while (low < high) {
        *index = low + (high - low) / 2;
        NodeId found = node_neighbor(self, *index);
        if (found == node) return true;
        if (found < node) low = *index + 1;
        else high = *index;
    }
    *index = low;
    return false;
}

static void turn(Node *self, NodeId node, bool lazy)
{
    uint32_t i;
    if (neighbor_find(self, node, &i)) set_lazy(node_state(self), i, lazy);
}

/* Makes a link eager (GRAFT) or lazy (PRUNE), and tells the neighbor to do the same.  A GRAFT also requests
 * `publication`, if this is not PUBLICATION_NONE. */
static void control(Node *self, NodeId to, uint8_t kind, uint32_t publication)
{
    Message message = { .publication = publication, .size = CONTROL_BYTES, .kind = kind };
    turn(self, to, kind == PRUNE);
    node_counter_add(self, kind == GRAFT ? GRAFTS : PRUNES, 1);
    if (publication != PUBLICATION_NONE) node_counter_add(self, REQUESTS, 1);
    node_send(self, to, &message);
}

/* Sends the collected announcements to every lazy neighbor. */
static void send_batch(Node *self)
{
    State *state = node_state(self);
    g_autofree Entry *list = g_new(Entry, state->waiting_count);
    for (uint32_t i = 0; i < node_degree(self); i++) {
        if (!is_lazy(state, i)) continue;
        NodeId to = node_neighbor(self, i);
        uint32_t count = 0;
        for (uint32_t w = 0; w < state->waiting_count; w++)
            if (state->waiting[w].except != to)
                list[count++] = (Entry){ state->waiting[w].publication, state->waiting[w].hops };
        Message message = message_list(IHAVE_LIST, 0, CONTROL_BYTES + ENTRY_BYTES * count, list, count * sizeof *list);
        if (count) node_send_neighbor(self, i, &message);
    }
    state->waiting_count = 0;
}

/* Stores a new publication.  Sends it to eager neighbors and an announcement to lazy ones, but nothing to `except`. */
static void push(Node *self, NodeId except, const Message *message)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    Message messages[2] = {             /* for eager and for lazy neighbors */
        *message, { .publication = message->publication, .size = CONTROL_BYTES, .hops = message->hops, .kind = IHAVE },
    };
    messages[0].kind = GOSSIP;
    held_keep(self, &state->held, message, config->keep);
    if (!config->batch) {
        node_send_either(self, except, lazy_bits(state), messages);
        return;
    }
    bool lazy = false;
    for (uint32_t i = 0; i < node_degree(self); i++) {
        if (node_neighbor(self, i) == except) continue;
        if (is_lazy(state, i)) lazy = true;
        else node_send_neighbor(self, i, &messages[0]);
    }
    if (!lazy) return;
    if (!state->waiting_count) node_after(self, config->batch, TAG_BATCH);
    list_grow(state->waiting, state->waiting_count, state->waiting_capacity);
    state->waiting[state->waiting_count++] = (Waiting){ message->publication, except, message->hops };
}

static Missing *missing_find(const State *state, uint32_t publication)
{
    uint32_t at = list_find(state->missing, state->missing_count, publication, publication);
    return at < state->missing_count ? &state->missing[at] : NULL;
}

/* Removes the announcements of a failed neighbor.  If an announcement has a timer, the timer moves
 * to the next announcement of the same publication. */
static void missing_from(Node *self, NodeId gone)
{
    State *state = node_state(self);
    for (uint32_t i = state->missing_count; i--; ) {
        Missing missing = state->missing[i];
        if (missing.from != gone) continue;
        list_remove(state->missing, state->missing_count, i);
        if (!missing.timed) continue;
        Missing *next = missing_find(state, missing.publication);
        if (next) next->timer = missing.timer, next->timed = true;
        else node_cancel(self, missing.timer);
    }
}

/* Shortens the tree.  If an announcement took at least `threshold` hops less than the publication itself, the link of
 * the announcement replaces the link to `sender` in the tree. */
static void optimise(Node *self, const Message *message, NodeId sender)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    for (uint32_t i = 0; i < state->missing_count; i++) {
        const Missing *missing = &state->missing[i];
        if (missing->publication != message->publication || missing->from == sender) continue;
        if (missing->hops + config->threshold > message->hops) continue;
        control(self, missing->from, GRAFT, PUBLICATION_NONE);
        control(self, sender, PRUNE, PUBLICATION_NONE);
        return;
    }
}

/* Removes the announcements and the timer of a publication that has arrived. */
static void missing_end(Node *self, uint32_t publication)
{
    State *state = node_state(self);
    for (uint32_t i = state->missing_count; i--; ) {
        if (state->missing[i].publication != publication) continue;
        if (state->missing[i].timed) node_cancel(self, state->missing[i].timer);
        list_remove(state->missing, state->missing_count, i);
    }
}

static void receive_gossip(Node *self, NodeId from, const Message *message)
{
    const Config *config = node_config(self);
    if (!node_deliver(self, message)) {
        control(self, from, PRUNE, PUBLICATION_NONE);
        return;
    }
    push(self, from, message);
    turn(self, from, false);
    if (config->threshold != PARAM_NO_COUNT) optimise(self, message, from);
    missing_end(self, message->publication);
}

static void receive_news(Node *self, NodeId from, uint32_t publication, uint16_t hops)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (node_has(self, publication)) return;
    bool first = !missing_find(state, publication);
    list_grow(state->missing, state->missing_count, state->missing_capacity);
    Missing *missing = &state->missing[state->missing_count++];
    *missing = (Missing){ .publication = publication, .from = from, .hops = hops, .timed = first };
    if (first) missing->timer = node_after(self, config->timeout1, publication);
}

static void receive_list(Node *self, NodeId from, const Message *message)
{
    const Entry *list = message->data;
    for (uint32_t i = 0; i < message->data_size / sizeof *list; i++)
        receive_news(self, from, list[i].publication, (uint16_t)(list[i].hops + 1));
}

static void receive(Node *self, NodeId from, const Message *message)
{
    switch (message->kind) {
    case GOSSIP: receive_gossip(self, from, message); break;
    case IHAVE: receive_news(self, from, message->publication, message->hops); break;
    case IHAVE_LIST: receive_list(self, from, message); break;
    case GRAFT:
        turn(self, from, false);
        held_send(self, &((const State *)node_state(self))->held, message->publication, from, GOSSIP);
        break;
    default: turn(self, from, true); break;
    }
}

/* If the tag is TAG_BATCH, sends a batch of announcements.  Any other tag is the number of a publication that did not
 * arrive in time: requests this publication from the first neighbor that announced it. */
static void timer(Node *self, uint32_t tag)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (tag == TAG_BATCH) {
        send_batch(self);
        return;
    }
    Missing *missing = missing_find(state, tag);
    if (!missing) return;
    NodeId from = missing->from;
    list_remove(state->missing, state->missing_count, missing - state->missing);
    control(self, from, GRAFT, tag);
    Missing *next = missing_find(state, tag);
    if (!next) return;
    next->timed = true;
    next->timer = node_after(self, config->timeout2, tag);
}

static unsigned fetch(const Upcoming *event)
{
    const State *state = event->state;
    const Message *message = event->message;
    if (message && message->kind == PRUNE) return FETCH_NEIGHBORS;
    line_fetch(state->missing);
    if (message && message->kind == IHAVE) return 0;
    held_fetch(&state->held);
    return FETCH_SENDS | FETCH_NEIGHBORS;
}

static void publish(Node *self, const Message *publication) { push(self, NODE_NONE, publication); }

static void start(Node *self) { lazy_grow(node_state(self), node_degree(self)); }

/* Inserts the `lazy` bit of a new neighbor.  The bit is 0, because new neighbors are eager. */
static void neighbor_up(Node *self, NodeId other)
{
    State *state = node_state(self);
    uint32_t at, degree = node_degree(self);
    bool added = degree != state->degree;       /* false on a static overlay, whose connection has come back */
    neighbor_find(self, other, &at);
    lazy_grow(state, degree);
    for (uint32_t i = degree - 1; added && i > at; i--) set_lazy(state, i, is_lazy(state, i - 1));
    set_lazy(state, at, false);
}

static void neighbor_down(Node *self, NodeId other)
{
    State *state = node_state(self);
    uint32_t at, degree = node_degree(self);
    if (neighbor_find(self, other, &at)) {      /* a static overlay keeps the neighbor, whose connection has broken */
        set_lazy(state, at, true);
    } else {
        for (uint32_t i = at; i < degree; i++) set_lazy(state, i, is_lazy(state, i + 1));
        set_lazy(state, degree, false);
        state->degree = degree;
    }
    missing_from(self, other);
}

static void stop(Node *self)
{
    State *state = node_state(self);
    held_clear(self, &state->held);
    g_free(state->lazy);
    g_free(state->missing);
    g_free(state->waiting);
    memset(state, 0, sizeof *state);
}

const Protocol protocol_plumtree = {
    .variant = {
        .name = "plumtree",
        .summary = "eager push over a spanning tree, lazy push over the other links; GRAFT repairs the tree",
        .source = "J. Leitao et al., SRDS 2007",
        .omits = "a limit on the number of neighbors to which a node sends (fanout)",
        .note = "all sources share one tree; with many sources at a high rate it does not recover from failures: links "
                "change all the time and cause about one duplicate per delivery",
        .params = params, .config_size = sizeof(Config),
    },
    .state_size = sizeof(State), .announcements = 1 << IHAVE, .counters = counters,
    .start = start, .publish = publish, .receive = receive, .timer = timer,
    .neighbor_up = neighbor_up, .neighbor_down = neighbor_down, .stop = stop, .fetch = fetch,
};
