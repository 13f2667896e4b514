/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Uses the functions of Banyan 0.1.0 that only `pkg-config banyan-0.1` still has. */
#include "failure/failure.h"
#include "metric/metric.h"
#include "network/network.h"
#include "overlay/overlay.h"
#include "protocol/protocol.h"
#include "workload/workload.h"

BANYAN_PLUGIN

static uint32_t places(const void *config) { (void)config; return 50; }
static void *place(const void *config, const NetworkScope *scope, GError **error)
{
    (void)error;
    return network_place(scope, places(config));
}
static SimTime latency(const void *network, NodeId a, NodeId b)
{
    const uint32_t *at = network;
    return (1 + at[a] + at[b]) * SIM_MS;
}
static const Network sum = { .variant = { .name = "sum", .summary = "old" }, .places = places, .build = place,
                             .free = g_free, .latency = latency };

static void fits(const void *config, uint32_t nodes, const Keys *keys)
{
    (void)config;
    if (nodes % 2) overlay_fault(keys, (const char *const[]){ "kind", "nodes", NULL }, "%u is odd", nodes);
    overlay_fits_links(keys, (const char *const[]){ "nodes", NULL }, nodes);
}
static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    (void)config, (void)error;
    return topology_new(scope->nodes, graph_new_complete(scope->nodes));
}
static const Overlay even = { .variant = { .name = "even", .summary = "old" }, .fits = fits, .build = build };

static double idle(const void *config) { (void)config; return 0; }
static void publish(Node *self, const Message *message) { node_send_neighbors(self, NODE_NONE, message); }
static void receive(Node *self, NodeId from, const Message *message)
{
    (void)from;
    if (node_is_member(self, message->publication)) node_deliver(self, message);
}
static const Protocol direct = { .variant = { .name = "direct", .summary = "old" }, .idle = idle, .publish = publish,
                                 .receive = receive };

static SimTime last(const void *config) { (void)config; return 2 * SIM_S; }
static void two(const void *config, WorkloadScope *scope)
{
    (void)config;
    workload_publication(scope, SIM_S, 0, workload_node_count(scope), NULL);
    workload_coded(scope, 2 * SIM_S, 0, 100, NULL, (Code){ 3, 2 });
}
static const Workload twice = { .variant = { .name = "twice", .summary = "old" }, .last = last, .plan = two };

static const Param strike_params[] = { FAILURE_STRIKE, PARAM_END };
static void plan(const void *config, FailureScope *scope)
{
    const FailureStrike *strike = config;
    uint32_t count;
    NodeId *nodes = failure_pick(scope, &strike->who, &count);
    for (uint32_t i = 0; i < count; i++) failure_node_down(scope, nodes[i], strike->at, failure_until(strike->until));
    g_free(nodes);
}
static const Failure strike = {
    .variant = { .name = "strike", .summary = "old", .params = strike_params, .config_size = sizeof(FailureStrike),
                 .check = failure_strike_check },
    .plan = plan,
};

static const MetricName names[] = { { "node_down", "1", "messages to nodes that are down" }, { NULL, NULL, NULL } };
static void report(const Observation *seen, Report *out)
{
    report_value(out, drop_names[DROP_NODE_DOWN], (double)seen->counters.dropped[DROP_NODE_DOWN]);
}
static const Metric down = { .variant = { .name = "down", .summary = "old" }, .names = names, .report = report };

const Network *const banyan_networks[] = { &sum, NULL };
const Overlay *const banyan_overlays[] = { &even, NULL };
const Protocol *const banyan_protocols[] = { &direct, NULL };
const Workload *const banyan_workloads[] = { &twice, NULL };
const Failure *const banyan_failures[] = { &strike, NULL };
const Metric *const banyan_metrics[] = { &down, NULL };
