/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of goals and the lines on a sweep, for invented results. */
#include "core/fault.h"
#include "report/answer/doubts.h"
#include "report/described.h"
#include "report/goal/goals.h"
#include "report/summary/goal_sentence.h"
#include "report/summary/goals.h"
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
#define HALF_SLOW "latency_p99_ms: 20; delivery_ratio: 100/100; histogram latency: 10e6*50 20e6*50; messages: 5;"
#define TWICE(results) AT(a, 4) results AT(a, 5) results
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
    g_autoptr(Plan) plan = plan_parse_with(faults_of_stored("s.ini"), text, strlen(text), "s.ini", NULL, &error);
    g_assert_no_error(error);

    g_autoptr(Goals) verdicts = goals_judge(plan, samples);
    if (!goals_are_shown(verdicts)) {
        g_string_append(out, "none");
        return;
    }

    g_autoptr(Document) document = document_new();
    goals_add_sentence(document, verdicts, false);
    doubts_state_of_goals(document, verdicts);
    g_autofree char *screen = document_terminal(document, SCREEN_WIDTH, false);
    g_autoptr(GRegex) blanks = g_regex_new("(\\s|─)+", 0, 0, NULL);
    g_autofree char *line = g_regex_replace_literal(blanks, screen, -1, 0, " ", 0, NULL);
    g_string_append(out, g_strdelimit(g_strstrip(line), "?", '%')); /* "?" is a wildcard of the patterns */
}

static void a_table_needs_a_limit_or_range_for_all_variants(void)
{
    static const Described rows[] = {
        { MET FAST, "Goals fast latency* at most 100 ms fast (ms) 97.0 met" },
        { "messages: 5 5" CHEAP, "* messages* less than 1,000 cheap 5 met" },
        { "delivery_ratio: 1/1" EXACT GOAL(e, delivery_ratio, gt, 99.995 %), "* more than 99.995 % e (%) 100.0 met" },
        { "bytes_per_byte: 2/1 4/2" GOAL(e, bytes_per_byte, le, 3), "*(mean of the runs) at most 3 *" },
        { MET GOAL(e, latency_p99_ms, ge, 5), "none" },
        { MET GOAL(e, latency_p99_ms, eq, 97), "none" },
        { MET GOAL(e, latency_p99_ms, within, 0..100), "* from 0 ms to 100 ms * 97.0 met" },
        { MET GOAL(e, latency_p99_ms, within, 50..100), "* 97.0 met" },
        { MET GOAL(e, latency_p99_ms, within, 50..100) GOAL(f, latency_p99_ms, eq, 97), "none" },
        { "delivery_ratio: 1/2" GOAL(e, delivery_ratio, le, 1), "none" },
        { "publications: 5" GOAL(e, publications, le, 9), "none" },
        { MET FAST "of = a", "none" },
        { MET FAST "against = b", "none" },
        { AT(a, 4) MET AT(a, 5) MET FAST "where = network.loss=0", "none" },
        { MET FAST GOAL(e, latency_p99_ms, ge, 5), "* at least 5 ms * 97.0 met 97.0 met met" },
        { MET META("planned", "4 0 0") FAST, "none" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void the_interval_proves_a_hit_or_a_miss(void)
{
    static const Described rows[] = {
        { JUST_MET FAST, "* 98.0 not proven *" },
        { JUST_MISSED FAST, "* 102 missed% *" },
        { MISSED FAST, "* 103 missed" },
        { "latency_p99_ms: 5" FAST, "* not proven *" },
        { "latency_p99_ms: 500" FAST, "* missed% *" },
        { "latency_p99_ms: 5" EXACT FAST, "* 5.00 met" },
        { "latency_p99_ms: 500" EXACT FAST, "* 500 missed" },
        { "fifo_violations: 0 1" GOAL(e, fifo_violations, le, 0), "* 0.500 missed" },
        { "messages: 1 1" FAST, "* no value: missed" },
        { "outage_ms: 5*3; recovered_share: 1 0 1" GOAL(e, outage_ms, le, 9),
          "* missed *is missed: 1 of 3 runs never recover." },
        { "outage_ms: 50*3; recovered_share: 1 0 1" GOAL(e, outage_ms, le, 9), "* >50.0 missed > *" },
        { "delivery_gap_max_ms: 5 5; delivery_gap_open: 0 1" GOAL(e, delivery_gap_max_ms, le, 9), "* not proven *" },
        { "delivery_ratio: 10/100*30" GOAL(e, delivery_ratio, ge, 0.9), "* 10.0 missed" },
        { "delivery_ratio: 10/100*30" PENDING GOAL(e, delivery_ratio, ge, 0.9), "* missed% *" },
        { "outage_ms: 9.001*3; recovered_share: 1 0 1" GOAL(e, outage_ms, le, 9), "* >9.001 missed > *" },
        { MET "overloaded_nodes: 1*3" FAST, "* 97.0! met ! Overloaded*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

/* 0.05 ^ (1 / 5) = 1 - 1 / 2.2, 0.05 ^ (1 / 10) = 1 - 1 / 3.9, and 0.05 ^ (1 / 100) = 1 - 1 / 33.9. */
static void random_runs_only_bound_the_rate_of_misses(void)
{
    static const Described rows[] = {
        { "delivery_ratio: 9/9*10" ALL,
          "* 100.0 met A miss that none of the 10 runs has shown could still occur once in 3 runs." },
        { "fifo_violations: 0*100" GOAL(e, fifo_violations, le, 0), "* of the 100 runs * once in 33 runs." },
        { "delivery_ratio: 9/9 9/9" ALL, "* 100.0 met A miss that none of the 2 runs * in most runs." },
        { "row a; delivery_ratio: 9/9*100; row b; delivery_ratio: 9/9*10; row c; delivery_ratio: 8/9*5" ALL,
          "* c 88.9 missed A miss that none of the 10 runs *" },
        { "delivery_ratio: 9/9*10" EXACT ALL, "* 100.0 met" },
        { "delivery_ratio: 9/9" ALL, "* not proven *" },
        { "delivery_ratio: 9/9 8/9" ALL, "* 94.4 missed" },
        { "delivery_ratio: 9/9*10" GOAL(e, delivery_ratio, ge, 0.1), "* 100.0 met" },
        { "delivery_ratio: 9/9*5" ALL, "* of the 5 runs * once in 2 runs." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_latency_names_the_share_that_it_covers(void)
{
    static const Described rows[] = {
        { MET "delivery_ratio: 0.982*3" FAST, "* 98.2 % arrive missed" },
        { MET "delivery_ratio: 0.99*3" FAST, "* 97.0 met" },
        { MISSED "delivery_ratio: 0.5*3" FAST, "* 103* missed *" },
        { MET "delivery_ratio: 0.982*3" FAST GOAL(e, delivery_ratio, ge, 0.5), "* 97.0* met 98.2 met met *" },
        { AT(a, 4) MET "delivery_ratio: 0.9*3" AT(a, 5) JUST_MET "delivery_ratio: 0.8*3" FAST,
          "*: not met (at best 90 % arrive at nodes = 4)." },
        { AT(a, 4) "messages: 5*3; latency_mean_ms: 200*3; delivery_ratio: 1*3" AT(
              a, 5) "messages: 5*3; latency_mean_ms: 50*3; delivery_ratio: 0.5*3" GOAL(e, latency_mean_ms, le, 100)
              CHEAP,
          "*: not met at nodes = 4 (mean latency 200 ms); not met at 5 (50 % arrive)." },
        { "completion_mean_ms: 5*3; completed_ratio: 0.5*3" GOAL(e, completion_mean_ms, le, 9), "* 50 % count missed" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void several_goals_get_one_verdict(void)
{
    static const Described rows[] = {
        { TWICE(MET "messages: 5*3") FAST CHEAP, "The goals are a latency * and a value of less than *: met throughout "
                                                 "(latency p99 97.0 ms, \"messages*\" 5)." },
        { TWICE(JUST_MET "messages: 5*3") FAST CHEAP, "*: met throughout (*). Not proven: the verdict*" },
        { TWICE(JUST_MET "messages: 5*3") CHEAP FAST, "*: met throughout (*). Not proven: the verdict*" },
        { TWICE(JUST_MET "messages: 2000*3") FAST CHEAP, "*: not met (\"messages*\" 2,000)." },
        { TWICE(MISSED "messages: 2000*3") FAST CHEAP, "*: not met (latency p99 103 ms)." },
        { TWICE(JUST_MISSED "messages: 2000*3") FAST CHEAP, "*: not met (\"messages*\" 2,000)." },
        { TWICE(MET) FAST GOAL(e, latency_p99_ms, lt, 50), "* of less than 50 ms*: not met (latency p99 97.0 ms)." },
        { TWICE(JUST_MISSED "messages: 5*3") CHEAP FAST, "*: not met (latency p99 102 ms). Not proven: the verdict*" },
        { TWICE(HALF_SLOW) FAST CHEAP, "*: met throughout (latency p99 20.0 ms, *" },
        { TWICE(HALF_SLOW) GOAL(e, latency_p99_ms, le, 15) CHEAP, "*: not met (50 % arrive within 15 ms).*" },
        { MET "messages: 5*3" FAST CHEAP, "* 97.0 met 5 met met" },
        { JUST_MET "messages: 5*3" FAST CHEAP, "* 98.0 not proven 5 met not proven *" },
        { JUST_MET "messages: 2000*3" FAST CHEAP, "* 98.0 not proven 2,000 missed missed *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void each_series_gets_its_borders(void)
{
    static const Described rows[] = {
        { AT(a, 4) MET AT(a, 5) MET AT(a, 6) JUST_MET AT(a, 7) JUST_MISSED AT(a, 8) MISSED FAST,
          "*. By nodes from 4 to 8: met up to nodes = 6 (98.0 ms); not met from 7 on (102 ms). "
          "Not proven: the verdict at 6 and 7." },
        { AT(a, 9) MISSED AT(a, 4) MISSED AT(a, 5) MET AT(a, 7) MISSED AT(a, 6) MISSED AT(a, 8) MISSED FAST,
          "*: not met at nodes = 4 (103 ms); met at 5 (97.0 ms); not met from 6 on (103 ms)." },
        { AT(a, 4) MISSED AT(a, 5) MET AT(a, 6) JUST_MET AT(a, 7) MET AT(a, 8) MISSED FAST,
          "*; met from 5 to 7 (at worst 98.0 ms at 6); not met at 8 (103 ms). Not proven: the verdict at 6." },
        { AT(a, 4) MISSED AT(a, 5) JUST_MISSED AT(a, 6) MISSED FAST,
          "*: not met (at best 102 ms at nodes = 5). Not proven: the verdict at 5.*" },
        { AT(a, 4) JUST_MET AT(a, 5) JUST_MET AT(a, 6) JUST_MET FAST,
          "*: met throughout (98.0 ms). Not proven: the verdict throughout.*" },
        { SESSION(30) MET SESSION(10) MISSED SESSION(90) MET SESSION(20) MET FAST,
          "*By mean session from 10 s to 90 s: not met at 10 s (103 ms); met from 20 s on (97.0 ms)." },
        { SESSION(90) MET SESSION(30) MET SESSION(20) MISSED SESSION(10) MISSED FAST,
          "*By mean session from 90 s to 10 s: met down to 30 s (97.0 ms); not met from 20 s down (103 ms)." },
        { UPLOAD("unlimited") MET UPLOAD("5 Mbit/s") MET UPLOAD("2 Mbit/s") MISSED FAST,
          "*: upload* = 2 Mbit/s* not met (103 ms) upload* = 5 Mbit/s* met (97.0 ms) upload* = unlimited* met (97.0 ms)" },
        { "row a;" MET "row b;" MISSED "row c;" MET FAST, "* a 97.0 met c 97.0 met b 103 missed" },
        { "[variant b]; overlay.kind = ring; [variant a]; overlay.kind = kary-tree; [sweep]; overlay.arity = 2, 3" ARITY(
              a, 2) MET ARITY(a, 3) MISSED ARITY(b, 2) MET ARITY(b, 3) MET FAST,
          "*: a met at children = 2 (97.0 ms); not met at 3 (103 ms) b met throughout (97.0 ms)" },
        { FOUR(x, MISSED) "row w;" JUST_MISSED "row y;" MET "row z;" JUST_MET FAST,
          "* y 97.0 met z 98.0 not proven x1 103 missed * x4 103 missed w 102 missed% *" },
        { BOTH(4, 2) MISSED BOTH(4, 3) MISSED BOTH(5, 2) MISSED BOTH(5, 3) MET FAST,
          "*: children = 2 not met (103 ms) children = 3 not met at nodes = 4 (103 ms); met at 5 (97.0 ms)" },
        { BOTH(4, 2) MISSED BOTH(5, 3) MET FAST,
          "*: nodes = 4 and children = 2* not met (103 ms) nodes = 5 and children = 3* met (97.0 ms)" },
        { BOTH(4, 2) MET BOTH(5, 2) MISSED FAST,
          "*. By nodes from 4 to 5: met at nodes = 4 (97.0 ms); not met at 5 (103 ms)." },
        { AT(a, 4) MET AT(a, 5) JUST_MISSED AT(b, 4) MET AT(b, 5) MET FAST,
          "* 100 ms. By nodes from 4 to 5: a met at nodes = 4 (97.0 ms); not met at 5 (102 ms) b met * Not proven: the verdict on a at 5*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

#define CASE(name) g_test_add_func("/goal-sentence/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_table_needs_a_limit_or_range_for_all_variants);
    CASE(the_interval_proves_a_hit_or_a_miss);
    CASE(random_runs_only_bound_the_rate_of_misses);
    CASE(a_latency_names_the_share_that_it_covers);
    CASE(several_goals_get_one_verdict);
    CASE(each_series_gets_its_borders);
    return g_test_run();
}
