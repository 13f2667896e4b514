/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for 0.5.0 whose own keys and metric have names that Banyan has introduced since. */
#include "network/network.h"
#include "overlay/overlay.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t sites, by_site, crashed_nodes;
} Config;

static const Param params[] = { { "sites", PARAM_COUNT, FIELD(sites), "1", 1, 100, "a number", NULL },
                                { "by-site", PARAM_COUNT, FIELD(by_site), "0", 0, 100, "another number", NULL },
                                { "crashed-nodes", PARAM_COUNT, FIELD(crashed_nodes), "0", 0, 100, "a third", NULL },
                                PARAM_END };

static SimTime latency(const void *config, uint32_t a, uint32_t b)
{
    const Config *own = config;
    return (own->sites + own->crashed_nodes) * SIM_MS;
}

static NodeId parent(const void *data, NodeId node, Random *random)
{
    const Config *config = data;
    return (node - 1) / (config->sites + config->by_site);
}

static void publish(Node *self, const Message *publication)
{
    node_counter_add(self, 0, ((const Config *)node_config(self))->sites);
    node_send_neighbors(self, NODE_NONE, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        node_send_neighbors(self, from, message);
}

static const MetricName counters[] = { { "site_bytes", "B", "own count", BETTER_LOWER, 0, "the key sites" },
                                       METRIC_END };

#define OWN \
    { \
        .name = "own", .summary = "a test", .source = "a test", .params = params, .config_size = sizeof(Config) \
    }

static const Network network = { .variant = OWN, .latency = latency };
static const Overlay overlay = { .variant = OWN, .parent = parent };
static const Protocol protocol = { .variant = OWN, .publish = publish, .receive = receive, .counters = counters };

const Network *const banyan_networks[] = { &network, NULL };
const Overlay *const banyan_overlays[] = { &overlay, NULL };
const Protocol *const banyan_protocols[] = { &protocol, NULL };
