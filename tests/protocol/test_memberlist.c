/* SPDX-License-Identifier: GPL-3.0-or-later */
/* memberlist against its own rules.  memberlist_stored.sh compares it with the real library. */
#include "run_text.h"
#include "scenario/given.h"

#define ADD(name) g_test_add_func("/memberlist/" #name, name)

static char *cluster_text(uint32_t nodes, uint32_t seconds, const char *rest)
{
    return g_strdup_printf("[scenario]\nduration = %u s\n[network]\nlatency = 10 ms\n[overlay]\nkind = complete\n"
                           "nodes = %u\n[protocol]\nkind = memberlist\n%s\n",
                           seconds, nodes, rest);
}

static RunResult *cluster(uint32_t nodes, uint32_t seconds, const char *rest, uint32_t replication)
{
    g_autofree char *text = cluster_text(nodes, seconds, rest);
    return run_text(text, replication);
}

/* Each node that has a publication sends it retransmit-mult * ceil(log10(nodes + 1)) times. */
static void copies_follow_the_size_of_the_cluster(void)
{
    static const struct {
        uint32_t nodes;
        double copies;
    } rows[] = { { 9, 5 }, { 10, 10 }, { 99, 10 }, { 100, 15 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(RunResult) result = cluster(rows[i].nodes, 20,
                                              "retransmit-mult = 5\n[workload w]\nkind = publish\n"
                                              "publications = 1\nsize = 100 B",
                                              0);
        double have = metric_value(result, "deliveries") + 1;
        g_assert_cmpfloat(metric_value(result, "payload_messages"), ==, have * rows[i].copies);
    }
}

/* With 100 members a confirmed suspicion lasts suspicion-mult * 2 s.  It begins at the end of the first probe: 1 s after
 * the crash at the earliest, and nearly always within 6 s. */
static void a_crash_is_found_after_the_suspicion(void)
{
    for (uint32_t mult = 4; mult <= 12; mult += 8) {
        g_autofree char *keys =
            g_strdup_printf("suspicion-mult = %u\n[failure f]\nkind = crash\nnodes = 7\nat = 3 s", mult);
        g_autoptr(RunResult) result = cluster(100, 50, keys, 0);
        g_assert_cmpfloat(metric_value(result, "detection_first_ms"), >=, 2000 * mult + 980);
        g_assert_cmpfloat(metric_value(result, "detection_first_ms"), <, 2000 * mult + 6000);
        g_assert_cmpfloat(metric_value(result, "detections"), ==, 99);
        g_assert_cmpfloat(metric_value(result, "known_members"), ==, 99);
    }
}

/* A suspicion waits for two confirmations if the cluster has two members beside the suspect and its accuser.  Without
 * any it then lasts 24 s, with one 24 - 20 * log(2) / log(3) = 11.38 s.  In a smaller cluster it lasts 4 s. */
static void four_members_wait_for_confirmations(void)
{
    g_autoptr(RunResult) three = cluster(3, 40, "[failure f]\nkind = crash\nnodes = 2\nat = 3 s", 0);
    g_autoptr(RunResult) four = cluster(4, 40, "[failure f]\nkind = crash\nnodes = 2, 3\nat = 3 s", 0);
    g_assert_cmpfloat(metric_value(three, "detection_first_ms"), <, 9000);
    g_assert_cmpfloat(metric_value(four, "detection_first_ms"), >, 11380);
}

/* With 64 members the shortest suspicion lasts 4 * log10(64) = 7.2 s. */
static void only_a_long_pause_is_taken_for_a_crash(void)
{
    for (uint32_t r = 0; r < 4; r++) {
        g_autoptr(RunResult) brief = cluster(64, 60, "[failure f]\nkind = pause\ncount = 1\nat = 5 s\nuntil = 12 s", r);
        g_autoptr(RunResult) longer =
            cluster(64, 60, "[failure f]\nkind = pause\ncount = 1\nat = 5 s\nuntil = 35 s", r);
        g_assert_cmpfloat(metric_value(brief, "false_suspicions"), ==, 0);
        g_assert_cmpfloat(metric_value(longer, "false_suspicions"), ==, 63);
        g_assert_cmpfloat(metric_value(longer, "known_members"), ==, 64);
    }
}

#define LATE "[workload w]\nkind = publish\nstart = 170 s\nsize = 100 B\n"

static void assert_whole_again(const char *keys)
{
    g_autofree char *text = cluster_text(20, 190, keys);
    g_autoptr(RunResult) result = run_text(text, 0), threaded = run_threads(text, 0, 3);
    g_autofree char *rows = result_rows(result), *threaded_rows = result_rows(threaded);
    g_assert_cmpfloat(metric_value(result, "known_members"), ==, 20);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), >, 0.98);
    g_assert_true(strcmp(rows, threaded_rows) == 0);
}

static void nodes_join_and_restart(void)
{
    assert_whole_again(LATE "[failure f]\nkind = crash\nnodes = 1..19\nrecover-after = uniform(1 s, 20 s)");
    assert_whole_again(LATE "[failure f]\nkind = crash\nnodes = 3..8\nat = 5 s\nrecover-after = 2 s");
    assert_whole_again(LATE "[failure f]\nkind = crash\nnodes = 3..8\nat = 5 s\nrecover-after = 100 s");
}

/* When each half has declared the other dead, and has spread this news, neither contacts the other. */
static void a_long_partition_stays_unless_nodes_join_again(void)
{
    assert_whole_again(LATE "[failure f]\nkind = partition\nat = 5 s\nuntil = 10 s");
    assert_whole_again("rejoin-interval = 10 s\n" LATE "[failure f]\nkind = partition\nat = 5 s\nuntil = 110 s");
    g_autoptr(RunResult) split = cluster(20, 190, LATE "[failure f]\nkind = partition\nat = 5 s\nuntil = 110 s", 0);
    g_assert_cmpfloat(metric_value(split, "known_members"), ==, 10);
    g_assert_cmpfloat(metric_value(split, "delivery_ratio"), <=, 9.0 / 19);
}

/* A packet needs 2 bytes, and a broadcast 3 more than its size. */
static void a_publication_must_fit_into_a_packet(void)
{
    g_autoptr(RunResult) fits = cluster(8, 20, "[workload w]\nkind = publish\nsize = 1395 B", 0);
    g_autoptr(RunResult) large = cluster(8, 20, "[workload w]\nkind = publish\nsize = 1396 B", 0);
    g_autofree char *said = result_rows(large), *quiet = result_rows(fits);
    g_assert_cmpfloat(metric_value(fits, "delivery_ratio"), >, 0.8);
    g_assert_cmpfloat(metric_value(large, "delivery_ratio"), ==, 0);
    g_assert_nonnull(strstr(said, "udp-buffer-size"));
    g_assert_null(strstr(quiet, "udp-buffer-size"));
}

static void a_note_says_that_a_detector_hides_its_verdicts(void)
{
    g_autoptr(RunResult) alone = cluster(4, 2, "", 0);
    g_autoptr(RunResult) both = run_text("[scenario]\nduration = 2 s\n[network]\nlatency = 10 ms\n[overlay]\n"
                                         "kind = complete\nnodes = 4\ndetector = swim\n[protocol]\nkind = memberlist",
                                         0);
    g_autofree char *said = result_rows(both), *quiet = result_rows(alone);
    g_assert_nonnull(strstr(said, "only the verdicts of [overlay] detector"));
    g_assert_null(strstr(quiet, "only the verdicts"));
}

static void without_probes_nobody_is_declared_dead(void)
{
    g_autoptr(RunResult) result = cluster(8, 100,
                                          "probe-interval = 0 s\ngossip-interval = 0 s\n"
                                          "push-pull-interval = 0 s\n[failure f]\nkind = crash\nnodes = 2\nat = 1 s",
                                          0);
    g_assert_cmpfloat(metric_value(result, "messages"), ==, 0);
    g_assert_cmpfloat(metric_value(result, "known_members"), ==, 8);
}

static void another_overlay_is_refused(void)
{
    g_autofree char *faults = NULL;
    g_autoptr(Plan) plan = given_plan("[network]\nlatency = 1 ms\n[overlay]\nkind = ring\nnodes = 8\n[protocol]\n"
                                      "kind = memberlist\n[workload w]\nkind = publish\n",
                                      NULL, &faults);
    g_assert_null(plan);
    g_assert_nonnull(strstr(faults, "complete"));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(copies_follow_the_size_of_the_cluster);
    ADD(a_crash_is_found_after_the_suspicion);
    ADD(four_members_wait_for_confirmations);
    ADD(only_a_long_pause_is_taken_for_a_crash);
    ADD(nodes_join_and_restart);
    ADD(a_long_partition_stays_unless_nodes_join_again);
    ADD(without_probes_nobody_is_declared_dead);
    ADD(a_note_says_that_a_detector_hides_its_verdicts);
    ADD(another_overlay_is_refused);
    ADD(a_publication_must_fit_into_a_packet);
    return g_test_run();
}
