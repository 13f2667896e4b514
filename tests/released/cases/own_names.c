/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for 0.7.0 whose own keys, values and metrics have names that 0.8.0 has introduced. */
#include <math.h>

#include "failure/failure.h"
#include "overlay/overlay.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t directed, search, suspect_busy, rows;
    int repair, requests;
} Config;

static const Param params[] = {
    { "directed", PARAM_COUNT, FIELD(directed), "0", 0, 100, "a number", NULL },
    { "search", PARAM_COUNT, FIELD(search), "0", 0, 100, "a number", NULL },
    { "suspect-busy", PARAM_COUNT, FIELD(suspect_busy), "0", 0, 100, "a number", NULL },
    { "rows", PARAM_COUNT, FIELD(rows), "0", 0, 100, "a number", NULL },
    { "repair", PARAM_CHOICE, FIELD(repair), "none", 0, 0, "neighbor counts as 1", "none|neighbor" },
    { "requests", PARAM_CHOICE, FIELD(requests), "none", 0, 0, "auto counts as 1", "none|auto" },
    PARAM_END
};

static uint32_t sum_of(const Config *config)
{
    return config->directed + config->search + config->suspect_busy + config->rows + (uint32_t)config->repair +
           (uint32_t)config->requests;
}

/* Node 0 has one child more than the sum of the keys.  The other nodes form a chain. */
static NodeId parent(const void *config, NodeId node, Random *random)
{
    return node <= sum_of(config) + 1 ? 0 : node - 1;
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    g_autofree NodeId *from = g_new(NodeId, scope->nodes), *to = g_new(NodeId, scope->nodes);
    for (NodeId v = 1; v < scope->nodes; v++) {
        from[v - 1] = parent(config, v, NULL);
        to[v - 1] = v;
    }
    return topology_new(scope->nodes, graph_new(scope->nodes, from, to, scope->nodes - 1));
}

static void publish(Node *self, const Message *publication)
{
    node_counter_add(self, 0, sum_of(node_config(self)));
    node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static void plan(const void *config, FailureScope *scope)
{
    failure_node_down(scope, 5, 0, SIM_S);
    failure_note(scope, "sources_apart", 7, NAN);
}

static const MetricName counters[] = { { "connection_share", "1", "own sum", BETTER_LOWER, 0, "the sum of the keys" },
                                       METRIC_END };

#define NAMED(text) \
    { \
        .name = (text), .summary = "a test", .source = "a test", .params = params, .config_size = sizeof(Config) \
    }

static const Overlay overlay = { .variant = NAMED("own"), .parent = parent };
static const Overlay spanning = { .variant = NAMED("own-spanning"), .from_mesh = true, .build = build };
static const Protocol protocol = {
    .variant = NAMED("own"), .publish = publish, .receive = receive, .counters = counters
};
static const Failure failure = { .variant = NAMED("own"), .plan = plan };

const Overlay *const banyan_overlays[] = { &overlay, &spanning, NULL };
const Protocol *const banyan_protocols[] = { &protocol, NULL };
const Failure *const banyan_failures[] = { &failure, NULL };
