/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A random internet for each run: transit domains, which forward traffic, and stub domains with the hosts.  Each stub
 * domain is connected to one transit router.  The path between two stub domains uses only transit routers.
 *
 * Each domain is a random graph in which each possible link exists with the same probability.  It is drawn again until
 * it is connected.  Unlike in the generator GT-ITM, latencies come from distributions, and domains have equal sizes. */
#include "core/error.h"
#include "core/facts.h"
#include "core/owner.h"
#include "core/phrase.h"
#include "graph/analyse.h"
#include "graph/edges.h"
#include "graph/routers.h"
#include "network/network.h"

#define TRIES 1000
#define MOST_CELLS ((uint64_t)1 << 27)          /* maximum number of latencies within stub domains; they take 1 GiB */

typedef struct {
    uint32_t domains, routers, stubs, size;
    Distribution backbone, transit, uplink, local;
    double domain_links, transit_links, stub_links;
} Config;

/* A generated network.  Hosts are placed on stub routers.  The stub routers are numbered domain by domain, and the stub
 * domains are numbered in the order of their transit routers. */
typedef struct {
    const Config *config;
    Routers *transit;
    SimTime *within;                            /* latencies within each stub domain: size * size values per domain */
    uint8_t *next;                              /* for each of these paths: its second router, within the domain */
    uint8_t *gateways;                          /* for each stub domain: its router with the uplink */
    SimTime *out;                               /* latency from each stub router to its transit router */
    Owner *owner;                               /* of the network and its members */
} Internet;

static const Param params[] = {
    { "domains", PARAM_COUNT, FIELD(domains), "10", 1, 1000, "number of transit domains", NULL },
    { "transit-routers", PARAM_COUNT, FIELD(routers), "5", 1, 1000, "routers per transit domain", NULL },
    { "stubs", PARAM_COUNT, FIELD(stubs), "10", 1, 10000, "stub domains per transit router", NULL },
    { "stub-routers", PARAM_COUNT, FIELD(size), "10", 1, 100, "routers per stub domain", NULL },
    { "backbone", PARAM_DURATION_LAW, FIELD(backbone), "50 ms", 0, 0,
      "latency of a link between transit domains", NULL },
    { "transit", PARAM_DURATION_LAW, FIELD(transit), "20 ms", 0, 0, "latency of a link within a transit domain", NULL },
    { "uplink", PARAM_DURATION_LAW, FIELD(uplink), "5 ms", 0, 0,
      "latency between a stub domain and its transit router", NULL },
    { "local", PARAM_DURATION_LAW, FIELD(local), "2 ms", 0, 0, "latency of a link within a stub domain", NULL },
    { "domain-links", PARAM_SHARE, FIELD(domain_links), "0.6", 0, 0,
      "probability of a link between two transit domains", NULL },
    { "transit-links", PARAM_SHARE, FIELD(transit_links), "0.6", 0, 0,
      "probability of a link between two routers of a transit domain", NULL },
    { "stub-links", PARAM_SHARE, FIELD(stub_links), "0.42", 0, 0,
      "probability of a link between two routers of a stub domain", NULL },
    PARAM_END
};

KEY_FACTS(params, { "backbone transit uplink local", KEY_IS_LATENCY, NULL })

static uint32_t transit_count(const Config *config) { return config->domains * config->routers; }
static uint64_t stub_count(const Config *config) { return (uint64_t)transit_count(config) * config->stubs; }

static uint32_t places(const void *config)
{
    return (uint32_t)(stub_count(config) * ((const Config *)config)->size);
}

static void check(void *data, const Keys *keys)
{
    const Config *config = data;
    if (transit_count(config) > 20000)
        keys_fault(keys, "latency", "%u transit routers are too many; use at most 20000", transit_count(config));
    else if (stub_count(config) * config->size * config->size > MOST_CELLS)
        keys_fault(keys, "latency", "%" G_GUINT64_FORMAT " stub domains with %u routers need more than 1 GiB; "
                   "use fewer or smaller stub domains", stub_count(config), config->size);
}

/* Sets `pairs` to the links of a connected random graph with `size` nodes; `share` is the probability of each link.
 * Returns false and sets *error if none is found. */
static bool draw_domain(Random *random, uint32_t size, double share, Edges *pairs, GError **error)
{
    g_autofree uint32_t *labels = g_new(uint32_t, size);
    for (unsigned t = 0; t < TRIES; t++) {
        pairs->count = 0;
        for (uint32_t a = 0; a < size; a++)
            for (uint32_t b = a + 1; b < size; b++)
                if (random_unit(random) < share) edges_add(pairs, a, b);
        g_autoptr(Graph) graph = graph_new(size, pairs->a, pairs->b, pairs->count);
        if (graph_components(graph, labels) == 1) return true;
    }
    g_autofree char *text = format_number(share * 100);
    return error_set(error, SIM_ERROR_TOPOLOGY, "no connected domain of %u routers found in %d tries with link "
                     "probability %s %%; use a larger probability", size, TRIES, text);
}

/* Draws the links between the transit domains, each between two random routers, and then the links within them. */
static bool draw_transit(Internet *net, Random random, Edges *pairs, GError **error)
{
    const Config *config = net->config;
    uint32_t size = config->routers;
    g_autoptr(GArray) links = g_array_new(FALSE, FALSE, sizeof(RouterLink));
    RouterLink link;
    if (!draw_domain(&random, config->domains, config->domain_links, pairs, error)) return false;
    for (size_t p = 0; p < pairs->count; p++) {
        link.a = pairs->a[p] * size + (uint32_t)random_below(&random, size);
        link.b = pairs->b[p] * size + (uint32_t)random_below(&random, size);
        link.ns = distribution_time(&config->backbone, &random);
        g_array_append_val(links, link);
    }
    for (uint32_t first = 0; first < transit_count(config); first += size) {
        if (!draw_domain(&random, size, config->transit_links, pairs, error)) return false;
        for (size_t p = 0; p < pairs->count; p++) {
            link.a = first + pairs->a[p];
            link.b = first + pairs->b[p];
            link.ns = distribution_time(&config->transit, &random);
            g_array_append_val(links, link);
        }
    }
    net->transit = owner_take_with(net->owner, routers_new(transit_count(config), links), routers_free);
    return true;
}

/* Floyd-Warshall algorithm for the shortest paths of a stub domain, which has at most 100 routers. */
static void close_paths(SimTime *d, uint8_t *next, uint32_t size)
{
    for (uint32_t i = 0; i < size * size; i++) next[i] = (uint8_t)(i % size);
    for (uint32_t k = 0; k < size; k++)
        for (uint32_t i = 0; i < size; i++)
            for (uint32_t j = 0; j < size; j++) {
                SimTime through = d[i * size + k] + d[k * size + j];
                if (through < d[i * size + j]) d[i * size + j] = through, next[i * size + j] = next[i * size + k];
            }
}

static bool draw_stub(Internet *net, uint64_t stub, Random random, Edges *pairs, GError **error)
{
    const Config *config = net->config;
    uint32_t size = config->size;
    SimTime *within = net->within + stub * size * size;
    if (!draw_domain(&random, size, config->stub_links, pairs, error)) return false;
    for (uint32_t i = 0; i < size * size; i++) within[i] = i % (size + 1) ? PATHS_NONE : 0;
    for (size_t p = 0; p < pairs->count; p++) {
        SimTime time = routers_draw_latency(&config->local, &random, PATHS_NONE);
        within[pairs->a[p] * size + pairs->b[p]] = within[pairs->b[p] * size + pairs->a[p]] = time;
    }
    close_paths(within, net->next + stub * size * size, size);
    uint32_t gateway = (uint32_t)random_below(&random, size);
    net->gateways[stub] = (uint8_t)gateway;
    SimTime up = routers_draw_latency(&config->uplink, &random, PATHS_NONE);
    for (uint32_t i = 0; i < size; i++) net->out[stub * size + i] = within[i * size + gateway] + up;
    return true;
}

static void unbuild(void *network)
{
    owner_free(((Internet *)network)->owner);
}

static void *build(const void *data, const NetworkScope *scope, GError **error)
{
    Owner *owner = owner_new();
    Internet *net = owner_alloc(owner, Internet, 1);
    net->owner = owner;
    net->config = data;
    uint64_t stubs = stub_count(data), key = random_key(scope->seed, "network/transit-stub/stub");
    uint32_t size = net->config->size;
    net->within = owner_alloc(owner, SimTime, stubs * size * size);
    net->next = owner_alloc(owner, uint8_t, stubs * size * size);
    net->gateways = owner_alloc(owner, uint8_t, stubs);
    net->out = owner_alloc(owner, SimTime, stubs * size);
    g_auto(Edges) pairs = { 0 };
    bool ok = draw_transit(net, random_stream(scope->seed, "network/transit-stub/transit", 0), &pairs, error);
    for (uint64_t s = 0; s < stubs && ok; s++) ok = draw_stub(net, s, random_keyed(key, s), &pairs, error);
    if (!ok) g_clear_pointer(&net, unbuild);
    return net;
}

static SimTime latency(const void *network, uint32_t from, uint32_t to)
{
    const Internet *net = network;
    uint32_t size = net->config->size, stub_a = from / size, stub_b = to / size;
    if (stub_a == stub_b) return net->within[(size_t)from * size + to % size];
    uint32_t stubs = net->config->stubs;
    return net->out[from] + routers_latency(net->transit, stub_a / stubs, stub_b / stubs) + net->out[to];
}

/* ---- physical links ----
 *
 * Those between transit routers come first.  Then each stub domain has size * size numbers: a * size + b for the link
 * between its routers a < b, and 0 for its uplink. */

typedef void Visit(void *data, uint32_t link);

static uint32_t first_link(const Internet *net, uint64_t stub)
{
    return routers_links(net->transit) + (uint32_t)(stub * net->config->size * net->config->size);
}

static uint32_t links(const void *network)
{
    const Internet *net = network;
    return first_link(net, stub_count(net->config));
}

/* The numbers of links per stub router, also those that no link has. */
static double degree(const void *data)
{
    const Config *config = data;
    double transit = config->domains * (config->domains * config->domain_links) +
                     transit_count(config) * (config->routers * config->transit_links);
    return config->size + transit / places(config);
}

/* Visits the path between the routers a and b of a stub domain. */
static void stub_path(const Internet *net, uint32_t stub, uint32_t a, uint32_t b, Visit *visit, void *data)
{
    uint32_t size = net->config->size;
    const uint8_t *next = net->next + (size_t)stub * size * size;
    while (a != b) {
        uint32_t after = next[a * size + b];
        visit(data, first_link(net, stub) + MIN(a, after) * size + MAX(a, after));
        a = after;
    }
}

static void path(const void *network, uint32_t from, uint32_t to, Visit *visit, void *data)
{
    const Internet *net = network;
    uint32_t size = net->config->size, stub_a = from / size, stub_b = to / size;
    if (stub_a == stub_b) {
        stub_path(net, stub_a, from % size, to % size, visit, data);
        return;
    }
    stub_path(net, stub_a, from % size, net->gateways[stub_a], visit, data);
    visit(data, first_link(net, stub_a));
    routers_path(net->transit, stub_a / net->config->stubs, stub_b / net->config->stubs, visit, data);
    visit(data, first_link(net, stub_b));
    stub_path(net, stub_b, net->gateways[stub_b], to % size, visit, data);
}

const Network network_transit_stub = {
    .variant = {
        .name = "transit-stub",
        .summary = "random topology of transit and stub domains: `latency = transit-stub(domains = 4, stubs = 3)`",
        .source = "E. W. Zegura, K. L. Calvert, S. Bhattacharjee, \"How to model an internetwork\", INFOCOM 1996",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .build = build, .free = unbuild, .latency = latency, .places = places,
    .path = path, .links = links, .degree = degree, .paths_on_request = true,
};

KIND_PHRASE(network_transit_stub,
    "along the paths through an Internet-like graph of routers (transit-stub, {domains} core domains)")
