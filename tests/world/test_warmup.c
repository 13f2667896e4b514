/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Events during the warm-up are in no metric, whether the scenario sets the warm-up or it is detected. */
#include "../run_text.h"

/* 60 publications to 50 nodes; half of the links are cut until a given time. */
static const char links_cut[] =
    "[scenario]\nseed = 3\nreplications = 1\ndrain = 1 s\nworst-window = unlimited\n%s\n"
    "[network]\nlatency = 10 ms\n[overlay]\nkind = star\nnodes = 51\n[protocol]\nkind = flood\n"
    "[workload news]\nkind = publish\npublications = 60\ninterval = 1 s\nstart = 500 ms\n"
    "[failure away]\nkind = link-cut\nfraction = 50 %%\nat = 0 s\nuntil = %s\n";

static RunResult *run_links_cut(const char *warmup, const char *until)
{
    g_autofree char *text = g_strdup_printf(links_cut, warmup, until);
    return run_text(text, 0);
}

static void the_warmup_is_detected(void)
{
    g_autoptr(RunResult) found = run_links_cut("warmup = auto", "9500 ms"), given = run_links_cut("warmup = 10500 ms", "9500 ms");
    g_autoptr(RunResult) all = run_links_cut("", "9500 ms");
    g_assert_cmpfloat(metric_value(found, "warmup_s"), ==, 10.5);
    g_assert_cmpfloat(metric_value(all, "delivery_ratio"), <, 1);
    g_assert_cmpfloat(metric_value(found, "delivery_ratio"), ==, 1);
    g_assert_null(metric_row(given, "warmup_s"));
    g_assert_cmpuint(found->metrics->len, ==, given->metrics->len + 1);
    for (guint i = 0; i < given->metrics->len; i++) {
        const MetricRow *row = &g_array_index(given->metrics, MetricRow, i), *same = metric_row(found, row->name);
        g_assert_nonnull(same);
        g_test_message("%s", row->name);
        if (g_str_equal(row->name, "events_total")) /* the run that finds the warm-up counts too */
            g_assert_cmpfloat(same->value, ==, 2 * row->value);
        else
            g_assert_true(memcmp(&row->value, &same->value, sizeof row->value) == 0);
    }
    g_assert_cmpuint(found->event_count, ==, given->event_count);
}

static void without_changes_there_is_no_warmup(void)
{
    g_autoptr(RunResult) found = run_links_cut("warmup = auto", "1 ms"), all = run_links_cut("", "1 ms");
    g_assert_cmpfloat(metric_value(found, "warmup_s"), ==, 0);
    g_assert_cmpfloat(metric_value(found, "messages"), ==, metric_value(all, "messages"));
}

static void the_warmup_is_at_most_half_of_the_run(void)
{
    g_autoptr(RunResult) found = run_links_cut("warmup = auto", "45500 ms");
    g_assert_cmpfloat(metric_value(found, "warmup_s"), <=, 30.5);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/warmup/the_warmup_is_detected", the_warmup_is_detected);
    g_test_add_func("/warmup/without_changes_there_is_no_warmup", without_changes_there_is_no_warmup);
    g_test_add_func("/warmup/the_warmup_is_at_most_half_of_the_run", the_warmup_is_at_most_half_of_the_run);
    return g_test_run();
}
