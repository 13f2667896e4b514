/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Laws that hold in every scenario, tried on random ones.
 *
 * Each kind has its own test, so `-p /random/protocol/flood` tries one kind.  SCENARIOS=N sets the number of scenarios
 * per kind; with `-m slow` they are at least 3,000 together. */
#include "combinations/models.h"
#include "core/engine.h"
#include "core/metric_text.h"
#include "scenario/metrics.h"
#include "world/threads.h"

typedef enum { OPEN, DIVIDED, ALL_LOST } Cut;

typedef struct {
    const Category *category;
    const Variant *kind;
} Focus;

static uint32_t scenarios_per_kind;

static void shares_are_shares(const RunResult *result)
{
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        g_autofree char *name = g_strndup(row->name, strcspn(row->name, "["));
        const MetricName *metric = metric_find(name);
        if (!metric || strcmp(metric->unit, "%") != 0)
            continue;

        bool is_zero_by_zero = row->numerator == 0 && row->denominator == 0;
        if (isnan(row->value) && (is_zero_by_zero || metric_text(metric, METRIC_UNDEFINED_IF)))
            continue;

        /* The final loss is 1 - share / level, and the level is at least a half. */
        double least = strcmp(name, "interruption_final_loss") == 0 ? -1 - 1e-12 : 0;
        double most = strstr(metric->help, "can exceed 100 %") ? G_MAXDOUBLE : 1 + 1e-12; /* the use of a link */
        if (row->value >= least && row->value <= most)
            continue;
        g_error("%s is %g", row->name, row->value);
    }
    for (guint i = 0; i < result->publications->len; i++) {
        const PublicationRow *row = &g_array_index(result->publications, PublicationRow, i);
        g_assert_cmpuint(row->delivered, <=, row->expected);
    }
}

static void messages_add_up(const RunResult *result)
{
    double dropped = 0;
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        bool never_sent = strcmp(row->name, "dropped_withheld") == 0;
        if (g_str_has_prefix(row->name, "dropped_") && !strchr(row->name, '[') && !never_sent)
            dropped += row->value;
    }
    g_assert_cmpfloat(metric_value(result, "in_flight"), >=, 0);
    g_assert_cmpfloat(metric_value(result, "messages"), ==,
                      metric_value(result, "arrived") + dropped + metric_value(result, "in_flight"));
}

static NodeId source_of(const RunResult *result, const DeliveryRow *delivery)
{
    for (guint i = 0; i < result->publications->len; i++) {
        const PublicationRow *row = &g_array_index(result->publications, PublicationRow, i);
        if (row->publication == delivery->publication && strcmp(row->workload, delivery->workload) == 0)
            return row->source;
    }
    g_assert_not_reached();
}

/* If `cut` is DIVIDED, the nodes 0 to 3 are one part. */
static void only_reachable_nodes_are_reached(const RunResult *result, Cut cut)
{
    if (cut == ALL_LOST)
        g_assert_cmpuint(result->deliveries->len, ==, 0);
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        NodeId source = source_of(result, row);
        g_assert_cmpuint(row->node, !=, source);
        if (cut == DIVIDED)
            g_assert_cmpint(row->node <= 3, ==, source <= 3);
    }
}

static Cut draw_cut(Draft *draft)
{
    guint before = draft->sets->len;
    if (chance(draft, 0.15)) {
        draft_set(draft, "failure.wall.kind=partition");
        draft_set(draft, "failure.wall.nodes=0..3");
        return draft_keep(draft, before) ? DIVIDED : OPEN;
    }
    if (!chance(draft, 0.1))
        return OPEN;
    draft_set(draft, "network.loss=100 %%");
    g_autoptr(Plan) plan = draft_plan(draft);
    return plan->scenarios[0]->network.link_count ? OPEN : ALL_LOST; /* [link] may replace the loss */
}

/* A broken structure also ends a run with an error, but is no reason to skip the scenario. */
static void assert_refused_without_check(const Plan *plan, const Recording *recording, const GError *refusal)
{
    g_unsetenv("BANYAN_STRUCTURE");
    g_autoptr(RunResult) unchecked =
        world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), recording, NULL);
    g_setenv("BANYAN_STRUCTURE", "always", TRUE);
    if (unchecked)
        g_error("%s", refusal->message);
}

/* Returns NULL if the scenario is refused. */
static RunResult *run_with(const Plan *plan, uint32_t threads)
{
    Recording recording = { .overlay = true, .deliveries = DELIVERIES_ALL, .series = true, .threads = threads };
    uint32_t usual = engine_node_order_from;
    if (threads > 1)
        engine_node_order_from = 0;

    g_autoptr(GError) error = NULL;
    RunResult *result = world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), &recording, &error);
    if (!result)
        assert_refused_without_check(plan, &recording, error);
    engine_node_order_from = usual;
    return result;
}

static void assert_same_rows(const RunResult *one, const RunResult *other)
{
    g_autofree char *a = result_rows(one), *b = result_rows(other);
    size_t at = 0;
    while (a[at] && a[at] == b[at])
        at++;
    if (a[at] == b[at])
        return;
    while (at && a[at - 1] != '\n')
        at--;
    g_error("one thread: %.*s; several: %.*s", (int)strcspn(a + at, "\n"), a + at, (int)strcspn(b + at, "\n"), b + at);
}

static void laws_hold(gconstpointer data)
{
    const Focus *focus = data;
    uint32_t ran = 0;
    for (uint32_t i = 0; ran < scenarios_per_kind; i++) {
        bool large = i % 3 == 1; /* with up to 64 nodes, one thread does all the windows of time */
        g_assert_cmpuint(i, <, 10 + 2 * scenarios_per_kind);
        g_auto(Draft) draft = draft_new(g_test_get_path(), i, large ? 70 : 10 + 2 * (i % 8), 0.25);
        draw_scenario(&draft, focus->category->section, focus->kind);
        Cut cut = draw_cut(&draft);
        culprit_set(&draft);
        g_autoptr(Plan) plan = draft_plan(&draft);
        g_autoptr(RunResult) result = run_with(plan, 1);
        if (!result)
            continue; /* a refusal, such as that of a disconnected overlay */
        ran++;
        shares_are_shares(result);
        if (!plan->scenarios[0]->settings.warmup)
            messages_add_up(result); /* `arrived` includes the warm-up */
        only_reachable_nodes_are_reached(result, cut);
        g_autoptr(RunResult) threaded = run_with(plan, 2);
        assert_same_rows(result, threaded);
    }
}

/* All nodes that have a publication crash, while others still ask for it: each topic has few members, requests are lost
 * and repeated, and the last crash comes before the end.  Small scenarios have the most such moments. */
static void lost_publications(gconstpointer protocol)
{
    for (uint32_t i = 0; i < 20 * scenarios_per_kind; i++) {
        g_auto(Draft) draft = draft_new(g_test_get_path(), i, 0, 0);
        draft_set_all(&draft, "network.latency=5 ms;network.upload=1 Mbit/s;network.loss=30 %;overlay.kind=complete;"
                              "overlay.nodes=8;group.g.members=all;group.g.topics=6;group.g.topics-per-node=1;"
                              "workload.w.kind=publish;workload.w.group=g;workload.w.publications=4;"
                              "workload.w.start=3 s;workload.w.interval=100 ms;workload.w.size=100 B;"
                              "scenario.warmup=3001 ms;scenario.drain=4 s;failure.f.kind=churn;failure.f.at=3007 ms;"
                              "failure.f.session=exponential(2 s);failure.f.downtime=exponential(1 s)");
        draft_set(&draft, "protocol.kind=%s", (const char *)protocol);
        draft_set(&draft, "scenario.seed=%u", i);
        draw_step(&draft, 0.6, "protocol.timeout=12 ms|protocol.heartbeat=4 ms");
        draw_step(&draft, 0.5, "scenario.deadline=2 ms|failure.f.until=3500 ms");
        culprit_set(&draft);
        g_autoptr(Plan) plan = draft_plan(&draft);
        g_autoptr(RunResult) one = run_with(plan, 1), several = run_with(plan, 2);
        assert_same_rows(one, several);
    }
}

/* Nodes restart often, and ask the next candidate before an answer can arrive.  So requests cross, and close loops. */
static void restless_trees(gconstpointer protocol)
{
    for (uint32_t i = 0; i < 5 * scenarios_per_kind; i++) {
        g_auto(Draft) draft = draft_new(g_test_get_path(), i, 0, 0);
        draft_set_all(&draft, "network.latency=10 ms;network.jitter=uniform(0 s, 500 ms);network.reorder=yes;"
                              "overlay.kind=kary-tree;overlay.arity=2;overlay.nodes=9;workload.w.kind=publish;"
                              "workload.w.publications=3;protocol.repair=grandparent;protocol.retry=20 ms;"
                              "scenario.duration=60 s;failure.f.kind=churn;failure.f.session=exponential(2 s);"
                              "failure.f.downtime=exponential(10 ms)");
        draft_set(&draft, "protocol.kind=%s", (const char *)protocol);
        draft_set(&draft, "scenario.seed=%u", i);
        draw_step(&draft, 0.7, "protocol.new-root=yes");
        draw_step(&draft, 0.5, "protocol.repair=root|protocol.repair=backup");
        draw_step(&draft, 0.5, "protocol.max-degree=1|protocol.max-degree=2");
        draw_step(&draft, 0.5, "protocol.join=latency|protocol.failback=1 s|failure.f.keep-state=yes");
        culprit_set(&draft);
        g_autoptr(Plan) plan = draft_plan(&draft);
        g_autoptr(RunResult) result = run_with(plan, 1);
        g_assert_nonnull(result);
    }
}

/* The source restarts less than one latency before it publishes, and its neighbors announce the publication to it. */
static void restart_before_publishing(void)
{
    g_autoptr(Plan) plan = plan_text("[network]\nlatency = 5 ms\n[overlay]\nkind = complete\nnodes = 8\n"
                                     "[protocol]\nkind = mesh-pull\nannounce = periodic\n"
                                     "[workload w]\nkind = publish\npublications = 1\nstart = 3 s\n"
                                     "[failure f]\nkind = crash\nnodes = 0\nat = 2 s\nrecover-after = 999999 us\n");
    g_autoptr(RunResult) one = run_with(plan, 1), several = run_with(plan, 2);
    g_assert_cmpfloat(metric_value(several, "deliveries"), ==, 7);
    assert_same_rows(one, several);
}

/* The run itself aborts if the messages of a model do not add up. */
static void models_run(gconstpointer outline)
{
    for (uint32_t i = 0; i < 2 * scenarios_per_kind; i++) {
        g_auto(Draft) draft = draft_new(g_test_get_path(), i, 5, 0.2);
        draw_models(&draft, outline);
        culprit_set(&draft);
        g_autoptr(Plan) plan = draft_plan(&draft);
        g_autoptr(RunResult) result = run_with(plan, 1);
        g_assert_nonnull(result);
        shares_are_shares(result);
    }
}

#ifdef __SANITIZE_ADDRESS__
void __sanitizer_malloc_hook(const volatile void *block, size_t size);

/* `over = queue` interns a name for each link.  GLib abandons its first table of such names on purpose when it has
 * outgrown it, so keep that one block reachable. */
void __sanitizer_malloc_hook(const volatile void *block, size_t size)
{
    enum { FIRST_NAMES = 2048 };
    static const volatile void *volatile first_table;
    if (!first_table && size == FIRST_NAMES * sizeof(char *))
        first_table = block;
}
#endif

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_setenv("BANYAN_STRUCTURE", "always", TRUE);
    threads_busy_from = 2;
    uint32_t kinds = 0;
    for (const Category *category = categories; category->name; category++)
        for (guint i = 0; strcmp(category->section, "metric") != 0 && category->variants[i]; i++) {
            Focus focus = { category, category->variants[i] };
            if (!can_draw(category, focus.kind))
                continue;
            g_autofree char *path = g_strdup_printf("/random/%s/%s", category->section, focus.kind->name);
            g_test_add_data_func_full(path, g_memdup2(&focus, sizeof focus), laws_hold, g_free);
            kinds++;
        }
    for (size_t i = 0; i < G_N_ELEMENTS(outlines); i++) {
        g_autofree char *path = g_strconcat("/random/model/", strrchr(outlines[i].types, ' ') + 1, NULL);
        g_test_add_data_func(path, &outlines[i], models_run);
    }
    g_test_add_data_func("/random/lost-publications/mesh-pull", "mesh-pull", lost_publications);
    g_test_add_data_func("/random/lost-publications/plumtree", "plumtree", lost_publications);
    g_test_add_data_func("/random/lost-publications/gossipsub", "gossipsub", lost_publications);
    g_test_add_data_func("/random/restless-trees/tree", "tree", restless_trees);
    g_test_add_data_func("/random/restless-trees/tree-mesh", "tree-mesh", restless_trees);
    g_test_add_func("/random/restart-before-publishing", restart_before_publishing);
    const char *asked = g_getenv("SCENARIOS");
    scenarios_per_kind = g_test_slow() ? 3000 / MAX(kinds, 1) + 1 : 3;
    if (asked)
        scenarios_per_kind = (uint32_t)g_ascii_strtoull(asked, NULL, 10);
    g_test_message("%u scenarios", kinds * scenarios_per_kind);
    return g_test_run();
}
