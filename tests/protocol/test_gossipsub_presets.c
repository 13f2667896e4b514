/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rules in which the libraries of GossipSub differ; docs/details/gossipsub.md has their sources.  Each test builds
 * a network in which one rule decides the result, and runs all presets in it. */
#include "fail.h"
#include "run_text.h"

#define PUBLISH "[workload w]\nkind = publish\nstart = 10 s\n"
#define ONE PUBLISH "publications = 1\n"
#define UNTIL(time) "[scenario]\nsettle = 0 s\nduration = " time "\n[workload w]\nkind = publish\npublications = 1"
#define PAIR "kind = complete\nnodes = 2"
#define TRIANGLE "kind = complete\nnodes = 3"
#define NO_MESH "d = 0\nd-low = 0\nd-high = 0\nd-out = 0\nflood-publish = no\n"
#define TOPICS "[group g]\nmembers = all\ntopics = 64\ntopics-per-node = 64\n"

enum { GO, RUST, JS, ETHEREUM, PRESETS };
static const char *const presets[] = { "go", "rust", "js", "ethereum" };

typedef struct {
    const char *network, *overlay, *keys, *rest;
} Setting;

static RunResult *run(const Setting *setting, int preset)
{
    g_autofree char *text =
        g_strdup_printf("[network]\n%s\n[overlay]\n%s\n[protocol]\nkind = gossipsub\npreset = %s\n"
                        "%s\n%s\n",
                        setting->network, setting->overlay, presets[preset], setting->keys, setting->rest);
    return run_text(text, 0);
}

static void expect(const Setting *setting, const char *metric, const double values[PRESETS])
{
    for (int preset = 0; preset < PRESETS; preset++) {
        g_autoptr(RunResult) result = run(setting, preset);
        double value = metric_value(result, metric);
        if (value != values[preset])
            test_fail_printf("%s: %s is %g, not %g", presets[preset], metric, value, values[preset]);
    }
}

#define EXPECT(setting, metric, ...) expect(&(setting), metric, (const double[PRESETS]){ __VA_ARGS__ })

/* All three announcements arrive before the answer to the first request. */
static void rust_requests_once(void)
{
    const Setting far = { "latency = 1.2 s", PAIR, NO_MESH, ONE };
    EXPECT(far, "requests", 3, 1, 3, 3);
    const Setting short_wait = { "latency = 1.2 s", PAIR, NO_MESH "iwant-wait = 1.5 s", ONE };
    EXPECT(short_wait, "requests", 2, 2, 2, 1); /* Ethereum's third announcement comes after 1.4 s */
}

/* One heartbeat announces 64 topics.  They pass the limit of 10, and Go's queue of 32, only as one message. */
static void rust_announces_each_topic_alone(void)
{
    const Setting topics = { "latency = 10 ms\nupload = 1 Gbit/s", PAIR, NO_MESH "mcache-gossip = 1\nover = connection",
                             ONE "group = g\n" TOPICS };
    EXPECT(topics, "requests", 64, 10, 64, 64);
}

/* The answers have 125 kB, and fit into one message of Go. */
static void go_and_js_answer_in_one_message(void)
{
    const char *network = "latency = 1 ms\nupload = 1 Gbit/s";
    const char *burst = PUBLISH "publications = 500\ninterval = 0 s\nsize = 200 B";
    const Setting all = { network, PAIR, NO_MESH "over = connection", burst };
    EXPECT(all, "deliveries", 500, 500, 500, 500);
    EXPECT(all, "payload_messages", 1, 500, 1, 1);
    const Setting split = { network, PAIR, NO_MESH "over = connection\nreal-sizes = no\nmax-size = 10 kB", burst };
    EXPECT(split, "payload_messages", 10, 500, 10, 10);
}

/* Node 2 has a second copy from node 1 while it still validates the first, from node 0. */
static void go_forwards_to_those_that_sent_a_copy(void)
{
    const Setting late = { "latency = 10 ms\n[link 0-2]\nlatency = 65 ms", TRIANGLE, "validation = 50 ms",
                           ONE "size = 100 B" };
    EXPECT(late, "duplicates", 2, 1, 1, 2);
}

/* Both receivers have the IDONTWANT of the other before their validation ends. */
static void js_ignores_idontwant(void)
{
    const Setting large = { "latency = 10 ms", TRIANGLE, "validation = 50 ms", ONE "size = 20 kB" };
    EXPECT(large, "copies_saved", 2, 2, 0, 2);
    EXPECT(large, "duplicates", 0, 0, 2, 0);
}

/* The IDONTWANT is 2.99 s old when the validation ends.  Rust keeps it for 3 s, and Go until the third heartbeat. */
static void rust_remembers_idontwant_longer(void)
{
    const Setting slow = { "latency = 10 ms", TRIANGLE, "validation = 3 s", ONE "size = 20 kB" };
    EXPECT(slow, "copies_saved", 0, 2, 0, 0);
}

/* A node subscribes before it knows a neighbor, and so adds none before its first heartbeat. */
static void rust_begins_its_heartbeats_late(void)
{
    const Setting early = { "latency = 10 ms", PAIR, "graft-at-once = no", UNTIL("4 s") };
    EXPECT(early, "mesh_degree", 1, 0, 1, 1);
}

#define STAR "kind = star\nnodes = 41"
#define MESH "d = 1\nd-low = 1\nd-high = 2\nd-out = 0\ngraft-at-once = yes\nprune-backoff = 1 h\n"

/* 40 leaves graft the center, before any heartbeat.  The center has opened about half of the connections. */
static void rust_refuses_outbound_neighbors_too(void)
{
    const Setting star = { "latency = 10 ms", STAR, MESH "heartbeat-delay = 9 s", UNTIL("1 s") };
    for (int preset = 0; preset < PRESETS; preset++) {
        g_autoptr(RunResult) result = run(&star, preset);
        double links = round(metric_value(result, "mesh_degree") * 41 / 2);
        g_assert_true(preset == RUST ? links == 2 : links > 10);
    }
}

/* The center has exactly d-high neighbors in its mesh. */
static void only_js_keeps_a_mesh_of_d_high(void)
{
    const Setting star = { "latency = 10 ms", "kind = star\nnodes = 3", MESH, UNTIL("9 s") };
    EXPECT(star, "prunes", 1, 1, 0, 1);
}

/* With d-low = 0 the meshes stay empty. */
static void rust_and_js_publish_to_d(void)
{
    const Setting empty = { "latency = 10 ms", "kind = complete\nnodes = 10",
                            "d = 4\nd-low = 0\nd-out = 0\nflood-publish = no\nmcache-gossip = 0", ONE };
    EXPECT(empty, "deliveries", 0, 4, 4, 0);
}

/* 12 neighbors with one address are two too many, which costs each of them 5 · 2² points at the center. */
static void rust_and_js_weigh_addresses(void)
{
    const Setting star = { "latency = 10 ms", "kind = star\nnodes = 13",
                           "scores = yes\ntopic-weight = 0\nsame-address = 1..12", ONE };
    for (int preset = RUST; preset <= JS; preset++) {
        g_autoptr(RunResult) result = run(&star, preset);
        g_assert_cmpfloat_with_epsilon(metric_value(result, "score_mean"), -20.0 / 13, 1e-9);
    }
}

/* Both nodes publish once per heartbeat.  At one of them, the other's IWANT arrives before its IHAVE, and uses up the
 * limit. */
static void go_counts_other_control_messages(void)
{
    const Setting both = { "latency = 1 ms", PAIR, NO_MESH "heartbeat = 1 s\nmcache-gossip = 1\nihave-messages = 1",
                           PUBLISH "source = 0..1\npublications = 40\ninterval = 500 ms" };
    for (int preset = 0; preset < PRESETS; preset++) {
        g_autoptr(RunResult) result = run(&both, preset);
        g_assert_cmpint(metric_value(result, "deliveries") < 40, ==, preset == GO || preset == ETHEREUM);
    }
}

static void a_publication_above_the_limit_gets_a_note(void)
{
    static const struct {
        const char *size;
        bool noted[PRESETS];
    } rows[] = {
        { "60 kB", { 0 } },
        { "70 kB", { [RUST] = true } },
        { "2 MB", { true, true } },
        { "5 MB", { true, true, true } },
        { "11 MB", { true, true, true, true } },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        for (int preset = 0; preset < PRESETS; preset++) {
            g_autofree char *rest = g_strconcat(ONE "size = ", rows[i].size, NULL);
            g_autoptr(RunResult) result = run(&(Setting){ "latency = 10 ms", PAIR, "", rest }, preset);
            g_assert_cmpfloat(metric_value(result, "deliveries"), ==, 1);
            g_assert_cmpuint(result->remarks->len, ==, rows[i].noted[preset]);
        }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
#define ADD(name) g_test_add_func("/gossipsub/presets/" #name, name)
    ADD(rust_requests_once);
    ADD(rust_announces_each_topic_alone);
    ADD(go_and_js_answer_in_one_message);
    ADD(go_forwards_to_those_that_sent_a_copy);
    ADD(js_ignores_idontwant);
    ADD(rust_remembers_idontwant_longer);
    ADD(rust_begins_its_heartbeats_late);
    ADD(rust_refuses_outbound_neighbors_too);
    ADD(only_js_keeps_a_mesh_of_d_high);
    ADD(rust_and_js_publish_to_d);
    ADD(rust_and_js_weigh_addresses);
    ADD(go_counts_other_control_messages);
    ADD(a_publication_above_the_limit_gets_a_note);
    return g_test_run();
}
