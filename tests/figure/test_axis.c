/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The ends, units and ticks of an axis. */
#include "figure/frame/axis.h"

#include <math.h>

#include "report/invented.h"

#define RANGE(low, high, unit) .range_key = "y-range", .range = { low, high, UNIT_##unit }

static void round_ends_include_the_values(void)
{
    static const struct {
        const char *unit, *values;
        AxisWish wish;
        double low, high;
        bool prefers_log, is_log;
    } rows[] = {
        { "ms", "30 47", { 0 }, 0, 50, false, false },
        { "ms", "30 50", { 0 }, 0, 50, false, false },
        { "ms", "-3 8.5", { 0 }, -4, 10, false, false },
        { "ms", "-21 -9", { 0 }, -25, 0, false, false },
        { "%", "3 40", { 0 }, 0, 100, true, false },
        { "%", "3 130", { 0 }, 0, 150, false, false },
        { "%", "-3 40", { 0 }, -10, 40, false, false },

        { "ms", "3 470", { 0 }, 1, 1000, true, true },
        { "ms", "3 200", { 0 }, 1, 200, true, true },
        { "ms", "3 20", { 0 }, 1, 100, true, true },
        { "ms", "0 470", { 0 }, 0, 500, true, false },
        { "ms", "3 470", { .scale = AXIS_LINEAR }, 0, 500, true, false },
        { "ms", "0 30 470", { .scale = AXIS_LOG }, 10, 1000, false, true },
        { "ms", "0", { .scale = AXIS_LOG }, 1, 10, false, true },

        { "ms", "3", { RANGE(2, 7, NONE) }, 2, 7, true, false },
        { "ms", "3", { RANGE(0, 7, NONE), .scale = AXIS_LOG }, 0, 7, false, false },
        { "ms", "3", { RANGE(1e9, 2e9, TIME) }, 1000, 2000, false, false },
        { "ms", "3", { RANGE(500, 2000, NONE), .label = "delay (s)" }, 0.5, 2, false, false },
        { "ms", "3", { RANGE(500, 2000, NONE), .label = "after 5 s idle" }, 500, 2000, false, false },
        { "%", "3", { RANGE(0.9, 1, NONE) }, 90, 100, false, false },
        { "%", "3", { RANGE(0.9, 2, NONE) }, 0.9, 2, false, false },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) values = invent_values(row->values);
        Extent extent = EXTENT_EMPTY;
        for (guint i = 0; i < values->len; i++)
            extent_add(&extent, g_array_index(values, Sample, i).value);

        PlotAxis axis = axis_new("y", (Scale){ .factor = 1, .unit = row->unit }, &row->wish);
        axis_fit(&axis, &extent, row->prefers_log, NULL, NULL);
        g_assert_cmpfloat_with_epsilon(axis.low, row->low, 1e-9);
        g_assert_cmpfloat_with_epsilon(axis.high, row->high, 1e-9);
        g_assert_cmpint(axis.log, ==, row->is_log);
    }
}

static void ticks_are_round_and_apart(void)
{
    static const struct {
        PlotAxis axis;
        double height;     /* mm */
        const char *ticks; /* an empty text is a grid line */
    } rows[] = {
        { { .high = 100 }, 60, "0,20,40,60,80,100," },
        { { .high = 100 }, 12, "0,50,100," },
        { { .low = -1, .high = 1 }, 60, "−1,−0.5,0,0.5,1," },
        { { .high = 1200, .data = { 0, 1050, 1 } }, 18, "0,300,600,900,1200," },
        { { .high = 1200, .data = { 0, 1050, 1 } }, 10, "0,600,1200," },
        { { .low = 60, .high = 90, .data = { 0, 100, 1 }, .wish.range_key = "x-range" }, 10, "60,75,90," },
        { { .low = 0.75, .high = 3, .data = { 0.75, 3, 0.75 } }, 15, "0.75,1.5,2.25,3," },
        { { .high = 2, .scale.whole = true }, 60, "0,1,2," },
        { { .low = 3, .high = 3.5, .scale.whole = true }, 60, "3,3.1,3.2,3.3,3.4,3.5," },
        { { .high = 80, .step = 40, .unit_at_tick = true, .scale.unit = "ms" }, 60, "0,40,80 ms," },
        { { .high = 90, .step = 30 }, 9, "0,90," },
        { { .low = 1, .high = 100, .log = true }, 60, "1,2,5,10,20,50,100," },
        { { .low = 2, .high = 500, .log = true, .data = { 2, 470, 2 } }, 60, "2,10,100,500," },
        { { .low = 1, .high = 200, .log = true }, 60, "1,10,100," },
        { { .low = 1, .high = 1e4, .log = true }, 12, "1,,100,,10000," },
        { { .low = 0.2, .high = 10, .log = true, .zero = true }, 60, "0,1,10," },
    };
    EACH_ROW (row, rows) {
        g_autoptr(GArray) ticks = axis_ticks(&row->axis, row->height, false);
        g_autoptr(GString) texts = g_string_new("");
        for (guint i = 0; i < ticks->len; i++)
            g_string_append_printf(texts, "%s,", g_array_index(ticks, AxisTick, i).text);
        g_assert_cmpstr(texts->str, ==, row->ticks);
    }
}

static bool are_even(const GArray *ticks)
{
    const AxisTick *tick = &g_array_index(ticks, AxisTick, 0);
    for (guint i = 2; i < ticks->len; i++)
        if (fabs((tick[i].at - tick[i - 1].at) / (tick[1].at - tick[0].at) - 1) > 1e-6)
            return false;
    return true;
}

static void numbers_enclose_the_data(void)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    for (int i = 0; i < 4000; i++) {
        bool log = g_rand_boolean(random);
        double size = pow(10, g_rand_double_range(random, -2, 4));
        double least = size * g_rand_double_range(random, log ? 0.001 : -1, 1);
        double most = least + size * pow(10, g_rand_double_range(random, -1, 2));
        Extent data = { least, most, least > 0 ? least : NAN };

        PlotAxis axis = axis_new("x", (Scale){ .factor = 1, .unit = "ms" }, &(AxisWish){ 0 });
        if (g_rand_boolean(random)) {
            axis_fit(&axis, &data, log, NULL, NULL);
        } else {
            axis_span(&axis, least, most, log, &data, NULL, NULL);
            axis_round_ends(&axis);
        }

        g_autoptr(GArray) ticks = axis_ticks(&axis, g_rand_double_range(random, 22, 150), i % 2);
        Extent labelled = EXTENT_EMPTY;
        for (guint k = 0; k < ticks->len; k++)
            if (*g_array_index(ticks, AxisTick, k).text)
                extent_add(&labelled, g_array_index(ticks, AxisTick, k).at);
        g_assert_cmpfloat(labelled.least, <=, least);
        g_assert_cmpfloat(labelled.most, >=, most);
        g_assert_true(log || are_even(ticks));
    }
}

static void a_long_sweep_gets_round_numbers(void)
{
    SweepValue values[20];
    for (guint i = 0; i < G_N_ELEMENTS(values); i++)
        values[i] = (SweepValue){ .raw = "", .at = i + 1 };
    SweepKey key = { .title = "fanout", .unit = "", .numeric = true, .count = G_N_ELEMENTS(values), .values = values };

    PlotAxis axis = axis_of_key(&key, &(AxisWish){ 0 });
    axis_fit_key(&axis, &(Extent){ 1, 20, 1 }, NULL, NULL);
    g_autoptr(GArray) ticks = axis_ticks(&axis, 70, true);
    g_assert_cmpuint(ticks->len, ==, 5);
    for (guint i = 0; i < ticks->len; i++)
        g_assert_cmpfloat(g_array_index(ticks, AxisTick, i).at, ==, 5 * i);
}

/* At some heights, the axis up to 14 has the tick 10.5, which is wider than those of a low and of a high panel. */
static void numbers_have_room_at_every_height(void)
{
    const double least_height = 6;
    for (int top = 1; top <= 150; top++) {
        PlotAxis axis = axis_new("y", (Scale){ .factor = 1, .unit = "%" }, &(AxisWish){ 0 });
        axis_span(&axis, 0, top, false, &(Extent){ 0, 0.95 * top, 0.1 }, NULL, NULL);

        double room = axis_numbers_width(&axis, least_height);
        for (int quarters = 0; quarters < 200; quarters++)
            g_assert_cmpfloat(axis_widest_tick(&axis, least_height + quarters / 4.0, false), <=, room);
    }
}

#define CASE(name) g_test_add_func("/axis/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(round_ends_include_the_values);
    CASE(ticks_are_round_and_apart);
    CASE(numbers_enclose_the_data);
    CASE(a_long_sweep_gets_round_numbers);
    CASE(numbers_have_room_at_every_height);
    return g_test_run();
}
