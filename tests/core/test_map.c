/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The map and the pool of core/container/, against plain arrays. */
#include <glib.h>
#include <stdbool.h>
#include <string.h>

#include "core/container/map.h"
#include "core/container/pool.h"
#include "core/random.h"

/* With few keys the table stays small, so that searches and removals pass its end. */
static void a_map_agrees_with_an_array(void)
{
    enum { KEYS_MOST = 300, STEPS = 4000 };
    static char values[STEPS];
    for (uint32_t keys = 3; keys <= KEYS_MOST; keys *= 3) {
        Random random = random_stream(1, "map", keys);
        void *expected[KEYS_MOST] = { 0 };
        uint64_t names[KEYS_MOST] = { 0 };
        for (uint32_t k = 1; k < keys; k++)
            names[k] = random_bits(&random);
        Map map = { 0 };
        for (uint32_t step = 0; step < STEPS; step++) {
            uint64_t key = random_below(&random, keys);
            bool removes = expected[key] && random_below(&random, 2);
            expected[key] = removes ? NULL : &values[step];
            if (removes)
                map_remove(&map, names[key]);
            else
                map_set(&map, names[key], expected[key]);
            uint32_t count = 0;
            for (uint32_t k = 0; k < keys; k++) {
                g_assert_true(map_find(&map, names[k]) == expected[k]);
                count += expected[k] != NULL;
            }
            g_assert_cmpuint(map.count, ==, count);
        }
        map_clear(&map);
        g_assert_null(map_find(&map, 0));
    }
}

static void items_do_not_overlap(void)
{
    enum { ITEMS = 3000, SIZE = 3 * CACHE_LINE };
    static unsigned char *items[ITEMS];
    ItemPool pool = { 0 };
    for (uint32_t i = 0; i < ITEMS; i++)
        items[i] = memset(item_new(&pool, SIZE), (unsigned char)i, SIZE);
    for (uint32_t i = 0; i < ITEMS; i += 2)
        item_free(&pool, items[i], SIZE);
    guint slabs = pool.slabs->len;
    for (uint32_t i = 0; i < ITEMS; i += 2)
        items[i] = memset(item_new(&pool, SIZE), (unsigned char)i, SIZE);
    g_assert_cmpuint(pool.slabs->len, ==, slabs);
    for (uint32_t i = 0; i < ITEMS; i++) {
        g_assert_cmpuint((uintptr_t)items[i] % CACHE_LINE, ==, 0);
        for (uint32_t at = 0; at < SIZE; at++)
            g_assert_cmpuint(items[i][at], ==, i % 256);
    }
    item_pool_clear(&pool);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/map/a_map_agrees_with_an_array", a_map_agrees_with_an_array);
    g_test_add_func("/pool/items_do_not_overlap", items_do_not_overlap);
    return g_test_run();
}
