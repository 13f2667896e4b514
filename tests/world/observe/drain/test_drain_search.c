/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which tries `drain = auto` makes, and which one counts.  The tries are invented: the stream lasts 60 s, and the first
 * drain is 40 s. */
#include "core/error.h"
#include "world/observe/staged.h"
#include "world/features/note_topics.h"
#include "world/observe/drain/auto_drain.h"
#include "world/observe/drain/first_try.h"

#define STREAM (60 * SIM_S)
#define SPREADS .left.under_way.members = 1
#define IN_FLIGHT SPREADS, .left.has_copies = true
#define WAITS(seconds) .patient_drain = (SIM_S * (seconds))
#define COSTS(seconds) .cost_drain = (SIM_S * (seconds))
#define RETURNS(seconds) .return_drain = (SIM_S * (seconds))
#define DISTORTED .fails_idle = true, .cost = 2.2
#define SILENT .plugin_is_silent = true
#define SILENT_IN_CHURN SILENT, .hides_churn = true
#define MORE .delivered = 1
#define TOO_LARGE .events = 20000001
#define UNSURE REMARK_NOTE "drain"

typedef struct {
    const char *drains; /* of all tries, in seconds */
    SimTime kept;       /* the drain that counts, in seconds; 0: an error */
    Ending reports[11]; /* what each try reports */
    const char *remark;
    uint32_t uncounted; /* tries that the table run_length leaves out */
    uint32_t failing;   /* the try that has an error, from 1 */
    uint64_t early;     /* events in the warm-up */
    FirstTry first;
    bool has_trace, has_end_remark;
} Row;

static struct {
    const Row *row;
    GString *drains;
    uint32_t tries;
    uint64_t most_events;
} script;

static RunResult *invented_try(const Scenario *scenario, uint64_t seed, const Recording *recording, Ending *ending,
                               GError **error)
{
    const Row *row = script.row;
    SimTime drain = scenario->settings.drain;
    g_string_append_printf(script.drains, " %d", (int)(drain / SIM_S));
    if (++script.tries == 1 && (row->first.shorter || row->first.longer)) {
        *ending->first = row->first;
        return NULL;
    }

    *ending = row->reports[(script.tries - 1) % G_N_ELEMENTS(row->reports)];
    ending->length = STREAM + drain;
    if (script.tries == row->failing || (recording->event_limit && ending->events > recording->event_limit)) {
        g_set_error_literal(error, SIM_ERROR, SIM_ERROR_TOO_LARGE, "too large");
        return NULL;
    }

    RunResult *result = result_new();
    result->event_count = ending->events - ending->returned - row->early;
    result->used.events = result->used.bytes = ending->events;
    script.most_events = MAX(script.most_events, ending->events);
    if (row->has_end_remark)
        g_array_append_vals(result->remarks, &(RemarkRow){ REMARK_END, "" }, 1);
    return result;
}

static void check_result(const Row *row, const RunResult *result)
{
    const RunLengthRow *length = &g_array_index(result->run_lengths, RunLengthRow, 0);
    g_assert_cmpint(length->drain, ==, row->kept * SIM_S);
    g_assert_cmpuint(length->tries, ==, script.tries - row->uncounted);
    assert_only_remark(result, row->remark);

    /* The 100 steps of a series double until they cover the run. */
    double first = 60 + (row->first.shorter ? (double)row->first.shorter / SIM_S : 40);
    double doublings = fmax(ceil(log2((60 + (double)row->kept) / first)), 0);
    g_assert_cmpfloat_with_epsilon(length->step_s, first / 100 * exp2(doublings), 1e-9);

    if (!row->first.longer)
        g_assert_true(result->used.events == script.most_events && result->used.bytes == script.most_events);
}

static void check(const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_test_message("row %td", row - rows);
        g_autoptr(GString) drains = g_string_new("");
        script.row = row;
        script.drains = drains;
        script.most_events = script.tries = 0;

        Scenario scenario = { .settings = { .drain = 40 * SIM_S } };
        Recording recording = { .trace = row->has_trace ? "trace" : NULL };
        g_autoptr(GError) error = NULL;
        g_autoptr(RunResult) result = auto_drain_run(invented_try, &scenario, 1, &recording, &error);

        g_assert_cmpstr(drains->str + 1, ==, row->drains);
        g_assert_true(row->kept ? result && !error : error && !result);
        if (result)
            check_result(row, result);
    }
}

static void the_drain_doubles_while_publications_spread(void)
{
    static const Row rows[] = {
        { "40", .kept = 40 },
        { "40 80", 80, .reports = { { IN_FLIGHT }, { MORE } } },
        { "40 80", 40, .reports = { { SPREADS }, { SPREADS } } },
        { "40 80 160", 160, .reports = { { IN_FLIGHT }, { IN_FLIGHT }, { MORE } } },
        { "40", 40, .reports = { { .left.either.members = 1 } } },
        { "40 80", 40, .reports = { { .left.either.members = 1, .goes_on = true } } },
        { "40", 40, .reports = { { .left = { .expected_bytes = 1000, .under_way.bytes = 10 } } } },
        { "40 80", 40, .reports = { { .left = { .expected_bytes = 1000, .under_way.bytes = 11 } } } },
        { "40 160", 40, .reports = { { IN_FLIGHT, WAITS(160) } } },
        { "40 640", 40, .reports = { { IN_FLIGHT, WAITS(1000) } } },
        { "40", 40, .remark = REMARK_END, .has_end_remark = true },
        { "40 80", 40, { { IN_FLIGHT } }, .has_end_remark = true },
        { "40", 40, .has_trace = true },
        { "40 80 40", 40, { { IN_FLIGHT } }, .uncounted = 1, .has_trace = true },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_run_waits_for_timers_and_costs(void)
{
    static const Row rows[] = {
        { "40", 40, .reports = { { WAITS(40) } } },
        { "40 80", 40, .reports = { { WAITS(41) } } },
        { "40 1000", 1000, .reports = { { WAITS(1000) }, { MORE } } },
        { "40 140", 140, .reports = { { COSTS(140), .misses_are_final = true } } },
        { "40 140", 140, .reports = { { RETURNS(140), .misses_are_final = true }, { .gaps = 1 } } },
        { "40 140", 140, .reports = { { RETURNS(140), .gaps = 1 }, { .gaps = 1, .filled = 1 } } },
        { "40 140", 40, .reports = { { RETURNS(140), .gaps = 1 }, { .gaps = 1 } } },
        { "40", 40, { { .awaits_restarts = true } }, .remark = REMARK_NOTE "restarts" },
        { "40", 40, { { .awaits_accidents = true } }, .remark = REMARK_NOTE "suspicions" },

        /* A run of 25 times the length would have half of the allowed events. */
        { "40", 40, { { WAITS(2440), .misses_are_final = true, .events = 400000 } }, .has_end_remark = true },
        { "40 2441", 40, .reports = { { WAITS(2441), .misses_are_final = true, .events = 400000 } } },

        /* At 1,000 events per second, 40,000 s have twice the allowed events. */
        { "40 40040", 40, .reports = { { WAITS(40040), .events = 100000 } } },
        { "40 80 40040", 40, { { WAITS(40040), .events = 100001 }, { .events = 140001 } }, .uncounted = 1 },
        { "40 80", 40, { { WAITS(40040), .events = 100001 }, { .events = 140002 } }, .remark = UNSURE },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void limits_and_errors_end_the_search(void)
{
    static const Row rows[] = {
        { "40 80", 80, .reports = { { IN_FLIGHT }, { MORE, .events = 20000000 } } },
        { "40 80", 40, { { IN_FLIGHT, DISTORTED, .awaits_restarts = true }, { TOO_LARGE } }, .remark = REMARK_END },
        { "40 80 160", 80, { { IN_FLIGHT }, { IN_FLIGHT }, { TOO_LARGE } }, .remark = REMARK_END },
        { "40 100 200", 40, { { WAITS(100) }, { WAITS(200) }, { TOO_LARGE } }, .remark = UNSURE },
        { "40", 40, { { WAITS(2L * 365 * 86400) } }, .remark = UNSURE },
        { "40", 0, .failing = 1 },
        { "40 80", 0, { { WAITS(80), DISTORTED }, { .events = 20000000 } }, .failing = 2, .has_trace = true },
        { "40 20", 0, .failing = 2, .first.shorter = 20 * SIM_S },

        /* The warm-up counts once, and the other 500,000 events 50 times. */
        { "40 80", 40, { { IN_FLIGHT, .events = 500007 }, { .events = 25000007 } }, .early = 7 },
        { "40 80", 40, { { IN_FLIGHT, .events = 500007 }, { .events = 25000008 } }, REMARK_END, .early = 7 },

        /* Returned copies are no part of the warm-up. */
        { "40 80", 40, .reports = { { IN_FLIGHT, .events = 500000, .returned = 500000 }, { .events = 25000000 } } },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void at_most_ten_longer_tries_follow(void)
{
    const char *drains = "40 80 160 320 640 1280 2560 5120 10240 20480 40960";
    Row rows[] = { { drains, .kept = 40 }, { drains, 40960, .remark = REMARK_END } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows[0].reports); i++) {
        rows[0].reports[i] = (Ending){ IN_FLIGHT };
        rows[1].reports[i] = (Ending){ IN_FLIGHT, .delivered = i };
    }
    check(rows, G_N_ELEMENTS(rows));
}

static void failures_in_the_idle_time_cut_the_drain(void)
{
    static const Row rows[] = {
        { "40 10", 10, .reports = { { DISTORTED }, { .cost = 2 } } },
        { "40 10", 40, .reports = { { .fails_idle = true, .cost = 2.1 }, { .cost = 2 } } },
        { "40 10", 10, .reports = { { .fails_idle = true }, { .stayed = true } } },
        { "40 10", 40, .reports = { { .fails_idle = true, .stayed = true, .deliveries = 1 }, { .stayed = true } } },
        { "40 10", 40, .reports = { { DISTORTED, MORE } } },
        { "40 10", 40, .reports = { { DISTORTED }, { TOO_LARGE } } },
        { "40 39", 39, .reports = { { DISTORTED, .needed = 38 * SIM_S } } },
        { "40", 40, .reports = { { DISTORTED, .needed = 39 * SIM_S } } },
        { "40 80 10", 10, .reports = { { DISTORTED, IN_FLIGHT } } },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define CHURN .first.shorter = (20 * SIM_S), .first.has_churn = true, .first.churn_drain = (400 * SIM_S)
#define LONGER .first.longer = (100 * SIM_S), .first.length = (100 * SIM_S)
#define CONFIRMED LONGER, .first.is_confirmed = true

static void another_try_replaces_the_first(void)
{
    static const Row rows[] = {
        { "40 20", 20, .first.shorter = 20 * SIM_S },
        { "40 20 10", 10, CHURN, .first.failures_drain = 10 * SIM_S },
        { "40 20 10", 20, { [1] = { .cost = 2 } }, CHURN, .first.failures_drain = 11 * SIM_S },
        { "40 20 10", 10, { [1] = { DISTORTED, .deliveries = 1 } }, CHURN, .first.failures_drain = 11 * SIM_S },
        { "40 20 10 80 320 400", 20, { [1] = { .deliveries = 1 } }, CHURN },
        { "40 20 10 80", 10, { [1] = { .deliveries = 1 }, [3] = { DISTORTED } }, CHURN },

        { "40 100", 100, { [1] = { .events = 20000000 } }, CONFIRMED },
        { "40 100 40 100", 100, { [2] = { COSTS(100) } }, .uncounted = 2, .failing = 2, CONFIRMED },
        { "40 100 40 100", 100, { [1] = { TOO_LARGE }, { COSTS(100) } }, .uncounted = 2, CONFIRMED },
        { "40 100 40 100", 100, { [1] = { TOO_LARGE, .returned = 1 }, { COSTS(100) } }, .uncounted = 2, CONFIRMED },
        { "40 100 40", 100, { [2] = { COSTS(100) } }, .uncounted = 1, LONGER },
        { "40 100 40 90", 90, { [2] = { COSTS(90) } }, .uncounted = 2, LONGER },
        { "40 100 40 100", 100, { [2] = { COSTS(100) } }, .uncounted = 2, LONGER, .has_trace = true },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_silent_plugin_is_waited_for_once(void)
{
    static const Row rows[] = {
        { "40 600", 40, .reports = { { SILENT_IN_CHURN, WAITS(300) } } },
        { "40 1280", 40, .reports = { { SILENT, IN_FLIGHT, WAITS(1000) } } },
        { "40 300", 40, .reports = { { SILENT, WAITS(300) } } },
        { "40 300", 40, .reports = { { .hides_churn = true, WAITS(300) } } },
        { "40 300", 300, .reports = { { SILENT_IN_CHURN, WAITS(300), COSTS(50) } } },
        { "40 300 40", 40, { { SILENT_IN_CHURN, WAITS(300) } }, .uncounted = 1, .has_trace = true },

        /* In these, the search ends as it would have without the second try. */
        { "40 600 300", 300, { { SILENT_IN_CHURN, WAITS(300) }, { MORE }, { MORE } }, .uncounted = 1 },
        { "40 600 300", 600, .reports = { { SILENT_IN_CHURN, WAITS(300) }, { MORE }, { WAITS(500) } } },
        { "40 600 300", 40, { { SILENT_IN_CHURN, WAITS(300) }, { .filled = 1 } }, .uncounted = 1 },
        { "40 600 300 700", 40, { { SILENT_IN_CHURN, WAITS(300) }, { WAITS(700) }, { WAITS(700) } }, .uncounted = 1 },
        { "40 600 300", 40, { { SILENT_IN_CHURN, WAITS(300) } }, .uncounted = 1, .failing = 2 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define CASE(name) g_test_add_func("/drain-search/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_drain_doubles_while_publications_spread);
    CASE(a_run_waits_for_timers_and_costs);
    CASE(a_silent_plugin_is_waited_for_once);
    CASE(limits_and_errors_end_the_search);
    CASE(at_most_ten_longer_tries_follow);
    CASE(failures_in_the_idle_time_cut_the_drain);
    CASE(another_try_replaces_the_first);
    return g_test_run();
}
