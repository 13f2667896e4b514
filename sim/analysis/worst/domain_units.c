/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/worst/domain_units.h"

#include <string.h>

#include "core/error.h"
#include "graph/edges.h"
#include "scenario/edit.h"

#define PROBE "worst-domains"
#define PROBE_KEY "[failure " PROBE "] " DOMAINS_KEY ": " /* as in a Fault */

/* A section that crashes nothing lets the scenario check the value, as it would check the key. */
static Domains *domains_of_value(const Plan *plan, uint32_t variant, uint32_t point, const char *value,
                                 const RunResult *plain, GError **error)
{
    const Edit probe[] = { { "failure", PROBE, "kind", "crash", false },
                           { "failure", PROBE, "count", "0", false },
                           { "failure", PROBE, DOMAINS_KEY, value, false } };
    g_autoptr(Edited) edited = plan_edit(plan, variant, point, probe, G_N_ELEMENTS(probe));
    if (!edited->scenario) {
        const char *text = faults_at(edited->faults, 0)->text, *place = strstr(text, PROBE_KEY);
        (void)error_set(error, SIM_ERROR_SCENARIO, "--domains: %s", place ? place + strlen(PROBE_KEY) : text);
        return NULL;
    }

    g_autoptr(GPtrArray) sites = g_ptr_array_new();
    for (NodeId v = 0; v < plain->nodes->len; v++)
        g_ptr_array_add(sites, v < plain->sites->len ? (gpointer)g_array_index(plain->sites, SiteRow, v).site : NULL);
    return domains_of_recorded(edited->scenario, value, sites);
}

DomainUnits *domain_units_new(const Plan *plan, uint32_t variant, uint32_t point, const char *value,
                              const RunResult *plain, const bool *can_crash, Owner *owner, GError **error)
{
    Domains *domains = domains_of_value(plan, variant, point, value, plain, error);
    if (!domains)
        return NULL;

    owner_take_with(owner, domains, (GDestroyNotify)domains_free);
    DomainUnits *units = owner_alloc(owner, DomainUnits, 1);
    *units = (DomainUnits){ domains, plain->nodes->len, owner_alloc(owner, NodeId, plain->nodes->len) };
    g_autofree NodeId *first = g_new(NodeId, domains->count);
    memset(first, 0xff, domains->count * sizeof *first);

    for (NodeId v = 0; v < units->nodes; v++) {
        NodeId *leader = &first[domains->of_node[v]];
        if (can_crash[v] && *leader == NODE_NONE)
            *leader = v;
        units->leader[v] = can_crash[v] ? *leader : v;
    }
    return units;
}

Graph *domain_units_contract(const DomainUnits *units, Graph *graph)
{
    if (!graph)
        return NULL;

    Edges edges = { 0 };
    edges_add_graph(&edges, graph, units->leader);
    graph_free(graph);
    return edges_graph(&edges, units->nodes);
}
