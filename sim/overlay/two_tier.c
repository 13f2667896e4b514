/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two tiers: a core of relays, and clients that are linked only to core nodes.
 *
 * The simulator resolves `core` (KEY_SELECTS_CORE), so build_by_latency() gets a list of nodes, and fits() a count. */
#include "core/error.h"
#include "core/phrase.h"
#include "core/share.h"
#include "graph/edges.h"
#include "graph/hubs.h"
#include "overlay/built_in.h"

typedef enum { ATTACH_RANDOM, ATTACH_NEAREST } Attach;

typedef struct {
    Nodes core;
    uint32_t core_degree, uplinks;
    int attach;
} Config;

static const Param params[] = {
    { "core", PARAM_MEMBERS, FIELD(core), NULL, 0, 0,
      "the nodes that relay: a count or nodes(SET); a count takes the lowest numbers that are no source, spread "
      "evenly over the sites; they form the set `core`, and the other nodes the set `clients`",
      NULL },
    { "core-degree", PARAM_COUNT, FIELD(core_degree), "unlimited", 1, 1e9,
      "number of random neighbors that a core node has in the core; if this and `core` are odd, some have one more; "
      "unlimited: the core is a complete graph",
      NULL },
    { "uplinks", PARAM_COUNT, FIELD(uplinks), "1", 1, 1e9, "number of core nodes to which each client is linked",
      NULL },
    { "attach", PARAM_CHOICE, FIELD(attach), "random", 0, 0,
      "how a client chooses its core nodes: at random, or by the shortest round trip, with ties spread evenly",
      "random|nearest" },
    PARAM_END
};

/* A set whose size is unknown counts as one node per uplink. */
static double core_size(const Config *config, double nodes)
{
    if (config->core.kind == NODES_SHARE)
        return (double)share_count(config->core.share, (uint32_t)nodes);
    return config->core.kind == NODES_COUNT ? config->core.count : config->uplinks;
}

static double link_count(const Config *config, double nodes)
{
    double core = core_size(config, nodes);
    return core * MIN(config->core_degree, core - 1) / 2 + (nodes - core) * config->uplinks;
}

static double degree(const void *config, double nodes)
{
    return 2 * link_count(config, nodes) / nodes;
}

static bool has_random_core(const Config *config)
{
    return config->core_degree != PARAM_NO_COUNT;
}

static void fits(const void *data, uint32_t nodes, const Keys *keys)
{
    const Config *config = data;
    uint32_t core = config->core.count;
    if (config->core.kind != NODES_COUNT || !core || core > nodes)
        return;

    if (config->uplinks > core)
        overlay_fault(keys, "uplinks core",
                      "a client cannot have %u uplinks to %u core node%s; use at most uplinks = %u, or a larger core",
                      config->uplinks, core, core == 1 ? "" : "s", core);
    else if (has_random_core(config) && config->core_degree >= core)
        overlay_fault(keys, "core-degree core",
                      "a core node cannot have %u neighbors among %u others; use a lower 'core-degree', or remove it "
                      "for a complete graph",
                      config->core_degree, core - 1);
    else
        overlay_fits_links(keys, "core uplinks nodes", link_count(config, nodes));
}

/* Returns NULL if the core is too small.  fits() cannot tell that for a set whose size differs between runs. */
static Topology *build_by_latency(const void *data, const OverlayScope *scope, HubLatency *latency, const void *network)
{
    const Config *config = data;
    Random random = random_stream(scope->seed, "overlay/two-tier", 0);
    uint32_t count;
    g_autofree NodeId *core = nodes_resolve(&config->core, scope->nodes, NULL, 0, &random, &count);
    if (count < config->uplinks || (has_random_core(config) && count <= config->core_degree))
        return NULL;

    Edges edges = { 0 };
    g_autoptr(Graph) of_core =
        has_random_core(config) ? random_regular_graph(count, config->core_degree, &random) : graph_new_complete(count);
    edges_add_graph(&edges, of_core, core);

    g_autofree uint32_t *clients = g_new0(uint32_t, count);
    g_autofree uint32_t *chosen = g_new(uint32_t, config->uplinks);
    uint32_t passed = 0; /* the core nodes below `node` */
    for (NodeId node = 0; node < scope->nodes; node++) {
        if (passed < count && core[passed] == node) {
            passed++;
            continue;
        }

        if (config->attach == ATTACH_NEAREST)
            hubs_assign(&(Hubs){ core, clients, count, latency, network }, node, config->uplinks, chosen);
        else
            random_sample(&random, count, config->uplinks, chosen);
        for (uint32_t i = 0; i < config->uplinks; i++)
            edges_add(&edges, node, core[chosen[i]]);
    }
    return topology_new(scope->nodes, edges_graph(&edges, scope->nodes));
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    Topology *topology = build_by_latency(config, scope, equal_latency, NULL);
    if (!topology)
        (void)error_set(error, SIM_ERROR_TOPOLOGY,
                        "[overlay] core: the set has too few nodes in this run for 'uplinks' or "
                        "'core-degree'; use a larger set");
    return topology;
}

const Overlay overlay_two_tier = {
    .variant = {
        .name = "two-tier",
        .summary = "a core of relays, with clients that publish and receive, but never relay",
        .source = "B. Yang and H. Garcia-Molina, \"Designing a super-peer network\", ICDE 2003",
        .omits = "a client's move to another core node; the links never change, unless the protocol repairs its tree",
        .params = params, .config_size = sizeof(Config),
    },
    .fits = fits, .degree = degree, .build = build, .build_by_latency = build_by_latency,
};

KEY_FACTS(params, { "core", KEY_SELECTS_CORE, NULL }, { "uplinks core-degree", KEY_REDUNDANCY, NULL },
          { "attach", KEY_ASSUMPTION, NULL }, { "core", KEY_HEADING, "core nodes" },
          { "uplinks", KEY_HEADING, "uplinks per client" })

KIND_PHRASE(overlay_two_tier, "two tiers" GLOSS(": only the core relays"))

KEY_PHRASES(params, { "core", "{core} core [node/nodes]", NULL },
            { "core-degree", "each core node has at least {core-degree} random [neighbor/neighbors] in the core",
              NULL },
            { "uplinks", "a client has {uplinks} [uplink/uplinks]", NULL },
            { "attach", "it chooses the nearest core nodes", "attach = nearest" },
            { "attach", DETAIL("it chooses its core nodes at random"), NULL })

KIND_TRAITS(overlay_two_tier, { TRAIT_LINKS_BY_LATENCY, "attach = nearest" })
