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

static const FigureCase areas[] = {
    { "missed and late", PEAK,
      "x: 0 1 1 2 2 3; missed: 0*2 50*2 0*2; late: 0*2 20*2 0*2; has_late: 1; says over 1 s; says coloured area" },
    { "the stream begins within a step", PEAK "; run_facts(first_due_s) VALUES (0.25)", "x: 0.25 1 1 2 2 3" },
    { "runs are averaged", TWO_RUNS("0.2 | 0.6", "0.2 | 0"), "missed: 40*2; late: 10*2; says 2 runs; omits averages" },
    { "a shorter run does not count", TWO_RUNS("0.2 0.8 | 0.6", "0 0 | 0"), "missed: 40*2 80*2; says averages" },
    { "shorter steps keep their area", TWO_RUNS("1 0.6 | 0.4", "0 0 | 0") LONGER, "x: 0 2; missed: 60*2" },
    { "rows keep their steps", PEAK OTHER("1", "0") LONGER, "x: 0 1 1 2 2 3 0 2; says up to 2 s" },
    { "a range that has all damage", PEAK "; x-range = 1 s .. 2 s", "says coloured area" },
    { "a range that cuts the time", PEAK "; x-range = 0 s .. 1.5 s", "omits coloured area" },
    { "or the peak", PEAK "; y-range = 0 % .. 60 %", "omits coloured area" },
    { "or the base", PEAK "; y-range = 10 % .. 90 %", "omits coloured area" },
    { "a logarithmic time", PEAK "; x-scale = log", "omits coloured area" },
};

static const FigureCase axes[] = {
    { "a round end with a round half", PEAK, "ymin: 0; ymax: 80" },
    { "a peak at such an end", STRIP("0.1", "0"), "ymax: 10" },
    { "a small peak", STRIP("0.003", "0"), "ymax: 0.4" },
    { "no damage", STRIP("0", "0"), "ymax: 100" },
    { "the time ends with the stream", STRIP("1*49", "0*49"), "xmax: 49" },
    { "unless it has a range", PEAK "; x-range = 0 s .. 9 s", "xmax: 9" },
};

static const FigureCase notes[] = {
    { "the value of the table", PEAK, "says 700 ms; omits late: after; omits affected; omits still queued" },
    { "a lasting loss", PEAK LOSS(0.25), "says >700; says 25 % still affected; says missing at the end" },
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
};

static void a_peak_has_its_width_at_half_height(void)
{
    static const struct {
        const char *steps;
        double width; /* 0: too narrow to tell */
    } rows[] = { { "0.4 0.5 1 0.5 0.4", 3 }, { "0 1 1 0", 0 }, { "0 1*3", INFINITY }, { "1*4 0 1", 4 }, { "0*5", 0 } };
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

#define CASE(name) g_test_add_func("/strips/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    ADD_FIGURES(areas);
    ADD_FIGURES(axes);
    ADD_FIGURES(notes);
    CASE(a_peak_has_its_width_at_half_height);
    return g_test_run();
}
