/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Figures of means: reference lines, differences, Pareto fronts, sweeps, heat maps, rows, and their caveats. */
#include "figure/view/view.h"
#include "shown.h"
#include "world/features/note_topics.h"

#define TWO "x = variant; y = latency_p99_ms; latency_p99_ms: 50; row b; latency_p99_ms: 100;"
#define GOAL(name, value) "[expect " name "]; metric = latency_p99_ms; op = le; value = " value ";"
#define SHARES \
    "x = variant; delivery_ratio: 0.9; row b; delivery_ratio: 1; [expect e]; metric = delivery_ratio; op = ge;"

static const FigureCase lines[] = {
    { "a goal", TWO GOAL("e", "80"), "says Goal: at most 80; says dashed" },
    { "the axis grows by half", TWO GOAL("e", "150 ms"), "says Goal" },
    { "but no more", TWO GOAL("e", "151 ms"), "omits Goal; omits goal" },
    { "two goals", TWO GOAL("e", "70") GOAL("f", "80"), "says most 70; says most 80" },
    { "three are checks", TWO GOAL("e", "70") GOAL("f", "80") GOAL("g", "90"), "omits Goal" },
    { "not that of one variant", TWO GOAL("e", "80") "of = b", "omits Goal" },
    { "nor of one point", TWO GOAL("e", "80") "where = network.loss = 0", "omits Goal" },
    { "nor of a difference", TWO GOAL("e", "80") "against = b", "omits Goal" },
    { "nor of another metric", TWO "[expect e]; metric = latency_max_ms; op = le; value = 80", "omits Goal" },
    { "nor at 0", TWO GOAL("e", "0"), "omits Goal" },
    { "nor in a CDF",
      "x = cdf(latency); histogram latency: 1e8; [expect e]; metric = latency_mean_ms; op = le; value = 80",
      "omits Goal" },
    { "a share", SHARES "value = 95 %", "says at least 95" },
    { "not 100 %", SHARES "value = 100 %", "omits Goal" },
    { "none far below the shares", SHARES "value = 20 %", "omits Goal" },
    { "a share on the axis of misses", "y-scale = misses;" SHARES "value = 95 %", "says 95 % (5 % missed) (dashed" },
    { "a deadline", TWO "[scenario]; deadline = 120 ms", "says 120 ms (dashed; says are misses" },
    { "a far one", TWO "[scenario]; deadline = 400 ms; delivery_ratio: 0.5", "says 400 ms (outside" },
    { "one line for each place", TWO GOAL("e", "80") "[scenario]; deadline = 80 ms", "says Deadline; omits Goal" },
    { "a written line is always shown", TWO "marks = far 900 ms;" GOAL("e", "80"), "says 900 ms (dashed; omits Goal" },
    { "except beyond a range", TWO "marks = far 900 ms; x-range = 0 ms .. 200 ms", "says 900 ms (outside" },
    { "a name that has the value", TWO "marks = within 80 ms always 80 ms", "says always (dashed" },
    { "two lines at one place", TWO "marks = one 80 ms, two 80 ms", "says 'two: 80 ms' is not drawn; omits 'one" },
};

#define DIFFERENCE "x = difference; y = messages; messages: 10 20 30; row b; messages: "
#define SHORTER "x = difference; y = interruption_ms; interruption_ms: 200*5; row b; interruption_ms: 100*5;"
#define GROWS "interruption_final_loss: 0.2*5; interruption_final_error: 0*5;"

/* The differences have a standard deviation of 1, so the interval is ± t(0.975, 2) / sqrt(3) = 2.48414. */
static const FigureCase differences[] = {
    { "runs are paired", DIFFERENCE "19 30 41",
      "value: 10; low: 7.51586; high: 12.48414; xmin: -0.99873; xmax: 14; says b minus a; says b worse; "
      "says 3 runs; says filled mark is; omits Holm; omits no such correction" },
    { "a line beyond a range is no clipped value", DIFFERENCE "19 30 41; marks = far 90; y-range = 0 .. 20",
      "says (outside; omits Some values" },
    { "several variants", DIFFERENCE "19 30 41; row c; messages: 4 15 26",
      "value: 10 -5; says difference to a; says up to 2 comparisons; says no such correction; omits chance" },
    { "the correction can undo an interval", DIFFERENCE "12 23 34; row c; messages: 9 20 31", "says chance" },
    { "one run has no test", "x = difference; y = messages; messages: 1; row b; messages: 1",
      "xmax: 1; omits significant" },
    { "latencies of different receivers",
      "x = difference; y = latency_p99_ms; latency_p99_ms: 5 6; delivery_ratio: 1/2*2; "
      "row b; latency_p99_ms: 8 9; delivery_ratio: 2/2*2",
      "value: 3; draws +3.00*; draws not comparable; says One of the two; says successful deliveries" },
    { "a value that can only look too good still loses",
      "x = difference; y = latency_p99_ms; latency_p99_ms: 19 30 41; delivery_ratio: 1/2*3; "
      "row b; latency_p99_ms: 10 20 30; delivery_ratio: 2/2*3",
      "value: -10; draws 10.0*; omits not comparable; draws One of the two" },
    { "a lower bound has no mark",
      "x = difference; y = delivery_gap_max_ms; delivery_gap_max_ms: 5 6; delivery_gap_open: 1*2; "
      "row b; delivery_gap_max_ms: 8 9; delivery_gap_open: 0*2",
      "draws not comparable; draws No mark; xmax: 1" },
    { "unless it loses",
      "x = difference; y = delivery_gap_max_ms; delivery_gap_max_ms: 59 70 81; delivery_gap_open: 1*3; "
      "row b; delivery_gap_max_ms: 10 20 30; delivery_gap_open: 0*3",
      "value: -50; draws 50.0*; draws A value is a lower bound; omits No mark; omits not comparable" },
    { "two leads are probable", DIFFERENCE "12 23 34; row c; messages: 12 23 34",
      "draws probably a; says as does that" },
    { "a written line", DIFFERENCE "19 30 41; marks = far 50", "xmax: 54; says Far" },
    { "a shorter interruption", SHORTER, "value: -100; omits so far; draws Filled mark" },
    { "one that still grows", SHORTER GROWS, "value: -100; draws b so far; says may reverse" },
    { "one with a lenient limit", "interruption_limit_ms: 10*5;" SHORTER "interruption_limit_ms: 50*5",
      "draws not comparable; says generous" },
};

#define FRONT "x = messages; y = control_messages;"
#define AT(name, x, y) "row " #name "; messages: " #x "; control_messages: " #y ";"
#define NEUTRAL "row a; messages: 2; publications: 8; row b; messages: 4; publications: 6"
#define FOUR FRONT AT(a, 2, 8) AT(b, 4, 6) AT(c, 6, 4) AT(d, 8, 2)

/* The data have the marks by their x, and then the corners of the stairs. */
static const FigureCase front[] = {
    { "a mark is beaten on both axes", FRONT AT(a, 10, 5) AT(b, 2, 4) AT(c, 6, 1),
      "on the front: 1 1 0; x: 2 6 10 2 2 6 6 10.8; y: 4 1 5 5.4 4 4 1 1; says Pareto; omits leaves out; omits Arrow" },
    { "or on one, with a tie", FRONT AT(a, 2, 2) AT(b, 2, 4) AT(c, 4, 2), "on the front: 1 0 0" },
    { "a higher ratio is better",
      "x = messages; y = delivery_ratio; messages: 1; delivery_ratio: 0.5; row b; messages: 2; delivery_ratio: 0.9; "
      "row c; messages: 3; delivery_ratio: 0.7",
      "on the front: 1 1 0; hollow: 0*3; high: 50 90 70; y: 50 90 70 ? 50 50 90 90" },
    { "a hollow mark beats nothing", FRONT AT(a, 1, 1) "delivery_ratio: 0.98;" AT(b, 2, 2) "delivery_ratio: 0.99",
      "on the front: 0 1; hollow: 1 0; says front leaves out" },
    { "unless all are", FRONT AT(a, 1, 1) "delivery_ratio: 0.5;" AT(b, 2, 2) "delivery_ratio: 0.5",
      "on the front: 1 0; omits front leaves out; says below 99" },
    { "intervals", FRONT AT(a, 9 9 10 11 11, 19 19 20 21 21) AT(b, 20 20 20 20 20, 10 10 10 10 10),
      "low x: 8.758336 20; high x: 11.241664 20; low: 18.758336 10; high: 21.241664 10; ymax: 25; says lines" },
    { "intervals in the unit of the axis",
      "x = messages; y = latency_p50_ms; row a; messages: 1*5; latency_p50_ms: 19e3*2 20e3 21e3*2;"
      "row b; messages: 2*5; latency_p50_ms: 10e3*5",
      "low: 18.758336 10; high: 21.241664 10" },
    { "a missing value", FOUR "row e; messages: 5; row f; control_messages: 5", "says value: e, f" },
    { "none if no x is better", "x = publications; y = messages;" NEUTRAL, "omits Pareto" },
    { "or no y", "x = messages; y = publications;" NEUTRAL, "omits Pareto" },
    { "a range", FOUR "x-range = 3 .. 7", "on the front: 1 1" },
    { "a range of y", FOUR "y-range = 3 .. 7", "on the front: 1 1" },
    { "it includes its ends", FOUR "x-range = 4 .. 6; y-range = 4 .. 6", "on the front: 1 1" },
    { "linear axes", FRONT AT(a, 2, 16) AT(b, 48, 2), "xlog:; ylog:; omits scale" },
    { "logarithmic axes", FRONT AT(a, 2, 20) AT(b, 50, 2), "xlog: 1; ylog: 1; xmin: 2/1.3; xmax: 62.5; says scale" },
    { "not with a 0", FRONT AT(a, 0, 20) AT(b, 50, 0), "xlog:; ylog:" },
    { "five times the next value", FOUR AT(e, 5, 40), "omits beyond" },
    { "more is an outlier", FOUR AT(e, 5, 41), "ymax: 11.6; says of e lies beyond" },
    { "not on the front", FOUR AT(e, 1, 41), "omits beyond" },
    { "not among few", FRONT AT(a, 2, 8) AT(b, 5, 41), "omits beyond" },
    { "the figure explains its steps", FOUR, "draws Grey steps" },
};

#define LOSS(loss) "; row a {\"network.loss\": " #loss "};"
#define LOSSES \
    LOSS(0.1) \
    "latency_p99_ms: 10; messages: 7; delivery_ratio: 0.99" LOSS( \
        0.2) "latency_p99_ms: 30; messages: 5; delivery_ratio: 0.98; [sweep]; network.loss = 10 %, 20 %"
#define BOTH(name, arity, degree, value) \
    "; row " #name " {\"overlay.arity\": " #arity ", \"overlay.degree\": " #degree "}; messages: " #value \
    "; bytes: " #value

static const FigureCase sweep[] = {
    { "a latency of few deliveries is hollow", "x = network.loss; y = latency_p99_ms" LOSSES,
      "x: 10 20; mean: 10 30; hollow: 0 1" },
    { "also on the x axis", "x = latency_p99_ms; y = messages" LOSSES,
      "x: 10 30; mean: 7 5; hollow: 0 1; says one value of; says messages lost:; omits Pareto" },
    { "one point names the key", "x = latency_p99_ms; y = messages" LOSSES, "draws lost: 10 %; draws \t20 %" },
    { "a variant that ignores it names its own key",
      "x = messages; y = bytes" BOTH(a, 3, 7, 1) BOTH(a, 4, 8, 3) BOTH(b, 3, 7, 6) BOTH(
          b, 4, 8,
          9) "; [variant a]; overlay.kind = kary-tree; [variant b]; overlay.kind = random-regular; [sweep]; zip = yes; "
             "overlay.arity = 3, 4; overlay.degree = 7, 8",
      "draws : 7\t; draws : 8\t; draws children" },
};

#define CELL(nodes, degree) "; row a {\"overlay.nodes\": " #nodes ", \"overlay.degree\": " #degree "}; delivery_ratio: "
#define GRID(first, others) \
    "x = overlay.nodes, overlay.degree; y = delivery_ratio" CELL(10, 2) first CELL(10, 3) others CELL(10, 4) \
        others CELL(20, 2) others CELL(20, 3) others CELL(20, 4) others

static const FigureCase heat[] = {
    { "the longer key is across", GRID("0.5", "0.9"),
      "x: 1*2 2*2 3*2; y: 1 2 1 2 1 2; value: 50 90*5; xmax: 3.5; ymax: 2.5; class: 0 50 90 99 99.9; omits omitted" },
    { "unless x has a label", GRID("0.5", "0.9") "; x-label = n", "x: 1*3 2*3" },
    { "or y", GRID("0.5", "0.9") "; y-label = d", "x: 1*3 2*3" },
    { "low shares have no classes", GRID("0.1", "0.89"), "class:" },
    { "nor have those of one class", GRID("0.9", "0.98"), "class:" },
    { "nor has a range", GRID("0.5", "0.9") "; y-range = 20 % .. 95 %", "class:; cmin: 20; cmax: 95" },
    { "a narrow interval", GRID("0.49 0.5 0.51", "0.9*3"), "omits question mark; says 3 runs" },
    { "a wide one", GRID("0.47 0.5 0.53", "0.9*3"), "says question mark; says is wide" },
};

#define ROWS(metric) "x = variant; y = " #metric ";" #metric ": "
#define TAKEN(sent) ROWS(consumer_taken) "8; producer_sent: " #sent "; row b; consumer_taken: 6; producer_sent: "
#define BARS(metric) "x = variant; y = bars(" #metric ");"

static const FigureCase rows[] = {
    { "an interval has the unit of its axis", ROWS(latency_p99_ms) "19000*2 20000 21000*2",
      "value: 20; low: 18.758336; high: 21.241664; in words: 20; says horizontal lines" },
    { "it ends at 0", ROWS(messages) "0 0 1 2 2", "low: 0; high: 2.241664" },
    { "unless a run is negative", ROWS(messages) "-1 -1 0 1 1", "low: -1.241664" },
    { "a utilization can exceed 100 %", ROWS(upload_use_max) "1.9*2 2 2.1*2", "high: 212.41664" },
    { "equal runs have none", ROWS(messages) "5 5", "omits horizontal lines" },
    { "nor has a lower bound", ROWS(delivery_gap_max_ms) "5 9; delivery_gap_open: 1 1",
      "omits horizontal lines; says , this is a lower" },
    { "a wide range", ROWS(messages) "2; row b; messages: 2000", "xlog: 1" },
    { "a narrow one", ROWS(messages) "1000; row b; messages: 2000", "xlog:" },
    { "bars are linear", BARS(messages) "messages: 2; row b; messages: 2000", "xlog:; xmin: 0" },
    { "the sent messages", TAKEN(8) "8", "says sent: 8" },
    { "not if they differ", TAKEN(8) "9", "omits sent:" },
    { "not with several receivers", TAKEN(7) "7", "omits sent:" },
    { "but with duplicates", "consumer_duplicates: 1;" TAKEN(7) "7", "says sent: 7" },
    { "sections have the order of the file",
      "x = section; y = consumer_taken; consumer_taken[p]: 1; consumer_taken[q]: 2; row b; consumer_taken[p]: 3; "
      "consumer_taken[q]: 4; [consumer q]; [consumer p]",
      "value: 2 1 4 3; omits Only the first" },
    { "a bar has parts", BARS(messages) "messages: 9 9 10 11 11; payload_messages: 7*5; deliveries: 3 3 4 5 5",
      "value: 10; share or parts: 4; says within 13 %" },
    { "bytes are pooled",
      BARS(bytes) "bytes: 100 500; payload_bytes: 50 250; useful_ratio: 20/50 60/250; deliveries: 1 3",
      "value: 150; share or parts: 20" },
    { "a bar that looks cheap",
      BARS(messages) "messages: 9; payload_messages: 7; deliveries: 3; delivery_ratio: 0.5; "
                     "row b; messages: 9; payload_messages: 7; deliveries: 5; delivery_ratio: 0.9",
      "says lowest for a; omits within" },
    { "an empty row says why", ROWS(latency_p99_ms) "5; row b; delivery_ratio: 0/2", "draws no delivery" },
};

#define SECOND ROWS(latency_p99_ms) "5; delivery_ratio: 1/2; row b; latency_p99_ms: 6; delivery_ratio: 1/2;"
#define REMARK(topic) "remark(topic) VALUES ('" REMARK_##topic "')"
#define LEAVERS ROWS(delivery_ratio) "0.5; delivery_ratio_failure: 0.5; delivery_ratio_stayed: "

static const FigureCase caveats[] = {
    { "none", ROWS(latency_p99_ms) "5; delivery_ratio: 1/1",
      "omits ollow; omits (null); omits early; omits Overloaded" },
    { "missed deliveries", SECOND, "says Hollow: delivery ratio below 99; omits hollow mark means; omits go down" },
    { "departures", SECOND "missed_by_departure: 1", "says cause no hollow mark" },
    { "a time that some runs lack", ROWS(latency_p99_ms) "5 -", "says some runs have no value" },
    { "a count that they lack", ROWS(messages) "5 -", "omits ollow; says excludes the runs" },
    { "an early end", SECOND REMARK(END), "says lower bounds (b).; omits still pending" },
    { "an unchecked load", SECOND REMARK(UNCHECKED), "omits not checked" },
    { "a warning", SECOND REMARK(START), "says concerns: b." },
    { "in all rows", ROWS(messages) "5;" REMARK(START), "says before any repair; omits concerns" },
    { "overload", SECOND "overloaded_nodes: 1; row c; latency_p99_ms: 7; overloaded_nodes: 1", "says (b; says  c)." },
    { "at a sweep point", "x = network.loss; y = messages" LOSSES "; overloaded_nodes: 1", "says (at ; says = 20 %)" },
    { "publications without a receiver",
      ROWS(delivery_ratio) "1/1; publications: 10; run_facts(without_receiver) VALUES (3)", "says 3 of 10" },
    { "no publication is left",
      ROWS(delivery_ratio) "1/1; row b; publications: 3; run_facts(first_due_s, without_receiver) VALUES (0, 3)",
      "says no receiver (b)" },
    { "most misses are of leavers", LEAVERS "0.76", "says " VIEW_LEAVERS },
    { "half are", LEAVERS "0.75", "omits " VIEW_LEAVERS },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(lines);
    ADD_FIGURES(differences);
    ADD_FIGURES(front);
    ADD_FIGURES(sweep);
    ADD_FIGURES(heat);
    ADD_FIGURES(rows);
    ADD_FIGURES(caveats);
    return g_test_run();
}
