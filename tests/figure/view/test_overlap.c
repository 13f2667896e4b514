/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which curves and bands hide each other.  The y axis has 0 to 42 on 42 mm, and a line is 0.55 mm wide. */
#include "figure/plot_parts.h"
#include "figure/view/curves.h"
#include "report/invented.h"

/* `text` has the steps of each curve, with bars between the curves.  A band reaches 1 above and below its curve. */
static PlotCurves chart_of(const char *text, bool is_stacked)
{
    g_auto(GStrv) lists = g_strsplit(text, "|", -1);
    g_autoptr(GString) results = g_string_new("");
    for (guint c = 0; lists[c]; c++)
        g_string_append_printf(results, "row v%u; messages: 1; series messages: 1;", c);
    g_string_append(results, "[plot p]; x = time; y = messages");

    Samples *samples = invent(results->str);
    g_autoptr(GPtrArray) requests = g_ptr_array_new();
    plot_choice_asked(requests, samples);
    PlotAsk *ask = requests->pdata[0];
    ask->stacked = is_stacked;

    g_test_message("%s", text);
    g_test_queue_destroy((GDestroyNotify)samples_free, samples);
    g_test_queue_free(ask);

    PlotCurves chart = { .kind = CURVES_TIME, .y = { .high = 42, .scale.factor = 1 } };
    g_assert_true(curves_begin(&chart, samples, ask, (RoleRules){ .of_metrics = true }));
    for (guint c = 0; lists[c]; c++) {
        PlotCurve *curve = curves_of(&chart, plot_cell(chart.roles, c));
        g_autoptr(GArray) steps = invent_values(lists[c]);
        for (guint i = 0; i <= steps->len; i++) {
            double value = g_array_index(steps, Sample, MIN(i, steps->len - 1)).value;
            curve_point(curve, 50 + i, &(Estimate){ .value = value, .low = value - 1, .high = value + 1 });
        }
    }
    return chart;
}

static void a_long_overlap_hides_a_band_or_a_line(void)
{
    static const struct {
        bool (*rule)(const PlotCurves *chart);
        const char *curves;
        bool holds;
    } rows[] = {
        { curves_bands_mix, "5 | 5", false },
        { curves_bands_mix, "5 | 20 | 6.4", true },
        { curves_bands_mix, "5 | 20 | 6.5", false },
        { curves_bands_mix, "5*10 | 9*9 5 | 20", true },
        { curves_bands_mix, "5*20 | 9*19 5 | 20", false },
        { curves_bands_mix, "5 | - | 20", false },
        { curves_bands_mix, "5 | 10 | 15 | 20", false },
        { curves_bands_mix, "5 | 10 | 15 | 20 | 25", true },

        { curves_are_tangled, "5*10 | 5*4 9*6", true },
        { curves_are_tangled, "5*10 | 5*3 9*7", false },
        { curves_are_tangled, "5 | 5 | 20", false },
        { curves_are_tangled, "5 | 5 | 20 | 20", true },

        { curves_hide_one, "5 | 5", false },
        { curves_hide_one, "5 | 5.25 | 20", true },
        { curves_hide_one, "5 | 5.3 | 20", false },
        { curves_hide_one, "5 9 | 5 5 | 9 9", true },
        { curves_hide_one, "5 5 | 9 9 | 5 9", false },
        { curves_hide_one, "5 - | 5 5 | 20", true },
        { curves_hide_one, "5*20 | 5*19 9 | 20", false },
        { curves_hide_one, "5*25 | 5*24 9 | 20", true },
    };
    EACH_ROW (row, rows) {
        g_auto(PlotCurves) chart = chart_of(row->curves, false);
        g_assert_cmpint(row->rule(&chart), ==, row->holds);
    }

    g_auto(PlotCurves) low_panel = chart_of("5 | 5.3 | 20", true);
    g_assert_true(curves_hide_one(&low_panel));
}

static void the_axis_moves_two_lines_below_a_curve(void)
{
    static const struct {
        const char *curves, *range_key;
        double low;
    } rows[] = {
        { "9 | 0.25 5*9", NULL, -1.1 }, { "9 | 0 5*19", NULL, 0 }, { "9 | 0.3", NULL, 0 }, { "0", NULL, 0 },
        { "9 | 0", "y-range", 0 },
    };
    EACH_ROW (row, rows) {
        g_auto(PlotCurves) chart = chart_of(row->curves, false);
        chart.y.wish.range_key = row->range_key;
        curves_clear_x_axis(&chart);
        g_assert_cmpfloat_with_epsilon(chart.y.low, row->low, 1e-9);
    }
}

#define CASE(name) g_test_add_func("/overlap/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_long_overlap_hides_a_band_or_a_line);
    CASE(the_axis_moves_two_lines_below_a_curve);
    return g_test_run();
}
