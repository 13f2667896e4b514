/* SPDX-License-Identifier: GPL-3.0-or-later */
/* CDFs, histograms, boxes and ranks of a few values. */
#include "shown.h"

#define HOPS "histogram hops: "
#define LOAD "histogram load: "
#define CALLS "completed_ratio: 1/4; completion_p99_ms: 10; completion_mean_ms: 10; histogram completion: 1e7"

#define NODES(count) "row default {\"overlay.nodes\": " #count "}; messages: 1;"
#define NO_HOPS "x = cdf(hops);" NODES(2) NODES(3)

static const FigureCase cdf[] = {
    { "no sweep point has values", NO_HOPS, "fails with no run recorded the values of 'hops'" },
    { "the selected one has none", NO_HOPS "at = 2", "fails with select another sweep point" },
    { "equal values are one step", "x = cdf(hops);" HOPS "2 4 | 1 2",
      "x: 0 1 2 4 5; mean: 0 25 75 100*2; median: 1.5*5; p99: 3*5; xlog:; says all 2 runs; says \t1.5; omits ends below" },
    { "it ends at the delivery ratio", "x = cdf(hops); delivery_ratio: 2/5;" HOPS "1 2",
      "mean: 0 20 40*2; reached: 40*4; says ends below; says all expected; says \t40.0; says One run" },
    { "complete delivery", "x = cdf(hops); delivery_ratio: 2/2;" HOPS "1 2", "omits ends below; omits \tdelivered" },
    { "a run without deliveries", "x = cdf(hops); delivery_ratio: 0/2 2/2;" HOPS "- | 3 3",
      "mean: 0 50*2; median: 3*3" },
    { "nodes are not missed", "x = cdf(load); delivery_ratio: 2/5;" LOAD "1 2",
      "mean: 0 50 100*2; omits all expected" },
    { "its numbers are those of the table",
      "x = cdf(latency); latency_p50_ms: 9.9; latency_p99_ms: 19.9; histogram latency: 1e7 2e7",
      "x: 0 10 20 25; median: 9.9*4; p99: 19.9*4" },
    { "the curve ends at a number", "x = cdf(latency); histogram latency: 5e7 1e8", "x: 0 50 100 120; draws \t120\n" },
    { "seconds", "x = cdf(latency); histogram latency: 1e10 2e10", "x: 0 10 20 25; median: 10*4; says \t10.0" },
    { "a negative value is damage", "x = cdf(hops);" HOPS "-1 2", "mean: 0 100*2" },
    { "a range", "x = cdf(hops); x-range = 2 .. 4;" HOPS "1 3 4 5", "x: 2 2 3 4 4; mean: 0 25 50 75*2" },
    { "15 times the median is linear", "x = cdf(hops);" HOPS "2 2 30", "xlog:; xmin: 0" },
    { "more is logarithmic", "x = cdf(hops);" HOPS "2 2 31", "xlog: 1; xmin: 1" },
    { "with room for 0", "x = cdf(load);" LOAD "0 2 2 31", "xlog: 1; xmin: 1/3; omits not drawn" },
    { "an outlier is cut off", "x = cdf(hops);" HOPS "10*499 21", "xmax: 12; mean: 0 99.8*2; says maximum is 21" },
    { "not at twice the tail", "x = cdf(hops);" HOPS "10*499 20", "xmax: 25; mean: 0 99.8 100*2; omits beyond" },
    { "not in a range", "x = cdf(hops); x-range = 0 .. 30;" HOPS "10*499 21", "omits beyond" },
    { "not if all others are 0", "x = cdf(load);" LOAD "0*499 20", "xmax: 25" },
    { "an invisible step joins a near one", "x = cdf(load);" LOAD "100 200 201 202*497", "x: 0 100 201 202 ?" },
    { "the whole stream", "x = cdf(hops); delivery_ratio: 1/2; delivery_ratio_worst: 0/1; worst_window_s: 10;" HOPS "1",
      "says cover the whole stream; says \twhole stream" },
    { "a line at a share", "x = cdf(load); marks = most 90 %;" LOAD "1 2", "says 90 % (dashed; omits above this" },

    /* The runs have 40, 50 and 60 %, so the interval is ± 10 t(0.975, 2) / sqrt(3). */
    { "a node set has a band",
      "x = cdf(latency); curves = sets; latency_mean_ms[nodes.x]: 10*5; delivery_ratio[nodes.x]: 4/10*2 5/10 6/10*2; "
      "histogram latency[nodes.x]: 1e7*4 | 1e7*4 | 1e7*5 | 1e7*6 | 1e7*6; [nodes x]",
      "mean: 0 50*2; low: ? 37.58336*2; high: ? 62.41664*2; says are the medians; says bands show" },

    { "the complement", "x = ccdf(hops);" HOPS "1*5 2*4 3",
      "x: 0 1 2 3; mean: 100 50 10*2; ylog: 1; ymin: 10; says above it; says above this" },
    { "it keeps outliers", "x = ccdf(hops);" HOPS "10*499 30", "x: 0 10 30; mean: 100 0.2*2; ymin: 0.1; omits beyond" },
    { "it can be linear", "x = ccdf(hops); y-scale = linear;" HOPS "1 2", "ylog:; ymin: 0" },

    { "calls end at the completed share", "x = cdf(completion);" CALLS,
      "mean: 0 25*2; reached: 25*3; says all planned; says were not completed; warns only what was completed" },
    { "a growing time is a bound, but its share is not", "x = cdf(completion); completion_growing: 1;" CALLS,
      "says >10.0; says 25.0; omits >25" },
    { "the complement leaves out misses",
      "x = ccdf(latency); latency_mean_ms: 10; delivery_ratio: 1/2; histogram latency: 1e7",
      "draws below 99; says successful; draws took longer" },
};

#define BINS "x = histogram(latency); x-range = 0 ms .. 40 ms; deliveries: 1; histogram(name, low, high, count) VALUES "

static const FigureCase histogram[] = {
    { "whole numbers", "x = histogram(hops);" HOPS "1 3*3",
      "x: -0.5 0.5 1.5 2.5 3.5 4; mean: 0 25 0 75 0*2; xmax: 4; xmin: -0.5" },
    { "wider bins", "x = histogram(hops);" HOPS "2 3 4 40", "mean: 0 50 25 0*17 25 0*6; xmax: 50; xlog:" },
    { "the axis ends at a number", "x = histogram(latency); deliveries: 1; histogram latency: 1e7 1e8",
      "xmax: 120; draws \t120\n" },
    { "stored bins are divided", BINS "('latency', 1e6, 3e6, 1), ('latency', 3e6, 5e6, 4)", "mean: 0 10*2 40*2 0*36" },
    { "unless they stand alone", BINS "('latency', 1e6, 3e6, 1), ('latency', 4e6, 6e6, 4)",
      "mean: 0*2 20 0*2 80 0*35" },
    { "the last includes its end", BINS "('latency', 4e7, 4e7 + 1, 1)", "mean: 0*39 100 0" },
};

#define BOX "x = box(load);" LOAD
#define AND "; row b;" LOAD

static const FigureCase box[] = {
    { "quartiles are means of the runs", BOX "1 2 3 4 5 | 3 4 5 6 7",
      "low: 2; inner low: 3; value: 4; inner high: 5; high: 6; says mean of 2 runs; says largest; says middle half" },
    { "seconds", "x = box(latency); histogram latency: 1e10 2e10 3e10 4e10 5e10",
      "low: 10; inner low: 20; value: 30; inner high: 40; high: 50" },
    { "every node counts", BOX "1 5*200 90", "low: 1; high: 90; omits arrow; says One run" },
    { "every link too", "x = box(stress); histogram stress: 1 5*200 9", "low: 1; high: 9" },
    { "extreme deliveries do not", "x = box(hops);" HOPS "1 5*200 9", "low: 5; high: 5; says p99" },
    { "the maximum is that of the table", BOX "1 2 9; load_max: 8", "high: 8" },
    { "missed deliveries give a star",
      "x = box(latency); latency_mean_ms: 10; delivery_ratio: 1/2; histogram latency: 1e7", "says *; says successful" },
    { "five times the median is linear", BOX "2" AND "10", "xlog:; omits logarithmic" },
    { "more is logarithmic", BOX "2" AND "11*4 50", "xlog: 1; xmin: 2/1.2; xmax: 60; says logarithmic; omits arrow" },
    { "not with a 0", BOX "0 2 2" AND "11*4 50", "xlog:; says arrow" },
    { "on request, 0 gets its own place", BOX "0 2 20 30 50; x-scale = log",
      "zero: 1/3; draws \t0\t0\n; omits not drawn" },
    { "also below the upper quartile", BOX "0 0 0 2 50; x-scale = log", "zero: 1/3; xmax: 60" },
    { "but not in a range", BOX "0 2 50; x-scale = log; x-range = 1 .. 60", "zero:" },
    { "nor without other values", BOX "0; x-scale = log", "zero:" },
    { "a range turns both off", BOX "2" AND "11*4 50; x-range = 1 .. 60", "xlog:; omits arrow" },
    { "a whisker of three times the rest", BOX "10" AND "5*4 30", "omits arrow" },
    { "a longer one is cut", BOX "10" AND "5*4 31", "says arrow" },
    { "not if the rest is 0", BOX "0" AND "0*4 31", "omits arrow" },
    { "unfinished calls give a star", "x = box(completion);" CALLS, "draws 10.0*; says only what was" },
};

#define RANK "x = rank(load);" LOAD
#define USE \
    "x = rank(upload_use); upload_use_max: 1; distribution(name, count, value) " \
    "SELECT 'upload_use', 1, value FROM json_each"

static const FigureCase rank[] = {
    { "each run is sorted", RANK "1 5 3 | 7 5",
      "x: 1 2 3; mean: 6 4 1; xmax: 3; says of 2 runs; omits limit; omits offered" },
    /* From rank 20 on, every second of the 600 has a point. */
    { "none of the highest values is skipped", RANK "9 8 7 6 1*596", "mean: 9 8 7 6 1*306" },
    { "a range of 100 is linear", RANK "2 200", "ylog:; ymin: 0; says One run" },
    { "more is logarithmic", RANK "2 201", "ylog: 1" },
    { "0 stays off the axis", RANK "0 100", "ymin: -2; ymax: 100" },
    { "nodes above the limit", USE "('[0.01, 1, 2, 2]')",
      "mean: 200*2 100 1; ylog:; draws the limit: 2; says offered" },
    { "none above it", USE "('[0.5, 1]')", "omits above the limit; omits offered load, %" },
    { "the heading counts them", USE "('[0.5, 2]')", "draws \tnodes above the limit: 1" },
    { "unless it names a setting",
      "row a {\"overlay.nodes\": 2};" USE "('[0.5, 2]'); row a {\"overlay.nodes\": 3}; messages: 1; at = 2",
      "draws Nodes above" },
    { "unfinished calls", "x = rank(completion);" CALLS, "mean: 10; warns only what was completed" },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(cdf);
    ADD_FIGURES(histogram);
    ADD_FIGURES(box);
    ADD_FIGURES(rank);
    return g_test_run();
}
