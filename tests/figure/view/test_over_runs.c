/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The distribution of a metric over the runs. */
#include "shown.h"

#define RUNS(form, metric) "x = " #form "(runs(" #metric "));" #metric ": "
#define MISSES(form) "x = " #form "(runs(misses(delivery_ratio))); delivery_ratio: "

static const FigureCase values[] = {
    { "a CDF", RUNS(cdf, messages) "4 2 1 2",
      "x: 0 1 2 4 5; mean: 0 25 75 100*2; median:; says over the runs; says covers 4 runs; omits without a value; "
      "omits bounds; omits no distribution" },
    { "it ends at the runs with a value", RUNS(cdf, messages) "1 - 2 0/0",
      "mean: 0 25 50*2; draws keep a curve below; says : 2 of 4 (a).; says excludes the runs" },
    { "the complement leaves them out", RUNS(ccdf, messages) "1 - 2",
      "mean: 100 50*2; draws left out; omits left end" },
    { "an outlier stays", RUNS(cdf, messages) "10*499 30", "xmax: 35" },
    { "high shares have a short axis", RUNS(cdf, delivery_ratio) "0.91 1", "x: 90 91 100*2" },
    { "unless it is logarithmic", RUNS(cdf, delivery_ratio) "0 0.5; x-scale = log", "xmin: 10/3" },
    { "misses", MISSES(cdf) "0.9 0.97", "x: 0 3 10*2; draws deliveries missed" },
    { "counts have whole bins", RUNS(histogram, messages) "1 3*3", "x: -0.5 0.5 1.5 2.5 3.5 4; mean: 0 25 0 75 0*2" },
    { "times do not", RUNS(histogram, latency_p99_ms) "1 3", "xmin: 0" },
    { "the bins of shares divide their axis", RUNS(histogram, delivery_ratio) "0.91 1", "mean: 0*4 50 0*34 50 0" },
    { "a box has the extreme runs", RUNS(box, messages) "1 5*200 9",
      "low: 1; value: 5; high: 9; draws 202 runs; says covers 202; says over the runs" },
    { "its shares have a short axis", RUNS(box, delivery_ratio) "0.91 1", "xmin: 90; value: 91" },
    { "a label replaces its heading", RUNS(box, messages) "1 2; y-label = mine", "draws mine" },
    { "ranks", RUNS(rank, messages) "1 5 3", "mean: 5 3 1; says covers 3 runs" },
    { "node sets", RUNS(cdf, delivery_ratio) "1 1; delivery_ratio[nodes.x]: 0.2 0.6; curves = sets; [nodes x]",
      "x: 0 20 60 100; omits of the set; omits medians" },
};

#define LACKS(name) "; row " #name "; messages: 1 -"
#define OPEN(name) "; row " #name "; delivery_gap_max_ms: 5 9; delivery_gap_open: 1 1"
#define SIX(row) row(b) row(c) row(d) row(e) row(f) row(g)
#define GAPS RUNS(cdf, delivery_gap_max_ms) "1 2"

static const FigureCase notes[] = {
    { "one run", RUNS(cdf, messages) "1", "says One run; says no distribution" },
    { "a line beyond a range is no clipped value",
      RUNS(cdf, delivery_ratio) "0.91 1; marks = low 10 %; x-range = 50 % .. 100 %",
      "says (outside; omits Some values" },
    { "six rows lack a run", RUNS(cdf, messages) "1 2" SIX(LACKS), "says : 1 of 2 (b); says 1 of 2 (g).; omits more" },
    { "further ones are counted", RUNS(cdf, messages) "1 2" SIX(LACKS) LACKS(h), "says in 1 more; omits 2 (h)" },
    { "six rows have bounds", GAPS SIX(OPEN), "draws only lower bounds: b" },
    { "more are not named", GAPS SIX(OPEN) OPEN(h), "draws only lower bounds." },
    { "nor are all", GAPS "; delivery_gap_open: 1 1" OPEN(b), "draws only lower bounds." },
    { "a complement without length", MISSES(ccdf) "0.9 1; row b; delivery_ratio: 1 1", "draws of the axis: b." },
    { "a single one has no name", MISSES(ccdf) "1 1 -; UPDATE run SET variant = ''",
      "draws of the axis.; says 1 of 3." },
    { "a row without values is not named", MISSES(ccdf) "0.9 1; row b; messages: 1 1", "omits left end" },
    { "no value at all", "x = cdf(runs(bytes)); messages: 1", "fails with --all" },
    { "none in this variant", RUNS(cdf, bytes) "1; row b; messages: 1; variants = b", "fails with no run recorded" },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(values);
    ADD_FIGURES(notes);
    return g_test_run();
}
