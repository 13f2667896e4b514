/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The lines that order the variants at one point, and the conditions above them, for invented results. */
#include "report/answer/answered.h"

#define LATENCY ASK("latency_mean_ms")
#define ALL REACHES(10, 20)
#define COST(bytes) "; bytes_per_byte: " #bytes "/1;"
#define FIVE_AHEAD MEAN(1) "row b" MEAN(2) "row c" MEAN(3) "row d" MEAN(4) "row e" MEAN(5)
#define STARRED(ms) MEAN(ms) "delivery_ratio: 0.5*5;"
#define FIVE_TIMES(list) list "|" list "|" list "|" list "|" list ";"

static void a_line_names_the_first_five_and_the_last(void)
{
    static const Described rows[] = {
        { LATENCY FIVE_AHEAD "row f" MEAN(6),
          "*: a has 1.00 ms; b 2.00 ms; c 3.00 ms; d 4.00 ms; e 5.00 ms; f 6.00 ms." },
        { LATENCY FIVE_AHEAD "row f" MEAN(6) "row g" MEAN(7), "*; e 5.00 ms; …; g 7.00 ms." },
        { LATENCY FIVE_AHEAD "row f" MEAN(6) "row g" MEAN(6), "*; e 5.00 ms; g and others 6.00 ms." },
        { LATENCY FIVE_AHEAD "row f" MEAN(5) "row g" MEAN(7), "*; e and others 5.00 ms; g 7.00 ms." },
        { LATENCY MEAN(1) "row b" MEAN(1) "row c" MEAN(2), "*: a and b have 1.00 ms; c 2.00 ms." },
        { LATENCY MEAN(1) "row b" MEAN(1), "*: both have 1.00 ms." },
        { LATENCY MEAN(1) "row Both" MEAN(1), "*: a and Both have 1.00 ms." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void neighbors_are_tested(void)
{
#define FOUR_AHEAD MEAN(1) "row b" MEAN(2) "row c" MEAN(3) "row d" MEAN(4)
#define CARELESS "; latency_mean_ms: 1 1 1 1 96;"
    static const Described rows[] = {
        { LATENCY ABOUT_20 "row b" ABOUT_22,
          "*: a has 20.0 ms; b 22.0 ms. Not proven: the order of a and b in Time. Use more *" },
        { LATENCY MEAN(10) "row b" MEAN(12), "*: a has 10.0 ms; b 12.0 ms." },
        { LATENCY "latency_mean_ms: 10*4; row b; latency_mean_ms: 12*4", "* b 12.0 ms. Not proven: the order in *" },
        { LATENCY ABOUT_20 "row b; latency_mean_ms: 21 12 33; row c; latency_mean_ms: 32 23 14",
          "* Not proven: the order of a and b in Time; the order of b and c in Time.*" },
        { LATENCY FOUR_AHEAD "row e" MEAN(19) "row f" CARELESS "row g" MEAN(20), "!*the order of*" },
        { LATENCY FOUR_AHEAD "row e" MEAN(20) "row f" CARELESS "row g" MEAN(21), "!*the order of*" },

        /* The differences 3, 4 and 6 give p = 0.04, which counts only without a third variant. */
        { LATENCY ABOUT_20 "row b; latency_mean_ms: 13 24 36", "!*the order of*" },
        { LATENCY ABOUT_20 "row b; latency_mean_ms: 13 24 36; row c; latency_mean_ms: 130 20 300",
          "* the order of a and b*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_value_without_a_rank_has_its_reason(void)
{
#define CARRIED "[protocol]; kind = flood; [variant a]; protocol.over = zmq; [variant b];"
#define CARRIED_COST ALL COST(1) "packet_bytes: 5;"
    static const Described rows[] = {
        { LATENCY STARRED(1) "row b" MEAN(2), "*: b has 2.00 ms. Not ranked (misses left out): a 1.00? ms.*" },
        { LATENCY STARRED(2) "row b" STARRED(1), "*: not ranked (misses left out): a has 2.00? ms; b 1.00? ms.*" },
        { LATENCY MEAN(1) OVERLOADED "row b" MEAN(2),
          "*: b has 2.00 ms. Not ranked (still growing): a at least 1.00 ms." },
        { LATENCY "messages: 1; row b" MEAN(2), "*: b has 2.00 ms. No value for a (not measured)." },
        { ASK("publications") "publications: 2*5; row b; publications: 1*5",
          "*: not ranked (no better direction): a has 2; b 1." },
        { ALL OVERLOADED "row b" REACHES(30, 40), "* Not ranked (still growing): a needs at least 10.0 ms. Tail *" },
        { ALL OVERLOADED "row b" REACHES(30, 40) OVERLOADED,
          "* Tail not ranked (still growing): a needs at least 20.0 ms for 99 %; b needs at least 40.0 ms.*" },
        { STOPS_AT(94, 10) COST(1) PENDING "row b" ALL COST(2), "* Cost b * Not ranked (deliveries pending): a 1.00*" },
        { STOPS_AT(95, 10) COST(1) PENDING "row b" ALL COST(2), "* Cost a sends 1.00*" },
        { STOPS_AT(94, 10) COST(1) "row b" ALL COST(2), "* Cost a sends 1.00*" },
        { CARRIED CARRIED_COST "row b" ALL COST(2),
          "* Cost b * Not ranked (headers and retransmissions left out): a *" },
        { CARRIED STOPS_AT(94, 10) COST(1) "packet_bytes: 5" PENDING "row b" ALL COST(2),
          "* Cost b * Not ranked (deliveries pending): a *" },
        { ASK("bytes_per_byte") CARRIED AT(a, 4) CARRIED_COST AT(a, 5) CARRIED_COST AT(b, 4) ALL COST(2) AT(b, 5)
              ALL COST(2),
          "* a stays at 1.00 (headers and retransmissions left out) b stays at 2.00*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void calls_that_fail_win_no_lead(void)
{
#define COMPLETES(share) "; work_planned: 1000*5; completed_ratio: " #share "/1000*5;"
#define REPEATS(count) "rpc_repeated_effects: " #count "*5;"
    static const Described rows[] = {
        { ASK("rpc_repeated_effects") COMPLETES(980) REPEATS(0) "row b" COMPLETES(1000) REPEATS(7),
          "* b has 7 *. Not ranked (completes less): a 0.*" },
        { ASK("rpc_repeated_effects") COMPLETES(995) REPEATS(0) "row b" COMPLETES(1000) REPEATS(7),
          "* a has 0 *; b 7.*" },
        { ASK("rpc_repeated_effects") COMPLETES(980) REPEATS(7) "row b" COMPLETES(1000) REPEATS(7),
          "!*completes less*" },
        { ASK("rpc_executions") COMPLETES(980) "rpc_executions: 980*5; row b" COMPLETES(1000) "rpc_executions: 1000*5",
          "*: not ranked (no better direction): *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_level_that_is_not_reached_gives_no_order(void)
{
#define RANDOM_ALL "; delivery_ratio: 10/10*5; histogram latency: " FIVE_TIMES("10e6*10")
    static const Described rows[] = {
        { ALL "row b" STOPS_AT(70, 10), "* Tail a reaches 99 % within 20.0 ms; b does not." },
        { ALL "row b" STOPS_AT(70, 10) PENDING, "* Tail a * b does not by the end." },
        { ALL "row b" STOPS_AT(30, 10) "row c" STOPS_AT(40, 10),
          "* Speed a reaches half of them within 10.0 ms; c and b do not. *" },
        { ALL "row b" STOPS_AT(30, 10) PENDING, "!*never*" },
        { "[network]; loss = 1 %" RANDOM_ALL "row b" STOPS_AT(70, 10), "* 99 % for a in Tail.*" },
        { "[network]; loss = 1 %" RANDOM_ALL "row b" RANDOM_ALL, "!*Reaching*" },
        { "delivery_ratio: 99/100; histogram latency: 10e6*99" EXACT "row b" STOPS_AT(70, 10), "!*Reaching*" },
        { "[network]; loss = 1 %" RANDOM_ALL FOUR(x, RANDOM_ALL) "row y" RANDOM_ALL "row z" STOPS_AT(70, 10),
          "* 99 % for a, x1, x2, x3 and x4 in Tail.*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

/* All five runs of a variant are equal, and nothing fails. */
static void a_lead_in_the_tail_needs_a_share_that_is_near_the_level(void)
{
#define RUNS(count, ms) "; delivery_ratio: " #count "/" #count "*5; histogram latency: " FIVE_TIMES(#ms "e6*" #count)
#define LOSSY "[network]; loss = 1 %"
#define HALF(ms) "; delivery_ratio: 1/2*5; histogram latency: " FIVE_TIMES(#ms "e6")
    static const Described rows[] = {
        /* Without a miss among n trials, the interval begins near 1 - 3.7 / n. */
        { LOSSY RUNS(4, 10) "row b" RUNS(4, 12),
          "* b within 12.0 ms. Tail * Not proven: the order of a and b after a rare outage in Tail.*" },
        { LOSSY RUNS(40, 10) "row b" RUNS(40, 12), "!*the order of*" },
        { LOSSY HALF(10) "row b" HALF(12), "!*the order of*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void the_cost_of_direct_copies_says_what_counts(void)
{
#define DIRECT(latency, kind) "[network]; latency = " latency "; [protocol]; kind = " #kind ALL COST(1)
#define OTHER "; row b" ALL COST(2)
    static const Described rows[] = {
        { DIRECT("link(delay)", unicast) OTHER, "* Cost * A message counts once, however many links it crosses." },
        { DIRECT("link(delay)", unicast) OTHER, "!*counts once*Cost*" },
        { DIRECT("1 ms", unicast) "stress_mean: 2" OTHER, "*counts once*" },
        { DIRECT("1 ms", unicast) "stress_mean: 0" OTHER, "!*counts once*" },
        { DIRECT("link(delay)", flood) OTHER, "!*counts once*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_condition_names_its_rows(void)
{
#define BEHIND "; completed_ratio: 1; completion_mean_ms: 5; completion_growing: 1;"
#define IN_TIME "; completed_ratio: 1; completion_mean_ms: 5;"
#define LINE(name) AT(name, 4) ALL AT(name, 5) ALL
#define ELEVEN LINE(b) LINE(c) LINE(d) LINE(e) LINE(f) LINE(g) LINE(h) LINE(i) LINE(j) LINE(k) LINE(l)
#define DEADLINES "[variant a]; scenario.deadline = 1 s; [variant b]; scenario.deadline = 2 s;"
    static const Described rows[] = {
        { AT(a, 4) ALL REMARK(REMARK_START) AT(a, 5) ALL REMARK(REMARK_START) AT(b, 4) ALL AT(b, 5)
              ALL REMARK(REMARK_START),
          "* Timing for a and b at nodes = 5, nodes crash *" },
        { AT(a, 4) ALL REMARK(REMARK_START) AT(a, 5) ALL, "* Timing for the rows at nodes = 4, *" },
        { ALL OVERLOADED "row b" ALL, "Overload for a, a link *. The answer, the best first: Delivery *" },
        { ALL REMARK(REMARK_UNCHECKED_EXCESS) "row b" ALL, "Overload for a, *" },
        { ALL OVERLOADED "row b" ALL GOAL(delivery_ratio, ge, 0.5), "*Overload for a, *" },
        { LINE(a) OVERLOADED ELEVEN, "!*Overload*" },
        { LINE(a) OVERLOADED ELEVEN LINE(m), "* Overload for a at nodes = 5, *" },
        { BEHIND "row b" IN_TIME, "Backlog for a, calls or messages take ever longer *" },
        { AT(a, 4) IN_TIME AT(a, 5) BEHIND, "*; falling behind at nodes = 5.*" },
        { AT(a, 4) IN_TIME AT(a, 5) BEHIND, "!*Backlog*" },
        { ALL REMARK(REMARK_START) "row b" ALL REMARK(REMARK_FORMING),
          "Timing for a, nodes crash *. Also, for b, the publications begin *" },
        { DEADLINES ALL "row b" ALL, "Deadline * of 1 s for a and 2 s for b. *" },
        { DEADLINES LINE(a) LINE(b), "* Deadline a delivery ratio counts only copies within its deadline. *" },
        { "[scenario]; deadline = 1 s" LINE(a) LINE(b), "* Deadline * of 1 s. With nodes = 5, *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void only_different_designs_are_unequal(void)
{
#define DIFFER(of_b) "[protocol]; kind = flood; [variant a]; [variant b]; " of_b ALL "row b" ALL
#define MORE_WORK_AT(nodes) \
    "[protocol]; kind = flood; [variant a]; [variant b]; protocol.kind = tree;" LINE(a) LINE( \
        b) "INSERT INTO metric(run, name, value) SELECT id, 'work_planned', 1 + (variant = 'a' AND point LIKE '%" #nodes \
           "%') FROM run"
    static const Described rows[] = {
        { DIFFER("protocol.kind = tree; network.upload = 1 Mbit/s; network.loss = 1 %"),
          "Unequal the variants differ in the network (loss and upload). *" },
        { DIFFER("network.loss = 1 %; record.deliveries = yes"), "!*Unequal*" },
        { DIFFER("network.loss = 1 %; protocol.over = connection"), "!*Unequal*" },
        { MORE_WORK_AT(4), "* Unequal the variants differ in the number of calls or messages. *" },
        { MORE_WORK_AT(5), "* Unequal the variants differ in the number of calls or messages. *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void the_period_of_a_failure_is_named(void)
{
#define CALM MEAN(10) "delivery_ratio: 1*5; delivery_ratio_worst: 1*5; hops_max: 1*5;"
#define HIT CALM "worst_window_s: 10*5; run_facts(publications_due_during) VALUES (5);"
    static const Described rows[] = {
        { HIT "row b" HIT, "* in the worst 10 s*" },
        { LATENCY HIT "row b" HIT, "* mean latency (whole stream): both *" },
        { LATENCY CALM "row b" CALM, "!*whole stream*" },
        { ASK("messages") HIT "messages: 1; row b" HIT "messages: 1", "!*whole stream*" },
        { LATENCY AT(a, 4) HIT AT(a, 5) HIT, "Mean latency (whole stream), by nodes *" },
        { LATENCY AT(a, 4) CALM AT(a, 5) CALM, "Mean latency, by nodes *" },
        { AT(a, 4) HIT AT(a, 5) HIT, "Delivered, by nodes *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

#define CASE(name) g_test_add_func("/ranked-lines/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_line_names_the_first_five_and_the_last);
    CASE(neighbors_are_tested);
    CASE(a_value_without_a_rank_has_its_reason);
    CASE(calls_that_fail_win_no_lead);
    CASE(a_level_that_is_not_reached_gives_no_order);
    CASE(a_lead_in_the_tail_needs_a_share_that_is_near_the_level);
    CASE(the_cost_of_direct_copies_says_what_counts);
    CASE(a_condition_names_its_rows);
    CASE(only_different_designs_are_unequal);
    CASE(the_period_of_a_failure_is_named);
    return g_test_run();
}
