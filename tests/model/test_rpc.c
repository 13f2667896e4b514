/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sections of remote calls: when clients repeat a call after a crash of the server. */
#include "run_text.h"

/* A call takes 720 ms.  The server restarts 50 ms after its crash. */
static double begun(const char *spread, const char *policy, uint32_t calls, const char *crash)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 20 s\n[network]\nlatency = 5 ms\n[overlay]\nkind = ring\nnodes = 6\n"
        "[process server]\nnode = 0\nrestart = 50 ms\n[process client]\nnode = 3\n"
        "[rpc print]\nserver = server\ntransport = stream\nsemantics = maybe\nservice-time = 700 ms\n"
        "[rpc-client c]\nprocesses = client\nrpc = print\narrivals = 1 s\nspread = %s\nreissue = %s\ncalls = %u\n"
        "[failure f]\nkind = process-crash\ntarget = server\nat = %s\n", spread, policy, calls, crash);
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, "rpc_executions_begun");
}

static void calls_are_repeated_by_policy(void)
{
    static const struct { const char *policy; double before, after; } rows[] = {        /* crash before or after the reply */
        { "always", 2, 2 }, { "never", 1, 1 }, { "if-acked", 1, 2 }, { "if-not-acked", 2, 1 },
    };
    static const char *const spreads[] = { "turns", "all" };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        for (size_t s = 0; s < G_N_ELEMENTS(spreads); s++) {
            g_test_message("%s, spread = %s", rows[i].policy, spreads[s]);
            g_assert_cmpfloat(begun(spreads[s], rows[i].policy, 1, "1500 ms"), ==, rows[i].before);
            g_assert_cmpfloat(begun(spreads[s], rows[i].policy, 1, "5 s"), ==, rows[i].after);
        }
}

static void a_successful_call_does_not_delay_the_next(void)
{
    g_assert_cmpfloat(begun("turns", "always", 5, "15 s"), ==, 6);
}

/* Two calls of 720 ms each, in a scenario that ends with `more`. */
static double metric_of_two_calls(const char *metric, const char *more)
{
    g_autofree char *text = g_strconcat(
        "[scenario]\nduration = 20 s\n[network]\nlatency = 10 ms\n[overlay]\nkind = ring\nnodes = 6\n"
        "[process server]\nnode = 0..1\ncount = 2\n[process client]\nnode = 3\n"
        "[rpc print]\nserver = server\nservice-time = 700 ms\n"
        "[rpc-client c]\nprocesses = client\nrpc = print\narrivals = 1 s\ncalls = 2\n", more, NULL);
    g_autoptr(RunResult) result = run_text(text, 0);
    return metric_value(result, metric);
}

static void a_closed_loop_blocks_the_caller(void)
{
    g_assert_cmpfloat_with_epsilon(metric_of_two_calls("rpc_blocked_s", "spread = turns\n"), 1.44, 1e-3);
    g_assert_cmpfloat_with_epsilon(metric_of_two_calls("rpc_blocked_s", "spread = all\n"), 1.44, 1e-3);
    g_assert_cmpfloat(metric_of_two_calls("rpc_blocked_s", "spread = all\nloop = open\n"), ==, 0);
}

static void the_call_of_a_crashed_caller_is_pending(void)
{
    static const char *const modes[] = { "loop = closed", "loop = open", "spread = all" };
    for (size_t i = 0; i < G_N_ELEMENTS(modes); i++) {
        g_autofree char *more =
            g_strconcat(modes[i], "\n[failure f]\nkind = process-crash\ntarget = client\nat = 1500 ms\n", NULL);
        g_assert_cmpfloat(metric_of_two_calls("rpc_pending", more), ==, 1);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/rpc_client/calls_are_repeated_by_policy", calls_are_repeated_by_policy);
    g_test_add_func("/rpc_client/a_successful_call_does_not_delay_the_next", a_successful_call_does_not_delay_the_next);
    g_test_add_func("/rpc_client/a_closed_loop_blocks_the_caller", a_closed_loop_blocks_the_caller);
    g_test_add_func("/rpc_client/the_call_of_a_crashed_caller_is_pending", the_call_of_a_crashed_caller_is_pending);
    return g_test_run();
}
