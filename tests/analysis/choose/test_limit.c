/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The physical limit: values computed by hand, and no delivery of any protocol in random scenarios beats it. */
#include <glib/gstdio.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "core/compare.h"
#include "analysis/choose/choice.h"

#define GOAL "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"

static Question *question_of(const char *text)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    Question *question = stream_question_read(path, NULL, SHORT_IS_STREAM, &error);
    g_assert_no_error(error);
    g_assert_cmpint(g_unlink(path), ==, 0);
    return question;
}

static void prepare(Choice *choice, Question *question)
{
    g_autoptr(GError) error = NULL;
    if (choice_prepare(choice, question, CHOICE_COST, &error))
        choice_find_limit(choice, &error);
    g_assert_no_error(error);
}

static void expect_limit(const char *text, const char *metric, double value, const char *beyond)
{
    g_autoptr(Question) question = question_of(text);
    g_auto(Choice) choice = { 0 };
    prepare(&choice, question);
    g_assert_cmpfloat_with_epsilon(limit_of(&choice.limit, metric), value, 1e-6);
    if (beyond)
        g_assert_nonnull(strstr(choice.limit.beyond, beyond));
    else
        g_assert_null(choice.limit.beyond);
}

/* 10 kB take 80 ms at 1 Mbit/s, and each of the 10 nodes has that upload. */
#define TEN "[overlay]\nnodes = 10\n[workload w]\nkind = publish\nsize = 10 kB\n"
#define SLOW "[network]\nlatency = 50 ms\nupload = 1 Mbit/s\n"

static void by_hand(void)
{
    expect_limit(TEN SLOW GOAL, "latency_max_ms", 80 + 50, NULL);
    expect_limit(TEN SLOW GOAL, "upload_use_max", 0.08, NULL);
    expect_limit(TEN "interval = 40 ms\npublications = 100\n" SLOW GOAL, "upload_use_max", 2, "200 %");
    expect_limit(TEN SLOW GOAL "[scenario]\ndeadline = 129 ms\n", "delivery_ratio", 0, "delivery ratio above 0");
    expect_limit(TEN SLOW GOAL "[expect soon]\nmetric = latency_p50_ms\nop = le\nvalue = 100\n", "latency_p50_ms", 130,
                 "below 130");

    /* With a source of 9 Mbit/s, all uploads are 18 Mbit/s, and the ninth delivery needs 720 kbit. */
    expect_limit(TEN "[network]\nlatency = 1 ms\nupload = 1 Mbit/s\n[nodes fast]\nmembers = 0..0\n"
                     "network.upload = 9 Mbit/s\n" GOAL,
                 "latency_max_ms", 40, NULL);

    /* The way over node 2 is shorter than the direct one. */
    expect_limit("[overlay]\nnodes = 3\n[workload w]\nkind = publish\n[network]\nlatency = 10 ms\n[link 0-1]\n"
                 "latency = 70 ms\n" GOAL,
                 "latency_max_ms", 20, NULL);
}

#define FAST "[network]\nlatency = 50 ms\n"
#define TWO_MBIT "interval = 40 ms\npublications = 100\n"

static void downlinks_and_sites(void)
{
    expect_limit(TEN FAST "download = 1 Mbit/s\n" GOAL, "latency_max_ms", 80 + 50, NULL);
    expect_limit(TEN TWO_MBIT FAST "download = 1 Mbit/s\n" GOAL "[scenario]\ndeadline = 1 s\n", "delivery_ratio",
                 (3.96 + 1) / 8, "200 % of some downlink");
    expect_limit(TEN TWO_MBIT FAST "sites = 2\nsite-upload = 1 Mbit/s\n" GOAL, "site_upload_use_max", 2,
                 "200 % of some site uplink");
    expect_limit(TEN TWO_MBIT FAST "sites = 2\nsite-download = 1 Mbit/s\n" GOAL, "latency_max_ms", 80,
                 "200 % of some site downlink");

    /* The uplink of the source's site limits only the five receivers in the other site. */
    expect_limit(TEN TWO_MBIT FAST "sites = 2\nsite-upload = 1 Mbit/s\n" GOAL "[scenario]\ndeadline = 1 s\n",
                 "delivery_ratio", (4 + 5 * (3.96 + 1) / 8) / 9, "site uplink");

    /* A goal of 90 % can be met without half of the deliveries to one of nine receivers. */
    expect_limit(TEN TWO_MBIT FAST "[nodes slow]\nmembers = 9..9\nnetwork.download = 1 Mbit/s\n"
                                   "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 90 %\n",
                 "latency_max_ms", 130, NULL);
}

static void bursts_and_batches(void)
{
    expect_limit(TEN "interval = 1 ms\nburst = 45\nburst-every = 6 s\npublications = 90\n" SLOW GOAL, "upload_use_max",
                 45 * 0.08 / 6, NULL);
    expect_limit(TEN TWO_MBIT SLOW GOAL "[scenario]\ndeadline = 20 s\ndrain = 20 s\n", "delivery_ratio", 1, NULL);
    expect_limit(TEN "rate = 2 Mbit/s\npublications = 100\n" SLOW GOAL "[scenario]\ndeadline = 20 s\ndrain = 20 s\n",
                 "upload_use_max", 2, "as a continuous stream");
    expect_limit(TEN "interval = 0 s\npublications = 100\n" SLOW GOAL "[scenario]\ndeadline = 2 s\n", "delivery_ratio",
                 2.0 / 8, "delivery ratio above 25");
}

static bool is_ruled_out(const char *text)
{
    g_autoptr(Question) question = question_of(text);
    g_auto(Choice) choice = { 0 };
    prepare(&choice, question);
    return choice.limit.proved;
}

/* The film needs 8 s, and is half of the deliveries.  Its receivers leave before its deadline. */
#define NEWS_AND_FILM \
    SLOW "[scenario]\ndeadline = 1 s\n[overlay]\nnodes = 4\n[workload news]\nkind = publish\ngroup = g\n" \
         "[workload film]\nkind = publish\ngroup = g\nsize = 1 MB\nstart = 4.5 s\n[group g]\nmembers = all\n"
#define STAYED "[expect goal]\nmetric = delivery_ratio_stayed\nop = ge\nvalue = 99 %\n"

static void leavers_do_not_bound_those_that_stay(void)
{
    g_assert_true(is_ruled_out(NEWS_AND_FILM STAYED));
    g_assert_true(is_ruled_out(NEWS_AND_FILM "session = 5 s\n" GOAL));
    g_assert_false(is_ruled_out(NEWS_AND_FILM "session = 5 s\n" STAYED));
}

/* ---- random scenarios ---- */

#define PICK(random, ...) \
    ((const char *[]){ __VA_ARGS__ })[g_rand_int_range(random, 0, G_N_ELEMENTS(((const char *[]){ __VA_ARGS__ })))]

/* The built-in protocols that `choose` does not search.  Under loss, they must state their transport. */
#define VARIANT(protocol, overlay) \
    "[variant " protocol "]\nprotocol.kind = " protocol "\nprotocol.over = datagram\noverlay.kind = " overlay "\n"
#define NO_FAMILIES \
    VARIANT("lookup", "chord") \
    VARIANT("managed-flood", "ring") \
    VARIANT("reverse-path", "ring") VARIANT("memberlist", "complete") VARIANT("rumour", "complete")

static char *random_question(GRand *random)
{
    GString *text = g_string_new(GOAL "[scenario]\ndrain = 3 s\n");
    g_string_append_printf(text, "[overlay]\nnodes = %d\n", 2 * g_rand_int_range(random, 9, 14));
    g_string_append_printf(text, "[network]\nlatency = %s\n",
                           PICK(random, "20 ms", "uniform(1 ms, 100 ms)", "euclidean(80 ms)", "exponential(30 ms)"));
    g_string_append(text, PICK(random, "", "upload = 2 Mbit/s\n", "upload = uniform(1 Mbit/s, 50 Mbit/s)\n",
                               "upload = 20 Mbit/s\nsharing = equal\n", "upload = 5 Mbit/s\ndownload = 8 Mbit/s\n",
                               "download = 3 Mbit/s\n", "upload = 9 Mbit/s\ndownload = uniform(1 Mbit/s, 9 Mbit/s)\n",
                               "sites = 3\nsite-upload = 4 Mbit/s\nsite-download = 3 Mbit/s\n"));
    g_string_append(text, PICK(random, "", "", "loss = 5 %\n", "jitter = exponential(5 ms)\n", "access = 3 ms\n"));
    g_string_append(text, PICK(random, "", "", "[nodes fast]\nmembers = 0..1\nnetwork.upload = 200 Mbit/s\n"));
    g_string_append_printf(text, "[workload w]\nkind = publish\nstart = 2 s\ninterval = 400 ms\npublications = %s\n",
                           PICK(random, "1", "3", "6"));
    g_string_append_printf(text, "size = %s\n", PICK(random, "100 B", "9 kB", "40 kB", "uniform(1 kB, 30 kB)"));
    g_string_append_printf(text, "source = %s\n", PICK(random, "0", "3", "random"));
    g_string_append(text, PICK(random, "", "", "[failure f]\nkind = crash\nfraction = 20 %\nat = 2.1 s\n",
                               "[failure f]\nkind = churn\nsession = exponential(10 s)\ndowntime = 1 s\n"));
    g_string_append(text, NO_FAMILIES);
    return g_string_free(text, FALSE);
}

typedef struct {
    uint64_t deliveries, near;
} Tally; /* `near`: those within 10 % of their bound */

static void check_publication(const Preview *preview, const PreviewedPublication *one, const RunResult *result,
                              Tally *tally)
{
    g_autofree SimTime *paths = g_new(SimTime, preview_nodes(preview));
    g_autoptr(GArray) times = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    double all_uploads = limit_all_uploads(preview);
    limit_paths(preview, one->source, paths);
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        if (row->publication != one->number || row->node == one->source)
            continue;
        SimTime time = row->delivered - row->published;
        SimTime bound = limit_arrival(preview, one, row->node, paths[row->node]);
        g_assert_cmpint(time + SIM_US, >=, bound);
        tally->near += time < bound + bound / 10;
        g_array_append_val(times, time);
    }
    g_array_sort(times, compare_u64);
    for (guint m = 1; m <= times->len; m++) {
        SimTime bound = limit_copies(one, m, all_uploads);
        g_assert_cmpint(g_array_index(times, SimTime, m - 1) + SIM_US, >=, bound);
    }
    tally->deliveries += times->len;
}

static const Scenario *random_setting(GRand *random, Contender *contender)
{
    Picks picks = { { 0 } };
    for (guint i = 0; i < contender->dimension_count; i++)
        picks.of[i] = (uint8_t)g_rand_int_range(random, 0, (gint32)contender->dimensions[i].count);
    const Scenario *scenario = contender_setup(contender, &picks)->edited->scenario;
    return scenario ? scenario : contender_setup(contender, &contender->start)->edited->scenario;
}

static void no_delivery_beats_the_bounds(void)
{
    Tally tally = { 0 };
    guint scenarios = g_test_slow() ? 1000 : 240;
    for (guint n = 0; n < scenarios; n++) {
        GRand *random = g_rand_new_with_seed(n);
        g_autofree char *text = random_question(random);
        g_autoptr(Question) question = question_of(text);
        g_auto(Choice) choice = { 0 };
        prepare(&choice, question);
        const Scenario *scenario = random_setting(random, choice.contenders->pdata[n % choice.contenders->len]);
        g_rand_free(random);
        g_autoptr(GError) error = NULL;
        g_autoptr(RunResult) result = world_run(scenario, n, &(Recording){ .deliveries = DELIVERIES_ALL }, &error);
        g_assert_no_error(error);
        g_assert_false(result_metric(result, CHOICE_COST) < 1);
        g_autoptr(Preview) preview = preview_new(question->base->scenarios[0], n, &error);
        g_assert_no_error(error);
        const GArray *publications = preview_publications(preview);
        for (guint i = 0; i < publications->len; i++)
            check_publication(preview, &g_array_index(publications, PreviewedPublication, i), result, &tally);
    }
    g_test_message("%" G_GUINT64_FORMAT " deliveries, %" G_GUINT64_FORMAT " near the bound", tally.deliveries,
                   tally.near);
    g_assert_cmpuint(tally.deliveries, >, 30 * (uint64_t)scenarios);
    g_assert_cmpuint(tally.near, >, scenarios);
}

/* A value with a wrong name or range would only be left out by the search, in silence. */
static void every_value_of_every_family_is_valid(void)
{
    g_autoptr(Question) question =
        question_of("[overlay]\nnodes = 300\n[workload w]\nkind = publish\nsize = 200 kB\n[network]\nlatency = 50 ms\n"
                    "upload = 20 Mbit/s\nloss = 1 %\n" GOAL);
    g_auto(Choice) choice = { 0 };
    prepare(&choice, question);
    g_assert_cmpuint(choice.unfit->len, ==, 0);
    for (guint c = 0; c < choice.contenders->len; c++) {
        Contender *contender = choice.contenders->pdata[c];
        for (guint i = 0; i < contender->dimension_count; i++) {
            Picks picks = contender->start;
            for (picks.of[i] = 0; picks.of[i] < contender->dimensions[i].count; picks.of[i]++) {
                g_autoptr(GError) error = NULL;
                edited_check(contender_setup(contender, &picks)->edited, &error);
                g_assert_no_error(error);
            }
        }
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/limit/by_hand", by_hand);
    g_test_add_func("/limit/downlinks_and_sites", downlinks_and_sites);
    g_test_add_func("/limit/bursts_and_batches", bursts_and_batches);
    g_test_add_func("/limit/leavers_do_not_bound_those_that_stay", leavers_do_not_bound_those_that_stay);
    g_test_add_func("/limit/no_delivery_beats_the_bounds", no_delivery_beats_the_bounds);
    g_test_add_func("/families/every_value_is_valid", every_value_of_every_family_is_valid);
    return g_test_run();
}
