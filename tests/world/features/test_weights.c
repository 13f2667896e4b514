/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Weights of nodes and places: their files, the metrics, and failures by weight. */
#include "validation/judge.h"

static char *directory;

static void file_write(const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* Reads a scenario beside the file w.csv, which has the content `weights`. */
static Plan *plan_with(const char *weights, const char *latency, const char *overlay, const char *rest, GError **error)
{
    g_autofree char *path = g_build_filename(directory, "s.ini", NULL);
    g_autofree char *text = g_strdup_printf("[network]\nlatency = %s\n[overlay]\n%s\n[protocol]\nkind = flood\n"
                                            "[workload w]\nkind = publish\nstart = 1 s\n%s\n",
                                            latency, overlay, rest);
    file_write("w.csv", weights);
    file_write("s.ini", text);
    return plan_read(path, NULL, error);
}

static RunResult *run_with(const char *weights, const char *latency, const char *overlay, const char *rest,
                           uint32_t threads)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_with(weights, latency, overlay, rest, &error);
    g_assert_no_error(error);
    return run_plan_threads(plan, 0, true, threads);
}

#define CHAIN "kind = chain\nnodes = 5\nweights = w.csv"
#define STAKES "1\n2\n3\n2\n1\n"
#define CRASH "[failure f]\nkind = crash\n"

/* The nodes 0, 1 and 2 have exactly 6 of 9 units. */
static void two_thirds_in_each_form_of_file(void)
{
    static const char *const files[] = {
        STAKES,
        "stake\n1\n2\n3\n2\n1\n",
        "node,weight\n4,1\n3,2\n0,1\n1,2\n2,3\n",
        "0 1\n1 2\n2 3\n3 2\n4 1\n",
        "0,1\n1,2\n2,3\n3,2\n4,1\n",
        "Stake;Identity\n0,5;x\n1;y\n1,5;z\n1;u\n0,5;v\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autoptr(RunResult) result = run_with(files[i], "10 ms", CHAIN, "", 1);
        g_assert_cmpfloat(metric_value(result, "weight_two_thirds_ms"), ==, 20);
        g_assert_cmpfloat(metric_value(result, "weight_two_thirds_share"), ==, 1);
        g_assert_cmpfloat(metric_value(result, "weight_ratio"), ==, 1);
    }
}

/* Node 2 is down.  Node 1 has 2 of the 5 units that wait. */
static void weight_that_is_cut_off(void)
{
    g_autoptr(RunResult) result = run_with(STAKES, "10 ms", CHAIN, CRASH "weight = 33 %\npick = heaviest", 1);
    g_assert_cmpfloat(metric_value(result, "failure_f_weight_share"), ==, 3. / 9);
    g_assert_cmpfloat(metric_value(result, "weight_ratio"), ==, 2. / 5);
    g_assert_cmpfloat(metric_value(result, "weight_two_thirds_share"), ==, 0);
    g_assert_null(metric_row(result, "weight_two_thirds_ms"));
}

static void share_of_zero_spares_weightless_nodes(void)
{
    g_autoptr(RunResult) result = run_with("1\n0\n0\n0\n0\n", "10 ms", CHAIN, CRASH "weight = 0 %\nspare = source", 1);
    g_assert_cmpfloat(metric_value(result, "failure_f_crashed"), ==, 0);
}

static void rows_find_nodes_by_name(void)
{
    file_write("g.edgelist", "Oslo Riga\nRiga Kiel\n");
    g_autoptr(RunResult) result = run_with("Kiel,1\nOslo,1\nRiga,8\n", "10 ms",
                                           "kind = file\npath = g.edgelist\nweights = w.csv", CRASH "nodes = Riga", 1);
    g_assert_cmpfloat(metric_value(result, "failure_f_weight_share"), ==, 0.8);
}

/* Of weights that are uniform from 0 to 1, the heavier half has 3/4 of the sum.
 * The stream lasts until 10 s after the crash: of the publications at 1 to 15 s, the first 5 precede it. */
static void drawn_weights_and_threads(void)
{
    g_autofree char *first = NULL;
    for (uint32_t threads = 1; threads <= 3; threads++) {
        g_autoptr(RunResult) result = run_with(
            "", "uniform(10 ms, 50 ms)", "kind = random-regular\ndegree = 6\nnodes = 2000\nweights = uniform(0, 1)",
            CRASH "at = 5500 ms\nweight = 75 %\npick = heaviest\nspare = source", threads);
        judge("weight", metric_value(result, "failure_f_weight_share"), 0, 0.75, 0.001);
        judge("nodes", metric_value(result, "failure_f_nodes") / 2000, 0.005, 0.5, 0);
        g_assert_cmpfloat(metric_value(result, "weight_two_thirds_share"), ==, 5. / 15);
        g_autofree char *rows = result_rows(result);
        if (first)
            g_assert_true(g_str_equal(first, rows));
        else
            first = g_steal_pointer(&rows);
    }
}

static void places_have_weights_and_names(void)
{
    static const char *const matrices[] = { ",east,west,north\neast,0,5,6\nwest,5,0,7\nnorth,6,7,0\n",
                                            "0 7 5\n7 0 6\n5 6 0\n" };
    for (size_t i = 0; i < G_N_ELEMENTS(matrices); i++) {
        file_write("m.csv", matrices[i]);
        g_autoptr(RunResult) result =
            run_with("west,7\nnorth,0\neast,3\n", "matrix(m.csv, ms, rtt, weights = w.csv)",
                     "kind = ring\nnodes = 4000", "publications = 1\n[failure f]\nkind = region\nplace = west", 1);
        judge("west", metric_value(result, "failure_f_region_share"), sqrt(0.7 * 0.3 / 4000), 0.7, 0);
    }
}

/* Node 4 lies behind the crashed node 3. */
static void light_receivers_of_a_heavy_source(void)
{
    g_autoptr(RunResult) result = run_with("1e15\n1e-15\n3e-15\n1\n4e-15\n", "1 ms", CHAIN,
                                           "publications = 2\n[failure f]\nkind = crash\nnodes = 3", 1);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "weight_ratio"), 0.5, 1e-8);
}

static void bad_weights_are_refused(void)
{
    static const struct {
        const char *weights, *latency, *overlay, *says;
    } rows[] = {
        { "1\n2\n", "1 ms", CHAIN, "the file has 2 weights, but the overlay has 5 nodes" },
        { "1\n2\n-3\n4\n5\n", "1 ms", CHAIN, "w.csv:3: the weight -3 is out of range" },
        { "node\n0\n1\n2\n3\n4\n", "1 ms", CHAIN, "the only column is 'node'" },
        { "0\n0\n0\n0\n0\n", "1 ms", CHAIN, "no weight is above 0" },
        { "0,1\n1,1\n1,1\n3,1\n4,1\n", "1 ms", CHAIN, "w.csv:3: the node '1' is repeated" },
        { "1,1\n2,1\n3,1\n4,1\n5,1\n", "1 ms", CHAIN, "w.csv:5: the node '5' is unknown" },
        { "", "1 ms", "kind = ring\nnodes = 5\nweights = paretto(1, 2)", "pareto" },
        { "", "1 ms", "kind = ring\nnodes = 5\nweights = 0", "all weights are 0" },
        { "a,1\nc,2\n", "matrix(m.csv, ms, rtt, weights = w.csv)", "kind = ring\nnodes = 5", "'b' has no weight" },
    };
    file_write("m.csv", ",a,b\na,0,5\nb,5,0\n");
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_assert_null(plan_with(rows[i].weights, rows[i].latency, rows[i].overlay, "", &error));
        g_test_message("%s", error->message);
        g_assert_nonnull(strstr(error->message, rows[i].says));
    }
}

/* 20 % of ten equal weights are two nodes.  The seven other receivers are one hop away. */
static void weights_below_one(void)
{
    g_autoptr(RunResult) result = run_with("", "10 ms", "kind = complete\nnodes = 10\nweights = 0.1",
                                           "publications = 1\n" CRASH "at = 0 s\nweight = 20 %\nspare = source", 1);
    g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 7);
    g_assert_cmpfloat(metric_value(result, "weight_two_thirds_ms"), ==, 10);
}

#define CASE(name) g_test_add_func("/weights/" #name, name)

int main(int argc, char **argv)
{
    static const char *const files[] = { "w.csv", "s.ini", "m.csv", "g.edgelist" };
    g_test_init(&argc, &argv, NULL);
    directory = g_dir_make_tmp("banyan-XXXXXX", NULL);
    CASE(two_thirds_in_each_form_of_file);
    CASE(weight_that_is_cut_off);
    CASE(share_of_zero_spares_weightless_nodes);
    CASE(weights_below_one);
    CASE(rows_find_nodes_by_name);
    CASE(drawn_weights_and_threads);
    CASE(places_have_weights_and_names);
    CASE(light_receivers_of_a_heavy_source);
    CASE(bad_weights_are_refused);
    int status = g_test_run();
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        g_autofree char *path = g_build_filename(directory, files[i], NULL);
        (void)unlink(path);
    }
    (void)rmdir(directory);
    g_free(directory);
    return status;
}
