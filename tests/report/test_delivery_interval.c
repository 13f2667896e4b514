/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The interval of a delivery ratio, against a second computation, and against models whose true mean is known. */
#include <math.h>

#include "report/stored/estimator.h"

#define RATIO "delivery_ratio"

enum { RUNS_MAX = 100 };

typedef struct {
    const char *name;
    size_t runs;
    double missed[RUNS_MAX];
    double deliveries, receivers; /* of one run; `receivers` is 0 without failures */
    double behind, second, third, cut_off, tries;
    double least, most; /* the limits of the missed share, from SciPy's gammaincinv() */
} Example;

static const Example examples[] = {
    { "no miss, independent", 10, { 0 }, 1000, 0, NAN, NAN, NAN, 0, 1, 0, 0.000368887945 },
    { "no miss, failures", 18, { 0 }, 5800, 29, NAN, NAN, NAN, 0.0011, 1, 0, 0.00816681888 },
    { "equal runs",
      3,
      { 1 / 980.0, 1 / 980.0, 1 / 980.0 },
      980,
      0,
      NAN,
      NAN,
      NAN,
      0,
      1,
      0.000210666996,
      0.00298134927 },
    { "one costly run",
      10,
      { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0.2 },
      2000,
      100,
      6.5,
      0.0004,
      0.0001,
      0,
      1,
      0.00050635616,
      0.205734288 },
    { "a well-sampled tree",
      6,
      { 0.31, 0.42, 0.28, 0.55, 0.36, 0.47 },
      700,
      70,
      6.5,
      0.2,
      0.03,
      0,
      1,
      0.298417365,
      0.509461004 },
    { "a lossy mesh",
      4,
      { 0.001, 0.0015, 0.0005, 0.001 },
      2000,
      0,
      NAN,
      NAN,
      NAN,
      0.02,
      100,
      0.000431948577,
      0.00196997764 },
    { "many deliveries", 3, { 0.05, 0.05001, 0.04999 }, 1e+07, 0, NAN, NAN, NAN, 0, 1, 0.0499220408, 0.0500780525 },
    { "nothing delivered", 3, { 1, 1, 1 }, 100, 10, NAN, NAN, NAN, 0, 1, 1 - 3.68887945 / 30, 1 }, /* -ln 0.025 */
};

static Estimate interval_of(const double *missed, size_t runs, double deliveries, const Exposure *exposure)
{
    double ratios[RUNS_MAX];
    for (size_t i = 0; i < runs; i++)
        ratios[i] = 1 - missed[i];
    return delivery_interval(statistics_share(ratios, runs, 0.95), deliveries * (double)runs, exposure, 0.95);
}

static void limits_equal_a_second_computation(void)
{
    for (const Example *example = examples; example < examples + G_N_ELEMENTS(examples); example++) {
        Exposure exposure = { .receivers = example->receivers, .has_failures = example->receivers > 0 };
        RiskRow row = { example->second,          example->third,  example->cut_off,
                        (uint64_t)example->tries, example->behind, NAN };
        risks_add(&exposure.risks, &row);

        Estimate got = interval_of(example->missed, example->runs, example->deliveries, &exposure);
        g_test_message("%s", example->name);
        g_assert_cmpfloat_with_epsilon(1 - got.high, example->least, 1e-7 * example->least + 1e-12);
        g_assert_cmpfloat_with_epsilon(1 - got.low, example->most, 1e-7 * example->most);
    }
}

/* The limits of k misses among many deliveries are close to those of a normal distribution, shifted by 1. */
static void every_count_has_limits(void)
{
    const double deliveries = 1e12;
    for (int i = 0; i < 5000; i++) {
        double misses = pow(1.003, i), ratio = 1 - misses / deliveries;
        Estimate usual = { .count = 2, .value = ratio, .low = ratio, .high = ratio };
        Estimate got = delivery_interval(usual, deliveries, &(Exposure){ 0 }, 0.95);
        g_assert_cmpfloat_with_epsilon((1 - got.high) * deliveries, misses - 1.96 * sqrt(misses) + 1, 0.1);
        g_assert_cmpfloat_with_epsilon((1 - got.low) * deliveries, misses + 1.96 * sqrt(misses + 1) + 2, 0.3);
    }
}

/* Without a miss, the limit is -ln(0.025) events. */
static void runs_without_a_miss(void)
{
    const Estimate perfect = { .count = 5, .value = 1 };
    Exposure mesh = { .receivers = 99, .has_failures = true };
    g_assert_cmpfloat(runs_needed_for(RATIO, &perfect, 5 * 1000, &(Exposure){ 0 }, 0.9999), ==, 37);
    g_assert_cmpfloat(runs_needed_for(RATIO, &perfect, 5 * 990, &mesh, 0.999), ==, 38);
    g_assert_cmpfloat(runs_needed_for(RATIO, &perfect, 5 * 990, &mesh, 0.9999), ==, 373);

    /* The source is cut off more often than the goal allows, so the runs must expect four such events. */
    risks_add(&mesh.risks, &(RiskRow){ NAN, NAN, 1 / 1024.0, 1, NAN, NAN });
    g_assert_cmpfloat(runs_needed_for(RATIO, &perfect, 5 * 990, &mesh, 0.9999), ==, 4096);
    g_assert_true(isinf(runs_needed_for(RATIO, &(Estimate){ .count = 5, .value = 0.99 }, 5 * 990, &mesh, 0.999)));
}

/* A crash that costs half of the deliveries occurs in one of 100 runs, so 10 runs may well lack it.  Its expected loss
 * of 0.5 % widens the interval, but by no more than the loss that the runs have shown. */
static void rare_loss_is_capped(void)
{
    static const double shown[] = { 0, 0.001, 0.02 }, added[] = { 0, 0.001, 0.005 };
    Exposure rare = { .receivers = 1000, .has_failures = true }, none = rare;
    risks_add(&rare.risks, &(RiskRow){ 0.01 * pow(0.5, 2), 0.01 * pow(0.5, 3), 0, 1, 1, 0 });
    risks_add(&none.risks, &(RiskRow){ 0, 0, 0, 1, 1, 0 });

    for (size_t i = 0; i < G_N_ELEMENTS(shown); i++) {
        double ratio = 1 - shown[i];
        Estimate usual = { .count = 10, .value = ratio, .low = ratio, .high = ratio };
        double with = delivery_interval(usual, 1e5, &rare, 0.95).low;
        double without = delivery_interval(usual, 1e5, &none, 0.95).low;
        g_assert_cmpfloat_with_epsilon(without - with, added[i], 1e-9);
    }
}

/* The worst run is 0.4 points below the mean.  So the unseen event costs 0.8 points, as one of 125 receivers would. */
static void sampled_event_is_capped(void)
{
    static const double missed[] = { 0, 0.001, 0.001, 0.002, 0.006 }, equal[] = { 0.002, 0.002 };
    const Exposure sampled = { .receivers = 10, .has_failures = true, .is_sampled = true };
    const Exposure lasting = { .receivers = 10, .has_failures = true };
    const Exposure larger = { .receivers = 125, .has_failures = true };
    g_assert_cmpfloat_with_epsilon(interval_of(missed, 5, 100, &sampled).low,
                                   interval_of(missed, 5, 100, &(Exposure){ 0 }).low, 1e-12);
    g_assert_cmpfloat_with_epsilon(interval_of(missed, 5, 150, &sampled).low, interval_of(missed, 5, 150, &larger).low,
                                   1e-12);
    g_assert_cmpfloat(interval_of(equal, 2, 1000, &sampled).low, ==, interval_of(equal, 2, 1000, &lasting).low);
}

static void support_is_rounded_down(void)
{
    g_autofree char *text = delivery_support_text(&(Estimate){ .count = 18, .low = 0.991899 }, 0.9999, 1273);
    g_assert_cmpstr(text, ==, "18 runs support 99.18 %; 99.99 % needs at least 1,273 runs");
}

/* ---- coverage ---- */

enum { ARITY = 3, DEPTH = 3, RECEIVERS = 3 + 9 + 27, PUBLICATIONS = 20, EXPERIMENTS = 1000 };

/* Each node of a complete tree crashes with this chance, and cuts off its descendants. */
static double tree_run(GRand *random, double chance)
{
    int forwarding = 1, reached = 0;
    for (int depth = 0; depth < DEPTH; depth++) {
        int children = forwarding * ARITY;
        reached += children;
        forwarding = 0;
        for (int i = 0; i < children; i++)
            forwarding += g_rand_double(random) >= chance;
    }
    return 1 - (double)reached / RECEIVERS;
}

/* Returns the share of the experiments whose lower end lies above the truth.  Sets *independent to the same for
 * an interval that takes the misses for independent. */
static double share_too_high(GRand *random, double chance, size_t runs, double *independent)
{
    double truth = (3 + 9 * (1 - chance) + 27 * pow(1 - chance, 2)) / RECEIVERS;
    double large = 12.0 / RECEIVERS, small = 3.0 / RECEIVERS;
    Exposure exposure = { .receivers = RECEIVERS, .has_failures = true };
    risks_add(&exposure.risks, &(RiskRow){ chance * (3 * pow(large, 2) + 9 * pow(small, 2)),
                                           chance * (3 * pow(large, 3) + 9 * pow(small, 3)), 0, 1, 63 / 12.0, NAN });

    int wrong = 0, independent_wrong = 0;
    for (int i = 0; i < EXPERIMENTS; i++) {
        double missed[RUNS_MAX];
        for (size_t r = 0; r < runs; r++)
            missed[r] = tree_run(random, chance);
        wrong += interval_of(missed, runs, RECEIVERS * PUBLICATIONS, &exposure).low > truth;
        independent_wrong += interval_of(missed, runs, RECEIVERS * PUBLICATIONS, &(Exposure){ 0 }).low > truth;
    }

    *independent = (double)independent_wrong / EXPERIMENTS;
    return (double)wrong / EXPERIMENTS;
}

static void crashes_in_a_tree_are_covered(void)
{
    static const double chances[] = { 1e-4, 1e-3, 1e-2 };
    static const size_t sizes[] = { 3, 10, 30, 100 };
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    double sum = 0, cells = 0, worst_independent = 0;

    for (size_t c = 0; c < G_N_ELEMENTS(chances); c++)
        for (size_t s = 0; s < G_N_ELEMENTS(sizes); s++) {
            double independent, wrong = share_too_high(random, chances[c], sizes[s], &independent);
            g_assert_cmpfloat(wrong, <, 0.1);
            worst_independent = fmax(worst_independent, independent);
            sum += wrong;
            cells++;
        }

    g_assert_cmpfloat(sum / cells, <, 0.025);
    g_assert_cmpfloat(worst_independent, >, 0.5); /* so the model needs the allowance */
}

/* ---- the rules, one by one ---- */

#define TEN .receivers = 10
#define FAILS TEN, .has_failures = true
#define FIXED FAILS, .has_fixed_failures = true

/* Eight runs of 1,000 deliveries have no miss.  So the limit is -ln(0.025) unseen events, plus the predicted loss. */
static void an_unseen_event_has_its_cost(void)
{
    static const struct {
        Exposure exposure;
        double deliveries, predicted;
    } rows[] = {
        { { TEN }, 1, 0 },
        { { FAILS }, 100, 0 },
        { { TEN, .draw_decides_run = true }, 100, 0 },
        { { .receivers = 5000, .has_failures = true }, 1, 0 },
        { { FIXED }, 10, 0 },
        { { FIXED, .repairs = true }, 100, 0 },

        { { TEN, .risks = { .rows = 3, .shapes = 2, .behind = 4 } }, 5, 0 },
        { { TEN, .risks = { .rows = 4, .shapes = 2, .behind = 4 } }, 1, 0 },
        { { FAILS, .risks = { .rows = 1, .shapes = 1, .behind = 40 } }, 1000, 0 },
        { { TEN, .may_have_bottleneck = true }, 1, 0 },
        { { TEN, .may_have_bottleneck = true, .risks = { .rows = 2, .runs = 2, .trees = 1 } }, 100, 0 },
        { { TEN, .may_have_bottleneck = true, .risks = { .rows = 3, .runs = 3, .trees = 2 } }, 1, 0 },

        { { TEN, .forwarding = FORWARDING_TO_FEW }, 10, 0 },
        { { TEN, .forwarding = FORWARDING_BY_CHANCE }, 1, 0 },
        { { TEN, .forwarding = FORWARDING_TO_SOME }, 1, 0 },
        { { TEN, .forwarding = FORWARDING_TO_SOME, .risks = { .runs = 1, .trees = 1 } }, 10, 0 },
        { { TEN, .forwarding = FORWARDING_TO_SOME, .risks = { .cut_off = 0.01, .cuts = 1 } }, 10, 0 },
        { { TEN, .risks = { .cut_off = 1e-4, .cuts = 0.01 } }, 1, 1e-4 },
        { { TEN, .risks = { .cut_off = 0.01, .cuts = 0.01 } }, 10, 0.01 },
        { { TEN, .risks = { .cut_off = 0.01, .cuts = 0.5 } }, 10, 0 },
        { { .receivers = 500, .has_failures = true, .risks = { .cut_off = 0.01, .cuts = 0.01 } }, 2, 0.01 },
        { { .receivers = 500, .has_failures = true, .risks = { .cut_off = 0.01, .cuts = 0.02 } }, 500, 0.01 },

        { { TEN, .risks = { .source_loss = 0.4 } }, 1, 0.4 },
        { { TEN, .risks = { .source_loss = 0.5 } }, 1, 0 },
        { { TEN, .risks = { .source_loss = 0.4, .source_was_hit = true } }, 1, 0 },
    };
    const Estimate perfect = { .count = 8, .value = 1, .low = 1, .high = 1, .least = 1, .most = 1 };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double missed = 1 - delivery_interval(perfect, 8000, &rows[i].exposure, 0.95).low;
        g_assert_cmpfloat_with_epsilon(missed, -log(0.025) * rows[i].deliveries / 8000 + rows[i].predicted, 1e-9);
    }
}

/* One of two runs has missed a publication.  Garwood's upper limit for one event is 5.5716. */
static void a_miss_shows_the_cost(void)
{
    const double missed[] = { 0, 1e-3 };
    const Exposure exposures[] = { { FIXED, .repairs = true }, { TEN, .forwarding = FORWARDING_BY_CHANCE } };
    Estimate usual = interval_of(missed, 2, 1e4, &exposures[0]);
    usual.low = usual.value;
    for (size_t i = 0; i < G_N_ELEMENTS(exposures); i++)
        g_assert_cmpfloat_with_epsilon(1 - delivery_interval(usual, 2e4, &exposures[i], 0.95).low, 5.5716 / 2000, 2e-6);
}

static void only_certain_misses_have_no_variance(void)
{
    static const struct {
        Exposure exposure;
        double missed;
        bool is_certain;
    } rows[] = {
        { { FIXED }, 0.5, true },
        { { FAILS }, 0.5, false },
        { { FIXED, .forwarding = FORWARDING_TO_SOME }, 0.5, false },
        { { FIXED, .risks = { .rows = 1 } }, 0.5, false },
        { { TEN, .loses_all = true }, 1, true },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate got = interval_of((double[]){ rows[i].missed, rows[i].missed }, 2, 1000, &rows[i].exposure);
        g_assert_cmpint(got.high == got.value, ==, rows[i].is_certain);
    }
}

static void a_source_is_cut_off_as_often_as_a_receiver(void)
{
    static const struct {
        double mean, least, cut_off_deliveries, loss;
    } rows[] = { { 0.9, 0.6, 30, 0.03 },
                 { 0.9, 0.6, 300, 0.1 },
                 { 0.9, 0.475, 30, 0 },
                 { 0.9, 0.6, 40, 0.04 },
                 { 0.5, 0.49, 500, 0 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Estimate ratio = { .count = 50, .value = rows[i].mean, .low = 1, .least = rows[i].least, .most = 0.95 };
        Exposure mesh = { .cut_off_deliveries = rows[i].cut_off_deliveries, .risks = { .tries = 2 } };
        RareFailure cut_off = delivery_source_cut_off(&ratio, 5e4, &mesh);
        g_assert_cmpfloat_with_epsilon(cut_off.loss, rows[i].loss, 1e-12);
        g_assert_cmpfloat_with_epsilon(cut_off.rate, 2 * rows[i].loss, 1e-12);

        /* The runs of the first row expect three such events, and the others none, or at least four. */
        double without = delivery_interval(ratio, 5e4, &(Exposure){ 0 }, 0.95).low;
        g_assert_cmpfloat_with_epsilon(without - delivery_interval(ratio, 5e4, &mesh, 0.95).low, i ? 0 : 0.03, 1e-12);
    }
}

static void a_risk_is_the_mean_of_the_runs_that_have_it(void)
{
    Risks found = { 0 };
    risks_add(&found, &(RiskRow){ NAN, NAN, 0, 0, 0, 0.25 });
    risks_add(&found, &(RiskRow){ NAN, NAN, 0.75, 4, NAN, NAN });
    risks_add(&found, &(RiskRow){ 0.5, 0.25, 0, 1, 3, 0.125 });
    g_assert_false(found.source_was_hit);

    risks_add(&found, &(RiskRow){ 1, 0.75, 0, 1, 6, 0 });
    g_assert_true(found.source_was_hit && found.source_loss == 0.25);
    g_assert_true(found.rows == 4 && found.shapes == 3 && found.behind == 3);
    g_assert_true(found.runs == 3 && found.cut_off == 0.25 && found.cuts == 1 && found.tries == 2);
    g_assert_true(found.trees == 2 && found.second == 0.75 && found.third == 0.5);
}

/* The varying ratio lies 10 points above its lower end, and 8 below its upper end. */
static void a_difference_reaches_as_far_as_its_varying_ratio(void)
{
    static const struct {
        double constant, low, high; /* the ends are those of the varying ratio minus the constant one */
    } rows[] = { { 0.5, 0.25, 0.38 }, { 1, -0.3, -0.15 } };

    const Exposure exposure = { 0 };
    Estimate varying = { .count = 5, .value = 0.8, .low = 0.7, .high = 0.88, .least = 0.7, .most = 0.9, .variance = 1 };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        double value = rows[i].constant;
        Estimate constant = { .count = 5, .value = value, .low = value, .high = value, .least = value, .most = value };
        Estimate paired = { .count = 5, .value = 0.8 - value, .low = 0.75 - value, .high = 0.85 - value };

        Estimate found = delivery_difference(RATIO, paired, (ExposedRatio){ varying, &exposure },
                                             (ExposedRatio){ constant, &exposure });
        g_assert_cmpfloat_with_epsilon(found.low, rows[i].low, 1e-12);
        g_assert_cmpfloat_with_epsilon(found.high, rows[i].high, 1e-12);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/interval/second_computation", limits_equal_a_second_computation);
    g_test_add_func("/interval/every_count", every_count_has_limits);
    g_test_add_func("/interval/runs_without_a_miss", runs_without_a_miss);
    g_test_add_func("/interval/rare-loss", rare_loss_is_capped);
    g_test_add_func("/interval/sampled", sampled_event_is_capped);
    g_test_add_func("/interval/support", support_is_rounded_down);
    g_test_add_func("/interval/coverage", crashes_in_a_tree_are_covered);
    g_test_add_func("/interval/unseen", an_unseen_event_has_its_cost);
    g_test_add_func("/interval/seen", a_miss_shows_the_cost);
    g_test_add_func("/interval/certain", only_certain_misses_have_no_variance);
    g_test_add_func("/interval/isolation", a_source_is_cut_off_as_often_as_a_receiver);
    g_test_add_func("/interval/risks", a_risk_is_the_mean_of_the_runs_that_have_it);
    g_test_add_func("/interval/difference", a_difference_reaches_as_far_as_its_varying_ratio);
    return g_test_run();
}
