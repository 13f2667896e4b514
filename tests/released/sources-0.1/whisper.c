/* SPDX-License-Identifier: GPL-3.0-or-later */
/* From the tutorial of Banyan 0.1.0, unchanged. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

/* 1. What a scenario can tell it. */
typedef struct { uint32_t fanout; SimTime patience; } Config;

static const Param params[] = {
    { "fanout", PARAM_COUNT, offsetof(Config, fanout), "2", 1, 1000, "neighbors that are sent a publication at once", NULL },
    { "patience", PARAM_DURATION, offsetof(Config, patience), "300 ms", 1, 9e18,
      "wait after a word of a publication until it is asked for", NULL },
    PARAM_END
};

/* 2. What a node remembers. */
typedef struct { uint32_t publication; uint16_t hops; } Held;           /* it is here */
typedef struct { uint32_t publication; NodeId from; } Told;             /* it is there */
typedef struct { GArray *held, *told; } State;

static void start(Node *self)
{
    State *state = node_state(self);
    state->held = g_array_new(FALSE, FALSE, sizeof(Held));
    state->told = g_array_new(FALSE, FALSE, sizeof(Told));
}

static void stop(Node *self)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->held->len; i++) node_release(self, g_array_index(state->held, Held, i).publication);
    g_array_unref(state->held);
    g_array_unref(state->told);
}

/* 3. What it sends. */
enum { WHOLE, WORD, REQUEST };          /* kinds of message */
enum { WORD_BYTES = 20 };

static void say(Node *self, NodeId to, uint8_t kind, uint32_t publication)
{
    Message message = { .publication = publication, .kind = kind, .size = WORD_BYTES };
    node_send(self, to, &message);
}

static void pass_on(Node *self, NodeId except, const Message *whole)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    Held held = { whole->publication, whole->hops };
    g_array_append_val(state->held, held);
    node_hold(self, whole->publication);

    uint32_t degree = node_degree(self), chosen = config->fanout;
    for (uint32_t i = 0; i < degree; i++) {
        NodeId to = node_neighbor(self, i);
        bool all_of_it = random_below(node_random(self), degree - i) < chosen;      /* `chosen` of those that remain */
        chosen -= all_of_it;
        if (to == except) continue;
        if (all_of_it) node_send(self, to, whole);
        else say(self, to, WORD, whole->publication);
    }
}

static void publish(Node *self, const Message *publication) { pass_on(self, NODE_NONE, publication); }

/* 4. What happens when a message arrives. */
static void receive_word(Node *self, NodeId from, uint32_t publication)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (node_has(self, publication)) return;
    Told told = { publication, from };
    g_array_append_val(state->told, told);
    node_after(self, config->patience, publication);
}

static void receive_request(Node *self, NodeId from, uint32_t publication)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->held->len; i++) {
        Held held = g_array_index(state->held, Held, i);
        if (held.publication != publication) continue;
        Message whole = { .publication = publication, .kind = WHOLE, .hops = held.hops, .flags = MESSAGE_PAYLOAD,
                          .size = node_publication(self, publication)->size };
        node_send(self, from, &whole);
    }
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (message->kind == WORD) receive_word(self, from, message->publication);
    else if (message->kind == REQUEST) receive_request(self, from, message->publication);
    else if (node_deliver(self, message)) pass_on(self, from, message);
}

/* 5. What happens when time has passed: one word of this publication is `patience` old. */
static void timer(Node *self, uint32_t publication)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->told->len; i++) {
        Told told = g_array_index(state->told, Told, i);
        if (told.publication != publication) continue;
        g_array_remove_index(state->told, i);
        if (!node_has(self, publication)) say(self, told.from, REQUEST, publication);
        return;
    }
}

/* 6. All of it under one name. */
static const Protocol whisper = {
    .variant = { .name = "whisper", .summary = "all of it to a few neighbors, a word to the others", .source = "the tutorial",
                 .params = params, .config_size = sizeof(Config) },
    .state_size = sizeof(State),
    .start = start, .publish = publish, .receive = receive, .timer = timer, .stop = stop,
};

extern const Protocol *const banyan_protocols[];
const Protocol *const banyan_protocols[] = { &whisper, NULL };
