/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <stdlib.h>

#include "core/compare.h"
#include "graph/format/draft.h"

/* Numbers the nodes by sorting their ids, and finds each id by binary search.  Works for ids of any size. */
static void number_sparse(Draft *draft, const IdPair *pairs, guint count)
{
    g_array_append_vals(draft->ids, pairs, count * 2);
    uint64_t *ids = (uint64_t *)draft->ids->data;
    guint kept = 0;
    qsort(ids, draft->ids->len, sizeof *ids, compare_u64);
    for (guint i = 0; i < draft->ids->len; i++)
        if (!kept || ids[kept - 1] != ids[i]) ids[kept++] = ids[i];
    g_array_set_size(draft->ids, kept);
    for (guint i = 0; i < count; i++) {
        const uint64_t *a = bsearch(&pairs[i].a, ids, kept, sizeof *ids, compare_u64);
        const uint64_t *b = bsearch(&pairs[i].b, ids, kept, sizeof *ids, compare_u64);
        draft_link(draft, (NodeId)(a - ids), (NodeId)(b - ids));
    }
}

/* Numbers the nodes with a table that has one element per possible id.  Works only for small ids, but is
 * several times faster than number_sparse(). */
static void number_dense(Draft *draft, const IdPair *pairs, guint count, uint64_t largest)
{
    g_autofree NodeId *ranks = g_new0(NodeId, largest + 1);
    for (guint i = 0; i < count; i++) ranks[pairs[i].a] = ranks[pairs[i].b] = 1;
    for (uint64_t id = 0; id <= largest; id++) {
        if (!ranks[id]) continue;
        ranks[id] = draft->ids->len;
        g_array_append_val(draft->ids, id);
    }
    for (guint i = 0; i < count; i++) draft_link(draft, ranks[pairs[i].a], ranks[pairs[i].b]);
}

void links_number(Draft *draft, const GArray *pairs)
{
    const IdPair *all = (const IdPair *)pairs->data;
    uint64_t largest = 0;
    draft->links.count = 0;
    for (guint i = 0; i < pairs->len; i++) largest = MAX(largest, MAX(all[i].a, all[i].b));
    if (largest < 8 * (uint64_t)pairs->len) number_dense(draft, all, pairs->len, largest);
    else if (pairs->len) number_sparse(draft, all, pairs->len);
}
