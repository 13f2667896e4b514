/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Publications beyond the size of one message. */
#include "run_text.h"

#define PAIR \
    "[scenario]\nduration = 1 h\n[network]\nlatency = 1 ms\nupload = 1 Gbit/s\n[overlay]\nkind = chain\n" \
    "nodes = 2\n"
#define FLOOD PAIR "[protocol]\nkind = flood\nover = datagram\n[workload w]\nkind = publish\n"

static void packets_carry_100_gb(void)
{
    g_autoptr(RunResult) result = run_text(FLOOD "publications = 1\nsize = 100 GB\npackets = 5\npacket-groups = 5", 0);
    g_assert_cmpfloat(metric_value(result, "payload_bytes"), ==, 100e9);
    g_assert_cmpfloat(metric_value(result, "useful_ratio"), ==, 1);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_max_ms"), 800001, 0.01);
}

/* A usual size is refused when the scenario is read, and a rare one when it is drawn. */
static void larger_messages_are_refused(void)
{
#define PRODUCER PAIR "[process p]\nnode = 0\n[queue q]\nnode = 0\n[producer a]\nprocesses = p\nto = q\ncount = 30\n"
    static const struct {
        const char *text;
        bool early;
    } rows[] = {
        { FLOOD "size = 5 GB", true },
        { FLOOD "size = 100 GB\npackets = 30\nneeded = 20", true },
        { FLOOD "size = uniform(1 GB, 6 GB)\npublications = 30", false },
        { PRODUCER "size = 5 GB", true },
        { PRODUCER "size = uniform(1 GB, 6 GB)", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(Plan) plan = plan_parse(rows[i].text, strlen(rows[i].text), "s.ini", NULL, &error);
        if (plan)
            g_assert_null(world_run(plan->scenarios[0], 1, &(Recording){ .threads = 1 }, &error));
        g_test_message("%s", error->message);
        g_assert_cmpint(!plan, ==, rows[i].early);
        g_assert_nonnull(strstr(error->message, "4294 MB"));
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sizes/packets_carry_100_gb", packets_carry_100_gb);
    g_test_add_func("/sizes/larger_messages_are_refused", larger_messages_are_refused);
    return g_test_run();
}
