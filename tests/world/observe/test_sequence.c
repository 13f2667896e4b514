/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Recording of the communication models: lines of the trace, and rows of packets and events. */
#include "run_text.h"

#define RPC(duration, calls, extra) \
    "[scenario]\nreplications = 2\nduration = " duration "\n[network]\nlatency = 10 ms\n" \
    "[overlay]\nkind = complete\nnodes = 2\n" \
    "[process server]\nnode = 0\n[process client]\nnode = 1\n" \
    "[rpc print]\nserver = server\naddress = n0:111\nservice-time = 100 ms\n" \
    "[rpc-client c]\nprocesses = client\nrpc = print\nmethod = print\ncalls = " calls "\narrivals = 0 s\n" \
    "deadline = 1 s\nretry-interval = 35 ms\n" extra

static RunResult *run_recorded(const char *text, uint32_t replication, const char *trace)
{
    g_autoptr(Plan) plan = plan_text(text);
    g_autoptr(GError) error = NULL;
    Recording recording = world_recording(plan->scenarios[0], replication, replication == 0);
    recording.trace = trace;
    RunResult *result = world_run(plan->scenarios[0], random_replication_seed(plan->seed, replication), &recording, &error);
    g_assert_no_error(error);
    return result;
}

/* The lines of the trace that come from the communication models: their events contain a point. */
static char *trace_of(const char *text)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL, *all = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.tsv", &path, &error));
    g_assert_no_error(error);
    g_autoptr(RunResult) result = run_recorded(text, 0, path);
    g_file_get_contents(path, &all, NULL, &error);
    g_assert_no_error(error);
    g_assert_cmpint(unlink(path), ==, 0);
    g_auto(GStrv) lines = g_strsplit(all, "\n", -1);
    GString *own = g_string_new(NULL);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = g_strsplit(*line, "\t", -1);
        if (g_strv_length(fields) < 8 || !strchr(fields[1], '.')) continue;
        g_assert_cmpuint(g_strv_length(fields), ==, 8);
        g_string_append_printf(own, "%s\n", *line);
    }
    return g_string_free(own, FALSE);
}

/* A call takes 100 ms, the latency is 10 ms, and the client retransmits after 35, 70 and 105 ms. */
static void the_trace_of_a_call(void)
{
    g_autofree char *got = trace_of(RPC("500 ms", "1", ""));
    g_assert_cmpstr(got, ==,
        "0\tproc.start\t0\tserver\t-\t0\t1\t-\n"
        "0\tproc.start\t1\tclient\t-\t0\t1\t-\n"
        "0\tproc.start\t1\tclient/c\t-\t0\t1\t-\n"
        "0\trpc.send\t1\t-\tc\t4294967296\t0\t-\n"
        "0\tpacket.send\t1\t-\trpc.call\t1\t0\tcall print\n"
        "10000000\tpacket.arrive\t0\t-\trpc.call\t1\t1\t-\n"
        "10000000\trpc.exec.begin\t0\t-\tprint\t4294967296\t0\t-\n"
        "35000000\trpc.retransmit\t1\t-\tc\t4294967296\t1\t-\n"
        "35000000\tpacket.send\t1\t-\trpc.call\t2\t0\tcall print\n"
        "45000000\tpacket.arrive\t0\t-\trpc.call\t2\t1\t-\n"
        "45000000\trpc.dup\t0\t-\tprint\t4294967296\t0\t-\n"
        "70000000\trpc.retransmit\t1\t-\tc\t4294967296\t2\t-\n"
        "70000000\tpacket.send\t1\t-\trpc.call\t3\t0\tcall print\n"
        "80000000\tpacket.arrive\t0\t-\trpc.call\t3\t1\t-\n"
        "80000000\trpc.dup\t0\t-\tprint\t4294967296\t0\t-\n"
        "105000000\trpc.retransmit\t1\t-\tc\t4294967296\t3\t-\n"
        "105000000\tpacket.send\t1\t-\trpc.call\t4\t0\tcall print\n"
        "110000000\trpc.exec.end\t0\t-\tprint\t4294967296\t0\t-\n"
        "110000000\trpc.reply\t0\t-\tprint\t4294967296\t0\t-\n"
        "110000000\tpacket.send\t0\t-\trpc.reply\t5\t1\treply\n"
        "115000000\tpacket.arrive\t0\t-\trpc.call\t4\t1\t-\n"
        "115000000\trpc.dup\t0\t-\tprint\t4294967296\t1\t-\n"
        "115000000\trpc.reply\t0\t-\tprint\t4294967296\t0\t-\n"
        "115000000\tpacket.send\t0\t-\trpc.reply\t6\t1\treply\n"
        "120000000\tpacket.arrive\t1\t-\trpc.reply\t5\t0\t-\n"
        "120000000\trpc.status\t1\t-\tc\t4294967296\t0\tOK\n"
        "125000000\tpacket.arrive\t1\t-\trpc.reply\t6\t0\t-\n"
        "125000000\trpc.late\t1\t-\tprint\t4294967296\t0\t-\n");
}

static void equal_runs_have_equal_traces(void)
{
    const char *text = RPC("3 s", "20", "[failure f]\nkind = crash\nnodes = 0\nat = 200 ms\nrecover-after = 100 ms\n");
    g_autofree char *one = trace_of(text), *two = trace_of(text);
    g_assert_cmpstr(one, ==, two);
    g_assert_nonnull(strstr(one, "packet.lost"));
    g_assert_nonnull(strstr(one, "proc.lost"));
}

static guint fates(const RunResult *result, const char *fate)
{
    guint count = 0;
    for (guint i = 0; i < result->packets->len; i++)
        count += strcmp(g_array_index(result->packets, PacketRow, i).fate, fate) == 0;
    return count;
}

static void packets_are_recorded(void)
{
    g_autoptr(RunResult) result = run_recorded(RPC("120 ms", "1",
        "[failure f]\nkind = crash\nnodes = 0\nat = 75 ms\nrecover-after = 5 ms\n"), 0, NULL);
    g_assert_cmpuint(result->packets->len, ==, 4);              /* sent at 0, 35, 70 and 105 ms; the server does not restart */
    const PacketRow *first = &g_array_index(result->packets, PacketRow, 0);
    g_assert_cmpstr(first->model, ==, "rpc");
    g_assert_cmpstr(first->kind, ==, "call");
    g_assert_cmpstr(first->label, ==, "call print");
    g_assert_cmpuint(first->sender, ==, 1);
    g_assert_cmpuint(first->receiver, ==, 0);
    g_assert_cmpint(first->sent, ==, 0);
    g_assert_cmpint(first->ended, ==, 10000000);
    g_assert_cmpuint(fates(result, "arrived") + fates(result, "lost"), ==, 4);
}

static void packets_in_transit_at_the_end(void)
{
    g_autoptr(RunResult) result = run_recorded(RPC("75 ms", "1", ""), 0, NULL);
    g_assert_cmpuint(result->packets->len, ==, 3);
    g_assert_cmpuint(fates(result, "arrived"), ==, 2);
    g_assert_cmpuint(fates(result, "under-way"), ==, 1);
    g_assert_cmpint(g_array_index(result->packets, PacketRow, 2).ended, ==, -1);
}

static void conditions_for_recording(void)
{
    static const struct { const char *calls, *record; uint32_t replication; bool recorded; } rows[] = {
        { "1", "", 0, true }, { "1", "", 1, false }, { "1", "[record]\nsequence = no\n", 0, false },
        { "700", "", 0, true },                         /* five packets per call: more than 2,000 */
        { "700", "[record]\nsequence = yes\n", 0, true }, { "1", "[record]\nsequence = yes\n", 1, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf(RPC("100 s", "%s", "%s"), rows[i].calls, rows[i].record);
        g_autoptr(RunResult) result = run_recorded(text, rows[i].replication, NULL);
        g_test_message("%s calls, replication %u: %s", rows[i].calls, rows[i].replication, rows[i].record);
        g_assert_cmpint(result->packets->len > 0, ==, rows[i].recorded);
        g_assert_cmpint(result->steps->len > 0, ==, rows[i].recorded);
    }
}

/* Calls one after the other, five packets each; the server crashes at 50 s. */
static void a_long_run_keeps_the_time_around_its_failure(void)
{
    g_autoptr(RunResult) calm = run_recorded(RPC("400 s", "3000", ""), 0, NULL);
    g_assert_cmpuint(calm->packets->len, ==, 2000);
    g_assert_cmpint(g_array_index(calm->packets, PacketRow, 0).sent, ==, 0);
    g_autoptr(RunResult) result = run_recorded(RPC("400 s", "3000",
        "[failure f]\nkind = crash\nnodes = 0\nat = 50 s\nrecover-after = 5 s\n"), 0, NULL);
    const PacketRow *first = &g_array_index(result->packets, PacketRow, 0);
    const PacketRow *last = &g_array_index(result->packets, PacketRow, result->packets->len - 1);
    g_test_message("%u packets from %g s to %g s", result->packets->len, (double)first->sent / SIM_S, (double)last->sent / SIM_S);
    g_assert_cmpuint(result->packets->len, <=, 4000);
    g_assert_cmpint(first->sent, >, 0);
    g_assert_cmpint(first->sent, <, 50 * SIM_S);
    g_assert_cmpint(last->sent, >, 55 * SIM_S);
    for (guint i = 1; i < result->packets->len; i++) {              /* each row has the end of its own packet */
        const PacketRow *row = &g_array_index(result->packets, PacketRow, i);
        g_assert_cmpint(row->sent, >=, (row - 1)->sent);
        g_assert_cmpint(row->ended, >=, row->sent);                 /* the run lasts far beyond the last row */
        g_assert_cmpint(row->ended - row->sent, <=, 10 * SIM_MS);
    }
}

static RunResult *run_with_room(const Plan *plan, uint32_t packets)
{
    Recording recording = world_recording(plan->scenarios[0], 0, true);
    recording.sequence = packets;
    return world_run(plan->scenarios[0], 1, &recording, NULL);
}

/* The starts of the processes fill more than the older half of the table.  The rule is applied to all steps here. */
static void the_steps_of_many_processes_are_kept(void)
{
    enum { PACKETS = 8, ROWS = 8 * PACKETS };
    g_autoptr(Plan) plan = plan_text(RPC("3 s", "200",
                                         "[process idle]\ncount = 40\nnode = 1\n"
                                         "[failure f]\nkind = crash\nnodes = 0\nat = 2 s\n"));
    g_autoptr(RunResult) all = run_with_room(plan, 1 << 20), some = run_with_room(plan, PACKETS);
    g_autoptr(GPtrArray) kept = g_ptr_array_new();
    for (guint i = 0; i < all->steps->len; i++) {
        StepRow *row = &g_array_index(all->steps, StepRow, i);
        bool is_before = row->time <= 2 * SIM_S;
        for (guint old = is_before && kept->len >= ROWS ? kept->len / 2 : 0; old-- > 0;)
            if (!g_str_has_prefix(((StepRow *)kept->pdata[old])->event, "proc."))
                g_ptr_array_remove_index(kept, old);
        if (is_before || kept->len < 2 * ROWS)
            g_ptr_array_add(kept, row);
    }

    g_assert_cmpuint(kept->len, <, all->steps->len / 2);
    g_assert_cmpuint(some->steps->len, ==, kept->len);
    for (guint i = 0; i < kept->len; i++) {
        const StepRow *got = &g_array_index(some->steps, StepRow, i), *want = kept->pdata[i];
        g_assert_cmpint(got->time, ==, want->time);
        g_assert_cmpstr(got->event, ==, want->event);
    }
}

static void recording_does_not_change_the_run(void)
{
    g_autoptr(RunResult) recorded = run_recorded(RPC("3 s", "20", ""), 0, NULL);
    g_autoptr(RunResult) unrecorded = run_recorded(RPC("3 s", "20", "[record]\nsequence = no\n"), 0, NULL);
    g_assert_cmpuint(recorded->metrics->len, ==, unrecorded->metrics->len);
    for (guint i = 0; i < recorded->metrics->len; i++) {
        const MetricRow *a = &g_array_index(recorded->metrics, MetricRow, i), *b = &g_array_index(unrecorded->metrics, MetricRow, i);
        g_assert_cmpstr(a->name, ==, b->name);
        if (!isnan(a->value)) g_assert_cmpfloat(a->value, ==, b->value);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sequence/the_trace_of_a_call", the_trace_of_a_call);
    g_test_add_func("/sequence/equal_runs_have_equal_traces", equal_runs_have_equal_traces);
    g_test_add_func("/sequence/packets_are_recorded", packets_are_recorded);
    g_test_add_func("/sequence/packets_in_transit_at_the_end", packets_in_transit_at_the_end);
    g_test_add_func("/sequence/conditions_for_recording", conditions_for_recording);
    g_test_add_func("/sequence/a_long_run_keeps_the_time_around_its_failure", a_long_run_keeps_the_time_around_its_failure);
    g_test_add_func("/sequence/recording_does_not_change_the_run", recording_does_not_change_the_run);
    g_test_add_func("/sequence/the_steps_of_many_processes_are_kept", the_steps_of_many_processes_are_kept);
    return g_test_run();
}
