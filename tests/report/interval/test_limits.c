/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How far the calls must stay below their timeouts, so that these are no hazard. */
#include "report/exposure/limits.h"
#include "report/invented.h"
#include "report/stored/settings.h"

#define CLIENT "[rpc-client c]; deadline = 1 s; completion_growing: 0;"
#define CALLS(waited, p50, p99) \
    CLIENT "rpc_waited_share: " #waited "; completion_p50_ms: " #p50 "; completion_p99_ms: " #p99

static SampleSums sums_of(const void *samples, const char *metric)
{
    return samples_sums(samples, (RowId){ 0, 0 }, metric);
}

/* Timeouts need a factor of 2, and busy queues a factor of 4. */
static void busy_queues_need_a_larger_margin(void)
{
    static const struct {
        const char *results;
        bool are_far, are_idle, have_room;
    } rows[] = {
        { CALLS(0.5, 100, 249), true, false, true },  { CALLS(0.5, 100, 251), true, false, false },
        { CALLS(0.5, 100, 499), true, false, false }, { CALLS(0.5, 100, 501), false, false, false },
        { CALLS(0.3, 499, 900), false, true, true },  { CALLS(0.3, 501, 900), false, false, false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        RunSet runs = {
            .setting = settings_of(samples, (RowId){ 0, 0 }), .count = 1, .sums_of = sums_of, .data = samples
        };
        g_assert_cmpint(timeouts_are_far(&runs), ==, row->are_far);
        g_assert_cmpint(servers_are_idle(&runs), ==, row->are_idle);
        g_assert_cmpint(queues_have_room(&runs), ==, row->have_room);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    g_test_add_func("/limits/busy_queues_need_a_larger_margin", busy_queues_need_a_larger_margin);
    return g_test_run();
}
