/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A routed message that keeps coming back is given up. */
#include "core/error.h"
#include "variant_text.h"

#define ADD(name) g_test_add_func("/key-routing/" #name, name)

#define COMMON \
    "[scenario];replications = 10;[network];crashed-nodes = reset;latency = 10 ms;[overlay];kind = pastry;nodes = 20;[protocol];kind = scribe;" \
    "[workload w];kind = publish;publications = 10;interval = 1 s"
#define SOURCE_CUT_OFF ";[failure p];kind = partition;nodes = 0;at = 2 s"

/* Only the publications of 0 s and 1 s can arrive. */
static void a_run_ends_although_its_source_is_cut_off(void)
{
    g_autoptr(RunResult) result = run_variant(COMMON, "scenario.drain = auto" SOURCE_CUT_OFF);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "delivery_ratio"), 0.2, 1e-9);
    g_assert_cmpint(g_array_index(result->run_lengths, RunLengthRow, 0).drain, <, 600 * SIM_S);
    for (guint i = 0; i < result->remarks->len; i++)
        g_assert_null(strstr(g_array_index(result->remarks, RemarkRow, i).text, "drain"));
}

static void twice_the_time_costs_about_twice_the_messages(void)
{
    static const char *const troubles[] = { SOURCE_CUT_OFF, ";network.loss = 100 %;protocol.over = connection" };
    for (size_t i = 0; i < G_N_ELEMENTS(troubles); i++) {
        double messages[2];
        for (int twice = 0; twice < 2; twice++) {
            g_autofree char *changes = g_strdup_printf("scenario.drain = %d s%s", 500 << twice, troubles[i]);
            g_autoptr(RunResult) result = run_variant(COMMON, changes);
            messages[twice] = metric_value(result, "messages");
        }
        g_assert_cmpfloat(messages[1], <=, 2.5 * messages[0]);
    }
}

/* All other nodes have just crashed.  The source tries each neighbor that is closer to the key. */
static void a_node_with_other_neighbors_keeps_trying(void)
{
    double most = 0;
    for (int member = 1; member <= 5; member++) {
        g_autofree char *changes =
            g_strdup_printf("overlay.nodes = 50;protocol.kind = lookup;workload.w.publications = 1;"
                            "workload.w.start = 1001 ms;workload.w.group = g;[group g];members = %d..%d;"
                            "[failure f];kind = crash;nodes = 1..49;at = 1 s",
                            member, member);
        g_autoptr(RunResult) result = run_variant(COMMON, changes);
        most = fmax(most, metric_value(result, "payload_messages"));
    }
    g_assert_cmpfloat(most, >, 3);
}

static bool keeps_limit(const Plan *plan, uint64_t limit, uint32_t threads)
{
    g_autoptr(GError) error = NULL;
    Recording recording = { .event_limit = limit, .threads = threads };
    g_autoptr(RunResult) result =
        world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), &recording, &error);
    g_assert_true(result || g_error_matches(error, SIM_ERROR, SIM_ERROR_TOO_LARGE));
    return result != NULL;
}

/* No copy arrives, so none is an event.  But each returns to its sender, unless the run ends first. */
static void returned_copies_count_toward_the_limit_on_events(void)
{
    g_autoptr(Plan) plan = plan_variant(COMMON, "overlay.nodes = 70;network.loss = 100 %;scenario.settle = 0 s;"
                                                "scenario.drain = 200 s");
    g_autoptr(RunResult) whole = run_plan(plan, 0, false);
    uint64_t copies = (uint64_t)metric_value(whole, "messages");

    for (uint32_t threads = 1; threads <= 2; threads++) {
        g_assert_false(keeps_limit(plan, whole->event_count + copies / 4, threads));
        g_assert_true(keeps_limit(plan, whole->event_count + copies, threads));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD(a_run_ends_although_its_source_is_cut_off);
    ADD(twice_the_time_costs_about_twice_the_messages);
    ADD(a_node_with_other_neighbors_keeps_trying);
    ADD(returned_copies_count_toward_the_limit_on_events);
    return g_test_run();
}
