/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/owner.h"

#include "core/memory.h"

typedef struct {
    void *item;
    GDestroyNotify destroy; /* NULL: the item is from big_new() */
    size_t big_bytes;
} Owned;

struct Owner {
    GArray *items; /* array of Owned */
};

Owner *owner_new(void)
{
    return g_memdup2(&(Owner){ g_array_new(FALSE, FALSE, sizeof(Owned)) }, sizeof(Owner));
}

void *owner_take_with(Owner *owner, void *item, GDestroyNotify destroy)
{
    g_assert(owner && destroy);
    if (item)
        g_array_append_vals(owner->items, &(Owned){ item, destroy, 0 }, 1);
    return item;
}

void owner_string_free(GString *string)
{
    g_string_free(string, TRUE);
}

void *owner_big_new(Owner *owner, size_t count, size_t size)
{
    Owned big = { big_new(count, size), NULL, count * size };
    g_array_append_val(owner->items, big);
    return big.item;
}

void owner_free(Owner *owner)
{
    if (!owner)
        return;

    for (guint i = owner->items->len; i-- > 0;) {
        const Owned *owned = &g_array_index(owner->items, Owned, i);
        if (owned->destroy)
            owned->destroy(owned->item);
        else
            big_free(owned->item, 1, owned->big_bytes);
    }
    g_array_unref(owner->items);
    g_free(owner);
}
