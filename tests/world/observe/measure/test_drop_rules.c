/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The length of a drop and whether its loss lasts, for invented streams with one publication per second. */
#include "world/features/subscriptions.h"
#include "world/observe/measure/drop.h"
#include "world/observe/staged.h"

#define FULL "100 100 100"
#define LOSSY "network.loss = 1 %"
#define TREES "overlay.kind = multi-tree;overlay.nodes = 9;overlay.trees = 2;overlay.arity = 2;protocol.kind = tree"

typedef struct {
    const char *before, *later; /* the deliveries of each publication, of 100 */
    int drop_s;
    bool lasts;
    const char *keys;
    int repair;     /* the later publication at which the tail begins */
    int latency_ms; /* the failure is 1 s after the last publication before it */
    bool has_background;
    bool follows_joins; /* the protocol needs time for a join */
    bool misses_steady; /* no member that stays has a later publication, whatever the count says */
} Row;

static void follow(Node *self)
{
}

static void invent(World *world, const Row *row, char **deliveries, Phases *phases)
{
    for (guint i = 0; deliveries[i]; i++) {
        PublicationState *publication = &world->publications[i];
        publication->expected = 100;
        publication->delivered = g_ascii_strtoull(deliveries[i], NULL, 10);
        publication->slowest = row->latency_ms * SIM_MS;

        phases->of[i] = publication->public.published < phases->start ? PUBLISHED_BEFORE : PUBLISHED_AFTER;
        if (phases->of[i] == PUBLISHED_BEFORE) {
            world->seen.before.expected += 100;
            world->seen.before.delivered += publication->delivered;
        } else if (row->misses_steady) {
            static const uint64_t nobody[2] = { 0 };
            publication->receivers = nobody;
        }
    }

    for (NodeId v = 0; row->follows_joins && v < world->nodes; v++)
        world->followers[v].changed = follow;
    world->seen.due.in_any_phase = 1;
    world->seen.at_end.expected = 1;
}

static void check(const Row *rows, size_t count)
{
    for (const Row *row = rows; row < rows + count; row++) {
        g_test_message("%s | %s", row->before, row->later);
        g_autofree char *stream = g_strjoin(" ", row->before, row->later, NULL);
        g_auto(GStrv) deliveries = g_strsplit(stream, " ", -1);
        g_auto(GStrv) before = g_strsplit(row->before, " ", -1);
        g_autofree char *length = g_strdup_printf("workload.w.publications = %u", g_strv_length(deliveries));
        g_autoptr(World) world = staged_new(length, row->keys);

        g_autofree PublishedWhen *of = g_new0(PublishedWhen, world->publication_count);
        Phases phases = { .of = of, .has_background = row->has_background, .start = g_strv_length(before) * SIM_S };
        phases.last_change = phases.start + row->repair * SIM_S;
        invent(world, row, deliveries, &phases);
        drop_measure(world, &phases);

        g_assert_true(world->seen.delivery_drop.measured);
        g_assert_cmpint(world->seen.delivery_drop.longest, ==, row->drop_s * SIM_S);
        g_assert_cmpint(!world->seen.delivery_drop.ends, ==, row->lasts);
    }
}

static void a_drop_is_below_the_lower_quartile(void)
{
    static const Row rows[] = {
        { FULL, "99 99 100", .drop_s = 0 },
        { FULL, "98 98 100 98 100 100", .drop_s = 2 },
        { "1 1 1", "0 0 1", .drop_s = 2 },
        { "100 90 80", "89 88 88 100", .drop_s = 2 },
        { "100 50 100 100", "50 50 100", .drop_s = 0 },
        { "100 50 100 100", "50 50 50 100", .drop_s = 3 },
        { FULL, "50 100 50 100 100", 3, .keys = TREES },
        { FULL, "50 100 50 100 100", 1, .keys = TREES ";protocol.use = all" },

        /* A short baseline allows three deviations: 3 × √(10² / 6) = 12.2. */
        { "100 90", "78 77 90 90 90", .drop_s = 1 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void publications_in_flight_do_not_count(void)
{
    static const Row rows[] = {
        { "80", "80 80", 0, false, .latency_ms = 499 },
        { "80", "80 80", 1, true, .latency_ms = 500 },
        { "100 0", "80 80", 1, .lasts = true },
        { FULL, "100 50 50", 1, true, "scenario.drain = 100 ms", .latency_ms = 100 },
        { FULL, "100 50 50", 0, false, "scenario.drain = 99 ms", .latency_ms = 100 },
        { FULL, "50 50 100", 2, false, "scenario.drain = 99 ms", .latency_ms = 100 },

        /* With a background failure, the end can stand in for the baseline. */
        { "80", "50 79 79", 1, false, .latency_ms = 500, .has_background = true },
        { "80", "50 78 78", 2, true, .latency_ms = 500, .has_background = true },
        { "0", "0 0 0", 2, true, .has_background = true },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_loss_lasts_until_low_publications_cease(void)
{
    static const Row rows[] = {
        { FULL, "50", 0, .lasts = true },
        { FULL, "100 50", 0, .lasts = false },
        { FULL, "50 100 50 100", 1, .lasts = true },
        { FULL, "50 100 50 100 100", 1, .lasts = false },
        { FULL, "98 100 98 100", 1, .lasts = false },
        { FULL, "97 100 97 100", 1, .lasts = true },
        { FULL, "100 50 100 50", 1, true, .repair = 1 },
        { FULL, "100 50 100 50", 1, false, .repair = 2 },
        { FULL, "100 50 100", 1, true, .keys = TREES },
        { FULL, "100 100 50 100", 1, false, .keys = TREES },
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_lasting_loss_exceeds_the_noise(void)
{
    static const Row rows[] = {
        /* The mean is 95, and three errors are 3 × √(300 / 8) × √(1/4 + 1/2) = 15.9. */
        { "90 100 90 100", "100 80 80", 1, .lasts = false },
        { "90 100 90 100", "100 79 79", 1, .lasts = true },
        { "90 100 90 100", "80 100 80 80", 1, .lasts = false },

        /* The loss is 30.  Three errors are 44.7, but only if the baseline may have noise. */
        { FULL, "100 90 50", 1, .lasts = true },
        { FULL, "100 90 50", 1, false, .keys = LOSSY },
        { FULL, "100 100 90 50 90", 2, .lasts = true },
        { "100 100", "100 90 50", 1, .lasts = true },
        { "100 100", "100 100 90 50 90", 0, .lasts = false },

        /* Three publications without any delivery are no chance. */
        { "10 100 10 100", "100 0 0", 1, .lasts = false },
        { "10 100 10 100", "100 0 0 0", 2, .lasts = true },
        { "10 100 10 100", "0 0", 1, .lasts = true },

        /* All ranks are below the baseline in one of 35 orders, or of 70. */
        { "50 100 50 100", "48 48 48", 2, .lasts = false },
        { "50 100 50 100", "48 48 48 48", 3, .lasts = true },
        { "50 100 100 48", "48 48 48 48", 3, .lasts = false },
        { "50 100 50 100", "49 48 48 48", 2, .lasts = false },
    };
    check(rows, G_N_ELEMENTS(rows));
}

#define GROUP "overlay.nodes = 101;workload.w.group = g;[group g];members = 1..100;overlay = all;"

/* The only later publication is made at 3 s, and takes 100 ms. */
static void members_that_leave_explain_their_misses(void)
{
    static const Row rows[] = {
        { FULL, "0", 0, false, GROUP "join = 0 s;session = 3.1 s", .latency_ms = 100 },
        { FULL, "0", 0, true, GROUP "join = 0 s;session = 3.101 s", .latency_ms = 100 },
        { FULL, "0", 0, true, GROUP "join = 2.9 s", .latency_ms = 100 }, /* a flood needs no time for a join */
        { FULL, "0", 0, false, GROUP "join = 2.9 s", .latency_ms = 100, .follows_joins = true },
        { FULL, "0", 0, true, GROUP "join = 2.899 s", .latency_ms = 100, .follows_joins = true },
        { FULL, "0", 0, true, "workload.w.source = 1;" GROUP "join = 0 s;session = 3.1 s", .latency_ms = 100 },
        { FULL, "1", 0, false, "workload.w.source = 1;" GROUP "join = 0 s;session = 3.1 s", .latency_ms = 100 },
    };
    check(rows, G_N_ELEMENTS(rows));
}

/* Half of the publications before and after the failure at 4 s must have steady receivers. */
static void steady_receivers_can_show_a_hidden_loss(void)
{
    static const struct {
        const char *keys;
        bool lasts;
    } rows[] = {
        { GROUP "join = 2 s", true },
        { GROUP "join = 2.5 s", false },
        { GROUP "join = 0 s;session = 5.101 s", true },
        { GROUP "join = 0 s;session = 5.1 s", false },
        { GROUP "join = 2 s;[failure f];kind = crash;nodes = 1..100;at = 9 s", false },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        Row row = {
            FULL " 100", FULL " 100", 0, rows[i].lasts, rows[i].keys, .latency_ms = 100, .misses_steady = true
        };
        check(&row, 1);
    }
}

#define CASE(name) g_test_add_func("/drop-rules/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_drop_is_below_the_lower_quartile);
    CASE(publications_in_flight_do_not_count);
    CASE(a_loss_lasts_until_low_publications_cease);
    CASE(a_lasting_loss_exceeds_the_noise);
    CASE(members_that_leave_explain_their_misses);
    CASE(steady_receivers_can_show_a_hidden_loss);
    return g_test_run();
}
