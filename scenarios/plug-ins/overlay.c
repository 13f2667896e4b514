/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An overlay: each node is linked to the next `reach` nodes.  [overlay] kind = band */
#include "overlay/overlay.h"

BANYAN_PLUGIN

typedef struct {
    uint32_t reach;
} Config;

static const Param params[] = {
    { "reach", PARAM_COUNT, FIELD(reach), "1", 1, 100, "number of neighbors on each side", NULL }, PARAM_END
};

static double degree(const void *config, double nodes)
{
    return MIN(2.0 * ((const Config *)config)->reach, nodes);
}

static Topology *build(const void *config, const OverlayScope *scope, GError **error)
{
    (void)error;
    uint32_t reach = ((const Config *)config)->reach;
    uint64_t links = 0, most = (uint64_t)scope->nodes * reach;
    NodeId *from = g_new(NodeId, most), *to = g_new(NodeId, most);
    for (NodeId a = 0; a < scope->nodes; a++)
        for (NodeId b = a + 1; b <= a + reach && b < scope->nodes; b++) {
            from[links] = a;
            to[links++] = b;
        }
    Graph *graph = graph_new(scope->nodes, from, to, links);
    g_free(from);
    g_free(to);
    return topology_new(scope->nodes, graph);
}

static const Overlay band = {
    .variant = { .name = "band",
                 .summary = "links to the next nodes",
                 .params = params,
                 .config_size = sizeof(Config) },
    .degree = degree,
    .build = build,
};

const Overlay *const banyan_overlays[] = { &band, NULL };
