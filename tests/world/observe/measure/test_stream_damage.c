/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the damage of a noisy stream ends. */
#include <glib.h>

#include "world/observe/measure/stream_damage.h"

/* The level is 0.8, and the noise 0.25.  The first later publication reaches nobody. */
static double lost_with_second_loss(double loss)
{
    double before[] = { 1, 0.6 };
    double later[] = { 0, 0.8 * (1 - loss) };
    return stream_damage((ShareList){ before, 2 }, (ShareList){ later, 2 }).publications;
}

/* The second publication raises the allowance by 2 × 0.25 × (√4 − √1.5) = 0.388. */
static void a_loss_counts_if_it_exceeds_chance(void)
{
    g_assert_cmpfloat_with_epsilon(lost_with_second_loss(0.38), 1, 1e-9);
    g_assert_cmpfloat_with_epsilon(lost_with_second_loss(0.39), 1.39, 1e-9);
}

/* The level is 0.8 with a variance of 0.04, and the end 0.4 with 0.01. */
static void the_final_loss_is_relative_to_the_level(void)
{
    double before[] = { 1, 0.6 };
    double later[] = { 1, 0.3, 0.5, 0.3, 0.5 };
    StreamDamage damage = stream_damage((ShareList){ before, 2 }, (ShareList){ later, 5 });
    g_assert_cmpfloat_with_epsilon(damage.final_loss, 0.5, 1e-9);
    g_assert_cmpfloat_with_epsilon(damage.final_error, 0.15 / 0.8, 1e-9);
    g_assert_false(damage.open);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/stream-damage/a loss counts if it exceeds chance", a_loss_counts_if_it_exceeds_chance);
    g_test_add_func("/stream-damage/the_final_loss_is_relative_to_the_level", the_final_loss_is_relative_to_the_level);
    return g_test_run();
}
