/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Networks and failures give the same results whether events are handled by time or node by node.
 * test_properties does the same for every protocol and overlay. */
#include "core/engine.h"
#include "run_text.h"

#define FLOOD "[overlay]\nkind = random-regular\ndegree = 6\nnodes = 200\n[protocol]\nkind = flood\n"
#define PUBLICATIONS "[workload w]\nkind = publish\nsource = random\ninterval = 20 ms\npublications = 40\n"
#define CHURN "[failure churn]\nkind = churn\nsession = exponential(3 s)\ndowntime = exponential(1 s)\n"

static const char *const texts[] = {
    "[network]\nlatency = uniform(10 ms, 100 ms)\nupload = 2 Mbit/s\ndownload = 5 Mbit/s\nprocessing = exponential(1 ms)\n"
    "queue = 20 kB\n" FLOOD PUBLICATIONS "size = 2 kB\n" CHURN,
    "[network]\nlatency = 20 ms\naccess = uniform(1 ms, 5 ms)\nsharing = equal\nupload = 1 Mbit/s\n" FLOOD PUBLICATIONS "size = 2 kB\n",
    "[network]\nlatency = pareto(10 ms, 2)\nloss = gilbert-elliott(5 %, 20 %, 0, 80 %)\nrate = 2 Mbit/s\nburst = 10 kB\n" FLOOD PUBLICATIONS,
    "[network]\nlatency = uniform(10 ms, 50 ms)\n" FLOOD PUBLICATIONS
    "[failure slow]\nkind = slow\nfraction = 20 %\nfactor = 3\nat = 1 s\n[failure cut]\nkind = link-cut\nat = 1100 ms\nuntil = 2 s\nfraction = 10 %\n"
    "[failure spam]\nkind = spammer\nrate = 20 /s\nfraction = 10 %\nat = 1 s\n",
    "[network]\nlatency = uniform(2 ms, 80 ms)\nupload = 5 Mbit/s\ndownload = 8 Mbit/s\n" FLOOD "over = connection\n"
    PUBLICATIONS "size = 6 kB\n" CHURN,
    "[network]\nlatency = uniform(2 ms, 80 ms)\nupload = 5 Mbit/s\ndownload = 8 Mbit/s\n"
    "[overlay]\nkind = random-regular\ndegree = 40\nnodes = 100\n"
    "[protocol]\nkind = gossipsub\npreset = ethereum\nvalidation = 5 ms\nover = connection\n"
    PUBLICATIONS "size = 6 kB\nstart = 1 s\n" CHURN,
};

static void both_orders_give_the_same_rows(gconstpointer text)
{
    engine_node_order_from = UINT32_MAX;
    g_autoptr(RunResult) by_time = run_text(text, 1);
    engine_node_order_from = 0;
    g_autoptr(RunResult) by_node = run_text(text, 1);
    g_autofree char *one = result_rows(by_time), *other = result_rows(by_node);
    g_assert_cmpuint(by_time->deliveries->len, >, 1000);
    g_assert_cmpstr(one, ==, other);
}

/* Only an unlimited upload queue knows at once when a message will leave.  One that is never full must do the same.
 * Some nodes crash, and the run ends while messages wait. */
static void foreseen_uploads_give_the_same_rows(void)
{
#define SLOW_UPLOADS(queue) \
    "[scenario]\nduration = 2 s\n[network]\nlatency = 20 ms\nupload = 1 Mbit/s\ndownload = 2 Mbit/s\n" queue FLOOD \
    PUBLICATIONS "size = 2 kB\n[failure f]\nkind = crash\nfraction = 20 %\nat = 1500 ms\n"
    g_autoptr(RunResult) foreseen = run_text(SLOW_UPLOADS(""), 1);
    g_autoptr(RunResult) queued = run_text(SLOW_UPLOADS("queue = 1 GB\n"), 1);
    g_autofree char *one = result_rows(foreseen), *other = result_rows(queued);
    g_assert_cmpfloat(metric_value(foreseen, "in_flight"), >, 1000);
    g_assert_cmpstr(one, ==, other);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *path = g_strdup_printf("/node_order/%zu", i);
        g_test_add_data_func(path, texts[i], both_orders_give_the_same_rows);
    }
    g_test_add_func("/node_order/foreseen_uploads_give_the_same_rows", foreseen_uploads_give_the_same_rows);
    return g_test_run();
}
