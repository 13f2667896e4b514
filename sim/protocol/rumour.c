/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Rumour mongering: a node forwards a new ("hot") publication until it loses interest.
 *
 * In each round, a node sends every hot publication to one random neighbor (push), or asks one neighbor, which sends
 * all its hot publications (pull).  The keys `interest`, `stop` and `k` decide when a node loses interest.
 *
 * A contact is the other node in an exchange.  A contact needed a publication if it did not have the publication yet.
 * In synchronous rounds, a contact needed a publication if it did not have the publication at the start of the round.
 *
 * If `stop` is counter and `interest` is feedback, a node loses interest after k contacts in a row that did not need
 * the publication.  With pull, all contacts of one round count as one contact, which needed the publication if at least
 * one of them needed it.
 *
 * Source: A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987, section 1.4. */
#include "core/about.h"
#include "core/container/map.h"
#include "core/facts.h"
#include "core/memory.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "protocol/charge.h"
#include "protocol/built_in.h"
#include "protocol/contacts.h"

typedef enum { MODE_PUSH, MODE_PULL } Mode;
typedef enum { INTEREST_FEEDBACK, INTEREST_BLIND } Interest;
typedef enum { STOP_COIN, STOP_COUNTER } Stop;
/* Kinds of message.  The field `word` of an answer contains the number of the publication. */
enum { RUMOUR, QUESTION, ANSWER_NEEDED, ANSWER_KNOWN };
enum { CONTROL_BYTES = 16 };

typedef struct {
    int mode, interest, stop;
    uint32_t k;
    SimTime interval;
    bool synchronous;
} Config;

static const Param params[] = {
    { "mode", PARAM_CHOICE, FIELD(mode), "push", 0, 0,
      "push: nodes send new publications; pull: nodes ask for them", "push|pull" },
    { "interest", PARAM_CHOICE, FIELD(interest), "feedback", 0, 0,
      "copies that count as unnecessary for `stop`; feedback: copies that the receiver already had; blind: all "
      "copies", "feedback|blind" },
    { "stop", PARAM_CHOICE, FIELD(stop), "counter", 0, 0,
      "when a node stops sending a publication; counter: after k consecutive unnecessary copies; coin: with "
      "probability 1/k after each unnecessary copy, as defined by `interest`",
      "coin|counter" },
    { "k", PARAM_COUNT, FIELD(k), "3", 1, 1e6,
      "number of unnecessary copies after which a node stops sending a publication; see `stop`", NULL },
    { "interval", PARAM_DURATION, FIELD(interval), "1 s", 1, 1e18, "time between two rounds of a node", NULL },
    { "synchronous", PARAM_BOOL, FIELD(synchronous), "no", 0, 0,
      "yes: all nodes start their rounds simultaneously; no: each node has a random phase", NULL },
    PARAM_END
};

/* The receiver of a copy answers by its own value. */
KEY_FACTS(params, { "interval", KEY_WAIT, NULL }, { "k", KEY_REDUNDANCY, NULL })

KEY_FACTS(params, { "interest", KEY_MAY_NOT_DIFFER, NULL })

KEY_FACTS(params, { "synchronous", KEY_ASSUMPTION, NULL })

KEY_FACTS(params, { "interval", KEY_PERIOD, NULL })

/* A publication that this node still spreads. */
typedef struct {
    SimTime learned;
    uint32_t publication;
    uint32_t counter;           /* number of contacts in a row that did not need the publication */
    uint16_t hops;
    bool asked;                 /* only with pull: a node has asked for the publication in this round */
    bool needed;                /* only with pull: at least one node that asked in this round needed the publication */
} Hot;

typedef struct {
    Hot *hot;
    uint32_t count, capacity;
    Map places;                 /* maps a publication to its index + 1 in `hot`, if is_indexed() */
    bool ticking;
    SimTime phase;
} State;

static SimTime round_start(const Node *self, const State *state)
{
    const Config *config = node_config(self);
    SimTime now = node_now(self);
    return now - ((now - state->phase) % config->interval + config->interval) % config->interval;
}

/* True if a publication must wait for the next round: rounds are synchronous, and it arrived in this round. */
static bool is_too_new(const Node *self, const State *state, const Hot *hot)
{
    const Config *config = node_config(self);
    return config->synchronous && hot->hops > 0 && hot->learned >= round_start(self, state);
}

static void tick_at_next_round(Node *self)
{
    State *state = node_state(self);
    const Config *config = node_config(self);
    if (state->ticking) return;
    state->ticking = true;
    SimTime since = node_now(self) - round_start(self, state);
    node_after(self, since ? config->interval - since : 0, 0);
}

static void start(Node *self)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    state->phase = config->synchronous ? node_round_phase(self, config->interval)
                                       : (SimTime)random_below(node_random(self), (uint64_t)config->interval);
    if (config->mode == MODE_PULL) tick_at_next_round(self);
}

static void stop(Node *self)
{
    State *state = node_state(self);
    for (uint32_t i = 0; i < state->count; i++) node_release(self, state->hot[i].publication);
    g_free(state->hot);
    map_clear(&state->places);
}

/* A short list is faster without an index. */
static bool is_indexed(const State *state) { return state->capacity > 16; }

static void place_set(State *state, uint32_t at)
{
    map_set(&state->places, state->hot[at].publication, GUINT_TO_POINTER(at + 1));
}

static void forget(State *state, Hot *hot)
{
    uint32_t publication = hot->publication;
    *hot = state->hot[--state->count];
    if (is_indexed(state)) {
        place_set(state, (uint32_t)(hot - state->hot));
        map_remove(&state->places, publication);
    }
}

static Hot *find(State *state, uint32_t publication)
{
    if (is_indexed(state)) {
        uint32_t place = GPOINTER_TO_UINT(map_find(&state->places, publication));
        return place ? &state->hot[place - 1] : NULL;
    }

    uint32_t at = list_find(state->hot, state->count, publication, publication);
    return at < state->count ? &state->hot[at] : NULL;
}

static void learn(Node *self, const Message *message)
{
    State *state = node_state(self);
    list_grow(state->hot, state->count, state->capacity);
    state->hot[state->count++] =
        (Hot){ .learned = node_now(self), .publication = message->publication, .hops = message->hops };
    for (uint32_t at = state->places.count; is_indexed(state) && at < state->count; at++)
        place_set(state, at);
    node_hold(self, message->publication);
    tick_at_next_round(self);
}

/* Updates the interest in a publication after this node has sent it.  If the interest is lost, removes `hot`. */
static void contact(Node *self, Hot *hot, bool needed)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (needed && config->interest == INTEREST_FEEDBACK) {
        hot->counter = 0;
    } else if (config->stop == STOP_COIN ? !random_below(node_random(self), config->k) : ++hot->counter >= config->k) {
        node_release(self, hot->publication);
        forget(state, hot);
    }
}

static void send_rumour(Node *self, NodeId to, const Hot *hot)
{
    Message message = node_message(self, hot->publication, hot->hops, RUMOUR);
    node_send(self, to, &message);
}

static NodeId random_neighbor(Node *self)
{
    uint32_t degree = node_degree(self);
    return degree ? node_neighbor(self, (uint32_t)random_below(node_random(self), degree)) : NODE_NONE;
}

static void push_round(Node *self)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    for (uint32_t i = state->count; i-- > 0; ) {
        NodeId to = random_neighbor(self);
        if (to == NODE_NONE) return;
        send_rumour(self, to, &state->hot[i]);
        if (config->interest == INTEREST_BLIND) contact(self, &state->hot[i], false);
    }
}

/* Evaluates the requests of the last round.  Then asks a random neighbor for the publications that it still spreads. */
static void pull_round(Node *self)
{
    State *state = node_state(self);
    for (uint32_t i = state->count; i-- > 0; ) {
        Hot *hot = &state->hot[i];
        bool asked = hot->asked, needed = hot->needed;
        hot->asked = hot->needed = false;
        if (asked) contact(self, hot, needed);
    }
    NodeId to = random_neighbor(self);
    Message question = { .publication = PUBLICATION_NONE, .size = CONTROL_BYTES, .kind = QUESTION };
    SimTime interval = ((const Config *)node_config(self))->interval;
    if (to != NODE_NONE && node_receive_backlog(self, to) <= interval) node_send(self, to, &question);
}

static void timer(Node *self, uint32_t tag)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (config->mode == MODE_PUSH) push_round(self);
    else pull_round(self);
    state->ticking = config->mode == MODE_PULL || state->count;

    SimTime late = config->synchronous ? node_now(self) - round_start(self, state) : 0;        /* after a pause */
    if (state->ticking) node_after(self, config->interval - late, 0);
}

/* Delivers a publication, and tells the sender whether this node needed it. */
static void take_rumour(Node *self, NodeId from, const Message *message)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    const Hot *hot = find(state, message->publication);
    bool needed = hot ? is_too_new(self, state, hot) : !node_has(self, message->publication);
    if (node_deliver(self, message)) learn(self, message);
    if (config->interest == INTEREST_BLIND) return;
    Message answer = { .publication = PUBLICATION_NONE, .word = message->publication, .size = CONTROL_BYTES,
                       .kind = needed ? ANSWER_NEEDED : ANSWER_KNOWN };
    message_charge(&answer, message->publication);
    node_send(self, from, &answer);
}

static void answer_question(Node *self, NodeId from)
{
    State *state = node_state(self);
    const Config *config = node_config(self);
    if (state->count && node_send_backlog(self, from) > config->interval) return;       /* see answers.h */
    for (uint32_t i = 0; i < state->count; i++) {
        Hot *hot = &state->hot[i];
        if (is_too_new(self, state, hot)) continue;
        send_rumour(self, from, hot);
        if (config->interest == INTEREST_BLIND) hot->asked = true;
    }
}

static void take_answer(Node *self, const Message *answer)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    Hot *hot = find(state, (uint32_t)answer->word);
    bool needed = answer->kind == ANSWER_NEEDED;
    if (!hot) return;
    if (config->mode == MODE_PUSH) {
        contact(self, hot, needed);
        return;
    }
    hot->asked = true;
    hot->needed |= needed;
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (message->kind == RUMOUR) take_rumour(self, from, message);
    else if (message->kind == QUESTION) answer_question(self, from);
    else take_answer(self, message);
}

/* Estimates the messages per node and publication.  With feedback, a node sends about k + 1 copies and as many
 * answers. */
static double copies(const void *data, const RunSize *run)
{
    const Config *config = data;
    return config->interest == INTEREST_BLIND ? config->k : 2 * (config->k + 1.0);
}

/* Estimates how many requests a node sends per second. */
static double idle(const void *data, const RunSize *run)
{
    const Config *config = data;
    return config->mode == MODE_PULL ? (double)SIM_S / (double)config->interval : 0;
}

const Protocol protocol_rumour = {
    .variant = {
        .name = "rumour",
        .summary = "rumour mongering: forward a publication until contacted nodes already have it",
        .source = "A. Demers et al., PODC 1987",
        .omits = "connection limits, and retries after a refused connection (hunting); anti-entropy as a backup",
        .note = "Banyan adds flow control: a node ignores pull requests while its send backlog exceeds `interval`, and "
                "sends no requests while its receive backlog exceeds it",
        .params = params, .config_size = sizeof(Config),
    },
    .copies = copies, .idle = idle, .state_size = sizeof(State),
    .start = start, .publish = learn, .receive = receive, .timer = timer, .stop = stop,
};

static bool find_piece(Node *self, uint32_t publication, Piece *piece)
{
    const Hot *hot = find(node_state(self), publication);
    if (hot) *piece = (Piece){ .publication = publication, .hops = hot->hops };
    return hot != NULL;
}

static TransferMode transfer(const Encounter *encounter)
{
    const Config *sender = node_config(encounter->sender), *receiver = node_config(encounter->receiver);
    if (sender->mode == MODE_PUSH && encounter->sender_knows) return TRANSFER_UNASKED;
    return receiver->mode == MODE_PULL && encounter->receiver_knows ? TRANSFER_ON_REQUEST : TRANSFER_NEVER;
}

const ContactRules rumour_contact_rules = { &protocol_rumour, find_piece, NULL, transfer, NULL };

KIND_PHRASE(protocol_rumour, "")

KEY_PHRASES(params,
    { "mode", "rumour spreading" TERSELY(": in each round, a node sends its news to a random neighbor", " by push")
      "|rumour spreading",
      "mode = push" },
    { "mode", "rumour spreading" TERSELY(": in each round, a node asks a random neighbor for news", " by pull")
      "|rumour spreading",
      "mode = pull" },
    { "interest", "every copy counts as needless", "interest = blind" },
    { "interest", "a copy is needless if its receiver has the publication", "interest = feedback" },
    { "stop", "a node stops after {k} needless [copy/copies] in a row|a node stops after some needless copies in a row",
      "stop = counter" },
    { "stop", "after a needless copy, a node stops with probability 1/{k}|after a needless copy, a node may stop",
      "stop = coin" },
    { "interval", "one round every {interval}", NULL },
    { "synchronous", "rounds are synchronized", "synchronous = yes" },
    { "synchronous", "rounds are not synchronized", "synchronous = no" })

MESSAGE_KINDS(protocol_rumour,
    { RUMOUR, "rumour" },
    { QUESTION, "request" },
    { ANSWER_NEEDED | ABOUT_PUBLICATIONS, "needed" },
    { ANSWER_KNOWN | ABOUT_PUBLICATIONS, "known" })

KIND_TRAITS(protocol_rumour, { TRAIT_KEEPS_TO_LINKS, NULL }, { TRAIT_LIMITED_ROUNDS, NULL },
    { TRAIT_ASSUMES_ALL_LINKED, NULL }, { TRAIT_TAKES_DETOURS, "mode = pull" })
