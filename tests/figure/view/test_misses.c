/* SPDX-License-Identifier: GPL-3.0-or-later */
/* misses() in each kind of figure. */
#include "shown.h"
#include "world/features/note_topics.h"

#define MISSES(x) "x = " x "; y = misses(delivery_ratio);"
#define TWO "delivery_ratio: 0.9; messages: 1; row b; delivery_ratio: 0.97; messages: 2;"
#define GOAL "[expect e]; metric = delivery_ratio; op = ge; value = 95 %"

static const FigureCase rows[] = {
    { "a linear axis", MISSES("variant") TWO, "value: 10 3; xlog:; draws \t10.0\t; draws deliveries missed; omits <" },
    { "a logarithmic one has more digits", MISSES("variant") "y-scale = log; delivery_ratio: 0.98766",
      "xlog: 1; draws \t1.23\t; draws log scale" },
    { "an early end gives an upper bound",
      MISSES("variant") "delivery_ratio: 1/4; remark(topic) VALUES ('" REMARK_END "')", "draws <75.0; has 1 arrow" },
    { "a deadline", MISSES("variant") TWO "[scenario]; deadline = 2 s", "draws missed or later than 2 s" },
    { "different deadlines", MISSES("variant") TWO "[variant a]; [variant b]; scenario.deadline = 2 s",
      "draws missed or too late" },
    { "work", "x = variant; y = misses(completed_ratio); completed_ratio: 3/4; work_planned: 4; rpc_calls: 4",
      "value: 25; draws not completed" },
    { "sections", MISSES("section") "delivery_ratio[v]: 0.9; delivery_ratio[w]: 0.6", "value: 10 40" },
    { "bars", "x = variant; y = bars(misses(delivery_ratio));" TWO, "value: 10 3; xmax: 10" },
    { "a goal is converted", MISSES("variant") TWO GOAL, "says (5 % missed) (dashed" },
    { "a written line is not", MISSES("variant") TWO "marks = most 5 %", "says 5 % (dashed; omits not drawn" },
    { "except on the scale of misses", "x = variant; y-scale = misses; marks = least 95 %;" TWO,
      "says (5 % missed) (dashed; omits not drawn" },
};

#define BARS(list) "x = variant; y = bars(" list "); delivery_ratio: 0.9; atomic_ratio: 0.7; messages: 4;"

static const FigureCase lists[] = {
    { "misses have their own axis", BARS("delivery_ratio, misses(atomic_ratio)"), "value: 90 30; has 2 panels" },
    { "also if they come first", BARS("misses(delivery_ratio), atomic_ratio"), "value: 10 70" },
    { "they share it", BARS("misses(delivery_ratio), messages, misses(atomic_ratio)"), "value: 10 30 4; has 2 panels" },
    { "after a shared axis", BARS("delivery_ratio, atomic_ratio, misses(atomic_ratio)"), "value: 90 70 30" },
    { "each axis has a range", BARS("delivery_ratio, misses(atomic_ratio)") "y-range = 0 % .. 95 %, 0 % .. 35 %",
      "xmax: 95 35; omits y-range" },
    { "so has another unit", BARS("delivery_ratio, messages") "y-range = 0 % .. 95 %, 0 .. 9", "omits y-range" },
    { "a shared axis has one", BARS("delivery_ratio, atomic_ratio") "y-range = 0 % .. 95 %, 0 % .. 75 %",
      "xmax: 95; says share an axis" },
};

#define CELL(nodes, degree, ratio) \
    "row a {\"overlay.nodes\": " #nodes ", \"overlay.degree\": " #degree "}; delivery_ratio: " #ratio ";"

static const FigureCase others[] = {
    /* The differences have a standard deviation of 1, so the interval is ± t(0.975, 2) / sqrt(3) = 2.48414. */
    { "a difference changes its sign",
      MISSES("difference") "delivery_ratio: 0.5 0.6 0.7; row b; delivery_ratio: 0.59 0.7 0.81",
      "value: -10; low: -12.48414; high: -7.51586; draws \t−10.0\t; draws b better; omits b worse" },
    { "a heat map",
      MISSES("overlay.nodes, overlay.degree") CELL(10, 2, 0.05) CELL(10, 3, 0.9) CELL(20, 2, 0.8) CELL(20, 3, 1),
      "value: 95 10 20 0; class:; draws \t95.0\t; omits means:" },
    { "its colours suit the misses",
      MISSES("overlay.nodes, overlay.degree") CELL(10, 2, 0.9) CELL(10, 3, 1) CELL(20, 2, 1) CELL(20, 3, 1),
      "cmin: 0; cmax: 10" },
    { "against another metric", MISSES("messages") TWO, "x: 1 2; mean: 10 3; omits Pareto" },
    { "over time", MISSES("time") "series delivery_ratio: 1 0.6", "mean: 0*2 40*2; extremes:; omits means:" },
    { "a series with its own label", "x = time; y = misses(available); series available: 1 0.6", "draws nodes down" },
    { "0 keeps its room on a logarithmic axis", MISSES("time") "y-scale = log; series delivery_ratio: 1 0.6",
      "ymin: 2.5" },
};

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(rows);
    ADD_FIGURES(lists);
    ADD_FIGURES(others);
    return g_test_run();
}
