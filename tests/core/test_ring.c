/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/container/ring.h"

/* Three items come for each that leaves, so the buffer grows while its items wrap around. */
static void items_keep_their_positions(gconstpointer start)
{
    enum { ITEMS = 300 };
    uint32_t first = GPOINTER_TO_UINT(start);
    Ring ring = { .first = first, .end = first };
    for (uint32_t i = 0; i < ITEMS; i++) {
        *(uint64_t *)ring_push(&ring, sizeof(uint64_t)) = 7 * i;
        ring.first += i % 3 == 2;
        g_assert_cmpuint(ring_count(&ring), ==, i + 1 - (i + 1) / 3);
        for (uint32_t k = (i + 1) / 3; k <= i; k++)
            g_assert_cmpuint(*(uint64_t *)ring_at(&ring, first + k, sizeof(uint64_t)), ==, 7 * k);
    }
    g_free(ring.items);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_data_func("/ring/from-0", GUINT_TO_POINTER(0), items_keep_their_positions);
    g_test_add_data_func("/ring/positions-wrap-around", GUINT_TO_POINTER(UINT32_MAX - 100), items_keep_their_positions);
    return g_test_run();
}
