/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The subject of the answer, and which other columns it quotes at which point, for invented results. */
#include "report/answer/answered.h"
#include "report/answer/quote_private.h"

#define COST(bytes) "; bytes_per_byte: " #bytes "/1;"
#define HOPS(count) "; hops_max: " #count ";"
#define WORST(ms) "; latency_max_ms: " #ms ";"
#define ALL REACHES(10, 20)
#define LOSS(variant, nodes, loss) "; row " #variant " {\"overlay.nodes\": " #nodes ", \"network.loss\": " #loss "};"
#define FANOUT_AT(fanout, nodes) "; row a {\"protocol.fanout\": " #fanout ", \"overlay.nodes\": " #nodes "};"
#define SIZE_AND_FANOUT(nodes, fanout) "; row a {\"overlay.nodes\": " #nodes ", \"protocol.fanout\": " #fanout "};"
#define KIND(variant, kind) "; row " #variant " {\"overlay.kind\": \"" #kind "\"};"

static void the_subject_is_what_the_scenario_cares_about(void)
{
#define SENDERS "[rpc-client one]; calls = 10; [rpc-client two]; calls = 10"
#define COMPLETE(one, two) \
    "completed_ratio: 1; work_planned: 20; work_planned[one]: 10; work_planned[two]: 10; completed_ratio[one]: " #one \
    "; completed_ratio[two]: " #two
#define OF_200(count) "delivery_ratio: " #count "/200; histogram latency: 10e6*" #count
#define GROWING AT(a, 4) ALL HOPS(1) WORST(20) AT(a, 5) STOPS_AT(90, 30) HOPS(2) WORST(30)
    static const Described rows[] = {
        { GROWING, "Delivered, by nodes from 4 to 5: falls from 100.0 % to 90.0 %; *" },
        { PLOT(overlay.nodes, hops_max) GROWING, "*hops*, by nodes from 4 to 5: rises from 1 to 2*" },
        { PLOT(overlay.nodes, bars(hops_max)) GROWING, "*hops*, by nodes from 4 to 5: rises from 1 to 2*" },
        { PLOT(time, available) GROWING, "Delivered, *" },
        { ASK("latency_max_ms") PLOT(overlay.nodes, hops_max) GROWING, "!*hops*" },
        { PLOT(overlay.nodes, hops_max) GROWING GOAL(latency_max_ms, le, 25), "!*hops*" },
        { GROWING GOAL(hops_max, ge, 1), "Delivered, *" },
        { ASK("hops_max") GROWING GOAL(latency_max_ms, le, 25), "*hops*, by nodes from 4 to 5: rises from 1 to 2*" },
        { ASK("hops_max") GROWING GOAL(latency_max_ms, le, 25), "!*latency*" },
        { ASK("hops_max") GROWING GOAL(hops_max, le, 1), "*hops*, by nodes from 4 to 5: rises from 1 to 2*" },
        { ASK("hops_max") AT(a, 4) ALL HOPS(2) AT(a, 5) ALL HOPS(2) GOAL(hops_max, le, 1), "" },
        { ASK("hops_max") ALL HOPS(1) "row b" ALL HOPS(2) GOAL(hops_max, le, 1), "" },
        { ASK("hops_max, hops_max") GROWING, "!*by nodes*by nodes*" },
        { "[plot p]; x = cdf(load)" ALL "load_max: 1; row b" ALL "load_max: 2", "*first: Result * a has 1; b 2.*" },
        { "[plot p]; x = overlay.nodes; y = hops_max, hops_mean, latency_max_ms, latency_mean_ms, messages" GROWING
              MEAN(9) "hops_mean: 1; messages: 5",
          "!*essages*" },
        { AT(a, 4) ALL AT(a, 5) REACHES(30, 40),
          "Time to 99 %, by nodes from 4 to 5: rises from 20.0 ms to 40.0 ms.*" },
        { AT(a, 4) STOPS_AT(90, 10) AT(a, 5) STOPS_AT(90, 30), "Time to 50 %, *: rises from 10.0 ms to 30.0 ms.*" },
        { AT(a, 4) STOPS_AT(40, 10) AT(a, 5) STOPS_AT(40, 30), "Delivered, *: stays at 40.0 %." },
        { AT(a, 4) OF_200(197) AT(a, 5) OF_200(196), "Time to 50 %, *" },
        { AT(a, 4) OF_200(198) AT(a, 5) OF_200(197), "Delivered, *; at least 99 % at nodes = 4.*" },
        { ALL COST(1) "row b" REACHES(30, 40) COST(2), "The answer, the best first: Delivery * Speed * Tail * Cost *" },
        { AT(a, 4) ALL COST(1) AT(a, 5) ALL COST(1), "Time to 99 %, *" },
        { SENDERS AT(a, 4) COMPLETE(1, 1) AT(a, 5) COMPLETE(0.9, 0.8),
          "one*, by nodes * to 90.0 %* two*, by nodes * to 80.0 %*" },
        { "[plot p]; x = cdf(degree)" ALL "row b" ALL, "The answer, the best first: Delivery *" },
        { "[plot p]; x = cdf(latency)" ALL WORST(21) "row b" ALL WORST(22), "The answer, the best first: Delivery *" },
        { AT(a, 4) "messages: 1" EXACT AT(a, 5) "messages: 1" EXACT, "Delivered, *: without a value *" },
        { ASK("consumer_taken[reader]") AT(a, 4) "consumer_taken[reader]: 1" AT(a, 5) "consumer_taken[reader]: 2",
          "reader*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

/* By the sign test, four equal differences give p = 1/8.  The differences 4, -3 and 1 give t = 0.3. */
static void senders_are_ordered_only_by_a_test(void)
{
#define RIVALS(one, two) SENDERS ";" COMPLETE(one, two) "; row b;" COMPLETE(1, 1)
    static const Described rows[] = {
        { RIVALS(0.8 0.8 0.8 0.8 0.8, 0.9 0.9 0.9 0.9 0.9),
          "* Senders with a, \"two\" completes 90.0 %*; \"one\" 80.0 %*" },
        { RIVALS(0.8 0.8 0.8 0.8, 0.9 0.9 0.9 0.9), "!*Senders*" },
        { RIVALS(0.8, 0.9), "!*Senders*" },
        { SENDERS ";" COMPLETE(0.8, 0.9) EXACT "row b;" COMPLETE(1, 1), "* Senders with a, \"two\" *" },
        { RIVALS(0.5 0.9 0.7, 0.9 0.6 0.8), "!*Senders*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void a_line_must_say_something(void)
{
    static const Described rows[] = {
        { ALL COST(0) "row b" ALL COST(0), "!*Cost*" },
        { ALL COST(0) "row b" ALL COST(1), "*Cost a sends 0*" },
        { STOPS_AT(90, 10) "row b" STOPS_AT(80, 10), "!*Tail*" },
        { REACHES(10, 10) "row b" REACHES(20, 20), "* Speed * Tail *" },
        { PLOT(variant, latency_max_ms) ALL WORST(20) "row b" REACHES(30, 40) WORST(40), "!*Tail*" },
        { PLOT(variant, latency_max_ms) ALL WORST(20) "row b" REACHES(30, 40) WORST(50), "* Speed * Tail *" },
        { PLOT(variant, hops_max) ALL HOPS(20) "row b" REACHES(30, 40) HOPS(40), "* Tail *" },
        { PLOT(variant, hops_max) ALL HOPS(1) COST(1) "row b" ALL HOPS(2) COST(2), "* Cost *" },
        { PLOT(variant, hops_max) ALL HOPS(1) "row b" ALL HOPS(2), "!*Delivery*" },
        { PLOT(variant, hops_max) STOPS_AT(99, 10) HOPS(1) "row b" ALL HOPS(2), "* Delivery *" },
        { AT(a, 4) ALL AT(a, 5) REACHES(30, 40), "* Time to 50 %: rises from 10.0 ms to 30.0 ms." },
        { AT(a, 4) ALL AT(a, 5) STOPS_AT(90, 30), "* Time to 50 %: rises from 10.0 ms to 30.0 ms. *" },
        { ALL "interruption_ms: 20; row b" REACHES(30, 40) "interruption_ms: 40", "!*Interruption*" },
        { ALL "interruption_ms: 20; row b" REACHES(30, 40) "interruption_ms: 50", "* Interruption *" },
        { PLOT(variant, hops_max) ALL HOPS(1) "row b" REACHES(30, 40) HOPS(2),
          "* Speed a reaches half of the receivers within *" },
        { "latency_p99_ms: 1; messages_per_delivery: 3; row b; latency_p99_ms: 2; messages_per_delivery: 3",
          "!*Cost*" },
        { "events_total: 5; row b; events_total: 6", "!* 5*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void beside_a_chosen_subject_a_value_differs_by_a_third(void)
{
#define BESIDE(subject, one, other) one "; row b" other GOAL(subject, le, 99)
#define ALONG(one, other) PLOT(overlay.nodes, hops_max) AT(a, 4) one HOPS(1) AT(a, 5) other HOPS(2)
    static const Described rows[] = {
        { BESIDE(hops_max, ALL HOPS(100) COST(3), ALL HOPS(100) COST(4)), "" },
        { BESIDE(hops_max, ALL HOPS(100) COST(3), ALL HOPS(100) COST(4.1)), "Other results, the best first: Cost a *" },
        { BESIDE(hops_max, ALL HOPS(1), STOPS_AT(99, 10) HOPS(1)), "!*Delivery*" },
        { BESIDE(hops_max, ALL HOPS(1), STOPS_AT(98, 10) HOPS(1)), "* Delivery a * Tail a *" },
        { BESIDE(hops_max, ALL HOPS(1), REACHES(10, 40) HOPS(1)), "Other results, the best first: Tail a *" },
        { BESIDE(latency_max_ms, ALL WORST(21), REACHES(30, 40) WORST(41)), "" },
        { BESIDE(latency_max_ms, ALL WORST(21) COST(1), ALL WORST(41) COST(2)), "* Cheapest *" },
        { BESIDE(interruption_ms, ALL "interruption_ms: 5", REACHES(30, 40) "interruption_ms: 5"), "* Speed *" },
        { ALL
          "delivery_ratio_all: 1; row b" STOPS_AT(90, 10) "delivery_ratio_all: 0.8" GOAL(delivery_ratio_all, ge, 0.9),
          "!*Delivery*" },
        { ALL "row b" REACHES(30, 40) GOAL(delivery_ratio, ge, 0.9), "* Speed *" },
        { ASK("hops_max") ALL HOPS(1) WORST(5) "row b" ALL HOPS(1) WORST(5) GOAL(latency_max_ms, le, 9), "*hops*" },
        { ALONG(ALL COST(3), ALL COST(3.2)), "!*ytes*" },
        { ALONG(ALL COST(3), ALL COST(4.1)), "* Bytes per byte: rises from 3.00 to 4.10." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void describe_point(Samples *samples, GString *out)
{
    g_autoptr(Overview) overview = overview_of(samples);
    const GArray *rows = answer_select_point(overview).rows;
    g_autofree char *phrase = study_row_phrase(samples, group_row(rows, 0));
    g_string_append(out, phrase);
}

static void the_other_columns_stand_at_one_point(void)
{
#define THREE(row, first, second, third) row(a, 1) first COST(1) row(a, 2) second COST(2) row(a, 3) third COST(3)
#define UNSHARED(value) "latency_p99_ms: " #value "; messages_per_delivery: 1" #value
#define SENDS(count) STOPS_AT(90, 1) "messages: " #count
#define UP_TO_5 GOAL(hops_max, le, 5)
#define DAMAGE(loss, count) "; row a {\"network.loss\": " #loss ", \"failure.f.count\": " #count "};"
    static const Described rows[] = {
        { THREE(AT, ALL HOPS(1), ALL HOPS(2), ALL HOPS(9)) UP_TO_5, "nodes = 2" },
        { THREE(AT, ALL HOPS(9), ALL HOPS(2), ALL HOPS(1)) UP_TO_5, "nodes = 2" },
        { THREE(AT, ALL HOPS(1), ALL HOPS(9), ALL HOPS(9)) UP_TO_5, "nodes = 1" },
        { THREE(AT, ALL WORST(1), STOPS_AT(60, 1) WORST(2), ALL WORST(9)) GOAL(latency_max_ms, le, 5), "nodes = 1" },
        { GOSSIP THREE(FANOUT, ALL HOPS(2), ALL HOPS(1), ALL HOPS(3)) UP_TO_5, "fanout = 2" },
        { GOSSIP THREE(FANOUT, STOPS_AT(60, 1), ALL, ALL), "fanout = 2" },
        { GOSSIP THREE(FANOUT, STOPS_AT(60, 1) HOPS(1), STOPS_AT(70, 1) HOPS(1), STOPS_AT(50, 1) HOPS(1)) UP_TO_5,
          "fanout = 2" },
        { THREE(AT, ALL, STOPS_AT(50, 1), STOPS_AT(70, 1)), "nodes = 2" },
        { THREE(AT, STOPS_AT(70, 1), STOPS_AT(49, 1), ALL), "nodes = 1" },
        { THREE(AT, STOPS_AT(70, 1), STOPS_AT(70, 1), ALL), "nodes = 2" },
        { THREE(AT, STOPS_AT(30, 1), STOPS_AT(10, 1), STOPS_AT(20, 1)), "nodes = 3" },
        { THREE(AT, UNSHARED(2), UNSHARED(1), UNSHARED(3)), "nodes = 3" },
        { AT(a, 4) STOPS_AT(80, 1) AT(a, 5) STOPS_AT(60, 1) AT(b, 4) ALL AT(b, 5) STOPS_AT(40, 1), "nodes = 4" },
        { LOSS(a, 4, 0) ALL LOSS(a, 4, 0.1) STOPS_AT(60, 1) LOSS(a, 5, 0) STOPS_AT(70, 1) LOSS(a, 5, 0.1) ALL,
          "nodes = 4 and 10 % of the messages lost" },
        { GOSSIP FANOUT_AT(1, 4) STOPS_AT(50, 1) FANOUT_AT(1, 5) STOPS_AT(60, 1) FANOUT_AT(2, 4) STOPS_AT(70, 1)
              FANOUT_AT(2, 5) STOPS_AT(80, 1),
          "fanout = 2 and nodes = 4" },
        { ASK("bytes_per_byte, messages") GOSSIP THREE(FANOUT, SENDS(3), SENDS(2), SENDS(1)), "fanout = 1" },
        { FANOUT_AT(1, 4) ALL FANOUT_AT(1, 5) STOPS_AT(60, 1), "nodes = 5" },
        { GOSSIP FANOUT_AT(1, 4) STOPS_AT(60, 1) FANOUT_AT(2, 4) ALL FANOUT_AT(1, 5) STOPS_AT(70, 1) FANOUT_AT(2, 5)
              STOPS_AT(70, 1),
          "fanout = 2 and nodes = 4" },
        { DAMAGE(0, 0) ALL DAMAGE(0, 2) STOPS_AT(60, 1) DAMAGE(0.1, 0) ALL DAMAGE(0.1, 2) ALL,
          "no messages lost and * = 2" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_point);
}

static void series_with_different_points_get_a_sentence_each(void)
{
#define EARLY(name) FANOUT(name, 1) STOPS_AT(90, 10) FANOUT(name, 2) STOPS_AT(60, 20)
#define LATE(name) FANOUT(name, 1) STOPS_AT(60, 30) FANOUT(name, 2) STOPS_AT(90, 40)
#define LEVEL(name) FANOUT(name, 1) STOPS_AT(60, 50) FANOUT(name, 2) STOPS_AT(60, 60)
#define TEN_LATE LATE(c) LATE(d) LATE(e) LATE(f) LATE(g) LATE(h) LATE(i) LATE(j) LATE(k) LATE(l)
    static const Described rows[] = {
        { GOSSIP EARLY(a) LATE(b),
          "* Other results, by fanout: a at 1, time to 50 % is 10.0 ms b at 2, time to 50 % is 40.0 ms" },
        { GOSSIP LEVEL(a) EARLY(b), "* With fanout = 1, the best first: Speed b * 10.0 ms; a within 50.0 ms, *" },
        { GOSSIP EARLY(a) LATE(b) LEVEL(c), "* c at 1, time to 50 % is 50.0 ms" },
        { GOSSIP EARLY(a) LATE(b) TEN_LATE, "* l at 2, time to 50 % is 40.0 ms" },
        { GOSSIP EARLY(a) LATE(b) TEN_LATE LATE(m), "!*Other results*" },
        { GOSSIP SIZE_AND_FANOUT(4, 1) ALL SIZE_AND_FANOUT(4, 2) ALL SIZE_AND_FANOUT(5, 1) STOPS_AT(60, 10)
              SIZE_AND_FANOUT(5, 2) STOPS_AT(70, 20),
          "* Other results, by nodes: fanout = 1 at 5, time to 50 % is 10.0 ms fanout = 2 at 5, * 20.0 ms" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void swept_words_get_a_line_each(void)
{
#define WORDS(one, other) \
    KIND(a, ring) one KIND(a, star) \
    other KIND(b, ring) \
    other KIND(b, star) \
    other
    static const Described rows[] = {
        { ASK("latency_mean_ms") WORDS(MEAN(10), MEAN(12)),
          "Mean latency, the best first: overlay = ring a 10.0 ms; b 12.0 ms. overlay = star both 12.0 ms." },
        { ASK("latency_mean_ms") WORDS("latency_mean_ms: 10", "latency_mean_ms: 12"),
          "* Not proven: the order in \"*\". Use *" },
        { ASK("latency_mean_ms") KIND(a, ring) MEAN(10) KIND(a, star) MEAN(12),
          "Mean latency: overlay = ring 10.0 ms overlay = star 12.0 ms" },
        { ASK("latency_mean_ms, latency_max_ms, hops_max") "latency_mean_ms: 1" WORST(2)
              HOPS(1) "row b; latency_mean_ms: 3" WORST(4) HOPS(2),
          "* Not proven: the order in Time and Result. Use *" },
        { WORDS(ALL OVERLOADED, ALL OVERLOADED), "Time to 99 %, * both need at least 20.0 ms. overlay = star *" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_answer);
}

static void describe_key_metrics(Samples *samples, GString *out)
{
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    for (guint i = 0; i < chosen->len; i++)
        g_string_append_printf(out, "%s|", samples_metric(samples, g_array_index(chosen, guint, i)));
}

static void delivered_copies_are_a_key_metric_only_beside_duplicates(void)
{
    static const Described rows[] = {
        { "consumer_duplicates: 2; consumer_taken: 8; zmq_delivered: 10", "*|zmq_delivered|*" },
        { "consumer_taken: 8; zmq_delivered: 10; consumer_duplicates: 2", "*|zmq_delivered|*" },
        { "consumer_duplicates: 0; consumer_taken: 8; zmq_delivered: 10", "consumer_taken|" },
        { "consumer_taken: 8; zmq_delivered: 10", "consumer_taken|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_key_metrics);
}

#define CASE(name) g_test_add_func("/quotes/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(the_subject_is_what_the_scenario_cares_about);
    CASE(delivered_copies_are_a_key_metric_only_beside_duplicates);
    CASE(senders_are_ordered_only_by_a_test);
    CASE(a_line_must_say_something);
    CASE(beside_a_chosen_subject_a_value_differs_by_a_third);
    CASE(the_other_columns_stand_at_one_point);
    CASE(series_with_different_points_get_a_sentence_each);
    CASE(swept_words_get_a_line_each);
    return g_test_run();
}
