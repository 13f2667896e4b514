/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failures and seeds on overlays whose links are not known before the run, and the contact of HyParView. */
#include "run_text.h"

enum { NODES = 60 };

#define NETWORK "[network]\nlatency = uniform(10 ms, 50 ms)\n"
#define FLOOD "[protocol]\nkind = flood\n"

static G_GNUC_PRINTF(2, 3) RunResult *run(uint32_t replication, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    g_autofree char *text = g_strdup_vprintf(format, values);
    va_end(values);
    return run_text(text, replication);
}

/* Marks the nodes that a failure took down, and returns their number. */
static uint32_t victims_of(const RunResult *result, const char *failure, bool *victim)
{
    uint32_t count = 0;
    for (guint i = 0; i < result->events->len; i++) {
        const EventRow *row = &g_array_index(result->events, EventRow, i);
        if (strcmp(row->failure, failure) == 0 && strcmp(row->kind, "down") == 0)
            victim[row->node] = true, count++;
    }
    return count;
}

/* The second attack must see what the first one has left.  The oracle is a run that ends just before it. */
static void attack_takes_the_highest_degrees(gconstpointer overlay)
{
#define FIRST \
    "[overlay]\nnodes = 60\nkind = %s\n" NETWORK FLOOD "[failure first]\nkind = attack\ncount = 3\nat = 20 s\n"
    g_autoptr(RunResult) before =
        run(0, "[scenario]\nsettle = 0 s\nduration = 39999999999 ns\n" FIRST, (const char *)overlay);
    g_autoptr(RunResult) after =
        run(0,
            "[scenario]\nsettle = 0 s\nduration = 41 s\n[failure second]\nkind = attack\ncount = 6\n"
            "at = 40 s\n" FIRST,
            (const char *)overlay);
    bool down[NODES] = { false }, again[NODES] = { false }, victim[NODES] = { false };
    g_assert_cmpuint(victims_of(before, "first", down), ==, 3);
    g_assert_cmpuint(victims_of(after, "first", again), ==, 3);
    g_assert_cmpmem(down, sizeof down, again, sizeof again);
    g_assert_cmpuint(victims_of(after, "second", victim), ==, 6);
    uint32_t degree[NODES] = { 0 }, least_victim = NODES, most_other = 0, least_other = NODES;
    for (guint i = 0; i < before->links->len; i++) {
        const LinkRow *link = &g_array_index(before->links, LinkRow, i);
        if (!down[link->a] && !down[link->b])
            degree[link->a]++, degree[link->b]++;
    }
    for (NodeId v = 0; v < NODES; v++) {
        if (victim[v])
            least_victim = MIN(least_victim, degree[v]);
        else if (!down[v])
            most_other = MAX(most_other, degree[v]), least_other = MIN(least_other, degree[v]);
    }
    g_assert_cmpuint(least_victim, >=, most_other);
    g_assert_cmpuint(least_victim, >, least_other);
}

/* Everything is below the source. */
static void below_takes_descendants(void)
{
    g_autoptr(RunResult) result = run(0, "[overlay]\nnodes = 60\nkind = hyparview\n" NETWORK FLOOD "[workload w]\n"
                                         "kind = publish\nsource = 7\nstart = 20 s\n[failure r]\nkind = region\n"
                                         "below = 7\nat = 25 s\n");
    bool victim[NODES] = { false };
    g_assert_cmpuint(victims_of(result, "r", victim), ==, NODES);
}

#define STAR_OF_PAIRS \
    NETWORK "[overlay]\nkind = complete\nnodes = %u\n[protocol]\nkind = unicast\n" \
            "[workload w]\nkind = publish\ninterval = 100 ms\npublications = %u\n[failure f]\nkind = flap\n"

/* A pair is down for the share down / (up + down) of the time. */
static void flap_on_complete_has_the_stationary_share(void)
{
    g_autoptr(RunResult) result = run(0,
                                      STAR_OF_PAIRS "up = exponential(300 ms)\ndown = uniform(0 s, 200 ms)\n"
                                                    "fraction = 60 %%\n",
                                      2001, 20);
    g_assert_cmpfloat_with_epsilon(metric_value(result, "delivery_ratio"), 1 - 0.6 * 0.25, 0.015);
}

/* Between 2 s and 10 s, each pair has two whole cycles of 4 s.  The last failure may last up to 1 s longer. */
static void flap_keeps_its_periods(void)
{
    g_autoptr(RunResult) result = run(0, STAR_OF_PAIRS "up = 3 s\ndown = 1 s\nat = 2 s\nuntil = 10 s\n", NODES, 140);
    uint32_t inside[NODES] = { 0 }, outside = 0;
    for (guint i = 0; i < result->deliveries->len; i++) {
        const DeliveryRow *row = &g_array_index(result->deliveries, DeliveryRow, i);
        inside[row->node] += row->published >= 2 * SIM_S && row->published < 10 * SIM_S;
        outside += row->published < 2 * SIM_S || row->published > 11 * SIM_S;
    }
    for (NodeId v = 1; v < NODES; v++)
        g_assert_cmpuint(inside[v], ==, 60);
    g_assert_cmpuint(outside, ==, (NODES - 1) * (20 + 29));
}

static char *links_with_seed(const char *overlay, int seed, uint32_t replication)
{
    g_autoptr(RunResult) result = run(replication,
                                      "[scenario]\nsettle = 0 s\nduration = 15 s\n[network]\nlatency = 20 ms\n" FLOOD
                                      "[overlay]\nkind = %s\nnodes = 60\nseed = %d\njoin = uniform(0 s, 5 s)\n",
                                      overlay, seed);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < result->links->len; i++)
        g_string_append_printf(text, "%u-%u ", g_array_index(result->links, LinkRow, i).a,
                               g_array_index(result->links, LinkRow, i).b);
    return g_string_free(text, FALSE);
}

static void seed_fixes_the_overlay(gconstpointer overlay)
{
    g_autofree char *one = links_with_seed(overlay, 5, 0), *same = links_with_seed(overlay, 5, 1);
    g_autofree char *other = links_with_seed(overlay, 6, 0);
    g_assert_cmpstr(one, ==, same);
    g_assert_cmpstr(one, !=, other);
}

static void all_join_through_the_contact(void)
{
    g_autoptr(RunResult) result = run(0, "[scenario]\nsettle = 0 s\nties = by-number\nduration = 1 ms\n" NETWORK FLOOD
                                         "[overlay]\nkind = hyparview\n"
                                         "nodes = 60\ncontact = 9\n");
    g_assert_cmpuint(result->links->len, ==, NODES - 1);
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *link = &g_array_index(result->links, LinkRow, i);
        g_assert_true(link->a == 9 || link->b == 9);
    }
}

/* In a long partition, each half forgets the other. */
static double reached_after_split(const char *rejoin, uint32_t replication)
{
    g_autoptr(RunResult) result =
        run(replication,
            "[scenario]\nties = by-number\n" NETWORK "connection-timeout = 1 s\n" FLOOD
            "[overlay]\nkind = hyparview\nnodes = 60\njoin = uniform(0 s, 5 s)\npassive = 10\n"
            "contact = 0\nshuffle-period = 2 s\nkeep-alive = 2 s\nrejoin = %s\n[workload w]\nkind = publish\n"
            "start = 180 s\n[failure split]\nkind = partition\nat = 20 s\nuntil = 150 s\n",
            rejoin);
    return metric_value(result, "delivery_ratio");
}

static void rejoin_mends_a_split(void)
{
    for (uint32_t replication = 0; replication < 3; replication++) {
        g_assert_cmpfloat(reached_after_split("off", replication), <=, 29.0 / 59);
        g_assert_cmpfloat(reached_after_split("3 s", replication), ==, 1);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_data_func("/attack/nice", "nice", attack_takes_the_highest_degrees);
    g_test_add_data_func("/attack/scamp", "scamp\nc = 1", attack_takes_the_highest_degrees);
    g_test_add_func("/region/below_takes_descendants", below_takes_descendants);
    g_test_add_func("/flap/on_complete_has_the_stationary_share", flap_on_complete_has_the_stationary_share);
    g_test_add_func("/flap/keeps_its_periods", flap_keeps_its_periods);
    for (guint i = 0; overlays[i]; i++) {
        g_autofree char *path = g_strconcat("/seed/", overlays[i]->variant.name, NULL);
        if (overlays[i]->live)
            g_test_add_data_func(path, overlays[i]->variant.name, seed_fixes_the_overlay);
    }
    g_test_add_func("/hyparview/all_join_through_the_contact", all_join_through_the_contact);
    g_test_add_func("/hyparview/rejoin_mends_a_split", rejoin_mends_a_split);
    return g_test_run();
}
