/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/capacity.h"

#include <math.h>
#include <string.h>

typedef struct {
    double rate;   /* B/s */
    double bytes;  /* that must cross the link */
    double saving; /* maximum bytes that one omitted delivery saves */
} Demand;

typedef struct {
    Demand *links[CUT_KINDS];
    uint32_t *receivers; /* for each site: those of the current publication */
} Demands;

/* Adds bytes that must cross a link.  `deliveries` is the number of deliveries that depend on them. */
static void demand_add(Demand *demand, double bytes, uint32_t deliveries)
{
    if (!deliveries)
        return;
    demand->bytes += bytes;
    demand->saving = fmax(demand->saving, bytes / deliveries);
}

static void set_rates(Demands *demands, const Preview *preview)
{
    for (NodeId v = 0; v < preview_nodes(preview); v++) {
        PreviewedSite site = preview_site(preview, v);
        demands->links[CUT_SOURCE][v].rate = preview_upload(preview, v);
        demands->links[CUT_ALL_UPLINKS][0].rate += preview_upload(preview, v);
        demands->links[CUT_DOWNLINK][v].rate = preview_download(preview, v);
        demands->links[CUT_SITE_UPLINK][site.index].rate = site.upload;
        demands->links[CUT_SITE_DOWNLINK][site.index].rate = site.download;
    }
}

static void add_publication(Demands *demands, const Preview *preview, const PreviewedPublication *publication)
{
    double bytes = (double)publication->bytes;
    uint32_t sites = preview_site_count(preview), home = preview_site(preview, publication->source).index,
             receivers = 0;

    memset(demands->receivers, 0, sites * sizeof *demands->receivers);
    for (NodeId v = 0; v < preview_nodes(preview); v++) {
        if (!preview_is_receiver(preview, publication, v))
            continue;
        demand_add(&demands->links[CUT_DOWNLINK][v], bytes, 1);
        demands->receivers[preview_site(preview, v).index]++;
        receivers++;
    }

    demand_add(&demands->links[CUT_SOURCE][publication->source], bytes, receivers);
    demand_add(&demands->links[CUT_ALL_UPLINKS][0], bytes * receivers, receivers);
    demand_add(&demands->links[CUT_SITE_UPLINK][home], bytes, receivers - demands->receivers[home]);
    for (uint32_t site = 0; site < sites; site++)
        if (site != home)
            demand_add(&demands->links[CUT_SITE_DOWNLINK][site], bytes, demands->receivers[site]);
}

CutBounds capacity_bounds(const Preview *preview, const bool *selected, double seconds)
{
    size_t count = MAX(preview_nodes(preview), preview_site_count(preview));
    g_autofree Demand *links = g_new0(Demand, count * CUT_KINDS);
    g_autofree uint32_t *receivers = g_new(uint32_t, count);
    Demands demands = { .receivers = receivers };
    for (size_t kind = 0; kind < CUT_KINDS; kind++)
        demands.links[kind] = links + kind * count;
    set_rates(&demands, preview);

    const GArray *publications = preview_publications(preview);
    for (guint i = 0; i < publications->len; i++) {
        const PreviewedPublication *publication = &g_array_index(publications, PreviewedPublication, i);
        if (!selected || selected[publication->workload])
            add_publication(&demands, preview, publication);
    }

    CutBounds bounds = { { 0 }, { 0 } };
    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        for (const Demand *link = demands.links[kind]; link < demands.links[kind] + count; link++) {
            if (link->bytes == 0 || isinf(link->rate))
                continue;
            double capacity = link->rate * seconds;
            bounds.utilization[kind] = fmax(bounds.utilization[kind], link->bytes / capacity);
            bounds.lost[kind] += fmax(link->bytes - capacity, 0) / link->saving;
        }
    }
    return bounds;
}

CutKind capacity_bottleneck(const CutBounds *bounds)
{
    CutKind worst = CUT_SOURCE;
    for (CutKind kind = CUT_SOURCE; kind < CUT_KINDS; kind++)
        if (bounds->lost[kind] > bounds->lost[worst])
            worst = kind;
    return worst;
}

const char *capacity_link_name(CutKind kind)
{
    static const char *const names[CUT_KINDS] = { "uplink", "uplink", "downlink", "site uplink", "site downlink" };
    return names[kind];
}
