/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/choose/capacity.h"

#include <math.h>

typedef struct {
    double rate;   /* B/s */
    double bytes;  /* that must cross the link */
    double saving; /* maximum bytes that one omitted delivery saves */
} Demand;

/* The links of one node, and of the site with the same number.  All uplinks together have the number 0. */
typedef Demand Links[CUT_KINDS];

/* Adds bytes that must cross a link.  `deliveries` is the number of deliveries that depend on them. */
static void demand_add(Demand *demand, double bytes, uint32_t deliveries)
{
    if (!deliveries)
        return;
    demand->bytes += bytes;
    demand->saving = fmax(demand->saving, bytes / deliveries);
}

static void set_rates(Links *links, const Preview *preview)
{
    for (NodeId v = 0; v < preview_nodes(preview); v++) {
        PreviewedSite site = preview_site(preview, v);
        links[v][CUT_SOURCE].rate = preview_upload(preview, v);
        links[0][CUT_ALL_UPLINKS].rate += preview_upload(preview, v);
        links[v][CUT_DOWNLINK].rate = preview_download(preview, v);
        links[site.index][CUT_SITE_UPLINK].rate = site.upload;
        links[site.index][CUT_SITE_DOWNLINK].rate = site.download;
    }
}

static void add_publication(Links *links, const Preview *preview, const PreviewedPublication *publication)
{
    double bytes = (double)publication->bytes;
    uint32_t sites = preview_site_count(preview), home = preview_site(preview, publication->source).index,
             receivers = 0;

    g_autofree uint32_t *in_site = g_new0(uint32_t, sites); /* the receivers */
    for (NodeId v = 0; v < preview_nodes(preview); v++) {
        if (!preview_is_receiver(preview, publication, v))
            continue;
        demand_add(&links[v][CUT_DOWNLINK], bytes, 1);
        in_site[preview_site(preview, v).index]++;
        receivers++;
    }

    demand_add(&links[publication->source][CUT_SOURCE], bytes, receivers);
    demand_add(&links[0][CUT_ALL_UPLINKS], bytes * receivers, receivers);
    demand_add(&links[home][CUT_SITE_UPLINK], bytes, receivers - in_site[home]);
    for (uint32_t site = 0; site < sites; site++)
        if (site != home)
            demand_add(&links[site][CUT_SITE_DOWNLINK], bytes, in_site[site]);
}

CutBounds capacity_bounds(const Preview *preview, const bool *selected, double seconds)
{
    size_t count = MAX(preview_nodes(preview), preview_site_count(preview));
    g_autofree Links *links = g_new0(Links, count);
    set_rates(links, preview);

    const GArray *publications = preview_publications(preview);
    FOR_ITEMS (const PreviewedPublication, publication, publications)
        if (!selected || selected[publication->workload])
            add_publication(links, preview, publication);

    CutBounds bounds = { { 0 }, { 0 } };
    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        for (size_t i = 0; i < count; i++) {
            const Demand *link = &links[i][kind];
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
