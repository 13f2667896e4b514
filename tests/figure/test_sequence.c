/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Message-sequence charts: the failure and what follows it, repeats as one box, no text over another. */
#include <string.h>

#include "core/error.h"
#include "plot_results.h"
#include "figure/plot.h"
#include "figure/sequence/chart.h"

static char *one[] = { "default", NULL }, *two[] = { "tree", "mesh", NULL }, *once[] = { "{}", NULL };

static void packet(Made *made, double sent, double ended, const char *fate, int from, int to, const char *kind,
                   const char *label)
{
    made_execf(made, "INSERT INTO packet(run, sent_s, ended_s, fate, sender, receiver, model, kind, label, bytes) "
                     "VALUES(0, %.9f, nullif(%.9f, -1), %Q, %d, %d, 'stream', %Q, %Q, 40)", sent, ended, fate, from, to,
                         kind, label);
}

static void step(Made *made, double time, const char *event, int node, const char *process, const char *reason)
{
    made_execf(made, "INSERT INTO step VALUES(0, %.9f, %Q, %d, %Q, 'o', 7, 0, %Q)", time, event, node, process, reason);
}

/* A client calls a server every second; the server is down from 10.5 s to 15.5 s. */
static void made_calls(Made *made)
{
    made_scenario(made, "[plot s]\nx = sequence\n");
    made_runs(made, one, once);
    step(made, 0, "proc.start", 1, "client", NULL);
    step(made, 0, "proc.start", 0, "server", NULL);
    packet(made, 0, 0.01, "arrived", 1, 0, "syn", NULL);
    for (int i = 1; i <= 30; i++) {
        bool lost = i > 10 && i <= 15;
        if (i == 11) step(made, 10.5, "proc.crash", 0, "server", NULL);
        if (i == 16) step(made, 15.5, "proc.restart", 0, "server", NULL);
        packet(made, i, i + 0.01, lost ? "lost" : "arrived", 1, 0, "data", "call print");
        if (!lost) packet(made, i + 0.01, i + 0.02, "arrived", 0, 1, "data", "reply");
    }
    step(made, 12, "rpc.status", 1, NULL, "UNAVAILABLE");
}

/* The outages of a chart; *count is their number, and the result is the first one. */
static const ChartMark *outages_of(const Chart *chart, guint *count)
{
    const ChartMark *first = NULL;
    *count = 0;
    for (guint i = 0; i < chart->marks->len; i++)
        if (chart_mark(chart, i)->kind == CHART_OUTAGE && !(*count)++) first = chart_mark(chart, i);
    return first;
}

static Chart *read_chart(Made *made, const ChartPart *part)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Samples) samples = samples_read(made->directory, SAMPLES_ALL, &error);
    g_assert_no_error(error);
    Chart *chart = chart_read(samples, 0, part);
    g_assert_no_error(samples->error);
    return chart;
}

static void assert_row(const Chart *chart, guint i, const char *text, const char *tail, guint packets)
{
    g_assert_cmpuint(i, <, chart->rows->len);
    const ChartRow *row = chart_row(chart, i);
    g_test_message("%u: %s, %s, %u packets", i, row->text, row->tail ? row->tail : "-", row->packets);
    g_assert_cmpstr(row->text, ==, text);
    g_assert_cmpstr(row->tail, ==, tail);
    g_assert_cmpuint(row->packets, ==, packets);
}

static void repeats_are_one_box_and_the_failure_ends_them(Made *made, gconstpointer unused)
{
    (void)unused;
    made_calls(made);
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    assert_row(chart, 0, "call print", NULL, 1);
    assert_row(chart, 1, "reply", NULL, 1);
    assert_row(chart, 2, "both repeated 9 times", "every 1 s", 18);
    assert_row(chart, 3, "call print", NULL, 1);
    g_assert_cmpint(chart_row(chart, 3)->fate, ==, CHART_LOST);
    guint packets = 0;
    for (guint i = 0; i < chart->rows->len; i++) packets += chart_row(chart, i)->packets;
    g_assert_cmpuint(packets, ==, 55);                              /* all but the SYN */
    guint outages;
    const ChartMark *outage = outages_of(chart, &outages);
    g_assert_cmpuint(outages, ==, 1);
    g_assert_cmpint(outage->begin, ==, 10500 * SIM_MS);
    g_assert_cmpint(outage->end, ==, 15500 * SIM_MS);
    g_assert_cmpstr(outage->text, ==, "process down");
}

static void a_part_of_an_outage_tells_its_whole_length(Made *made, gconstpointer unused)
{
    made_calls(made);
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ 12 * SIM_S, 14 * SIM_S, false, NULL });

    guint outages;
    const ChartMark *outage = outages_of(chart, &outages);
    g_assert_cmpint(outage->length, ==, 5 * SIM_S);
    g_assert_cmpint(outage->end, ==, -1);
}

static void lost_repeats_need_not_be_retransmissions(Made *made, gconstpointer unused)
{
    made_calls(made);
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ 13 * SIM_S, 15 * SIM_S, false, NULL });
    assert_row(chart, 1, "repeated 2 times, all lost", "every 1 s", 2);
}

static void lifelines_have_the_names_of_the_scenario(Made *made, gconstpointer unused)
{
    (void)unused;
    made_calls(made);
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpuint(chart->columns->len, ==, 2);
    g_assert_cmpstr(chart_column_at(chart, 0)->names->pdata[0], ==, "client");
    g_assert_cmpstr(chart_column_at(chart, 1)->names->pdata[0], ==, "server");
}

static void packets_of_the_transport_are_drawn_on_request(Made *made, gconstpointer unused)
{
    (void)unused;
    made_calls(made);
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ 0, SIM_S / 2, true, NULL });
    assert_row(chart, 0, "SYN", NULL, 1);
    g_autoptr(Chart) without = read_chart(made, &(ChartPart){ 0, SIM_S / 2, false, NULL });
    g_assert_null(without);
}

static void messages_lost_with_a_host_are_counted(Made *made, gconstpointer unused)
{
    (void)unused;
    made_calls(made);
    made_exec(made, "INSERT INTO step VALUES(0, 11, 'q.drop', 0, NULL, 'orders', 1, 0, ''),"
                    "(0, 12, 'q.drop', 0, NULL, 'orders', 2, 0, '')");
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    guint outages;
    const ChartMark *outage = outages_of(chart, &outages);
    g_assert_cmpuint(outage->lost, ==, 2);
    g_assert_cmpstr(outage->object, ==, "orders");
    made_exec(made, "INSERT INTO step VALUES(0, 13, 'q.drop', 0, NULL, 'bills', 3, 0, '')");
    g_autoptr(Chart) several = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    outage = outages_of(several, &outages);
    g_assert_cmpuint(outage->lost, ==, 3);
    g_assert_null(outage->object);
}

/* Heartbeats that arrived are left out.  The reply to a message that opens something belongs to the set-up. */
static void only_messages_with_a_meaning_are_drawn(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "");
    made_runs(made, one, once);
    packet(made, 1, 1.1, "arrived", 1, 0, "data", "open orders");
    packet(made, 1.1, 1.2, "arrived", 0, 1, "data", "reply");
    packet(made, 1.2, 1.3, "arrived", 1, 0, "data", "heartbeat");
    packet(made, 1.3, 1.4, "lost", 1, 0, "data", "heartbeat");
    packet(made, 1.4, 1.5, "arrived", 1, 0, "data", "get");
    packet(made, 1.5, 1.6, "arrived", 0, 1, "data", "reply");
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    static const struct { const char *text; bool setup; } rows[] = {
        { "open orders", true }, { "reply", true }, { "heartbeat", false }, { "get", false }, { "reply", false },
    };
    g_assert_cmpuint(chart->rows->len, ==, G_N_ELEMENTS(rows));
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_row(chart, i, rows[i].text, NULL, 1);
        g_assert_cmpint(chart_row(chart, i)->setup, ==, rows[i].setup);
    }
}

/* 5,000 messages before the failure and 5,000 after it. */
static void a_long_run_shows_its_failure(Made *made, gconstpointer unused)
{
    (void)unused;
    made_scenario(made, "");
    made_runs(made, one, once);
    made_exec(made, "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000) "
                    "INSERT INTO packet(run, sent_s, ended_s, fate, sender, receiver, model, kind, label, bytes) "
                    "SELECT 0, i, i + 0.1 * (1 + i % 7), 'arrived', i % 2, 1 - i % 2, 'rpc', 'call', "
                    "'m' || (i * 7919 % 101), 1 FROM n;"
                    "INSERT INTO event VALUES(0, 5000.5, 'storm', 'down', 1, NULL), (0, 9000, 'storm', 'up', 1, NULL)");
    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpuint(chart->rows->len, >, 10);
    g_assert_cmpuint(chart->rows->len, <, 40);
    g_assert_cmpint(chart_row(chart, 0)->begin, >, 4990 * SIM_S);
    g_assert_cmpint(chart_row(chart, 0)->begin, <, 5000 * SIM_S);
    g_assert_cmpint(chart_row(chart, chart->rows->len - 1)->begin, >, 9000 * SIM_S);        /* and the recovery */
    guint outages;
    (void)outages_of(chart, &outages);
    g_assert_cmpuint(outages, ==, 1);
}

/* The link between nodes 1 and 2 is cut from 10 s to 20 s, and their next message arrives at 30 s.  Nodes 0 and 1
 * exchange 400 messages, all different. */
static void other_traffic_does_not_hide_the_recovery(Made *made, gconstpointer unused)
{
    made_scenario(made, "");
    made_runs(made, one, once);
    made_exec(made, "INSERT INTO event VALUES(0, 10, 'wire', 'link-down', 1, 2), (0, 20, 'wire', 'link-up', 1, 2)");
    for (int i = 0; i < 400; i++) {
        g_autofree char *label = g_strdup_printf("m%c%c", 'a' + i / 20, 'a' + i % 20);
        packet(made, 0.05 + i / 10.0, 0.06 + i / 10.0, "arrived", 0, 1, "data", label);
    }
    packet(made, 10.1, 10.11, "lost", 1, 2, "data", "interrupted");
    packet(made, 30, 30.01, "arrived", 1, 2, "data", "resumed");

    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpuint(chart->rows->len, <, 20);
    assert_row(chart, chart->rows->len - 1, "resumed", NULL, 1);

    /* From the first row on, each message is drawn or counted. */
    guint packets = 0;
    for (guint i = 0; i < chart->rows->len; i++)
        packets += chart_row(chart, i)->packets;
    g_assert_cmpuint(packets, ==, 402 - chart_row(chart, 0)->begin / (100 * SIM_MS));
}

static void only_discarded_messages_are_drawn_as_lost(Made *made, gconstpointer unused)
{
    made_scenario(made, "");
    made_runs(made, one, once);
    packet(made, 1, 1.5, "arrived", 1, 0, "data", "first");
    packet(made, 1, 1.5, "arrived", 1, 0, "data", "second");
    made_exec(made, "INSERT INTO step VALUES(0, 1.5, 'stream.discard', 0, NULL, 'o', 0, 1, NULL)");

    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpint(chart_row(chart, 0)->fate, ==, CHART_ARRIVED);
    g_assert_cmpint(chart_row(chart, 1)->fate, ==, CHART_LOST);
}

static void equal_messages_are_split_by_their_fate(Made *made, gconstpointer unused)
{
    made_scenario(made, "");
    made_runs(made, one, once);
    for (int i = 0; i < 3; i++)
        packet(made, 1, 1.5, "arrived", 1, 0, "data", "deliver");
    made_exec(made, "INSERT INTO step VALUES(0, 1.5, 'stream.discard', 0, NULL, 'o', 0, 1, NULL)");

    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpstr(chart_row(chart, 0)->text, ==, "deliver ×2");
    g_assert_cmpint(chart_row(chart, 0)->fate, ==, CHART_ARRIVED);
    g_assert_false(chart_row(chart, 0)->bad);
    g_assert_cmpstr(chart_row(chart, 1)->text, ==, "deliver");
    g_assert_cmpint(chart_row(chart, 1)->fate, ==, CHART_LOST);
    g_assert_true(chart_row(chart, 1)->bad);
}

static void failures_of_other_nodes_are_counted(Made *made, gconstpointer unused)
{
    made_scenario(made, "");
    made_runs(made, one, once);
    packet(made, 9, 9.1, "arrived", 1, 0, "data", "before");
    packet(made, 10, 10.1, "arrived", 1, 0, "data", "after");
    made_exec(made, "INSERT INTO event VALUES(0, 9.5, 'f', 'down', 4, NULL), (0, 9.5, 'f', 'down', 5, NULL),"
                    "(0, 9.5, 'f', 'down', 6, NULL)");

    g_autoptr(Chart) chart = read_chart(made, &(ChartPart){ -1, -1, false, NULL });
    g_assert_cmpuint(chart->marks->len, ==, 1);
    g_assert_cmpstr(chart_mark(chart, 0)->text, ==, "3 nodes down");
}

static void no_text_touches_another(Made *made, gconstpointer unused)
{
    (void)unused;
    made_calls(made);
    for (int i = 0; i < 6; i++) packet(made, 10.2, 10.3, "arrived", 1, 0, "data", i % 2 ? "a longer message" : "short");
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    g_assert_true(plot_results(&(PlotOrder){ .results = made->directory }, drawn, &error));
    g_assert_no_error(error);
    g_autofree char *svg = made_text(made, "s.svg"), *problems = NULL;
    g_assert_nonnull(strstr(svg, "process down"));
    g_assert_nonnull(strstr(svg, "UNAVAILABLE"));
    char *command[] = { "tests/figure/texts", drawn->pdata[0], NULL };
    g_assert_true(g_spawn_sync(NULL, command, NULL, G_SPAWN_DEFAULT, NULL, NULL, &problems, NULL, NULL, NULL));
    g_assert_cmpstr(problems, ==, "");
}

static void it_is_a_default_figure(Made *made, gconstpointer unused)
{
    (void)unused;
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
    made_calls(made);
    made_clear(made);
    made_runs(made, two, once);
    made_scenario(made, "");
    g_assert_true(plot_results(&(PlotOrder){ .results = made->directory }, drawn, &error));
    guint found = 0;
    for (guint i = 0; i < drawn->len; i++) found += g_str_has_suffix(drawn->pdata[i], "/sequence-tree.svg");
    g_assert_cmpuint(found, ==, 1);
}

static void missing_packets_and_wrong_keys_are_refused(Made *made, gconstpointer unused)
{
    (void)unused;
    static const struct { const char *plot; int code; const char *part; } rows[] = {
        { "", SIM_ERROR_RESULT, "sequence = yes" }, { "of = mash\n", SIM_ERROR_UNKNOWN, "mash" },
        { "from = 3\n", SIM_ERROR_SYNTAX, "unit" }, { "until = soon\n", SIM_ERROR_SYNTAX, "soon" },
    };
    made_runs(made, two, once);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GPtrArray) drawn = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *scenario = g_strdup_printf("[plot s]\nx = sequence\n%s", rows[i].plot);
        made_scenario(made, scenario);
        g_assert_false(plot_results(&(PlotOrder){ .results = made->directory }, drawn, &error));
        g_assert_error(error, SIM_ERROR, rows[i].code);
        g_assert_nonnull(strstr(error->message, rows[i].part));
    }
}

#define CASE(name) g_test_add("/sequence/" #name, Made, NULL, made_new, name, made_free)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(repeats_are_one_box_and_the_failure_ends_them);
    CASE(a_part_of_an_outage_tells_its_whole_length);
    CASE(lost_repeats_need_not_be_retransmissions);
    CASE(lifelines_have_the_names_of_the_scenario);
    CASE(packets_of_the_transport_are_drawn_on_request);
    CASE(messages_lost_with_a_host_are_counted);
    CASE(only_messages_with_a_meaning_are_drawn);
    CASE(a_long_run_shows_its_failure);
    CASE(other_traffic_does_not_hide_the_recovery);
    CASE(only_discarded_messages_are_drawn_as_lost);
    CASE(equal_messages_are_split_by_their_fate);
    CASE(failures_of_other_nodes_are_counted);
    CASE(no_text_touches_another);
    CASE(it_is_a_default_figure);
    CASE(missing_packets_and_wrong_keys_are_refused);
    return g_test_run();
}
