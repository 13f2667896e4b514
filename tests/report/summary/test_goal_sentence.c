/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentence on goals, for invented results. */
#include "report/described.h"
#include "report/judge/goal_rows.h"
#include "report/summary/goal_sentence.h"
#include "world/features/note_topics.h"

#define GOAL(name, metric, op, value) ";[expect " #name "];metric = " #metric ";op = " #op ";value = " #value ";"
#define FAST GOAL(fast, latency_p99_ms, le, 100)
#define CHEAP GOAL(cheap, messages, lt, 1000)
#define ALL GOAL(all, delivery_ratio, ge, 1)
#define EXACT "; run_facts(deterministic) VALUES (1)"
#define PENDING "; remark(topic) VALUES ('" REMARK_END "')"

/* The half width of the intervals is 4.303 / √3 = 2.48. */
#define MET "latency_p99_ms: 96 97 98;"
#define JUST_MET "latency_p99_ms: 97 98 99;"
#define JUST_MISSED "latency_p99_ms: 101 102 103;"
#define MISSED "latency_p99_ms: 102 103 104;"
#define SESSION(mean) "; row a {\"failure.f.session\": \"exponential(" #mean " s)\"};"
#define ARITY(variant, arity) "; row " #variant " {\"overlay.arity\": " #arity "};"
#define UPLOAD(rate) "; row a {\"network.upload\": \"" rate "\"};"
#define BOTH(nodes, arity) "; row a {\"overlay.nodes\": " #nodes ", \"overlay.arity\": " #arity "};"

/* The plan only supplies the [expect] sections; the rows are those of the results. */
static void describe(Samples *samples, GString *out)
{
    g_autofree char *text =
        g_strconcat("[network];latency = 1 ms;[overlay];kind = chain;nodes = 4;[protocol];kind = flood;"
                    "[workload w];kind = publish;[sweep];network.loss = 0, 0.1;[variant a];"
                    "[variant b];",
                    strstr(samples->text, "[expect"), NULL);
    g_strdelimit(text, ";", '\n');

    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), "s.ini", NULL, &error);
    g_assert_no_error(error);

    g_autoptr(GArray) verdicts = expectation_judge(plan, samples);
    g_autofree char *sentence = samples->goal_rows ? goal_sentence(samples, verdicts) : g_strdup("none");
    g_string_append(out, sentence);
}

static void only_limits_on_the_better_side_are_goals(void)
{
    static const Described rows[] = {
        { MET FAST, "The goal is a latency p99 of at most 100 ms. The scenario meets it." },
        { "messages: 5 5" CHEAP, "The goal is less than 1,000 for \"messages*\". The scenario meets it." },
        { "delivery_ratio: 1/1" EXACT GOAL(e, delivery_ratio, gt, 99.995 %), "* more than 99.995 %. *meets it." },
        { "bytes_per_byte: 2/1 4/2" GOAL(e, bytes_per_byte, le, 3), "*(mean of the runs).*" },
        { MET GOAL(e, latency_p99_ms, ge, 5), "none" },
        { MET GOAL(e, latency_p99_ms, eq, 97), "none" },
        { MET GOAL(e, latency_p99_ms, within, 0..100), "none" },
        { "delivery_ratio: 1/2" GOAL(e, delivery_ratio, le, 1), "none" },
        { "publications: 5" GOAL(e, publications, le, 9), "none" },
        { MET FAST "of = a", "none" },
        { MET FAST "against = b", "none" },
        { MET FAST "where = network.loss=0", "none" },
        { MET FAST GOAL(e, latency_p99_ms, ge, 5), "none" },
        { MET META("planned", "4 0 0") FAST, "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void the_interval_proves_a_hit_or_a_miss(void)
{
    static const Described rows[] = {
        { JUST_MET FAST, "* meets it (not proven)." },
        { JUST_MISSED FAST, "* misses it (not proven)." },
        { MISSED FAST, "* misses it." },
        { "latency_p99_ms: 5" FAST, "* meets it (not proven)." },
        { "latency_p99_ms: 500" FAST, "* misses it (not proven)." },
        { "latency_p99_ms: 5" EXACT FAST, "* meets it." },
        { "latency_p99_ms: 500" EXACT FAST, "* misses it." },
        { "fifo_violations: 0 1" GOAL(e, fifo_violations, le, 0), "* misses it." },
        { "messages: 1 1" FAST, "* misses it for lack of a value." },
        { "outage_ms: 5*3; recovered_share: 1 0 1" GOAL(e, outage_ms, le, 9),
          "* misses it because the value is still growing." },
        { "outage_ms: 50*3; recovered_share: 1 0 1" GOAL(e, outage_ms, le, 9), "* misses it." },
        { "delivery_gap_max_ms: 5 5; delivery_gap_open: 0 1" GOAL(e, delivery_gap_max_ms, le, 9), "*(not proven)." },
        { "delivery_ratio: 10/100*30" GOAL(e, delivery_ratio, ge, 0.9), "* misses it." },
        { "delivery_ratio: 10/100*30" PENDING GOAL(e, delivery_ratio, ge, 0.9), "* misses it (not proven)." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

/* 0.05 ^ (1 / 10) = 1 - 1 / 3.9, and 0.05 ^ (1 / 100) = 1 - 1 / 33.9. */
static void random_runs_only_bound_the_rate_of_misses(void)
{
    static const Described rows[] = {
        { "delivery_ratio: 9/9*10" ALL,
          "* meets it. A miss that none of the 10 runs has shown could still occur once in 3 runs." },
        { "fifo_violations: 0*100" GOAL(e, fifo_violations, le, 0), "* of the 100 runs * once in 33 runs." },
        { "delivery_ratio: 9/9 9/9" ALL, "* meets it. A miss that none of the 2 runs * in most runs." },
        { "row a; delivery_ratio: 9/9*100; row b; delivery_ratio: 9/9*10; row c; delivery_ratio: 8/9*5" ALL,
          "* c misses it. A miss that none of the 10 runs *" },
        { "delivery_ratio: 9/9*10" EXACT ALL, "* meets it." },
        { "delivery_ratio: 9/9" ALL, "* meets it (not proven)." },
        { "delivery_ratio: 9/9 8/9" ALL, "* misses it." },
        { "delivery_ratio: 9/9*10" GOAL(e, delivery_ratio, ge, 0.1), "* meets it." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_latency_names_the_share_that_it_covers(void)
{
    static const Described rows[] = {
        { MET "delivery_ratio: 0.982*3" FAST, "* meets it only for the 98.2 % that arrive." },
        { MET "delivery_ratio: 0.99*3" FAST, "* meets it." },
        { MISSED "delivery_ratio: 0.5*3" FAST, "* misses it." },
        { MET "delivery_ratio: 0.982*3" FAST GOAL(e, delivery_ratio, ge, 0.5), "* meets them." },
        { AT(a, 4) MET "delivery_ratio: 0.9*3" AT(a, 5) JUST_MET "delivery_ratio: 0.8*3" FAST,
          "* meets it at 4 and 5 only for the 80.0 to 90.0 % that arrive (not proven at 5)." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void several_goals_get_one_verdict(void)
{
    static const Described rows[] = {
        { MET "messages: 5*3" FAST CHEAP,
          "The goals are a latency * and a value of less than *. The scenario meets them." },
        { JUST_MET "messages: 5*3" FAST CHEAP, "* meets them (not proven)." },
        { JUST_MET "messages: 5*3" CHEAP FAST, "* meets them (not proven)." },
        { JUST_MET "messages: 2000*3" FAST CHEAP, "* misses the goal on \"messages*\"." },
        { MISSED "messages: 2000*3" FAST CHEAP, "* misses the goal on latency p99." },
        { JUST_MISSED "messages: 2000*3" FAST CHEAP, "* misses the goal on \"messages*\"." },
        { MET FAST GOAL(e, latency_p99_ms, lt, 50), "* misses the goal of less than 50 ms on latency p99." },
        { JUST_MISSED "messages: 5*3" CHEAP FAST, "* misses the goal on latency p99 (not proven)." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_sweep_gets_ranges_or_counts(void)
{
    static const Described rows[] = {
        { AT(a, 4) MET AT(a, 5) MET AT(a, 6) JUST_MET AT(a, 7) JUST_MISSED AT(a, 8) MISSED FAST,
          "*. By nodes: the scenario meets it from 4 to 6 (not proven at 6), and misses it at 7 and 8 (not proven at 7)." },
        { AT(a, 9) MISSED AT(a, 4) MISSED AT(a, 5) MET AT(a, 7) MISSED AT(a, 6) MISSED AT(a, 8) MISSED FAST,
          "*: the scenario misses it at 4 and from 6 to 9, and meets it at 5." },
        { AT(a, 4) JUST_MET AT(a, 5) JUST_MET AT(a, 6) JUST_MISSED FAST,
          "* meets it at 4 and 5 (not proven at either), and misses it at 6 (not proven)." },
        { AT(a, 4) JUST_MET AT(a, 5) JUST_MET AT(a, 6) JUST_MET FAST, "* from 4 to 6 (not proven at any of them)." },
        { SESSION(30) MET SESSION(10) MISSED SESSION(90) MET SESSION(20) MET FAST,
          "*By mean session: the scenario misses it at 10 s, and meets it from 20 s to 90 s." },
        { UPLOAD("unlimited") MET UPLOAD("5 Mbit/s") MET UPLOAD("2 Mbit/s") MET FAST,
          "* meets it at 2 Mbit/s, 5 Mbit/s and unlimited." },
        { "row a;" MET "row b;" MISSED "row c;" MET FAST, "*. By variant: a and c meet it; b misses it." },
        { "[variant b]; overlay.kind = ring; [variant a]; overlay.kind = kary-tree; [sweep]; overlay.arity = 2, 3" ARITY(
              a, 2) MET ARITY(a, 3) MISSED ARITY(b, 2) MET ARITY(b, 3) MET FAST,
          "*: a meets it at 2, and misses it at 3; b meets it throughout." },
        { FOUR(x, MET) "row y;" MISSED "row z;" MISSED FAST, "*: x1, x2, x3 and x4 meet it; y and z miss it." },
        { FOUR(x, MISSED) "row w;" JUST_MISSED "row y;" MET "row z;" JUST_MET FAST,
          "*. 2 of 7 rows meet it (not proven for 1), and 5 miss it (not proven for 1)." },
        { BOTH(4, 2) MISSED BOTH(4, 3) MISSED BOTH(5, 2) MISSED BOTH(5, 3) MET FAST,
          "*. 1 of 4 rows meets it, and 3 miss it." },
        { BOTH(4, 2) MISSED BOTH(5, 3) MISSED FAST, "*. 2 of 2 rows miss it." },
        { BOTH(4, 2) MET BOTH(5, 2) MISSED FAST, "*. By nodes: the scenario meets it at 4, and misses it at 5." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

#define CASE(name) g_test_add_func("/goal-sentence/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(only_limits_on_the_better_side_are_goals);
    CASE(the_interval_proves_a_hit_or_a_miss);
    CASE(random_runs_only_bound_the_rate_of_misses);
    CASE(a_latency_names_the_share_that_it_covers);
    CASE(several_goals_get_one_verdict);
    CASE(a_sweep_gets_ranges_or_counts);
    return g_test_run();
}
