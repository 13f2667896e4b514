/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A protocol with a period, a conditional key and a conditional metric.  It floods, and counts the beats of a timer. */
#include "core/condition.h"
#include "core/facts.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN

typedef struct {
    bool beats;
    SimTime tempo;
    uint32_t room;
} Config;

static const Param params[] = { { "beats", PARAM_BOOL, FIELD(beats), "yes", 0, 0, "run a timer", NULL },
                                { "tempo", PARAM_DURATION, FIELD(tempo), "1 s", 1, 1e18, "time between two beats",
                                  NULL },
                                { "room", PARAM_COUNT, FIELD(room), "unlimited", 1, 100, "a | b, <i> or *c*", NULL },
                                PARAM_END };

KEY_CONDITIONS(params, { "tempo", "beats = yes" })
KEY_FACTS(params, { "tempo", KEY_PERIOD, NULL }, { "room", KEY_CAPACITY, "unlimited" })

static const MetricName values[] = {
    { "pulse_ms", "ms", "pulse", BETTER_LOWER, 0, "a time that only every fourth node has" },
    { "pulse_share", "%", "nodes with a pulse", BETTER_HIGHER, 0, "share of the nodes that have pulse_ms" },
    METRIC_END
};

METRIC_CASES(values, { "pulse_ms", "pulse_share", 0.9, "The pulse counts only the nodes that have one." })

static double value(Node *self, uint32_t i)
{
    return i == 0 ? 5 : node_id(self) % 4 == 0;
}

static void timer(Node *self, uint32_t tag)
{
    const Config *config = node_config(self);
    if (config->beats)
        node_after(self, config->tempo, tag);
}

static void start(Node *self)
{
    timer(self, 0);
}
static void publish(Node *self, const Message *message)
{
    node_send_neighbors(self, NODE_NONE, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static const Protocol pulse = {
    .variant = { .name = "pulse",
                 .summary = "flood, with a timer",
                 .source = "a test",
                 .params = params,
                 .config_size = sizeof(Config) },
    .start = start,
    .publish = publish,
    .receive = receive,
    .timer = timer,
    .values = values,
    .value = value,
};

KIND_TRAITS(pulse, { TRAIT_SOURCE_SENDS_ALL, "room = 1" })

const Protocol *const banyan_protocols[] = { &pulse, NULL };
