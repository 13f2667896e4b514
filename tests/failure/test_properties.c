/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Properties that every kind of failure must have. */
#include "core/declared.h"
#include "core/plain.h"
#include "fixture.h"

/* An example of each kind that is active during the run. */
static const struct { const char *kind, *rest; } examples[] = {
    { "arrivals", "rate = 5 /s\nsession = exponential(5 s)\nspare = none" },
    { "attack", "by = betweenness\nfraction = 10 %\nat = 3 s\nevery = 100 ms\nrecover-after = exponential(2 s)" },
    { "churn", "session = exponential(6 s)\ndowntime = lognormal(2 s, 1)\ngraceful = 50 %" },
    { "correlated", "interval = 20 s\ncommon = 50 %\nhit = 30 %\ndowntime = exponential(2 s)" },
    { "crash", "fraction = 20 %\nat = uniform(0 s, 9 s)\nrecover-after = 3 s" },
    { "delayer", "fraction = 20 %\ndelay = exponential(300 ms)" },
    { "flap", "up = exponential(2 s)\ndown = exponential(500 ms)" },
    { "free-rider", "fraction = 30 %\nforwards = 40 %" },
    { "link-cut", "probability = 20 %\nat = 2 s\nuntil = 9 s" },
    { "loss", "loss = gilbert-elliott(5 %, 20 %)\nat = 2 s\nuntil = 9 s" },
    { "mute", "fraction = 20 %\nkeeps = all\nat = 2 s\nuntil = 9 s" },
    { "partition", "groups = 3\nat = 2 s\nuntil = 9 s" },
    { "pause", "fraction = 20 %\nat = 2 s\nuntil = 9 s" },
    { "region", "around = 3\nradius = 40 ms\nat = 2 s\nuntil = 9 s" },
    { "slow", "fraction = 20 %\nfactor = 7\ndelay = exponential(50 ms)\nat = 2 s\nuntil = 9 s" },
    { "spammer", "fraction = 20 %\nrate = 20 /s" },
    { "spike", "factor = 3\nextra = exponential(100 ms)\nlasting = exponential(1 s)\nevery = exponential(2 s)" },
};

static const char *const overlay_texts[] = { "kind = random-regular\ndegree = 6\nnodes = 60",
                                             "kind = complete\nnodes = 30",
                                                "kind = kary-tree\narity = 3\nnodes = 60",
                                                "kind = hyparview\nnodes = 60" };

static RunResult *example_run(size_t i, const char *overlay, uint32_t replication)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 15 s\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
        "loss = gilbert-elliott(1 %%, 30 %%)\n[overlay]\n%s\n"
        "[protocol]\nkind = gossip\nmode = push-pull\ninfect = forever\nrounds = 4\ninterval = 500 ms\n"
        "[workload w]\nkind = publish\nsource = 0..4\npublications = 12\n[failure f]\nkind = %s\n%s\n",
        overlay, examples[i].kind, examples[i].rest);
    return run_text(text, replication);
}

static void messages_add_up(const RunResult *result)
{
    double dropped = 0;
    for (int r = 0; r < DROP_REASONS; r++) {
        const char *name = metric_drops.names[r].name;
        if (r != DROP_CARRIER && r != DROP_WITHHELD) dropped += metric_value(result, name);
    }
    g_assert_cmpfloat(metric_value(result, "messages"), ==,
                      metric_value(result, "arrived") + dropped + metric_value(result, "in_flight"));
}

static void assert_same_events(const RunResult *a, const RunResult *b)
{
    g_autofree char *one = events_text(a), *other = events_text(b);
    g_assert_cmpstr(one, ==, other);
}

static void properties(gconstpointer data)
{
    size_t i = GPOINTER_TO_SIZE(data);
    for (size_t o = 0; o < G_N_ELEMENTS(overlay_texts); o++) {
        g_test_message("%s on %s", examples[i].kind, overlay_texts[o]);
        g_autoptr(RunResult) first = example_run(i, overlay_texts[o], 1), again = example_run(i, overlay_texts[o], 1);
        messages_add_up(first);
        assert_same_events(first, again);
        g_assert_cmpfloat(metric_value(first, "messages"), ==, metric_value(again, "messages"));
        g_assert_cmpfloat(metric_value(first, "latency_mean_ms"), ==, metric_value(again, "latency_mean_ms"));
        for (guint e = 1; e < first->events->len; e++)
            g_assert_cmpfloat(g_array_index(first->events, EventRow, e - 1).time_s, <=,
                              g_array_index(first->events, EventRow, e).time_s);
        bool by_links = strcmp(examples[i].kind, "flap") == 0 || strcmp(examples[i].kind, "link-cut") == 0;
        if (by_links && o % 2) continue;                /* these failures need an overlay with a graph */
        g_assert_cmpuint(first->events->len, >, 0);
    }
}

/* ---- laws for all kinds in the registry ---- */

/* Something for each type of target; those that are sections have the name of their type. */
#define TARGETS \
    "[process process]\nnode = 1\n[broker broker]\nnode = 2\n[qmgr qmgr]\nnode = 3\n[qmgr far]\nnode = 4\n" \
    "[mq-queue qmgr.far]\nusage = xmit\n[channel channel]\nfrom = qmgr\nto = far\nxmitq = far\n"

/* Returns the keys of the kind's example, or else keys for its type of target.  Free them. */
static char *keys_of(const Failure *kind)
{
    for (size_t i = 0; i < G_N_ELEMENTS(examples); i++)
        if (strcmp(examples[i].kind, kind->variant.name) == 0) return g_strdup(examples[i].rest);

    const Param *value = params_find(kind->variant.params, "value");
    bool host = strcmp(kind->target, FAILURE_HOST) == 0, link = strcmp(kind->target, FAILURE_LINK) == 0;
    return g_strconcat("at = 2 s\ntarget = ", host ? "n1" : link ? "0-1" : kind->target,
                       params_find(kind->variant.params, "until") ? "\nuntil = 9 s" : "",
                       value && value->type == PARAM_LOSS ? "\nvalue = 50 %" : "", host || link ? "" : "\n" TARGETS, NULL);
}

/* A mesh with loss, queues and a crash, and a failure of this kind.  Without a kind, `keys` are other sections. */
static RunResult *law_run(const Failure *kind, const char *keys, int seconds, uint32_t replication, uint32_t threads)
{
    g_autofree char *section =
        kind ? g_strdup_printf("[failure f]\nkind = %s\n%s\n", kind->variant.name, keys) : g_strdup(keys);
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = %d s\nwarmup = 550 ms\ncost-window = stream\n[network]\n"
        "latency = uniform(10 ms, 100 ms)\nloss = 5 %%\nupload = 1 Mbit/s\ndownload = 1 Mbit/s\nprocessing = 1 ms\n"
        "[overlay]\nkind = random-regular\ndegree = 3\nnodes = 100\n[protocol]\nkind = flood\n%s"
        "[workload w]\nkind = publish\ninterval = 500 ms\npublications = 12\n[failure other]\nkind = crash\n"
        "fraction = 30 %%\nspare = source\nat = 3200 ms\nrecover-after = 1 s\n%s",
        seconds, replication % 2 ? "over = connection\n" : "", section ? section : "");
    return run_threads(text, replication, threads);
}

static uint32_t law_replications(void) { return g_test_slow() ? 20 : 2; }

/* The rows of the nodes that are absent at the start are in no particular order. */
static gint by_node(gconstpointer a, gconstpointer b)
{
    const EventRow *x = a, *y = b;
    return (x->node > y->node) - (x->node < y->node);
}

static void a_longer_run_extends_the_failures(gconstpointer kind)
{
    enum { SHORT_S = 6, LONG_S = 15 };
    g_autofree char *keys = keys_of(kind);
    for (uint32_t r = 0; r < law_replications(); r++) {
        g_autoptr(RunResult) shorter = law_run(kind, keys, SHORT_S, r, 1), longer = law_run(kind, keys, LONG_S, r, 1);
        guint early = 0, own = 0;
        for (guint i = 0; i < longer->events->len; i++) {
            const EventRow *row = &g_array_index(longer->events, EventRow, i);
            early += row->time_s <= SHORT_S;
            own += row->time_s <= SHORT_S && strcmp(row->failure, "f") == 0;
        }

        g_assert_cmpuint(own, >, 0);
        g_array_set_size(longer->events, early);
        g_array_sort(shorter->events, by_node);
        g_array_sort(longer->events, by_node);
        assert_same_events(shorter, longer);
    }
}

static void threads_agree_with_the_plain_path(gconstpointer kind)
{
    g_autofree char *keys = keys_of(kind);
    for (uint32_t r = 0; r < law_replications(); r++) {
        plain_path = true;
        g_autoptr(RunResult) plain = law_run(kind, keys, 10, r, 1);
        plain_path = false;
        g_autoptr(RunResult) threaded = law_run(kind, keys, 10, r, 2);

        g_autofree char *wanted = result_rows(plain), *found = result_rows(threaded);
        g_assert_true(strcmp(found, wanted) == 0);
    }
}

static bool is_amount(const Param *key) { return key && (key_is(key, KEY_AMOUNT) || key_is(key, KEY_ROUGH_AMOUNT)); }

/* Returns the keys of the kind's example, with `first` in place of its times, and of its selection if `selects`.  Free
 * them. */
static char *keys_changed(const Failure *kind, const char *first, bool selects)
{
    g_autofree char *keys = keys_of(kind);
    g_auto(GStrv) lines = g_strsplit(keys, "\n", -1);
    GString *text = g_string_new(first);
    for (char **line = lines; *line; line++) {
        g_autofree char *name = g_strndup(*line, strcspn(*line, " "));
        bool is_selection = is_amount(params_find(kind->variant.params, name)) || strcmp(name, "groups") == 0;
        bool is_replaced = strcmp(name, "at") == 0 || (selects ? is_selection : strcmp(name, "until") == 0);
        if (!is_replaced)
            g_string_append_printf(text, "\n%s", *line);
    }
    return g_string_free(text, FALSE);
}

/* Each metric of the run without the section has the same value with it. */
static void assert_idle(const Failure *kind, const char *keys)
{
    g_test_message("%s with %s", kind->variant.name, keys);
    for (uint32_t r = 0; r < law_replications(); r++) {
        g_autoptr(RunResult) without = law_run(NULL, strstr(keys, "[process"), 10, r, 1);
        g_autoptr(RunResult) with = law_run(kind, keys, 10, r, 1);
        g_assert_cmpfloat(metric_value(without, "delivery_ratio_failure"), !=, metric_value(without, "delivery_ratio"));

        for (guint i = 0; i < without->metrics->len; i++) {
            const MetricRow *row = &g_array_index(without->metrics, MetricRow, i);
            double value = metric_value(with, row->name);
            if (value == row->value || (isnan(value) && isnan(row->value)))
                continue;
            g_test_message("%s is %g instead of %g", row->name, value, row->value);
            g_test_fail();
        }
    }
}

static void an_amount_without_a_node_changes_no_metric(gconstpointer data)
{
    const Failure *kind = data;
    for (const Param *key = kind->variant.params; key->type; key++) {
        if (!is_amount(key))
            continue;

        g_autofree char *first = g_strdup_printf("%s = 0\nat = 1200 ms", key->name);
        g_autofree char *keys = keys_changed(kind, first, true);
        assert_idle(kind, keys);
        if (key->type != PARAM_SHARE || !key_is(key, KEY_AMOUNT))
            continue;

        g_autofree char *tiny = g_strdup_printf("%s = 0.01 %%\nat = 1200 ms", key->name);
        g_autofree char *rounded = keys_changed(kind, tiny, true);
        assert_idle(kind, rounded);
    }
}

/* Nodes that are to arrive later are down from the start, unless all begin up. */
static char *late_keys(const Failure *kind)
{
    bool can_begin_up = params_find(kind->variant.params, "begin");
    return keys_changed(kind, can_begin_up ? "at = 50 s\nbegin = up" : "at = 50 s", false);
}

static void a_late_section_changes_no_metric(gconstpointer kind)
{
    g_autofree char *keys = late_keys(kind);
    assert_idle(kind, keys);
}

static void a_late_section_counts_nothing(gconstpointer data)
{
    const Failure *kind = data;
    g_autofree char *keys = late_keys(kind);
    g_autoptr(RunResult) result = law_run(kind, keys, 10, 0, 1);
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        if (!g_str_has_prefix(row->name, "failure_f_") || g_str_has_suffix(row->name, "_asked") || isnan(row->value))
            continue;

        g_test_message("%s", row->name);
        if (strcmp(row->name, "failure_f_up_at_begin") == 0)
            g_assert_cmpfloat(row->value, ==, 100);
        else
            g_assert_cmpfloat(row->value, ==, strcmp(row->name, "failure_f_largest_part") == 0);
    }

    guint sentences = 0;
    for (guint i = 0; i < result->remarks->len; i++) {
        const char *text = g_array_index(result->remarks, RemarkRow, i).text;
        if (!strstr(text, "the failure 'f'"))
            continue;
        g_assert_nonnull(strstr(text, "hit nothing: it begins at 50 s, after the run ends (10 s)"));
        sentences++;
    }
    g_assert_cmpuint(sentences, ==, 1);
}

static void a_section_without_an_effect_changes_no_metric(void)
{
    static const struct { const char *kind, *keys; } idle[] = {
        { "loss", "loss = 0 %\nat = 1 s\nuntil = 4500 ms" },
        { "slow", "fraction = 50 %\nfactor = 1\nat = 1 s" },
        { "spike", "factor = 1\nlasting = 1 s\nevery = 1 s\nat = 1 s" },
        { "free-rider", "fraction = 50 %\nforwards = 100 %\nat = 1 s" },
        { "delayer", "fraction = 50 %\ndelay = 0 s\nat = 1 s" },
        { "partition", "nodes = all\nat = 1 s\nuntil = 3500 ms" },
        { "churn", "begin = up\nsession = 1 h\ndowntime = 1 s\nat = 1 s" },
        { "correlated", "interval = 10000 d\ndowntime = 1 s\nat = 1 s" },
        { "host-restart", "target = n0\nat = 5 s" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(idle); i++)
        for (const Failure *const *kind = failures; *kind; kind++)
            if (strcmp((*kind)->variant.name, idle[i].kind) == 0)
                assert_idle(*kind, idle[i].keys);
}

static void law_add(const char *law, const Failure *kind, GTestDataFunc test)
{
    g_autofree char *path = g_strconcat("/", law, "/", kind->variant.name, NULL);
    g_test_add_data_func(path, kind, test);
}

static void every_kind_has_an_example(void)
{
    for (guint f = 0; failures[f]; f++) {
        /* failures of communication models are in tests/world/host/test_models.c */
        bool found = failures[f]->target != NULL;
        for (size_t i = 0; i < G_N_ELEMENTS(examples); i++)
            found |= strcmp(examples[i].kind, failures[f]->variant.name) == 0;
        g_test_message("%s", failures[f]->variant.name);
        g_assert_true(found);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/failure/every_kind_has_an_example", every_kind_has_an_example);
    for (size_t i = 0; i < G_N_ELEMENTS(examples); i++) {
        g_autofree char *path = g_strconcat("/failure/", examples[i].kind, NULL);
        g_test_add_data_func(path, GSIZE_TO_POINTER(i), properties);
    }
    g_test_add_func("/idle/no-effect", a_section_without_an_effect_changes_no_metric);
    for (guint f = 0; failures[f]; f++) {
        law_add("longer", failures[f], a_longer_run_extends_the_failures);
        law_add("idle/amount", failures[f], an_amount_without_a_node_changes_no_metric);
        law_add("idle/late", failures[f], a_late_section_changes_no_metric);
        law_add("idle/counts", failures[f], a_late_section_counts_nothing);
        law_add("threads", failures[f], threads_agree_with_the_plain_path);
    }
    return g_test_run();
}
