/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/forest.h"

/* The work goes from the leaves to the root: a node adds its count to its sender when all its children have done so. */
uint32_t *nodes_below(const NodeId *senders, uint32_t nodes)
{
    enum { DONE = -1 };
    uint32_t *below = g_new0(uint32_t, nodes);
    g_autofree int32_t *waiting = g_new0(int32_t, nodes);
    for (NodeId v = 0; v < nodes; v++)
        if (senders[v])
            waiting[senders[v] - 1]++;

    for (NodeId start = 0; start < nodes; start++)
        for (NodeId v = start; waiting[v] == 0 && senders[v]; v = senders[v] - 1) {
            waiting[v] = DONE;
            below[senders[v] - 1] += below[v] + 1;
            waiting[senders[v] - 1]--;
        }
    return below;
}

GArray *depth_first_order(const NodeId *senders, const uint32_t *below, uint32_t nodes)
{
    /* Lists of the children, with the same numbers as `senders`. */
    g_autofree NodeId *children = g_new0(NodeId, nodes), *siblings = g_new0(NodeId, nodes);
    g_autoptr(GArray) stack = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (NodeId v = 0; v < nodes; v++) {
        if (senders[v]) {
            siblings[v] = children[senders[v] - 1];
            children[senders[v] - 1] = v + 1;
        } else if (below[v]) {
            g_array_append_val(stack, v);
        }
    }

    GArray *order = g_array_new(FALSE, FALSE, sizeof(NodeId));
    while (stack->len) {
        NodeId v = g_array_index(stack, NodeId, stack->len - 1);
        g_array_set_size(stack, stack->len - 1);
        g_array_append_val(order, v);
        for (NodeId child = children[v]; child; child = siblings[child - 1])
            g_array_append_vals(stack, &(NodeId){ child - 1 }, 1);
    }
    return order;
}
