/* SPDX-License-Identifier: GPL-3.0-or-later */
/* From the tests of Banyan 0.1.0, unchanged. */
#include "metric/metric.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct { uint32_t copies; } Config;

static const Param params[] = {
    { "copies", PARAM_COUNT, offsetof(Config, copies), "1", 1, 10, "how often each neighbor is told", NULL },
    PARAM_END
};

static void publish(Node *self, const Message *publication)
{
    const Config *config = node_config(self);
    for (uint32_t i = 0; i < config->copies; i++) node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message) { (void)from; node_deliver(self, message); }

static const Protocol echo = {
    .variant = { .name = "echo", .summary = "to the neighbors alone", .source = "a test",
                 .params = params, .config_size = sizeof(Config) },
    .publish = publish, .receive = receive,
};

static const MetricName names[] = { { "answer", "1", "always 42" }, { NULL, NULL, NULL } };
static void report(const Observation *seen, Report *out) { (void)seen; report_value(out, "answer", 42); }
static const Metric answer = { .variant = { .name = "answer", .summary = "a constant" }, .names = names, .report = report };

extern const Protocol *const banyan_protocols[];
extern const Metric *const banyan_metrics[];
const Protocol *const banyan_protocols[] = { &echo, NULL };
const Metric *const banyan_metrics[] = { &answer, NULL };
