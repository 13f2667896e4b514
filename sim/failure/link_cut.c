/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Overlay links fail: messages in both directions are dropped. */
#include "failure/failure.h"

typedef struct {
    double fraction, probability;
    char *links;
    SimTime at, until;
} Config;

static const Param params[] = {
    { "fraction", PARAM_SHARE, FIELD(fraction), "", 0, 0,
      "share of the overlay links that fail; the number of links is rounded", NULL },
    { "probability", PARAM_SHARE, FIELD(probability), "", 0, 0,
      "probability that a link fails, independently of other links", NULL },
    { "links", PARAM_TEXT, FIELD(links), "", 0, 0,
      "the links that fail, for example 0-5, 3-4; the two nodes need not be neighbors", NULL },
    FAILURE_SPAN(Config),
    PARAM_END
};

static void check(void *data, const Keys *keys)
{
    const Config *config = data;
    failure_check_one(keys, "fraction probability links", "no links selected");
    failure_check_span(keys, config->at, config->until);
    if (!config->links) return;
    g_auto(GStrv) list = parse_list(config->links);
    NodeId a, b;
    for (char **link = list; *link; link++)
        if (!failure_link_read(*link, &a, &b))
            keys_fault(keys, "links", "'%s' is not a link; write two different nodes, for example 0-5", *link);
    if (!*list) keys_fault(keys, "links", "the list is empty; write links, for example 0-5, 3-4");
}

/* With the key `probability`, each link fails independently.  With the key `fraction`, an exact number of random links
 * fails: `wanted` of the `left` links that were not considered yet (selection sampling). */
typedef struct { const Config *config; FailureScope *scope; uint64_t left, wanted, taken; } Picker;

static void consider(Picker *picker, NodeId a, NodeId b)
{
    Random *random = failure_random(picker->scope);
    bool take = isnan(picker->config->fraction) ? random_unit(random) < picker->config->probability
                                                : random_below(random, picker->left) < picker->wanted;
    picker->left--;
    if (!take) return;
    if (picker->wanted) picker->wanted--;
    picker->taken++;
    failure_link_down(picker->scope, a, b, picker->config->at, failure_until(picker->config->until));
}

static void cut_listed(const Config *config, FailureScope *scope)
{
    g_auto(GStrv) list = parse_list(config->links);
    NodeId a, b;
    for (char **link = list; *link; link++)
        if (failure_link_read(*link, &a, &b) && MAX(a, b) < failure_node_count(scope))
            failure_link_down(scope, a, b, config->at, failure_until(config->until));
}

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    if (config->links) {
        cut_listed(config, scope);
        return;
    }
    const Graph *graph = failure_overlay(scope)->graph;         /* NULL: every pair of nodes is a link */
    uint64_t nodes = failure_node_count(scope), links = graph ? graph_links(graph) : nodes * (nodes - 1) / 2;
    Picker picker = { config, scope, links, 0, 0 };
    if (!isnan(config->fraction)) picker.wanted = (uint64_t)floor(config->fraction * (double)links + 0.5);
    for (NodeId v = 0; !graph && v < nodes; v++)
        for (NodeId lower = 0; lower < v; lower++) consider(&picker, lower, v);
    for (NodeId v = 0; graph && v < nodes; v++)
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++)
            if (graph->links[i].to > v) consider(&picker, v, graph->links[i].to);
    double share = isnan(config->fraction) ? config->probability : config->fraction;
    if (links) failure_note(scope, "cut_share", (double)picker.taken / (double)links, share);
}

const Failure failure_link_cut = {
    .variant = {
        .name = "link-cut",
        .summary = "overlay links fail, temporarily or permanently",
        .source = "if `probability` is set, the model is bond percolation from random graph theory",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .target = FAILURE_LINK, .plan = plan,
};
