/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which metric gets a figure, which publication a picture shows, and which rows a sequence chart folds. */
#include "figure/plot_parts.h"
#include "figure/plot_picture.h"
#include "figure/sequence/chart.h"
#include "report/invented.h"

static bool has_figure_of(const char *results, const char *metric)
{
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(GPtrArray) requests = g_ptr_array_new_with_free_func(g_free);
    plot_choice_default(requests, samples);

    for (guint i = 0; i < requests->len; i++) {
        const PlotAsk *ask = requests->pdata[i];
        if (ask->make == plot_variants && g_str_has_prefix(ask->y, metric))
            return true;
    }
    return false;
}

#define ONE_ROW "delivery_ratio: 0.9 0.8; hops_mean: 3 4"

static void a_single_row_gets_no_bars_that_repeat_the_summary(void)
{
    g_assert_false(has_figure_of(ONE_ROW, "delivery_ratio"));
    g_assert_true(has_figure_of("[scenario]; answer = hops_mean;" ONE_ROW, "hops_mean"));
}

#define TWO_ROWS(first, second) \
    "producer_sent: 10; consumer_taken: " #first "; row b; producer_sent: 10; consumer_taken: " #second

static void a_flat_metric_gets_a_figure_only_if_it_is_first_or_asked_for(void)
{
    g_assert_true(has_figure_of(TWO_ROWS(8, 8), "producer_sent"));
    g_assert_false(has_figure_of(TWO_ROWS(8, 8), "consumer_taken"));
    g_assert_true(has_figure_of(TWO_ROWS(8, 9), "consumer_taken"));
    g_assert_true(
        has_figure_of("[scenario]; answer = producer_sent, consumer_taken;" TWO_ROWS(8, 8), "consumer_taken"));
}

#define CONNECTS(count) "; producer_sent: 10; socket_planned: 5; socket_completed: " #count ";"

static void missing_connections_get_a_figure_if_rows_can_be_compared(void)
{
    g_assert_true(has_figure_of(CONNECTS(4) "row b" CONNECTS(4), "socket_completed"));
    g_assert_false(has_figure_of(CONNECTS(5) "row b" CONNECTS(5), "socket_completed"));
    g_assert_false(has_figure_of(CONNECTS(4), "socket_completed"));
    g_assert_false(
        has_figure_of("[scenario]; answer = producer_sent" CONNECTS(4) "row b" CONNECTS(4), "socket_completed"));
}

static bool has_overlay_figure(const char *results)
{
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(GPtrArray) requests = g_ptr_array_new_with_free_func(g_free);
    plot_choice_default(requests, samples);
    return plot_is_requested(requests, "overlay");
}

#define NODES "; node(node) VALUES (0), (1)"
#define PUBLICATION "; publication(workload, publication) VALUES ('w', 0)"

static void the_overlay_is_drawn_if_nodes_and_a_publication_are_recorded(void)
{
    g_assert_true(has_overlay_figure(ONE_ROW NODES PUBLICATION));
    g_assert_false(has_overlay_figure(ONE_ROW NODES));
    g_assert_false(has_overlay_figure(ONE_ROW PUBLICATION));
}

/* Publication n is made at n s, for 1,000 receivers. */
#define MADE(n, delivered, seconds) \
    "; publication(workload, publication, published_s, expected, delivered) VALUES ('w', " #n ", " #n \
    ", 1000, " #delivered "); delivery(workload, publication, delivered_s) VALUES ('w', " #n ", " #n " + " #seconds \
    ")"
#define FOUR "delivery_ratio: 0.9" MADE(0, 900, 0.1) MADE(1, 900, 0.4) MADE(2, 900, 0.2) MADE(3, 900, 0.5)

static void a_picture_shows_the_typical_publication(void)
{
    static const struct {
        const char *results;
        int number;
    } rows[] = {
        { FOUR MADE(4, 900, 0.3), 4 }, /* the median duration */
        { FOUR MADE(4, 904, 0.3), 4 },
        { FOUR MADE(4, 906, 0.3), 1 }, /* the mean reach comes first */
        { FOUR MADE(4, 900, 0.3) "; event(kind, time_s) VALUES ('down', 3), ('up', 4)", 3 },
        { "delivery_ratio: 0.9" MADE(0, 900, 0.3) MADE(1, 900, 0.1) MADE(2, 900, 0.4), 2 }, /* rather not the first */
        { "delivery_ratio: 0.1" MADE(0, 900, 0.3) MADE(1, 0, 0), 0 },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(Picture) picture = plot_picture_typical(samples, &(gint64){ 1 }, 1, false);
        g_assert_cmpint(picture->number, ==, row->number);
    }
}

/* Three equal messages are in flight from 10 to 35 ns.  Folded, they are one arrow and one box. */
static void a_chart_does_not_fold_across_a_failure(void)
{
    static const struct {
        ChartMark mark;
        guint rows;
    } cases[] = {
        { { .kind = CHART_OUTAGE, .begin = 10, .end = 36 }, 2 },
        { { .kind = CHART_OUTAGE, .begin = 35, .end = -1 }, 3 },
        { { .kind = CHART_OUTAGE, .begin = 36, .end = -1 }, 2 },
        { { .kind = CHART_OUTAGE, .begin = 0, .end = 10 }, 2 },
        { { .kind = CHART_OUTAGE, .begin = 0, .end = 35 }, 3 },
        { { .kind = CHART_WORKS, .begin = 20, .end = 30 }, 2 },
    };
    g_autoptr(Samples) samples = invent("messages: 3");
    EACH_ROW (one, cases) {
        g_autoptr(Chart) chart = chart_new(samples, 1);
        g_array_append_vals(chart->marks, &one->mark, 1);
        for (SimTime sent = 10; sent <= 30; sent += 10) {
            ChartRow row = { .begin = sent, .end = sent + 5, .to = 1, .text = "call", .plain = "call" };
            g_array_append_val(chart->rows, row);
        }

        chart_fold(chart);
        g_assert_cmpuint(chart->rows->len, ==, one->rows);
    }
}

#define CASE(name) g_test_add_func("/selection/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_single_row_gets_no_bars_that_repeat_the_summary);
    CASE(a_flat_metric_gets_a_figure_only_if_it_is_first_or_asked_for);
    CASE(missing_connections_get_a_figure_if_rows_can_be_compared);
    CASE(the_overlay_is_drawn_if_nodes_and_a_publication_are_recorded);
    CASE(a_picture_shows_the_typical_publication);
    CASE(a_chart_does_not_fold_across_a_failure);
    return g_test_run();
}
