/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/summary.h"

#include "../results.h"
#include "report/invented.h"
#include "report/summary/messaging.h"

/* Replication 3 of the tree is odd: its source was down for two publications, and few nodes were reached. */
static void fill(RunResult *result, const RunKey *key)
{
    bool odd = strcmp(key->variant, "tree") == 0 && key->replication == 3;
    synthetic_metric(result, "delivery_ratio", odd ? 0.3 : 0.9 + 0.001 * key->replication, 1, 2);
    synthetic_metric(result, "publications", odd ? 8 : 10, NAN, NAN);
    synthetic_metric(result, "publications_skipped", odd ? 2 : 0, NAN, NAN);
    synthetic_metric(result, "overlay_components", 1, NAN, NAN);
}

static void skipped_publications_have_a_note(Results *results, gconstpointer unused)
{
    (void)unused;
    results->plan->replications = 10;
    g_autoptr(Samples) samples = results_make(results, fill);
    g_autoptr(Summary) summary = summary_new(samples);

    const SummaryTable *table = summary->tables->pdata[0];
    g_assert_cmpstr(summary_cell(table->columns->pdata[0], 0)->mark, ==, "*");

    const char *wanted = "^\\* .*source.* 1 of 10 ";
    guint found = 0;
    for (guint i = 0; i < table->footnotes->len; i++) {
        g_autofree char *line = notice_line(table->footnotes->pdata[i]);
        found += g_regex_match_simple(wanted, line, 0, 0);
    }
    g_assert_cmpuint(found, ==, 1);
}

/* Only the client `retrying` has further attempts, and it has made none. */
static bool advises_attempt_timeout(int retrying_timeouts, int plain_timeouts)
{
    g_autofree char *results = g_strdup_printf(
        "[rpc api]; transport = stream; [rpc-client retrying]; rpc = api; max-attempts = 3; [rpc-client plain];"
        "rpc = api; rpc_retries[retrying]: 0; rpc_retries[plain]: 0; rpc_deadline_exceeded: %d;"
        "rpc_deadline_exceeded[retrying]: %d; rpc_deadline_exceeded[plain]: %d",
        retrying_timeouts + plain_timeouts, retrying_timeouts, plain_timeouts);
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(GPtrArray) notes = notices_new();
    messaging_advise(samples, notes);

    bool found = false;
    for (guint i = 0; i < notes->len; i++) {
        g_autofree char *line = notice_line(notes->pdata[i]);
        found |= strstr(line, "attempt-timeout") != NULL;
    }
    return found;
}

static void a_note_on_attempts_needs_timeouts_of_that_client(void)
{
    g_assert_true(advises_attempt_timeout(1, 0));
    g_assert_false(advises_attempt_timeout(0, 1));
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add("/notes/skipped_publications_have_a_note", Results, NULL, results_set_up,
               skipped_publications_have_a_note, results_tear_down);
    g_test_add_func("/notes/a_note_on_attempts_needs_timeouts_of_that_client",
                    a_note_on_attempts_needs_timeouts_of_that_client);
    return g_test_run();
}
