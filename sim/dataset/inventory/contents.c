/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the hosts within entries that look like groups.  At some depth, each such entry has a collection, all these
 * collections have different names, and together they have more entries than the outer one. */
#include "dataset/inventory/outline.h"

/* A collection within an entry. */
typedef struct {
    JsonPlace *place;
    const JsonPlace *entry;
} Inner;

static int by_depth(gconstpointer a, gconstpointer b)
{
    return (int)((const Inner *)a)->place->depth - (int)((const Inner *)b)->place->depth;
}

/* Appends those of `count` collections of one depth that qualify, if they leave out no entry of `outer`. */
static void try_depth(HostInventory *inventory, const JsonPlace *outer, const Inner *inner, guint count,
                      GPtrArray *found)
{
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) failed = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < count; i++)
        if (!place_add_names(inventory, inner[i].place, names, NULL))
            g_hash_table_add(failed, (char *)inner[i].place->key);

    g_autoptr(GPtrArray) places = g_ptr_array_new();
    g_autoptr(GHashTable) entries = g_hash_table_new(NULL, NULL);
    guint hosts = 0;
    for (guint i = 0; i < count; i++) {
        if (g_hash_table_contains(failed, inner[i].place->key))
            continue;
        g_ptr_array_add(places, inner[i].place);
        g_hash_table_add(entries, (gpointer)inner[i].entry);
        hosts += inner[i].place->count;
    }

    if (g_hash_table_size(entries) == outer->count && hosts > outer->count)
        g_ptr_array_extend(found, places, NULL, NULL);
}

void place_find_contents(HostInventory *inventory, JsonPlace *place, GPtrArray *found)
{
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(Inner));
    for (JsonPlace *entry = place + 1; place->form == FORM_OBJECTS && entry < place->end; entry = entry->end)
        for (JsonPlace *inner = entry; inner < entry->end; inner++)
            if (inner->key && is_collection(inner))
                g_array_append_vals(all, &(Inner){ inner, entry }, 1);
    g_array_sort(all, by_depth); /* it is stable */

    for (guint first = 0, end = 0; first < all->len; first = end) {
        const Inner *level = &g_array_index(all, Inner, first);
        while (end < all->len && by_depth(level, &g_array_index(all, Inner, end)) == 0)
            end++;
        try_depth(inventory, place, level, end - first, found);
    }
}
