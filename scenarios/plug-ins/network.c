/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A network: the nodes stand on a line.  [network] latency = line(1 ms) */
#include "network/network.h"

BANYAN_PLUGIN

typedef struct {
    SimTime step;
} Config;

static const Param params[] = {
    { "step", PARAM_DURATION, FIELD(step), "1 ms", 1, 1e9, "latency from one node to the next", NULL }, PARAM_END
};

static SimTime latency(const void *config, uint32_t a, uint32_t b)
{
    return ((const Config *)config)->step * (a < b ? b - a : a - b);
}

static SimTime least(const void *config)
{
    return ((const Config *)config)->step;
}

static const Network line = {
    .variant = { .name = "line", .summary = "nodes on a line", .params = params, .config_size = sizeof(Config) },
    .latency = latency,
    .least = least,
};

const Network *const banyan_networks[] = { &line, NULL };
