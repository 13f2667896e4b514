/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Figures of sweeps and of two metrics: their panels, bands, bounds and names. */
#include "shown.h"

#define SWEEP(metric) "x = overlay.nodes; y = " #metric ";"
#define AT(name, nodes) "row " #name " {\"overlay.nodes\": " #nodes "};"
#define PAIR(name, metric, first, second) AT(name, 10) #metric ": " first ";" AT(name, 20) #metric ": " second ";"
#define ONE(metric, first, second) SWEEP(metric) PAIR(a, metric, first, second)
#define FLAT(name, value) PAIR(name, messages, #value, #value)
#define THREE(second) SWEEP(messages) FLAT(a, 50) PAIR(b, messages, "50", #second) FLAT(c, 100)
#define EIGHT THREE(55) FLAT(d, 10) FLAT(e, 20) FLAT(f, 30) FLAT(g, 40) FLAT(h, 70)

static const FigureCase panels[] = {
    { "curves within 1 % of the axis are split", THREE(50.9), "has 3 panels; draws grey: other" },
    { "others are not", THREE(51.1), "has 1 panel; omits grey" },
    { "nor are two", SWEEP(messages) FLAT(a, 5) FLAT(b, 5), "has 1 panel" },
    { "nor those in one column", THREE(50) "size = 85 mm", "has 1 panel" },
    { "wider paper has room", THREE(50) "size = 175 mm", "has 3 panels" },
    { "the key `curves` keeps them together", THREE(50) "curves = variant", "has 1 panel" },
    { "the key `panels` needs no grey curves", THREE(50) "panels = variant", "has 3 panels; omits grey" },
    { "eight curves share a panel", EIGHT, "has 1 panel" },
    { "nine do not", EIGHT FLAT(i, 80), "has 9 panels" },
    { "each histogram has its own", "x = histogram(hops); histogram hops: 1; row b; histogram hops: 2",
      "has 2 panels; steps: 1; omits grey" },
    { "equal CDFs do not", "x = cdf(hops); histogram hops: 1; row b; histogram hops: 1; row c; histogram hops: 1",
      "has 1 panel; steps: 2; bands: 0; marked: 0" },
    { "one curve is divided by node sets", ONE(delivery_ratio, "1", "0.5") "delivery_ratio[nodes.x]: 0.2; [nodes x]",
      "mean: 100 50 20; says for each node set" },
};

/* Five runs with a standard deviation of 1 have the interval ± t(0.975, 4) / sqrt(5) = 1.241664. */
static const FigureCase bands[] = {
    { "they end at 0", ONE(messages, "0 0 1 2 2", "9 9 10 11 11"),
      "low: 0 8.758336; high: 2.241664 11.241664; bands: 1; marked: 1; in words: 1 10; says bands show" },
    { "unless a run is negative", ONE(messages, "-1 -1 0 1 1", "5*5"), "low: -1.241664 5" },
    { "or at a logarithmic axis", ONE(messages, "1 1 1 1 6", "5*5") "y-scale = log",
      "low: 1 5; says goes down to 0; omits not drawn; draws log scale" },
    { "equal runs have none", ONE(delivery_ratio, "1/2*3", "2/2*3"), "low: 50 100; high: 50 100; omits bands" },
    { "they have the unit of the axis", ONE(latency_p99_ms, "19000*2 20000 21000*2", "30000*5"),
      "low: 18.758336 30; high: 21.241664 30" },
    { "a utilization can exceed 100 %", ONE(upload_use_max, "1.9*2 2 2.1*2", "1*5"),
      "high: 212.41664 100; says Limit" },
    { "twenty times the lowest mean is linear", ONE(messages, "2", "40"), "ylog:; omits is missing" },
    { "more is logarithmic", ONE(messages, "2", "41"), "ylog: 1" },
    { "0 has no place there", ONE(messages, "0", "41") "y-scale = log", "mean: 41; says not drawn; omits goes down" },
    { "a missing value", ONE(messages, "-", "4"), "x: 20; says is missing" },
    { "nines become misses", ONE(delivery_ratio, "0.9999", "0.99"),
      "mean: 0.01 1; low: 0.01 1; high: 0.01 1; omits metric means" },
    { "a bound has an arrow", ONE(delivery_gap_max_ms, "5", "10") "delivery_gap_open: 1",
      "has 1 arrow; warns lower bound" },
    { "a line extends the axis", ONE(messages, "2", "4") "marks = far 10", "ymax: 10; says 10 (dashed" },
    { "but not a range", ONE(messages, "2", "4") "marks = far 10; y-range = 0 .. 5",
      "says (outside; omits Some values" },
};

#define DEADLINE "[scenario]; deadline = 2 s"

static const FigureCase names[] = {
    { "a ratio names its deadline", ONE(delivery_ratio, "1", "0.5") DEADLINE, "draws ratio within 2 s" },
    { "but no latency does", ONE(latency_p99_ms, "1", "2") "delivery_ratio: 1/2;" DEADLINE, "omits within" },
    { "nor a count", ONE(messages, "1", "2") "delivery_ratio: 1/2;" DEADLINE, "omits within" },
    { "nor two latencies",
      "x = variant; y = latency_p50_ms, latency_p99_ms; latency_p50_ms: 1; latency_p99_ms: 2; delivery_ratio: 1/2;" DEADLINE,
      "omits within; omits percentile" },
    { "equal labels stand once", "x = variant; y = zmq_queued, queue_queued; zmq_queued: 1; queue_queued: 2",
      "draws zmq_queued; draws queue_queued; omits end and messages" },
    { "a fixed value", "x = variant; y = messages; at = 10;" PAIR(a, messages, "1", "2"),
      "value: 1; says . Nodes: 10" },
    { "a pooled cost", ONE(bytes_per_byte, "1/1 9/3", "1/1*2"), "mean: 2.5 1" },
    { "one run is not pooled", ONE(bytes_per_byte, "9/3", "1/1"), "mean: 3 1" },
    { "nor are bytes, except in bars", ONE(bytes, "1 9", "1*2"), "mean: 5 1" },
    { "a scale without an effect", ONE(messages, "1", "2") "y-scale = misses", "says has no effect" },
    { "one with an effect", ONE(delivery_ratio, "0.5", "0.9") "y-scale = misses", "mean: 50 10; omits has no effect" },
    { "a single range for two axes",
      "x = variant; y = bars(hops_max, latency_p99_ms); y-range = 0 .. 9; hops_max: 1; latency_p99_ms: 50",
      "xmax: 9 50; says only to the first" },
};

#define GAPS \
    "messages: 10; delivery_gap_max_ms: 20; row b; messages: 20; delivery_gap_max_ms: 5 9; delivery_gap_open: 1 1"
#define PARTIAL "latency_p99_ms: 5; delivery_ratio: 1/2; row b; latency_p99_ms: 9; delivery_ratio: 2/2"
#define COSTS \
    "x = messages; y = control_messages; messages: 2; control_messages: 4; row b; messages: 4; control_messages: 2;"

static const FigureCase two_metrics[] = {
    { "a bound of y has no interval", "x = messages; y = delivery_gap_max_ms;" GAPS,
      "low: 20 7; high: 20 7; has 1 arrow; says Arrow; warns lower bound; omits lines show" },
    { "nor has one of x", "x = delivery_gap_max_ms; y = messages;" GAPS,
      "low x: 7 20; has 1 arrow; says Arrow; warns lower bound" },
    { "a bound along a sweep",
      "x = delivery_gap_max_ms; y = messages;" PAIR(a, delivery_gap_max_ms, "5",
                                                    "9") "messages: 1; delivery_gap_open: 1",
      "has 1 arrow; warns lower bound" },
    { "a partial x stays on the front", "x = latency_p99_ms; y = delivery_ratio;" PARTIAL,
      "hollow: 1 0; on the front: 1 1; says Hollow; ymax: 100" },
    { "so does a partial y", "x = delivery_ratio; y = latency_p99_ms;" PARTIAL, "hollow: 0 1; on the front: 1 1" },
    { "a lead within the intervals is a tie",
      "x = messages; y = control_messages; messages: 9 10 11; control_messages: 8 9 10;"
      "row b; messages: 9 10 11.1; control_messages: 2 3 4",
      "on the front: 0 1; says tie" },
    { "also on the other axis",
      "y = messages; x = control_messages; messages: 9 10 11; control_messages: 8 9 10;"
      "row b; messages: 9 10 11.1; control_messages: 2 3 4",
      "on the front: 1 0; says tie" },
    { "a lead beyond them is none",
      "x = messages; y = control_messages; messages: 9 10 11; control_messages: 8 9 10;"
      "row b; messages: 12 13 14; control_messages: 2 3 4",
      "on the front: 1 1; omits tie" },
    { "a line extends the front's axis", COSTS "marks = far 10", "ymax: 10.8; says 10 (dashed; says One run" },
    { "panels have no front", COSTS "panels = variant", "mean: 4 2; omits Pareto" },
    { "an overload", COSTS "overloaded_nodes: 1", "warns (b)" },
    { "no row has both", "x = messages; y = bytes; messages: 1; row b; bytes: 1", "fails with values of both" },
};

#define CELL(nodes, degree, ms) \
    "row a {\"overlay.nodes\": " #nodes ", \"overlay.degree\": " #degree "}; latency_p99_ms: " #ms ";"
#define GRID(last) \
    "x = overlay.nodes, overlay.degree; y = latency_p99_ms;" CELL(10, 2, 20000) CELL(10, 3, 30000) CELL(25, 2, -) \
        CELL(25, 3, last)

static const FigureCase two_keys[] = {
    { "the colours span the values", GRID(50000),
      "value: 20 30 50; x: 1 1 2; cmin: 20; cmax: 50; has 1 panel; draws \t25\t25; draws \t3\t3; draws degree; draws nodes; says versus" },
    { "missed deliveries give a star", GRID(50000) "delivery_ratio: 1/2",
      "draws 50.0*; says * Delivery ratio below; says successful" },
    { "only shares get a question mark", GRID(10000 90000), "omits ?" },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(panels);
    ADD_FIGURES(bands);
    ADD_FIGURES(names);
    ADD_FIGURES(two_metrics);
    ADD_FIGURES(two_keys);
    return g_test_run();
}
