/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The permutation that breaks ties, and the order of simultaneous messages. */
#include <gsl/gsl_cdf.h>

#include "core/engine.h"

static void every_order_is_equally_likely(void)
{
    enum { NODES = 4, ORDERS = 24, SEEDS = 24000 };
    uint32_t counts[1 << 2 * NODES] = { 0 };
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        g_autofree NodeId *order = ties_order(ties_draw(seed), NODES);
        counts[order[0] | order[1] << 2 | order[2] << 4 | order[3] << 6]++;
    }

    const double expected = (double)SEEDS / ORDERS;
    double chi_square = 0;
    uint32_t orders = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(counts); i++) {
        orders += counts[i] > 0;
        chi_square += counts[i] ? (counts[i] - expected) * (counts[i] - expected) / expected : 0;
    }
    g_assert_cmpuint(orders, ==, ORDERS);
    g_assert_cmpfloat(gsl_cdf_chisq_Q(chi_square, ORDERS - 1), >, 1e-4);
}

static void lists_are_sorted_by_rank(void)
{
    Ties ties = ties_draw(1);
    for (uint32_t count = 3; count < 1000; count *= 3) {
        g_autofree NodeId *order = ties_order(ties, count);
        g_autofree uint32_t *indices = ties_order(TIES_BY_NUMBER, count);
        ties_sort_indices(ties, indices, count);
        g_assert_cmpmem(indices, count * sizeof *indices, order, count * sizeof *order);

        for (uint32_t i = 1; i < count; i++)
            g_assert_true(ties_before(ties, order[i - 1], order[i]));
    }
}

/* Each sender has two messages.  Those of the second round are added without a delay, and so take another path. */
static void simultaneous_messages_follow_the_ranks(gconstpointer data)
{
    uint32_t senders = GPOINTER_TO_UINT(data);
    Ties ties = ties_draw(2);
    g_autofree NodeId *order = ties_order(ties, senders);
    Engine *engine = engine_new(SIM_MS, 1);
    engine_break_ties(engine, ties);

    for (int round = 0; round < 2; round++) {
        for (uint32_t i = 0; i < 2 * senders; i++)
            engine_at(engine, SIM_MS, EVENT_MESSAGE, 7, i % senders, i / senders);

        for (uint32_t i = 0; i < 2 * senders; i++) {
            Event event;
            g_assert_true(engine_next(engine, SIM_S, &event));
            g_assert_cmpuint(event.from, ==, order[i / 2]);
            g_assert_cmpuint(event.word, ==, i % 2);
        }
    }
    engine_free(engine);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/ties/uniform", every_order_is_equally_likely);
    g_test_add_func("/ties/sort", lists_are_sorted_by_rank);
    g_test_add_data_func("/ties/engine/few", GUINT_TO_POINTER(8), simultaneous_messages_follow_the_ranks);
    g_test_add_data_func("/ties/engine/many", GUINT_TO_POINTER(100), simultaneous_messages_follow_the_ranks);
    return g_test_run();
}
