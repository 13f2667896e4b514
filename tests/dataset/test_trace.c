/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Traces of churn: small ones written here, and public ones with documented counts. */
#include <glib/gstdio.h>
#include <string.h>

#include "core/error.h"
#include "dataset/trace.h"
#include "published_data.h"

static Trace *load(const char *text, TraceFormat format, GError **error)
{
    g_autofree char *path = NULL;
    GError *fault = NULL;
    int file = g_file_open_tmp("banyan-XXXXXX.trace", &path, &fault);
    g_assert_no_error(fault);
    g_close(file, NULL);
    g_assert_true(g_file_set_contents(path, text, -1, NULL));
    Trace *trace = trace_load(path, format, error);
    g_unlink(path);
    return trace;
}

static Trace *load_well(const char *text, TraceFormat format)
{
    GError *error = NULL;
    Trace *trace = load(text, format, &error);
    g_assert_no_error(error);
    return trace;
}

/* "from-until …" of a node in seconds, without UNTIL if the node stays down. */
static char *absences(const Trace *trace, uint32_t node, TraceWindow window)
{
    g_autoptr(GArray) away = trace_absences(trace, node, &window);
    GString *out = g_string_new(NULL);
    for (guint i = 0; i < away->len; i++) {
        TraceAbsence absence = g_array_index(away, TraceAbsence, i);
        g_string_append_printf(out, "%s%g-", i ? " " : "", (double)absence.from / 1e9);
        if (absence.until != SIM_NEVER) g_string_append_printf(out, "%g", (double)absence.until / 1e9);
    }
    return g_string_free(out, FALSE);
}

#define WHOLE ((TraceWindow){ 0, -1, 1, 0, 1000 * SIM_S })

static void assert_absences(const Trace *trace, uint32_t node, TraceWindow window, const char *expected)
{
    g_autofree char *seen = absences(trace, node, window);
    g_assert_cmpstr(seen, ==, expected);
}

typedef struct { uint64_t count; double seconds; } Periods;

/* Sums the periods in which the nodes are in the state `up`.  Counts only periods between two changes of a node,
 * unless `whole` is true. */
static Periods periods(const Trace *trace, bool up, bool whole)
{
    Periods sum = { 0 };
    for (uint32_t v = 0; v < trace->nodes; v++) {
        const TraceChange *changes = (const TraceChange *)trace->changes->data;
        uint32_t first = trace->first_change[v], end = trace->first_change[v + 1];
        for (uint32_t i = first + !whole; i < end + whole; i++) {
            SimTime from = i == first ? trace->first : changes[i - 1].time;
            SimTime until = i == end ? trace->last : changes[i].time;
            if (until == from || (i == first ? trace->up_first[v] : changes[i - 1].up) != up) continue;
            sum.count++;
            sum.seconds += (double)(until - from) / 1e9;
        }
    }
    return sum;
}

static void nodes_are_up_between_join_and_leave(void)
{
    g_autoptr(Trace) trace = load_well("1 7 JOIN\n5 9 JOIN\n11 7 LEAVE\n15 7 JOIN\n20 9 PUT a b\n\n", TRACE_GUESS);
    g_assert_cmpint(trace->format, ==, TRACE_OVERSIM);
    g_assert_cmpuint(trace->nodes, ==, 2);
    g_assert_cmpuint(trace->lines, ==, 5);
    g_assert_cmpuint(periods(trace, true, true).count, ==, 3);
    g_assert_cmpfloat(periods(trace, true, true).seconds, ==, 10 + 5 + 15);
    assert_absences(trace, 0, WHOLE, "0-1 11-15");
    assert_absences(trace, 1, WHOLE, "0-5");
}

static void a_run_can_use_a_part_at_another_speed(void)
{
    g_autoptr(Trace) trace = load_well("1 7 JOIN\n11 7 LEAVE\n21 7 JOIN\n31 7 LEAVE\n", TRACE_OVERSIM);
    assert_absences(trace, 0, (TraceWindow){ 11 * SIM_S, -1, 2, 0, 100 * SIM_S }, "0-5 10-");
    assert_absences(trace, 0, (TraceWindow){ 5 * SIM_S, 10 * SIM_S, 1, 3 * SIM_S, 100 * SIM_S }, "9-19");
    assert_absences(trace, 0, (TraceWindow){ 5 * SIM_S, 3 * SIM_S, 1, 0, 100 * SIM_S }, "");
    assert_absences(trace, 0, (TraceWindow){ 0, -1, 1, 0, 15 * SIM_S }, "0-1 11-");
}

static void intervals_of_length_0_have_no_effect(void)
{
    g_autoptr(Trace) trace = load_well("event_id a node b c type start stop reason\n0 0 5 3 x 0 100 200 NULL\n"
                                       "1 0 5 3 x 1\t 200 200 7\n2 0 5 3 x 0 200 260 NULL\n3 0 5 3 x 1 260 300 1\n",
                                           TRACE_GUESS);
    g_assert_cmpuint(trace->lines, ==, 4);
    g_assert_cmpuint(periods(trace, true, true).count, ==, 1);
    g_assert_cmpfloat(periods(trace, false, false).seconds, ==, 160);
    assert_absences(trace, 0, WHOLE, "0-160");
    g_assert_true(trace->up_first[0]);
}

static void each_week_of_a_phone_is_a_node(void)
{
    g_autoptr(Trace) trace = load_well("u/a 1 1402358400000 2 2000 1000 3000\nu/a 0 1402358400000 -5 4000 6000\n",
                                       TRACE_GUESS);
    g_assert_cmpint(trace->format, ==, TRACE_PHONE);
    g_assert_cmpuint(trace->nodes, ==, 2);
    assert_absences(trace, 0, WHOLE, "2-3 6-");
    assert_absences(trace, 1, WHOLE, "0-4 10-");
}

static void a_viewer_leaves_with_the_action_stop(void)
{
    g_autoptr(Trace) trace = load_well("# Number of clients\n1\n# Start of actions\n10\ta\tfilm\tseek\t0\trestart\n"
                                       "10\ta\tfilm\tpause\n20\ta\tfilm\tstop\n30.5\ta\tfilm\tseek\t5\t\n"
                                       "40\tb\tfilm\tseek\t0\t\n", TRACE_GUESS);
    g_assert_cmpuint(trace->nodes, ==, 2);
    g_assert_cmpuint(trace->lines, ==, 5);
    g_assert_cmpuint(periods(trace, true, true).count, ==, 2);      /* that of b starts with the last action */
    assert_absences(trace, 0, WHOLE, "0-10 20-30.5");
}

static void simgrid_profiles_repeat(void)
{
    g_autoptr(Trace) trace = load_well("1 0\n2 1\nLOOPAFTER 3", TRACE_GUESS);
    g_assert_cmpint(trace->period, ==, 5 * SIM_S);
    assert_absences(trace, 0, (TraceWindow){ 0, -1, 1, 0, 12 * SIM_S }, "1-2 6-7 11-12");
    assert_absences(trace, 0, (TraceWindow){ 0, 6 * SIM_S, 1, 0, 100 * SIM_S }, "1-2 6-7");
    g_autoptr(Trace) down = load_well("0 0\n4 1\nLOOPAFTER 2\n", TRACE_SIMGRID);
    assert_absences(down, 0, (TraceWindow){ 0, -1, 1, 0, 9 * SIM_S }, "0-4 6-");
}

/* The same three events in several forms; a first "leave" means that the node was up. */
static void lists_of_events_can_have_many_forms(void)
{
    static const char *const texts[] = {
        "time,node,event\n5,a,join\n8,b,leave\n9.5,a,leave\n", "Node;Event;Time\na;up;5\nb;down;8\na;down;9,5\n",
        "5\ta\tonline\n8\tb\toffline\n9.5\ta\toffline\n", "timestamp_ms,peer,state\n5000,a,1\n8000,b,0\n9500,a,0\n",
        "5 a up\n8 b crash\n9.5 a crash\n", "time,node,event\n5 s,a,join\n0.008 ks,b,leave\n",
    };
    for (size_t i = 0; i < 5; i++) {
        g_autoptr(Trace) trace = load_well(texts[i], TRACE_GUESS);
        g_assert_cmpint(trace->format, ==, TRACE_LIST);
        g_assert_cmpuint(trace->nodes, ==, 2);
        assert_absences(trace, 0, WHOLE, "0-5 9.5-");
        assert_absences(trace, 1, WHOLE, "8-");
    }
    g_autoptr(GError) error = NULL;
    g_assert_null(load(texts[5], TRACE_GUESS, &error));
    g_assert_nonnull(strstr(error->message, ":3: time '0.008 ks' is not a finite number"));
    g_autoptr(Trace) unix_time = load_well("time,node,event\n1700000000,a,join\n1700000005,a,leave\n", TRACE_GUESS);
    assert_absences(unix_time, 0, WHOLE, "5-");
    g_autoptr(Trace) dates = load_well("2024-01-31 12:00:05,a,up\n2024-01-31T12:00:09.5Z,a,down\n", TRACE_GUESS);
    assert_absences(dates, 0, WHOLE, "4.5-");
}

static void wrong_traces_are_refused(void)
{
    static const struct { const char *text; TraceFormat format; int code; const char *says; } rows[] = {
        { "1 2 JOIN\n2 2 JION\n", TRACE_OVERSIM, SIM_ERROR_UNKNOWN, ":2: unknown command 'JION'" },
        { "1 2\n", TRACE_OVERSIM, SIM_ERROR_SYNTAX, ":1: fewer than 3 columns" },
        { "x 2 JOIN\n", TRACE_OVERSIM, SIM_ERROR_SYNTAX, ":1: " },
        { "-1 2 JOIN\n", TRACE_OVERSIM, SIM_ERROR_RANGE, ":1: time '-1' is out of range" },
        { "1 0.5\n", TRACE_SIMGRID, SIM_ERROR_SYNTAX, "a state is not 0 or 1" },
        { "1 2 3\n", TRACE_SIMGRID, SIM_ERROR_SYNTAX, "write 'TIME VALUE'" },
        { "LOOPAFTER 3\n", TRACE_SIMGRID, SIM_ERROR_SYNTAX, "no lines 'TIME VALUE' found" },
        { "0 0 5 3 x 2 100 200 NULL\n", TRACE_FTA, SIM_ERROR_SYNTAX, "event type '2'" },
        { "0 0 5 3 x 1 200 100 NULL\n", TRACE_FTA, SIM_ERROR_RANGE, "is before the start time" },
        { "0 0 5 3\n", TRACE_FTA, SIM_ERROR_SYNTAX, "fewer than 8 columns" },
        { "# only a comment\n", TRACE_FTA, SIM_ERROR_SYNTAX, "no lines with data found" },
        { "u 2 0 0 5\n", TRACE_PHONE, SIM_ERROR_SYNTAX, "state '2' is out of range" },
        { "u 1 0\n", TRACE_PHONE, SIM_ERROR_SYNTAX, "fewer than 4 columns" },
        { "1\ta\tf\tfly\n", TRACE_VIEWER, SIM_ERROR_UNKNOWN, "unknown action 'fly'" },
        { "1\ta\tf\n", TRACE_VIEWER, SIM_ERROR_SYNTAX, "fewer than 4 columns" },
        { "", TRACE_GUESS, SIM_ERROR_FILE, "empty" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_test_message("%s", rows[i].text);
        g_assert_null(load(rows[i].text, rows[i].format, &error));
        g_assert_error(error, SIM_ERROR, rows[i].code);
        g_assert_nonnull(strstr(error->message, rows[i].says));
    }
}

/* tests/README.md lists the sources.  For the Failure Trace Archive, only sessions between two failures count. */
static void shared_files_have_the_documented_counts(void)
{
    static const struct { const char *name; TraceFormat format; uint32_t nodes; uint64_t lines, sessions; } rows[] = {
        { "fta-lanl/event_trace.tab", TRACE_FTA, 2504, 30452, 13903 },
        { "smartphone/peersim_session_100.txt", TRACE_PHONE, 2688, 2688, 103228 },
        { "vod-actions/eurovision.actions", TRACE_VIEWER, 126, 3238, 136 },
        { "vod-actions/kerrang.actions", TRACE_VIEWER, 137, 1569, 144 },
        { "simgrid-profiles/faulty_host.profile", TRACE_SIMGRID, 1, 7, 3 },
        { "simgrid-profiles/fafard_state.profile", TRACE_SIMGRID, 1, 3, 1 },
        { "simgrid-profiles/jupiter_state.profile", TRACE_SIMGRID, 1, 2, 1 },
        { "simgrid-profiles/link3_state.profile", TRACE_SIMGRID, 1, 6, 3 },
        { "oversim/dht.trace", TRACE_OVERSIM, 4, 8, 4 },          /* and an empty line */
        { "oversim/partition.trace", TRACE_OVERSIM, 0, 5, 0 },
    };
    if (skipped_without_data()) return;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *path = g_build_filename(with_data(DATA "churn"), rows[i].name, NULL);
        g_test_message("%s", path);
        g_autoptr(Trace) trace = trace_load(path, TRACE_GUESS, &error);
        g_assert_no_error(error);
        g_assert_cmpint(trace->format, ==, rows[i].format);
        g_assert_cmpuint(trace->nodes, ==, rows[i].nodes);
        g_assert_cmpuint(trace->lines, ==, rows[i].lines);
        g_assert_cmpuint(periods(trace, true, trace->format != TRACE_FTA).count, ==, rows[i].sessions);
        if (i) continue;
        g_assert_cmpfloat_with_epsilon(periods(trace, false, false).seconds / 16478 / 3600, 6.0, 0.05);   /* type 0 */
        g_assert_cmpfloat_with_epsilon(periods(trace, true, false).seconds / (30452 - 16478) / 3600, 1833, 10);
        g_assert_cmpint(trace->first, ==, 852712800 * SIM_S);
        g_assert_cmpint(trace->last, ==, 1126266900 * SIM_S);
    }
}

#define CASE(name) g_test_add_func("/trace/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    CASE(nodes_are_up_between_join_and_leave);
    CASE(a_run_can_use_a_part_at_another_speed);
    CASE(intervals_of_length_0_have_no_effect);
    CASE(each_week_of_a_phone_is_a_node);
    CASE(a_viewer_leaves_with_the_action_stop);
    CASE(simgrid_profiles_repeat);
    CASE(lists_of_events_can_have_many_forms);
    CASE(wrong_traces_are_refused);
    CASE(shared_files_have_the_documented_counts);
    return g_test_run();
}
