/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/nodes/domains.h"

#include "registry/plugins.h"
#include "scenario/nodes/places.h"
#include "scenario/nodes/rows.h"
#include "scenario/sites.h"

const char *failure_domains_text(const Part *failure)
{
    char *const *text = part_field(failure, DOMAINS_KEY, PARAM_TEXT);
    if (!text || registry_is_added(failure->variant))
        return NULL;

    g_auto(DomainRule) rule;
    return domain_rule_parse(*text, &rule) && rule.kind != DOMAINS_OFF ? *text : NULL;
}

static void assign_sites(Domains *domains, uint32_t nodes, DomainSites sites)
{
    domains->count = sites.names->len;
    domains->of_node = g_memdup2(sites.of_node, nodes * sizeof *sites.of_node);
    domains->labels = g_ptr_array_new_with_free_func(g_free);
    for (guint site = 0; site < sites.names->len; site++)
        g_ptr_array_add(domains->labels, g_strconcat("site ", sites.names->pdata[site], NULL));
}

static void assign_column(Domains *domains, const NodeRows *rows, const char *title)
{
    guint column = node_table_column(rows->table, title, NULL);
    g_assert(column != SHEET_NONE);

    domains->of_node = g_new0(uint32_t, rows->size);
    domains->labels = node_rows_group(rows, column, domains->of_node);
    domains->count = domains->labels->len;
    for (NodeId v = 0, next = 0; v < rows->count; v++) {
        if (domains->of_node[v] != next)
            continue;

        g_autofree char *cell = node_rows_text(rows, v, column);
        g_autofree char *name = domains->labels->pdata[next];
        domains->labels->pdata[next++] = g_strjoin(" ", *cell ? domains->noun : "node", name, NULL);
    }
}

/* Splits each domain by the values of another column. */
static void split_by_column(Domains *domains, const NodeRows *rows, const char *title)
{
    g_autofree uint32_t *outer_of = g_new0(uint32_t, rows->size);
    g_autoptr(GPtrArray) outer = node_rows_group(rows, node_table_column(rows->table, title, NULL), outer_of);
    g_autoptr(GPtrArray) inner = g_steal_pointer(&domains->labels);
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

    domains->labels = g_ptr_array_new_with_free_func(g_free);
    for (NodeId v = 0; v < rows->count; v++) {
        g_autofree char *pair = g_strdup_printf("%u %u", domains->of_node[v], outer_of[v]);
        if (!g_hash_table_contains(numbers, pair)) {
            g_hash_table_insert(numbers, g_strdup(pair), GUINT_TO_POINTER(domains->labels->len));
            g_ptr_array_add(domains->labels,
                            g_strconcat(inner->pdata[domains->of_node[v]], " in ", outer->pdata[outer_of[v]], NULL));
        }
        domains->of_node[v] = GPOINTER_TO_UINT(g_hash_table_lookup(numbers, pair));
    }
    domains->count = domains->labels->len;
}

Domains *domains_new(const Scenario *scenario, const char *text, uint32_t nodes, DomainSites sites)
{
    g_auto(DomainRule) rule;
    bool is_valid = domain_rule_parse(text, &rule);
    g_assert(is_valid && rule.kind != DOMAINS_OFF);

    Domains *domains = g_new0(Domains, 1);
    domains->nodes = nodes;
    domains->noun = g_strdup(domain_rule_noun(&rule));
    if (rule.kind == DOMAINS_SITES) {
        assign_sites(domains, nodes, sites);
    } else if (rule.kind == DOMAINS_COLUMN) {
        assign_column(domains, scenario->rows, rule.column);
        if (rule.outer)
            split_by_column(domains, scenario->rows, rule.outer);
    } else {
        domains->of_node = g_new(uint32_t, nodes);
        domains->count = blocks_assign(rule.blocks, nodes, domains->of_node);
    }
    return domains;
}

Domains *domains_fixed(const Scenario *scenario, const Part *failure)
{
    const char *text = failure_domains_text(failure);
    if (!text)
        return NULL;

    g_auto(DomainRule) rule;
    (void)domain_rule_parse(text, &rule);
    g_auto(FixedLayout) layout = fixed_layout(scenario);
    if (layout.nodes > FIXED_NODES_MOST || (rule.kind == DOMAINS_SITES && !layout.site_of))
        return NULL;
    return domains_new(scenario, text, layout.nodes, (DomainSites){ layout.site_of, layout.site_names });
}

Domains *domains_of_recorded(const Scenario *scenario, const char *text, const GPtrArray *sites)
{
    g_auto(FixedLayout) layout = fixed_layout(scenario);
    if (layout.site_of && layout.nodes >= sites->len)
        return domains_new(scenario, text, sites->len, (DomainSites){ layout.site_of, layout.site_names });

    g_autoptr(GPtrArray) names = g_ptr_array_new();
    g_autoptr(GHashTable) numbers = g_hash_table_new(g_str_hash, g_str_equal);
    g_autofree uint32_t *site_of = g_new(uint32_t, sites->len);
    for (NodeId v = 0; v < sites->len; v++) {
        char *name = sites->pdata[v] ? sites->pdata[v] : "";
        if (!g_hash_table_contains(numbers, name)) {
            g_hash_table_insert(numbers, name, GUINT_TO_POINTER(names->len));
            g_ptr_array_add(names, name);
        }
        site_of[v] = GPOINTER_TO_UINT(g_hash_table_lookup(numbers, name));
    }
    return domains_new(scenario, text, sites->len, (DomainSites){ site_of, names });
}

void domains_free(Domains *domains)
{
    if (!domains)
        return;

    g_free(domains->of_node);
    g_free(domains->noun);
    g_clear_pointer(&domains->labels, g_ptr_array_unref);
    g_free(domains);
}

char *domain_label(const Domains *domains, uint32_t domain)
{
    g_assert(domain < domains->count);
    return domains->labels ? g_strdup(domains->labels->pdata[domain]) : g_strdup_printf("%s %u", domains->noun, domain);
}
