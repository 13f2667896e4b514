/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/round_times.h"

enum { MAX_STEPS = 10 };

/* The steps of a decade, in tenths; ended by 0. */
static const int all_series[][MAX_STEPS + 1] = {
    { 10, 12, 15, 20, 25, 30, 40, 50, 60, 80 }, { 10, 15, 20, 30, 50, 70 }, { 10, 20, 50 }, { 10, 30 }, { 10 },
};

static SimTime next_in_series(const int *series, SimTime time)
{
    for (SimTime decade = 1; decade < SIM_NEVER / 100; decade *= 10)
        for (const int *step = series; *step; step++)
            if (decade * *step / 10 > time)
                return decade * *step / 10;
    return SIM_NEVER;
}

SimTime round_time_after(SimTime time)
{
    return next_in_series(all_series[0], time);
}

GArray *round_times_between(SimTime low, SimTime high, guint count)
{
    GArray *times = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (size_t i = 0; i < G_N_ELEMENTS(all_series); i++) {
        g_array_set_size(times, 0);
        for (SimTime time = low - 1; time < high;) {
            time = next_in_series(all_series[i], time);
            g_array_append_val(times, time);
        }

        if (times->len <= count)
            break;
    }
    return times;
}

SimTime round_time_to_three_digits(SimTime time)
{
    SimTime step = 1;
    while (time / step >= 1000)
        step *= 10;

    SimTime rest = time % step;
    return time - rest + (2 * rest >= step ? step : 0);
}
