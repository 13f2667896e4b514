/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The median upload bandwidth, without drawing it: the weighted median of the mixture of node sets, access classes and
 * [network] upload.  A distribution enters with evenly spaced quantiles. */
#include <math.h>

#include "core/compare.h"
#include "scenario/defaults/supply.h"
#include "scenario/node_names.h"
#include "scenario/sets/sets.h"

enum { QUANTILES = 99 }; /* odd, so that the median is one of them */
enum { MAX_SAMPLED_NODES = 10000 };

#define HALF (0.5 - 1e-9) /* of two equal halves, the slower one decides, despite rounding errors */

typedef struct {
    double upload; /* bit/s; must be the first member */
    double share;  /* of all nodes */
} Component;

/* The shares of the nodes that take their bandwidth from each origin. */
typedef struct {
    double of_set[SETS_MOST];
    double of_network;  /* from `upload`, or from a randomly drawn class */
    GArray *components; /* array of Component */
} Mixture;

static void add_constant(Mixture *mixture, double upload, double share)
{
    g_array_append_val(mixture->components, ((Component){ fmax(upload, 1), share }));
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

static const Distribution *upload_of_set(const NodeSets *sets, uint32_t set)
{
    return sets_link_value(sets, UINT64_C(1) << set, LINK_FIELD(upload));
}

/* Divides the share of one node among the origins, in their order of precedence. */
static void add_node(Mixture *mixture, const Scenario *scenario, const double *set_shares, NodeId node, double share)
{
    for (uint32_t s = scenario->sets ? scenario->sets->count : 0; s-- > 0;) {
        const Nodes *members = &scenario->sets->list[s].members;
        if (!upload_of_set(scenario->sets, s))
            continue;

        double probability = members->kind == NODES_LISTED ? nodes_contain(members, node) : set_shares[s];
        mixture->of_set[s] += share * probability;
        share *= 1 - probability;
    }

    for (uint32_t i = 0; i < scenario->network.class_count; i++) {
        const NetworkClass *class = &scenario->network.class_list[i];
        if (class->first <= node && node <= class->last) {
            add_constant(mixture, class->upload, share);
            return;
        }
    }
    mixture->of_network += share;
}

static void add_network(Mixture *mixture, const NetworkSettings *network)
{
    if (!network->class_count)
        add_law(mixture, &network->upload, mixture->of_network);

    double before = 0;
    for (uint32_t i = 0; i < network->class_count; i++) {
        const NetworkClass *class = &network->class_list[i];
        if (class->first != NODE_NONE)
            continue;
        add_constant(mixture, class->upload, (class->up_to - before) * mixture->of_network);
        before = class->up_to;
    }
}

static double weighted_median(GArray *components)
{
    g_array_sort(components, compare_doubles);

    double sum = 0;
    for (guint i = 0; i < components->len; i++) {
        const Component *component = &g_array_index(components, Component, i);
        sum += component->share;
        if (sum >= HALF)
            return component->upload;
    }
    return INFINITY;
}

double defaults_median_upload(const Making *making)
{
    const Scenario *scenario = making->scenario;
    uint32_t set_count = scenario->sets ? scenario->sets->count : 0;
    double set_shares[SETS_MOST] = { 0 };
    for (uint32_t s = 0; s < set_count; s++)
        set_shares[s] = making_set_share(making, scenario->sets->list[s].name);

    g_autoptr(GArray) components = g_array_new(FALSE, FALSE, sizeof(Component));
    Mixture mixture = { .components = components };
    uint32_t sampled = MIN(scenario->nodes, MAX_SAMPLED_NODES);
    for (uint64_t i = 0; i < sampled; i++)
        add_node(&mixture, scenario, set_shares, (NodeId)(i * scenario->nodes / sampled), 1.0 / sampled);

    for (uint32_t s = 0; s < set_count; s++)
        if (mixture.of_set[s] > 0)
            add_law(&mixture, upload_of_set(scenario->sets, s), mixture.of_set[s]);
    add_network(&mixture, &scenario->network);
    return weighted_median(components);
}

static double median_of(const Distribution *law)
{
    return law->kind == LAW_ABSENT ? INFINITY : fmax(distribution_quantile(law, 0.5), 1);
}

/* Returns the bandwidth of a typical node: that of a set with most nodes, or else that of [network].  Of two halves, the
 * slower one decides. */
static double typical_limit(const Making *making, size_t field)
{
    const NodeSets *sets = making->scenario->sets;
    double limit = INFINITY;
    double others = 1;
    for (uint32_t s = sets ? sets->count : 0; s-- > 0 && others >= HALF;) {
        const Distribution *law = sets_link_value(sets, UINT64_C(1) << s, field);
        double share = making_set_share(making, sets->list[s].name);
        if (law && share >= HALF) {
            limit = fmin(limit, median_of(law));
            others -= share;
        }
    }

    const Distribution *common = G_STRUCT_MEMBER_P(&making->scenario->network, field);
    return others >= HALF ? fmin(limit, median_of(common)) : limit;
}

double defaults_other_limits(const Making *making)
{
    const Scenario *scenario = making->scenario;
    const NetworkSettings *network = &scenario->network;
    double limit = fmin(typical_limit(making, LINK_FIELD(download)), median_of(&network->rate));
    if (scenario_file(scenario))
        limit = fmin(limit, median_of(&network->link_bandwidth));
    for (uint32_t i = 0; i < network->class_count; i++)
        limit = fmin(limit, network->class_list[i].download);
    if (!network->sites)
        return limit;

    /* Sites that come from places, sets or columns are not counted yet.  Assume as many as each has nodes. */
    double sites;
    if (!parse_number(network->sites, &sites, NULL) || sites < 1)
        sites = sqrt(MAX(scenario->nodes, 1));
    else if (sites == 1)
        return limit; /* no message leaves the site */

    double of_site =
        fmin(typical_limit(making, LINK_FIELD(site_upload)), typical_limit(making, LINK_FIELD(site_download)));
    return fmin(limit, of_site / fmax(scenario->nodes / sites, 1));
}
