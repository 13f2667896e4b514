/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rule for overload, on both sides of each threshold.  The load of node 1 is invented.  A quarter lasts 1 s. */
#include "world/features/note_topics.h"
#include "world/observe/load/overload.h"
#include "world/observe/staged.h"
#include "world/transport/access.h"
#include "world/transport/connection_state.h"

#define ALL(value) value, value, value, value
#define SLOWER .lag[3] = 200
#define CRASH(node, at) "[failure f];kind = crash;nodes = " #node ";at = " #at " s;"
#define OVER "protocol.over = connection;"

/* Amounts are in thousandths: of the 100 kB that a link carries in a quarter, of the deliveries, and of a second. */
typedef struct {
    const char *remark;
    int64_t upload[QUARTERS], download[QUARTERS];
    int64_t given[QUARTERS], sent[QUARTERS], held; /* by the connections */
    int64_t dropped;
    int64_t lag[QUARTERS]; /* beyond 1 s */
    uint64_t missed[QUARTERS], late;
    const char *keys, *text;
    bool is_excessive;
} Row;

static void invent_quarter(World *world, const Row *row, int quarter)
{
    const int64_t amounts[ENTRIES] = {
        [ASKED_UPLOAD] = row->upload[quarter],
        [ASKED_DOWNLOAD] = row->download[quarter],
        [ASKED_CONNECTIONS] = row->given[quarter],
        [LEFT_CONNECTIONS] = row->sent[quarter],
        [HELD_BY_CRASH] = row->held,
        [DROPPED_UPLOAD] = row->dropped,
    };
    for (AccountEntry entry = 0; entry < ENTRIES; entry++)
        account_add(&world->access->account, quarter * SIM_S, entry, 1, 100 * amounts[entry]);

    PublicationState *publication = &world->publications[quarter + 1];
    publication->slowest = SIM_S + row->lag[quarter] * SIM_MS;
    publication->expected = 1000;
    publication->delivered = 1000 - row->missed[quarter];
    publication->late.expected = MIN(row->late, row->missed[quarter]);
}

static World *world_of(const Row *row)
{
    World *world =
        staged_new("workload.w.publications = 5;network.upload = 800 kbit/s;network.download = 800 kbit/s", row->keys);
    for (int quarter = 0; quarter < QUARTERS; quarter++)
        invent_quarter(world, row, quarter);
    return world;
}

static void check(const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_test_message("row %td", row - rows);
        g_autoptr(World) world = world_of(row);
        overload_judge(world);

        bool is_overloaded = !g_strcmp0(row->remark, REMARK_OVERLOAD) || !g_strcmp0(row->remark, REMARK_OVERFLOW);
        g_assert_cmpint(overload_found(world), ==, is_overloaded || row->is_excessive);
        assert_only_remark(world->result, row->remark);
        if (row->text && world->result->remarks->len)
            g_assert_nonnull(strstr(g_array_index(world->result->remarks, RemarkRow, 0).text, row->text));
    }
}

static void a_link_is_saturated_from_98_percent(void)
{
    static const Row rows[] = {
        { REMARK_OVERLOAD, { 0, 0, 980, 980 }, SLOWER, .text = "uplink of node 1 is saturated." },
        { NULL, { 0, 0, 979, 980 }, SLOWER },
        { NULL, { 0, 0, 1000, 979 }, SLOWER },
        { NULL, .download = { ALL(900) }, SLOWER },
        { REMARK_OVERLOAD, .download = { ALL(900) }, SLOWER, .keys = OVER },
        { NULL, { ALL(900) }, { ALL(899) }, SLOWER, .keys = OVER },
        { REMARK_OVERFLOW, { ALL(1000) }, .dropped = 10, SLOWER, .text = "1 %" },
        { NULL, { ALL(1000) }, .dropped = 9 },
        { NULL, { ALL(1200) }, .keys = CRASH(1, 4) },
        { REMARK_OVERLOAD, { ALL(1020) }, { ALL(1020) }, .text = "816 kbit/s, but its uplink" },
        { REMARK_OVERLOAD, { ALL(1020) }, { ALL(1250) }, .text = "1 Mbit/s, but its downlink" },
        { REMARK_OVERFLOW, { ALL(1100) }, { ALL(1000) }, .dropped = 11, .missed = { ALL(600) } },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void an_overloaded_run_falls_behind(void)
{
    static const Row rows[] = {
        { NULL, { ALL(1000) }, .lag = { 0, 0, 500, 100 } },
        { REMARK_OVERLOAD, { ALL(1000) }, .lag = { 0, 0, 0, 101 } },
        { NULL, { ALL(1000) }, .lag = { 0, 10, 0, 101 } },
        { NULL, { ALL(1000) }, .missed[3] = 10 },
        { REMARK_OVERLOAD, { ALL(1000) }, .missed[3] = 11 },
        { REMARK_SATURATED, { ALL(1000) }, .missed[3] = 11, .late = 1 },
        { REMARK_SATURATED, { ALL(1000) }, .missed = { ALL(500) } },
        { REMARK_OVERLOAD, { ALL(1000) }, .missed = { ALL(501) } },
        { REMARK_SATURATED, { 0, 0, 1019, 1019 }, .missed = { ALL(501) }, .keys = CRASH(2, 1) },
        { REMARK_OVERLOAD, { 0, 0, 1020, 1020 }, .missed = { ALL(501) }, .keys = CRASH(2, 1) },
        { NULL, { ALL(500) }, .missed = { ALL(501) } },

        /* The backlog grows by 12.5 % at the end, and by 25 % on average. */
        { REMARK_OVERLOAD, .upload = { 1625, 1125, 1125, 1125 } },
        { NULL, .upload = { 1626, 1125, 1125, 1125 } },
        { REMARK_OVERLOAD, .upload = { ALL(1005) } },
        { NULL, .upload = { 1004, 1005, 1005, 1005 } },
        { NULL, .upload = { 1100, 1004, 1100, 1100 } },

        /* Without a failure, an excess in the second half alone is no overload. */
        { NULL, .upload = { 0, 0, 1020, 1020 } },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_peak_is_an_overload_above_150_percent(void)
{
    static const Row rows[] = {
        { NULL, .upload = { 0, 0, 0, 1004 } },
        { REMARK_PEAK_LOAD, { 0, 0, 0, 1005 }, .text = "at the end" },
        { NULL, .upload = { 4019 } },
        { REMARK_PEAK_LOAD, { 4020 }, .text = "on average" },
        { REMARK_PEAK_LOAD, { 6000 }, .text = "150 %" },
        { REMARK_LOAD_PASSED, { 6001 }, .lag[1] = 100, .missed[1] = 10 },
        { REMARK_PEAK_LOAD, { 6001 }, .lag[1] = 101, .is_excessive = true },
        { REMARK_PEAK_LOAD, { 6001 }, .missed[1] = 11, .is_excessive = true },
        { REMARK_PEAK_LOAD, { 6000, 0, 1005, 1005 }, .text = "on average", .is_excessive = true },
        { REMARK_SATURATED, { 6000, 0, 1000, 1000 }, .missed = { ALL(11) }, .is_excessive = true },
        { REMARK_OVERFLOW, { ALL(2000) }, .dropped = 1000 },
        { REMARK_OVERLOAD, .upload = { ALL(2000) } },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define SENDS(amount) .sent = { ALL(amount) }, SLOWER, .keys = OVER

/* The excess must also be more than one segment of 1,448 bytes. */
static void connections_are_full_above_105_percent(void)
{
    static const Row rows[] = {
        { REMARK_OVERLOAD, .given = { 0, 0, 421, 421 }, SENDS(400),
          .text = "337 kbit/s, but its connections carry 320" },
        { NULL, .given = { 0, 0, 420, 421 }, SENDS(400) },
        { NULL, .given = { 0, 0, 421, 420 }, SENDS(400) },
        { NULL, .given = { ALL(421) }, SENDS(400), .held = 1 },
        { NULL, .given = { ALL(421) }, SENDS(400), .dropped = 1 },
        { NULL, .given = { ALL(421) }, SENDS(0) },
        { NULL, .given = { ALL(114) }, SENDS(100) },
        { REMARK_OVERLOAD, .given = { ALL(115) }, SENDS(100) },
        { REMARK_OVERLOAD, .given = { ALL(1000) }, SENDS(100), .text = "uplink" },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* The backlog of two connections grows by 6,000 bytes.  A publication of 2,840 bytes has two headers of 80. */
static void failures_can_explain_the_backlog_of_connections(void)
{
    static const struct {
        const char *keys;
        DropReason drop;
        bool is_overloaded;
    } rows[] = {
        { OVER "workload.w.size = 2840 B;" CRASH(2, 1), DROP_LOSS, false },
        { OVER "workload.w.size = 2839 B;" CRASH(2, 1), DROP_LOSS, true },
        { OVER "workload.w.size = 2840 B;" CRASH(2, 0), DROP_LOSS, true },
        { OVER, DROP_PARTITION, false },
        { OVER, DROP_LINK_CUT, false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        Row row = { .given = { ALL(130) }, .sent = { ALL(100) }, SLOWER, .keys = rows[i].keys };
        g_autoptr(World) world = world_of(&row);
        world->counters.dropped[rows[i].drop] = 1;
        Host *host = &world->connections->hosts[1];
        uint32_t peers = host->count;
        host->count = 2;
        overload_judge(world);
        host->count = peers;

        g_assert_cmpint(overload_found(world), ==, rows[i].is_overloaded);
    }
}

/* The links carry twice a stream of 50 kB/s. */
static void advice_stays_only_with_ample_bandwidth(void)
{
#define PULL(size) "protocol.kind = mesh-pull;workload.w.size = " #size " B;"
#define OTHERS(upload) "[nodes ends];members = 0, 2;network.upload = " #upload " kbit/s"
    static const struct {
        Row load;
        bool stays;
    } rows[] = {
        { { .upload = { ALL(1000) }, .keys = PULL(50000) }, true },
        { { .upload = { ALL(1000) }, .keys = PULL(50000) OTHERS(799) }, false },
        { { .upload = { ALL(1000) }, .keys = PULL(50001) OTHERS(900) }, false },
        { { .upload = { ALL(1000) }, .dropped = 10, .keys = PULL(50001) }, false },
        { { .upload = { ALL(900) }, .keys = PULL(50001) }, true },
    };
    const RemarkRow advice[] = { { REMARK_NOTE "timeout", "" }, { REMARK_NOTE "period", "" }, { REMARK_HELD, "" } };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_test_message("row %zu", i);
        g_autoptr(World) world = world_of(&rows[i].load);
        g_array_append_vals(world->result->remarks, advice, G_N_ELEMENTS(advice));
        overload_judge(world);

        g_assert_cmpint(result_has_remark(world->result, advice[0].topic), ==, rows[i].stays);
        g_assert_true(result_has_remark(world->result, advice[1].topic));
    }
}

static void a_short_stream_is_not_judged(void)
{
    static const Row rows[] = {
        { NULL, .keys = "workload.w.interval = 500 ms" },
        { REMARK_UNCHECKED, .keys = "workload.w.interval = 499 ms;workload.w.start = 1 s", .text = "2 s" },
        { REMARK_UNCHECKED_EXCESS, { 2000 }, .keys = "workload.w.interval = 250 ms", .text = "1.6 Mbit/s" },
        { NULL, .keys = "workload.w.interval = 0 s" },
        { NULL, .keys = "scenario.warmup = 1 s" },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define CASE(name) g_test_add_func("/thresholds/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_link_is_saturated_from_98_percent);
    CASE(an_overloaded_run_falls_behind);
    CASE(a_peak_is_an_overload_above_150_percent);
    CASE(connections_are_full_above_105_percent);
    CASE(failures_can_explain_the_backlog_of_connections);
    CASE(advice_stays_only_with_ample_bandwidth);
    CASE(a_short_stream_is_not_judged);
    return g_test_run();
}
