/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Curves over time, and the failures that they mark.  A stair has a point at each end. */
#include "figure/view/sparse_rate.h"
#include "shown.h"

#define RATIO "x = time; y = delivery_ratio; series delivery_ratio: "
#define LATENCY "x = time; y = latency_mean_ms; latency_mean_ms: 10; series latency_mean_ms: "
#define EVENTS "; event(failure, kind, node, time_s) VALUES "
#define CRASH(at) EVENTS "('f', 'down', 1, " #at ")"
#define OUTAGE(from, until) CRASH(from) ", ('f', 'up', 1, " #until ")"
#define STREAM(made, skipped, last) \
    "; publications: " #made "; publications_skipped: " #skipped "; run_facts(first_due_s, last_due_s) " \
    "VALUES (0.5, " #last ")"
#define ZIGZAG(name, value, steps) \
    "x = time; y = " name "; series " name ": -; series(name, time_s, value) SELECT '" name "', n, " value \
    " FROM numbers WHERE n <= " #steps
#define LONGER "; UPDATE series SET time_s = 2 * time_s"

static const FigureCase steps[] = {
    { "each has a stair", RATIO "1 0.5 1", "x: 0 1 1 2 2 3; mean: 100*2 50*2 100*2; omits averages" },
    { "the last one counts", RATIO "-*99 1", "x: 99 100" },
    { "a stair begins with its failure", RATIO "1 0.5 1" CRASH(1.25), "x: 0 1.25 1.25 2 2 3" },
    { "but not the first", RATIO "1 0.5" CRASH(0.25), "x: 0 1 1 2" },
    { "a stair ends with the repair", RATIO "1 0.5 1" OUTAGE(1, 2.5), "x: 0 1 1 2.5 2.5 3" },
    { "a mixture of two states is not prolonged", RATIO "1 0.5 1" OUTAGE(1.25, 2.5), "x: 0 1.25 1.25 2 2 3" },
    { "the area below a rate is its count", "x = time; y = messages; series messages: 8 4" LONGER CRASH(2.5),
      "x: 0 2 2 4; mean: 4*2 2*2; says per second" },
    { "a logarithmic axis without a positive value", "x = time; y = messages; series messages: 0 0; y-scale = log",
      "ymin: 1; ymax: 10; says not drawn" },
    { "a sample has one point", "x = time; y = available; series available: 1 0.5", "x: 1 2; mean: 100 50" },
    { "bands end at the extreme runs", RATIO "0.6 | 0.8",
      "mean: 70*2; low: 60*2; high: 80*2; says 2 runs; says range" },
    { "a run with shorter steps counts once", RATIO "1 0.6 | 0.4" LONGER " WHERE run > 100", "x: 0 2; mean: 60*2" },
    { "a run without a value does not count", RATIO "1 - 1 | 0.5*3", "mean: 75*2 50*2 75*2; says averages the runs" },
    { "the axis ends at a near round time", RATIO "- 1*48", "xmin: 0; xmax: 50" },
    { "also at a far one", RATIO "-*17 1*45", "xmax: 70" },
    { "a longer last one too",
      "x = time; y = missed_share; series missed_share: -*99 1"
      "; UPDATE series SET time_s = 104 WHERE name <> 'end'",
      "x: 99 100" },
    { "the axis begins at a round time before a late stream", RATIO "-*17 1*45", "xmin: 10" },
    { "the unit of a label", RATIO "-*10 1*50; x-label = t (ms)", "xmin: 10000; xmax: 60000" },
};

#define DELIVERIES "x = time; y = deliveries; series deliveries: "

static const FigureCase ends[] = {
    { "deliveries end with the stream", DELIVERIES "6 6 0*8" STREAM(4, 0, 3.5),
      "x: 0 1 1 2 2 3 3 4; mean: 6*4 0*4; says ends with the stream" },
    { "or with the last one of any run", DELIVERIES "6 0*9 | 4 0 2 0*7" STREAM(1, 0, 0.5), "mean: 5*2 0*2 1*2" },
    { "a shorter stream does not lower them",
      DELIVERIES "6 0*3 | 8*3 0" STREAM(3, 0, 2.5) "; UPDATE run_facts SET last_due_s = 0.5 WHERE run = 1",
      "mean: 7*2 8*4; says averages the runs" },
    { "but not within a written range", DELIVERIES "6 0 0" STREAM(1, 0, 0.5) "; x-range = 0 s .. 3 s",
      "mean: 6*2 0*4; omits ends with" },
    { "a run without an idle end", DELIVERIES "6 6" STREAM(2, 0, 1.5), "x: 0 1 1 2; omits ends with" },
    { "messages go on", "x = time; y = messages; series messages: 6 0" STREAM(1, 0, 0.5), "mean: 6*2 0*2" },
    { "a curve ends with the median run", RATIO "1 | 1 1 | 1*3", "x: 0 1 1 2; says most of its runs" },
    { "half of the runs are enough", RATIO "1 | 1 1", "x: 0 1 1 2; omits most of its runs" },
    { "an earlier failure changes nothing", RATIO "1 1 | 1 1 | 1*3" CRASH(0.5), "x: 0 1 1 2" },
    { "a failure in its last step prolongs it", RATIO "1 1 | 1 1 | 1*3" LONGER CRASH(2), "x: 0 2 2 4 4 6" },
};

static const FigureCase gaps[] = {
    { "a value holds until the next publication", RATIO "1 -*3 1" OUTAGE(2, 4), "x: 0 4 4 5" },
    { "a publication without a latency", LATENCY "10 - 20; series delivery_ratio: 1 0 1", "x: 0 1 2 3" },
    { "the source is down", RATIO "1 -*3 1; publications_skipped: 1" OUTAGE(2, 4), "x: 0 2 4 5" },
    { "the same with longer steps", RATIO "1 -*3 1; publications_skipped: 1" LONGER OUTAGE(4, 8), "x: 0 4 8 10" },
    { "no receiver is up", RATIO "1 -*3 1; run_facts(without_receiver) VALUES (1)" OUTAGE(2, 4), "x: 0 2 4 5" },
    { "an outage from step to step", RATIO "1 -*3 1; publications_skipped: 1" OUTAGE(0, 5), "x: 0 1 4 5" },
    { "a longer outage is of another node", RATIO "1 -*3 1; publications_skipped: 1" OUTAGE(2, 6), "x: 0 4 4 5" },
    { "so is an earlier one", RATIO "-*2 1 -*3 1; publications_skipped: 1" OUTAGE(1, 5), "x: 2 6 6 7" },
    { "a silence beyond the interval", RATIO "1 -*3 1" STREAM(2, 1, 4.5) CRASH(2), "x: 0 2 4 5" },
    { "a silence within it", RATIO "1 -*3 1" STREAM(2, 1, 6.5) CRASH(2), "x: 0 4 4 5" },
    { "a silence before the failure", RATIO "1 -*3 1 - 1" STREAM(3, 1, 6.5) CRASH(5.5), "x: 0 4 4 6 6 7" },
    { "a silence after the failure", RATIO "-*2 1 -*3 1" STREAM(2, 5, 6.5) CRASH(1), "x: 2 6 6 7" },
    { "the axis includes a final silence", RATIO "1 1" STREAM(2, 8, 9.5) CRASH(2), "x: 0 1 1 2; xmax: 10" },
    { "a latency of few deliveries is hollow",
      LATENCY "10*3; delivery_ratio: 5/6; series delivery_ratio: 1 0.5 1" LONGER,
      "hollow: 0 0 1 0 0 0; says below 99; says successful" },
    { "hollow marks keep their distance", LATENCY "- 10*12; delivery_ratio: 0.7; series delivery_ratio: - 0.5*4 1*8",
      "hollow: 1 0*3 1 0*19" },
};

static const FigureCase noise[] = {
    { "it is averaged", ZIGZAG("delivery_ratio", "n % 2", 48), "mean: 50*48" },
    { "also near 100 %", ZIGZAG("delivery_ratio", "1 - n % 2 * 0.1", 48) LONGER, "mean: 95*48" },
    { "not across a failure", ZIGZAG("delivery_ratio", "n % 2", 47) CRASH(1), "mean: 100*2 50*46" },
    { "a rate isolates that step", ZIGZAG("messages", "n % 2", 48) CRASH(1.5), "mean: 1*2 0*2 0.5*46" },
    { "not across a gap", ZIGZAG("deliveries", "(n NOT BETWEEN 31 AND 33) * (10 + n % 2 * 20)", 48),
      "mean: 20*30 0*4 20*14 10*2" },
    { "nor across one of a ratio", ZIGZAG("delivery_ratio", "(n NOT BETWEEN 31 AND 33) * (0.5 + n % 2 * 0.5)", 48),
      "mean: 75*30 0*4 75*14 50*2" },
    { "not in few steps", ZIGZAG("delivery_ratio", "n % 2", 24), "mean: 100*2 0*2 ?*44" },
    { "not in samples", ZIGZAG("available", "n % 2", 48), "mean: 100 0 ?*46" },
    { "not if it is small", ZIGZAG("messages", "100 + n % 2", 48), "mean: 101*2 100*2 ?*92" },
    { "five swings are no noise", RATIO "1 0 1 0 1 0*40", "mean: 100*2 0*2 ?*86" },
    { "six are", RATIO "1 0 1 0 1 0 1*40", "mean: 50*6 100*40" },
    { "one call in five steps is flat", ZIGZAG("completed_per_s", "n % 5 = 1 AND n > 1", 51),
      "x: 0 26 26 51; mean: 0.19231*2 0.2*2" },
    { "few completions are joined", "x = time; y = completed_per_s; series completed_per_s: 2 1 2 2" LONGER,
      "x: 0 4 4 8; mean: 1.5*2 2*2" },
};

#define TEN RATIO "1*10"
#define OTHER "; row b; series delivery_ratio: 0.5*10"
#define CHURN "; [failure f]; kind = churn"
#define LATER "; UPDATE event SET time_s = time_s + 1 WHERE run > 100"

static const FigureCase failures[] = {
    { "an outage", TEN OUTAGE(2, 4), "from: 2; until: 4; ends: 1; block: 1; omits differ; omits time shown" },
    { "at the start", TEN CRASH(0), "from: 0; until: 0; says a node crashes; omits precedes" },
    { "at the end", TEN CRASH(10), "from: 10; ends: 1" },
    { "after the end", TEN CRASH(11), "from:" },
    { "beyond the end", TEN OUTAGE(0, 14), "from: 0; until: 10; ends: 0; says ends at 14 s" },
    { "before the range", TEN OUTAGE(1, 2) "; x-range = 5 s .. 9 s", "from:; says precedes" },
    { "into the range", TEN OUTAGE(1, 6) "; x-range = 5 s .. 9 s", "from: 5; until: 6" },
    { "after the range", TEN CRASH(7) "; x-range = 0 s .. 5 s", "from:" },
    { "no marks", TEN CRASH(2) "; marks = no", "from:" },
    { "two nodes", TEN CRASH(2) ", ('f', 'down', 2, 2)", "says 2 nodes crash" },
    { "a link", TEN EVENTS "('f', 'cut', 1, 2)", "says a link is cut" },
    { "an event of a plug-in", TEN EVENTS "('f', 'power-cut', 1, 2)", "says power cut" },
    { "one node stays down", TEN OUTAGE(2, 4) ", ('f', 'down', 2, 2)", "until: 10; ends: 0; omits ends at" },
    { "drawn times", TEN "| 1*10" OUTAGE(2, 4) LATER, "from: 2; until: 5; says differ" },
    { "churn has the written times", TEN OUTAGE(4, 5) CHURN "; at = 2 s; until = 7 s", "from: 2; until: 7" },
    { "a trace has its own", TEN OUTAGE(4, 5) CHURN "; trace = t.csv", "from: 4; until: 5" },
    { "endless churn has no band", TEN OUTAGE(4, 5) CHURN, "from:; says whole time" },
    { "unless it begins late", TEN OUTAGE(4, 5) CHURN "; at = 2 s", "from: 2; until: 10" },
    { "churn that ends has one", TEN OUTAGE(4, 5) CHURN "; until = 7 s", "from: 0; until: 7" },
    { "curves share a band", TEN CRASH(2) OTHER CRASH(2), "from: 2; omits (a" },
    { "without a number that differs", TEN CRASH(2) OTHER CRASH(2) ", ('f', 'down', 2, 2)", "says nodes crash" },
    { "it names its only curve", TEN OTHER CRASH(2), "from: 2; says (b)" },
    { "other starts need panels", TEN OUTAGE(2, 5) OTHER OUTAGE(3, 5), "from: 2 3; block: 1 2; omits (b)" },
    { "other ends too", TEN OUTAGE(2, 4) OTHER OUTAGE(2, 5), "until: 4 5; block: 1 2" },
    { "other kinds too", TEN CRASH(2) OTHER EVENTS "('f', 'cut', 1, 2)", "block: 1 2" },
    { "other sections too", TEN CRASH(2) OTHER EVENTS "('g', 'down', 1, 2)", "block: 1 2" },
    { "drawn times that touch are joined", TEN "| 1*10" CRASH(3) OTHER "| 0.5*10" CRASH(2) LATER, "from: 2; until: 4" },
    { "in either order", TEN "| 1*10" CRASH(2) OTHER "| 0.5*10" CRASH(3) LATER, "from: 2; until: 4" },
    { "others are not", TEN "| 1*10" CRASH(2) OTHER "| 0.5*10" CRASH(5) LATER, "from: 2 5; until: 3 6" },
};

#define THIRD "; row c; series delivery_ratio: 1*10"
#define AT_LOSS(loss) "; row a {\"network.loss\": " #loss "}; series delivery_ratio: 1 " #loss

static const FigureCase several[] = {
    { "the report gets the dips", RATIO "1 0.3 - 0.8" OTHER THIRD, "extremes: 0.3 0.5; has 1 panel" },
    { "not those of a latency", LATENCY "0.5", "extremes:" },
    { "nor of panels", TEN OTHER "; panels = variant", "extremes:" },
    { "nor of swept values", "x = time; curves = network.loss" AT_LOSS(0.1) AT_LOSS(0.2), "extremes:" },
    { "nor of two metrics",
      "x = time; y = delivery_ratio, delivery_ratio_all; series delivery_ratio: 0.5; series delivery_ratio_all: 0.4",
      "extremes:" },
    { "two queues have the label of their series",
      "x = time; y = zmq_queued, queue_queued; series zmq_queued: 1; series queue_queued: 2",
      "draws \tmessages waiting; draws zmq_queued; draws queue_queued; omits at the end; omits waiting and" },
    { "so has a queue of a section",
      "x = time; y = zmq_queued, amqp_queued[q]; series zmq_queued: 1; series amqp_queued[q]: 2",
      "draws messages waiting, q; omits at the end" },
    { "a hidden curve gets a panel", TEN OTHER THIRD, "has 3 panels; mean: 100*20 50*20 100*20" },
    { "dashes show an equal one", TEN THIRD, "has 1 panel" },
    { "a solid line does not", TEN THIRD "; variants = c, a", "has 2 panels" },
    { "a curve at 0 stays off the axis", RATIO "0*10" THIRD, "ymin: -110/42" },
};

/* A gap of n empty steps lasts less than n + 2 steps.  An x stands at each step of a gap. */
static void a_gap_is_over_three_times_the_usual_one(void)
{
    static const struct {
        const char *counts;
        int change; /* the step in which a failure starts, from 1 */
        const char *gaps;
    } rows[] = {
        { "9*4 0 9", 5, "....x." },               /* the usual gap is 4 / 3 / 9 */
        { "1*4 0 0 1", 5, "......." },            /* 4 / 3 */
        { "1*4 0*3 1", 5, "....xxx." },           /* the same */
        { "0.5*4 0*6 1", 5, "..........." },      /* 8 / 3: only every second run has a completion in a step */
        { "0.5*4 0*7 1", 5, "....xxxxxxx." },     /* the same */
        { "9 0 9 0 9 0*5 9", 6, "..........." },  /* 5 / 2: these completions may be simultaneous */
        { "9 0 9 0 9 0*6 9", 6, ".....xxxxxx." }, /* the same */
        { "9*3 0 1 0 1 0 1", 4, "...x.x.x." },    /* only the time before the failure is usual */
        { "9*3 0 1 0 1 0 1", 1, "........." },    /* unless there is none */
        { "0*3 9*2 0*2", 6, "xxx..xx" },          /* the ends count */
        { "0 9 0*8", 0, ".........." },           /* one step has no usual gap */
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) counts = invent_values(row->counts);
        RateStep rate[12] = { 0 };
        for (int i = 0; i < (int)counts->len; i++)
            rate[i] = (RateStep){ .count = g_array_index(counts, Sample, i).value, .has_change = i + 1 == row->change };
        sparse_rate_mark_gaps(rate, (int)counts->len);

        char marked[13] = "";
        for (guint i = 0; i < counts->len; i++)
            marked[i] = rate[i].in_gap ? 'x' : '.';
        g_assert_cmpstr(marked, ==, row->gaps);
    }
}

/* A joined step should have 8 completions.  A bar stands at each step that begins one. */
static void sparse_steps_are_joined_around_outages_and_bursts(void)
{
    static const struct {
        const char *counts;
        int change; /* the step in which a failure starts, from 1 */
        const char *begins;
    } rows[] = {
        { "8*4", 0, "...." },
        { "1 0 1", 0, "..." },
        { "4*3", 0, "|.." },
        { "2*9", 0, "|...|...." },
        { "4 0 4 0 4 0 4 0", 0, "|...|..." },
        { "4*2 10 4*3", 0, "|.|.|." },
        { "4*3 11 4*2", 0, "|..||." },
        { "2*3 0*2 2*3", 0, "|...|..." },
        { "2*3 0*3 2*2", 0, "|..|..|." },
        { "2*5 0 2*2", 6, "|....||." },
        { "2*5 0 2*2", 5, "|....||." },
        { "2*4 0*5", 0, "|...|...." },
        { "2*8", 2, "|...|..." },
        { "2*8", 3, "|.|....." },
        { "2*8", 7, "|.....|." },
        { "2*8", 8, "|...|..." },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) counts = invent_values(row->counts);
        RateStep rate[10] = { 0 };
        for (int i = 0; i < (int)counts->len; i++)
            rate[i] = (RateStep){ .count = g_array_index(counts, Sample, i).value, .has_change = i + 1 == row->change };
        g_assert_true(sparse_rate_join(rate, (int)counts->len) == (*row->begins == '|'));

        char begins[10] = "";
        for (guint i = 0; i < counts->len; i++)
            begins[i] = rate[i].begins ? '|' : '.';
        g_assert_cmpstr(begins, ==, row->begins);
    }
}

#define CASE(name) g_test_add_func("/time/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(steps);
    ADD_FIGURES(ends);
    ADD_FIGURES(gaps);
    ADD_FIGURES(noise);
    ADD_FIGURES(failures);
    ADD_FIGURES(several);
    CASE(a_gap_is_over_three_times_the_usual_one);
    CASE(sparse_steps_are_joined_around_outages_and_bursts);
    return g_test_run();
}
