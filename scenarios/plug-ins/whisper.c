/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The protocol of the tutorial: send a publication to a few neighbors, and announce it to the others.
 * sim/docs/plug-ins.md explains the six parts. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

/* 1. Parameters. */
typedef struct {
    uint32_t fanout;
    SimTime timeout;
} Config;

static const Param params[] = { { "fanout", PARAM_COUNT, offsetof(Config, fanout), "2", 1, 1000,
                                  "number of neighbors that receive the publication immediately", NULL },
                                { "timeout", PARAM_DURATION, offsetof(Config, timeout), "300 ms", 1, 9e18,
                                  "time from an announcement until a missing publication is requested", NULL },
                                PARAM_END };

/* 2. State of a node. */
typedef struct {
    uint32_t publication;
    uint16_t hops;
} Stored;
typedef struct {
    uint32_t publication;
    NodeId from;
} Announced; /* `from` has the publication */
typedef struct {
    GArray *stored, *announced;
} State;

static void start(Node *self)
{
    State *state = node_state(self);
    state->stored = g_array_new(FALSE, FALSE, sizeof(Stored));
    state->announced = g_array_new(FALSE, FALSE, sizeof(Announced));
}

static void stop(Node *self)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->stored->len; i++)
        node_release(self, g_array_index(state->stored, Stored, i).publication);
    g_array_unref(state->stored);
    g_array_unref(state->announced);
}

/* 3. Messages. */
enum { PAYLOAD, ANNOUNCEMENT, REQUEST }; /* kinds of message */
enum { CONTROL_BYTES = 20 };

static void send_control(Node *self, NodeId to, uint8_t kind, uint32_t publication)
{
    Message message = { .publication = publication, .kind = kind, .size = CONTROL_BYTES };
    node_send(self, to, &message);
}

static void forward(Node *self, NodeId except, const Message *payload)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    Stored stored = { payload->publication, payload->hops };
    g_array_append_val(state->stored, stored);
    node_hold(self, payload->publication);

    uint32_t degree = node_degree(self), left = config->fanout;
    for (uint32_t i = 0; i < degree; i++) {
        NodeId to = node_neighbor(self, i);
        bool chosen = random_below(node_random(self), degree - i) < left; /* choose `left` of the remaining neighbors */
        left -= chosen;
        if (to == except)
            continue;
        if (chosen)
            node_send(self, to, payload);
        else
            send_control(self, to, ANNOUNCEMENT, payload->publication);
    }
}

static void publish(Node *self, const Message *publication)
{
    forward(self, NODE_NONE, publication);
}

/* 4. Handling messages. */
static void receive_announcement(Node *self, NodeId from, uint32_t publication)
{
    const Config *config = node_config(self);
    State *state = node_state(self);
    if (node_has(self, publication))
        return;
    Announced announced = { publication, from };
    g_array_append_val(state->announced, announced);
    node_after(self, config->timeout, publication);
}

static void receive_request(Node *self, NodeId from, uint32_t publication)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->stored->len; i++) {
        Stored stored = g_array_index(state->stored, Stored, i);
        if (stored.publication != publication)
            continue;
        Message payload = { .publication = publication,
                            .kind = PAYLOAD,
                            .hops = stored.hops,
                            .flags = MESSAGE_PAYLOAD,
                            .size = node_publication(self, publication)->size };
        node_send(self, from, &payload);
    }
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (message->kind == ANNOUNCEMENT)
        receive_announcement(self, from, message->publication);
    else if (message->kind == REQUEST)
        receive_request(self, from, message->publication);
    else if (node_deliver(self, message))
        forward(self, from, message);
}

/* 5. Timers and metrics: `timeout` has passed since an announcement of this publication. */
static const MetricName counters[] = {
    { "whisper_requests", "messages", "requests", BETTER_NEITHER, 0, "requests for a missing publication" }, METRIC_END
};

static void timer(Node *self, uint32_t publication)
{
    State *state = node_state(self);
    for (guint i = 0; i < state->announced->len; i++) {
        Announced announced = g_array_index(state->announced, Announced, i);
        if (announced.publication != publication)
            continue;
        g_array_remove_index(state->announced, i);
        if (node_has(self, publication))
            return;
        node_counter_add(self, 0, 1); /* counters[0] */
        send_control(self, announced.from, REQUEST, publication);
        return;
    }
}

/* 6. The description of the protocol. */
static const Protocol whisper = {
    .variant = { .name = "whisper",
                 .summary = "send to a few neighbors, announce to the others",
                 .source = "the tutorial",
                 .params = params,
                 .config_size = sizeof(Config) },
    .state_size = sizeof(State),
    .counters = counters,
    .start = start,
    .publish = publish,
    .receive = receive,
    .timer = timer,
    .stop = stop,
};

const Protocol *const banyan_protocols[] = { &whisper, NULL };
