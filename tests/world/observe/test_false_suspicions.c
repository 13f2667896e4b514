/* SPDX-License-Identifier: GPL-3.0-or-later */
/* drain = auto does not wait for false suspicions in a tree.  It gives a note where a far longer run delivers more. */
#include "variant_text.h"

#include "world/features/note_topics.h"

/* The nodes below the mute node 1 can fetch from the root, but only after they have wrongly suspected their parent. */
#define COMMON \
    "[scenario];replications = 10;[network];latency = 10 ms;loss = 8 %;[overlay];kind = chain;nodes = 4;" \
    "[protocol];kind = tree;repair = grandparent;recover = yes;max-degree = 0;" \
    "[workload w];kind = publish;publications = 1;[failure f];kind = mute;nodes = 1"
#define NO_LOSS "network.loss = 0 %;"

static void check(const char *changes, bool gains)
{
    g_autofree char *long_drain = g_strconcat("scenario.drain = 20000 s;", changes, NULL);
    g_autoptr(RunResult) result = run_variant(COMMON, changes);
    g_autoptr(RunResult) longer = run_variant(COMMON, long_drain);

    g_assert_cmpint(metric_value(longer, "deliveries") > metric_value(result, "deliveries"), ==, gains);
    g_assert_cmpint(result_has_remark(result, REMARK_NOTE "suspicions"), ==, gains);
}

static void any_frequent_loss_gets_the_note(void)
{
    check("", true);
    check("network.loss = gilbert-elliott(0.001, 0.3)", true);
    check(NO_LOSS "[failure g];kind = loss;nodes = 2;loss = 8 %", true);
    check(NO_LOSS "[link 1-2];loss = 8 %", true);
    check("protocol.timeout = 10 s;[nodes x];members = 2..2;protocol.timeout = 3 s", true);

    /* One node would move only every 10 hours. */
    check("network.loss = 3 %;overlay.kind = kary-tree;overlay.arity = 3;overlay.nodes = 30", true);
}

static void rare_suspicions_get_none(void)
{
    check(NO_LOSS, false);
    check("network.loss = 0.1 %", false);
    check("network.loss = gilbert-elliott(0.00001, 0.9)", false);
    check("protocol.timeout = 10 s", false);
}

static void a_move_must_be_able_to_help(void)
{
    check("protocol.recover = no", false);
    check("[failure g];kind = partition;nodes = 2..3;at = 0 s", false);
    check("protocol.repair = neighbor", false);
    check("protocol.repair = neighbor;overlay.kind = ring;overlay.nodes = 7", true);

    /* Node 1 has the publication, but accepts no child without a root. */
    check(
        "protocol.new-root = no;workload.w.source = 1;failure.f.nodes = 2;[failure g];kind = crash;nodes = 0;at = 0 s",
        false);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/false-suspicions/any-frequent-loss-gets-the-note", any_frequent_loss_gets_the_note);
    g_test_add_func("/false-suspicions/rare-suspicions-get-none", rare_suspicions_get_none);
    g_test_add_func("/false-suspicions/a-move-must-be-able-to-help", a_move_must_be_able_to_help);
    return g_test_run();
}
