/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The line of each series of a sweep, and the sentence on the lead, for invented results. */
#include "report/answer/answered.h"
#include "report/answer/quote_private.h"

#define LATENCY ASK("latency_mean_ms")
#define NONE "; latency_mean_ms: -; messages: 1;"
#define STARRED(ms) MEAN(ms) "delivery_ratio: 0.5*5;"
#define SHARE(value) "; delivery_ratio: " #value EXACT

#define NODES(first, second, third) AT(a, 4) first AT(a, 5) second AT(a, 6) third
#define FANOUTS(first, second, third) GOSSIP FANOUT(a, 1) first FANOUT(a, 2) second FANOUT(a, 3) third

static void describe(Samples *samples, GString *out)
{
    g_autoptr(Overview) overview = overview_of(samples);
    g_autoptr(Document) document = document_new();
    Doubts *doubts = doubts_new(overview->study, overview->goals);
    course_add(document, overview, overview->subjects->pdata[0], doubts);
    doubts_conclude(doubts, document, false);
    describe_document(document, out);
}

static void a_direction_needs_evidence(void)
{
    static const Described rows[] = {
        { LATENCY NODES(MEAN(10), MEAN(40), MEAN(30)), "*, by nodes from 4 to 6: rises from 10.0 ms to 30.0 ms." },
        { LATENCY NODES(MEAN(30), MEAN(20), MEAN(10)), "*: falls from 30.0 ms to 10.0 ms." },
        { LATENCY NODES(MEAN(10), MEAN(10), MEAN(10)), "*: stays at 10.0 ms." },
        { LATENCY NODES(MEAN(10), MEAN(10), MEAN(20)), "*: rises from 10.0 ms to 20.0 ms." },
        { LATENCY NODES(MEAN(10), MEAN(20), MEAN(10)), "*: goes from 10.0 ms to 10.0 ms." },
        { LATENCY NODES(ABOUT_20, MEAN(90), "latency_mean_ms: 30 20 10"), "*: goes from 20.0 ms to 20.0 ms." },
        { LATENCY NODES(ABOUT_20, MEAN(90), ABOUT_22), "*: goes from 20.0 ms to 22.0 ms. Not proven: the change in *" },
        { LATENCY NODES(MEAN(10), MEAN(20), STARRED(30)), "*: rises from 10.0 ms to 30.0? ms." },
        { LATENCY NODES(STARRED(30), MEAN(20), MEAN(10)), "*: falls from 30.0? ms to 10.0 ms." },
        { LATENCY NODES(STARRED(10), MEAN(20), MEAN(30)), "*: goes from 10.0? ms to 30.0 ms." },
        { LATENCY NODES(MEAN(30), MEAN(20), STARRED(10)), "*: goes from 30.0 ms to 10.0? ms." },
        { LATENCY NODES(MEAN(10) OVERLOADED, MEAN(20), MEAN(30)),
          "*: goes from >10.0 ms to 30.0 ms; overloaded at nodes = 4." },
        { LATENCY NODES(MEAN(10), MEAN(20) OVERLOADED, MEAN(30) OVERLOADED),
          "*: rises from 10.0 ms to >30.0 ms; overloaded from nodes = 5 on." },
        { LATENCY NODES(MEAN(10), MEAN(20), MEAN(30) OVERLOADED) GOAL(latency_mean_ms, le, 15), "!*overloaded*" },
        { NODES("delivery_ratio: 1*5", "delivery_ratio: 1*5", "delivery_ratio: 0.5*5" PENDING),
          "*: goes from 100.0 % to >50.0 %; at least 99 % up to nodes = 5." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_gap_has_its_reason_and_its_place(void)
{
    static const Described rows[] = {
        { LATENCY NODES(NONE, MEAN(10), MEAN(20)),
          "*: rises from 10.0 ms at nodes = 5 to 20.0 ms; without a value (not measured) at 4." },
        { LATENCY NODES(MEAN(10), MEAN(20), NONE), "*: rises from 10.0 ms to 20.0 ms at nodes = 5; without * at 6." },
        { LATENCY NODES(MEAN(10), NONE, MEAN(20)), "*: rises from 10.0 ms to 20.0 ms; without * at nodes = 5." },
        { LATENCY NODES(NONE, MEAN(10), MEAN(10)), "*: is 10.0 ms from nodes = 5 on; without * at 4." },
        { LATENCY NODES(MEAN(10), NONE, NONE),
          "*: is 10.0 ms at nodes = 4; without a value (not measured) from 5 on." },
        { LATENCY NODES(NONE, NONE "delivery_ratio: 0", MEAN(10)),
          "*: is 10.0 ms at nodes = 6; without a value (not measured) at 4; without a value (no delivery) at 5." },
        { LATENCY AT(a, 4) MEAN(10) AT(a, 5) MEAN(10) AT(b, 4) NONE AT(b, 5) NONE,
          "*: a stays at 10.0 ms b without a value (not measured)" },
        { LATENCY NODES(NONE, MEAN(10), NONE), "*: is 10.0 ms at nodes = 5; without * at 4; without * at 6." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_condition_has_a_best_value_only_clearly_inside(void)
{
#define ABOUT_90 "latency_mean_ms: 80 91 99"
    static const Described rows[] = {
        { LATENCY NODES(MEAN(30), MEAN(10), MEAN(20)),
          "*: best at nodes = 5 (10.0 ms); goes from 30.0 ms to 20.0 ms." },
        { LATENCY NODES(MEAN(30), MEAN(10), MEAN(10)), "*: falls from 30.0 ms to 10.0 ms." },
        { LATENCY NODES(ABOUT_90, ABOUT_20, ABOUT_22), "*: falls from 90.0 ms to 22.0 ms." },
        { LATENCY NODES(ABOUT_22, ABOUT_20, ABOUT_90), "*: rises from 22.0 ms to 90.0 ms." },
        { LATENCY NODES(MEAN(30), MEAN(10), STARRED(5)), "!*best*" },
        { LATENCY NODES(MEAN(20), MEAN(10), NONE), "*: falls from 20.0 ms to 10.0 ms at nodes = 5; without *" },
        { LATENCY NODES(NONE, ABOUT_22, ABOUT_20) AT(a, 7) ABOUT_90, "!*best*" },
        { LATENCY NODES(ABOUT_90, ABOUT_20, ABOUT_22) AT(a, 7) NONE, "!*best*" },
        { LATENCY NODES(ABOUT_90, "latency_mean_ms: 1 2 3", "latency_mean_ms: 92 80 101"),
          "*: best at nodes = 5 (2.00 ms); goes from 90.0 ms to 91.0 ms." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_design_always_has_its_best_setting(void)
{
    static const Described rows[] = {
        { LATENCY FANOUTS(MEAN(30), MEAN(20), MEAN(10)), "*: falls from 30.0 ms to 10.0 ms; best at fanout 3." },
        { LATENCY FANOUTS(MEAN(10), MEAN(20), MEAN(30)), "*: rises from 10.0 ms to 30.0 ms; best at fanout 1." },
        { LATENCY FANOUTS(MEAN(30), MEAN(10), MEAN(10)), "*; best from fanout 2 on." },
        { LATENCY FANOUTS(MEAN(10), MEAN(30), MEAN(10)), "*; best at fanout 1 and 3." },
        { LATENCY FANOUTS(MEAN(10), MEAN(10), MEAN(10)), "*: stays at 10.0 ms." },
        { LATENCY FANOUTS(ABOUT_90, ABOUT_22, ABOUT_20),
          "*: falls from 90.0 ms to 20.0 ms; best at fanout 3. Not proven: the difference from the best at 2 in *" },
        { LATENCY FANOUTS(STARRED(5), MEAN(20), MEAN(10)), "*; of the comparable values, best at fanout 3." },
        { LATENCY FANOUTS(STARRED(10), MEAN(20), MEAN(10)), "*; of the comparable values, best at fanout 3." },
        { LATENCY FANOUTS(STARRED(50), MEAN(20), MEAN(10)), "* to 10.0 ms; best at fanout 3." },
        { LATENCY FANOUTS(STARRED(10), MEAN(10), MEAN(10)), "*; of the comparable values, best from fanout 2 on." },
        { LATENCY FANOUTS(STARRED(30), STARRED(20), STARRED(10)), "!*best*" },
        { ASK("publications") FANOUTS("publications: 1*5", "publications: 2*5", "publications: 3*5"),
          "*: rises from 1 to 3." },

        /* The differences 3, 4 and 6 give t = 4.9 and p = 0.04, which does not survive the correction for two tests. */
        { LATENCY FANOUTS(ABOUT_20, ABOUT_22, "latency_mean_ms: 13 24 36"),
          "*: goes from *; best at fanout 1. Not proven: the difference from the best *" },
        { LATENCY FANOUTS("latency_mean_ms: 13 24 36", ABOUT_22, ABOUT_20),
          "*: goes from *; best at fanout 3. Not proven: the difference from the best *" },
        { LATENCY NODES(ABOUT_20, ABOUT_22, "latency_mean_ms: 13 24 36"), "*: rises from 20.0 ms to 24.3 ms." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void a_design_has_the_first_setting_with_99_percent(void)
{
    static const Described rows[] = {
        { FANOUTS(SHARE(0.5), SHARE(0.99), SHARE(1)),
          "Delivered, by fanout from 1 to 3: rises from 50.0 % to 100.0 %; best at fanout 3; first reaches 99 % at 2." },
        { FANOUTS(SHARE(0.5), SHARE(0.989), SHARE(1)), "*; first reaches 99 % at 3." },
        { FANOUTS(SHARE(0.99), SHARE(0.5), SHARE(1)), "!*first*" },
        { FANOUTS(SHARE(0.5), SHARE(0.6), SHARE(0.7)), "!*first*" },
        { NODES(SHARE(0.5), SHARE(0.99), SHARE(1)), "!*first*" },
        { FANOUTS(SHARE(0.5), SHARE(0.99), SHARE(1)) GOAL(delivery_ratio, ge, 0.9), "!*first*" },
        { LATENCY FANOUTS(MEAN(0.5), MEAN(1), MEAN(2)), "!*first*" },
        { ASK("completed_per_s") FANOUTS("completed_per_s: 0", "completed_per_s: 1", "completed_per_s: 2"),
          "!*first*" },
        { ASK("connection_share") FANOUTS("connection_share: 0", "connection_share: 1", "connection_share: 1"),
          "!*first*" },
        { ASK("upload_use_mean") FANOUTS("upload_use_mean: 0", "upload_use_mean: 1", "upload_use_mean: 1"),
          "!*first*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

/* Two variants at two settings leave three other rows.  The differences 3, 4 and 6 give p = 0.039, and 4, 5 and 6 give
 * p = 0.013. */
static void the_test_of_a_setting_counts_all_other_rows(void)
{
#define TWICE(first, second) \
    LATENCY GOSSIP FANOUT(a, 1) first FANOUT(a, 2) second FANOUT(b, 1) first FANOUT(b, 2) second
    static const Described rows[] = {
        { TWICE(ABOUT_20, "latency_mean_ms: 13 24 36"),
          "*; best at fanout 1 Not proven: the difference from the best for a at 2 in *" },
        { TWICE(ABOUT_20, "latency_mean_ms: 14 25 36"), "* b rises from 20.0 ms to 25.0 ms; best at fanout 1" },
        { TWICE("latency_mean_ms: 1 1" EXACT, "latency_mean_ms: 2 2" EXACT), "* b rises *; best at fanout 1" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

static void neighbors_form_a_range(void)
{
#define LOW MEAN(10)
#define HIGH MEAN(20)
#define SIX(a1, a2, a3, a4, a5, a6) LATENCY FANOUTS(a1, a2, a3) FANOUT(a, 4) a4 FANOUT(a, 5) a5 FANOUT(a, 6) a6
#define LOSS(share) "; row a {\"network.loss\": " #share "};"
#define ZIPPED GOSSIP "zip = yes; overlay.nodes = 4, 5"
#define WITH_NODES(fanout, nodes) "; row a {\"protocol.fanout\": " #fanout ", \"overlay.nodes\": " #nodes "};"
    static const Described rows[] = {
        { SIX(LOW, LOW, HIGH, HIGH, LOW, LOW), "*; best up to fanout 2 and from 5 on." },
        { SIX(HIGH, LOW, LOW, HIGH, HIGH, HIGH), "*: best at fanout 2 and 3 (10.0 ms); *" },
        { SIX(HIGH, LOW, LOW, LOW, HIGH, HIGH), "*: best from fanout 2 to 4 (10.0 ms); *" },
        { SIX(LOW, LOW, HIGH, LOW, HIGH, LOW), "*; best up to fanout 2, at 4 and 6." },
        { SIX(LOW, HIGH, LOW, LOW, LOW, HIGH) FANOUT(a, 7) LOW, "*; best at fanout 1, from 3 to 5 and at 7." },
        { LATENCY LOSS(0) LOW LOSS(0.1) LOW OVERLOADED, "*; overloaded at 10 %." },
        { LATENCY ZIPPED WITH_NODES(1, 4) LOW WITH_NODES(2, 5) LOW OVERLOADED, "*; overloaded at 2 / 5." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

#define PAIR(name, first, second) AT(name, 4) first AT(name, 5) second
#define SLOW(name) PAIR(name, HIGH, HIGH)
#define ELEVEN_SLOW SLOW(b) SLOW(c) SLOW(d) SLOW(e) SLOW(f) SLOW(g) SLOW(h) SLOW(i) SLOW(j) SLOW(k) SLOW(l)

static void a_leader_beats_all_rivals(void)
{
#define IN_CASE(variant, name) "; row " #variant " {\"case\": \"" #name "\"};"
#define CASES(variant, in_calm, in_storm) \
    IN_CASE(variant, calm) in_calm IN_CASE(variant, storm) \
    in_storm
    static const Described rows[] = {
        { LATENCY PAIR(a, LOW, LOW) SLOW(b), "* Proven to lead: a throughout." },
        { LATENCY PAIR(a, HIGH, LOW) PAIR(b, LOW, HIGH), "* Proven to lead: b at nodes = 4; a at 5." },
        { LATENCY PAIR(a, LOW, LOW) SLOW(b) PAIR(c, LOW, HIGH), "* Proven to lead: a at nodes = 5." },
        { LATENCY PAIR(a, ABOUT_20, ABOUT_20) PAIR(b, ABOUT_22, ABOUT_22), "!*Proven*" },
        { LATENCY PAIR(a, STARRED(10), STARRED(10)) SLOW(b), "!*Proven*" },
        { LATENCY PAIR(a, STARRED(10), STARRED(10)) PAIR(b, STARRED(20), STARRED(20)), "!*Proven*" },
        { LATENCY PAIR(a, MEAN(10.001), MEAN(10.001)) PAIR(b, MEAN(10.002), MEAN(10.002)), "!*Proven*" },
        { LATENCY PAIR(a, LOW, LOW) ELEVEN_SLOW, "* l stays at 20.0 ms Proven to lead: a throughout." },
        { LATENCY PAIR(a, LOW, LOW) ELEVEN_SLOW SLOW(m), "* from 4 to 5: Proven to lead: a throughout." },
        { LATENCY SLOW(a) ELEVEN_SLOW SLOW(m), "* m stays at 20.0 ms" },
        { LATENCY "row a" LOW FOUR(x, HIGH) FOUR(y, HIGH) FOUR(z, HIGH), "* z4 20.0 ms Proven to lead: a." },
        { PAIR(a, STOPS_AT(90, 10), STOPS_AT(90, 10)) PAIR(b, STOPS_AT(90, 30), STOPS_AT(90, 30) PENDING),
          "Time to 50 %, * Proven to lead: a at nodes = 4." },
        { LATENCY CASES(a, LOW, HIGH) CASES(b, HIGH, LOW), "* Proven to lead with case calm: a. With case storm: b." },
    };
    EACH_ROW (row, rows)
        check_description(row, describe);
}

#define CASE(name) g_test_add_func("/course/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_direction_needs_evidence);
    CASE(a_gap_has_its_reason_and_its_place);
    CASE(a_condition_has_a_best_value_only_clearly_inside);
    CASE(a_design_always_has_its_best_setting);
    CASE(a_design_has_the_first_setting_with_99_percent);
    CASE(the_test_of_a_setting_counts_all_other_rows);
    CASE(neighbors_form_a_range);
    CASE(a_leader_beats_all_rivals);
    return g_test_run();
}
