/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The strips of the figure `interruption`.  A step has a point at each end. */
#include "figure/view/affected.h"
#include "shown.h"

#define SERIES(missed, late) "; series missed_share: " missed "; series late_share: " late
#define STRIP(missed, late) "x = time; y = interruption_ms; interruption_ms: 700" SERIES(missed, late)
#define TWO_RUNS(missed, late) "x = time; y = interruption_ms; interruption_ms: 700*2" SERIES(missed, late)
#define OTHER(missed, late) "; row b; interruption_ms: 900" SERIES(missed, late)
#define PEAK STRIP("0 0.5 0", "0 0.2 0")
#define LIMIT "; interruption_limit_ms: 250"
#define LOSS(share) "; interruption_final_error: 0; interruption_final_loss: " #share
#define LONGER "; UPDATE series SET time_s = 2 * time_s WHERE run > 1"
#define END(new, old) "; UPDATE series SET time_s = " #new " WHERE name <> 'end' AND time_s = " #old
#define CRASH(node, at) "; event(failure, kind, node, time_s) VALUES ('f', 'down', " #node ", " #at ")"

static const FigureCase areas[] = {
    { "missed and late", PEAK,
      "x: 0 1 1 2 2 3; missed: 0*2 50*2 0*2; late: 0*2 20*2 0*2; has_late: 1; says coloured area" },
    { "the stream begins within a step", PEAK "; run_facts(first_due_s) VALUES (0.25)", "x: 0.25 1 1 2 2 3" },
    { "runs are averaged", TWO_RUNS("0.2 | 0.6", "0.2 | 0"), "missed: 40*2; late: 10*2; says 2 runs; omits averages" },
    { "a shorter run does not count", TWO_RUNS("0.2 0.8 | 0.6", "0 0 | 0"),
      "missed: 40*2 80*2; says averages; says areas differ; omits coloured area" },
    { "an area 4 % above the value", STRIP("0.728", "0"), "says coloured area; omits areas differ" },
    { "one 6 % above", STRIP("0.742", "0"), "says areas differ; omits coloured area" },
    { "one 4 % below", STRIP("0.4", "0.272"), "says coloured area; omits areas differ" },
    { "one 6 % below", STRIP("0.4", "0.258"), "says areas differ; omits coloured area" },
    { "each strip must agree", PEAK OTHER("0.7", "0"), "says areas differ; omits coloured area" },
    { "no damage agrees", PEAK "; row b; interruption_ms: 0" SERIES("0", "0"), "says coloured area" },
    { "a row without a value has no area", PEAK "; row b; messages: 1", "says coloured area" },
    { "shorter steps keep their area", TWO_RUNS("1 0.6 | 0.4", "0 0 | 0") LONGER, "x: 0 2; missed: 60*2" },
    { "rows keep their steps", PEAK OTHER("1", "0") LONGER, "x: 0 1 1 2 2 3 0 2" },
    { "a range that has all damage", PEAK "; x-range = 1 s .. 2 s", "says coloured area" },
    { "a range that cuts the time", PEAK "; x-range = 0 s .. 1.5 s", "omits coloured area" },
    { "or the peak", PEAK "; y-range = 0 % .. 60 %", "omits coloured area" },
    { "or the base", PEAK "; y-range = 10 % .. 90 %", "omits coloured area" },
    { "a logarithmic time", PEAK "; x-scale = log", "omits coloured area" },
    { "a logarithmic share", PEAK "; y-scale = log", "omits coloured area; draws log scale" },
    { "the last step has no end", STRIP("-*99 0.5", "-*99 0") END(103, 100), "x: 99 103; missed: 50*2" },
    { "a run ends within a step", TWO_RUNS("0 0.2 | 0 0.8", "0 0 | 0 0") END(1.5, 2) " AND run > 1",
      "x: 0 1 1 2; missed: 0*2 40*2" },
    { "rounding adds no step", STRIP("0 1", "0 0") END(2.0000000001, 2), "x: 0 1 1 2" },
    { "a late step of one run", TWO_RUNS("-*5 1 | 0", "-*5 0 | 0"), "x: 0 1 5 6; says averages" },
    { "long steps of all runs", TWO_RUNS("0 0.5 | 0 1", "0 0.2 | 0 0") LONGER " OR run = 1",
      "x: 0 2 2 4; late: 0*2 10*2; omits averages" },
    { "a share that is no number", PEAK "; UPDATE series SET value = 9e999 WHERE time_s = 1", "x: 1 2 2 3" },
    { "nor is a time", PEAK END(9e999, 3), "x: 0 1 1 2" },
    { "the report gets each peak", PEAK OTHER("0.3", "0"), "extremes: 0.7 0.3; has 2 panels; draws \tb\t" },
    { "but none without an interruption", PEAK "; row b; interruption_ms: 0" SERIES("0.1", "0"), "extremes: 0.7" },
};

static const FigureCase axes[] = {
    { "a round end with a round half", PEAK, "ymin: 0; ymax: 80" },
    { "a peak at such an end", STRIP("0.1", "0"), "ymax: 10" },
    { "a small peak", STRIP("0.003", "0"), "ymax: 0.4" },
    { "no damage", STRIP("0", "0"), "ymax: 100" },
    { "the time ends with the stream", STRIP("1*49", "0*49"), "xmax: 49" },
    { "unless it has a range", PEAK "; x-range = 0 s .. 9 s", "xmax: 9" },
    { "a tick at the half", STRIP("0.5", "0"), "ymax: 60; has 3 yticks; draws \t30\t30" },
    { "a written line", STRIP("0.1", "0") "; marks = bad 35 %", "ymax: 40; says 35 % (dashed; draws bad" },
    { "beyond a range", STRIP("0.1", "0") "; marks = bad 35 %; y-range = 0 % .. 20 %",
      "ymax: 20; says (outside; omits Some values" },
    { "a line at a time", PEAK "; marks = then 2 s", "says 2 s (dashed" },
    { "a logarithmic time says so", PEAK "; x-scale = log", "draws log scale" },
    { "the unit of a label", STRIP("0 0.7", "0 0") "; x-label = t (ms)" CRASH(1, 1),
      "x: 0 1000*2 2000; xmax: 2000; from: 1000; omits stream ends; says coloured area" },
};

static const FigureCase notes[] = {
    { "the value of the table", PEAK, "says 700 ms; omits late: after; omits affected; omits still queued" },
    { "a lasting loss", PEAK LOSS(0.25), "says >700; says 25 % still affected; says missing at the end" },
    { "of another workload", PEAK LOSS(0.25), "says does not show" },
    { "of the one that is shown", STRIP("0 0.25", "0 0") LOSS(0.25), "omits does not show" },
    { "of a damaged series", PEAK LOSS(0.25) "; DELETE FROM series WHERE name = 'missed_share'", "draws not drawn" },
    { "a negligible one", PEAK LOSS(0.005), "omits affected" },
    { "the limit of lateness", PEAK LIMIT, "says late: after 250 ms; says delivered late; omits too late" },
    { "nothing is late", STRIP("1", "0") LIMIT, "has_late: 0; omits 250 ms" },
    { "a deadline", STRIP("1", "0") LIMIT "; [scenario]; deadline = 250 ms",
      "says deadline: 250 ms; says too late; omits delivered late" },
    { "a shorter stream", PEAK OTHER("0 1", "0 0"), "says stream ends at 2 s" },
    { "one that has recovered", PEAK OTHER("1 0", "0 0"), "omits stream ends" },
    { "an equal one", PEAK OTHER("1*3", "0*3"), "omits stream ends" },
    { "a row without a value", PEAK "; row b; messages: 1", "says not drawn" },
    { "an overload", PEAK "; overloaded_nodes: 1", "says still queued" },
    { "is named in the figure", PEAK OTHER("1", "0") "; overloaded_nodes: 1", "draws Overloaded: b" },
    { "a bound without a final loss", PEAK "; interruption_open: 1", "draws >700; omits affected; says growing" },
    { "a run without a value", PEAK "; messages: 1 1",
      "says excludes the runs; draws 700 ms*; draws Some runs have no value" },
    { "a deadline in one row", PEAK OTHER("1", "0") "; [variant a]; [variant b]; scenario.deadline = 1 s",
      "draws missed or too late; draws without a deadline" },
    { "the caption", PEAK, "says Share of the receivers; says in flight; says One run; omits \ta\t" },
    { "a key without an effect", PEAK "; curves = variant", "says curves has no effect" },
    { "one of two variants", PEAK OTHER("1", "0") "; variants = b", "has 1 panel; draws \tb\t" },
    { "a failure", PEAK CRASH(1, 1), "from: 1; draws a node crashes" },
    { "no marks", PEAK CRASH(1, 1) "; marks = no", "from:" },
    { "a shared failure has one name", PEAK CRASH(1, 1) OTHER("1", "0") CRASH(1, 1) CRASH(2, 1),
      "block: 1 2; draws \tnodes crash; omits a node" },
    { "others have their own", PEAK CRASH(1, 1) OTHER("1", "0") CRASH(1, 1) CRASH(2, 1) "; row c; messages: 1",
      "draws a node crashes; draws 2 nodes crash" },
    { "a run without the series", TWO_RUNS("1", "0"), "fails with --update" },
    { "no value at all", "x = time; y = interruption_ms; messages: 1", "fails with y = delivery_ratio" },
    { "an unknown key", PEAK "; panels = overlay.nodes", "fails with no swept key" },
};

static void a_peak_has_its_width_at_half_height(void)
{
    static const struct {
        const char *steps;
        double width; /* 0: too narrow to tell */
    } rows[] = { { "0.4 0.5 1 0.5 0.4", 3 }, { "0 1 1 0", 0 }, { "0 1*3", INFINITY },
                 { "1*4 0 1", 4 },           { "0*5", 0 },     { "0.5 0.5 1 0", 3 } };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) shares = invent_values(row->steps);
        g_autoptr(GArray) points = g_array_new(FALSE, FALSE, sizeof(PlotCurvePoint));
        for (guint i = 0; i < shares->len; i++) {
            double share = g_array_index(shares, Sample, i).value;
            const PlotCurvePoint ends[] = { { .x = i, .value = share }, { .x = i + 1, .value = share } };
            g_array_append_vals(points, ends, 2);
        }
        g_assert_cmpfloat(fmax(affected_peak(&(PlotCurve){ .points = points }, 1).width, 0), ==, row->width);
    }
}

#define ROW(name, ms) "; row " #name "; interruption_ms: " #ms SERIES("1", "0")
#define FIRST "[scenario]" ROW(a, 0) "; delivery_ratio_failure: 1/2; delivery_ratio_during: 1/2"
#define EIGHT FIRST ROW(b, 1) ROW(c, 1) ROW(d, 1) ROW(e, 1) ROW(f, 1) ROW(g, 1) ROW(h, 1)

static void few_complete_rows_get_strips_by_default(void)
{
    static const struct {
        const char *results;
        bool may_list, is_drawn, is_listed;
    } rows[] = {
        { EIGHT, true, true, true },
        { EIGHT ROW(i, 1), true, false, false },
        { FIRST ROW(b, 1), false, true, false },
        { FIRST ROW(b, 0), true, true, false },
        { FIRST "; row b; messages: 1", true, false, false },
        { FIRST "; row b; interruption_ms: 1", true, false, false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(Samples) samples = invent(row->results);
        g_autoptr(GPtrArray) requests = g_ptr_array_new_with_free_func(g_free);
        plot_choice_interruption(requests, samples, row->may_list);
        plot_choice_interruption(requests, samples, row->may_list); /* the name is taken now */

        g_assert_cmpuint(requests->len, ==, row->is_drawn);
        if (requests->len)
            g_assert_cmpint(((PlotAsk *)requests->pdata[0])->unlisted, !=, row->is_listed);
    }
}

#define CASE(name) g_test_add_func("/strips/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(areas);
    ADD_FIGURES(axes);
    ADD_FIGURES(notes);
    CASE(a_peak_has_its_width_at_half_height);
    CASE(few_complete_rows_get_strips_by_default);
    return g_test_run();
}
