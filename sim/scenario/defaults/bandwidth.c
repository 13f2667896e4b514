/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The bandwidths of a typical node, without drawing them: the weighted median of the mixture of node sets, access classes
 * and [network].  A distribution enters with evenly spaced quantiles. */
#include <math.h>

#include "core/compare.h"
#include "scenario/defaults/supply.h"
#include "scenario/node_names.h"
#include "scenario/sets/sets.h"

enum { QUANTILES = 99 }; /* odd, so that the median is one of them */
enum { MAX_SAMPLED_NODES = 10000 };

#define HALF (0.5 - 1e-9) /* of two equal halves, the slower one decides, despite rounding errors */

typedef struct {
    double rate;  /* bit/s; must be the first member */
    double share; /* of all nodes */
} Component;

/* The shares of the nodes that take their bandwidth from each origin. */
typedef struct {
    size_t field;         /* of the bandwidth, in NetworkSettings */
    uint32_t class_count; /* 0 unless classes give this bandwidth */
    double of_set[SETS_MOST];
    double of_network;  /* from [network], or from a randomly drawn class */
    GArray *components; /* array of Component */
} Mixture;

static void add_constant(Mixture *mixture, double rate, double share)
{
    g_array_append_val(mixture->components, ((Component){ fmax(rate, 1), share }));
}

static void add_law(Mixture *mixture, const Distribution *law, double share)
{
    if (law->kind == LAW_ABSENT || law->kind == LAW_CONSTANT) {
        add_constant(mixture, law->kind == LAW_ABSENT ? INFINITY : law->a, share);
        return;
    }

    for (int i = 0; i < QUANTILES; i++)
        add_constant(mixture, distribution_quantile(law, (i + 0.5) / QUANTILES), share / QUANTILES);
}

static void add_class(Mixture *mixture, const NetworkClass *class, double share)
{
    add_constant(mixture, mixture->field == LINK_FIELD(upload) ? class->upload : class->download, share);
}

/* Divides the share of one node among the origins, in their order of precedence.  A set without this bandwidth has the
 * share 0. */
static void add_node(Mixture *mixture, const Scenario *scenario, const double *set_shares, NodeId node, double share)
{
    for (uint32_t s = scenario->sets ? scenario->sets->count : 0; s-- > 0;) {
        const Nodes *members = &scenario->sets->list[s].members;
        if (!set_shares[s])
            continue;

        double probability = members->kind == NODES_LISTED ? nodes_contain(members, node) : set_shares[s];
        mixture->of_set[s] += share * probability;
        share *= 1 - probability;
    }

    for (uint32_t i = 0; i < mixture->class_count; i++) {
        const NetworkClass *class = &scenario->network.class_list[i];
        if (class->first <= node && node <= class->last) {
            add_class(mixture, class, share);
            return;
        }
    }
    mixture->of_network += share;
}

static void add_network(Mixture *mixture, const NetworkSettings *network)
{
    if (!mixture->class_count)
        add_law(mixture, G_STRUCT_MEMBER_P(network, mixture->field), mixture->of_network);

    double before = 0;
    for (uint32_t i = 0; i < mixture->class_count; i++) {
        const NetworkClass *class = &network->class_list[i];
        if (class->first != NODE_NONE)
            continue;
        add_class(mixture, class, (class->up_to - before) * mixture->of_network);
        before = class->up_to;
    }
}

static double weighted_median(GArray *components)
{
    g_array_sort(components, compare_doubles);

    double sum = 0;
    FOR_ITEMS (const Component, component, components) {
        sum += component->share;
        if (sum >= HALF)
            return component->rate;
    }
    return INFINITY;
}

/* Returns the median of a bandwidth over all nodes, bit/s; INFINITY: unlimited. */
static double median_of(const Making *making, size_t field)
{
    const Scenario *scenario = making->scenario;
    uint32_t set_count = scenario->sets ? scenario->sets->count : 0;
    double set_shares[SETS_MOST] = { 0 };
    bool has_own = false;
    for (uint32_t s = 0; s < set_count; s++) {
        if (sets_link_value(scenario->sets, UINT64_C(1) << s, field))
            set_shares[s] = making_set_share(making, scenario->sets->list[s].name);
        has_own |= set_shares[s] > 0;
    }

    g_autoptr(GArray) components = g_array_new(FALSE, FALSE, sizeof(Component));
    bool is_access = field == LINK_FIELD(upload) || field == LINK_FIELD(download);
    Mixture mixture = { field, is_access ? scenario->network.class_count : 0, .components = components };
    uint32_t sampled = MIN(scenario->nodes, has_own || mixture.class_count ? MAX_SAMPLED_NODES : 1);
    for (uint64_t i = 0; i < sampled; i++)
        add_node(&mixture, scenario, set_shares, (NodeId)(i * scenario->nodes / sampled), 1.0 / sampled);

    for (uint32_t s = 0; s < set_count; s++)
        if (mixture.of_set[s] > 0)
            add_law(&mixture, sets_link_value(scenario->sets, UINT64_C(1) << s, field), mixture.of_set[s]);
    add_network(&mixture, &scenario->network);
    return weighted_median(components);
}

/* Returns the part of its site's links that a typical node gets. */
static double share_of_site(const Making *making)
{
    const Scenario *scenario = making->scenario;
    if (!scenario->network.sites)
        return INFINITY;

    /* Sites that come from places, sets or columns are not counted yet.  Assume as many as each has nodes. */
    double sites;
    if (!parse_number(scenario->network.sites, &sites, NULL) || sites < 1)
        sites = sqrt(MAX(scenario->nodes, 1));
    else if (sites == 1)
        return INFINITY; /* no message leaves the site */

    double of_site = fmin(median_of(making, LINK_FIELD(site_upload)), median_of(making, LINK_FIELD(site_download)));
    return of_site / fmax(scenario->nodes / sites, 1);
}

void defaults_find_bandwidths(Making *making)
{
    DefaultBasis *basis = &making->basis;
    basis->upload = median_of(making, LINK_FIELD(upload));

    double access = fmin(basis->upload, median_of(making, LINK_FIELD(download)));
    double of_link = scenario_file(making->scenario) ? median_of(making, LINK_FIELD(link_bandwidth)) : INFINITY;
    basis->bottleneck = fmin(fmin(access, median_of(making, LINK_FIELD(rate))), fmin(of_link, share_of_site(making)));
}
