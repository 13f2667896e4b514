/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/spread/losses.h"

#include "core/compare.h"
#include "report/measure.h"

static bool is_missed(const Skeleton *skeleton, NodeId v)
{
    const PictureNode *node = &skeleton->picture->node[v];
    return (node->state == PICTURE_CUT_OFF || node->crashed_later) && !skeleton_has_copy(skeleton, v);
}

/* True if the overlay is a tree, and all first copies came along it. */
static bool is_tree(const Skeleton *skeleton)
{
    const Picture *picture = skeleton->picture;
    bool tree = !picture->live && picture->links->len + 1 == picture->nodes && skeleton->count == picture->nodes;
    for (guint i = 1; tree && i < skeleton->with_copy; i++)
        tree = skeleton_link(skeleton, skeleton->order[i], skeleton->above[skeleton->order[i]]) != NULL;
    return tree;
}

/* Why the subtree of `top` was lost, whose parent has the publication. */
static LossCause cause_at(const Skeleton *skeleton, NodeId top)
{
    const PictureNode *node = &skeleton->picture->node[top];
    const PictureLink *link = skeleton_link(skeleton, top, skeleton->above[top]);

    if (node->state == PICTURE_DOWN)
        return LOSS_NODE;
    if (link && link->cut)
        return LOSS_LINK;
    return node->apart != skeleton->picture->node[skeleton->above[top]].apart ? LOSS_PARTITION : LOSS_OTHER;
}

static void subtrees_add(GArray *blocks, const Skeleton *skeleton)
{
    g_autofree guint *behind = g_new0(guint, skeleton->picture->nodes);
    for (guint i = skeleton->count; i-- > skeleton->with_copy;) {
        NodeId v = skeleton->order[i], parent = skeleton->above[v];
        behind[v] += is_missed(skeleton, v);
        behind[parent] += behind[v];
        if (!behind[v] || !skeleton_has_copy(skeleton, parent))
            continue;

        LossBlock block = { behind[v], skeleton_time(skeleton, parent), cause_at(skeleton, v) };
        g_array_append_val(blocks, block);
    }
}

static void partition_add(GArray *blocks, const Skeleton *skeleton)
{
    LossBlock block = { .cause = LOSS_PARTITION };
    for (NodeId v = 0; v < skeleton->picture->nodes; v++)
        block.nodes += skeleton->picture->node[v].apart && is_missed(skeleton, v);
    if (block.nodes)
        g_array_append_val(blocks, block);
}

static gint smallest_first(gconstpointer a, gconstpointer b)
{
    const LossBlock *x = a, *y = b;
    return x->nodes != y->nodes ? compare_u32(&x->nodes, &y->nodes) : compare_doubles(&x->time, &y->time);
}

GArray *losses_of(const Skeleton *skeleton)
{
    GArray *blocks = g_array_new(FALSE, FALSE, sizeof(LossBlock));
    if (is_tree(skeleton))
        subtrees_add(blocks, skeleton);
    else
        partition_add(blocks, skeleton);

    guint known = skeleton->in_time + skeleton->late;
    for (guint i = 0; i < blocks->len; i++)
        known += g_array_index(blocks, LossBlock, i).nodes;
    LossBlock rest = { .nodes = skeleton->picture->expected - MIN(known, skeleton->picture->expected) };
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
