/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table `risk` against values computed by hand. */
#include "staged.h"
#include "world/observe/risk.h"

#define NETWORK "[network]\nlatency = uniform(10 ms, 20 ms)\n"
#define NEWS "[workload w]\nkind = publish\npublications = 4\nstart = 1 s\n"
#define STAR "[overlay]\nkind = star\nnodes = 201\n[protocol]\nkind = tree\n"
#define CHAIN "[overlay]\nkind = chain\nnodes = 10\n[protocol]\nkind = tree\n"

static const RiskRow *risk_of(const RunResult *result)
{
    g_assert_cmpuint(result->risks->len, ==, 1);
    return &g_array_index(result->risks, RiskRow, 0);
}

/* If k nodes of a chain are reached, they have k - 1, …, 1 and 0 nodes below them; one of 10 has crashed. */
static void a_crash_costs_the_nodes_below(void)
{
    for (uint32_t replication = 0; replication < 10; replication++) {
        g_autoptr(RunResult) result =
            run_text(NETWORK CHAIN NEWS "[failure f]\nkind = crash\ncount = 1\nspare = source\n", replication);
        double k = metric_value(result, "deliveries") / 4, squares = (k - 1) * k * (2 * k - 1) / 6;
        if (k == 0)
            continue;
        g_assert_cmpfloat_with_epsilon(risk_of(result)->second, 0.1 * squares / 100, 1e-12);
        g_assert_cmpfloat_with_epsilon(risk_of(result)->third, 0.1 * pow((k - 1) * k / 2, 2) / 1000, 1e-12);
    }
}

static void a_crash_after_the_stream_adds_no_risk(void)
{
#define ONE_CRASH NETWORK CHAIN NEWS "[failure f]\nkind = crash\ncount = 1\nspare = source\n"
    g_autoptr(RunResult) one = run_text(ONE_CRASH, 0);
    g_autoptr(RunResult) more = run_text(ONE_CRASH "[failure g]\nkind = crash\ncount = 3\nat = 6 s\n", 0);
    g_assert_cmpfloat(risk_of(one)->second, >, 0);
    g_assert_cmpfloat(risk_of(more)->second, ==, risk_of(one)->second);
}

/* In a star, a lost copy costs one node in one of the 4 publications. */
static void a_loss_costs_one_publication(void)
{
    g_autoptr(RunResult) result = run_text(NETWORK "loss = 10 %\n" STAR NEWS, 0);
    double lost = metric_value(result, "dropped_loss") / 800;
    double reached = g_array_index(result->publications, PublicationRow, 3).delivered;
    g_assert_cmpfloat_with_epsilon(risk_of(result)->second, lost * reached / pow(201, 2) / 4, 1e-15);
    g_assert_cmpfloat_with_epsilon(risk_of(result)->third, lost * reached / pow(201, 3) / 16, 1e-15);
}

/* 10 of 100 receivers are down, and the source has 4 neighbors. */
static void a_mesh_depends_on_the_neighbors_of_the_source(void)
{
    g_autoptr(RunResult) result =
        run_text(NETWORK "[overlay]\nkind = random-regular\nnodes = 101\ndegree = 4\n[protocol]\n"
                         "kind = flood\n" NEWS "[failure f]\nkind = crash\ncount = 10\nspare = source\n",
                 0);
    g_assert_true(isnan(risk_of(result)->second));
    g_assert_cmpfloat_with_epsilon(risk_of(result)->cut_off, 1e-4, 1e-12);
    g_assert_cmpuint(risk_of(result)->tries, ==, 1);
}

/* Without crashes, the source is cut off only if its 4 copies are lost.  Each publication is a new try. */
static void loss_tries_a_mesh_with_each_publication(void)
{
    g_autoptr(RunResult) result =
        run_text(NETWORK "loss = 10 %\n[overlay]\nkind = random-regular\nnodes = 101\ndegree = 4\n"
                         "[protocol]\nkind = flood\n" NEWS,
                 0);
    double lost = metric_value(result, "dropped_loss") / metric_value(result, "messages");
    g_assert_cmpfloat_with_epsilon(risk_of(result)->cut_off, pow(lost, 4), 1e-12);
    g_assert_cmpuint(risk_of(result)->tries, ==, 4);
}

/* The 3 children of the root have 12 nodes behind them, and their 9 children 3.  The run itself has no crash. */
static void a_tree_has_nodes_behind_its_relays(void)
{
    g_autoptr(RunResult) result =
        run_text(NETWORK "[overlay]\nkind = kary-tree\narity = 3\nnodes = 40\n[protocol]\nkind = tree\n" NEWS
                         "[failure f]\nkind = crash\nprobability = 0.0001 %\n",
                 0);
    g_assert_cmpfloat(risk_of(result)->behind, ==, (3 * 12 + 9 * 3) / 12.0);
    g_assert_cmpuint(risk_of(result)->tries, ==, 0);
}

#define TWO_FEEDS \
    NETWORK "[overlay]\nkind = kary-tree\narity = 3\nnodes = 40\nparents = 2\n[protocol]\nkind = flood\n" NEWS

/* The same subtrees are lost if two siblings crash together.  One crash alone costs nothing. */
static void two_parents_must_both_fail(void)
{
    g_autoptr(RunResult) result = run_text(TWO_FEEDS "[failure f]\nkind = crash\ncount = 4\nspare = source\n", 0);
    g_assert_cmpfloat(risk_of(result)->behind, ==, (3 * 12 + 9 * 3) / 12.0);
    g_assert_cmpfloat_with_epsilon(risk_of(result)->second, 0.01 * (3 * pow(0.3, 2) + 9 * pow(0.075, 2)), 1e-12);
    g_assert_cmpfloat_with_epsilon(risk_of(result)->third, 0.01 * (3 * pow(0.3, 3) + 9 * pow(0.075, 3)), 1e-12);

    g_autoptr(RunResult) single = run_text(TWO_FEEDS "[failure f]\nkind = crash\ncount = 1\nspare = source\n", 0);
    g_assert_true(isnan(risk_of(single)->behind) && isnan(risk_of(single)->second));
}

static void only_chance_is_a_risk(void)
{
    static const char *const texts[] = {
        NETWORK CHAIN NEWS,
        NETWORK "jitter = uniform(0 ms, 1 ms)\n" CHAIN NEWS,
        NETWORK CHAIN NEWS "[failure f]\nkind = crash\nnodes = 7\n",
        NETWORK CHAIN NEWS "[failure f]\nkind = attack\ncount = 1\nspare = source\n",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(RunResult) result = run_text(texts[i], 0);
        g_assert_cmpuint(result->risks->len, ==, 0);
    }
}

static void threads_give_the_same_row(void)
{
    static const char text[] =
        NETWORK "loss = 1 %\n[overlay]\nkind = kary-tree\narity = 3\nnodes = 500\n"
                "[protocol]\nkind = tree\n" NEWS "[failure f]\nkind = crash\ncount = 3\nspare = source\n";
    g_autoptr(RunResult) one = run_threads(text, 0, 1), several = run_threads(text, 0, 3);
    g_assert_null(several->one_thread);
    g_assert_cmpfloat(risk_of(one)->third, >, 0);
    g_assert_cmpmem(risk_of(one), sizeof(RiskRow), risk_of(several), sizeof(RiskRow));
}

#define TEN "[overlay]\nkind = complete\nnodes = 10\n[protocol]\nkind = flood\n"
#define FAILURE "\n[failure f]\nkind = "
#define LOSS FAILURE "loss\nloss = 100 %\n"

/* A run in which the source was hit has shown the loss, and so has the risk 0. */
static void a_source_that_chance_has_spared_is_a_risk(void)
{
    static const struct {
        const char *keys;
        double loss;
    } rows[] = {
        /* Each of 3 nodes would reach 4 fewer than the other 7 do. */
        { "source = random(1)" FAILURE "partition\nnodes = 1..3", 0.3 * 0.4 },
        { "source = random(1)" LOSS "nodes = 1..3", 0.3 },
        { LOSS "count = 3\nspare = none", 0.3 },
        { LOSS "count = 2\nnodes = 0..3", 0.5 },
        { "source = random(1)" LOSS "count = 2\nnodes = 0..3", 0.2 },
        { FAILURE "slow\ncount = 3\nfactor = 200\nspare = none\n[scenario]\ndeadline = 1 s", 0.3 },
        { FAILURE "slow\ncount = 3\nfactor = 200\nspare = none", NAN },
        { LOSS "count = 3\nspare = source", NAN },
        { FAILURE "mute\ncount = 3\nspare = none", NAN },
        { FAILURE "partition\nnodes = 1..3", NAN },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strconcat(NETWORK TEN NEWS, rows[i].keys, NULL);
        g_autoptr(Plan) plan = plan_text(text);
        g_test_message("%s", rows[i].keys);
        for (uint32_t replication = 0; replication < 8; replication++) {
            g_autoptr(RunResult) result = run_plan(plan, replication, false);
            double found = result->risks->len ? risk_of(result)->source_loss : NAN;
            bool was_hit = metric_value(result, "delivery_ratio") < 0.5;
            if (isnan(rows[i].loss))
                g_assert_true(isnan(found));
            else
                g_assert_cmpfloat_with_epsilon(found, was_hit ? 0 : rows[i].loss, 1e-12);
        }
    }
}

/* A corner of the grid has the neighbors 1 and 6.  One of the 6 pairs of four nodes isolates it, and 2 of the 4 triples. */
static void a_draw_from_a_set_can_isolate_the_source(void)
{
    static const struct {
        const char *keys;
        double chance;
    } rows[] = {
        { "nodes = 1, 6, 30, 35\ncount = 1", 0 },
        { "nodes = 1, 6, 30, 35\ncount = 2", 1.0 / 6 },
        { "nodes = 1, 6, 30, 35\ncount = 3", 0.5 },
        { "nodes = 1, 5, 30, 35\ncount = 3", 0 },
        { "nodes = 1, 6, 30, 35\ncount = 2\nrecover-after = 2 s", 1.0 / 6 },
        { "nodes = 1, 6, 30, 35\ncount = 2\nat = 4 s", 1.0 / 6 },
        { "nodes = 1, 6, 30, 35\ncount = 2\nat = 5 s", 0 },
        { "nodes = 1, 6, 30, 35\ncount = 2\n[failure g]\nkind = crash\nnodes = 4, 5\ncount = 1", 1.0 / 6 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text =
            g_strconcat(NETWORK NEWS "[overlay]\nkind = grid\nwidth = 6\nheight = 6\n[protocol]\nkind = flood",
                        FAILURE "crash\n", rows[i].keys, NULL);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_test_message("%s", rows[i].keys);
        g_assert_cmpfloat_with_epsilon(risk_of(result)->cut_off, rows[i].chance, 1e-12);
    }
}

/* The neighbors 1 and 3 of the corner lie in the first of the 6 blocks. */
static void a_draw_of_domains_can_isolate_the_source(void)
{
    static const struct {
        const char *keys;
        double chance;
    } rows[] = { { "count = 1", 1.0 / 6 }, { "count = 2", 2.0 / 6 }, { "count = 3", 3.0 / 6 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text =
            g_strconcat(NETWORK NEWS "[overlay]\nkind = grid\nwidth = 3\nheight = 12\n[protocol]\nkind = flood",
                        FAILURE "crash\nspare = source\ndomains = 6\n", rows[i].keys, NULL);
        g_autoptr(RunResult) result = run_text(text, 0);
        g_test_message("%s", rows[i].keys);
        g_assert_cmpfloat_with_epsilon(risk_of(result)->cut_off, rows[i].chance, 1e-12);
    }
}

#define LEAVE \
    "[failure f];kind = churn;nodes = random(1);begin = up;spare = source;session = 0.5 s;downtime = 1 h;graceful = 1"
#define DRAW(name, keys) "[failure " #name "];kind = crash;spare = source;" keys ";"

/* In a chain of five nodes, the last of two publications has reached all.  The source has sent four copies. */
static World *invented_chain(const char *keys, uint64_t lost_of_10)
{
    g_test_message("%s", keys);
    World *world = staged_new("overlay.nodes = 5;workload.w.publications = 2", keys);
    for (NodeId v = 1; v < 5; v++)
        world->observers.risk->senders[v] = v;

    world->publications[1].members = world->publications[1].expected = world->publications[1].delivered = 4;
    world->load[0].messages = 4;
    world->seen.all.publications = 2;
    world->seen.counters =
        (Counters){ .sent = { 3, 7 }, .dropped = { [DROP_NODE_DOWN] = 1, [DROP_LOSS] = lost_of_10 } };
    return world;
}

/* The relays have 3, 2 and 1 nodes below them.  Of the copies, 4 were first ones and 1 was a duplicate. */
static void each_relay_has_its_chance_to_crash(void)
{
    static const struct {
        const char *keys;
        uint64_t copies, lost;
        double squares, behind;
    } rows[] = {
        { DRAW(f, "count = 1;at = 1 s"), 6, 0, 0.2 * 14, 2 },
        { DRAW(f, "count = 1;at = 1 s"), 5, 0, 0, 2 },
        { DRAW(f, "count = 4;recover-after = 0.1 s") DRAW(g, "count = 4;at = 0.5 s"), 6, 0, 0.8 * 14, 2 },
        { DRAW(f, "count = 1;nodes = 1, 4"), 6, 0, 0.5 * 9, 3 },
        { DRAW(f, "count = 1;nodes = 1, 2") DRAW(g, "count = 1"), 6, 0, 0.6 * 13 + 0.2, 2.5 },
        { DRAW(f, "count = 1;nodes = 1, 2") DRAW(g, "count = 1;nodes = 1, 3"), 6, 0, 0.75 * 9 + 0.5 * 5, 2.5 },
        { LEAVE, 6, 0, 0.2 * 14, 2 },
        { "protocol.over = connection;" LEAVE, 6, 0, 0, 2 },
        { "overlay.detector = heartbeat;" LEAVE, 6, 0, 0, 2 },
        { "protocol.over = connection;" DRAW(f, "count = 1"), 6, 0, 0.2 * 14, 2 },
        { "network.loss = 1 %", 6, 1, 0.1 * (16 + 14) / 2, 2 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = invented_chain(rows[i].keys, rows[i].lost);
        world->publications[1].traffic = (Traffic){ .sent[1] = rows[i].copies, .duplicates = 1 };
        risk_report(world);

        g_assert_cmpfloat_with_epsilon(risk_of(world->result)->second, rows[i].squares / 25, 1e-12);
        g_assert_cmpfloat(risk_of(world->result)->behind, ==, rows[i].behind);
    }
}

/* With half as many duplicates as deliveries, there are spare paths.  Both copies of the source must then fail. */
static void crashes_and_losses_together_cut_off_the_source(void)
{
    static const struct {
        uint64_t down, lost, tries;
        double chance;
    } rows[] = { { 1, 0, 1, 0 }, { 1, 1, 1, 0.1 }, { 2, 1, 1, 0.36 }, { 2, 5, 1, 1 }, { 1, 3, 2, 0.3 } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = invented_chain(DRAW(f, "count = 1"), rows[i].lost);
        world->publications[1].traffic.duplicates = 2;
        world->publications[1].expected -= rows[i].down;
        risk_report(world);

        g_assert_cmpfloat_with_epsilon(risk_of(world->result)->cut_off, rows[i].chance, 1e-12);
        g_assert_cmpuint(risk_of(world->result)->tries, ==, rows[i].tries);
    }
}

static void a_miss_that_this_run_has_not_had_is_a_risk(void)
{
    static const struct {
        const char *keys;
        guint risks;
    } rows[] = {
        { "network.loss = 1 %", 1 },      { "network.loss = 1 %;protocol.over = connection", 0 },
        { "[link 0-1];loss = 1 %", 1 },   { "[link 0-1];loss = 0 %", 0 },
        { "scenario.deadline = 1 s", 1 },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(World) world = staged_new("", rows[i].keys);
        world->seen.all.publications = 1;
        risk_report(world);
        g_assert_cmpuint(world->result->risks->len, ==, rows[i].risks);
    }
}

/* Two of the four members are down, so each copy of the source fails with a chance of one half. */
static void an_unsubscribed_member_has_not_failed(void)
{
    g_autoptr(World) world =
        invented_chain("workload.w.group = g;[group g];members = 1..4;join = 0.5 s;" DRAW(f, "count = 2"), 0);
    world->publications[1].traffic.duplicates = 2;
    world->publications[1].expected = 1;
    risk_report(world);
    g_assert_cmpfloat(risk_of(world->result)->cut_off, ==, 0.25);
}

static void a_skipped_publication_shows_no_tree(void)
{
    g_autoptr(World) world = invented_chain(DRAW(f, "count = 1"), 1);
    world->publications[1].skipped = true;
    risk_report(world);
    g_assert_true(isnan(risk_of(world->result)->behind) && isnan(risk_of(world->result)->second));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/risk/a_crash_costs_the_nodes_below", a_crash_costs_the_nodes_below);
    g_test_add_func("/risk/a_crash_after_the_stream_adds_no_risk", a_crash_after_the_stream_adds_no_risk);
    g_test_add_func("/risk/a_loss_costs_one_publication", a_loss_costs_one_publication);
    g_test_add_func("/risk/a_mesh_depends_on_the_neighbors_of_the_source",
                    a_mesh_depends_on_the_neighbors_of_the_source);
    g_test_add_func("/risk/loss_tries_a_mesh_with_each_publication", loss_tries_a_mesh_with_each_publication);
    g_test_add_func("/risk/a_tree_has_nodes_behind_its_relays", a_tree_has_nodes_behind_its_relays);
    g_test_add_func("/risk/two_parents_must_both_fail", two_parents_must_both_fail);
    g_test_add_func("/risk/only_chance_is_a_risk", only_chance_is_a_risk);
    g_test_add_func("/risk/threads_give_the_same_row", threads_give_the_same_row);
    g_test_add_func("/risk/a_source_that_chance_has_spared_is_a_risk", a_source_that_chance_has_spared_is_a_risk);
    g_test_add_func("/risk/a_draw_from_a_set_can_isolate_the_source", a_draw_from_a_set_can_isolate_the_source);
    g_test_add_func("/risk/a_draw_of_domains_can_isolate_the_source", a_draw_of_domains_can_isolate_the_source);
    g_test_add_func("/risk/each_relay_has_its_chance_to_crash", each_relay_has_its_chance_to_crash);
    g_test_add_func("/risk/crashes_and_losses_together_cut_off_the_source",
                    crashes_and_losses_together_cut_off_the_source);
    g_test_add_func("/risk/a_miss_that_this_run_has_not_had_is_a_risk", a_miss_that_this_run_has_not_had_is_a_risk);
    g_test_add_func("/risk/an_unsubscribed_member_has_not_failed", an_unsubscribed_member_has_not_failed);
    g_test_add_func("/risk/a_skipped_publication_shows_no_tree", a_skipped_publication_shows_no_tree);
    return g_test_run();
}
