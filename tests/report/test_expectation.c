/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/sentences.h"

#include "invented.h"
#include "results.h"
#include "world/features/note_topics.h"

/* tree: ratio 0.25 and 0.75 (pooled 31/44), twice as much at the second point; mesh: 1. */
static void fill(RunResult *result, const RunKey *key)
{
    static const double above[] = { 1, 30 }, below[] = { 4, 40 };
    bool tree = strcmp(key->variant, "tree") == 0, second = strstr(key->point, "0.2") != NULL;
    guint r = key->replication % 2;
    synthetic_metric(result, "delivery_ratio", tree ? above[r] / below[r] : 1, tree ? above[r] : 5, tree ? below[r] : 5);
    synthetic_metric(result, "hops_mean", second ? 6 : 3, NAN, NAN);
}

typedef struct {
    const char *metric, *of, *where;
    bool pooled;
    ExpectOp op;
    double value, high;
    bool holds;
    double observed;            /* NaN: no data */
    const char *expected;
} Row;

static void operators(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 2;
    g_autoptr(Samples) samples = results_make(results, fill);
    static const Row rows[] = {
        { "delivery_ratio", "mesh", NULL, false, EXPECT_EQ, 1, 0, true, 1, "eq 1" },
        { "delivery_ratio", "mesh", NULL, false, EXPECT_NE, 1, 0, false, 1, "ne 1" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_EQ, 0.5, 0, true, 0.5, "eq 0.5" },
        { "delivery_ratio", "tree", NULL, true, EXPECT_EQ, 31.0 / 44, 0, true, 31.0 / 44, NULL },
        { "delivery_ratio", "tree", NULL, false, EXPECT_LT, 0.5, 0, false, 0.5, "lt 0.5" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_LE, 0.5, 0, true, 0.5, "le 0.5" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_GT, 0.5, 0, false, 0.5, "gt 0.5" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_GE, 0.5, 0, true, 0.5, "ge 0.5" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_WITHIN, 0.4, 0.5, true, 0.5, "within 0.4 .. 0.5" },
        { "delivery_ratio", "tree", NULL, false, EXPECT_WITHIN, 0.51, 0.6, false, 0.5, "within 0.51 .. 0.6" },
        { "delivery_ratio", NULL, NULL, false, EXPECT_GE, 0.6, 0, false, 0.5, "ge 0.6" },     /* the tree fails it */
        { "hops_mean", NULL, NULL, false, EXPECT_EQ, 3, 0, false, 6, "eq 3" },                /* at the second point */
        { "hops_mean", NULL, "failure.crashes.fraction=10 %", false, EXPECT_EQ, 3, 0, true, 3, "eq 3" },
        { "hops_mean", NULL, "failure.crashes.fraction=20 %", false, EXPECT_EQ, 6, 0, true, 6, "eq 6" },
        { "hops_mean", NULL, "failure.crashes.fraction=0.3", false, EXPECT_EQ, 6, 0, false, NAN, "eq 6" },
        { "hops_mean", NULL, NULL, true, EXPECT_GE, 0, 0, false, NAN, "ge 0" },               /* is no ratio */
        { "stretch_mean", NULL, NULL, false, EXPECT_NE, 0, 0, false, NAN, "ne 0" },           /* not measured */
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *where[] = { (char *)rows[i].where, NULL };
        Expect expect = { .name = (char *)"e", .metric = (char *)rows[i].metric, .of = (char *)rows[i].of,
                          .where = rows[i].where ? where : NULL, .pooled = rows[i].pooled, .op = (int)rows[i].op,
                          .value = rows[i].value, .high = rows[i].high, .line = 12 };
        g_ptr_array_set_size(results->plan->expects, 0);
        g_ptr_array_add(results->plan->expects, &expect);
        g_autoptr(Goals) verdicts = goals_judge(results->plan, samples);
        const Goal *verdict = verdicts->all->pdata[0];
        g_test_message("row %zu", i);
        g_assert_true(verdict->holds == rows[i].holds);
        if (isnan(rows[i].observed)) g_assert_true(isnan(verdict->quoted.observed.value));
        else g_assert_cmpfloat_with_epsilon(verdict->quoted.observed.value, rows[i].observed, 1e-15);
        g_autofree char *condition = expectation_condition(&expect);
        if (rows[i].expected) g_assert_cmpstr(condition, ==, rows[i].expected);
    }
}

static void a_failure_is_reported_with_its_line(Results *results, gconstpointer unused)
{
    (void)unused;
    g_autoptr(Samples) samples = results_make(results, fill);
    char *metric = (char *)"hops_mean";
    Expect bad = { .name = (char *)"few-hops", .metric = metric, .op = EXPECT_LT, .value = 5, .line = 31 };
    Expect good = { .name = (char *)"some", .metric = metric, .op = EXPECT_GT, .value = 1, .line = 35 };
    g_ptr_array_add(results->plan->expects, &good);
    g_autoptr(Goals) fine = goals_judge(results->plan, samples);
    g_assert_null(goals_error(fine, false));
    g_ptr_array_add(results->plan->expects, &bad);
    g_autoptr(Goals) verdicts = goals_judge(results->plan, samples);
    g_autoptr(GError) error = goals_error(verdicts, false);
    g_assert_error(error, SIM_ERROR, SIM_ERROR_EXPECTATION);
    g_assert_cmpint(sim_error_status(error), ==, 3);
    g_assert_cmpstr(error->message, ==, "/nowhere/two.ini:31: [expect few-hops] hops_mean is not met: 41.7 % arrive; "
                                        "expected 90 % (variant tree, fraction = 0.1); to accept fewer, add an [expect] "
                                        "for delivery_ratio");
}

#define CASE(name) g_test_add("/expectation/" #name, Results, "swept", results_set_up, name, results_tear_down)

/* mesh - tree: 0.75 and 0.25, mean 0.5 ± 3.2 with two replications, 0.5 ± 0.23 with eight. */
static void differences_between_variants(Results *results, gconstpointer unused)
{
    (void)unused;
    static const struct { guint replications; ExpectOp op; double value, high; bool holds; } rows[] = {
        { 2, EXPECT_GT, 0, 0, false }, { 8, EXPECT_GT, 0, 0, true }, { 8, EXPECT_LT, 0, 0, false },
        { 8, EXPECT_GT, 0.4, 0, false }, { 8, EXPECT_WITHIN, 0.2, 0.8, true }, { 8, EXPECT_WITHIN, 0.4, 0.6, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        results->plan->replications = rows[i].replications;
        g_autoptr(Samples) samples = results_make(results, fill);
        Expect expect = { .name = (char *)"better", .metric = (char *)"delivery_ratio", .op = rows[i].op, .value = rows[i].value,
                          .high = rows[i].high, .against = (char *)"tree" };
        g_ptr_array_set_size(results->plan->expects, 0);
        g_ptr_array_add(results->plan->expects, &expect);
        g_autoptr(Goals) verdicts = goals_judge(results->plan, samples);
        g_test_message("row %zu", i);
        g_assert_true(((const Goal *)verdicts->all->pdata[0])->holds == rows[i].holds);
        g_autoptr(GError) error = goals_error(verdicts, false);
        g_assert_true(!error == rows[i].holds);
        if (error) g_assert_nonnull(strstr(error->message, "delivery_ratio difference to tree is 0.5 (95 % confidence interval "));
        g_ptr_array_set_size(results->plan->expects, 0);
    }
}

#define ROUNDS_LEFT "remark(topic) VALUES ('" REMARK_ROUNDS_LEFT "');"
#define TREE "row tree; bytes_per_byte: 10/1 10/1;"
#define MESH "row mesh; bytes_per_byte: 20/1 20/1;"

static void a_missed_difference_says_if_either_cost_is_cut(Results *results, gconstpointer unused)
{
    (void)unused;
    static const struct {
        const char *results;
        bool is_cut;
    } rows[] = {
        { TREE MESH, false },
        { TREE MESH ROUNDS_LEFT, true },
        { TREE ROUNDS_LEFT MESH, true },
        { MESH TREE ROUNDS_LEFT, true },
    };
    char metric[] = "bytes_per_byte";
    Expect cheaper = { .name = (char *)"e", .metric = metric, .op = EXPECT_LT, .against = (char *)"tree" };
    g_ptr_array_add(results->plan->expects, &cheaper);

    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(Goals) verdicts = goals_judge(results->plan, samples);
        g_autoptr(GError) error = goals_error(verdicts, false);
        g_assert_error(error, SIM_ERROR, SIM_ERROR_EXPECTATION);
        g_test_message("%s", error->message);
        g_assert_cmpint(strstr(error->message, ONLY_LOWER_BOUND) != NULL, ==, row->is_cut);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(operators);
    CASE(differences_between_variants);
    g_test_add("/expectation/a_missed_difference_says_if_either_cost_is_cut", Results, NULL, results_set_up,
               a_missed_difference_says_if_either_cost_is_cut, results_tear_down);
    CASE(a_failure_is_reported_with_its_line);
    return g_test_run();
}
