/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/risk_parts.h"

#include <math.h>

#include "core/compare.h"
#include "world/features/sites.h"
#include "world/observe/measure/planned_damage.h"
#include "world/publications.h"

/* A site counts in full if it is cut off at least once in so many runs, and else in proportion to its chance.  Either
 * way, an interval allows for its mean loss until about 10,000 runs. */
#define RUNS_PER_ISOLATION 3000.0

/* An overlay link that leaves a site. */
typedef struct {
    uint32_t from, to; /* sites */
    bool is_cut;
} SiteLink;

typedef struct {
    uint32_t nodes, down;
    uint32_t useless; /* as relays: those that are down, and those that stop their copies */
    bool has_source;
    uint32_t links; /* that leave it, and are not lost in every run */
    double chance;  /* that all these fail */
} SiteState;

static int by_sites(const void *a, const void *b)
{
    const SiteLink *x = a, *y = b;
    return x->from != y->from ? compare_u32(&x->from, &y->from) : compare_u32(&x->to, &y->to);
}

/* Returns an array of SiteLink, sorted by both sites.  Free it.  Counts the cut links within sites too. */
static GArray *links_between_sites(const World *world, const PlannedDamage *damage, double *cut_within)
{
    const Graph *graph = world->graph;
    GArray *links = g_array_new(FALSE, FALSE, sizeof(SiteLink));
    for (NodeId v = 0; v < graph->nodes; v++) {
        for (uint32_t i = graph->first[v]; i < graph->first[v + 1]; i++) {
            SiteLink link = { site_of(world, v), site_of(world, graph->links[i].to), bit_get(damage->cut, i) };
            if (link.from != link.to)
                g_array_append_val(links, link);
            else
                *cut_within += link.is_cut;
        }
    }

    g_array_sort(links, by_sites);
    return links;
}

/* Removes the links between two sites if all of them are cut, or if one site has failed as a whole.  No other choice
 * of the nodes would have saved these. */
static void remove_severed(GArray *links, const SiteState *sites)
{
    SiteLink *list = (SiteLink *)links->data;
    guint kept = 0;
    for (guint first = 0, end = 0; first < links->len; first = end) {
        bool all_are_cut = true;
        for (; end < links->len && by_sites(&list[first], &list[end]) == 0; end++)
            all_are_cut &= list[end].is_cut;

        const SiteState *peer = &sites[list[first].to];
        for (guint i = first; i < end && !all_are_cut && peer->useless < peer->nodes; i++)
            list[kept++] = list[i];
    }
    g_array_set_size(links, kept);
}

static double share_up(const SiteState *site)
{
    return 1 - (double)site->useless / site->nodes;
}

/* Sets `links` and `chance`.  Each further link of a site needs another of the failed nodes and links. */
static void find_chances(const World *world, const PlannedDamage *damage, double failed_nodes, SiteState *sites)
{
    double cut = 0;
    g_autoptr(GArray) links = links_between_sites(world, damage, &cut);
    remove_severed(links, sites);
    for (guint i = 0; i < links->len; i++)
        cut += g_array_index(links, SiteLink, i).is_cut;

    double share_cut = cut / fmax(world->graph->first[world->nodes], 1);
    double failed = failed_nodes + cut / 2;
    for (guint i = 0; i < links->len && failed > 0; i++) {
        const SiteLink *link = &g_array_index(links, SiteLink, i);
        SiteState *site = &sites[link->from];
        double works = share_up(site) * share_up(&sites[link->to]) * (1 - share_cut);
        double unused = fmax(failed - site->links, 0) / failed;
        site->chance = (site->links ? site->chance : 1) * (1 - works) * unused;
        site->links++;
    }
}

double site_risk_behind(const World *world)
{
    if (!world->scenario->overlay_settings.by_site || !world->graph || world->topology->trees ||
        !any_failure_hits(world))
        return NAN;

    PlannedDamage damage = planned_damage(world, NULL);
    g_autofree SiteState *sites = g_new0(SiteState, world->sites->count);
    double nodes_down = 0;
    double failed_nodes = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        SiteState *site = &sites[site_of(world, v)];
        bool is_useless = bit_get(damage.down, v) || bit_get(damage.stopping, v);
        site->nodes++;
        site->down += bit_get(damage.down, v);
        site->useless += is_useless;
        nodes_down += bit_get(damage.down, v);
        failed_nodes += is_useless;
    }
    find_chances(world, &damage, failed_nodes, sites);

    for (uint32_t i = 0; i < world->publishing->source_count; i++)
        sites[site_of(world, world->publishing->source_nodes[i])].has_source = true;

    /* If the site of a source is cut off, all others are lost. */
    double largest = 0;
    for (uint32_t i = 0; i < world->sites->count; i++) {
        if (sites[i].useless == sites[i].nodes && !sites[i].has_source)
            continue; /* it is lost in every run */

        double inside = sites[i].nodes - sites[i].down;
        double lost = sites[i].has_source ? world->nodes - nodes_down - inside : inside;
        largest = fmax(largest, lost * fmin(RUNS_PER_ISOLATION * sites[i].chance, 1));
    }
    return largest > 0 ? largest : NAN;
}
