/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs mesh.ini, and prints for each variant what mesh.mjs prints: the mean size of a mesh, and the copies per node. */
#include <stdio.h>

#include "run_text.h"

int main(void)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_read("mesh.ini", NULL, &error);
    g_assert_no_error(error);
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        double degree = 0, copies = 0;
        for (uint32_t r = 0; r < plan->replications; r++) {
            g_autoptr(RunResult) result = world_run(plan->scenarios[v], random_replication_seed(plan->seed, r),
                                                    &(Recording){ .threads = 1 }, &error);
            g_assert_no_error(error);
            degree += metric_value(result, "mesh_degree");
            copies += 1 + metric_value(result, "duplicates") / metric_value(result, "deliveries");
        }
        printf("%s %.3f %.3f\n", plan->variants[v], degree / plan->replications, copies / plan->replications);
    }
    return 0;
}
