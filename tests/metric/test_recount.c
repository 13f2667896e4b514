/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Computes the metrics a second time: from the events, deliveries, links and trace of a run, not from its counters. */
#include "run_text.h"
#include "scenario/given.h"

enum { NODES = 60, SPLIT_FROM = 40, MOST_AGES = 8, MOST_DEPTHS = 32, REPLICATIONS = 3, END = 25 };

/* A sparse mesh with churn, crashes, cut links, a partition and loss.  Nodes pull publications after a restart. */
#define TEXT(protocol) \
    "[scenario]\nsettle = 0 s\nties = by-number\ncost-window = run\nduration = 25 s\n[network]\nlatency = 10 ms\nloss = 2 %\n[overlay]\nkind = random-regular\ndegree = 4\nnodes = 60\n" \
    "[protocol]\n" protocol "\n" \
    "[workload often]\nkind = publish\npublications = 40\ninterval = 500 ms\nsize = 100 B\n" \
    "[workload seldom]\nkind = publish\nsource = 1\npublications = 6\ninterval = 3 s\nstart = 250 ms\nsize = 700 B\n" \
    "[failure churn]\nkind = churn\nsession = exponential(9 s)\ndowntime = exponential(2 s)\nspare = source\nuntil = 14 s\n" \
    "[failure crash]\nkind = crash\nfraction = 15 %\nat = 6 s\nrecover-after = 4 s\nspare = source\n" \
    "[failure cut]\nkind = link-cut\nfraction = 40 %\nat = 4 s\nuntil = 12 s\n" \
    "[failure split]\nkind = partition\nnodes = 40..59\nat = 8 s\nuntil = 11 s\n"

static const char text[] = TEXT("kind = flood");
static const char pulling[] = TEXT("kind = gossip\nmode = push-pull\nfanout = 2\ninfect = forever\nrounds = 10\ninterval = 1 s");

static const struct { const char *workload; uint32_t count, source; double start, gap, size; } streams[] = {
    { "often", 40, 0, 0, 0.5, 100 }, { "seldom", 6, 1, 0.25, 3, 700 },
};

/* One publication: numbers of members, and latencies of those reached, ms. */
typedef struct {
    double at;
    uint32_t source, expected, delivered, stayed, delivered_stayed, deliveries;
    double latencies[NODES];
    uint32_t latency_count;
} Pub;

typedef struct {
    const RunResult *result;
    Pub pubs[46];
    guint pub_count;
    uint64_t depth[2][MOST_DEPTHS], age[2][MOST_AGES];      /* expected, delivered */
    double useful, latency_sum, latency_count, caught_up;
} Recount;

static bool is_end(const EventRow *row)
{
    return strcmp(row->kind, "up") == 0 || strcmp(row->kind, "join") == 0;
}

static bool is_of_node(const EventRow *row)
{
    return is_end(row) || strcmp(row->kind, "down") == 0 || strcmp(row->kind, "absent") == 0;
}

/* The number of failures that keep the node down at `time`; *since: time of its last restart. */
static int failures_of(const RunResult *result, NodeId node, double time, double *since)
{
    int down = 0;
    *since = 0;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (!is_of_node(row) || row->node != node || row->time_s > time) continue;
        down += is_end(row) ? -1 : 1;
        if (!down) *since = row->time_s;
    }
    return down;
}

static bool stays_up(const RunResult *result, NodeId node, double from, double to)
{
    double since;
    if (failures_of(result, node, from, &since)) return false;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (is_of_node(row) && row->node == node && row->time_s > from && row->time_s <= to) return false;
    }
    return true;
}

/* The delivery of a publication to a node; NULL: none. */
static const DeliveryRow *delivery_of(const RunResult *result, const char *workload, uint32_t publication, NodeId node)
{
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        if (row->publication == publication && row->node == node && strcmp(row->workload, workload) == 0) return row;
    }
    return NULL;
}

/* Hops from `source`: repeats over all links until no distance changes. */
static void measure(const RunResult *result, NodeId source, uint32_t *hops)
{
    for (NodeId v = 0; v < NODES; v++) hops[v] = v == source ? 0 : NODES;
    for (bool changed = true; changed; ) {
        changed = false;
        for (guint i = 0; i < result->links->len; i++) {
            const LinkRow *link = &g_array_index(result->links, LinkRow, i);
            if (hops[link->a] > hops[link->b] + 1) hops[link->a] = hops[link->b] + 1, changed = true;
            if (hops[link->b] > hops[link->a] + 1) hops[link->b] = hops[link->a] + 1, changed = true;
        }
    }
}

/* Bin 0: below 1 s; then from 1, 2, 4, 8 … s on. */
static int bin_of_age(double age)
{
    int bin = 0;
    for (double least = 1; age >= least; least *= 2) bin++;
    return bin;
}

static void recount_delivery(Recount *all, Pub *pub, const DeliveryRow *row, bool expected)
{
    double latency = (double)(row->delivered - row->published) / 1e6;
    pub->deliveries++;
    pub->delivered += expected;
    if (expected) pub->latencies[pub->latency_count++] = latency;
    if (stays_up(all->result, row->node, pub->at, (double)row->delivered / 1e9)) all->latency_sum += latency, all->latency_count++;
    else all->caught_up++;
}

static void recount_pub(Recount *all, size_t s, uint32_t number, const uint32_t *hops)
{
    Pub *pub = &all->pubs[all->pub_count++];
    *pub = (Pub){ .at = streams[s].start + streams[s].gap * number, .source = streams[s].source };
    for (NodeId v = 0; v < NODES; v++) {
        double since;
        const DeliveryRow *row = delivery_of(all->result, streams[s].workload, number, v);
        bool expected = !failures_of(all->result, v, pub->at, &since), stays = stays_up(all->result, v, pub->at, END);
        if (v == pub->source) continue;
        if (row) recount_delivery(all, pub, row, expected);
        if (row) all->useful += streams[s].size;
        pub->stayed += stays, pub->delivered_stayed += stays && row;
        if (!expected) continue;
        int age = bin_of_age(pub->at - since);
        pub->expected++, all->depth[0][hops[v]]++, all->age[0][age]++;
        if (row) all->depth[1][hops[v]]++, all->age[1][age]++;
    }
}

static gint by_time(gconstpointer a, gconstpointer b)
{
    const Pub *x = a, *y = b;
    return (x->at > y->at) - (x->at < y->at);
}

static void recount(Recount *all, const RunResult *result)
{
    *all = (Recount){ .result = result };
    for (size_t s = 0; s < G_N_ELEMENTS(streams); s++) {
        uint32_t hops[NODES];
        measure(result, streams[s].source, hops);
        for (uint32_t i = 0; i < streams[s].count; i++) recount_pub(all, s, i, hops);
    }
    qsort(all->pubs, all->pub_count, sizeof *all->pubs, by_time);
}

static void assert_histogram(const RunResult *result, const char *name, const uint64_t *counts, int bins, bool doubling)
{
    uint64_t rows = 0, used = 0;
    for (guint i = 0; i < result->histograms->len; i++) rows += strcmp(g_array_index(result->histograms, HistogramRow, i).name, name) == 0;
    for (int c = 0; c < bins; c++) {
        uint64_t low = !doubling ? (uint64_t)c : c ? (uint64_t)1 << (c - 1) : 0, found = 0;
        for (guint i = 0; i < result->histograms->len; i++) {
            const HistogramRow *row = &g_array_index(result->histograms, HistogramRow, i);
            if (strcmp(row->name, name) == 0 && row->low == low) found = row->count;
        }
        g_test_message("%s from %u: %u", name, (unsigned)low, (unsigned)counts[c]);
        g_assert_cmpuint(found, ==, counts[c]);
        used += counts[c] > 0;
    }
    g_assert_cmpuint(rows, ==, used);
    g_assert_cmpuint(used, >=, 3);                      /* else this run tests nothing */
}

static void by_depth_and_age(void)
{
    for (uint32_t r = 0; r < 3; r++) {
        g_autoptr(RunResult) result = run_text(text, r);
        Recount all;
        recount(&all, result);
        assert_histogram(result, "expected_by_depth", all.depth[0], MOST_DEPTHS, false);
        assert_histogram(result, "delivered_by_depth", all.depth[1], MOST_DEPTHS, false);
        assert_histogram(result, "expected_by_age", all.age[0], MOST_AGES, true);
        assert_histogram(result, "delivered_by_age", all.age[1], MOST_AGES, true);
    }
}

static int ascending(const void *a, const void *b)
{
    double x = *(const double *)a, y = *(const double *)b;
    return (x > y) - (x < y);
}

/* Time until a publication has reached this share of its expected members, ms; NaN: it did not. */
static double reach(Pub *pub, double share)
{
    guint rank = (guint)ceil(share * pub->expected - 1e-9);
    qsort(pub->latencies, pub->latency_count, sizeof *pub->latencies, ascending);
    return rank <= pub->latency_count ? pub->latencies[rank - 1] : NAN;
}

static void assert_ratio(const RunResult *result, const char *name, double numerator, double denominator)
{
    const MetricRow *row = metric_row(result, name);
    g_test_message("%s: %g / %g", name, numerator, denominator);
    g_assert_cmpfloat(row->numerator, ==, numerator);
    g_assert_cmpfloat(row->denominator, ==, denominator);
}

static void assert_deliveries(const RunResult *result)
{
    Recount all;
    double expected = 0, delivered = 0, stayed = 0, delivered_stayed = 0, deliveries = 0, complete = 0, reached = 0, time = 0;
    recount(&all, result);
    for (guint i = 0; i < all.pub_count; i++) {
        Pub *pub = &all.pubs[i];
        expected += pub->expected, delivered += pub->delivered, deliveries += pub->deliveries;
        stayed += pub->stayed, delivered_stayed += pub->delivered_stayed, complete += pub->stayed == pub->delivered_stayed;
        double half = reach(pub, 0.5);
        if (!isnan(half)) reached++, time += half;
    }
    assert_ratio(result, "delivery_ratio", delivered, expected);
    assert_ratio(result, "delivery_ratio_stayed", delivered_stayed, stayed);
    assert_ratio(result, "delivery_ratio_all", deliveries, 46 * (NODES - 1));
    assert_ratio(result, "atomic_ratio", complete, 46);
    assert_ratio(result, "reach_50_share", reached, 46);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "reach_50_ms"), time / reached, 0.01 * time / reached);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "latency_mean_ms"), all.latency_sum / all.latency_count, 1e-6);
    g_assert_cmpfloat(metric_value(result, "caught_up"), ==, all.caught_up);
    g_assert_cmpfloat(metric_row(result, "useful_ratio")->numerator, ==, all.useful);
}

static void deliveries_and_latencies(void)
{
    for (uint32_t r = 0; r < REPLICATIONS; r++) {
        g_autoptr(RunResult) flooding = run_text(text, r), gossip = run_text(pulling, r);
        assert_deliveries(flooding);
        assert_deliveries(gossip);
        g_assert_cmpfloat(metric_value(gossip, "caught_up"), >, 100);
        /* The two workloads add up to the run. */
        g_assert_cmpfloat(metric_value(gossip, "deliveries[workload.often]") + metric_value(gossip, "deliveries[workload.seldom]"), ==,
                          metric_value(gossip, "deliveries"));
    }
}

/* Classes are counted on their own.  A class of all nodes has the values of the run. */
static void a_class_of_all_nodes(void)
{
    static const char head[] = "[scenario]\nsettle = 0 s\nties = by-number\ncost-window = run\nduration = 25 s\n[network]\n";
    static const char *const settings[] = { "", "warmup = 7 s\n", "deadline = 25 ms\n" };
    g_autofree char *path = given_file("classes.csv", "100 %, unlimited, unlimited, all\n", -1);
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(settings); i++) {
        const char *rest = (i % 2 ? pulling : text) + strlen(head);
        g_autofree char *with = g_strdup_printf("[scenario]\nsettle = 0 s\nties = by-number\ncost-window = run\nduration = 25 s\n%s[network]\nclasses = %s\n%s",
                                                settings[i / 2], path, rest);
        g_autoptr(RunResult) result = run_text(with, 0);
        guint compared = 0;
        for (guint m = 0; m < result->metrics->len; m++) {
            const MetricRow *row = &g_array_index(result->metrics, MetricRow, m);
            if (!g_str_has_suffix(row->name, "[class.all]")) continue;
            g_autofree char *name = g_strndup(row->name, strcspn(row->name, "["));
            g_test_message("%s%s", settings[i / 2], row->name);
            double whole = metric_row(result, name)->value;
            g_assert_true(row->value == whole || (isnan(row->value) && isnan(whole)));
            compared++;
        }
        g_assert_cmpuint(compared, >=, 25);
        g_assert_cmpfloat(metric_value(result, "duplicates"), >, 0);
    }
}

/* Payload messages that arrived, and those of them that were duplicates. */
typedef struct { double arrived, duplicates; } Arrivals;

/* Reads the lines "time, event, to, from, kind, publication, …" of a trace of flooding.  Publications are numbered in the
 * order of the trace.  A node that restarts has none of them. */
static Arrivals read_arrivals(const char *trace, const RunResult *result)
{
    Arrivals arrivals = { 0 };
    guint published = 0;
    g_autoptr(GHashTable) had = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_auto(GStrv) lines = g_strsplit(trace, "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) f = g_strsplit(*line, "\t", -1);
        if (!f[0] || !f[1]) continue;
        double since, time = (double)g_ascii_strtoll(f[0], NULL, 10) / 1e9;
        bool publish = strcmp(f[1], "publish") == 0, message = strcmp(f[1], "message") == 0;
        if (!publish && !message) continue;
        NodeId node = (NodeId)strtoul(f[2], NULL, 10);
        if (failures_of(result, node, time, &since)) continue;
        g_autofree char *number = publish ? g_strdup_printf("%u", published++) : g_strdup(f[5]);
        g_autofree char *key = g_strdup_printf("%s %u %g", number, node, since);
        bool fresh = g_hash_table_add(had, g_steal_pointer(&key));
        if (message) arrivals.arrived++, arrivals.duplicates += !fresh;
    }
    return arrivals;
}

static void messages_from_the_trace(void)
{
    for (uint32_t r = 0; r < REPLICATIONS; r++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *path = NULL, *trace = NULL;
        close(g_file_open_tmp("banyan-XXXXXX.tsv", &path, &error));
        g_autoptr(Plan) plan = plan_text(text);
        Recording recording = { .deliveries = true, .trace = path };
        g_autoptr(RunResult) result = world_run(plan->scenarios[0], random_replication_seed(plan->seed, r), &recording, &error);
        g_assert_no_error(error);
        g_assert_true(g_file_get_contents(path, &trace, NULL, NULL));
        g_assert_cmpint(unlink(path), ==, 0);
        Arrivals arrivals = read_arrivals(trace, result);
        double drops = 0;
        for (int d = 0; d < DROP_REASONS; d++) {
            const char *name = metric_drops.names[d].name;
            if (d != DROP_CARRIER) drops += metric_value(result, name);
        }
        g_test_message("%g payload messages arrived, %g duplicates", arrivals.arrived, arrivals.duplicates);
        g_assert_cmpfloat(metric_value(result, "duplicates"), ==, arrivals.duplicates);
        assert_ratio(result, "redundancy", arrivals.duplicates, arrivals.arrived - arrivals.duplicates);
        assert_ratio(result, "messages_per_delivery", arrivals.arrived + drops + metric_value(result, "in_flight"),
                     metric_row(result, "delivery_ratio")->numerator);
    }
}

/* Whether the link works at `time`: it is not cut, and its ends are up and in the same part of the partition. */
static bool works(const RunResult *result, const LinkRow *link, const bool *up, double time)
{
    bool cut = false;
    if (!up[link->a] || !up[link->b]) return false;
    if (time >= 8 && time < 11 && (link->a >= SPLIT_FROM) != (link->b >= SPLIT_FROM)) return false;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (row->other == NODE_NONE || row->time_s > time) continue;
        if (MIN(row->node, row->other) == link->a && MAX(row->node, row->other) == link->b) cut = strcmp(row->kind, "cut") == 0;
    }
    return !cut;
}

/* Repeats over all working links until both ends of each have the same label. */
static double largest_share(const RunResult *result, double time)
{
    bool up[NODES];
    uint32_t label[NODES], size[NODES] = { 0 }, up_count = 0, largest = 0;
    double since;
    for (NodeId v = 0; v < NODES; v++) up[v] = !failures_of(result, v, time, &since), label[v] = v, up_count += up[v];
    for (bool changed = true; changed; ) {
        changed = false;
        for (guint i = 0; i < result->links->len; i++) {
            const LinkRow *link = &g_array_index(result->links, LinkRow, i);
            if (label[link->a] == label[link->b] || !works(result, link, up, time)) continue;
            label[link->a] = label[link->b] = MIN(label[link->a], label[link->b]);
            changed = true;
        }
    }
    for (NodeId v = 0; v < NODES; v++) size[label[v]] += up[v];
    for (NodeId v = 0; v < NODES; v++) largest = MAX(largest, size[v]);
    return (double)largest / up_count;
}

static void connected_part(void)
{
    for (uint32_t r = 0; r < 3; r++) {
        g_autoptr(RunResult) result = run_text(text, r);
        double sum = 0, least = 1, samples = 0;
        for (guint i = 0; i < result->series->len; i++) {
            const SeriesRow *row = &g_array_index(result->series, SeriesRow, i);
            if (strcmp(row->name, "connected") != 0) continue;
            double share = largest_share(result, row->time_s);
            g_assert_cmpfloat_with_epsilon(row->value, share, 1e-12);
            sum += share, least = fmin(least, share), samples++;
        }
        for (int repair_s = 10; repair_s <= 12; repair_s++)     /* of the crash, the partition and the cut */
            least = fmin(least, largest_share(result, repair_s - 1e-10));
        g_assert_cmpfloat(samples, ==, 100);
        g_assert_cmpfloat(least, <, 0.9);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "connected_mean"), sum / samples, 1e-12);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "connected_least"), least, 1e-12);
    }
}

#define CASE(name) g_test_add_func("/recount/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(by_depth_and_age);
    CASE(deliveries_and_latencies);
    CASE(a_class_of_all_nodes);
    CASE(messages_from_the_trace);
    CASE(connected_part);
    return g_test_run();
}
