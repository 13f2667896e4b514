/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A tree in which each node has as many children as its upload can serve.  The fastest nodes are nearest to the root,
 * which gives the least depth that these numbers of children allow. */
#include <math.h>
#include <stdlib.h>

#include "core/children.h"
#include "core/compare.h"
#include "core/condition.h"
#include "core/facts.h"
#include "core/phrase.h"
#include "graph/heap.h"
#include "graph/tree.h"
#include "overlay/overlay.h"

typedef struct {
    double use;
    Distribution rate;
} Config;

static const Param params[] = {
    { "use", PARAM_SHARE, FIELD(use), CHILDREN_USE_TEXT, 0.001, 1,
      "share of a node's upload bandwidth available to its children; the node gets use * upload / rate children, "
      "rounded down",
      NULL },
    { "rate", PARAM_BANDWIDTH_LAW, FIELD(rate), "", 0, 0,
      "bandwidth that one child needs; default: the highest simultaneous rate of the workloads", "constant" },
    PARAM_END
};

KEY_CONDITIONS(params, { "use rate", "network.upload is set or network.classes is set or "
                                     "overlay.by-site = yes and network.site-upload is set" })

KEY_FACTS(params, { "rate", KEY_VARIED_IF_WRITTEN, NULL })

static void check(void *data, const Keys *keys)
{
    const Distribution *rate = &((const Config *)data)->rate;
    if (rate->kind == LAW_CONSTANT && rate->a < 1)
        keys_fault(keys, "rate", "'%s' is out of range; use 1 bit/s or more", keys_value(keys, "rate"));
}

/* Returns the upload bandwidth that a node needs for each child, bit/s.  `rate` is the peak rate of the workloads. */
static double upload_per_child(const void *data, double rate)
{
    const Config *config = data;
    return (config->rate.kind == LAW_CONSTANT ? config->rate.a : rate) / config->use;
}

typedef struct {
    double upload; /* bit/s */
    NodeId node;
    uint32_t children;
} Member;

static int fastest_first(const void *a, const void *b)
{
    const Member *x = a, *y = b;
    return COMPARE(y->upload, x->upload) ?: COMPARE(x->node, y->node);
}

/* Queues members[at] by the time that it would need to send a gigabit to each child, if it had one more. */
static void offer(Heap *full, const Member *members, uint32_t at)
{
    double ns = (members[at].children + 1.0) * 1e18 / members[at].upload;
    heap_push(full, (HeapItem){ .key = (SimTime)fmin(ns, 0x1p62), .low = at });
}

/* Node 0 is the root.  If all nodes in the tree are full, the next node joins the parent that it overloads least. */
static Topology *build_by_upload(const void *config, const OverlayScope *scope, const double *uploads, double per_child)
{
    uint32_t nodes = scope->nodes;
    g_autofree Member *members = g_new(Member, nodes);
    for (NodeId v = 0; v < nodes; v++)
        members[v] = (Member){ uploads[v], v, 0 };
    qsort(members + 1, nodes - 1, sizeof *members, fastest_first);

    NodeId *parents = g_new(NodeId, nodes);
    parents[0] = NODE_NONE;
    g_auto(Heap) full = { 0 };
    uint32_t open = 0; /* the members before this one are full */
    for (uint32_t next = 1; next < nodes; next++) {
        while (open < next && members[open].children >= children_for(members[open].upload, per_child))
            offer(&full, members, open++);

        HeapItem parent = { .low = open };
        if (open == next)
            heap_pop(&full, &parent);

        parents[members[next].node] = members[parent.low].node;
        members[parent.low].children++;
        if (open == next)
            offer(&full, members, parent.low);
    }

    return topology_new_trees(nodes, &parents, 1);
}

/* The tree for unlimited uploads. */
static NodeId parent_in_star(const void *config, NodeId node, Random *random)
{
    return 0;
}

/* The uploads are not known yet, so this assumes four children per node. */
static double depth(const void *config, double nodes)
{
    return fmax(1, log2(nodes) / 2);
}

const Overlay overlay_upload_tree = {
    .variant = {
        .name = "upload-tree",
        .summary = "tree in which a node has as many children as its upload bandwidth allows; the fastest nodes are at "
                   "the top, below node 0",
        .source = "a greedy construction, level by level in order of decreasing upload bandwidth; no paper",
        .omits = "the latencies between the nodes",
        .note = "if no parent has spare bandwidth, a node joins where uplink utilization stays lowest; with unlimited "
                "upload bandwidth, the tree is a star; for repairs, set max-degree = upload in [protocol]",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .depth = depth, .parent = parent_in_star,
    .upload_per_child = upload_per_child, .build_by_upload = build_by_upload,
};

KIND_PHRASE(overlay_upload_tree,
            "a tree " BRIEFLY("in which a node has as many children as its upload bandwidth allows",
                              "as wide as upload bandwidth allows"))

KIND_TRAITS(overlay_upload_tree, { TRAIT_ONE_COMPONENT, NULL }, { TRAIT_NO_CHOICE_OF_TREE, NULL },
            { TRAIT_GROWS_BY_NUMBER, NULL })
