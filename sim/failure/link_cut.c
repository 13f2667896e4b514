/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Overlay links fail: messages in both directions are dropped. */
#include "failure/failure.h"

typedef struct { NodeId a, b; } Pair;

typedef struct {
    double fraction, probability;
    char *links;
    SimTime at, until;
    Pair *pairs;                /* the links that `links` lists */
    uint32_t count;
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

static void read_links(Config *config, const Keys *keys)
{
    g_auto(GStrv) list = parse_list(config->links);
    config->pairs = g_new0(Pair, g_strv_length(list) + 1);
    for (char **item = list; *item; item++) {
        Pair pair = { 0, 0 };
        if (!failure_link_read(*item, &pair.a, &pair.b))
            keys_fault(keys, "links", "'%s' is not a link; write two different nodes, for example 0-5", *item);
        config->pairs[config->count++] = pair;
    }
    if (!config->count) keys_fault(keys, "links", "the list is empty; write links, for example 0-5, 3-4");
}

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    failure_check_one(keys, "fraction probability links", "no links selected");
    failure_check_span(keys, config->at, config->until);
    if (config->links) read_links(config, keys);
}

/* Sets *a and *b to the ends of link number i in a complete overlay, with *a < *b.  The links are numbered in
 * this order: 0-1, 0-2, 1-2, 0-3, 1-3, … */
static void complete_link(uint64_t i, NodeId *a, NodeId *b)
{
    uint64_t high = (uint64_t)((1 + sqrt(1 + 8.0 * (double)i)) / 2);
    while (high * (high - 1) / 2 > i) high--;
    while ((high + 1) * high / 2 <= i) high++;
    *b = (NodeId)high;
    *a = (NodeId)(i - high * (high - 1) / 2);
}

static void cut(const Config *config, FailureScope *scope, NodeId a, NodeId b)
{
    failure_link_down(scope, a, b, config->at, failure_until(config->until));
}

/* Decides which links fail.  With the key `probability`, each link fails independently.  With the key `fraction`, the
 * number of failed links is always the same, and the links are random (selection sampling). */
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
    cut(picker->config, picker->scope, a, b);
}

/* Cuts the links that the key `links` lists.  Returns false if this key is not given. */
static bool cut_named(const Config *config, FailureScope *scope)
{
    uint32_t nodes = failure_node_count(scope);
    for (uint32_t i = 0; i < config->count; i++)
        if (config->pairs[i].a < nodes && config->pairs[i].b < nodes)
            cut(config, scope, config->pairs[i].a, config->pairs[i].b);
    return config->count > 0;
}

static void clear(void *data) { g_free(((Config *)data)->pairs); }

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    if (cut_named(config, scope)) return;
    const Topology *overlay = failure_overlay(scope);
    uint64_t nodes = failure_node_count(scope);
    uint64_t links = overlay->graph ? graph_links(overlay->graph) : nodes * (nodes - 1) / 2;
    Picker picker = { config, scope, links, 0, 0 };
    if (!isnan(config->fraction)) picker.wanted = (uint64_t)floor(config->fraction * (double)links + 0.5);
    for (uint64_t i = 0; !overlay->graph && i < links; i++) {
        NodeId a, b;
        complete_link(i, &a, &b);
        consider(&picker, a, b);
    }
    for (NodeId v = 0; overlay->graph && v < nodes; v++)
        for (uint32_t i = overlay->graph->first[v]; i < overlay->graph->first[v + 1]; i++)
            if (overlay->graph->links[i].to > v) consider(&picker, v, overlay->graph->links[i].to);
    double share = isnan(config->fraction) ? config->probability : config->fraction;
    if (links) failure_note(scope, "cut_share", (double)picker.taken / (double)links, share);
}

const Failure failure_link_cut = {
    .variant = {
        .name = "link-cut",
        .summary = "overlay links fail, temporarily or permanently",
        .source = "if `probability` is set, the model is bond percolation from random graph theory",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .target = FAILURE_LINK, .plan = plan,
};
