/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Packets of the communication models that travel along live overlays with routing. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/overlay_route/" #name, name)

enum { CALLS = 200, LATENCY_MS = 10 };

static char *calls_text(const char *overlay, const char *rest)
{
    return g_strdup_printf("[scenario]\nduration = 150 s\n[network]\nlatency = %d ms\ncrashed-nodes = reset\n"
                           "[overlay]\n%s\n"
        "[process server]\nnode = 199\n[process caller]\nnode = 0..9\ncount = 10\n"
        "[rpc sum]\nserver = server\naddress = n199:111\nroute = overlay\n"
        "[rpc-client calls]\nprocesses = caller\nrpc = sum\nmethod = sum\ncalls = 20\narrivals = 1 s\nstart = 80 s\n"
        "deadline = 10 s\nretry-interval = 2 s\n%s", LATENCY_MS, overlay, rest);
}

static const char *const routing_overlays[] = {
    "kind = chord\nnodes = 200", "kind = pastry\nnodes = 200",
    "kind = kademlia\nnodes = 200\nk = 8", "kind = narada\nnodes = 200\nrefresh = 5 s",
};

static void packets_travel_hop_by_hop(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(routing_overlays); i++) {
        g_autofree char *text = calls_text(routing_overlays[i], "");
        g_autoptr(RunResult) result = run_text(text, 0);
        double packets = metric_value(result, "packets"), ok = metric_value(result, "rpc_ok[calls]");
        g_test_message("%s: %g answered, %g packets, %g ms", routing_overlays[i], ok, packets,
                       metric_value(result, "rpc_latency_mean_ms"));
        g_assert_cmpfloat(ok, ==, CALLS);
        g_assert_cmpfloat(metric_value(result, "packets_lost"), ==, 0);
        g_assert_cmpfloat(packets, >, 2 * CALLS);
        g_assert_cmpfloat(fabs(metric_value(result, "rpc_latency_mean_ms") * CALLS - packets * LATENCY_MS), <, 1);
    }
}

/* A quarter of the nodes crash.  The overlay learns of a failed hop and chooses another one. */
static void packets_avoid_crashed_nodes(void)
{
    for (size_t i = 0; i < 3; i++) {
        g_autofree char *text = calls_text(routing_overlays[i], "[failure f]\nkind = crash\nnodes = 10..59\nat = 85 s\n");
        g_autoptr(RunResult) result = run_text(text, 0);
        double lost = metric_value(result, "packets_lost"), again = metric_value(result, "rpc_transmissions") - CALLS;
        g_test_message("%s: %g packets lost, %g calls retransmitted", routing_overlays[i], lost, again);
        g_assert_cmpfloat(lost, >, 0);
        g_assert_cmpfloat(metric_value(result, "rpc_ok[calls]"), ==, CALLS);
        g_assert_cmpfloat(again, <, lost);      /* the overlay replaces most failed hops before the caller retransmits */
    }
}

static void a_crashed_server_does_not_reply(void)
{
    g_autofree char *text = calls_text(routing_overlays[0], "[failure f]\nkind = crash\nnodes = 199\nat = 70 s\n");
    g_autoptr(RunResult) result = run_text(text, 0);
    g_assert_cmpfloat(metric_value(result, "rpc_ok[calls]"), ==, 0);
}

static void the_overlay_needs_routing(void)
{
    g_autofree char *text = calls_text("kind = cyclon\nnodes = 64", ""), *path = NULL;
    g_autoptr(GError) error = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
    g_file_set_contents(path, text, -1, NULL);
    g_assert_null(plan_read(path, NULL, &error));
    g_assert_nonnull(strstr(error->message, "route: 'overlay' needs routes, but 'cyclon' has none"));
    unlink(path);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(packets_travel_hop_by_hop);
    ADD(packets_avoid_crashed_nodes);
    ADD(a_crashed_server_does_not_reply);
    ADD(the_overlay_needs_routing);
    return g_test_run();
}
