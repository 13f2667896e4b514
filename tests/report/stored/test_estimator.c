/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Means, differences and their intervals, against the formulas. */
#include "report/stored/estimator.h"

#include "report/invented.h"
#include "report/stored/validity.h"

static const RowPair second_minus_first = { { 1, 0 }, { 0, 0 } }, first_minus_second = { { 0, 0 }, { 1, 0 } };

#define T_2 4.302653 /* Student's t for 95 % and two degrees of freedom */

/* Clopper and Pearson: n trials without a miss show a share of 0.025^(1/n). */
static void equal_trials_are_not_certain(void)
{
    static const struct {
        const char *metric, *runs;
        Exposure exposure;
        double low, high;
    } rows[] = {
        { "atomic_ratio", "5/5*2", { .receivers = 1 }, 0.691503, 1 },
        { "atomic_ratio", "0/5*2", { .receivers = 1 }, 0, 0.308497 },
        { "atomic_ratio", "5/5*2", { .draw_decides_run = true }, 0.158114, 1 },
        { "detected_share", "5/5*2", { .draw_decides_run = true }, 0.691503, 1 },
        { "atomic_ratio", "4/5", { .is_deterministic = true }, 0.8, 0.8 },
        { "available_mean", "5/5*2", { .receivers = 1 }, 1, 1 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) runs = invent_values(row->runs);
        Estimate found = runs_estimate(row->metric, runs, false, &row->exposure, 0.95);
        g_assert_cmpfloat_with_epsilon(found.low, row->low, 1e-6);
        g_assert_cmpfloat_with_epsilon(found.high, row->high, 1e-6);
        g_assert_cmpint(found.exact, ==, row->exposure.is_deterministic);
    }

    /* 99 % need ln(0.025) / ln(0.99) = 367.04 trials, and a run has 5. */
    const Estimate perfect = { .count = 2, .value = 1 };
    g_assert_cmpfloat(runs_needed_for("atomic_ratio", &perfect, 10, &rows[0].exposure, 0.99), ==, 74);

    /* Wilson's limit is the goal g if n = z^2 * variance * g (1 - g) / (m (1 - m) (m - g)^2), for the mean m.
     * Student's t in place of z adds (z^2 + 1) / 2 runs. */
    const Estimate varying = { .count = 10, .value = 0.9, .variance = 0.1066, .least = 0.5, .most = 1 };
    double z = 1.959964;
    double wanted = z * z * 0.1066 * 0.89 * 0.11 / (0.9 * 0.1 * 0.01 * 0.01) + (z * z + 1) / 2;
    g_assert_cmpfloat(runs_needed_for("atomic_ratio", &varying, 50, &rows[0].exposure, 0.89), ==, ceil(wanted));
}

/* Ten perfect runs show 0.025^(1/10), or with independent trials 0.025^(1/3000). */
static void a_miss_never_raises_the_lower_end(void)
{
    static const struct {
        const char *runs;
        Exposure exposure;
        double most;
    } rows[] = {
        { "300/300*9 298/300", { .draw_decides_run = true }, 0.691504 },
        { "299/300*10", { .draw_decides_run = true }, 0.691504 },
        { "299/300*10", { .draw_decides_run = true, .may_hit_relay = true }, 0.691504 },
        { "300/300*9 299/300", { .receivers = 1 }, 0.998772 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) runs = invent_values(row->runs);
        Estimate found = runs_estimate("completed_ratio", runs, false, &row->exposure, 0.95);
        g_assert_cmpfloat(found.low, <, row->most);
        g_assert_cmpfloat(found.low, >, row->most - 0.01);
    }
}

static void a_constant_ratio_leaves_the_other_its_interval(void)
{
    g_autoptr(Samples) samples =
        invent("delivery_ratio: 90/90*4; publications: 9*4; row b; delivery_ratio: 80/90 81/90*2 82/90; "
               "publications: 9*4; [protocol]; kind = flood; [failure f]; kind = crash; count = 1");
    Estimate own = samples_named(samples, (RowId){ 1, 0 }, "delivery_ratio");
    Estimate lead = row_pair_difference(samples, DIFFERENCE_REPORTED, first_minus_second, 0).paired.difference;
    Estimate lag = row_pair_difference(samples, DIFFERENCE_REPORTED, second_minus_first, 0).paired.difference;

    /* Student's t is 3.182446 for three degrees of freedom. */
    double half_width = 3.182446 * sqrt(2.0 / 3) / 90 / 2;
    g_assert_cmpfloat(own.low, <, 0.9 - 2 * half_width);
    g_assert_cmpfloat_with_epsilon(lead.low, 0.1 - half_width, 1e-6);
    g_assert_cmpfloat_with_epsilon(lead.high, 1 - own.low, 1e-12);
    g_assert_cmpfloat_with_epsilon(lag.low, own.low - 1, 1e-12);
    g_assert_cmpfloat_with_epsilon(lag.high, half_width - 0.1, 1e-6);
}

static void a_difference_uses_the_pairs(void)
{
    g_autoptr(Samples) samples = invent("messages: 10 - 20 500 30; row b; messages: 19 700 30 - 41 900");
    guint metric = (guint)samples_find(samples->metrics, "messages");
    Difference found = row_pair_difference(samples, DIFFERENCE_REPORTED, second_minus_first, metric);
    g_assert_cmpfloat(found.base.value, ==, 20);
    g_assert_cmpfloat(found.other.value, ==, 30);
    g_assert_cmpfloat_with_epsilon(found.paired.difference.low, 10 - T_2 / sqrt(3), 1e-5);
    g_assert_cmpfloat_with_epsilon(samples_spread(samples, 0, metric), 338 - 140, 1e-9);
}

static void unpaired_runs_count_after_two_pairs(void)
{
    static const struct {
        const char *runs, *base;
        double difference;
    } rows[] = { { "5 7 - 12", "1 2 6 -", 8 - 3 }, { "5 7 -", "1 - 6", 5 - 1 } };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) runs = invent_values(row->runs);
        g_autoptr(GArray) base = invent_values(row->base);
        Paired found = runs_subtract_means("messages", runs, base, false, 0.95);
        g_assert_cmpfloat_with_epsilon(found.difference.value, row->difference, 1e-9);
    }
}

/* The pooled cost is 24 / 6.  Its residuals -2, 0 and 2, divided by the mean denominator, have a deviation of 1. */
static void costs_are_pooled(void)
{
    g_autoptr(Samples) samples =
        invent("bytes_per_byte: 1/1*3; row b; bytes_per_byte: 2/1 4/1 18/4; hops_mean: 2/1 12/3;"
               "row c; bytes_per_byte: 2/1 2/1 6/0");
    guint metric = (guint)samples_find(samples->metrics, "bytes_per_byte");
    Estimate pooled = row_pair_difference(samples, DIFFERENCE_REPORTED, second_minus_first, metric).paired.difference;
    Estimate reverse = row_pair_difference(samples, DIFFERENCE_REPORTED, first_minus_second, metric).paired.difference;
    Estimate of_means = row_pair_difference(samples, DIFFERENCE_OF_MEANS, second_minus_first, metric).paired.difference;
    g_assert_cmpfloat_with_epsilon(pooled.high, 3 + T_2 / sqrt(3), 1e-5);
    g_assert_cmpfloat_with_epsilon(reverse.value, -3, 1e-9);
    g_assert_cmpfloat_with_epsilon(of_means.value, 2.5, 1e-9);

    g_assert_cmpfloat(samples_reported(samples, (RowId){ 1, 0 }, "bytes_per_byte").value, ==, 4);
    g_assert_cmpfloat(samples_reported(samples, (RowId){ 2, 0 }, "bytes_per_byte").value, ==, 5);
    g_assert_cmpfloat(samples_reported(samples, (RowId){ 1, 0 }, "hops_mean").value, ==, 3);
}

static void shares_differ_by_at_most_one(void)
{
    static const struct {
        const char *metric, *runs, *base;
        bool is_limited;
    } rows[] = {
        { "upload_use_max", "1 0", "0 1", true },
        { "upload_use_max", "2 0", "0 1", false },
        { "upload_use_max", "1 0", "0 2", false },
        { "messages", "1 0", "0 1", false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) runs = invent_values(row->runs);
        g_autoptr(GArray) base = invent_values(row->base);
        g_assert_cmpint(runs_subtract(row->metric, runs, base, false, 0.95).difference.high == 1, ==, row->is_limited);
        g_assert_cmpint(runs_subtract_means(row->metric, runs, base, false, 0.95).difference.high == 1, ==,
                        row->is_limited);
    }
}

/* A failure with the chance p and the cost c has the moments p c² and p c³.  Ten such failures need 10 / p runs. */
#define TREE(p, c) "; risk(second, third, tries) VALUES (" #p "*" #c "*" #c ", " #p "*" #c "*" #c "*" #c ", 1)"
#define MESH(p) "; risk(cut_off, tries) VALUES (" #p ", 1)"
#define ALL "delivery_ratio: 1e6/1e6*5"
#define GOAL "; [expect e]; metric = delivery_ratio; value = "
#define DURING(skipped, without_receiver) \
    "; run_facts(publications_due_during, skipped_during, without_receiver_during) VALUES (2, " #skipped \
    ", " #without_receiver ")"
#define FLOOD(delivered, stayed) \
    "delivery_ratio: " #delivered "/1000*5; deliveries: " #delivered "*5; delivery_ratio_stayed: " #stayed \
    "*5; [overlay]; kind = torus; [protocol]; kind = flood; [failure f]; kind = crash; count = 9"
#define SWEPT ALL TREE(0.01, 0.4) GOAL "0.999; where = overlay.nodes = "

static void rare_failures_need_more_runs(void)
{
    static const struct {
        const char *results;
        double needed;
    } rows[] = {
        { ALL TREE(0.01, 0.5), 1000 },
        { ALL TREE(0.03, 0.5), 400 },
        { "delivery_ratio: 9/9" TREE(0.5, 0.5), 0 },
        { "delivery_ratio: 9/9*2" TREE(0.5, 0.5), 20 },
        { "delivery_ratio: 9/9*7" TREE(0.5, 0.5), 20 },
        { "delivery_ratio: 9/9*8" TREE(0.5, 0.5), 0 },
        { ALL MESH(0.01), 1000 },
        { "delivery_ratio: 4/10*5" MESH(0.01), 0 },
        { "delivery_ratio: 10/10*5" MESH(0.01), 0 },
        { ALL MESH(0.0045), 3000 },
        { ALL MESH(0.01) DURING(0, 2), 0 },
        { ALL MESH(0.01) DURING(2, 0), 1000 },
        { ALL MESH(0.01) DURING(0, 1), 1000 },
        { "delivery_ratio: 10/10*5" MESH(0.02), 500 },

        /* The source of a mesh is cut off as often as a receiver. */
        { FLOOD(980, 0.98), 500 },
        { FLOOD(980, 0.98) MESH(0.01), 1000 },
        { FLOOD(980, 0.98) "; latency_max_ms: 500*5; [scenario]; deadline = 1 s", 500 },
        { FLOOD(980, 0.98) "; latency_max_ms: 501*5; [scenario]; deadline = 1 s", 0 },
        { FLOOD(980, 1), 0 },
        { FLOOD(996, 0.996), 0 },
        { FLOOD(999.5, 0.9995) GOAL "0.9994", 0 },

        /* A mean loss of 0.4 % matters only to a goal, or to the latency of a repair. */
        { ALL TREE(0.01, 0.4), 0 },
        { ALL TREE(0.01, 0.4) GOAL "1", 1000 },
        { ALL TREE(0.01, 0.4) GOAL "0.995", 0 },
        { ALL TREE(0.01, 0.4) GOAL "0.9 .. 0.997; of = a", 1000 },
        { ALL TREE(0.01, 0.4) GOAL "0.997; of = b", 0 },
        { "delivery_ratio: 9/10*5" TREE(0.01, 0.4) GOAL "0.95", 0 },
        { ALL TREE(0.01, 0.4) "; hops_mean: 1*5; [expect e]; metric = hops_mean; value = 1", 0 },
        { SWEPT "10", 1000 },
        { SWEPT "10.000000001", 1000 },
        { SWEPT "10, protocol.kind = tree, network.loss = 1", 1000 },
        { ALL MESH(0.001) GOAL "1", 10000 },
        { ALL MESH(0.00390625) GOAL "0.99609375", 0 },
        { SWEPT "20", 0 },
        { ALL TREE(0.01, 0.4) "; control_messages: 1*5", 1000 },
        { ALL TREE(0.01, 0.4) "; control_messages: 0*5", 0 },
        { ALL TREE(0.01, 0.009) "; control_messages: 1*5", 0 },
        { ALL MESH(0.002) "; control_messages: 1*5", 0 },
        { "delivery_ratio: 99/100*5; control_messages: 1*5" TREE(0.01, 0.4), 0 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent_last_row(row->results);
        g_assert_cmpfloat(validity_of(samples, (RowId){ 1, 1 })->runs_needed, ==, row->needed);
        g_assert_cmpint(samples_named(samples, (RowId){ 1, 1 }, "delivery_ratio").few_runs, ==, row->needed > 0);
    }
}

/* Three pairs differ by 2 ± 0.5.  With `precision`, two runs without a partner count too, and hide that difference.
 * The variances are then 100 and 505.125, and the covariance is 105 (docs/details/statistics.md). */
static void precision_can_hide_a_paired_difference(void)
{
    g_autoptr(Samples) fixed = invent("messages: 40 50 60; row b; messages: 41.5 52 62.5 22 82");
    g_autoptr(Samples) precise =
        invent("messages: 40 50 60; row b; messages: 41.5 52 62.5 22 82; [scenario]; precision = 5 %");
    Paired pairs = row_pair_difference(fixed, DIFFERENCE_REPORTED, second_minus_first, 0).paired;
    Paired all = row_pair_difference(precise, DIFFERENCE_REPORTED, second_minus_first, 0).paired;
    g_assert_cmpfloat_with_epsilon(pairs.difference.low, 2 - T_2 * 0.5 / sqrt(3), 1e-5);
    g_assert_true(pairs.p < 0.05 && all.p > 0.05);

    const double t_4 = 2.776445;
    double variance = 100.0 / 3 + 505.125 / 5 - 2 * 105.0 * 3 / (3 * 5);
    g_assert_cmpfloat_with_epsilon(all.difference.low, 2 - t_4 * sqrt(variance), 1e-4);
    g_assert_cmpuint(all.difference.count, ==, 3);
}

#define CASE(name) g_test_add_func("/estimator/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(equal_trials_are_not_certain);
    CASE(a_miss_never_raises_the_lower_end);
    CASE(a_constant_ratio_leaves_the_other_its_interval);
    CASE(a_difference_uses_the_pairs);
    CASE(unpaired_runs_count_after_two_pairs);
    CASE(costs_are_pooled);
    CASE(shares_differ_by_at_most_one);
    CASE(rare_failures_need_more_runs);
    CASE(precision_can_hide_a_paired_difference);
    return g_test_run();
}
