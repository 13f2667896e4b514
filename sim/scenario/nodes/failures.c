/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the domains of a failure, its place(…), and the sets at the ends of its links.  Counts its victims. */

#include "core/compare.h"
#include "core/fault.h"
#include "core/share.h"
#include "core/suggest.h"
#include "failure/link_cut.h"
#include "registry/plugins.h"
#include "scenario/groups.h"
#include "scenario/nodes/domains.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/nodes/selectors.h"
#include "scenario/sites.h"

/* ---- place(…) ---- */

/* The names that place(…) can mean in a failure, which include those of all sites. */
static GPtrArray *places_known(const Scenario *scenario)
{
    g_autoptr(GPtrArray) places = scenario_place_names(scenario);
    GPtrArray *known = g_ptr_array_new_with_free_func(g_free);
    const SiteLayout *sites = scenario->sites;
    if (sites && sites->kind == SITES_PLACES)
        g_ptr_array_extend_and_steal(known, network_place_names(scenario));
    for (uint32_t site = 0; sites && (sites->kind == SITES_BLOCKS || sites->kind == SITES_SETS) && site < sites->count;
         site++)
        g_ptr_array_add(known, site_name_new(scenario, site, 0));

    for (guint i = 0; i < places->len; i++)
        g_ptr_array_add(known, g_strdup(places->pdata[i]));
    return known;
}

static void check_places(const Scenario *scenario, const Keys *keys, const char *key, const Nodes *nodes)
{
    g_auto(GStrv) patterns = nodes_place_patterns(scenario, nodes);
    if (!patterns)
        return;
    if (!*patterns)
        keys_fault(keys, key, "place missing; write place(NAME)");

    g_autoptr(GPtrArray) known = places_known(scenario);
    for (char **pattern = patterns; *pattern; pattern++) {
        guint i = 0;
        while (i < known->len && !pattern_matches(*pattern, known->pdata[i]))
            i++;
        if (i < known->len)
            continue;

        g_autofree char *hint = known->len ? suggest_from(*pattern, known) : NULL;
        keys_fault(keys, key, "unknown site or place '%s'%s", *pattern,
                   hint ? hint : ", because the network has none with a name; add 'sites' to [network]");
    }
}

/* ---- links between sets ---- */

static void note_ends(const Scenario *scenario, const Keys *keys, const SetLink *link)
{
    g_autoptr(GArray) first = nodes_fixed(scenario, &link->ends[0]);
    g_autoptr(GArray) second = nodes_fixed(scenario, &link->ends[1]);
    if ((first && !first->len) || (second && !second->len))
        keys_note(keys, "links", "the %s end of a link has no node, so this link cuts nothing; use a set with nodes",
                  first && !first->len ? "first" : "second");
    if (!first || !second || link->is_one_way)
        return;

    g_autoptr(GArray) shared = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (guint i = 0; i < first->len; i++) {
        NodeId node = g_array_index(first, NodeId, i);
        if (g_array_binary_search(second, &node, compare_u32, NULL))
            g_array_append_val(shared, node);
    }
    if (!shared->len)
        return;

    g_autofree char *list = node_list_text(scenario, &g_array_index(shared, NodeId, 0), shared->len);
    keys_note(keys, "links",
              "the ends of a link overlap in %s; such a node is cut off from both ends, so use separate sets unless "
              "you mean that",
              list);
}

/* ---- domains ---- */

void making_domain_column(const Making *making, const Keys *keys)
{
    g_auto(DomainRule) rule;
    if (!domain_rule_parse(keys_value(keys, DOMAINS_KEY), &rule) || rule.kind != DOMAINS_COLUMN)
        return;

    guint column = making_find_column(making, keys, DOMAINS_KEY, rule.column);
    if (column != SHEET_NONE)
        node_rows_note_domains(making->scenario->rows, column);

    guint outer =
        rule.outer && column != SHEET_NONE ? making_find_column(making, keys, DOMAINS_KEY, rule.outer) : SHEET_NONE;
    if (outer != SHEET_NONE)
        node_rows_note_domains(making->scenario->rows, outer);
}

static void check_domain_rule(const Scenario *scenario, const Keys *keys, const char *text)
{
    g_auto(DomainRule) rule;
    (void)domain_rule_parse(text, &rule);
    if (rule.kind == DOMAINS_SITES && !scenario->network.sites)
        keys_fault(keys, DOMAINS_KEY, "the network has no sites; add 'sites' to [network], as in sites = 4");
    if (rule.kind == DOMAINS_BLOCKS && rule.blocks > scenario->nodes)
        keys_fault(keys, DOMAINS_KEY, "'%s' is out of range for %u nodes; use 1 to %u blocks", text, scenario->nodes,
                   scenario->nodes);
}

/* Counts the domains that have one of the nodes; NULL stands for all nodes. */
static uint32_t domains_among(const Domains *domains, const GArray *nodes)
{
    g_autofree bool *has_node = g_new0(bool, domains->count);
    uint32_t count = nodes ? 0 : domains->count;
    for (guint i = 0; nodes && i < nodes->len; i++) {
        NodeId node = g_array_index(nodes, NodeId, i);
        if (node >= domains->nodes)
            continue;

        uint32_t domain = domains->of_node[node];
        count += !has_node[domain];
        has_node[domain] = true;
    }
    return count;
}

static void note_domain_count(const Scenario *scenario, const Keys *keys, const Part *failure)
{
    const uint32_t *count = part_field(failure, "count", PARAM_COUNT);
    g_autoptr(Domains) domains = count && *count != PARAM_NO_COUNT ? domains_fixed(scenario, failure) : NULL;
    if (!domains)
        return;

    const Nodes *nodes = part_field(failure, "nodes", PARAM_NODES);
    g_autoptr(GArray) candidates = nodes->kind == NODES_ABSENT ? NULL : nodes_fixed(scenario, nodes);
    uint32_t offered = domains_among(domains, candidates);
    g_autofree char *noun = domain_noun_for(domains->noun, offered);
    if (*count > offered)
        keys_note(keys, "count", "with 'domains', it counts domains, and %s only %u %s; use %u or fewer",
                  candidates ? "the nodes are in" : "the scenario has", offered, noun, offered);
}

/* Sites often number their own racks, and the column alone then joins racks that have nothing in common. */
static void note_domain_across_sites(const Scenario *scenario, const Keys *keys, const Part *failure)
{
    g_auto(DomainRule) rule;
    (void)domain_rule_parse(failure_domains_text(failure), &rule);
    const uint32_t *site_of = scenario->rows ? scenario->rows->site_of : NULL;
    bool may_span = rule.kind == DOMAINS_COLUMN && !rule.outer && site_of;
    g_autoptr(Domains) domains = may_span ? domains_fixed(scenario, failure) : NULL;
    if (!domains)
        return;

    /* A domain that contains whole sites, such as a region, is no such mistake. */
    g_autofree NodeId *in_domain = g_new0(NodeId, domains->count);
    g_autofree NodeId *in_site = g_new0(NodeId, scenario->rows->site_names->len);
    NodeId count = MIN(domains->nodes, scenario->rows->count), spanning = NODE_NONE;
    for (NodeId v = 0; v < count; v++)
        in_domain[domains->of_node[v]] = in_site[site_of[v]] = v;

    bool splits_site = false;
    for (NodeId v = 0; v < count; v++) {
        splits_site |= domains->of_node[v] != domains->of_node[in_site[site_of[v]]];
        if (site_of[v] != site_of[in_domain[domains->of_node[v]]])
            spanning = MIN(spanning, v);
    }
    if (spanning == NODE_NONE || !splits_site)
        return;

    g_autofree char *label = domain_label(domains, domains->of_node[spanning]);
    keys_note(keys, DOMAINS_KEY,
              "%s spans several sites, and fails as one; if each site has its own, name both columns, as in "
              "column(site, rack)",
              label);
}

/* ---- stagger ---- */

/* Returns the most nodes that a key can name. */
static uint32_t nodes_most(const Making *making, const Nodes *nodes)
{
    const Scenario *scenario = making->scenario;
    const Group *group = nodes->kind == NODES_MEMBERS ? scenario_group(scenario, nodes->group) : NULL;
    if (group)
        return nodes_most(making, &group->members);
    if (nodes->kind == NODES_EACH)
        return 1;

    g_autoptr(GArray) fixed = nodes->kind == NODES_ABSENT ? NULL : nodes_fixed(scenario, nodes);
    if (fixed)
        return fixed->len;

    uint32_t count =
        nodes->kind == NODES_SET ? making_set_size(making, nodes->group) : nodes_count(nodes, scenario->nodes);
    return MIN(count, scenario->nodes);
}

/* Returns the most nodes or domains from which a crash selects. */
static uint32_t candidates_most(const Making *making, const Part *crash)
{
    const Scenario *scenario = making->scenario;
    const Nodes *nodes = part_field(crash, "nodes", PARAM_NODES);
    uint32_t most = nodes_most(making, nodes);

    g_autoptr(Domains) domains = domains_fixed(scenario, crash);
    if (domains) {
        g_autoptr(GArray) fixed = nodes->kind == NODES_ABSENT ? NULL : nodes_fixed(scenario, nodes);
        return MIN(most, domains_among(domains, fixed));
    }

    g_auto(DomainRule) rule;
    (void)domain_rule_parse(failure_domains_text(crash), &rule);
    uint32_t count = rule.kind == DOMAINS_SITES ? scenario->sites->count : rule.blocks;
    return count ? MIN(most, count) : most;
}

/* Returns the value of Part.turns.  With `probability`, less than one run in a million has more. */
static uint32_t turns_most(const Making *making, const Part *failure)
{
    enum { DEVIATIONS = 5 };
    const SimTime *stagger = part_field(failure, "stagger", PARAM_DURATION);
    if (!stagger || !*stagger || registry_is_added(failure->variant))
        return 0;

    uint32_t candidates = candidates_most(making, failure);
    double fraction = *(const double *)part_field(failure, "fraction", PARAM_SHARE);
    double mean = *(const double *)part_field(failure, "probability", PARAM_SHARE) * candidates;
    if (!isnan(fraction))
        return (uint32_t)share_count(fraction, candidates);
    if (!isnan(mean))
        return mean > 0 ? (uint32_t)fmin(ceil(mean + DEVIATIONS * (sqrt(mean) + 1)), candidates) : 0;
    return MIN(candidates, *(const uint32_t *)part_field(failure, "count", PARAM_COUNT));
}

/* ---- all of them ---- */

void fits_failure_selectors(const Making *making, Part *failure)
{
    const Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "failure", failure->name);
    const GArray *links = link_cut_set_links(failure->variant, failure->config);
    const Nodes *nodes = part_field(failure, "nodes", PARAM_NODES);
    if (nodes)
        check_places(scenario, keys, "nodes", nodes);
    for (guint i = 0; links && i < links->len; i++)
        for (int end = 0; end < 2; end++)
            check_places(scenario, keys, "links", &g_array_index(links, SetLink, i).ends[end]);
    check_domain_rule(scenario, keys, failure_domains_text(failure));
    if (faults_count(making->faults))
        return;

    for (guint i = 0; links && i < links->len; i++)
        note_ends(scenario, keys, &g_array_index(links, SetLink, i));
    note_domain_count(scenario, keys, failure);
    note_domain_across_sites(scenario, keys, failure);
    failure->turns = turns_most(making, failure);
}
