/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `failback`: small trees by hand, and random scenarios against the same run without failures. */
#include "fail.h"
#include "run_text.h"

#define ADD(name) g_test_add_func("/tree_failback/" #name, name)
#define PICK(random, ...) \
    ((const char *[]){ __VA_ARGS__ })[random_below(random, G_N_ELEMENTS(((const char *[]){ __VA_ARGS__ })))]

/* The lines of `text` end with semicolons. */
static RunResult *run_lines(const char *text, uint32_t replication)
{
    g_autofree char *lines = g_strdelimit(g_strdup(text), ";", '\n');
    g_autoptr(Plan) plan = plan_text(lines);
    return run_plan(plan, replication, false);
}

/* ---- by hand ---- */

/* Node 1 of a binary tree of seven nodes is down for the first 6 s.  Its children give up at 3.5 s.  One publication
 * shows the tree at the time `start`. */
static RunResult *restart_run(const char *start, const char *keys)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario];settle = 0 s;duration = 40 s;[network];latency = 10 ms;[overlay];kind = kary-tree;arity = 2;nodes = 7;"
        "[workload w];kind = publish;publications = 1;start = %s;"
        "[failure f];kind = crash;nodes = 1;at = 1 ns;recover-after = 6 s;"
        "[protocol];kind = tree;repair = grandparent;%s;%s;",
        start, strstr(keys, "max-degree") ? "" : "max-degree = 0", keys);
    return run_lines(text, 0);
}

static long total_hops(const char *start, const char *keys)
{
    g_autoptr(RunResult) result = restart_run(start, keys);
    return lround(metric_value(result, "hops_mean") * metric_value(result, "deliveries"));
}

/* The root adopts the nodes 3 and 4 at 3.52 s.  They ask in vain at 5.52 s, and again at 7.52 s. */
static void the_interval_counts_from_the_adoption(void)
{
    g_assert_cmpint(total_hops("7.5 s", "failback = 2 s"), ==, 4 * 1 + 2 * 2);
    g_assert_cmpint(total_hops("7.56 s", "failback = 2 s"), ==, 2 * 1 + 4 * 2);
    g_assert_cmpint(total_hops("30 s", "failback = off"), ==, 4 * 1 + 2 * 2);
    g_assert_cmpint(total_hops("30 s", "failback = 9e18 ns"), ==, 4 * 1 + 2 * 2);
}

static void only_the_nodes_with_the_key_return(void)
{
    g_assert_cmpint(total_hops("30 s", "[nodes n];members = 3..3;protocol.failback = 2 s"), ==, 3 * 1 + 3 * 2);
}

static double control_messages(const char *keys)
{
    g_autoptr(RunResult) result = restart_run("30 s", keys);
    return metric_value(result, "control_messages");
}

/* Node 1 gets its initial parent at its restart. */
static void only_a_node_with_a_substitute_asks(void)
{
    g_assert_cmpfloat(control_messages("[nodes n];members = 1..1;protocol.failback = 2 s"), ==, control_messages(""));
    g_assert_cmpfloat(control_messages("join = latency;failback = 2 s"), ==, control_messages("join = latency"));
}

/* The root has the children 2, 3 and 4 when node 1 restarts.  One of the adopted ones moves below node 1 at once. */
static void a_full_parent_hands_over_an_adopted_child(void)
{
    g_autoptr(RunResult) result = restart_run("6.1 s", "failback = 1 h;max-degree = 3");
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "out_degree_max"), ==, 3);
    g_assert_cmpfloat(metric_value(result, "hops_mean"), ==, (3 * 1 + 3 * 2) / 6.0);
}

/* The link between 1 and 3 is cut at 7.53 s, just when node 1 accepts. */
static void a_lost_acceptance_is_repeated(void)
{
    const char *keys = "failback = 4 s;[failure cut];kind = link-cut;links = 1-3;at = 7.525 s;until = 7.535 s";
    g_assert_cmpint(total_hops("9 s", keys), ==, 2 * 1 + 4 * 2);
}

/* In the chain 0-1-2-3-4, the strong node 3 takes the only place at the root.  Node 4 is a leaf, so nodes compare limits. */
static void a_much_stronger_child_stays(void)
{
    g_autoptr(RunResult) result = run_lines(
        "[network];latency = 10 ms;[overlay];kind = chain;nodes = 5;"
        "[protocol];kind = tree;repair = root;max-degree = 1;failback = 1 s;"
        "[nodes strong];members = 3..3;protocol.max-degree = 3;[nodes leaf];members = 4..4;protocol.relay = no;"
        "[workload w];kind = publish;start = 20 s;publications = 100;interval = 30 ms;"
        "[failure f];kind = crash;nodes = 1..2;at = 1 ns;recover-after = 10 s;",
        0);
    g_assert_cmpfloat(metric_value(result, "delivery_ratio"), ==, 1);
    g_assert_cmpfloat(metric_value(result, "hops_mean"), ==, (1 + 2 + 2 + 3) / 4.0);

    g_autofree char *rows = result_rows(result);
    g_assert_nonnull(strstr(rows, "failback"));
}

/* ---- random scenarios ---- */

typedef struct {
    const char *overlay;
    const char *protocol; /* further keys, and then further sections */
    const char *repair;   /* NULL: any that adds links */
    bool any_source;
} Shape;

#define KARY "kary-tree;arity = 3"
#define LEAVES "[nodes leaves];members = 30 %;protocol.relay = no;[nodes root];members = 0..0;protocol.relay = yes"
#define UPLOADS \
    "[nodes slow];members = all;network.upload = 13 Mbit/s;[nodes fast];members = 0..5;network.upload = 51 Mbit/s"

static const Shape shapes[] = {
    { KARY, "", NULL, true },
    { KARY, "max-degree = 0", NULL, true },
    { KARY, "max-degree = 2", NULL, true },
    { KARY, "via-root = yes", NULL, true },
    { KARY, "new-root = no", NULL, true },
    { KARY, LEAVES, NULL, false },
    { KARY ";by-site = yes", "", NULL, true },
    { KARY ";parents = 2", "", "neighbor", false },
    { KARY ";parents = 3", "max-degree = 4", "neighbor", false },
    { KARY ";parents = 2", LEAVES, "neighbor", false },
    { KARY ";parents = 2;by-site = yes", "", "neighbor", false },
    { "upload-tree;rate = 10 Mbit/s", UPLOADS, NULL, true },
    { "random-tree", "", NULL, true },
    { "multi-tree;trees = 2;arity = 3", "", NULL, true },
    { "random-regular;degree = 4", "spanning = latency", NULL, true },
    { "random-regular;degree = 4", "", "neighbor", true },
    { "random-regular;degree = 4", "max-degree = 3", "neighbor", true },
    { "ring", "", "neighbor", true },
};

/* Returns a scenario without failures, whose metrics count the publications from `warmup` to 60 s.  `keys` are for the
 * protocol. */
static GString *scenario_draw(Random *random, const Shape *shape, const char *warmup, const char *keys)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "[scenario];replications = 10;settle = 0 s;duration = 65 s;warmup = %s;", warmup);
    g_string_append_printf(text, "[network];sites = 3;connection-timeout = 3 s;latency = %s;",
                           PICK(random, "20 ms", "uniform(5 ms, 60 ms)"));
    g_string_append_printf(text, "[overlay];nodes = %s;kind = %s;", PICK(random, "20", "31", "45"), shape->overlay);

    const char *repair = shape->repair ? shape->repair : PICK(random, "grandparent", "root", "backup");
    g_string_append_printf(text, "[protocol];kind = tree;repair = %s;timeout = 2.5 s;retry = 300 ms;", repair);
    g_string_append_printf(text, "over = %s;%s;%s;", PICK(random, "datagram", "connection"), keys, shape->protocol);

    g_string_append_printf(text, "[workload w];kind = publish;duration = 60 s;source = %s;",
                           shape->any_source ? PICK(random, "0", "17", "2, 19") : "0");
    return text;
}

/* Adds one to three failures, which end by 20 s. */
static void failures_draw(Random *random, GString *text)
{
    uint64_t chosen = 1 + random_below(random, 7);
    if (chosen & 1) {
        g_string_append_printf(text, "[failure restarts];kind = crash;at = uniform(1 s, 14 s);recover-after = 6 s;%s;",
                               PICK(random, "fraction = 40 %", "nodes = 0..19"));
        g_string_append_printf(text, "keep-state = %s;", PICK(random, "yes", "no"));
    }
    if (chosen & 2)
        g_string_append(text, "[failure split];kind = partition;fraction = 40 %;at = 4 s;until = 16 s;");
    if (chosen & 4)
        g_string_append(text, "[failure stall];kind = pause;fraction = 30 %;at = 8 s;until = 18 s;");
}

static uint32_t scenario_count(uint32_t per_shape)
{
    return (g_test_slow() ? 30 : 1) * per_shape * (uint32_t)G_N_ELEMENTS(shapes);
}

/* A loop would cut its nodes off, so this also shows that none lasts. */
static void delivery_hops_and_load_return(void)
{
    static const char *const compared[] = { "delivery_ratio", "hops_mean", "hops_max", "out_degree_max",
                                            "copies_per_delivery" };
    for (uint32_t run = 0; run < scenario_count(3); run++) {
        Random random = random_stream(1, "tests/failback/shape", run);
        const char *interval = PICK(&random, "70 ms", "500 ms", "2 s");
        const char *extra = PICK(&random, "", "recover = yes", "prune = yes");
        g_autofree char *keys = g_strdup_printf("failback = %s;%s", interval, extra);
        g_autoptr(GString) text = scenario_draw(&random, &shapes[run % G_N_ELEMENTS(shapes)], "55 s", keys);
        if (g_str_has_prefix(extra, "prune") || random_below(&random, 3) == 0)
            g_string_append_printf(text, "group = g;[group g];members = 50 %%;overlay = %s;",
                                   PICK(&random, "all", "members", "pruned"));

        g_autoptr(RunResult) unharmed = run_lines(text->str, run);
        failures_draw(&random, text);
        g_autoptr(RunResult) healed = run_lines(text->str, run);

        for (size_t i = 0; i < G_N_ELEMENTS(compared); i++) {
            double wanted = metric_value(unharmed, compared[i]);
            double found = metric_value(healed, compared[i]);
            if (found != wanted)
                test_fail_printf("run %u: %s is %g, not %g: %s", run, compared[i], found, wanted, text->str);
        }
    }
}

/* The failures end by 20 s, and nodes return from about 28 s on, in the middle of a dense stream. */
static void a_return_with_recovery_loses_nothing(void)
{
    for (uint32_t run = 0; run < scenario_count(1); run++) {
        Random random = random_stream(1, "tests/failback/recover", run);
        g_autoptr(GString) text =
            scenario_draw(&random, &shapes[run % G_N_ELEMENTS(shapes)], "27 s", "failback = 24 s;recover = yes");
        g_string_append(text, "[workload dense];kind = publish;start = 27 s;duration = 15 s;interval = 40 ms;");
        failures_draw(&random, text);

        g_autoptr(RunResult) result = run_lines(text->str, run);
        double ratio = metric_value(result, "delivery_ratio");
        if (ratio != 1)
            test_fail_printf("run %u delivers %g: %s", run, ratio, text->str);
    }
}

/* A node may have `max-degree` children in all, and one more if that is its only child in a tree. */
static void several_trees_keep_their_common_limit(void)
{
    for (uint32_t run = 0; run < 8; run++) {
        g_autoptr(RunResult) result = run_lines(
            "[scenario];drain = 1 s;[network];latency = 10 ms;[overlay];kind = multi-tree;trees = 2;arity = 4;nodes = 60;"
            "[protocol];kind = tree;use = all;repair = root;max-degree = 4;failback = 20 s;"
            "[workload w];kind = publish;publications = 1;start = 40 s;"
            "[failure restarts];kind = crash;nodes = 1..59;fraction = 40 %;at = 1 s;recover-after = 6 s;"
            "[failure crashes];kind = crash;nodes = 1..59;fraction = 20 %;at = 10 s;",
            run);
        g_assert_cmpfloat(metric_value(result, "out_degree_max"), <=, 4 + 1);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    ADD(the_interval_counts_from_the_adoption);
    ADD(only_the_nodes_with_the_key_return);
    ADD(only_a_node_with_a_substitute_asks);
    ADD(a_full_parent_hands_over_an_adopted_child);
    ADD(a_lost_acceptance_is_repeated);
    ADD(a_much_stronger_child_stays);
    ADD(delivery_hops_and_load_return);
    ADD(a_return_with_recovery_loses_nothing);
    ADD(several_trees_keep_their_common_limit);
    return g_test_run();
}
