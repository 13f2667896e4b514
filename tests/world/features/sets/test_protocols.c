/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Laws of sets of nodes, for every protocol. */
#include <math.h>

#include "mixed.h"

#define LINK \
    "upload = uniform(5 Mbit/s, 9 Mbit/s)\ndownload = 20 Mbit/s\naccess = uniform(1 ms, 9 ms)\n" \
    "processing = exponential(50 us)\n"

/* A protocol, keys that all its nodes share, and the first key that no set changes. */
typedef struct {
    const Protocol *protocol;
    const char *common, *until;
} Case;

/* The text ends in [protocol]. */
static char *scenario_of(const Case *c, const char *network)
{
    return g_strdup_printf(
        "[scenario]\nsettle = 0 s\nduration = 9 s\nwarmup = 3 s\ndeadline = 250 ms\n[record]\nnodes = yes\n"
        "[network]\nlatency = uniform(10 ms, 60 ms)\nloss = 2 %%\n%s"
        "[overlay]\nnodes = 40\nkind = %s\n"
        "[workload news]\nkind = publish\nsource = 0..1\nstart = 2 s\ninterval = 250 ms\npublications = 20\n"
        "size = 700 B\n"
        "[failure churn]\nkind = churn\nnodes = 2..39\nsession = exponential(20 s)\ndowntime = exponential(2 s)\n"
        "[protocol]\nkind = %s\n%s",
        network, overlay_suitable(c->protocol, "random-regular\ndegree = 8"), c->protocol->variant.name, c->common);
}

/* A cost per delivery has no value in a run without deliveries, but keeps its numerator.  A percentile has none. */
static bool is_same_value(const MetricRow *a, const MetricRow *b)
{
    if (isnan(a->value) && isnan(a->numerator))
        return isnan(b->value) && isnan(b->numerator);
    if (isnan(a->value) && isnan(b->value))
        return a->numerator == b->numerator && a->denominator == 0 && b->denominator == 0;
    return a->value == b->value;
}

static void a_set_of_all_nodes_equals_the_sections(gconstpointer data)
{
    const Case *c = data;
    g_autofree char *plain = scenario_of(c, ""), *linked = scenario_of(c, LINK);
    g_autofree char *keys = other_keys(c->protocol, plain, c->until);
    g_autofree char *own = prefixed("protocol.", keys), *link = prefixed("network.", LINK);
    g_autofree char *direct = g_strconcat(linked, keys, NULL);
    g_autofree char *in_set = g_strconcat(plain, "[nodes every]\nmembers = 100 %\n", own, link, NULL);
    g_test_message("%s", keys);
    g_autoptr(RunResult) expected = run_text(direct, 0), result = run_text(in_set, 0);
    g_autofree char *a = rows_without_sets(expected), *b = rows_without_sets(result);
    assert_same_lines(a, b);

    guint compared = 0;
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *total = &g_array_index(result->metrics, MetricRow, i);
        const MetricRow *row = row_of_set(result, total->name, "every");
        if (row && !is_same_value(row, total))
            g_error("%s is %g, and in total %g", row->name, row->value, total->value);
        compared += row != NULL;
    }
    g_assert_cmpuint(compared, >=, 20);
}

static double sum_of_sets(const RunResult *result, const char *metric, size_t field)
{
    static const char *const sets[] = { "low", "high", "others" };
    double sum = 0;
    for (size_t s = 0; s < G_N_ELEMENTS(sets); s++) {
        const MetricRow *row = row_of_set(result, metric, sets[s]);
        if (row)
            sum += *(const double *)(const void *)((const char *)row + field);
    }
    return sum;
}

static void assert_sum(const RunResult *result, const char *metric, size_t field)
{
    const MetricRow *row = metric_row(result, metric);
    double total = row ? *(const double *)(const void *)((const char *)row + field) : 0;
    if (total != sum_of_sets(result, metric, field))
        g_error("%s is %g, but the sets have %g", metric, total, sum_of_sets(result, metric, field));
}

static void assert_parts_add_up(const RunResult *result, const Protocol *protocol)
{
    static const char *const counts[] = { "deliveries",       "messages",   "payload_messages",
                                          "control_messages", "bytes",      "payload_bytes",
                                          "control_bytes",    "duplicates", "false_victims" };
    static const char *const ratios[] = { "delivery_ratio", "delivery_ratio_stayed", "delivery_ratio_all" };
    for (size_t i = 0; i < G_N_ELEMENTS(counts); i++)
        assert_sum(result, counts[i], offsetof(MetricRow, value));
    for (const MetricName *own = protocol->counters; own && own->name; own++)
        assert_sum(result, own->name, offsetof(MetricRow, value));
    for (size_t i = 0; i < G_N_ELEMENTS(ratios); i++) {
        assert_sum(result, ratios[i], offsetof(MetricRow, numerator));
        assert_sum(result, ratios[i], offsetof(MetricRow, denominator));
    }
    NodeResultRow sum = { 0 };
    g_assert_cmpuint(result->node_results->len, ==, 40);
    for (guint v = 0; v < 40; v++) {
        const NodeResultRow *row = &g_array_index(result->node_results, NodeResultRow, v);
        sum.expected += row->expected, sum.delivered += row->delivered;
        sum.messages += row->messages, sum.bytes += row->bytes, sum.down += row->down;
    }
    g_assert_cmpfloat(sum.expected, ==, metric_row(result, "delivery_ratio")->denominator);
    g_assert_cmpfloat(sum.delivered, ==, metric_row(result, "delivery_ratio")->numerator);
    g_assert_cmpfloat((double)sum.messages, ==, metric_value(result, "messages"));
    g_assert_cmpfloat((double)sum.bytes, ==, metric_value(result, "bytes"));
    g_assert_cmpfloat(sum.messages, >, 0);
    g_assert_cmpfloat_with_epsilon(1 - (double)sum.down / (40 * 6e9), metric_value(result, "available_mean"), 1e-9);
}

/* Without keys of the link, the simulator removes ignored copies early; with them, each copy arrives. */
static void disjoint_sets_add_up_on_any_threads(gconstpointer data)
{
    const Case *c = data;
    g_autofree char *plain = scenario_of(c, "");
    g_autofree char *keys = other_keys(c->protocol, plain, c->until);
    g_autofree char *own = prefixed("protocol.", keys), *link = prefixed("network.", LINK);
    for (int linked = 0; linked < 2; linked++) {
        g_autofree char *text = g_strconcat(plain, "[nodes low]\nmembers = 1..14\n", own,
                                            "[nodes high]\nmembers = 30..39\n", linked ? link : "", NULL);
        g_autoptr(RunResult) result = run_text(text, 1);
        assert_parts_add_up(result, c->protocol);
        g_autofree char *rows = result_rows(result);
        for (uint32_t threads = 2; threads <= 3; threads++) {
            g_autoptr(RunResult) other = run_threads(text, 1, threads);
            g_autofree char *same = result_rows(other);
            assert_same_lines(rows, same);
        }
    }
}

static void case_add(GPtrArray *cases, const char *kind, const char *name, const char *common, const char *until)
{
    Case *c = g_new(Case, 1);
    *c = (Case){ (const Protocol *)category_find(category_of("protocol"), kind, NULL), common, until };
    g_ptr_array_add(cases, c);
    g_autofree char *all = g_strdup_printf("/sets/%s/all-nodes", name), *sum = g_strdup_printf("/sets/%s/sums", name);
    g_test_add_data_func(all, c, a_set_of_all_nodes_equals_the_sections);
    g_test_add_data_func(sum, c, disjoint_sets_add_up_on_any_threads);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_autoptr(GPtrArray) cases = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; protocols[i]; i++) {
        /* The default timeout also suits the heartbeat of [protocol], although no node is left to use it.  That of a
         * broker becomes the `connection-timeout` of the whole network. */
        const char *kind = protocols[i]->variant.name;
        bool has_one_timeout =
            g_str_equal(kind, "scribe") || g_str_equal(kind, "splitstream") || g_str_equal(kind, "broker");
        case_add(cases, kind, kind, has_one_timeout ? "timeout = 3.5 s\n" : "", NULL);
    }
    case_add(cases, "tree", "tree-repair", "repair = grandparent\nrecover = yes\n", NULL);
    case_add(cases, "nice", "nice-nack", "nack = yes\n", NULL);
    case_add(cases, "gossipsub", "gossipsub-connection", "over = connection\n", NULL);
    case_add(cases, "gossipsub", "gossipsub-basic", "", "preset");
    int status = g_test_run();
    given_remove();
    return status;
}
