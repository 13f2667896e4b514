/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The failure domains of one run (failure/domains.h). */
#include <string.h>

#include "scenario/nodes/domains.h"
#include "world/features/sites.h"
#include "world/setup/failure_scope.h"

/* Returns the domains of this run for a value of the key `domains`.  Free them. */
static Domains *domains_of_run(const World *world, const char *text)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t site = 0; world->sites && site < world->sites->count; site++)
        g_ptr_array_add(names, (gpointer)site_name(world, site));

    DomainSites sites = { world->sites ? world->sites->site_of : NULL, names };
    return domains_new(world->scenario, text, world->nodes, sites);
}

uint32_t failure_group_domains(FailureScope *scope, NodeId *nodes, uint32_t count)
{
    const char *text = failure_domains_text(scope->record->section);
    if (!text)
        return count;

    g_assert(!scope->record->domains);
    const Domains *domains = scope->record->domains =
        world_own_with(scope->world, domains_of_run(scope->world, text), (GDestroyNotify)domains_free);
    g_autofree NodeId *first = g_new(NodeId, domains->count);
    memset(first, 0xff, domains->count * sizeof *first);

    scope->next_in_domain = g_new(NodeId, scope->world->nodes);
    for (uint32_t i = count; i-- > 0;) {
        uint32_t domain = domains->of_node[nodes[i]];
        scope->next_in_domain[nodes[i]] = first[domain];
        first[domain] = nodes[i];
    }

    for (uint32_t domain = 0; domain < domains->count; domain++)
        if (first[domain] != NODE_NONE)
            nodes[scope->domains_offered++] = first[domain];
    return scope->domains_offered;
}

NodeId failure_next_in_domain(const FailureScope *scope, NodeId node)
{
    return scope->next_in_domain ? scope->next_in_domain[node] : NODE_NONE;
}

uint32_t failure_domain_of(const FailureScope *scope, NodeId node)
{
    return scope->record->domains ? scope->record->domains->of_node[node] : node;
}

void failure_note_domains(FailureScope *scope, double hit, double asked)
{
    if (scope->record->domains)
        failure_note(scope, FAILURE_METRIC_DOMAINS, hit, asked);
}
