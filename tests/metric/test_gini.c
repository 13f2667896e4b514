/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Small loads are sorted by counting, large ones by comparison.  The Gini coefficient does not depend on the scale. */
#include "run_text.h"

/* A flood along a chain of 4 nodes has the loads 1, 1, 1, 0 per publication: (-1 + 1 + 3) / (4 * 3) = 1/4. */
static void any_scale(void)
{
    for (int publications = 1; publications <= 100; publications *= 100) {
        g_autofree char *text =
            g_strdup_printf("[network]\nlatency = 1 ms\n[overlay]\nkind = chain\nnodes = 4\n[protocol]\nkind = flood\n"
                            "[workload w]\nkind = publish\nsource = 0\npublications = %d\n",
                            publications);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_assert_cmpfloat(metric_value(result, "load_max"), ==, publications);
        g_assert_cmpfloat(metric_value(result, "load_gini"), ==, 0.25);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/gini/any-scale", any_scale);
    return g_test_run();
}
