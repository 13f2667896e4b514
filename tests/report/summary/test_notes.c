/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/summary.h"

#include "report/invented.h"
#include "report/summary/messaging.h"

static bool says_that_sources_were_left_out(const char *release, int skipped)
{
    g_autofree char *results = g_strdup_printf("delivery_ratio: 1/1; publications: 8; publications_skipped: %d;"
                                               "DELETE FROM meta WHERE key = 'version';"
                                               "INSERT INTO meta(key, value) VALUES ('version', '%s')",
                                               skipped, release);
    g_autoptr(Samples) samples = invent(results);
    g_autoptr(Summary) summary = summary_new(samples);
    const SummaryTable *table = summary->tables->pdata[0];

    bool found = false;
    for (guint i = 0; i < table->footnotes->len; i++) {
        g_autofree char *line = notice_line(table->footnotes->pdata[i]);
        found |= strstr(line, "source") != NULL;
    }
    return found;
}

static void only_earlier_releases_left_out_a_dead_source(void)
{
    g_assert_true(says_that_sources_were_left_out("2.0.0", 2));
    g_assert_false(says_that_sources_were_left_out("2.0.0", 0));
    g_assert_false(says_that_sources_were_left_out("2.1.0", 2));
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
    g_test_add_func("/notes/only_earlier_releases_left_out_a_dead_source",
                    only_earlier_releases_left_out_a_dead_source);
    g_test_add_func("/notes/a_note_on_attempts_needs_timeouts_of_that_client",
                    a_note_on_attempts_needs_timeouts_of_that_client);
    return g_test_run();
}
