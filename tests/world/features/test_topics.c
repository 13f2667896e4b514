/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Many topics from one [group] section. */
#include "run_text.h"

#define ADD(name) g_test_add_func("/topics/" #name, name)

/* 100 members of 101 nodes.  Unicast sends one message to each member of a topic. */
static RunResult *run(const char *group, const char *rest)
{
    g_autofree char *text = g_strdup_printf(
        "[network]\nlatency = 10 ms\n[overlay]\nkind = complete\nnodes = 101\n[protocol]\nkind = unicast\n"
        "[group before]\nmembers = 5\ntopics = 3\n[group g]\nmembers = 1..100\ntopics = 16\n%s\n"
        "[workload w]\nkind = publish\ngroup = g\n%s\n",
        group, rest);
    return run_text(text, 0);
}

static void each_member_receives_its_topics(void)
{
    g_autoptr(RunResult) result = run("topics-per-node = 4\nall-topics = 0..10", "publications = 3");
    g_assert_cmpfloat(metric_value(result, "publications[group.g]"), ==, 3 * 16);
    g_assert_cmpfloat(metric_value(result, "deliveries[group.g]"), ==, 3 * (10 * 16 + 90 * 4));
    g_assert_cmpfloat(metric_value(result, "all_topics_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "all_topics_p99_ms"), ==, 10);
}

static void one_topic_for_each_publication(void)
{
    g_autoptr(RunResult) turns = run("topics-per-node = 4", "publications = 32\nto-topics = in-turn");
    g_assert_cmpfloat(metric_value(turns, "deliveries"), ==, 2 * 100 * 4);
    g_assert_null(metric_row(turns, "all_topics_ratio"));
    g_autoptr(RunResult) random = run("", "publications = 7\nto-topics = random");
    g_assert_cmpfloat(metric_value(random, "deliveries"), ==, 7 * 100);
}

/* A node has all 4 topics with probability 0.9^4; 0.02 is 4 standard errors of 10,000 trials. */
static void one_missing_topic_counts(void)
{
    g_autoptr(RunResult) result =
        run("topics-per-node = 4", "publications = 100\n[failure l]\nkind = loss\nloss = 10 %");
    g_assert_cmpfloat_with_epsilon(metric_value(result, "all_topics_ratio"), 0.6561, 0.02);
}

static void late_and_failed_nodes(void)
{
    g_autoptr(RunResult) result = run("topics-per-node = 4", "start = 1 s\n[scenario]\ndeadline = 50 ms\n"
                                                             "[failure c]\nkind = crash\nnodes = 1..20\n"
                                                             "[failure s]\nkind = slow\nnodes = 21..40\ndelay = 1 s");
    g_assert_cmpfloat(metric_value(result, "all_topics_ratio"), ==, 0.75);
}

static void a_round_has_one_source(void)
{
    g_autoptr(RunResult) result = run("", "source = random-up\npublications = 1");
    g_assert_cmpfloat(metric_value(result, "load_max"), ==, metric_value(result, "messages"));
    g_assert_cmpfloat(metric_value(result, "all_topics_ratio"), ==, 1);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(each_member_receives_its_topics);
    ADD(one_topic_for_each_publication);
    ADD(one_missing_topic_counts);
    ADD(late_and_failed_nodes);
    ADD(a_round_has_one_source);
    return g_test_run();
}
