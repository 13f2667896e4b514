/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The multimap against one queue for each key. */
#include "core/container/multimap.h"

typedef struct {
    uint32_t key, value;
} Item;

static void items_of_a_key_stay_in_order(void)
{
    enum { KEYS = 300, STEPS = 20000, STRIDE = 64, LONG_BUCKET = 200 };
    uint32_t added[KEYS] = { 0 }, removed[KEYS] = { 0 }, count = 0;
    Multimap map = { 0 };

    for (int step = 0; step < STEPS; step++) {
        uint32_t k = (uint32_t)g_test_rand_int_range(0, KEYS), key = k * STRIDE;
        if (added[k] == removed[k] || g_test_rand_int_range(0, 5) < 3) {
            *(Item *)multimap_add(&map, key, sizeof(Item)) = (Item){ key, added[k]++ };
            count++;
            continue;
        }

        MultimapBucket *bucket = multimap_bucket(&map, key);
        const Item *items = bucket->items;
        uint32_t at = list_find(items, bucket->count, key, key);
        g_assert_cmpuint(at, <, bucket->count);
        g_assert_cmpuint(items[at].value, ==, removed[k]);
        g_assert_cmpuint(bucket->count, <, LONG_BUCKET);

        multimap_remove(&map, bucket, at, sizeof(Item));
        removed[k]++;
        count--;
    }

    g_assert_cmpuint(map.count, ==, count);
    multimap_clear(&map);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/multimap/items_of_a_key_stay_in_order", items_of_a_key_stay_in_order);
    return g_test_run();
}
