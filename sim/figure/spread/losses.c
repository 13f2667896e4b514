/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Divides the nodes that a publication did not reach into blocks with one cause each. */
#include "core/compare.h"
#include "figure/spread/spread_private.h"
#include "report/format/measure.h"

static bool is_missed(const DeliveryTree *tree, NodeId v)
{
    const PictureNode *node = &tree->picture->node[v];
    return (node->state == PICTURE_CUT_OFF || node->crashed_later) && !delivery_tree_has_copy(tree, v);
}

/* True if the overlay is a tree, and all first copies came along it. */
static bool is_tree(const DeliveryTree *tree)
{
    const Picture *picture = tree->picture;
    return !picture->live && picture->links->len + 1 == picture->nodes && tree->count == picture->nodes &&
           delivery_tree_follows_links(tree);
}

/* Why the subtree of `top` was lost, whose parent has the publication. */
static LossCause cause_at(const DeliveryTree *tree, NodeId top)
{
    const PictureNode *node = &tree->picture->node[top];
    const PictureLink *link = plot_picture_link(tree->picture, top, tree->above[top]);

    if (node->state == PICTURE_DOWN)
        return LOSS_NODE;
    if (link && link->cut)
        return LOSS_LINK;
    return node->apart != tree->picture->node[tree->above[top]].apart ? LOSS_PARTITION : LOSS_OTHER;
}

static void subtrees_add(GArray *blocks, const DeliveryTree *tree)
{
    g_autofree guint *behind = g_new0(guint, tree->picture->nodes);
    for (guint i = tree->count; i-- > tree->with_copy;) {
        NodeId v = tree->order[i], parent = tree->above[v];
        behind[v] += is_missed(tree, v);
        behind[parent] += behind[v];
        if (!behind[v] || !delivery_tree_has_copy(tree, parent))
            continue;

        LossBlock block = { behind[v], delivery_tree_time(tree, parent), cause_at(tree, v) };
        g_array_append_val(blocks, block);
    }
}

static void partition_add(GArray *blocks, const DeliveryTree *tree)
{
    LossBlock block = { .cause = LOSS_PARTITION };
    for (NodeId v = 0; v < tree->picture->nodes; v++)
        block.nodes += tree->picture->node[v].apart && is_missed(tree, v);
    if (block.nodes)
        g_array_append_val(blocks, block);
}

static gint smallest_first(gconstpointer a, gconstpointer b)
{
    const LossBlock *x = a, *y = b;
    return x->nodes != y->nodes ? compare_u32(&x->nodes, &y->nodes) : compare_doubles(&x->time, &y->time);
}

GArray *losses_of(const DeliveryTree *tree)
{
    GArray *blocks = g_array_new(FALSE, FALSE, sizeof(LossBlock));
    if (is_tree(tree))
        subtrees_add(blocks, tree);
    else
        partition_add(blocks, tree);

    guint known = tree->in_time + tree->late;
    for (guint i = 0; i < blocks->len; i++)
        known += g_array_index(blocks, LossBlock, i).nodes;
    LossBlock rest = { .nodes = tree->picture->expected - MIN(known, tree->picture->expected) };
    if (rest.nodes)
        g_array_append_val(blocks, rest);

    g_array_sort(blocks, smallest_first);
    return blocks;
}

char *losses_text(const LossBlock *blocks, guint count)
{
    g_assert(count > 0);

    guint nodes = 0;
    LossCause cause = blocks[0].cause;
    for (guint i = 0; i < count; i++) {
        nodes += blocks[i].nodes;
        if (blocks[i].cause != cause)
            cause = LOSS_OTHER;
    }
    if (cause == LOSS_OTHER)
        return g_strdup("");

    g_autofree char *behind = measure_count(nodes), *causes = measure_count(count);
    if (cause == LOSS_PARTITION)
        return g_strdup_printf("%s behind the partition", behind);
    return g_strdup_printf("%s behind %s %s%s", behind, count == 1 ? "one" : causes,
                           cause == LOSS_NODE ? "crashed node" : "cut link", count == 1 ? "" : "s");
}
