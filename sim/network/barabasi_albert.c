/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Hosts on a network of routers that grows by preferential attachment: new routers prefer
 * routers with many links, so a few hubs are part of most paths, as in the internet. */
#include "core/facts.h"
#include "core/node.h"
#include "core/phrase.h"
#include "graph/routers.h"
#include "network/network.h"

typedef struct {
    uint32_t routers, links;
    Distribution latency;
} Config;

static const Param params[] = {
    { "routers", PARAM_COUNT, FIELD(routers), NULL, 2, 100000, "number of routers", NULL },
    { "links", PARAM_COUNT, FIELD(links), "2", 1, 1000, "number of links that each new router adds", NULL },
    { "delay", PARAM_DURATION_LAW, FIELD(latency), "uniform(1 ms, 20 ms)", 0, 0, "one-way latency of a link", NULL },
    PARAM_END
};

KEY_FACTS(params, { "delay", KEY_IS_LATENCY, NULL })

static void check(void *data, const Keys *keys)
{
    const Config *config = data;
    if (config->links < config->routers) return;
    keys_fault(keys, "latency", "%u links per router are too many for %u routers; use fewer links", config->links,
               config->routers);
}

/* Adds the routers one after the other.  The first few routers are all linked to each other.  Each later router draws
 * its neighbors from the list `ends`.  A router is in this list once for each of its links, so routers with many links
 * are drawn more often. */
static void *build(const void *data, const NetworkScope *scope, GError **error)
{
    const Config *config = data;
    Random random = random_stream(scope->seed, "network/barabasi-albert", 0);
    g_autoptr(GArray) links = g_array_new(FALSE, FALSE, sizeof(RouterLink));
    g_autoptr(GArray) ends = g_array_new(FALSE, FALSE, sizeof(NodeId));
    g_autofree NodeId *chosen = g_new(NodeId, config->links);
    for (NodeId joiner = 1; joiner < config->routers; joiner++) {
        uint32_t count = 0;
        while (count < MIN(config->links, joiner)) {
            NodeId pick = count;
            if (joiner > config->links) pick = g_array_index(ends, NodeId, random_below(&random, ends->len));
            if (node_find(chosen, count, pick) == count) chosen[count++] = pick;
        }
        for (uint32_t i = 0; i < count; i++) {
            RouterLink link = { joiner, chosen[i], routers_draw_latency(&config->latency, &random, PATHS_NONE / 2) };
            g_array_append_val(links, link);
            g_array_append_val(ends, joiner);
            g_array_append_val(ends, chosen[i]);
        }
    }
    return routers_new(config->routers, links);
}

static double degree(const void *config) { return 2.0 * ((const Config *)config)->links; }
static uint32_t places(const void *config) { return ((const Config *)config)->routers; }

const Network network_barabasi_albert = {
    .variant = {
        .name = "barabasi-albert",
        .summary = "hosts on routers linked by preferential attachment: `latency = barabasi-albert(5000, 2)`",
        .source = "A.-L. Barabási, R. Albert, \"Emergence of scaling in random networks\", Science 286, 1999",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .build = build, .free = routers_free, .latency = routers_latency, .places = places,
    .path = routers_path, .links = routers_links, .degree = degree,
};

KIND_PHRASE(network_barabasi_albert, "along the paths through a scale-free graph of {routers} routers")
